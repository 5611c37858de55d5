internal import ClusterModel
internal import FormatSupport
internal import InstallerFormats
internal import Syntax

/// The config that a template or command gives one host, limited to the facts that can be relied on.
struct RenderedConfig {
  private let origin: TemplateOrigin
  private let template: SourceFile
  private let unknownBlock: Span?
  private let parts: [ClusterFragment]
  /// The clients, located in the template.
  let clients: [APIClient]
  /// The place that leaves only the addresses usable, and the problem if the program would reject it.
  private let obstacle: (place: Span, problem: InputProblem?)?

  /// Reads a rendering, which `file` holds under the name that it has on the host.
  init(
    _ rendering: TemplateRendering, as file: SourceFile, of template: SourceFile, isServer: Bool,
    formats: any FormatCatalog.Type
  ) {
    let input = FormatInput(file, formats: formats)
    let origin = rendering.origin
    let result = formats.read(input)
    (self.origin, self.template, unknownBlock) = (origin, template, rendering.unknownBlock)
    parts = result.parts
    clients = ClientReader.clients(in: input, startsServer: isServer).compactMap { client in
      guard !client.servers.contains(where: { origin.isUncertain($0.span) }) else { return nil }
      var client = client
      client.servers = client.servers.map { Located($0.value, origin.text.span(of: $0.span.range)) }
      return client
    }
    // An unknown line can add any setting, unless the format read it as a value in a list.
    let values = Set(parts.flatMap(\.stated.marks).map { Int($0.span.start) })
    if let line = rendering.unknownLines.first(where: { !values.contains($0.lowerBound) }) {
      obstacle = (origin.text.span(of: line), nil)
    } else if let problem = result.problems.first ?? result.template {
      let span = problem.span ?? file.span
      let line = file.lines.first { $0.upperBound >= span.start } ?? span.range
      let isReal = unknownBlock == nil && !origin.uncertain.contains { $0.overlaps(line) }
      obstacle = (origin.text.span(of: span.range), isReal ? problem : nil)
    } else {
      obstacle = nil
    }
  }

  /// The load balancers, other than node-local ones, each with its format and the anchor of its config.
  var balancers: [LoadBalancerFact] {
    parts.flatMap { part in
      part.balancers.filter { $0.kind != .nodeLocal }.map { found in
        var fact = obstacle == nil ? certain(found) : addresses(of: found)
        fact.template = Located(part.format, part.anchor)
        return fact
      }
    }
  }

  /// Whether the config is a proxy for one node's own clients.
  var isNodeLocal: Bool { parts.flatMap(\.balancers).contains { $0.kind == .nodeLocal } }

  /// Returns the load balancers as a fragment that belongs to no cluster.
  func part(on host: String) -> ClusterFragment? {
    guard let first = parts.first else { return nil }
    var part = ClusterFragment(format: first.format, anchor: first.anchor, isWhole: false)
    part.balancers = balancers
    for index in part.balancers.indices { part.balancers[index].name = host }
    part.includedFiles = [template.id]
    return part
  }

  /// The VIPs of a load balancer, which are known even if its other settings are not.
  func vips(of fact: LoadBalancerFact) -> [Located<String>] {
    let own = parts.flatMap(\.balancers).first { $0.span == fact.span } ?? fact
    return (own.vip.map { [$0] } ?? own.vrrp.flatMap(\.addresses))
      .filter { !origin.isUncertain($0.span) }
  }

  /// The kubeadm configs and commands.
  var initializers: [ClusterFragment] { parts.filter { $0.format.has(.initializesCluster) } }

  /// The kubeadm ClusterConfiguration, or the config of a k3s or RKE2 server.
  var serverConfig: ClusterFragment? {
    parts.first { $0.format == .kubeadm && $0.isWhole || $0.format == .k3s && !$0.flagSets.isEmpty }
  }

  /// The place that keeps a k3s or RKE2 config from being read at all.
  var unreadServerConfig: UncheckedTemplate? {
    let place = obstacle?.place ?? (serverConfig == nil ? unknownBlock : nil)
    return place.map { unchecked(at: $0, isPartly: false) }
  }

  /// The unit, manifest or config file of one component.
  var unit: ClusterFragment? { parts.first(where: \.startsComponent) }

  /// The first place that keeps the unit's member list, leases or etcd endpoints from being checked.
  var uncheckedUnit: UncheckedTemplate? {
    let gaps = (unit?.flagSets ?? []).flatMap { set -> [Span] in
      let needed = set.flags.filter {
        ["initial-cluster", "etcd-servers"].contains($0.name) || $0.name.hasPrefix("leader-elect")
      }
      if needed.isEmpty, set.absence != .isDefault { return [set.anchor] }
      return needed.filter { $0.text == nil || origin.isUncertain($0.entrySpan) }.map(\.valueSpan)
    }
    return (obstacle?.place ?? gaps.first.map(place)).map { unchecked(at: $0, isPartly: false) }
  }

  /// The unit's flags, without those under a condition that is unknown.
  var unitFlags: [FlagSet] {
    (unit?.flagSets ?? []).map { set in
      let certain = set.keepingFlags { !origin.isUncertain($0.nameSpan) }
      let hasGaps = unknownBlock != nil || certain.flags.count < set.flags.count
      // Every leader election flag is certain here, so the other timings have their defaults.
      return hasGaps && !set.component.electsLeader
        ? certain.withAbsence(.isUnknown("a part of the template could not be evaluated")) : certain
    }
  }

  /// Whether the rules can check the config.
  var isCheckable: Bool { obstacle == nil }

  /// The text that the rules check, without the placeholders that stand for unknown values.
  var marks: [TextMark] {
    guard let obstacle else {
      return parts.flatMap(\.stated.marks).filter { $0.kind != .placeholder }
    }
    guard let problem = obstacle.problem, let span = problem.span else { return [] }
    let kind = TextMark.Kind.ignoredSetting(problem.message, losesFlags: false)
    return [TextMark(kind: kind, span: span, text: "", isInUnitOrManifest: true)]
  }

  /// Returns a value with its place in the template, unless it is uncertain.
  func located(_ value: Located<String>?) -> Located<String>? {
    guard let value, !origin.isUncertain(value.span) else { return nil }
    return Located(value.value, place(of: value.span))
  }

  func place(of span: Span) -> Span { origin.text.span(of: span.range) }

  func isUncertain(_ span: Span) -> Bool { origin.isUncertain(span) }

  /// The part of the template that the rules cannot check, if any.
  var unchecked: UncheckedTemplate? {
    let needed = parts.flatMap(\.stated.marks).first { mark in
      mark.kind == .placeholder && origin.isUncertain(mark.span) && isNeeded(mark.span)
    }
    // A health check is unknown if a server has an unknown option, or its defaults are in another file.
    let unknownCheck = balancers.first { fact in
      let checks = (fact.backends?.value ?? []).map(\.check) + [fact.check]
      return fact.kind == .haproxy && checks.allSatisfy { $0?.kind.value == nil }
    }
    guard
      let span = obstacle?.place ?? unknownBlock ?? (needed?.span ?? unknownCheck?.span).map(place)
    else {
      return nil
    }
    return unchecked(at: span, isPartly: obstacle == nil)
  }

  private func unchecked(at span: Span, isPartly: Bool) -> UncheckedTemplate {
    UncheckedTemplate(
      path: template.path, line: LineMap(template.bytes).position(of: Int(span.start)).line,
      isPartlyChecked: isPartly, isInvalid: obstacle?.problem != nil)
  }

  /// Returns whether a load balancer rule needs a value. Interface names and source addresses
  /// usually come from facts that Ansible gathers, and hardly any rule depends on them.
  private func isNeeded(_ span: Span) -> Bool {
    let line = origin.text.bytes[..<min(Int(span.start), origin.text.count)].reversed()
      .prefix { $0 != 0x0A }.reversed().drop(while: \.isBlank)
    return parts.contains { !$0.balancers.isEmpty && $0.format != .kubeVIP }
      && !["interface", "unicast_src_ip", "mcast_src_ip"].contains { line.starts(with: $0.utf8) }
  }

  /// Returns only what a load balancer is and where it runs.
  private func addresses(of found: LoadBalancerFact) -> LoadBalancerFact {
    var fact = LoadBalancerFact(found.kind, found.name, at: found.span)
    (fact.section, fact.placement) = (found.section, found.placement)
    return fact
  }

  /// Returns a load balancer without the faults that rest on uncertain text.
  private func certain(_ found: LoadBalancerFact) -> LoadBalancerFact {
    func kept<Value>(_ value: Located<Value>?) -> Located<Value>? {
      value.flatMap { origin.isUncertain($0.span) ? nil : $0 }
    }
    let hasUnknownOptions = found.kind == .haproxy && hasUnknownServerOptions
    func kept(check: HealthCheck?) -> HealthCheck? {
      let places = [check?.span, check?.kind.span, check?.path?.span].compactMap(\.self)
      return hasUnknownOptions || places.contains(where: origin.isUncertain) ? nil : check
    }
    var fact = found
    (fact.endsTLS, fact.mismatch) = (kept(found.endsTLS), kept(found.mismatch))
    (fact.routeFault, fact.check) = (kept(found.routeFault), kept(check: found.check))
    if unknownBlock != nil {
      fact.listenPorts = nil
      fact.kubeVIP?.fault = nil
    }
    if let list = found.backends {
      // No rule depends on a server's name, which precedes its address.
      var backends = list.value.filter { backend in
        let start = backend.label == nil ? backend.entry.start : backend.text.span.start
        return !origin.isUncertain(Span(backend.entry.file, Int(start), Int(backend.entry.end)))
      }
      for index in backends.indices {
        if origin.isUncertain(backends[index].entry) {
          let address = backends[index].text.span
          backends[index].label = nil
          backends[index].check?.span = address
        }
        backends[index].check = kept(check: backends[index].check)
      }
      fact.mayHaveMoreBackends =
        found.mayHaveMoreBackends || backends.count < list.value.count || unknownBlock != nil
      // A finding at a label that was not evaluated would be dropped, so it points at the address.
      let lacksOnlyLabels = !fact.mayHaveMoreBackends && origin.isUncertain(list.span)
      fact.backends = Located(
        backends, (lacksOnlyLabels ? backends.first?.text.span : nil) ?? list.span)
    }
    if origin.uncertain.contains(where: { origin.text.string($0).hasSubstring("nopreempt") }) {
      for index in fact.vrrp.indices { fact.vrrp[index].hasNopreempt = false }
    }
    return fact
  }

  /// Whether HAProxy's `default-server` has an unknown option, which may turn on health checks.
  private var hasUnknownServerOptions: Bool {
    origin.text.bytes.lines().contains { line in
      origin.text.bytes[line].drop(while: \.isBlank).starts(with: "default-server".utf8)
        && origin.uncertain.contains { $0.overlaps(line) }
    }
  }
}
