import TestSupport

/// A cluster whose true machines are known, with the habits of the team that keeps its files.
struct DrawnCluster {
  struct Machine: Hashable {
    let short: String
    let address: String

    var qualified: String { "\(short).dc1.example.org" }
    var hosts: [String] { [short, qualified, address] }
  }

  /// The ways to refer to a machine.
  enum Form: CaseIterable {
    case address, short, qualified

    func host(of machine: Machine) -> String {
      switch self {
      case .address: machine.address
      case .short: machine.short
      case .qualified: machine.qualified
      }
    }
  }

  enum Placement: CaseIterable {
    case stacked, external
    /// etcd is called external, but runs on the control-plane nodes.
    case externalOnNodes
  }

  /// A list that was not updated when two machines were replaced.
  enum Fault: CaseIterable {
    case none, staleEtcdServers, staleBackends
  }

  enum Layout: CaseIterable {
    case spec, directories, flat, inventory, specAndKubeadm, joinFiles
  }

  static let vip = "10.8.0.100"

  let layout: Layout
  let placement: Placement
  let fault: Fault
  /// The form of the machines' own names, and those of the entries in the two lists.
  let nameForm: Form
  let etcdForm: Form
  let backendForm: Form

  let nodes: [Machine]
  let members: [Machine]
  let balancers: [Machine]
  /// The entries of --etcd-servers and of the backends, which may name retired machines.
  let etcdServers: [Machine]
  let backends: [Machine]

  init(_ random: inout SeededRandom) {
    layout = random.pick(Layout.allCases)
    placement = layout == .joinFiles ? .stacked : random.pick(Placement.allCases)
    // If only kubeadm's endpoints list the members, nothing could show that they are stale.
    let hasTwoMemberLists = placement != .stacked && layout != .specAndKubeadm
    fault = random.pick([.none, .staleBackends] + (hasTwoMemberLists ? [.staleEtcdServers] : []))
    nameForm = random.pick([.short, .qualified])
    etcdForm = random.pick(Form.allCases)
    backendForm = random.pick(Form.allCases)

    // The second scheme has the names that haplan generates, but counts from zero.
    let (prefixes, first) = random.pick([
      (["cp", "kv", "proxy"], 1), (["master-", "etcd-", "lb-"], 0),
      (["fra-k0", "fra-e0", "fra-l0"], 1),
    ])
    func machines(role: Int, _ numbers: [Int]) -> [Machine] {
      numbers.map {
        Machine(short: "\(prefixes[role])\(first + $0)", address: "10.8.\(role).\($0 + 1)")
      }
    }

    let count = random.pick([3, 3, 5])
    let original = Array(0..<count)
    let current = fault == .none ? original : [0] + Array(3..<count + 2)
    let memberRole = placement == .external ? 1 : 0
    nodes = machines(role: 0, current).shuffled(using: &random)
    members = machines(role: memberRole, current).shuffled(using: &random)
    balancers = random.oneIn(3) ? Array(nodes.prefix(2)) : machines(role: 2, [0, 1])
    etcdServers = machines(role: memberRole, fault == .staleEtcdServers ? original : current)
    backends = machines(role: 0, fault == .staleBackends ? original : current)
  }

  var machines: [Machine] {
    var seen: Set<Machine> = []
    return (nodes + members + balancers).filter { seen.insert($0).inserted }
  }

  /// Whether a file lists every control-plane node. Otherwise a stale backend looks like one more node.
  var listsNodes: Bool { [.spec, .inventory, .specAndKubeadm].contains(layout) }

  /// Returns the machine with this name or address.
  func machine(_ host: String) -> Machine? { machines.first { $0.hosts.contains(host) } }

  /// Returns whether clients can write without the `lost` machines.
  func isUp(without lost: Set<Machine>) -> Bool {
    let running = Set(members).subtracting(lost)
    let reachesEtcd = placement == .stacked || !running.isDisjoint(with: etcdServers)
    let serves = nodes.contains { !lost.contains($0) && backends.contains($0) }
    return 2 * running.count > members.count && reachesEtcd && serves
      && !lost.isSuperset(of: balancers)
  }
}
