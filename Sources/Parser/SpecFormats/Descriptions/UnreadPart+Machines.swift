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
    if let type = MachineRow.types(of: key).first { return type }

    let words = KeyTerms.words(of: key).map(\.inLowercase)
    guard let noun = words.last(where: { !["id", "name", "no", "number"].contains($0) }) else {
      return nil
    }
    let singular = noun.hasSuffix("s") ? String(noun.dropLast()) : noun
    return DomainType.suggested(by: noun) ?? DomainType.suggested(by: singular)
  }

  /// Returns example YAML if the entry gives a machine's state, or a failure domain that several machines share.
  func stateOrDomainExample(namesMachine: Bool, isValueRepeated: Bool) -> String? {
    // In `racks: {r1: [m1, m2]}`, the meaning is in a key above the entry that names the machines.
    let keys = (namesMachine ? context.path : []) + [key.text]
    if namesMachine || context.isInMachineList, statesTrouble(under: keys) {
      return SuggestedYAML.stateExample
    }

    let mayBeDomain =
      namesMachine ? groupsMachines : placesSeveralMachines(isValueRepeated: isValueRepeated)
    guard mayBeDomain, let type = keys.reversed().firstResult(Self.suggestedType) else {
      return nil
    }

    // A type without synonyms, such as `city`, is not read as a key, so `site` is suggested instead.
    let domainKey = type.synonyms.isEmpty ? "site" : type.name
    return "{name: m1, \(domainKey): a}"
  }

  /// Returns whether the keys or the value suggest that a machine is out of service, as `drained` does.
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

  /// Returns whether an entry that names no machine may give a failure domain that several share. In a
  /// list of machines, that takes a repeated value that is not a role.
  private func placesSeveralMachines(isValueRepeated: Bool) -> Bool {
    if context.isInMachineList { return isValueRepeated && RoleWords.roles(in: value.text) == nil }
    // A key beside a count of machines applies to them all. One shared rack matters, unlike one
    // shared `linked` domain, such as a region.
    return MachineEdit.List(context.terms.subject) == .nodes
      && MachineRow.types(of: key.text).contains { !$0.has(.linked) }
  }
}
