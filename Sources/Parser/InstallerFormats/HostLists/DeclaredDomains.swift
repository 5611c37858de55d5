package import ClusterModel
package import Syntax

extension [FailureDomain] {
  /// Returns the domains, with those that `domains` in `.haplan.yaml` declares in place of the well-known ones.
  /// `value` looks up a label or a variable of the machine.
  package func overridden(by keys: [String: String], value: (String) -> Located<String>?)
    -> [FailureDomain]
  {
    filter { keys[$0.level] == nil }
      + keys.sorted { $0.key < $1.key }.compactMap { level, key in
        guard let found = value(key), !found.value.isEmpty, !Placeholder.isUnknown(found.value)
        else { return nil }
        return FailureDomain(level: level, names: [found.value], span: found.span)
      }
  }
}
