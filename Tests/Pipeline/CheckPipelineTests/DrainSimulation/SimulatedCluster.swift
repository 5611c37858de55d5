import TestSupport

/// The true state of a cluster. It knows what survives a drain without any of haplan's model.
struct SimulatedCluster {
  enum Layout: CaseIterable {
    /// Static pods, and each API server uses its local member.
    case localMembers
    /// Static pods, and each API server lists all members.
    case allMembersListed
    /// etcd is a systemd unit on each control-plane node.
    case unit
    /// The same, on addresses that no Node lists.
    case secondNetwork
    case external, k3s
  }

  struct Machine {
    let name: String
    /// The seconds since it lost power; `nil` while it is on.
    var secondsOff: Int?
    var isCordoned = false
    /// The programs that have crashed.
    var crashed: Set<String> = []
    /// The seconds since its kubelet last reported, although the machine is on.
    var secondsSilent: Int?
  }

  /// A machine with HAProxy and keepalived, which gives up the VIP when HAProxy stops.
  struct Balancer {
    let name: String
    /// The nodes that the running HAProxy routes to, if they differ from those in its file.
    var routes: [String]?
    var stopped: Set<String> = []
  }

  enum MemberState { case up, crashed, frozen, lagging }

  struct Webhook {
    enum Scope: CaseIterable { case everything, pods, otherPods, ownResources }
    /// The narrowing of the rules. The objects of the control plane have no labels.
    enum Filter: CaseIterable {
      case none, optOutLabel, optInLabel, trueCondition, falseCondition, exemptNamespaces
    }

    let name: String
    let scope: Scope
    let filter: Filter
    let failsClosed: Bool
    /// The machines of its pods.
    var hosts: [String]
    var hasService = true

    /// Whether its outage rejects new pods in kube-system.
    var blocksPods: Bool {
      failsClosed && scope != .ownResources
        && [.none, .optOutLabel, .trueCondition].contains(filter)
    }
    var blocksLeases: Bool { blocksPods && scope == .everything }
    var blocksOwnPods: Bool { blocksPods && scope != .otherPods }
  }

  let layout: Layout
  var nodes: [Machine]
  var workers = (1...3).map { Machine(name: "w\($0)") }
  var members: [MemberState]
  var webhooks: [Webhook] = []
  /// The nodes that the load balancer routes to.
  var backends: [String]
  /// The load balancers in order of priority; none if the load balancer is managed.
  var balancers: [Balancer] = []
  /// The nodes that run keepalived without a proxy, in order of priority. A track script puts a node
  /// whose API server fails into the FAULT state, in which it cannot hold the VIP.
  var vipNodes: [Int] = []
  /// The node whose API server all schedulers and controller managers use, instead of their own.
  var controllerTarget: Int?
  /// The node whose API server the workers use, instead of the load balancer.
  var workerTarget: Int?
  /// The nodes whose controller manager has an expired client certificate.
  var expiredControllers: Set<Int> = []
  /// The nodes whose serving certificate lacks the endpoint.
  var uncertified: Set<Int> = []
  /// Whether `--initial-cluster` still names a member that was replaced.
  var hasFormerMember = false
  /// Whether the kubelet of a control-plane node uses the local API server, as since kubeadm 1.33.
  var hasLocalKubelets = false
  /// The node that also runs the only load balancer.
  var balancerHost: String?
  /// Two members that reach the others, but not each other.
  var cutLink: Set<Int> = []
  var isFull = false
  /// Whether the crashed schedulers and controller managers have no manifest, and so no pod.
  var lacksManifests = false
  /// Whether an evicted pod always finds a node, even if every other worker is unavailable.
  var hasSpareNode = false

  var machines: [Machine] { nodes + workers }
  var usesLocalMember: Bool { layout == .localMembers || layout == .k3s }

  init(_ random: inout SeededRandom) {
    layout = random.pick(Layout.allCases)
    let count = random.pick([3, 3, 5])
    nodes = (1...(layout == .external ? 3 : count)).map { Machine(name: "m\($0)") }
    members = Array(repeating: .up, count: count)
    backends = nodes.map(\.name)
    for number in 0..<random.pick([0, 1, 1, 2]) {
      let first = random.number(1...3)
      let hosts = random.pick([
        ["w\(first)"], ["w\(first)"], ["w1", "w2"], ["w1", "w2"], ["m1", "w3"],
      ])
      webhooks.append(
        Webhook(
          name: "hook\(number)", scope: random.pick(Webhook.Scope.allCases + [.everything]),
          filter: random.pick(Webhook.Filter.allCases + [.none, .none, .optOutLabel]),
          failsClosed: !random.oneIn(6), hosts: hosts))
    }
    balancers = random.oneIn(4) ? [] : [Balancer(name: "lb1"), Balancer(name: "lb2")]
    (hasFormerMember, hasLocalKubelets) = (random.oneIn(4), random.oneIn(2))
    for _ in 0..<random.pick([0, 1, 1, 1, 2, count / 2 + 1]) {
      if random.oneIn(3) { injectHostFault(&random) } else { injectFault(&random) }
    }
    for node in nodes.indices where hasLocalKubelets && layout != .k3s && !isServing(node) {
      nodes[node].secondsSilent = nodes[node].secondsSilent ?? random.pick([30, 300])
    }
    if balancers.isEmpty, balancerHost == nil, layout != .k3s, random.oneIn(2) {
      vipNodes = random.pick([[0, 1], [1, 2], Array(nodes.indices)])
    }
  }

  /// Adds a fault that the API does not show, or shows wrongly.
  private mutating func injectHostFault(_ random: inout SeededRandom) {
    let node = random.number(0...nodes.count - 1)
    let others = Set(nodes.indices).subtracting([node])
    switch random.number(0...8) {
    case 0...1 where !balancers.isEmpty:
      balancers[random.number(0...1)].stopped.insert(random.pick(["haproxy", "keepalived"]))
    case 2...3 where !balancers.isEmpty:
      for index in random.pick([[0], [1], [0, 1]]) { balancers[index].routes = [nodes[node].name] }
    case 4 where layout != .k3s: controllerTarget = node
    case 5 where layout != .k3s: workerTarget = node
    case 6 where layout != .k3s: expiredControllers = others
    case 7 where layout != .k3s: uncertified = others
    default: nodes[node].secondsSilent = 300
    }
  }

  private mutating func injectFault(_ random: inout SeededRandom) {
    let (node, worker) = (random.number(0...nodes.count - 1), random.number(0...2))
    let member = random.number(0...members.count - 1)
    // Nothing shows a power loss after 3 s, the Service does after 30 s, and the node after 300 s.
    let seconds = random.pick([3, 30, 300])
    switch random.number(0...19) {
    case 0...3: nodes[node].secondsOff = seconds
    case 4...8: members[member] = random.pick([.crashed, .frozen, .lagging])
    case 9, 10: nodes[node].isCordoned = true
    case 11, 12: workers[worker].isCordoned = true
    case 13, 14: workers[worker].secondsOff = seconds
    case 15 where layout != .k3s: nodes[node].crashed.insert("kube-apiserver")
    case 16 where layout != .k3s:
      let program = random.pick(["kube-scheduler", "kube-controller-manager"])
      for index in nodes.indices where index != node {
        nodes[index].crashed.insert(program)
      }
      lacksManifests = member.isMultiple(of: 2)
    case 17: backends = [nodes[node].name]
    case 18 where !webhooks.isEmpty:
      (webhooks[0].hosts, webhooks[0].hasService) = ([], random.oneIn(2))
    default:
      switch random.number(0...2) {
      case 0: isFull = true
      case 1: cutLink = [member, (member + 1) % members.count]
      default: (balancerHost, balancers) = (nodes[node].name, [])
      }
    }
  }

  /// Returns whether every service works after the drain, and also after the cordoned machines
  /// follow, unless those alone cause an outage.
  func survives(draining drained: Set<String>) -> Bool {
    let cordoned = Set(machines.filter(\.isCordoned).map(\.name)).subtracting(drained)
    return works(without: drained)
      && (cordoned.isEmpty || works(without: drained.union(cordoned)) || !works(without: cordoned))
  }

  func works(without drained: Set<String>) -> Bool {
    func isActive(_ program: String, besides broken: Set<Int> = []) -> Bool {
      nodes.indices.contains {
        isOn(nodes[$0].name, without: drained) && !nodes[$0].crashed.contains(program)
          && !broken.contains($0) && isServing(controllerTarget ?? $0, without: drained)
      }
    }
    return !isFull && !routes(without: drained).isEmpty && isActive("kube-scheduler")
      && isActive("kube-controller-manager", besides: expiredControllers)
      && workerTarget.map { isServing($0, without: drained) } ?? true
      && webhooks.allSatisfy { !$0.blocksPods || isUp($0, without: drained) }
  }

  /// Returns the load balancer that holds the VIP.
  func holder(without drained: Set<String> = []) -> Balancer? {
    balancers.first { $0.stopped.isEmpty && !drained.contains($0.name) }
  }

  /// Returns the nodes whose API server clients can reach.
  func routes(without drained: Set<String> = []) -> [Int] {
    guard vipNodes.isEmpty else {
      return vipNodes.filter { isServing($0, without: drained) }.prefix(1).filter {
        !uncertified.contains($0)
      }
    }
    let holder = holder(without: drained)
    guard balancerHost.map({ isOn($0, without: drained) }) ?? true,
      balancers.isEmpty || holder != nil
    else { return [] }
    return nodes.indices.filter {
      (holder?.routes ?? backends).contains(nodes[$0].name) && isServing($0, without: drained)
        && !uncertified.contains($0)
    }
  }

  func isServing(_ node: Int, without drained: Set<String> = []) -> Bool {
    let up = members.indices.filter {
      members[$0] == .up && isPowered(member: $0, without: drained)
    }
    // A leader needs a majority that it reaches itself.
    let hasQuorum = up.contains {
      up.count - (cutLink.contains($0) && cutLink.isSubset(of: up) ? 1 : 0) > members.count / 2
    }
    return hasQuorum && isOn(nodes[node].name, without: drained)
      && !nodes[node].crashed.contains("kube-apiserver") && (!usesLocalMember || up.contains(node))
  }

  func isPowered(member: Int, without drained: Set<String> = []) -> Bool {
    layout == .external || isOn(nodes[member].name, without: drained)
  }

  func isUp(_ webhook: Webhook, without drained: Set<String> = []) -> Bool {
    let running = webhook.hosts.filter { isOn($0, without: []) }
    let hasRoom =
      hasSpareNode || workers.contains { !$0.isCordoned && isOn($0.name, without: drained) }
    return running.contains { !drained.contains($0) }
      || !running.isEmpty && !webhook.blocksOwnPods && hasRoom
  }

  private func isOn(_ name: String, without drained: Set<String>) -> Bool {
    !drained.contains(name) && machines.contains { $0.name == name && $0.secondsOff == nil }
  }
}
