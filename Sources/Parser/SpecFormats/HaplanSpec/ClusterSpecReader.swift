internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Reads the keys of a spec into a fragment, expanding shorthands.
///
/// If the spec has a header (`apiVersion` and `kind`), the reader gets the whole document, and
/// silently skips invalid values, which `ShapeCheck` has reported. Otherwise it gets only the valid
/// keys, from `SpecKeys`.
struct ClusterSpecReader {
  /// Collects the problems that the reader reports.
  let facts: FactReader
  /// The facts about the cluster that have been read so far.
  @CopyOnWrite var part: ClusterFragment

  /// Returns the fragment for a `Cluster` document.
  static func read(_ document: DataNode, _ facts: FactReader) -> ClusterFragment {
    let body = document["spec"]
    var reader = ClusterSpecReader(
      facts: facts,
      part: ClusterFragment(format: .haplan, anchor: body?.span ?? document.span, isWhole: true))
    reader.part.name = document["metadata"]?.located("name")
    if let body, body.kind == .mapping {
      reader.readTopology(of: body)
      reader.readOtherSections { body[$0] }
    }
    reader.markDocumentationAddresses()
    return reader.part
  }

  /// The keys of `spec` that `readTopology(of:)` reads.
  static let topologyKeys = ["kubernetesVersion", "controlPlane", "etcd", "workers"]
  /// The keys of `spec` that list or count machines.
  static let machineKeys = ["controlPlane", "etcd", "loadBalancers"]

  /// Reads the version, the control-plane nodes, etcd and the number of workers.
  mutating func readTopology(of spec: DataNode) {
    part.kubernetesVersion = spec.located("kubernetesVersion")
    if let controlPlane = spec["controlPlane"], controlPlane.kind == .mapping {
      readControlPlane(controlPlane)
    }
    if let etcd = spec.entry("etcd") { readEtcd(etcd.value, key: etcd.key) }
    readMaintenance(spec)
    if let workers = spec["workers"] { part.stated.workers = Self.workerCount(in: workers) }
  }

  /// Reads `workers: 5` or `workers: {count: 5}`.
  private static func workerCount(in workers: DataNode) -> Located<Int>? {
    let countNode = workers.kind == .mapping ? workers["count"] : workers
    guard let countNode, let count = countNode.int(), count >= 0 else { return nil }
    return Located(count, countNode.span)
  }

  /// Reads the remaining keys of `spec`, whose values `section` returns.
  mutating func readOtherSections(_ section: (String) -> DataNode?) {
    if let profile = section("profile")?.located {
      part.stated.profile = Located(Profile(rawValue: profile.value), profile.span)
    }
    part.stated.levels = readDomainTypes(section("failureDomains"))
    part.stated.otherDatastore = section("datastore")?.located?.map(DatastoreName.of)
    if let tool = section("managedBy").flatMap({ ManagingTool(option: $0.text) }) {
      part.stated.management = Management(tool, evidence: .declaration)
    }

    if let balancers = section("loadBalancers") { readBalancers(balancers) }
    readSources(section("sources"))
    readDependencies(in: section)

    var requirementsReader = RequirementsReader()
    part.stated.requirements = requirementsReader.requirements(section("requirements"))
    part.stated.failureRates = requirementsReader.failureRates(section("assumptions"))
    facts.add(requirementsReader.problems)
    checkFailureRates(section("assumptions"))

    // These two come last, because they qualify the lists that have been read.
    markPartial(section("partial"))
    markSeen(section("seen"))
  }

  /// Reads `failureDomains: [zone, rack]`. Reserved names are reported and skipped.
  private func readDomainTypes(_ list: DataNode?) -> [String] {
    var types: [String] = []
    for name in list?.texts ?? [] {
      guard checkDomainType(name) else { continue }
      types.append(name.value)
    }
    return types
  }

  /// Reads `sources: [haproxy.cfg, {path: etcd.yaml, node: cp1}]`.
  private mutating func readSources(_ list: DataNode?) {
    for source in list?.children ?? [] {
      guard let path = source.located("path") ?? source.located else { continue }
      part.sources.append(SourceFact(path: path, node: source.located("node")))
    }
  }

  /// Reports likely typos in component types, which would otherwise be silently ignored. Other
  /// unknown names are allowed, because another file may define that failure-domain type.
  private mutating func checkFailureRates(_ node: DataNode?) {
    guard let node, node.kind == .mapping else { return }

    let domains =
      part.nodes.flatMap(\.domains) + part.members.flatMap(\.domains)
      + part.balancers.flatMap(\.domains)
    let known = FailureClass.names + part.stated.levels + domains.map(\.level)

    for entry in node.entries where !known.contains(entry.key.text) {
      guard let guess = Spelling.nearest(to: entry.key.text, among: known) else { continue }
      facts.report(
        "unknown component type `\(entry.key.text)` in assumptions; did you mean `\(guess)`?",
        entry.key.span)
    }
  }

  /// Reads `partial: [nodes, members]`, which says that the cluster may have more of these than the
  /// spec lists. A `…StatedAt` property is the location of a complete list, so it is cleared.
  private mutating func markPartial(_ names: DataNode?) {
    let partial = (names?.texts ?? []).compactMap { PartialList(rawValue: $0.value) }
    if partial.contains(.nodes) {
      part.nodesStatedAt = nil
      part.stated.isPartialView = true
    }
    if partial.contains(.members) { part.memberList = .open }
    if partial.contains(.loadBalancers) { part.stated.balancersStatedAt = nil }
  }

  /// Reads `seen: [nodes, members]`, which says that these lists only have the machines found in
  /// other files. Their length is then not a stated count. Unlike `partial`, this does not indicate
  /// that there are more.
  private mutating func markSeen(_ names: DataNode?) {
    let seen = (names?.texts ?? []).compactMap { SeenList(rawValue: $0.value) }
    if seen.contains(.nodes) { part.nodesStatedAt = nil }
    if seen.contains(.members) { part.memberList = .partial }
  }

  /// Reads `controlPlane`: the endpoint, the nodes, and the component settings that all nodes share.
  private mutating func readControlPlane(_ node: DataNode) {
    part.endpoint = node.located("endpoint").flatMap(endpoint)
    part.stated.managedProvider = node.located("runBy")
    part.endpointPolicy = node.choice("etcdEndpoints")
    readNodes(node)

    for (name, component) in Component.sectionKeys {
      guard let settings = node[name] else { continue }
      readFlags(of: settings, component: component, machines: .all)
      part.connections[component] = settings.choice("connectsTo")
    }
  }

  /// Returns an endpoint as `host:port`, even if it is written as a URL.
  func endpoint(_ text: Located<String>) -> Located<String>? {
    guard text.value.hasSubstring("/"), !Placeholder.isUnknown(text.value) else { return text }
    guard let url = EndpointURL.parse(text.value), !url.host.hasSubstring("@") else {
      facts.report("endpoint must be a host, host:port or URL, such as 10.0.0.9:6443", text.span)
      return nil
    }

    if url.scheme == nil {
      let withoutPath = text.value.prefix { $0 != "/" }
      return Located(String(withoutPath), text.span)
    }
    return Located(HostPort(host: url.host, port: url.port).text, text.span)
  }

  /// Reads the nodes of `controlPlane` from its `nodes` list, or generates them from `count` or `zones`.
  private mutating func readNodes(_ node: DataNode) {
    if let list = node.entry("nodes"), list.value.kind == .sequence {
      // For an empty list, the location covers all of `nodes: []` rather than just the key.
      part.nodesStatedAt =
        list.value.count == 0 ? list.key.span.union(list.value.span) : list.key.span
      for item in list.value.items { readNode(item) }
      // If no item could be read, the number of nodes is unknown rather than zero.
      if part.nodes.isEmpty, list.value.count > 0 { part.nodesStatedAt = nil }

      checkCountsMatchList(
        in: node, "controlPlane", beside: ("nodes", part.nodes.count, list.key.span))
      checkUnique(part.nodes.map { Located($0.name, $0.span) }, "node")
    } else if let (slots, statedAt) = expandCount(in: node, section: "controlPlane") {
      part.nodes = slots.enumerated().map { index, slot in
        var fact = NodeFact(name: "master-\(index + 1)", span: slot.span)
        fact.domains = slot.domains
        fact.hasGeneratedName = true
        fact.hasPlaceholderName = true
        return fact
      }
      part.nodesStatedAt = statedAt
    }
  }

  /// Reads one item of `nodes`: a name, an IP address, or a mapping such as `{name: cp1, address: …}`.
  private mutating func readNode(_ item: DataNode) {
    guard part.nodes.count < ClusterSchema.maxListCount else { return }
    guard item.kind == .mapping else {
      guard let name = item.located else { return }
      var fact = NodeFact(name: name.value, span: name.span)
      if IPAddress.parse(name.value) != nil { fact.address = name }
      part.nodes.append(fact)
      return
    }
    guard let name = item.located("name") else { return }

    var fact = NodeFact(name: name.value, span: name.span)
    fact.address = item.located("address")
    fact.otherAddresses = item["otherAddresses"]?.texts ?? []
    fact.domains = readDomains(item["domains"])
    if let list = item["runs"], list.kind == .sequence {
      fact.components = Set(list.texts.compactMap { Component(rawValue: $0.value) })
    }
    fact.endpointPolicy = item.choice("etcdEndpoints")
    part.nodes.append(fact)

    for (key, component) in Component.sectionKeys {
      if let settings = item[key] {
        readFlags(of: settings, component: component, machines: .named(name.value))
      }
    }
  }

  /// Reads `loadBalancers`, which is a list or a shorthand mapping.
  mutating func readBalancers(_ node: DataNode) {
    part.stated.balancersStatedAt = node.span
    if node.kind == .sequence {
      for item in node.items { readBalancer(item) }
      checkUnique(part.balancers.map { Located($0.name, $0.span) }, "load balancer")
    } else if node.kind == .mapping {
      expandBalancers(node)
    }
  }

  /// Generates the load balancers for a shorthand such as `{kind: haproxy, count: 2, vip: 10.0.0.9}`.
  private mutating func expandBalancers(_ node: DataNode) {
    let kind = node["kind"].flatMap { LoadBalancer.Kind(rawValue: $0.text) } ?? .other
    var slots = expandCount(in: node, section: "loadBalancers")?.slots ?? []

    // `{kind: haproxy}` or `{vip: 10.0.0.9}` shows that there is at least one load balancer.
    let isUncounted = node["count"] == nil && node["zones"] == nil
    if isUncounted, let detail = node["kind"] ?? node["vip"] {
      slots = [(span: detail.span, domains: [])]
      // One entry represents every instance of kube-vip or a managed service. For any other kind,
      // there may be more machines, so the list is not complete.
      if kind.isSelfHosted, kind != .kubeVIP { part.stated.balancersStatedAt = nil }
    }

    part.balancers = slots.enumerated().map { index, slot in
      var fact = LoadBalancerFact(name: "lb-\(index + 1)", span: slot.span)
      fact.isUnnamed = true
      fact.kind = kind
      fact.vip = node.located("vip")
      fact.domains = slot.domains
      return fact
    }
  }

  /// Reads one item of `loadBalancers`: a name or a mapping.
  private mutating func readBalancer(_ item: DataNode) {
    guard part.balancers.count < ClusterSchema.maxListCount else { return }
    guard let name = item.located ?? item.located("name") else { return }

    var fact = LoadBalancerFact(name: name.value, span: name.span)
    fact.kind = item["kind"].flatMap { LoadBalancer.Kind(rawValue: $0.text) } ?? .other
    fact.node = item.located("node")
    fact.address = item.located("address")
    fact.vip = item.located("vip")
    fact.usesBGP = item["bgp"]?.bool() ?? false
    fact.domains = readDomains(item["domains"])
    if let list = item["backends"], list.kind == .sequence {
      fact.backends = Located(list.texts.map { BackendFact(text: $0, entry: $0.span) }, list.span)
    }

    // If the fragment is only a part of the cluster, another file may list the node.
    if let node = fact.node, part.isWhole, !part.nodes.contains(where: { $0.name == node.value }) {
      facts.report(
        "load balancer \(fact.name) is on node `\(node.value)`, which is not listed in "
          + "controlPlane",
        node.span)
    }
    part.balancers.append(fact)
  }
}
