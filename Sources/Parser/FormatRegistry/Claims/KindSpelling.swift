internal import FormatSupport
internal import InstallerFormats
internal import Syntax

/// Reports misspelled object kinds such as `CLUSTER` or `Cluster.`. No format recognizes such a
/// document, so the rest of the file would otherwise appear to be complete.
package enum KindSpelling {
  private static let groups: [String] =
    ["v1"]
    + Formats.all.flatMap { entry -> [String] in
      if case .objects(let groups) = entry.category { groups } else { [] }
    }

  /// The signatures of the formats cover the other API groups.
  static let signature: Signature = .all(
    .key("kind"),
    .test { input in
      input.outline.contains { intendedKind(by: $0.kind, $0.apiVersion) != nil }
    })

  /// The known kinds, keyed by their lowercase spelling.
  private static let kinds = Dictionary(
    uniqueKeysWithValues: [
      "Cluster", "InstanceGroup", "KubeOneCluster", "HostedCluster", "KubeadmControlPlane",
      "MachineDeployment", "ClusterClass", "ClusterConfiguration", "InitConfiguration",
      "JoinConfiguration", "Pod", "PodList", "Node", "NodeList", "List",
    ].map { ($0.inLowercase, $0) })

  /// Returns the problems with the `kind` and `apiVersion` of a file's documents.
  static func problems(in input: FormatInput) -> [InputProblem] {
    if !input.isPage, input.outline.contains(where: { hasMalformedAPIVersion($0, in: input) }),
      !input.looksLikeScript, let broken = input.documents.problems.first
    {
      return [broken]
    }
    let isOfKubeadm = input.outline.contains { $0.apiVersion.hasPrefix(KubeadmKind.group) }
    func isKubeadmKind(_ kind: String) -> Bool {
      isOfKubeadm && kind.hasSuffix("Configuration") && kinds.values.contains(kind)
    }
    guard !input.isPage, !input.looksLikeJSON,
      input.outline.contains(where: {
        $0.kind.isEmpty
          ? isSupportedGroup($0.apiVersion)
          : intendedKind(by: $0.kind, $0.apiVersion) != nil
            || $0.apiVersion.isEmpty && isKubeadmKind($0.kind)
      }), !input.looksLikeScript
    else { return [] }
    return input.documents.documents.compactMap { document in
      guard let kind = document.root["kind"] else {
        guard let version = document.root["apiVersion"], isSupportedGroup(version.text) else {
          return nil
        }
        return InputProblem(
          "this document has an `apiVersion`, but `kind` is missing", version.valueSpan)
      }
      guard let version = document.root["apiVersion"] else {
        return isKubeadmKind(kind.text)
          ? InputProblem("`apiVersion` is missing, and kubeadm requires it", kind.valueSpan) : nil
      }
      guard let intendedKind = intendedKind(by: kind.text, version.text) else { return nil }
      return InputProblem(
        "kind must be \(intendedKind), not `\(kind.text.prefix(60))`", kind.valueSpan)
    }
  }

  private static func isSupportedGroup(_ version: String) -> Bool {
    groups.contains { $0.hasSubstring("/") && version.hasPrefix($0) }
  }

  /// Whether a document has a known kind, and a known API group on a malformed `apiVersion` line.
  private static func hasMalformedAPIVersion(
    _ document: FileOutline.Document, in input: FormatInput
  ) -> Bool {
    guard document.apiVersion.isEmpty, kinds.values.contains(document.kind),
      input.file.bytes.starts(with: "apiVersion".utf8)
    else { return false }
    let line = String(decoding: input.file.bytes.prefix(80).prefix { $0 != 0x0A }, as: UTF8.self)
    return (groups + ["haplan.dev/"]).contains { $0.hasSubstring("/") && line.hasSubstring($0) }
  }

  private static func intendedKind(by kind: String, _ version: String) -> String? {
    guard kind.utf8.count < 64 else { return nil }
    let known = kinds[kind.inLowercase]
    // Most kinds are plain words that haplan does not read.
    if known == nil, kind.utf8.allSatisfy(\.isLetter) { return nil }
    guard known != kind, groups.contains(where: version.hasPrefix) else { return nil }
    // k0sctl compares kinds case-insensitively.
    if version.hasPrefix(K0sctlFormat.group), known != nil { return nil }
    let letters = kind.unicodeScalars.compactMap { scalar -> Character? in
      // Map full-width letters to ASCII.
      let value = (0xFF01...0xFF5E).contains(scalar.value) ? scalar.value - 0xFEE0 : scalar.value
      return UnicodeScalar(value).flatMap { $0.properties.isAlphabetic ? Character($0) : nil }
    }
    return kinds[String(letters).inLowercase].flatMap { $0 == kind ? nil : $0 }
  }
}
