package import ClusterModel
internal import Syntax

/// The wording of an improvement, which tables, findings and `improve` share.
package struct ImprovementWording {
  let improvement: Improvement
  let option: Improvement.Option

  package init(_ improvement: Improvement, _ option: Improvement.Option) {
    self.improvement = improvement
    self.option = option
  }

  /// The failure-domain type of the changes, as a noun.
  package var level: String { DomainType(improvement.level ?? "").noun }

  private var movesByReplacement: Bool { improvement.original.reasonToReplaceMovedNodes != nil }

  /// The wording of each stage; empty if the option has only one.
  private var stages: [ImprovementWording] {
    option.stages.isEmpty ? [] : improvement.stages(of: option).map(ImprovementWording.init)
  }

  // MARK: In a sentence

  /// The changes as one imperative: `move cp2 to a third zone and lb2 to zone b`.
  package var advice: String { Self.joined(clauses(of: option.changes)) }

  /// One imperative for each kind of change.
  package var clauses: [String] {
    clauses(of: option.changes.filter { !guessedPlacements.contains($0) })
      + [guessedMachines.map { "confirm the \(level) of \($0)" }].compactMap(\.self)
  }

  /// The placements of existing machines whose failure domain is unknown, beside real changes. They are a
  /// question for the user, and no change to the cluster.
  package var guessedPlacements: [TopologyChange] {
    guard improvement.domains > 0, option.count > 0 else { return [] }
    return option.changes.filter { $0.action == "place" }
  }

  /// The machines of `guessedPlacements`, such as `3 control-plane nodes and lb1`.
  package var guessedMachines: String? {
    guessedPlacements.isEmpty ? nil : subject(of: guessedPlacements)
  }

  /// Returns the imperatives for some of the option's changes, with the updates that they imply.
  package func clauses(of changes: [TopologyChange]) -> [String] {
    guard stages.isEmpty else {
      return stages.flatMap { $0.clauses(of: $0.option.changes.filter(changes.contains)) }.uniqued
    }
    let updates = [
      memberClause(impliedBy: changes), balancerClause(impliedBy: changes),
      endpointsClause(impliedBy: changes),
      backendsClause(impliedBy: changes),
    ]
    return ownClauses(of: changes) + updates.compactMap(\.self)
  }

  /// Returns the imperatives for some of the option's changes alone. The option must have one stage.
  package func ownClauses(of changes: [TopologyChange]) -> [String] {
    let distribution = distributionClauses(of: changes)
    let changes = changes.filter { $0.requiresWork || $0.machine == nil || improvement.domains > 0 }
    // A VIP for a new load balancer follows that load balancer.
    let addsBalancer = changes.contains { $0.action == "add" && $0.machine?.kind == .balancer }
    let later = changes.filter { $0 == .shareEndpoint && addsBalancer }
    var clauses = changes.filter { $0.machine == nil && !later.contains($0) }.map(step)
    var mentioned: Set<TopologyChange.Target> = []
    for action in ["move", "add", "remove", "place"] {
      let groups = Self.groups(changes.filter { $0.action == action })
      let objects = groups.indices.map { index in
        let isRepeated =
          index > 0 && groups[index].count == 1
          && subject(of: groups[index]) == subject(of: groups[index - 1])
        return objectPhrase(of: groups[index], isRepeated: isRepeated, mentioned: &mentioned)
      }
      let verb = action == "move" && movesByReplacement ? "replace" : action
      if !objects.isEmpty { clauses.append("\(verb) \(Self.joined(objects))") }
    }
    return clauses + later.map(step) + distribution
  }

  /// Joins failures that are survived one at a time: `the loss of any 1 node or any 1 zone`.
  package static func loss(of goals: [String]) -> String {
    "the loss of " + Words.listed(goals.map { $0.replacing(" + ", with: " plus ") }, "or")
  }

  /// Formats simultaneous failures, as in `any 1 zone` or `1 zone + 1 node`.
  package static func spoken(_ failures: [Requirements.Failures]) -> String {
    let counts = failures.map { Words.counted($0.count, DomainType($0.className).noun) }
    return (failures.count == 1 && failures[0].count == 1 ? "any " : "")
      + counts.joined(separator: " + ")
  }

  /// Lists phrases, with a comma before the last one if a phrase is itself a list.
  package static func joined(_ phrases: [String]) -> String {
    guard phrases.count > 1, let last = phrases.last,
      phrases.contains(where: { $0.hasSubstring(" and ") })
    else { return Words.listed(phrases) }
    return phrases.dropLast().joined(separator: ", ") + ", and \(last)"
  }

  /// Groups changes of one action by destination, control-plane nodes first.
  private static func groups(_ changes: [TopologyChange]) -> [[TopologyChange]] {
    let ordered = TopologyChange.Kind.allCases.flatMap { kind in
      changes.filter { $0.machine?.kind == kind }
    }
    return ordered.map(\.target).uniqued.map { target in ordered.filter { $0.target == target } }
  }

  /// Returns the words after the verb for changes that share an action and a destination.
  private func objectPhrase(
    of group: [TopologyChange], isRepeated: Bool, mentioned: inout Set<TopologyChange.Target>
  ) -> String {
    let machines = group.compactMap(\.machine)
    let target = group.first?.target.map {
      place($0, isFirstMention: mentioned.insert($0).inserted)
    }
    let names = isRepeated ? "another" : subject(of: group)
    switch group.first {
    case .add:
      return additions(machines.map(\.kind), isPlaced: target != nil)
        + (target.map { " in \($0)" } ?? "")
    // The host of an inventory may have other roles, which stay.
    case .remove
    where improvement.original.formats == [.ansibleInventory]
      && machines.allSatisfy { $0.kind == .etcdMember }:
      return names + " from etcd"
    case .move where movesByReplacement:
      let replacement = group.count == 1 ? "a new node" : "new nodes"
      return "\(names) with \(replacement)" + (target.map { " in \($0)" } ?? "")
    case .move: return names + (target.map { " to \($0)" } ?? "")
    default: return names + (target.map { " in \($0)" } ?? "")
    }
  }

  /// Names the machines of some changes. Machines that the input only counts are counted here too:
  /// `a control-plane node from zone a and lb-2`.
  private func subject(of changes: [TopologyChange]) -> String {
    let counted = changes.compactMap(unnamedOrigin)
    let phrases = counted.uniqued.map { origin in
      let count = counted.count { $0 == origin }
      let noun =
        count == 1
        ? Self.withIndefiniteArticle(origin.kind) : Words.counted(count, origin.kind.noun)
      return noun + (origin.domain.map { " from \(Words.named(level, [$0]))" } ?? "")
    }
    return Words.listed(
      phrases + changes.filter { unnamedOrigin($0) == nil }.compactMap(\.machine).map(name(of:)))
  }

  /// Returns whether the input names the machine that a change moves or removes.
  package func hasStatedName(_ change: TopologyChange) -> Bool { unnamedOrigin(change) == nil }

  private struct Origin: Hashable {
    let kind: TopologyChange.Kind
    let domain: String?
  }

  /// Returns where a machine that is placed, moved or removed is now, if haplan made up its name.
  private func unnamedOrigin(_ change: TopologyChange) -> Origin? {
    let cluster = improvement.original
    guard let machine = change.machine else { return nil }

    let isUnnamed =
      switch machine.kind {
      case .controlPlaneNode: cluster.nodes.contains { $0.isUnnamed && $0.name == machine.name }
      case .etcdMember:
        cluster.spec(stating: cluster.etcd.statedAt) != nil
          && cluster.etcd.members.contains { !$0.isNameStated && $0.name == machine.name }
      case .balancer:
        cluster.balancers.count > 1
          && cluster.balancers.contains { $0.isUnnamed && $0.name == machine.name }
      }
    guard isUnnamed else { return nil }

    switch change {
    case .move(_, let from, _): return Origin(kind: machine.kind, domain: from)
    case .remove(_, let from): return Origin(kind: machine.kind, domain: from)
    case .place: return Origin(kind: machine.kind, domain: nil)
    default: return nil
    }
  }

  /// Counts new machines by kind: `a third control-plane node and 2 load balancers`.
  private func additions(_ kinds: [TopologyChange.Kind], isPlaced: Bool) -> String {
    Words.listed(
      kinds.uniqued.map { kind in
        let count = kinds.count { $0 == kind }
        guard count == 1 else { return Words.counted(count, kind.noun) }
        guard !isPlaced else { return Self.withIndefiniteArticle(kind) }
        let ordinal: String? =
          switch kind {
          case .controlPlaneNode: Self.ordinal(option.cluster.controlPlaneNodes.count)
          case .etcdMember: Self.ordinal(option.cluster.etcd.members.count)
          case .balancer: nil
          }
        return "\(ordinal.map { "a \($0)" } ?? "another") \(kind.noun)"
      })
  }

  private func name(of machine: TopologyChange.Machine) -> String {
    improvement.original.title(of: Element(.machine, machine.name)) == nil
      ? machine.name : "the existing load balancer"
  }

  private static func withIndefiniteArticle(_ kind: TopologyChange.Kind) -> String {
    "\(kind == .etcdMember ? "an" : "a") \(kind.noun)"
  }

  private static func ordinal(_ number: Int) -> String? {
    let words = ["second", "third", "fourth", "fifth", "sixth", "seventh"]
    return words.indices.contains(number - 2) ? words[number - 2] : nil
  }

  /// Refers to an existing failure domain by name, and to a new one by position: `a third zone`.
  private func place(_ target: TopologyChange.Target, isFirstMention: Bool) -> String {
    guard target.isNew, improvement.domains > 0 else { return Words.named(level, [target.name]) }
    let new = option.changes.compactMap(\.target).filter(\.isNew).map(\.name).uniqued
    let earlier = new.count { Element.precedes($0, target.name) }
    guard let ordinal = Self.ordinal(improvement.domains + earlier + 1) else {
      return "new \(level) number \(earlier + 1)"
    }
    return "\(isFirstMention ? "a" : "the") \(ordinal) \(level)"
  }

  /// Returns the clauses for distributing the existing machines, if the input names no failure domains.
  private func distributionClauses(of changes: [TopologyChange]) -> [String] {
    guard improvement.domains == 0 else { return [] }
    // Control-plane nodes and etcd machines form one quorum, so they are counted together.
    var (placed, spreads): ([String], [String]) = ([], [])
    for kinds in [[TopologyChange.Kind.controlPlaneNode, .etcdMember], [.balancer]] {
      var counts: [String: Int] = [:]
      var totals: [TopologyChange.Kind: Int] = [:]
      for case .place(let machine, let target) in changes where kinds.contains(machine.kind) {
        counts[target.name, default: 0] += 1
        totals[machine.kind, default: 0] += 1
      }
      guard let first = counts.keys.first else { continue }
      let spread = counts.values.sorted(by: >).map { String($0) }.joined(separator: "-")
      let some = kinds.compactMap { kind in
        totals[kind].map {
          $0 == 1 ? "the \(kind.noun)" : "the \(Words.counted($0, kind.noun))"
        }
      }
      if counts.count == 1 {
        placed.append("\(Words.listed(some)) in \(Words.named(level, [first]))")
      } else {
        spreads.append(
          "\(Words.listed(some)) across \(Words.counted(counts.count, level)) (\(spread))")
      }
    }
    return [("keep", placed), ("spread", spreads)].filter { !$1.isEmpty }
      .map { "\($0) \(Self.joined($1))" }
  }

  // MARK: One by one

  /// Each change as an imperative, such as `move cp2 from zone a to a third zone`, with the
  /// failure-domain type that it concerns.
  package var steps: [(text: String, change: TopologyChange, level: String?)] {
    guard stages.isEmpty else { return stages.flatMap(\.steps) }
    return option.changes.map { (step($0) + hostedBalancer($0), $0, improvement.level) }
  }

  /// Returns the words for the load balancer that comes or goes with a node.
  private func hostedBalancer(_ change: TopologyChange) -> String {
    func kinds(on machine: TopologyChange.Machine, _ cluster: Cluster) -> String? {
      let own = cluster.balancers(hostedOn: machine.name)
      return own.isEmpty || machine.kind == .balancer
        ? nil : Words.listed(own.map(\.kind.rawValue).uniqued)
    }
    return switch change {
    case .add(let machine, _):
      kinds(on: machine, option.cluster).map { ", with a load balancer (\($0))" } ?? ""
    case .remove(let machine, _):
      kinds(on: machine, improvement.original).map { ", with its load balancer (\($0))" } ?? ""
    default: ""
    }
  }

  private func step(_ change: TopologyChange) -> String {
    func named(_ target: TopologyChange.Target) -> String {
      place(target, isFirstMention: option.changes.first { $0.target == target } == change)
    }
    return switch change {
    case .start(let programs): "fix the settings that keep \(programs) from starting"
    case .assumeDedicatedMachines(let members):
      "run \(Words.listed(members)) on \(members.count == 1 ? "its own machine" : "separate machines")"
    case .addStackedMembers(let nodes):
      "add an etcd member on \(nodes.count == 1 ? "" : "each of ")\(Words.listed(nodes))"
    case .addControlPlane(let node): "make \(node) a control-plane node"
    case .completeBackends: "list every API server as a backend of every load balancer"
    case .fixBalancers(let names, true):
      "fix the config errors that keep \(Words.listed(names)) from passing traffic"
    case .fixBalancers(let names, false):
      "make \(Words.listed(names)) route to every listed API server"
    case .announceByBGP: "announce the VIP by BGP"
    case .holdVIPOnEveryNode: "let every control-plane node hold the VIP"
    case .listMembers: listingClause
    case .useLocalAPIServers: "point each scheduler and controller manager at its local API server"
    case .leaseLocally: "point kube-vip at its local API server instead of the VIP"
    case .shareEndpoint where option.cluster.sharedEndpoint?.needsBalancer == true:
      "set up kube-vip or another load balancer, and point the endpoint at it instead of one machine"
    case .shareEndpoint where option.cluster.sharedEndpoint?.isPlaceholder == true:
      "point clients at a new VIP"
    case .shareEndpoint: "point the endpoint at a load balancer or VIP instead of one machine"
    case .promote(let members):
      "promote etcd \(Words.noun("learner", for: members.count)) \(Words.listed(members))"
    case .forget(let member): "remove the missing member \(member) from etcd"
    case .place(_, let to): "place \(subject(of: [change])) in \(named(to))"
    case .move(_, _, let to) where movesByReplacement:
      "replace \(subject(of: [change])) with a new node in \(named(to))"
    case .move(_, _, let to) where unnamedOrigin(change) != nil:
      "move \(subject(of: [change])) to \(named(to))"
    case .move(let machine, let from, let to):
      "move \(machine.name) from \(Words.named(level, [from])) to \(named(to))"
    case .add(let machine, let to):
      "add \(Self.withIndefiniteArticle(machine.kind))" + (to.map { " in \(named($0))" } ?? "")
    case .remove where unnamedOrigin(change) != nil: "remove \(subject(of: [change]))"
    case .remove(let machine, let from):
      "remove \(machine.name)" + (from.map { " from \(Words.named(level, [$0]))" } ?? "")
    }
  }

  /// Returns the reason why there is no option, if the changes that meet the goals cause new errors.
  package static func obstacle(to improvement: Improvement) -> String? {
    guard improvement.best == nil, !improvement.blockingRules.isEmpty else { return nil }
    return "the topology changes that help would cause new errors "
      + "(\(Words.listed(improvement.blockingRules))); fix their cause first"
  }

  /// Returns a sentence that names the goals for which the search found no changes.
  package static func blockedGoals(of improvement: Improvement) -> String {
    func loss(_ goals: [Requirements.Survive]) -> String {
      Self.loss(of: goals.map { spoken($0.failures) }.uniqued)
    }
    let blocked = improvement.blockedGoals
    let met = improvement.goals.unmet.filter { !blocked.contains($0) }
    let goal = blocked.isEmpty ? "meet the required availability" : "survive \(loss(blocked))"
    return met.isEmpty
      ? "none of the changes that haplan tried lets the cluster \(goal)."
      : "the cluster can survive \(loss(met)), but none of the changes that haplan tried lets it "
        + "also \(goal)."
  }

  /// Returns a clause that says there are too few failure domains, if that is so.
  package static func shortage(in improvement: Improvement) -> String? {
    let level = DomainType(improvement.level ?? "").noun
    guard improvement.hasTooFewDomains else { return nil }
    let fallen =
      improvement.goals.unmet.flatMap(\.failures)
      .filter { $0.className == improvement.level }.map(\.count).max() ?? 1
    let count = improvement.domains
    let domains =
      switch count {
      case 1: "one \(level)"
      case 2: "two \(Words.plural(level))"
      default: Words.counted(count, level)
      }
    let verb = count == 1 ? "is" : "are"
    let claim = fallen == 1 ? "\(verb) not enough" : "cannot survive the loss of \(fallen)"
    return "\(domains) \(claim), however many etcd members \(count == 1 ? "it has" : "they have")"
  }
}
