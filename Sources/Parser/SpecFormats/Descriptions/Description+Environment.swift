internal import FormatSupport
internal import Syntax

extension Description {
  /// The sections that describe the cluster as a whole.
  private static let labelSections = ["cluster", "spec", "metadata", "labels", "tags", "defaults"]

  /// The environment that the description names, such as `dev`. The cluster's own comes before an
  /// inherited one.
  var environment: Located<String>? {
    Self.environment(among: Array(root.entries)) ?? environmentKey
      ?? Self.environment(among: entries)
  }

  private static func environment(among entries: [DescriptionReader.Entry], depth: Int = 0)
    -> Located<String>?
  {
    let entry = entries.first { ["env", "environment"].contains($0.key.text.inLowercase) }
    if let name = entry?.value.located, !name.value.isEmpty, !Placeholder.isUnfilled(name.value),
      !Placeholder.isUnknown(name.value)
    {
      return name
    }
    guard depth < 2 else { return nil }
    return entries.filter { labelSections.contains($0.key.text) }.firstResult {
      environment(among: Array($0.value.entries), depth: depth + 1)
    }
  }
}
