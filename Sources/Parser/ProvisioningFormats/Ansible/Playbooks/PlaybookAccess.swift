internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// The configs that the templates and commands of playbooks give each host.
struct PlaybookAccess {
  /// A config, and the host that gets it.
  struct Installed {
    let config: RenderedConfig
    let host: String
    let step: Playbooks.Step
  }

  private(set) var endpoints: [Located<String>] = []
  /// The kubeadm config or command that leaves etcd on the control-plane nodes.
  private(set) var stackedEtcd: Span?
  /// Whether a task has a kubeadm config or command.
  private(set) var runsKubeadm = false
  /// The configs of load balancers and VIP holders.
  private(set) var balancers: [Installed] = []
  /// The kubeadm, k3s and RKE2 configs of the control-plane nodes.
  private(set) var servers: [Installed] = []
  /// The templates of k3s and RKE2 server configs whose settings could not be read.
  private(set) var unreadServers: [UncheckedTemplate] = []
  /// The units, manifests and config files of etcd and the Kubernetes components.
  private(set) var units: [Installed] = []
  private(set) var clients: [APIClient] = []
  /// The files that contributed a fact.
  private(set) var files: [FileID] = []
  /// Whether any template or command has kubeadm's setting for the endpoint.
  private(set) var mentionsEndpoint = false
  private(set) var limit: Located<PlaybookLimit>?

  /// A rendering that has been parsed.
  private struct Sample: Hashable {
    let template: Span
    let text: [UInt8]
    let isServer: Bool

    /// An array hashes byte by byte, and the manifest of an add-on can have half a megabyte.
    func hash(into hasher: inout Hasher) {
      hasher.combine(template)
      text.withUnsafeBytes { hasher.combine(bytes: $0) }
    }
  }

  /// The kinds of config that the rules check. If hosts get different ones, the last case wins.
  private enum Purpose: Comparable {
    case other, unit, server, balancer

    static func of(_ config: RenderedConfig, isServer: Bool) -> Purpose {
      if !config.balancers.isEmpty { return .balancer }
      if isServer, config.serverConfig != nil { return .server }
      return config.unit != nil ? .unit : .other
    }
  }

  private var purposes: [Sample: Purpose] = [:]
  private let input: FormatInput
  private let controlPlane: Set<String>
  private var templates: [Span: JinjaTemplate] = [:]
  private var remainingBytes = PlaybookLimit.maxRenderedBytes

  init(_ steps: [Playbooks.Step], controlPlane: Set<String>, input: FormatInput) {
    (self.input, self.controlPlane) = (input, controlPlane)
    for step in steps where limit == nil { read(step) }
    let texts = templates.values.map(\.source.bytes)
    if texts.contains(where: { $0.contains("ClusterConfiguration") && $0.contains("external:") }) {
      stackedEtcd = nil
    }
  }

  private mutating func read(_ step: Playbooks.Step) {
    // The first and the last server often differ, as one starts the cluster and the other joins.
    let all = step.scope.hosts.names
    let servers = all.prefix(while: controlPlane.contains)
    let samples = [
      all.first(where: step.runs), servers.last(where: step.runs), all.last(where: step.runs),
    ]
    var purpose = Purpose.other
    for host in samples.compactMap(\.self).uniqued {
      guard let rendering = render(step, for: host) else { return }
      let isServer = controlPlane.contains(host)
      let key = Sample(template: step.span, text: rendering.origin.text.bytes, isServer: isServer)
      if purposes[key] == nil {
        let config = config(rendering, of: step, for: host, id: step.file.id)
        purposes[key] = Purpose.of(config, isServer: isServer)
        addAddresses(of: config, step, isServer: isServer)
        if isServer, step.writesServerConfig, let unread = config.unreadServerConfig {
          unreadServers.append(unread)
        }
      }
      purpose = max(purpose, purposes[key] ?? .other)
    }
    if step.scope.lacksHosts, purpose == .balancer || samples[0] == nil {
      limit = Located(.hosts, step.span)
    }
    // The rules need a file of its own for each host, as they would get from the machines.
    let hosts: [String] =
      switch purpose {
      case .other: []
      case .server: servers.filter(step.runs)
      case .unit, .balancer: step.hosts
      }
    for host in hosts {
      guard let rendering = render(step, for: host),
        let id = input.add(rendering.origin, of: step.file)
      else { continue }
      let config = config(rendering, of: step, for: host, id: id)
      let installed = Installed(config: config, host: host, step: step)
      switch purpose {
      case .balancer: balancers.append(installed)
      case .server: self.servers.append(installed)
      case .unit, .other: units.append(installed)
      }
      files.append(step.file.id)
    }
  }

  private mutating func render(_ step: Playbooks.Step, for host: String) -> TemplateRendering? {
    if step.span.range.count > PlaybookLimit.maxTemplateBytes {
      limit = limit ?? Located(.templateSize, step.span)
    }
    guard limit == nil else { return nil }
    let template =
      templates[step.span] ?? JinjaTemplate(step.node?.mappedText ?? MappedText(step.file))
    templates[step.span] = template
    let rendering = TemplateRendering(
      template, variables: step.variables, host: host, budget: remainingBytes)
    remainingBytes -= rendering.cost
    // A branch whose condition is known to be false sets nothing.
    let text = rendering.unknownBlock == nil ? rendering.origin.text.bytes : template.source.bytes
    if text.contains("controlPlaneEndpoint") || text.contains("control-plane-endpoint") {
      mentionsEndpoint = true
    }
    if remainingBytes < 0 { limit = Located(.renderedSize, step.span) }
    return limit == nil ? rendering : nil
  }

  private func config(
    _ rendering: TemplateRendering, of step: Playbooks.Step, for host: String, id: FileID
  ) -> RenderedConfig {
    // keepalived's `@host` conditions are resolved by the name of the directory.
    let path = step.name.hasPrefix("keepalived") ? "\(host)/\(step.name)" : step.name
    return RenderedConfig(
      rendering, as: SourceFile(id: id, path: path, bytes: rendering.origin.text.bytes),
      of: step.file, isServer: controlPlane.contains(host), formats: input.formats)
  }

  private mutating func addAddresses(
    of config: RenderedConfig, _ step: Playbooks.Step, isServer: Bool
  ) {
    let initializers = isServer ? config.initializers : []
    for part in initializers {
      if let endpoint = config.located(part.endpoint), !Placeholder.isUnknown(endpoint.value) {
        endpoints.append(endpoint)
      }
      if part.format == .kubeadm || part.stated.management?.tool == .kubeadm { runsKubeadm = true }
      if part.topology?.value == .stacked {
        stackedEtcd = stackedEtcd ?? config.place(of: part.anchor)
      }
    }
    clients += config.clients
    if !initializers.isEmpty || !config.clients.isEmpty { files.append(step.file.id) }
  }
}
