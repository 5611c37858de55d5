package import ClusterModel
package import FormatSupport
package import Syntax

/// haplan's own `Cluster` documents.
package enum HaplanFormat: Format {
  package static let signature: Signature = "haplan.dev/"
  package static let traits: [ReaderTrait] = [.readsSpecs]

  package static func detect(_ input: FormatInput) -> Detection {
    hasSpec(input) ? .certain : .none
  }

  /// Returns whether a document of the file has haplan's `apiVersion`.
  package static func hasSpec(_ input: FormatInput) -> Bool {
    input.outline.has(group: "haplan.dev/")
  }

  /// Returns whether a document is a spec or a plan request, rather than a description.
  static func isSpec(_ root: DataNode) -> Bool {
    guard root["apiVersion"]?.text.hasPrefix("haplan.dev/") == true else { return false }
    guard root["spec"] == nil, root["kind"]?.text != planRequest else { return true }
    guard root["kind"] != nil, case .object(let spec) = ClusterSchema.spec else { return false }
    // A document with a kind is a faulty spec, unless it has a key that only a description can have.
    let keys = ["apiVersion", "kind", "metadata"] + spec.keys.map(\.name)
    return !root.entries.contains { key, _ in
      !keys.contains(key.text) && KeyTerms(key.text) != nil
        && Spelling.nearest(to: key.text, among: ["spec"]) == nil
    }
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    ReadResult(input, detect: .certain) { root, facts in
      guard let version = root["apiVersion"], isSpec(root) else {
        return nil
      }
      guard let kind = root["kind"]?.text else {
        facts.report(
          "kind is missing; add `kind: \(ClusterSchema.kind)`, or `kind: \(planRequest)` for a plan "
            + "request", version.span)
        return []
      }
      guard kind != planRequest else { return nil }
      let problems = ShapeCheck.problems(of: root, shape: ClusterSchema.document, name: "")
      facts.add(problems)
      let part = ClusterSpecReader.read(root, facts)
      guard kind == ClusterSchema.kind, let spec = root["spec"], spec.kind == .mapping else {
        return []
      }
      // A spec with sources is kept, so that those files remain one cluster.
      return part.sources.isEmpty && affectTopology(problems, spec) ? [] : [part]
    }
  }

  /// Returns whether the problems leave the topology in doubt, so that any summary could be wrong.
  private static func affectTopology(_ problems: [InputProblem], _ spec: DataNode) -> Bool {
    if problems.isEmpty { return false }
    let sections = ["controlPlane", "etcd", "loadBalancers"]
    let places = spec.entries.compactMap { entry -> Span? in
      let key = entry.key.text
      if sections.contains(key) { return entry.key.span.union(entry.value.span) }
      let meant =
        SpecSynonyms.match(key, among: sections) ?? Spelling.nearest(to: key, among: sections)
      return meant == nil ? nil : entry.key.span
    }
    return problems.compactMap(\.span).contains { problem in
      places.contains { $0.overlaps(problem) }
    }
  }

  /// Reads a value with the shape of `loadBalancers` from another file. The nodes that it names are
  /// not checked.
  package static func balancers(
    _ node: DataNode, problems: inout [InputProblem]
  ) -> [LoadBalancerFact] {
    var reader = ClusterSpecReader(
      document: node, facts: FactReader(FormatInput(parsing: node.tree.file), isRunnable: false),
      part: ClusterFragment(format: .haplan, anchor: node.span, isWhole: false))
    reader.readBalancers(node)
    problems += reader.facts.problems
    return reader.part.balancers
  }

  /// The `kind` of a plan request, which this format skips.
  package static let planRequest = "PlanRequest"
}

/// Reads a haplan `Cluster` document into a fragment, expanding shorthands. Schema violations are
/// reported, and the rest is still read.
struct ClusterSpecReader {
  let document: DataNode
  let facts: FactReader
  @CopyOnWrite var part: ClusterFragment

  /// Returns the fragment for a `Cluster` document.
  static func read(_ document: DataNode, _ facts: FactReader) -> ClusterFragment {
    read(document, body: document["spec"], name: document["metadata"]?.located("name"), facts)
  }

  /// Returns the fragment for a spec without its header.
  static func read(body: DataNode, _ facts: FactReader) -> ClusterFragment {
    var part = read(body, body: body, name: body.located("name"), facts)
    part.stated.lacksHeader = true
    return part
  }

  /// Returns whether a document is a valid spec without its header.
  static func isBody(_ root: DataNode, in input: FormatInput) -> Bool {
    guard root["name"] != nil,
      ["controlPlane", "etcd", "loadBalancers", "sources"].contains(where: { root[$0] != nil }),
      ShapeCheck.isValid(root, shape: ClusterSchema.body)
    else { return false }
    let facts = FactReader(input, isRunnable: false)
    var result = ReadResult()
    result.parts = [read(body: root, facts)]
    return facts.problems.isEmpty && result.invalidAddresses(in: input.file.id).isEmpty
  }

  private static func read(
    _ document: DataNode, body: DataNode?, name: Located<String>?, _ facts: FactReader
  ) -> ClusterFragment {
    var reader = ClusterSpecReader(
      document: document, facts: facts,
      part: ClusterFragment(format: .haplan, anchor: body?.span ?? document.span, isWhole: true))
    reader.part.name = name
    if let body, body.kind == .mapping {
      reader.readTopology(of: body)
      reader.readOtherSections { body[$0] }
    }
    reader.markDocumentationAddresses()
    return reader.part
  }

  /// The keys of `spec` that `readTopology(of:)` reads.
  static let topologyKeys = ["kubernetesVersion", "controlPlane", "etcd", "workers"]

  mutating func readTopology(of spec: DataNode) {
    part.kubernetesVersion = spec.located("kubernetesVersion")
    if let controlPlane = spec["controlPlane"], controlPlane.kind == .mapping {
      readControlPlane(controlPlane, key: spec.entry("controlPlane")?.key)
    }
    if let etcd = spec.entry("etcd") { readEtcd(etcd.value, key: etcd.key) }
    readMaintenance(spec)
    if let workers = spec["workers"] {
      let count = workers.kind == .mapping ? workers["count"] : workers
      part.stated.workers = count.flatMap { node in
        node.int().flatMap { $0 < 0 ? nil : Located($0, node.span) }
      }
    }
  }

  /// Reads the remaining keys of `spec`, whose values `section` returns.
  mutating func readOtherSections(_ section: (String) -> DataNode?) {
    if let profile = section("profile")?.located {
      part.stated.profile = Located(Profile(rawValue: profile.value), profile.span)
    }
    part.stated.levels = (section("failureDomains")?.texts ?? []).filter(checkDomainType)
      .map(\.value)
    part.stated.otherDatastore = section("datastore")?.located?.map(DatastoreName.of)
    if let tool = section("managedBy").flatMap({ ManagingTool(option: $0.text) }) {
      part.stated.management = Management(tool, evidence: .declaration)
    }
    if let balancers = section("loadBalancers") { readBalancers(balancers) }
    for source in section("sources")?.children ?? [] {
      guard let path = source.located("path") else { continue }
      part.sources.append(SourceFact(path: path, node: source.located("node")))
    }
    readDependencies(in: section)
    var requirementsReader = RequirementsReader()
    part.stated.requirements = requirementsReader.requirements(section("requirements"))
    part.stated.assumptions = requirementsReader.assumptions(section("assumptions"))
    facts.add(requirementsReader.problems)
    checkAssumptions(section("assumptions"))
    let partial = (section("partial")?.texts ?? []).compactMap { PartialList(rawValue: $0.value) }
    markPartial(Set(partial))
    let seen = Set((section("seen")?.texts ?? []).compactMap { SeenList(rawValue: $0.value) })
    if seen.contains(.nodes) { part.nodesStatedAt = nil }
    if seen.contains(.members) { part.memberList = .partial }
  }

  /// Reports likely typos in component types, which would otherwise be silently ignored. Other
  /// unknown names are allowed, because another file may define that failure-domain type.
  private mutating func checkAssumptions(_ node: DataNode?) {
    guard let node, node.kind == .mapping else { return }
    let places =
      part.nodes.flatMap(\.domains) + part.members.flatMap(\.domains)
      + part.balancers.flatMap(\.domains)
    let known = FailureClass.names + part.stated.levels + places.map(\.level)
    for entry in node.entries where !known.contains(entry.key.text) {
      guard let guess = Spelling.nearest(to: entry.key.text, among: known) else { continue }
      facts.report(
        "unknown component type `\(entry.key.text)` in assumptions; did you mean `\(guess)`?",
        entry.key.span)
    }
  }

  /// Marks the lists named in `partial` as incomplete.
  private mutating func markPartial(_ partial: Set<PartialList>) {
    if partial.contains(.nodes) {
      part.nodesStatedAt = nil
      part.stated.isPartialView = true
    }
    if partial.contains(.members) { part.memberList = .open }
    if partial.contains(.loadBalancers) { part.stated.balancersStatedAt = nil }
  }

  private mutating func readControlPlane(_ node: DataNode, key: DataNode?) {
    part.endpoint = node.located("endpoint").flatMap(endpoint)
    part.stated.managedProvider = node.located("runBy")
    if let policy = node.located("etcdEndpoints"),
      let value = EndpointPolicy(rawValue: policy.value)
    {
      part.endpointPolicy = Located(value, policy.span)
    }
    readNodes(node, key: key)
    for (name, component) in Component.sectionKeys {
      guard let settings = node[name] else { continue }
      readFlags(of: settings, component: component, machines: .all)
      if let path = settings.located("connectsTo"),
        let value = ControllerInstance.Path(rawValue: path.value)
      {
        part.connections[component] = Located(value, path.span)
      }
    }
  }

  /// Returns an endpoint as `host:port`, even if it is written as a URL.
  func endpoint(_ text: Located<String>) -> Located<String>? {
    guard text.value.hasSubstring("/"), !Placeholder.isUnknown(text.value) else { return text }
    guard let url = EndpointURL.parse(text.value), !url.host.hasSubstring("@") else {
      facts.report("endpoint must be a host, host:port or URL, such as 10.0.0.9:6443", text.span)
      return nil
    }
    return text.map {
      url.scheme == nil
        ? String($0.prefix { $0 != "/" }) : HostPort(host: url.host, port: url.port).text
    }
  }

  private mutating func readNodes(_ node: DataNode, key: DataNode?) {
    if let list = node.entry("nodes"), list.value.kind == .sequence {
      part.nodesStatedAt =
        list.value.items.first(where: { _ in true }) == nil
        ? list.key.span.union(list.value.span) : list.key.span
      for item in list.value.items { readNode(item) }
      // If no item could be read, the number of nodes is unknown rather than zero.
      if part.nodes.isEmpty, list.value.count > 0 { part.nodesStatedAt = nil }
      checkCountsMatchList(
        in: node, "controlPlane", beside: ("nodes", part.nodes.count, list.key.span))
      checkUnique(part.nodes.map { Located($0.name, $0.span) }, "node")
    } else if let (slots, place) = counted(node, "controlPlane") {
      part.nodes = slots.enumerated().map { index, slot in
        var fact = NodeFact(name: "master-\(index + 1)", span: slot.span)
        fact.domains = slot.domains
        (fact.hasGeneratedName, fact.hasPlaceholderName) = (true, true)
        return fact
      }
      part.nodesStatedAt = place
    }
  }

  private mutating func readNode(_ item: DataNode) {
    guard part.nodes.count < ClusterSchema.maxListCount else { return }
    guard item.kind == .mapping else {
      guard let name = item.located else { return }
      var fact = NodeFact(name: name.value, span: name.span)
      if IPAddress.parse(name.value) != nil { fact.address = name }
      return part.nodes.append(fact)
    }
    guard let name = item.located("name") else { return }
    var fact = NodeFact(name: name.value, span: name.span)
    fact.address = item.located("address")
    fact.otherAddresses = item["otherAddresses"]?.texts ?? []
    fact.domains = readDomains(item["domains"])
    if let list = item["runs"], list.kind == .sequence {
      fact.components = Set(list.texts.compactMap { Component(rawValue: $0.value) })
    }
    fact.endpointPolicy = item.located("etcdEndpoints").flatMap { policy in
      EndpointPolicy(rawValue: policy.value).map { Located($0, policy.span) }
    }
    part.nodes.append(fact)
    for (key, component) in Component.sectionKeys {
      if let settings = item[key] {
        readFlags(of: settings, component: component, machines: .named(name.value))
      }
    }
  }

  fileprivate mutating func readBalancers(_ node: DataNode) {
    part.stated.balancersStatedAt = node.span
    if node.kind == .sequence {
      for item in node.items { readBalancer(item) }
      checkUnique(part.balancers.map { Located($0.name, $0.span) }, "load balancer")
    } else if node.kind == .mapping {
      expandBalancers(node)
    }
  }

  private mutating func expandBalancers(_ node: DataNode) {
    let slots = counted(node, "loadBalancers")?.slots ?? []
    part.balancers = slots.enumerated().map { index, slot in
      var fact = LoadBalancerFact(name: "lb-\(index + 1)", span: slot.span)
      fact.isUnnamed = true
      fact.kind = node["kind"].flatMap { LoadBalancer.Kind(rawValue: $0.text) } ?? .other
      fact.vip = node.located("vip")
      fact.domains = slot.domains
      return fact
    }
  }

  private mutating func readBalancer(_ item: DataNode) {
    guard part.balancers.count < ClusterSchema.maxListCount else { return }
    guard item.kind == .mapping else {
      if item.isNonEmptyScalar {
        part.balancers.append(LoadBalancerFact(name: item.text, span: item.valueSpan))
      }
      return
    }
    guard let name = item.located("name") else { return }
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
    if let node = fact.node, part.isWhole, !part.nodes.contains(where: { $0.name == node.value }) {
      facts.report(
        "load balancer \(fact.name) is on node `\(node.value)`, which is not listed in "
          + "controlPlane",
        node.span)
    }
    part.balancers.append(fact)
  }
}
