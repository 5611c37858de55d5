internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Decides whether an unread entry gives a machine's state or its place.
extension UnreadPart {
  /// The words for a machine's trouble, besides the states that are read.
  private static let faultWords: Set = [
    "drained", "cordoned", "excluded", "exclude", "standby", "inactive", "decommissioning",
  ]

  /// Returns the failure-domain type that a key such as `tor_switch` or `esx_id` suggests.
  static func suggestedType(ofKey key: String) -> DomainType? {
    MachineRow.types(of: key).first
      ?? KeyTerms.words(of: key).map(\.inLowercase).last {
        !["id", "name", "no", "number"].contains($0)
      }
      .flatMap {
        DomainType.suggested(by: $0)
          ?? DomainType.suggested(by: String($0.dropLast($0.hasSuffix("s") ? 1 : 0)))
      }
  }

  /// Returns example YAML if the entry gives a machine's state, or a failure domain that several machines share.
  func stateOrDomainExample(namesMachine: Bool, isValueRepeated: Bool) -> String? {
    let keys = (namesMachine ? context.path : []) + [key.text]
    if namesMachine || context.list != nil, statesTrouble(under: keys) {
      return SuggestedYAML.stateExample
    }

    let mayBeDomain =
      namesMachine ? groupsMachines : placesSeveralMachines(isValueRepeated: isValueRepeated)
    guard mayBeDomain else { return nil }
    // A type without synonyms, such as `city`, is not read as a key, so `site` is suggested instead.
    return keys.reversed().firstResult(Self.suggestedType).map {
      "{name: m1, \($0.synonyms.isEmpty ? "site" : $0.name): a}"
    }
  }

  private func statesTrouble(under keys: [String]) -> Bool {
    if MachineState(key: key.text, value: value.text) != nil { return true }
    let words = keys.flatMap(KeyTerms.words).map(\.inLowercase) + valueWords
    // `off` is more often a setting, as in `swap: off`.
    return words.filter { $0 != "off" }.contains {
      Self.faultWords.contains($0) || [.down, .removed].contains(MachineState(word: $0))
    }
  }

  /// Whether an entry that names a machine has the form `esx1: [m1, m2]` or `hosts: {m1: esx1}`.
  private var groupsMachines: Bool { value.count > 1 || (value.isString && !context.path.isEmpty) }

  private func placesSeveralMachines(isValueRepeated: Bool) -> Bool {
    if context.list != nil { return isValueRepeated && RoleWords.roles(in: value.text) == nil }
    // A key beside a count of machines applies to them all. One shared rack matters, unlike one
    // shared `linked` domain, such as a region.
    return MachineEdit.List(context.terms.subject) == .nodes
      && MachineRow.types(of: key.text).contains { !$0.has(.linked) }
  }
}
