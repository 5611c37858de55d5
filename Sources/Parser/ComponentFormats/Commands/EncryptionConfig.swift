internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Reads the `--encryption-provider-config` file. The first provider encrypts, and every provider
/// can decrypt (apiserver pkg/server/options/encryptionconfig).
enum EncryptionConfig {
  /// Returns the keys for Secrets, or `nil` if there are none or they are placeholders.
  static func keys(of set: FlagSet, _ input: FormatInput) -> KeyRing? {
    guard let flag = set.flag("encryption-provider-config"),
      let file = flag.text.flatMap(input.environmentFile),
      let root = file.document(ofKind: "EncryptionConfiguration"),
      let entry = root["resources"]?.children.first(where: { entry in
        entry["resources"]?.children.contains { $0.text == "secrets" } ?? false
      })
    else { return nil }
    let keys = (entry["providers"]?.children ?? []).flatMap(keys)
    guard let first = keys.first,
      !keys.contains(where: { $0.secret.contains { "${<".contains($0) } })
    else { return nil }
    return KeyRing(
      .storage, name: Located(first.name, flag.valueSpan), own: first.secret,
      known: Set(keys.map(\.secret)))
  }

  /// Returns one provider's keys in order. A provider without keys, such as KMS, counts as one key.
  private static func keys(of provider: DataNode) -> [(name: String, secret: String)] {
    guard provider.kind == .mapping, let entry = provider.entries.first(where: { _ in true }) else {
      return []
    }
    func named(_ node: DataNode) -> String {
      [entry.key.text, node["name"]?.text].compactMap(\.self).joined(separator: " ")
    }
    guard let list = entry.value["keys"] else { return [(named(entry.value), named(entry.value))] }
    return list.children.map { (named($0), "\(named($0)) \($0["secret"]?.text ?? "")") }
  }
}
