internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// The settings of one Talos machine that a later document or patch can override.
package struct TalosSettings {
  /// Whether the API server answers health checks that carry no credentials.
  package enum HealthAccess { case open, closed, unknown }

  /// Whether kubelets reach the API through KubePrism; `nil` if no document says.
  private(set) var hasKubePrism: Bool?
  /// The failure domains in the node's labels.
  var domains: [FailureDomain] = []
  /// The shared VIP of the control-plane nodes.
  var vip: Located<String>?
  private(set) var endpoint: DataNode?
  private(set) var clusterName: Located<String>?
  private var isEnabled: [Component: Bool] = [:]
  private var hasAPIServerDocument = false
  /// The access that a KubeAuthenticationConfig grants.
  private var explicitHealthAccess: HealthAccess?

  private static let leaderElectedComponents = TalosDocument.components.filter {
    $0.component.electsLeader
  }
  private static let healthPaths: Set<String> = ["/livez", "/readyz", "/healthz"]

  /// Returns the settings that Talos 1.14 and later generate for a control-plane node
  /// (pkg/machinery/config/types/k8s/authentication.go, DefaultAuthenticationConfig).
  static var generated: TalosSettings {
    var settings = TalosSettings()
    (settings.hasAPIServerDocument, settings.explicitHealthAccess) = (true, .open)
    return settings
  }

  /// The control-plane components that do not run on the machine.
  var disabled: Set<Component> { Set(isEnabled.filter { !$0.value }.keys) }

  /// Talos passes `--anonymous-auth=false` unless the machine has a KubeAPIServerConfig, in which case
  /// the KubeAuthenticationConfig decides (controllers/k8s/control_plane_final.go).
  var healthAccess: HealthAccess {
    hasAPIServerDocument ? explicitHealthAccess ?? .unknown : .closed
  }

  /// Applies one document of a machine config or of a strategic merge patch.
  mutating func apply(_ root: DataNode) {
    let cluster = root["kind"]?.text == "KubeClusterConfig" ? root : root["cluster"]
    endpoint = cluster?["controlPlane"]?["endpoint"] ?? cluster?["endpoint"] ?? endpoint
    clusterName = cluster?.known("clusterName") ?? clusterName

    guard let kind = root["kind"]?.text, !kind.isEmpty else {
      // Only the main (v1alpha1) document has no `kind`.
      return applyMachineSection(root["machine"])
    }

    let isDeleted = root["$patch"]?.text == "delete"
    switch kind {
    case "Layer2VIPConfig", "HCloudVIPConfig":
      // The `name` of these documents is the IP address. `known` skips an unresolved placeholder.
      vip = isDeleted ? nil : root.known("name")
    case "KubePrismConfig": hasKubePrism = !isDeleted
    case "KubeNodeConfig": overrideDomains(with: HostEntry.domains(root["labels"]))
    case "KubeAPIServerConfig": hasAPIServerDocument = !isDeleted
    case "KubeAuthenticationConfig": applyAuthentication(root, isDeleted: isDeleted)
    default: applyComponentDocument(root, kind: kind)
    }
  }

  /// Applies the `machine` section of the main document. Absent keys keep their earlier values.
  private mutating func applyMachineSection(_ machine: DataNode?) {
    hasKubePrism = machine?["features"]?["kubePrism"]?["enabled"]?.bool() ?? hasKubePrism
    overrideDomains(with: HostEntry.domains(machine?["nodeLabels"]))

    let interfaces = machine?["network"]?["interfaces"]?.children ?? []
    vip = interfaces.firstResult(Self.vip) ?? vip

    for entry in Self.leaderElectedComponents {
      guard let isOff = machine?["controlPlane"]?[entry.key]?["disabled"]?.bool() else { continue }
      isEnabled[entry.component] = !isOff
    }
  }

  private mutating func applyAuthentication(_ root: DataNode, isDeleted: Bool) {
    if isDeleted {
      explicitHealthAccess = .unknown
    } else if let configuration = root["configuration"] {
      explicitHealthAccess = Self.access(configuration)
    }
  }

  /// Applies `enabled` in the scheduler's or controller manager's document. Ignores other kinds.
  private mutating func applyComponentDocument(_ root: DataNode, kind: String) {
    guard let entry = Self.leaderElectedComponents.first(where: { $0.kind == kind }),
      let isOn = root["enabled"]?.bool()
    else { return }
    isEnabled[entry.component] = isOn
  }

  /// Returns the VIP of an interface or of one of its VLANs.
  static func vip(of interface: DataNode) -> Located<String>? {
    ([interface] + (interface["vlans"]?.children ?? [])).firstResult { $0["vip"]?.known("ip") }
  }

  /// Discards the settings that a patch replaces, and applies its documents.
  mutating func apply(_ patch: TalosPatch) {
    if patch.replaces(["machine", "network", "interfaces", "vip", "ip"]) { vip = nil }
    if patch.replaces(["machine", "features", "kubePrism", "enabled"]) { hasKubePrism = false }
    if patch.replaces(["machine", "nodeLabels"]) { domains = [] }
    for root in patch.documents { apply(root) }
  }

  /// Adds failure domains, each replacing any earlier one with the same `level`, such as "zone".
  private mutating func overrideDomains(with newDomains: [FailureDomain]) {
    domains.removeAll { old in newDomains.contains { $0.level == old.level } }
    domains += newDomains
  }

  /// Returns the access that an AuthenticationConfiguration grants to the health endpoints.
  private static func access(_ configuration: DataNode) -> HealthAccess {
    // The API server allows anonymous requests by default.
    guard let anonymous = configuration["anonymous"], !anonymous.isNull else { return .open }
    guard let isEnabled = anonymous["enabled"]?.bool() else { return .unknown }
    guard isEnabled else { return .closed }

    // Conditions limit anonymous access to their paths, which may omit the one that is probed.
    let paths = (anonymous["conditions"]?.children ?? []).compactMap { $0["path"]?.text }
    let allowsAllHealthPaths = paths.isEmpty || healthPaths.isSubset(of: paths)
    return allowsAllHealthPaths ? .open : .unknown
  }
}

extension TalosSettings {
  init(_ documents: [DataNode]) {
    self.init()
    for root in documents { apply(root) }
  }
}
