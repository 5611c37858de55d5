package import ClusterModel
package import Syntax

/// A flag that kubeadm passes twice, and whose effective value depends on kubeadm's patch release.
///
/// A component uses the last value. From 1.31 on, kubeadm sorted the values as text. kubernetes#135400 restored
/// the written order in 1.36, and in late patches of 1.32 through 1.35.
package struct RepeatedFlag {
  package let conflict: Conflict
  /// The last occurrence. The rules check its value, which takes effect after a patch upgrade at the latest.
  private let last: Flag

  /// Returns `nil` if the last value wins in every release that may be meant, or if the flag takes a list.
  package init?(
    _ last: Flag, after earlier: Located<String>, of component: Component,
    from origin: Conflict.Repetition, version: Located<String>?
  ) {
    let release = version.flatMap { KubernetesVersion.parse($0.value) }
    let maySort = release.map { (31...35).contains($0.minor) } ?? true
    guard maySort, let value = last.text, Self.haveOneScalarType([value, earlier.value]),
      ByteSearch.isOrdered(value, earlier.value)
    else { return nil }

    var conflict = Conflict(
      fact: "--\(last.name) of \(component.program)", first: earlier,
      second: Located(value, last.valueSpan), changesCount: false)
    conflict.repetition = origin
    self.conflict = conflict
    self.last = last
  }

  /// Returns whether the values are all durations, all numbers or all Booleans.
  ///
  /// A flag of another type may collect all of its values. If the types differ, as in `15` and `15s`, one value is
  /// invalid, and the component rejects it in either order.
  private static func haveOneScalarType(_ values: [String]) -> Bool {
    values.allSatisfy { GoDuration.parse($0) != nil }
      || values.allSatisfy { GoInt.parse($0) != nil }
      || values.allSatisfy { GoBool.parse($0) != nil }
  }

  /// Adds the conflict. The wrong leader election setting can stop a component, so it also limits the verdict.
  package func report(in part: inout ClusterFragment) {
    part.conflicts.append(conflict)
    guard last.name.hasPrefix("leader-elect") else { return }

    part.missingFacts.append(
      MissingFact(
        about: "cluster", topic: .repeatedFlag,
        message: "the value of \(conflict.fact), which is set twice", span: last.valueSpan))
  }
}
