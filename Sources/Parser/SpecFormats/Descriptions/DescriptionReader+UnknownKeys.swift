internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Searches the entries that the first pass did not understand, now that the machines are known.
extension DescriptionReader {
  /// Reads the values that need no known key: the settings under a machine's name, and command lines.
  mutating func readUnknownKeys() {
    let machineNames = Set(result.lists.flatMap(\.machines).compactMap(\.label?.value))
    let mayHaveFlags = !unknownEntries.isEmpty && facts.input.mayHaveFlags
    guard !machineNames.isEmpty || mayHaveFlags else { return }

    // The list is a queue: reading an entry may append the entries below it.
    var index = 0
    while index < unknownEntries.count {
      let (entry, scope) = unknownEntries[index]
      readUnknownKey(entry, scope, machineNames: machineNames)
      index += 1
    }
  }

  private mutating func readUnknownKey(_ entry: Entry, _ outer: Scope, machineNames: Set<String>) {
    let key = entry.key.text
    var scope = outer
    scope.anchor = entry.key.span

    // The key may be a machine: `m1: {etcd-servers: …}`.
    if machineNames.contains(key), entry.value.kind == .mapping {
      scope.machine = key
      return descend(entry.value, scope)
    }
    guard !HarmlessKeys.contains(entry), Section(key: key) != .foreign else { return }

    // The key may be a component's file, such as `kube-apiserver.service`.
    if let component = Component(rawValue: String(key.prefix { $0 != "." })) {
      scope.pathTerms = KeyTerms(component.program) ?? scope.pathTerms
      return visitFlags(of: entry, scope)
    }
    if readCommand(entry, scope) { return }

    // Search one level deeper. A mapping with a field such as `host: m1` is about that machine.
    for mapping in [entry.value] + entry.value.children {
      var inner = scope
      inner.machine =
        mapping.entries.map(\.value.text).first(where: machineNames.contains) ?? scope.machine
      unknownEntries += mapping.entries.map { ($0, inner) }
    }
  }

  /// Reads only the flags of a component's entry, because its other keys may mean anything.
  private mutating func visitFlags(of entry: Entry, _ scope: Scope) {
    let fields = entry.value.kind == .mapping ? Array(entry.value.entries) : [entry]
    for field in fields {
      let inner = scope.entering(KeyTerms(), at: field.key)
      if readCommand(field, inner) { continue }

      let holdsFlags =
        KeyTerms(field.key.text)?.has(.flags) == true
        || field.value.oneOrMore.first?.value.hasPrefix("--") == true
      if holdsFlags {
        _ = readFlags(field, inner)
      } else if field.key != entry.key {
        // The entry itself came from the queue, and must not return to it.
        unknownEntries.append((field, scope))
      }
    }
  }

  /// Reads the keys that have only one meaning, whatever their section is called. They never
  /// override a statement elsewhere.
  mutating func readUnambiguousKeys(below section: Entry, _ outer: Scope) {
    guard section.value.kind == .mapping else { return }
    let sectionTerms = KeyTerms(section.key.text)
    let isMachineName = sectionTerms == nil && section.key.text.contains(where: \.isNumber)
    guard !isMachineName else { return }

    var scope = outer.entering(sectionTerms ?? KeyTerms(), at: section.key)
    guard Self.mayHoldClusterSettings(section, scope) else { return }
    scope.mapping = section.value
    // A key such as `target` can mean backends, but here it is only a heading.
    if scope.pathTerms.has(.backends) { scope.pathTerms = outer.pathTerms }

    for entry in section.value.entries where !HarmlessKeys.contains(entry) {
      let keyTerms = KeyTerms(entry.key.text)
      if readSettingWithoutOverriding(entry, keyTerms, scope) { continue }

      if let keyTerms, Self.isAboutAPIEndpoint(keyTerms, scope) {
        visit(entry, scope)
      } else if !readGoal(entry, scope) {
        readUnambiguousKeys(below: entry, scope)
      }
    }
  }

  /// Returns whether the keys of an unknown section may apply to this cluster's control plane.
  private static func mayHoldClusterSettings(_ section: Entry, _ scope: Scope) -> Bool {
    guard !scope.isIn(.foreign), !HarmlessKeys.contains(section), scope.role != .balancers else {
      return false
    }

    // A misspelled component is reported instead, because its settings do not apply to the others.
    if let corrected = KeyTerms.corrected(section.key.text), KeyTerms(corrected)?.subject != nil {
      return false
    }

    // A section with nodes of its own is another cluster.
    return !section.value.entries.contains { key, value in
      KeyTerms(key.text)?.subject == .controlPlane && value.number != nil
    }
  }

  /// Returns whether an entry is a flag, and records it unless the component has that flag already.
  private mutating func readSettingWithoutOverriding(
    _ entry: Entry, _ keyTerms: KeyTerms?, _ scope: Scope
  ) -> Bool {
    let earlier = result.settings
    guard readSetting(entry, keyTerms, scope), let new = result.settings.last else { return false }

    let isAlreadySet = earlier.contains {
      $0.flag.name == new.flag.name && $0.component == new.component
    }
    if isAlreadySet { result.settings = earlier }
    return true
  }

  /// Returns whether a key gives a VIP, an endpoint or a load balancer that belongs to the Kubernetes API,
  /// as `network.vip`, `kube_vip` and `api_endpoint` do.
  private static func isAboutAPIEndpoint(_ keyTerms: KeyTerms, _ scope: Scope) -> Bool {
    guard keyTerms.has(.vip) || keyTerms.has(.endpoint) || keyTerms.subject == .loadBalancer else {
      return false
    }

    if scope.isIn(.network), [nil, .loadBalancer].contains(keyTerms.subject) { return true }
    if keyTerms.has(.balancer(.kubeVIP)) { return true }
    return (scope.pathTerms + keyTerms).subjects.contains { MachineEdit.List($0) == .nodes }
  }
}
