internal import ClusterModel
internal import FaultTolerance
internal import OutputSupport
internal import Reports
internal import Syntax

/// A diagram as nodes, boxes and arrows, for formats that do their own layout. A box is a failure
/// domain with its machines. A machine without a failure domain is in no box.
struct DiagramOutline {
  enum Shape { case clients, balancer, controlPlaneNode, member, learner, dependency, note }

  struct Node {
    let name: String
    /// The lines of the label.
    let text: [String]
    let shape: Shape
    /// Whether the node is a single point of failure.
    var isFatal = false
    /// The narrower failure domain within its box, such as a rack.
    var innerDomain: InnerDomain?
  }

  struct InnerDomain: Hashable {
    let title: String
    let isFatal: Bool
  }

  struct Box {
    let name: String
    /// The failure domain, such as `zone a`.
    let place: String
    let isFatal: Bool
    let nodes: [Node]

    /// The failure domain, marked if it is a single point of failure.
    var title: String { isFatal ? "\(place): single point of failure" : place }

    /// The nodes by their narrower failure domain, which is `nil` for those without one.
    var groups: [(domain: InnerDomain?, nodes: [Node])] {
      nodes.map(\.innerDomain).uniqued.map { domain in
        (domain, nodes.filter { $0.innerDomain == domain })
      }
    }

    /// Whether an API server is in it.
    var hasAPIServer: Bool { nodes.contains { $0.shape == .controlPlaneNode } }
  }

  typealias Arrow = (source: String, target: String)

  /// The most arrows drawn between two groups. Beyond this, they go through a hub node.
  private static let maxArrows = 9
  /// The maximum line length, in columns.
  static let maxLineWidth = 48

  let name: String
  /// The headline of the summary.
  let caption: String
  private(set) var unboxedNodes: [Node] = []
  private(set) var boxes: [Box] = []
  private(set) var arrows: [Arrow] = []
  /// Invisible links that keep the etcd members that no API server lists beside the others.
  private(set) var spacers: [Arrow] = []

  /// Creates an outline. `prefix` makes node names unique when clusters share a diagram. Without
  /// `boxesBalancers`, dedicated load balancers form a column of their own, and name their failure domain.
  init(_ model: PictureModel, prefix: String, boxesBalancers: Bool = true) {
    name = model.name
    caption = model.summary.title
    let clients = "\(prefix)clients"
    let address = model.address.map { ["via \($0)"] } ?? []
    unboxedNodes.append(
      Node(name: clients, text: ["clients and kubelets"] + address, shape: .clients))
    let loadBalancers = model.machines.indices.filter {
      !boxesBalancers && model.machines[$0].tiers == [.balancer]
    }
    unboxedNodes += loadBalancers.map { Self.balancerNode($0, model, prefix, namingDomain: true) }
    unboxedNodes += model.managedBalancers.enumerated().map { index, balancer in
      Node(
        name: "\(prefix)managed\(index + 1)",
        text: [
          "\(balancer.isUnnamed ? "load balancer" : balancer.name), \(balancer.kind.rawValue)"
        ],
        shape: .balancer)
    }
    let guests = model.guests.enumerated().map { index, guest in
      let node = Node(
        name: "\(prefix)guest\(index + 1)", text: [guest.name, guest.note],
        shape: guest.element == nil ? .clients : .dependency, isFatal: guest.isFatal)
      return (node: node, domain: guest.domain)
    }
    unboxedNodes += guests.filter { $0.domain == nil }.map(\.node)
    for (number, band) in model.bands.enumerated() {
      let nodes =
        band.machines.filter { !loadBalancers.contains($0) }.map { Self.node($0, model, prefix) }
        + guests.filter { $0.domain != nil && $0.domain == band.name }.map(\.node)
      guard let place = band.title(model.level), !nodes.isEmpty else {
        unboxedNodes += nodes
        continue
      }
      boxes.append(
        Box(name: "\(prefix)domain\(number + 1)", place: place, isFatal: band.isFatal, nodes: nodes)
      )
    }
    connect(model, clients, prefix)

    let notes = model.notes.flatMap { Terminal.wrapped($0, Self.maxLineWidth) }
    if !notes.isEmpty {
      unboxedNodes.append(Node(name: "\(prefix)notes", text: notes, shape: .note))
    }
  }

  /// Returns the node for a machine, labeled with its name and components.
  private static func node(_ index: Int, _ model: PictureModel, _ prefix: String) -> Node {
    let machine = model.machines[index]
    if machine.tiers == [.balancer] {
      return balancerNode(index, model, prefix, namingDomain: false)
    }

    let members = machine.members.map { model.members[$0] }
    var parts = machine.balancers.isEmpty ? [] : [model.kinds(of: machine)]
    if machine.tiers.contains(.server) { parts.append("API server") }
    parts += members.map { member in
      member.remark ?? (member.title == "etcd" ? "etcd member" : "etcd member \(member.title)")
    }
    parts += machine.others.map { "member of \($0)" }
    let memberShape: Shape = members.contains { $0.remark != nil } ? .learner : .member
    return Node(
      name: "\(prefix)machine\(index + 1)", text: [machine.name, parts.joined(separator: ", ")],
      shape: machine.tiers.contains(.server) ? .controlPlaneNode : memberShape,
      isFatal: model.singlePointMachines.contains(index),
      innerDomain: innerDomain(of: index, model))
  }

  private static func balancerNode(
    _ index: Int, _ model: PictureModel, _ prefix: String, namingDomain: Bool
  ) -> Node {
    let machine = model.machines[index]
    let place = machine.places.first { namingDomain && $0.level == model.level }
    let domain = place.map {
      "\(DomainType(model.level).noun) \($0.names.joined(separator: " + "))"
    }
    let words = [machine.name, model.kinds(of: machine), domain ?? ""].filter { !$0.isEmpty }
    return Node(
      name: "\(prefix)balancer\(index + 1)", text: [words.joined(separator: ", ")],
      shape: .balancer,
      isFatal: model.singlePointMachines.contains(index), innerDomain: innerDomain(of: index, model)
    )
  }

  private static func innerDomain(of index: Int, _ model: PictureModel) -> InnerDomain? {
    model.rack(of: index).map { name in
      InnerDomain(
        title: Words.nameWithType(Element(.domain(model.innerLevel ?? ""), name)),
        isFatal: model.fatalRacks.contains(name))
    }
  }

  // MARK: Arrows

  private mutating func connect(_ model: PictureModel, _ clients: String, _ prefix: String) {
    func name(_ index: Int) -> String {
      "\(prefix)\(model.machines[index].tiers == [.balancer] ? "balancer" : "machine")\(index + 1)"
    }
    let machines = model.machines.indices
    let servers = machines.filter { model.machines[$0].tiers.contains(.server) }

    let dedicated = machines.filter { model.machines[$0].tiers == [.balancer] }.map { index in
      (name(index), (model.connections[.server]?.targets[index] ?? []).sorted().map(name))
    }
    let managed = model.managedBalancers.indices.map {
      ("\(prefix)managed\($0 + 1)", servers.map(name))
    }
    let routes = dedicated + managed
    let entries = routes.isEmpty ? servers.map(name) : routes.map(\.0)
    arrows += (model.endpointMachine.map { [name($0)] } ?? entries).map { (clients, $0) }
    addArrows(routes, hub: "\(prefix)servers", title: "API servers")

    // A stacked member is in its node's label, so only external ones get arrows.
    let external = machines.filter { !model.machines[$0].tiers.contains(.server) }
    let stores = servers.map { server in
      let listed = model.connections[.member]?.targets[server] ?? []
      let used = external.filter { listed.contains($0) || model.machines[$0].runsOnlyOtherEtcd }
      return (name(server), used.map(name))
    }
    addArrows(stores, hub: "\(prefix)etcd", title: "etcd")

    let unused = external.filter { model.machines[$0].tiers.contains(.member) }.map(name)
      .filter { member in !stores.contains { $0.1.contains(member) } }
    if let server = servers.last { spacers = unused.map { (name(server), $0) } }
  }

  /// Adds an arrow for each route. Sources that have the same targets may share a hub.
  private mutating func addArrows(
    _ routes: [(source: String, targets: [String])], hub: String, title: String
  ) {
    for (index, targets) in routes.map(\.targets).uniqued.enumerated() {
      let sources = routes.filter { $0.targets == targets }.map(\.source)
      guard min(sources.count, targets.count) > 1, sources.count * targets.count > Self.maxArrows
      else {
        arrows += sources.flatMap { source in targets.map { (source, $0) } }
        continue
      }
      let name = "\(hub)\(index + 1)"
      unboxedNodes.append(Node(name: name, text: [title], shape: .note))
      arrows += sources.map { ($0, name) } + targets.map { (name, $0) }
    }
  }
}

extension PictureMachines.Machine {
  /// Whether its only etcd members belong to another cluster than the main one, such as that for events.
  fileprivate var runsOnlyOtherEtcd: Bool { members.isEmpty && !others.isEmpty }
}
