internal import ClusterModel
internal import Syntax

extension Declaration {
  /// Returns a cluster's documents with the declared facts added.
  ///
  /// A declared count replaces a guessed one, but not that of a declarative format. Unless it only
  /// corrects an example or a default, the difference is a conflict, because it could hide a removal.
  func applied(to all: [Document]) -> [Document] {
    var documents = all.map(confirming).map(comparingBalancers)
    if machines != nil, !documents.contains(where: \.describesMachines) {
      let part = ClusterFragment(format: .haplan, anchor: name.span, isWhole: true)
      documents += [Document(part, path: all.first?.path ?? name.value)].linked(by: .declared)
    }
    guard !documents.isEmpty else { return [] }
    var own = self
    own.nodesInFiles = all.first { $0.countSource != nil }?.part.nodes.count { !$0.runsOnlyEtcd }
    own.balancersInFiles = Set(all.flatMap(\.balancerHosts)).count
    let first = documents.firstIndex(where: \.describesMachines) ?? 0
    // Each live document gets the declaration, because assembly keeps only the latest output of a command.
    for index in documents.indices where index == first || documents[index].part.isLive {
      documents[index] = documents[index].changed { $0.stated.declaration = own }
    }
    return documents
  }

  /// Confirms a guessed count that equals the declared one, and removes one that differs.
  private func confirming(_ document: Document) -> Document {
    guard let declared = machines?.map(\.zones.count), let source = document.countSource else {
      return document
    }
    return document.changed { part in
      let count = part.nodes.count { !$0.runsOnlyEtcd }
      guard count != declared.value else { return }
      // A default that lists real machines is as good as a value.
      let listsMachines = part.nodes.contains {
        $0.address != nil || !$0.hasGeneratedName && !$0.hasPlaceholderName
      }
      if source.caveats.allSatisfy({
        $0 == .defaultValue && listsMachines
      }) {
        part.conflicts.append(
          Conflict(
            "control-plane nodes", declared: declared, found: Located(count, source.span),
            reach: .nodeCount(count)))
      }
      let names = Set(part.nodes.map(\.name))
      part.nodes = []
      part.nodesStatedAt = nil
      part.balancers.removeAll { $0.node.map { names.contains($0.value) } == true }
      guard part.members.consists(ofMembersOn: names) else { return }
      part.members = []
      part.memberList = .onEachNode
    }
  }

  /// Records a conflict if a file lists another number of load balancer hosts. A declaration without
  /// such hosts corrects the guess that they serve the API.
  private func comparingBalancers(_ document: Document) -> Document {
    let count = document.balancerHosts.count
    guard let declared = balancers?.map({ $0.count(where: \.isOnOwnHost) }), declared.value > 0,
      count > 0, count != declared.value,
      let span = document.part.stated.balancersStatedAt, document.part.authority > .sample
    else { return document }
    return document.changed {
      $0.conflicts.append(
        Conflict(
          "load balancers", declared: declared, found: Located(count, span), reach: .clientAccess))
    }
  }
}

extension Conflict {
  fileprivate init(_ fact: String, declared: Located<Int>, found: Located<Int>, reach: Doubt.Reach)
  {
    self.init(
      fact: fact, first: declared.map { "\($0)" }, second: found.map { "\($0)" }, changesCount: true
    )
    (isDeclared, self.reach) = (true, reach)
  }
}

extension LoadBalancerFact {
  /// Whether the fact stands for exactly one machine.
  var isOnOwnHost: Bool { kind.isSelfHosted && kind != .kubeVIP }
}

extension [MemberFact] {
  fileprivate func consists(ofMembersOn nodes: Set<String>) -> Bool {
    !isEmpty && allSatisfy { $0.node.map { nodes.contains($0.value) } == true }
  }
}

extension ClusterFragment {
  /// Whether the fragment shows where the cluster stores its state.
  var locatesEtcd: Bool {
    if stated.declaration?.assumesStackedEtcd == true { return true }
    if countsMembersOnly { return false }
    // Terraform creates machines; without a list of etcd hosts, stacked etcd is only its default.
    if format == .terraform, members.isEmpty { return stated.otherDatastore != nil }
    return memberList != .partial || !members.isEmpty || topology != nil || endpointList != nil
      || stated.otherDatastore != nil || stated.managedProvider != nil
      || flagSets.contains {
        $0.component == .etcd || $0.flag("etcd-servers").map { $0.text != "" } == true
      }
  }
}

extension Document {
  /// The load balancer hosts that the document lists or configures.
  fileprivate var balancerHosts: [String] {
    part.balancers.filter(\.isOnOwnHost).map {
      $0.node?.value ?? ($0.name.isEmpty ? machine ?? "" : $0.name)
    }.uniqued
  }

  /// The origin of the document's node count; `nil` if it has none or is a declarative format.
  var countSource: CountSource? {
    // A haplan spec is written for haplan, so it is not a guess even among examples.
    guard let span = part.nodesStatedAt, part.format != .haplan else { return nil }
    let doubt: CountSource.Caveat? =
      switch part.provenance.limit {
      case .sample: .example
      case .documentation: isPage ? .page : .notes
      case .template: .template
      default: nil
      }
    let own = isScriptList ? CountSource(.shellVariable, at: span) : part.stated.countSource
    guard let doubt else { return own }
    var source = own ?? CountSource(nil, at: span)
    source.caveats.append(doubt)
    return source
  }
}

extension ClusterBuilder {
  /// The entry of `clusters` that declares this cluster.
  var declaration: Declaration? { documents.firstResult(\.part.stated.declaration) }

  /// Records a conflict if the files list another number of nodes than the user has declared.
  mutating func noteDeclaredCount() {
    guard let machines = declaration?.machines, let place = nodeCountEvidence.span else { return }
    let names = nodes.filter(\.isControlPlane).map(\.name)
    guard machines.value.zones.count != names.count else { return }
    var conflict = Conflict(
      fact: "control-plane nodes", first: Located(Conflict.list(names), place),
      second: machines.map { "\($0.zones.count)" }, changesCount: true)
    conflict.reach = .nodeCount(machines.value.zones.count)
    conflicts.append(conflict)
  }

  /// Returns the declared endpoint, and records a conflict if the files set another one.
  mutating func declaredEndpoint(overriding found: Located<String>?) -> Located<String>? {
    guard let declared = declaration?.endpoint else { return found }
    guard let found else { return declared }
    let hosts = [found, declared].map { HostName.addressKey($0.value) }
    if hosts[0] == hosts[1] { return found }
    // The user may give the address that a DNS name resolves to.
    if IPAddress.parse(hosts[0]) == nil, IPAddress.parse(hosts[1]) != nil,
      machines[hosts[0]] == nil
    {
      return declared
    }
    var conflict = Conflict(
      fact: MissingFact.Topic.endpoint.rawValue, first: declared, second: found, changesCount: false
    )
    (conflict.isDeclared, conflict.reach) = (true, .clientAccess)
    conflicts.append(conflict)
    return declared
  }

  /// Returns the node that has the endpoint's address, if there is no load balancer and that node's
  /// address is unknown.
  mutating func unaddressedEndpointNode(_ endpoint: Located<String>) -> Int? {
    let host = HostName.addressKey(endpoint.value)
    guard declaration?.balancers?.value.isEmpty == true, IPAddress.parse(host) != nil,
      let index = nodes.firstIndex(where: { $0.isControlPlane && !$0.hasIP })
    else { return nil }
    guesses.append(
      Located(.endpointIsNode(host: host, node: nodes[index].name), endpoint.span))
    return index
  }

  /// The origin of the node count, unless a declarative format or the user gives it too.
  func countSource(assuming machines: AssumedMachines?) -> CountSource? {
    guard declaration?.machines == nil, declaration?.confirmsCount != true else { return nil }
    let sources = documents.filter { $0.part.nodesStatedAt != nil }.map(\.countSource)
    let provisioned =
      nodeCountEvidence.basis == .assumed && machines?.isFromProvisioner == true
      ? documents.firstResult { $0.provisioners.first?.document.countSource } : nil
    guard !sources.contains(nil), var source = sources.first ?? provisioned,
      let text = file(source.span.file)
    else { return nil }
    let line = text.bytes.prefix(Int(source.span.start)).count { $0 == 0x0A } + 1
    (source.path, source.line) = (text.path, line)
    return source
  }
}
