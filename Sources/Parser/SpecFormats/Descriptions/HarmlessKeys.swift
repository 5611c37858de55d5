internal import FormatSupport
internal import Syntax

/// The keys of a description that cannot affect its control plane. docs/descriptions.md lists them.
enum HarmlessKeys {
  /// Words that make a key harmless, with everything below it.
  private static let sections = Set(
    """
    worker agent minion kubelet owner team contact maintainer email slack pager description comment \
    note annotation cidr cni addon ingress monitoring logging metric cpu vcpu memory ram disk image \
    os ssh
    """.split(separator: " ").map(String.init))

  /// Words that do the same, unless the key ends in a part of the cluster, as `backup_masters` does.
  private static let topics = Set(
    """
    ticket jira vlan backup serial model vendor manufacturer asset warranty mac bmc ipmi idrac ilo \
    user username password remark
    """.split(separator: " ").map(String.init))

  /// Whole keys that are harmless if they have a single value.
  private static let values: Set = [
    "env", "environment", "instancetype", "machinetype", "flavor", "cores", "podsubnet",
    "podnetwork", "servicesubnet",
  ]

  /// Returns whether a lowercase word is one of the harmless ones, or its plural.
  static func contains(word: String) -> Bool {
    let singular = String(word.dropLast(word.hasSuffix("s") ? 1 : 0))
    return [word, singular].contains { sections.contains($0) || topics.contains($0) }
  }

  /// Returns whether an entry is harmless below these keys. Backups are, unless they are required.
  static func contains(_ entry: DescriptionReader.Entry, below path: [String]) -> Bool {
    let isRequiredBackup =
      path.last == "requirements" && !entry.key.text.hasPrefix("x-")
      && KeyTerms.words(of: entry.key.text).contains { $0.inLowercase.hasPrefix("backup") }
    return !isRequiredBackup && contains(entry)
  }

  /// Returns whether an entry, such as `owner: platform`, can be ignored without a warning.
  static func contains(_ entry: DescriptionReader.Entry) -> Bool {
    let key = entry.key.text
    // A key that only holds a YAML anchor counts wherever an alias refers to it.
    let isAnchor =
      (key.hasPrefix("_") || key.hasPrefix(".")) && entry.value.hasAnchorOrTag
    if key.hasPrefix("x-") || isAnchor { return true }

    // A flag or a requirement matters, whatever other words it has.
    let words = KeyTerms.words(of: key).map(\.inLowercase)
    guard !key.hasPrefix("-"), !words.contains(where: DescriptionReader.isSurvivalVerb) else {
      return false
    }

    func hasWord(in list: Set<String>) -> Bool {
      words.contains { word in
        list.contains(word) || (word.hasSuffix("s") && list.contains(String(word.dropLast())))
      }
    }
    if hasWord(in: sections) { return true }
    if hasWord(in: topics) {
      let endsInPartOrDomain =
        KeyTerms.ifLastWordIsKnown(key) != nil || UnreadPart.suggestedType(ofKey: key) != nil
      if !endsInPartOrDomain { return true }
    }
    return entry.value.kind == .scalar && values.contains(words.suffix(2).joined())
  }
}
