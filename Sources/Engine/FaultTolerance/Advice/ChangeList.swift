/// Turns a target distribution of machines into named moves, additions and removals.
struct ChangeList {
  /// The changes to load balancers, then to etcd members, then to control-plane nodes.
  private(set) var changes: [TopologyChange] = []
  private let layout: MachineLayout
  private let newDomains: [TopologyChange.Target]
  /// The existing machine names, keyed by type.
  private var names: [MachineType: [String]] = [:]

  init(_ layout: MachineLayout, _ spread: Spread) {
    self.layout = layout
    let count = (spread.loads.first?.count ?? 0) - layout.places.count
    let domains = layout.level == nil ? [] : layout.places.filter { $0.count == 1 }.map { $0[0] }
    newDomains =
      count > 0 ? NameGenerator.domains(count, besides: domains, layout.level ?? "") : []
    for machine in layout.machines { names[machine.type, default: []].append(machine.name) }
    let order = layout.types.indices.sorted {
      (layout.types[$0].weight, $0) < (layout.types[$1].weight, $1)
    }
    for type in order { add(layout.types[type], spread.loads[type]) }
  }

  private mutating func add(_ type: MachineType, _ loads: [Int]) {
    var leaving: [Int] = []
    var targets: [Int] = []
    for place in loads.indices {
      let here = place < layout.places.count ? layout.machines(of: type, in: place) : []
      leaving += layout.withSettingsLast(here).prefix(max(0, here.count - loads[place]))
      targets += Array(repeating: place, count: max(0, loads[place] - here.count))
    }
    let nowhere = layout.withSettingsLast(layout.machines(of: type, in: nil)).reversed()
    for number in nowhere {
      if let place = targets.first, let target = target(place) {
        targets.removeFirst()
        changes.append(.place(layout.machine(number), in: target))
      } else {
        changes.append(.remove(layout.machine(number), from: nil))
      }
    }
    for place in targets {
      if let number = leaving.first, let target = target(place) {
        leaving.removeFirst()
        changes.append(
          .move(layout.machine(number), from: layout.domain(of: number) ?? "", to: target))
      } else if let model = layout.model(of: type) {
        changes.append(.add(newMachine(type, like: model, in: target(place)), to: target(place)))
      }
    }
    changes += leaving.map { .remove(layout.machine($0), from: layout.domain(of: $0)) }
  }

  private func target(_ place: Int) -> TopologyChange.Target? {
    guard layout.level != nil else { return nil }
    guard place < layout.places.count else { return newDomains[place - layout.places.count] }
    return .init(name: layout.places[place][0], isNew: false)
  }

  private mutating func newMachine(
    _ type: MachineType, like model: Int, in target: TopologyChange.Target?
  ) -> TopologyChange.Machine {
    let own = Set(names.values.joined())
    let isTaken = { [layout] (name: String) in own.contains(name) || layout.isUsed(name: name) }
    let made =
      switch type.kind {
      case .controlPlaneNode: "master"
      case .etcdMember: "etcd"
      case .balancer: "lb"
      }
    let alike = layout.machines.filter { $0.type.kind == type.kind }.map(\.name)
    let row = names[type] ?? alike
    var number = row.count + 1
    let placed = layout.machines.indices.filter { layout.machines[$0].type.kind == type.kind }
      .compactMap { index in layout.domain(of: index).map { (layout.machines[index].name, $0) } }
    var name =
      target.flatMap { NameGenerator.host(in: $0.name, besides: placed, isTaken: isTaken) }
      ?? NameGenerator.host(after: row, isTaken: isTaken) ?? "\(made)-\(number)"
    while isTaken(name) {
      number += 1
      name = "\(made)-\(number)"
    }
    names[type, default: []].append(name)
    return .init(kind: type.kind, name: name, span: nil, number: model)
  }
}
