internal import ClusterModel
internal import Syntax

/// Finds the files that apply to all machines rather than describing an additional one: a shared
/// unit or script, manifests that are identical everywhere, and directories such as `common`.
enum CommonFiles {
  static func applyingSharedFiles(_ documents: [Document]) -> [Document] {
    applyingToListedNodes(applyingToMachines(applyingLoneProxy(documents))).discountingStandIns
      .namingLoneBalancer
  }

  /// Applies the only proxy config to every machine with a keepalived config, if it names no machine itself.
  private static func applyingLoneProxy(_ documents: [Document]) -> [Document] {
    let holders = documents.filter { $0.part.format == .keepalived }.compactMap(\.machine).uniqued
    let proxies = documents.filter { $0.isLoadBalancerOnly && $0.part.format.has(.configuresProxy) }
    guard holders.count > 1, proxies.count == 1, let proxy = proxies.first,
      let machine = proxy.machine,
      !proxy.identifiesMachine, !holders.contains(machine),
      documents.allSatisfy({ $0.machine != machine || $0.isLoadBalancerOnly })
    else { return documents }

    let copies = holders.map { holder in
      var copy = proxy
      copy.machine = holder
      return copy
    }
    return documents.flatMap { $0.part.anchor == proxy.part.anchor ? copies : [$0] }
  }

  /// Applies configs that name no machine to all listed control-plane nodes. Examples are a unit
  /// that Ansible copies, an RKE2 config, and the output of `talosctl gen config`.
  private static func applyingToListedNodes(_ documents: [Document]) -> [Document] {
    let lists = documents.filter { document in
      document.part.nodesStatedAt != nil || document.part.isLive && document.part.nodes.count > 1
    }
    guard lists.count < documents.count else { return documents }
    let nodes = lists.flatMap(\.part.nodes).filter { !$0.hasGeneratedName }
    let stated = Set(documents.compactMap(\.part.explicitMachine?.value))
    guard !nodes.isEmpty || stated.count > 1 else { return documents }
    let known = HostTable(nodes.flatMap(\.hosts) + stated.sorted())
    var told: Set<String> = []
    var areDirectories = false
    for document in documents {
      guard !document.part.isWhole, let machine = document.machine else { continue }
      let isKnown = known.contains(machine)
      areDirectories = areDirectories || isKnown && !document.isMachineGuessed
      if isKnown || document.part.machineHint != nil || document.part.explicitMachine != nil {
        told.insert(machine)
      }
    }
    let standIns = documents.standInMachines
    return documents.map { document in
      let part = document.part
      // If other directories are named after nodes, this one is a machine too.
      guard let machine = document.machine, !told.contains(machine), !part.isWhole,
        document.isMachineGuessed || !areDirectories, !part.flagSets.isEmpty,
        part.balancers.allSatisfy({ $0.node == nil }),
        part.members.isEmpty || standIns.contains(machine) && document.runsAnywhere
      else { return document }
      // A member list is about the cluster, but the member of a shared unit is not one more.
      var document =
        document.isEtcdOnly && part.members.count == 1
        ? settings(of: document, isShared: true) : document
      document.machine = nil
      return document
    }
  }

  private static func applyingToMachines(_ documents: [Document]) -> [Document] {
    let partials = documents.filter { !$0.part.isWhole && !$0.isPage && $0.machine != nil }
    guard Set(partials.map(\.machine)).count > 1 || partials.contains(where: isCommand) else {
      return documents
    }
    let common = machineWithoutAPIServer(partials).union(
      partials.compactMap(\.machine).filter(PathClassifier.isCommonDirectory))
    let others = partials.filter { !common.contains($0.machine ?? "") }
    let machines = Set(others.compactMap(\.machine)).sorted()
    let haveServers = others.contains { $0.configures(.apiServer) }
    return documents.flatMap { document in
      guard let machine = document.machine, common.contains(machine), !machines.isEmpty,
        document.part.machineHint == nil, document.part.balancers.isEmpty
      else {
        let isShared = isShared(document, among: partials)
        return [isShared.map { settings(of: document, isShared: $0) } ?? document]
      }
      let shared = settings(of: document, isShared: true)
      guard !haveServers, document.configures(.apiServer) else { return [shared] }
      return machines.map { machine in
        var own = shared
        own.machine = machine
        return own
      }
    }
  }

  /// Returns the pseudo-machine that has only a controller manager or scheduler, if the machines
  /// with API servers lack those components and follow another naming pattern.
  private static func machineWithoutAPIServer(_ partials: [Document]) -> Set<String> {
    var components: [String: Set<Component>] = [:]
    for document in partials where document.part.balancers.isEmpty {
      components[document.machine ?? "", default: []].formUnion(self.components(document))
    }
    let servers = components.filter { $1.contains(.apiServer) }
    let others = components.filter {
      !$1.isEmpty && $1.isSubset(of: [.controllerManager, .scheduler])
    }
    guard !servers.isEmpty, others.count == 1, let other = others.first,
      servers.allSatisfy({
        $1.isDisjoint(with: other.value)
          && $0.filter(\.isLetter) != other.key.filter(\.isLetter)
      }),
      !partials.contains(where: { $0.machine == other.key && $0.part.machineHint != nil })
    else { return [] }
    return [other.key]
  }

  /// Returns whether a command that names no machine runs with the settings of every machine, or
  /// `nil` if no such settings apply to it.
  static func isShared(_ command: Document, among partials: [Document]) -> Bool? {
    guard isCommand(command), command.part.machineHint == nil, command.part.explicitMachine == nil
    else { return nil }
    let own = components(command)
    let alike = partials.filter { other in
      other.part.format == .k3s
        ? command.part.format == .k3s
        : command.part.format != .k3s && !own.isDisjoint(with: components(other))
    }
    let settings = alike.filter { !isCommand($0) }
    guard settings.consistsOf({ $0.part.format.has(.holdsPlainSettings) }) else { return nil }
    if settings.contains(where: { $0.machine == command.machine }) { return false }
    // If all other servers join a cluster, this command must be the bootstrap server.
    let isRun = command.part.format != .k3s || settings.contains(where: startsNewCluster)
    let isOnly = alike.allSatisfy { !isCommand($0) || $0.file == command.file }
    return command.isMachineGuessed && isOnly && isRun ? true : nil
  }

  /// Returns a document's settings without its own machine or etcd member.
  static func settings(of document: Document, isShared: Bool) -> Document {
    var shared = document.changed { part in
      part.members = []
      part.memberList = .partial
      guard part.format == .k3s else { return }
      part = ClusterFragment(format: .k3s, anchor: part.anchor, isWhole: false)
      part.flagSets = document.part.flagSets.filter { $0.style != .derived }
      part.stated.marks = document.part.stated.marks
      part.stated.declaration = document.part.stated.declaration
    }
    shared.missingFacts = []
    if isShared { shared.machine = nil }
    return shared
  }

  /// Returns whether a k3s or RKE2 server bootstraps its cluster.
  private static func startsNewCluster(_ document: Document) -> Bool {
    let etcd = document.part.flagSets.first { $0.component == .etcd }
    return etcd.map { $0.flag("initial-cluster-state")?.text == "new" } ?? true
  }

  private static func components(_ document: Document) -> Set<Component> {
    Set(document.part.flagSets.map(\.component))
  }

  private static func isCommand(_ document: Document) -> Bool {
    switch document.part.format {
    case .systemdUnit, .commandLine: true
    case .k3s: document.part.provenance.medium != .data
    default: false
    }
  }
}
