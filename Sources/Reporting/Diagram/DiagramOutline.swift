internal import ClusterModel

/// A picture as nodes in boxes and arrows between them, for languages that lay it out themselves. A box
/// is a failure domain with its machines; arrows end at boxes, so that none crosses a name, and
/// there are few.
struct DiagramOutline {
  enum Shape { case clients, balancer, master, member, learner, note }

  struct Node {
    let name: String
    /// Lines.
    let text: [String]
    let shape: Shape
    /// Whether its loss stops the control plane.
    var isFatal = false

    /// Whether it holds what is said of the whole.
    var isNotes: Bool { name.hasSuffix("notes") }

    /// The same with further lines in front.
    func saying(_ lines: ArraySlice<String>) -> Node {
      Node(name: name, text: lines + text, shape: shape, isFatal: isFatal)
    }
  }

  struct Box {
    let name: String
    /// `zone a`.
    let place: String
    let isFatal: Bool
    let nodes: [Node]

    /// The place, and what its loss does.
    var title: String { isFatal ? "\(place): single point of failure" : place }

    /// Whether an API server is in it.
    var isServing: Bool { nodes.contains { $0.shape == .master } }
  }

  typealias Arrow = (source: String, target: String)

  /// Arrows between all of two groups beyond which one thing stands between them.
  private static let mostArrows = 9
  /// Letters of a line.
  private static let widest = 48

  let name: String
  /// The headline and the labeled lines of the summary block, wrapped.
  let summary: [String]
  private(set) var free: [Node] = []
  private(set) var boxes: [Box] = []
  private(set) var arrows: [Arrow] = []

  /// `prefix`: before every name, so that several clusters share one drawing.
  init(_ model: PictureModel, prefix: String) {
    name = model.name
    summary = ([model.summary.headline] + model.summary.lines.map { "\($0.label): \($0.text)" })
      .flatMap { Terminal.wrapped($0, Self.widest) }
    let clients = "\(prefix)clients"
    let address = model.address.map { ["via \($0)"] } ?? []
    free.append(Node(name: clients, text: ["clients and kubelets"] + address, shape: .clients))
    let doors = model.machines.indices.filter { model.machines[$0].tiers == [.balancer] }
    free += doors.map { index in
      let machine = model.machines[index]
      let place = machine.places.first { $0.level == model.level }?.names.joined(separator: " + ")
      let words = [machine.name, model.kinds(of: machine), place.map { "\(model.level) \($0)" }]
      return Node(
        name: "\(prefix)balancer\(index + 1)",
        text: [words.compactMap(\.self).filter { !$0.isEmpty }.joined(separator: ", ")],
        shape: .balancer, isFatal: model.fatal.contains(index))
    }
    boxes = model.bands.enumerated().compactMap { number, band in
      let machines = band.machines.filter { !doors.contains($0) }
      guard !machines.isEmpty else { return nil }
      return Box(
        name: "\(prefix)domain\(number + 1)",
        place: band.title(model.level) ?? "\(model.level) unknown", isFatal: band.isFatal,
        nodes: machines.map { Self.node($0, model, prefix) })
    }
    connect(model, clients, prefix)
    free += Self.notes(model).map {
      Node(name: "\(prefix)notes", text: $0, shape: .note)
    }
  }

  /// `master-1: API server, etcd-1`.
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
      shape: machine.tiers.contains(.server) ? .master : isLearner ? .learner : .member,
      isFatal: model.fatal.contains(index))
  }

  // MARK: Arrows

  private mutating func connect(_ model: PictureModel, _ clients: String, _ prefix: String) {
    let doors = free.filter { $0.shape == .balancer }.map(\.name)
    let serving = boxes.filter(\.isServing).map(\.name)
    if let node = model.onlyDoor {
      arrows.append((clients, "\(prefix)machine\(node + 1)"))
    } else {
      arrows += (doors.isEmpty ? serving : doors).map { (clients, $0) }
      join(doors, serving, "\(prefix)servers", "any API server")
    }
    // Domains that have members alone.
    join(serving, boxes.filter { !$0.isServing }.map(\.name), "\(prefix)etcd", "etcd")
  }

  private mutating func join(
    _ sources: [String], _ targets: [String], _ hub: String, _ title: String
  ) {
    guard sources.count * targets.count > Self.mostArrows else {
      arrows += sources.flatMap { source in targets.map { (source, $0) } }
      return
    }
    free.append(Node(name: hub, text: [title], shape: .note))
    arrows += sources.map { ($0, hub) }
    arrows += targets.map { (hub, $0) }
  }

  /// Who reaches whom, in words.
  private static func notes(_ model: PictureModel) -> [[String]] {
    let heads = model.tiers.compactMap { tier -> String? in
      guard let head = model.heads[tier], let title = head.title.first else { return nil }
      return [title, head.rule.first ?? ""].filter { !$0.isEmpty }.joined(separator: ", ")
    }
    let lines = (heads + model.notes).flatMap { Terminal.wrapped($0, widest) }
    return lines.isEmpty ? [] : [lines]
  }
}
