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
    ReadResult(
      input, detect: detect(input), isRunnable: true, splitsLists: true,
      documents: { KubeVIPReader.read($0, $1, installedAt: input.file.path) }
    )
  }
}

/// Reads the kube-vip containers in one file.
package struct KubeVIPReader {
  /// The accepted range of lease timings, chosen so that arithmetic on them cannot overflow.
  private static let seconds: ClosedRange<Int64> = -10_000_000...10_000_000

  private let facts: FactReader
  /// The path at which the manifest is installed.
  private let path: String

  /// Returns one fragment for each kube-vip container in a Pod or DaemonSet.
  package static func read(_ object: DataNode, _ facts: FactReader, installedAt path: String)
    -> [ClusterFragment]?
  {
    let kind = object["kind"]?.text ?? "Pod"
    let template = kind == "DaemonSet" ? object["spec"]?["template"] : object
    guard ["Pod", "DaemonSet"].contains(kind), let spec = template?["spec"] else { return nil }
    let reader = KubeVIPReader(facts: facts, path: path)
    let parts = (spec["containers"]?.children ?? []).filter(isKubeVIP).compactMap {
      reader.part(of: $0, object, spec, isOneMachine: kind == "Pod")
    }
    return parts.isEmpty ? nil : parts
  }

  private static func isKubeVIP(_ container: DataNode) -> Bool {
    container["image"]?.text.hasSubstring("kube-vip") == true
      || container["name"]?.text == "kube-vip"
  }

  private func part(
    of container: DataNode, _ pod: DataNode, _ spec: DataNode, isOneMachine: Bool
  ) -> ClusterFragment? {
    let values = environment(of: container)
    let address = values["address"] ?? values["vip_address"]
    let holds = values["cp_enable"].map { GoBool.parse($0.text) ?? true } ?? (address != nil)
    guard holds || address != nil, let place = container["name"] ?? container["image"] else {
      return nil
    }
    if !holds, let address, let off = values["cp_enable"] {
      facts.report(
        "kube-vip does not serve the control-plane VIP \(address.text) because cp_enable is false",
        off.span)
    }
    var vip = KubeVIPFact(span: place.valueSpan)
    let standard = Self.standard(of: container)
    vip.lease = seconds(values["vip_leaseduration"], default: standard?.lease)
    vip.renewDeadline = seconds(values["vip_renewdeadline"], default: standard?.renewDeadline)
    vip.retryPeriod = seconds(values["vip_retryperiod"], default: standard?.retryPeriod)
    // In ARP mode, kube-vip always elects a leader.
    let usesARP = flag(values["vip_arp"]).value == true && flag(values["bgp_enable"]).value == false
    let election = flag(values["vip_leaderelection"])
    vip.electsLeader = usesARP && election.value != true ? .defaulted(true) : election
    let method = values["lb_fwdmethod"]?.text ?? ""
    if Placeholder.isUnknown(method) {
      vip.forwardsToOtherNodes = .unknown("lb_fwdmethod is an unresolved placeholder")
    } else if KubeVIPFact.forwardingMethods.contains(method.inLowercase) {
      vip.forwardsToOtherNodes = flag(values["lb_enable"])
    }
    vip.usesBGP = flag(values["bgp_enable"])
    vip.usesRoutingTable = flag(values["vip_routingtable"])
    vip.routeCheck = KubeVIPRouteCheck.read(
      container, pod: spec, version: Self.version(of: container))
    vip.interface = facts.fact(values["vip_interface"], "vip_interface")
    vip.kubeconfig = kubeconfig(of: spec)
    // k3s and RKE2 apply this directory through the API. Their static pods are in agent/pod-manifests.
    vip.isSinglePod =
      isOneMachine && ["k3s", "rke2"].contains { path.hasSubstring("\($0)/server/manifests/") }
    vip.leaseServer =
      KubeVIPLease(
        container: container, pod: spec, environment: values, version: Self.version(of: container)
      ).server
    var fact = LoadBalancerFact(.kubeVIP, isOneMachine ? "" : "kube-vip", at: place.valueSpan)
    fact.vip = facts.fact(address, "address")
    if let vip = fact.vip {
      let port = values["port"].map(\.text).flatMap { Int($0) } ?? StandardPort.apiServer
      fact.listenAddresses = [vip.map { HostPort(host: $0, port: port).text }]
      let isKnown = values["lb_port"] == nil && values["port"].map { Int($0.text) != nil } != false
      fact.directPort = isKnown ? port : nil
    }
    fact.kubeVIP = vip
    let ready = pod["status"]?["conditions"]?.children.first { $0["type"]?.text == "Ready" }
    fact.isRunning[.kubeVIP] = ready.map { $0["status"]?.text == "True" }
    fact.placement = isOneMachine ? nil : NodeSelection(podSpec: spec)
    var part = ClusterFragment(format: .kubeVIP, anchor: place.valueSpan, isWhole: false)
    part.balancers = holds ? [fact] : []
    if isOneMachine {
      part.machineHint = facts.fact(spec["nodeName"] ?? pod["status"]?["hostIP"], "nodeName")
    }
    facts.moveMarksAndMissingFacts(to: &part)
    return part
  }

  /// The environment variables that kube-vip reads (pkg/kubevip/config_envvar.go).
  private static let names = Keywords(
    "kube-vip",
    usual: """
      vip_arp vip_interface vip_address vip_cidr vip_subnet vip_leaderelection vip_leasename \
      vip_leaseduration vip_renewdeadline vip_retryperiod vip_nodename cp_enable cp_namespace \
      svc_enable svc_election lb_enable lb_port lb_fwdmethod bgp_enable bgp_as bgp_peers
      """,
    further: """
      vip_arpRate vip_ddns cp_detect svc_namespace svc_leasename bgp_peeras bgp_peerpass bgp_routerid \
      vip_servicesinterface vip_leaseannotations vip_loglevel bgp_peeraddress
      """)
  /// The variables that make kube-vip exit at startup if they do not parse (`ParseEnvironment`).
  private static let numericVariables: Set<String> = [
    "vip_leaseduration", "vip_renewdeadline", "vip_retryperiod", "port", "lb_port",
  ]
  private static let booleanVariables: Set<String> = [
    "vip_arp", "vip_leaderelection", "cp_enable", "svc_enable", "svc_election", "lb_enable",
    "bgp_enable", "vip_ddns",
  ]

  private func validateVariables(_ name: DataNode, _ value: DataNode) {
    let text = value.text
    // Skip values such as `\"true\"`, which a shell unescapes first.
    guard value.kind == .scalar, !text.isEmpty, !text.hasSubstring("\\"),
      !ValueConstraint.containsPlaceholder(text)
    else { return }
    let word = ConfigWord(text: name.text, span: name.valueSpan)
    if name.text.hasSubstring("_"), let problem = Self.names.problem(word) {
      facts.report(problem.message, name.valueSpan)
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
      guard let name = entry["name"]?.text, let value = entry["value"] else { continue }
      values[name] = value
      if let node = entry["name"] { validateVariables(node, value) }
      if value.kind == .scalar, !value.isNull, !value.isString, !value.isTemplateExpression {
        facts.report(
          "the kubelet requires strings in env; put `\(value.text)` in quotes", value.span)
      }
    }
    return values
  }

  /// Returns the default timings for the image's version, or `nil` if the version is unknown or
  /// command-line arguments set the timings.
  private static func standard(
    of container: DataNode
  ) -> (lease: Int64, renewDeadline: Int64, retryPeriod: Int64)? {
    let arguments = ["command", "args"].compactMap { container[$0] }.flatMap(\.children)
    let isSet = arguments.contains { $0.text.hasSubstring("-lease") }
    guard !isSet, let version = version(of: container) else { return nil }
    return version < KubernetesVersion(major: 1, minor: 1, patch: nil) ? (5, 3, 1) : (15, 10, 2)
  }

  /// Returns the version in the image's tag.
  private static func version(of container: DataNode) -> KubernetesVersion? {
    let image = container["image"]?.text.split(separator: "@").first
    let tagged = image?.split(separator: "/").last ?? ""
    guard let colon = tagged.firstIndex(of: ":") else { return nil }
    return KubernetesVersion.parse(String(tagged[tagged.index(after: colon)...]))
  }

  private func seconds(_ node: DataNode?, default standard: Int64?) -> Fact<Int64> {
    guard let node, !node.isNull else {
      return standard.map { .defaulted($0) } ?? .unknown("the kube-vip version is unknown")
    }
    guard let text = facts.fact(node, "lease timing") else {
      return .unknown("the value is an unresolved placeholder")
    }
    return Int64(text.value).flatMap { Self.seconds.contains($0) ? $0 : nil }
      .map { .stated($0, text.span) } ?? .unknown("`\(text.value)`")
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
