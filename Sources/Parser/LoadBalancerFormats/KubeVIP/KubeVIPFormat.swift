package import ClusterModel
package import FormatSupport
package import Syntax

/// The manifests of kube-vip static pods and DaemonSets that hold the control-plane VIP. Instances
/// that only handle Services are ignored.
package enum KubeVIPFormat: Format {
  package static let signature: Signature = "kube-vip"

  package static func detect(_ input: FormatInput) -> Detection {
    guard ["Pod", "DaemonSet", "List", "PodList"].contains(where: { input.outline.has(kind: $0) })
    else { return .none }
    return input.contains("vip_") && !input.looksLikeScript ? .certain : .possible
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    var disabledVIPs: [DisabledVIP] = []
    var result = ReadResult(input, detect: detect(input), isRunnable: true, splitsLists: true) {
      KubeVIPReader.read($0, $1, installedAt: input.file.path, disabledVIPs: &disabledVIPs)
    }
    result.disabledVIPs = disabledVIPs
    // A setting that seems to be absent may be misspelled, or in the part that was not read.
    if !result.problems.isEmpty || result.template != nil {
      for index in result.parts.indices { result.parts[index].discardKubeVIPFaults() }
    }
    return result
  }
}

extension ClusterFragment {
  /// Discards the faults that rest on a setting being absent from a kube-vip manifest.
  package mutating func discardKubeVIPFaults() {
    for index in balancers.indices { balancers[index].kubeVIP?.fault = nil }
  }
}

/// Reads the kube-vip containers in one file.
package struct KubeVIPReader {
  /// The Pod or DaemonSet that runs kube-vip.
  private struct Workload {
    /// The pod's spec, which a DaemonSet has in its template.
    let spec: DataNode
    let status: DataNode?
    /// Whether this is a Pod, and so runs on one node.
    let isPod: Bool
  }

  /// The timings of leader election, in seconds.
  private struct LeaseTimings {
    let lease: Int64
    let renewDeadline: Int64
    let retryPeriod: Int64
  }

  /// The accepted range of lease timings, chosen so that arithmetic on them cannot overflow.
  private static let acceptedSeconds: ClosedRange<Int64> = -10_000_000...10_000_000

  /// Reads values, and collects problems, suspect text (marks) and unresolved values (missing facts).
  private let facts: FactReader
  /// The path at which the manifest is installed.
  private let path: String

  /// Returns one fragment for each kube-vip container in a Pod or DaemonSet. A container with an address and
  /// `cp_enable: false` is added to `disabledVIPs` instead.
  package static func read(
    _ object: DataNode, _ facts: FactReader, installedAt path: String,
    disabledVIPs: inout [DisabledVIP]
  ) -> [ClusterFragment]? {
    let kind = object["kind"]?.text ?? "Pod"
    let template = kind == "DaemonSet" ? object["spec"]?["template"] : object
    guard ["Pod", "DaemonSet"].contains(kind), let spec = template?["spec"] else { return nil }
    let reader = KubeVIPReader(facts: facts, path: path)
    let workload = Workload(spec: spec, status: object["status"], isPod: kind == "Pod")
    let fragments = (spec["containers"]?.children ?? []).filter(isKubeVIP).compactMap {
      reader.fragment(of: $0, in: workload, disabledVIPs: &disabledVIPs)
    }
    return fragments.isEmpty ? nil : fragments
  }

  private static func isKubeVIP(_ container: DataNode) -> Bool {
    container["image"]?.text.hasSubstring("kube-vip") == true
      || container["name"]?.text == "kube-vip"
  }

  /// Returns the fragment for a kube-vip container, or `nil` if it only handles Services.
  private func fragment(
    of container: DataNode, in workload: Workload, disabledVIPs: inout [DisabledVIP]
  ) -> ClusterFragment? {
    let variables = environment(of: container)
    let address = variables["address"] ?? variables["vip_address"]
    guard Self.servesControlPlane(variables, hasAddress: address != nil) else {
      if let address, let setting = variables["cp_enable"] {
        disabledVIPs.append(DisabledVIP(address: address.text, at: setting.span))
      }
      return nil
    }
    guard let anchor = (container["name"] ?? container["image"])?.valueSpan else { return nil }

    var balancer = Self.balancer(for: workload, at: anchor)
    balancer.kubeVIP = settings(of: container, in: workload, variables: variables, at: anchor)
    balancer.vip = facts.fact(address, "address")
    Self.addPorts(from: variables, to: &balancer)

    var fragment = ClusterFragment(format: .kubeVIP, anchor: anchor, isWhole: false)
    fragment.balancers = [balancer]
    if workload.isPod { fragment.machineHint = nodeNameOrAddress(of: workload) }
    facts.moveMarksAndMissingFacts(to: &fragment)
    return fragment
  }

  private func nodeNameOrAddress(of pod: Workload) -> Located<String>? {
    facts.fact(pod.spec["nodeName"] ?? pod.status?["hostIP"], "nodeName")
  }

  /// Returns the value of `cp_enable`. A value that does not parse, such as a placeholder, is assumed
  /// to be true. Without the variable, any address is assumed to be meant for the control plane.
  private static func servesControlPlane(_ variables: [String: DataNode], hasAddress: Bool) -> Bool
  {
    guard let setting = variables["cp_enable"] else { return hasAddress }
    return GoBool.parse(setting.text) ?? true
  }

  /// Returns a load balancer with the workload's readiness and node selection.
  private static func balancer(for workload: Workload, at anchor: Span) -> LoadBalancerFact {
    // A Pod's load balancer has no name yet: it takes the name of its node when fragments are merged.
    let name = workload.isPod ? "" : "kube-vip"
    var balancer = LoadBalancerFact(.kubeVIP, name, at: anchor)

    let ready = workload.status?["conditions"]?.children.first { $0["type"]?.text == "Ready" }
    balancer.isRunning[.kubeVIP] = ready.map { $0["status"]?.text == "True" }
    balancer.placement = workload.isPod ? nil : NodeSelection(podSpec: workload.spec)
    return balancer
  }

  /// Adds the VIP's port, on which clients reach the API server directly unless `lb_port` is set.
  private static func addPorts(
    from variables: [String: DataNode], to balancer: inout LoadBalancerFact
  ) {
    guard let vip = balancer.vip else { return }

    let statedPort = variables["port"].flatMap { Int($0.text) }
    let port = statedPort ?? StandardPort.apiServer
    balancer.listenAddresses = [vip.map { HostPort(host: $0, port: port).text }]

    let isPortKnown = variables["port"] == nil || statedPort != nil
    if isPortKnown, variables["lb_port"] == nil { balancer.directPort = port }
  }

  /// Returns the settings that determine how the VIP fails over.
  private func settings(
    of container: DataNode, in workload: Workload, variables: [String: DataNode], at anchor: Span
  ) -> KubeVIPFact {
    var settings = KubeVIPFact(span: anchor)
    let defaults = Self.defaultTimings(of: container)
    settings.lease = seconds(variables["vip_leaseduration"], default: defaults?.lease)
    settings.renewDeadline = seconds(
      variables["vip_renewdeadline"], default: defaults?.renewDeadline)
    settings.retryPeriod = seconds(variables["vip_retryperiod"], default: defaults?.retryPeriod)
    addModes(from: variables, to: &settings)

    let version = Self.version(of: container)
    settings.routeCheck = KubeVIPRouteCheck.read(container, pod: workload.spec, version: version)
    settings.interface = facts.fact(variables["vip_interface"], "vip_interface")
    settings.kubeconfig = kubeconfig(of: workload.spec)
    let lease = KubeVIPLease(
      container: container, pod: workload.spec, environment: variables, version: version)
    settings.leaseServer = lease.server
    settings.fault = KubeVIPStartup(container: container, version: version).fault

    // k3s and RKE2 apply server/manifests through the API, so a Pod there is not a static pod: the
    // cluster runs one copy, however many nodes have the file.
    settings.isSinglePod =
      workload.isPod && ["k3s", "rke2"].contains { path.hasSubstring("\($0)/server/manifests/") }
    return settings
  }

  /// Adds whether kube-vip elects a leader, forwards connections and advertises routes.
  private func addModes(from variables: [String: DataNode], to settings: inout KubeVIPFact) {
    // In ARP mode, kube-vip elects a leader even without `vip_leaderelection`.
    let usesARP =
      flag(variables["vip_arp"]).value == true && flag(variables["bgp_enable"]).value == false
    let election = flag(variables["vip_leaderelection"])
    let isElectionImplied = usesARP && election.value != true
    settings.electsLeader = isElectionImplied ? .defaulted(true) : election

    // With the default method, `local`, even `lb_enable` keeps connections on the leader.
    let method = variables["lb_fwdmethod"]?.text ?? ""
    if Placeholder.isUnknown(method) {
      settings.forwardsToOtherNodes = .unknown("lb_fwdmethod is an unresolved placeholder")
    } else if KubeVIPFact.forwardingMethods.contains(method.inLowercase) {
      settings.forwardsToOtherNodes = flag(variables["lb_enable"])
    }

    // With `lb_class_only`, it leaves the Services without its class to another controller.
    if flag(variables["svc_enable"]).value == true, flag(variables["lb_class_only"]).value == false
    {
      settings.servicesSetting = variables["svc_enable"]?.valueSpan
    }

    settings.usesBGP = flag(variables["bgp_enable"])
    settings.usesRoutingTable = flag(variables["vip_routingtable"])
  }

  /// The variables that make kube-vip exit at startup if they do not parse (`ParseEnvironment`).
  private static let numericVariables: Set<String> = [
    "vip_leaseduration", "vip_renewdeadline", "vip_retryperiod", "port", "lb_port",
  ]
  private static let booleanVariables: Set<String> = [
    "vip_arp", "vip_leaderelection", "cp_enable", "svc_enable", "svc_election", "lb_enable",
    "bgp_enable", "vip_ddns",
  ]

  /// Reports a misspelled variable name, or a value of the wrong type.
  private func validateVariable(_ name: DataNode, _ value: DataNode) {
    let text = value.text
    // Skip values such as `\"true\"`, which a shell unescapes first.
    guard value.kind == .scalar, !text.isEmpty, !text.hasSubstring("\\"),
      !ValueConstraint.containsPlaceholder(text)
    else { return }

    // Only prefixed names such as `vip_arp` are spell-checked, not plain ones such as `port`.
    let word = ConfigWord(text: name.text, span: name.valueSpan)
    if name.text.hasSubstring("_"), let problem = Self.knownVariables.problem(word) {
      facts.report(problem.message, name.valueSpan)
    } else if Self.isUnknown(variable: name.text) {
      let reason =
        "no known release of kube-vip reads `\(name.text.prefix(60))`; if yours is newer, suppress this finding"
      facts.mark(Located(name.text, name.valueSpan), .ignoredSetting(reason, losesFlags: false))
    } else if Self.numericVariables.contains(name.text), Int32(text) == nil {
      facts.report(
        "kube-vip expects a number for \(name.text), not `\(text.prefix(60))`", value.span)
    } else if Self.booleanVariables.contains(name.text), GoBool.parse(text) == nil {
      facts.report(
        "kube-vip expects true or false for \(name.text), not `\(text.prefix(60))`", value.span)
    }
  }

  /// Returns the `env` values by name. The last duplicate wins, and `valueFrom` entries are skipped.
  private func environment(of container: DataNode) -> [String: DataNode] {
    var values: [String: DataNode] = [:]
    for entry in facts.items(container["env"], "env") ?? [] {
      guard let name = entry["name"], let value = entry["value"] else { continue }
      values[name.text] = value
      validateVariable(name, value)

      let isNumberOrBoolean =
        value.kind == .scalar && !value.isNull && !value.isString && !value.isTemplateExpression
      if isNumberOrBoolean {
        facts.report(
          "the kubelet requires strings in env; put `\(value.text)` in quotes", value.span)
      }
    }
    return values
  }

  /// Returns the default timings for the image's version, or `nil` if the version is unknown or
  /// command-line arguments set the timings.
  private static func defaultTimings(
    of container: DataNode
  ) -> LeaseTimings? {
    let arguments = ["command", "args"].compactMap { container[$0] }.flatMap(\.children)
    let hasLeaseArgument = arguments.contains { $0.text.hasSubstring("-lease") }
    guard !hasLeaseArgument, let version = version(of: container) else { return nil }

    // kube-vip 1.1 raised the defaults. Its version numbers have the same form as Kubernetes's.
    return version < KubernetesVersion(major: 1, minor: 1, patch: nil)
      ? LeaseTimings(lease: 5, renewDeadline: 3, retryPeriod: 1)
      : LeaseTimings(lease: 15, renewDeadline: 10, retryPeriod: 2)
  }

  /// Returns the version in the image's tag, as in `ghcr.io/kube-vip/kube-vip:v0.8.0@sha256:…`.
  private static func version(of container: DataNode) -> KubernetesVersion? {
    let image = container["image"]?.text.split(separator: "@").first
    let nameAndTag = image?.split(separator: "/").last ?? ""
    guard let colon = nameAndTag.firstIndex(of: ":") else { return nil }
    return KubernetesVersion.parse(String(nameAndTag[nameAndTag.index(after: colon)...]))
  }

  private func seconds(_ node: DataNode?, default defaultSeconds: Int64?) -> Fact<Int64> {
    guard let node, !node.isNull else {
      return defaultSeconds.map { .defaulted($0) } ?? .unknown("the kube-vip version is unknown")
    }
    guard let text = facts.fact(node, "lease timing") else {
      return .unknown("the value is an unresolved placeholder")
    }
    guard let seconds = Int64(text.value), Self.acceptedSeconds.contains(seconds) else {
      return .unknown("`\(text.value)`")
    }
    return .stated(seconds, text.span)
  }

  private func flag(_ node: DataNode?) -> Fact<Bool> {
    guard let node, !node.isNull else { return .defaulted(false) }
    guard let text = facts.fact(node, "env") else {
      return .unknown("the value is an unresolved placeholder")
    }
    return GoBool.parse(text.value).map { .stated($0, text.span) } ?? .unknown("`\(text.value)`")
  }

  /// Returns the path of the kubeconfig that is mounted from the host.
  private func kubeconfig(of spec: DataNode) -> Located<String>? {
    (facts.items(spec["volumes"], "volumes") ?? []).compactMap { $0["hostPath"]?.located("path") }
      .first { $0.value.hasSuffix("admin.conf") || $0.value.hasSubstring("kubeconfig") }
  }
}
