import ClusterModel

/// The flags that identify a component's leader election lock: its type, name and namespace.
enum ElectionLock {
  static let kindFlag = "leader-elect-resource-lock"
  private static let nameFlag = "leader-elect-resource-name"
  private static let namespaceFlag = "leader-elect-resource-namespace"

  static let flags = [kindFlag, nameFlag, namespaceFlag]

  /// Returns the flag's default in kube-scheduler and kube-controller-manager 1.20 and later.
  static func standard(_ flag: String, _ component: Component) -> String {
    switch flag {
    case kindFlag: "leases"
    case nameFlag: component.program
    default: "kube-system"
    }
  }

  /// Returns the name of the setting for use in messages.
  static func title(_ flag: String) -> String {
    switch flag {
    case kindFlag: "lock type"
    case nameFlag: "lock name"
    default: "lock namespace"
    }
  }

  /// Returns the flag's effective value, which is unknown if a scheduler's `--config` file could set
  /// it and is not among the inputs.
  static func fact(_ flag: String, _ invocation: Invocation) -> Fact<String> {
    if invocation.component == .scheduler, invocation.flag(flag) == nil,
      invocation.flag("config") != nil, !invocation.hasConfigurationFile
    {
      return .unknown("--\(flag) may be set in the --config file")
    }
    return invocation.text(flag, default: standard(flag, invocation.component))
  }
}
