internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Determines whether `kube-vip manager` gets as far as serving the control-plane VIP (`kubeVipManager`
/// in cmd/kube-vip.go).
struct KubeVIPStartup {
  /// The variable and the flag of each way to announce the VIP.
  static let modes = [
    (variable: "vip_arp", flag: "--arp"), (variable: "bgp_enable", flag: "--bgp"),
    (variable: "vip_routingtable", flag: "--table"),
    (variable: "vip_wireguard", flag: "--wireguard"),
  ]

  /// Earlier releases have other defaults.
  private static let firstCheckedVersion = KubernetesVersion(major: 0, minor: 5, patch: 0)
  private static let firstVersionRequiringSubnet = KubernetesVersion(major: 0, minor: 9, patch: 0)
  private static let firstVersionWithOneMode = KubernetesVersion(major: 1, minor: 2, patch: 2)

  let container: DataNode
  let version: KubernetesVersion?

  /// The first fault, or `nil` if there is none or the manifest does not show all settings.
  var fault: KubeVIPFact.Fault? {
    guard showsAllSettings, version.map({ $0 >= Self.firstCheckedVersion }) ?? true,
      let address = (entry("address") ?? entry("vip_address"))?["name"]
    else { return nil }

    if entry("cp_enable") == nil {
      // An instance for Services may have an address that it is not meant to hold.
      return .init(.controlPlaneOff, at: address.valueSpan, isCertain: isOn("svc_enable") == false)
    }

    let variables = Self.modes.map(\.variable)
    if variables.allSatisfy({ isOn($0) == false }) {
      let disabledMode = variables.firstResult { entry($0)?["value"] }
      return .init(.noMode, at: (disabledMode ?? address).valueSpan, isCertain: true)
    }

    guard let version, isOn("cp_enable") == true else { return nil }
    let enabled = variables.filter { isOn($0) == true }
    if version >= Self.firstVersionWithOneMode, enabled.count > 1,
      let second = entry(enabled[1])?["value"]
    {
      return .init(.severalModes(enabled), at: second.valueSpan, isCertain: true)
    }

    let needsSubnet =
      version >= Self.firstVersionRequiringSubnet && address.text == "vip_address"
      && enabled.contains { $0 != "vip_wireguard" }
    guard needsSubnet, entry("vip_subnet") == nil else { return nil }
    return .init(.noSubnet, at: address.valueSpan, isCertain: true)
  }

  /// Whether `env` is the only source of settings, so that an absent variable has its default. An
  /// excerpt usually omits the arguments.
  private var showsAllSettings: Bool {
    let arguments = (container["command"]?.children ?? []).dropFirst() + list("args")
    // A name in capitals, such as KUBERNETES_SERVICE_HOST, is a real variable rather than a placeholder.
    let areNamesKnown = list("env").allSatisfy { entry in
      entry["name"].map { $0.isNonEmptyScalar && $0.text.utf8.allSatisfy(\.isNamePart) } ?? false
    }
    return arguments.map(\.text) == ["manager"] && areNamesKnown && container["envFrom"] == nil
      && entry("config_file") == nil
  }

  private func list(_ key: String) -> [DataNode] { container[key]?.children ?? [] }

  /// Returns the entry of `env` that takes effect. kube-vip ignores an empty value.
  private func entry(_ name: String) -> DataNode? {
    guard let entry = list("env").last(where: { $0["name"]?.text == name }) else { return nil }
    let isEmpty = entry["value"].map { $0.kind == .scalar && $0.text.isEmpty } ?? false
    return isEmpty ? nil : entry
  }

  /// Returns the value of a Boolean variable, or `nil` if it is unknown.
  private func isOn(_ name: String) -> Bool? {
    guard let entry = entry(name) else { return false }
    return entry["value"].flatMap { GoBool.parse($0.text) }
  }
}
