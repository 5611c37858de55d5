internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// A diagram as nodes, boxes and arrows, for formats that do their own layout. A box is a failure
/// domain with its machines. Arrows end at boxes, which keeps them few and clear of labels.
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

    /// Whether this node holds the diagram's notes.
    var isNotes: Bool { name.hasSuffix("notes") }

    /// Returns a copy with `lines` prepended to the label.
    func prepending(_ lines: ArraySlice<String>) -> Node {
      Node(name: name, text: lines + text, shape: shape, isFatal: isFatal)
    }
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
  private static let maxLineWidth = 48

  let name: String
  /// The headline and the labeled lines of the summary block, wrapped.
  let summary: [String]
  private(set) var unboxedNodes: [Node] = []
  private(set) var boxes: [Box] = []
  private(set) var arrows: [Arrow] = []

  /// Creates an outline. `prefix` makes node names unique when clusters share a diagram.
  init(_ model: PictureModel, prefix: String) {
    name = model.name
    summary = ([model.summary.title] + model.summary.lines.map { "\($0.label): \($0.text)" })
      .flatMap { Terminal.wrapped($0, Self.maxLineWidth) }
    let clients = "\(prefix)clients"
    let address = model.address.map { ["via \($0)"] } ?? []
    unboxedNodes.append(
      Node(name: clients, text: ["clients and kubelets"] + address, shape: .clients))
    let loadBalancers = model.machines.indices.filter { model.machines[$0].tiers == [.balancer] }
    unboxedNodes += loadBalancers.map { index in
      let machine = model.machines[index]
      let place = machine.places.first { $0.level == model.level }?.names.joined(separator: " + ")
      let words = [
        machine.name, model.kinds(of: machine),
        place.map { "\(DomainType(model.level).noun) \($0)" },
      ]
      return Node(
        name: "\(prefix)balancer\(index + 1)",
        text: [words.compactMap(\.self).filter { !$0.isEmpty }.joined(separator: ", ")],
        shape: .balancer, isFatal: model.singlePointMachines.contains(index))
    }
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
    boxes = model.bands.enumerated().compactMap { number, band in
      let machines = band.machines.filter { !loadBalancers.contains($0) }
      let own = guests.filter { $0.domain != nil && $0.domain == band.name }.map(\.node)
      guard !machines.isEmpty || !own.isEmpty else { return nil }
      return Box(
        name: "\(prefix)domain\(number + 1)",
        place: band.title(model.level) ?? "\(DomainType(model.level).noun) unknown",
        isFatal: band.isFatal,
        nodes: machines.map { Self.node($0, model, prefix) } + own)
    }
    connect(model, clients, prefix)
    unboxedNodes += Self.notes(model).map {
      Node(name: "\(prefix)notes", text: $0, shape: .note)
    }
  }

  /// Returns the node for a machine, labeled with its name and components.
  private static func node(_ index: Int, _ model: PictureModel, _ prefix: String) -> Node {
    let machine = model.machines[index]
    let members = machine.members.map { model.members[$0] }
    var parts = machine.balancers.isEmpty ? [] : [model.kinds(of: machine)]
    if machine.tiers.contains(.server) { parts.append("API server") }
    parts += members.map { member in
      member.remark ?? (member.title == "etcd" ? "etcd member" : "etcd member \(member.title)")
    }
    parts += machine.others.map { "member of \($0)" }
    let isLearner = members.contains { $0.remark != nil }
    return Node(
      name: "\(prefix)machine\(index + 1)", text: [machine.name, parts.joined(separator: ", ")],
      shape: machine.tiers.contains(.server) ? .controlPlaneNode : isLearner ? .learner : .member,
      isFatal: model.singlePointMachines.contains(index),
      innerDomain: model.rack(of: index).map { name in
        InnerDomain(
          title: Words.nameWithType(Element(.domain(model.innerLevel ?? ""), name)),
          isFatal: model.fatalRacks.contains(name))
      })
  }

  // MARK: Arrows

  private mutating func connect(_ model: PictureModel, _ clients: String, _ prefix: String) {
    let loadBalancers = unboxedNodes.filter { $0.shape == .balancer }.map(\.name)
    let serving = boxes.filter(\.hasAPIServer).map(\.name)
    if let node = model.endpointMachine {
      arrows.append((clients, "\(prefix)machine\(node + 1)"))
    } else {
      arrows += (loadBalancers.isEmpty ? serving : loadBalancers).map { (clients, $0) }
      addArrows(loadBalancers, serving, "\(prefix)servers", "any API server")
    }
    // Connect the domains that contain etcd members but no API server.
    let stores = boxes.filter { !$0.hasAPIServer && $0.nodes.contains { $0.shape != .dependency } }
    addArrows(serving, stores.map(\.name), "\(prefix)etcd", "etcd")
  }

  private mutating func addArrows(
    _ sources: [String], _ targets: [String], _ hub: String, _ title: String
  ) {
    guard sources.count * targets.count > Self.maxArrows else {
      arrows += sources.flatMap { source in targets.map { (source, $0) } }
      return
    }
    unboxedNodes.append(Node(name: hub, text: [title], shape: .note))
    arrows += sources.map { ($0, hub) }
    arrows += targets.map { (hub, $0) }
  }

  /// Returns the text that describes the connections between tiers.
  private static func notes(_ model: PictureModel) -> [[String]] {
    let columnHeadings = model.tiers.compactMap { tier -> String? in
      guard let head = model.columnHeadings[tier], let title = head.title.first else { return nil }
      return [title, head.rule.first ?? ""].filter { !$0.isEmpty }.joined(separator: ", ")
    }
    let lines = (columnHeadings + model.notes).flatMap { Terminal.wrapped($0, maxLineWidth) }
    return lines.isEmpty ? [] : [lines]
  }
}
