package import ClusterModel
package import FaultTolerance

/// The output of a command that lists nodes or etcd members.
package enum Listing: Hashable, Sendable {
  case nodes, nodesAndPods, terraform, k0sMembers, talosMembers, members
}

/// One action that settles a question of a summary. `NextStepLawTests` carries out every kind.
package enum NextStep: Hashable, Sendable {
  /// A fact for the user to state, with the values that the input shows.
  package enum Setting: Hashable, Sendable {
    case nodeCount(Int)
    /// The control-plane nodes in the files are all there are, however their number changes.
    case foundNodes
    /// The load balancers in the files are all there are, and share this VIP.
    case foundBalancers(vip: String)
    /// The zone of each control-plane node.
    case nodeZones([String])
    case inventoryGroups([String])
    /// `isSeen` is false if the address is only an example. The step then shows a placeholder.
    case endpoint(String, isSeen: Bool)
    /// `count` is the number that was found. `domains` has the failure domain of each, if that
    /// matters, and `level` is its type. `isSeen` is true if all values come from the input.
    case balancers(
      LoadBalancer.Kind?, count: Int, level: String, domains: [String]?, vip: String?, isSeen: Bool)
    /// The control-plane nodes share the address on a line that haplan does not evaluate.
    case holder(ClusterSite.Holder)
    /// The endpoint's DNS name may resolve to every node. This is an alternative to `balancers`.
    case roundRobin(name: String)
    /// The value that runs, of a setting that haplan did not read.
    case value(DecidingSetting, of: Component)
  }

  /// Repair a running cluster. `input` has the arguments that give `migrate` the cluster.
  case repair(Damage, by: ManagingTool?, input: CommandInput)
  /// Confirm that the one known node is the only one, and ask `improve` for the way to grow it.
  case growSingleNode(CommandInput)
  /// Give the zones of load balancers that a spec only counts. `zones` are those of the other machines.
  case placeBalancers([String], zones: [String], spec: String)
  /// Give the number of external etcd members in a spec or a description.
  case countMembers(spec: String)
  /// Make a change that no finding asks for.
  case change(String)
  case editStarterSpec
  /// State facts in the cluster's entry in `.haplan.yaml`.
  case declare([Setting], ClusterSite.Entry)
  /// Use another inventory group as the control plane, in the cluster's entry in `.haplan.yaml`.
  case selectGroup(String, ClusterSite.Entry)
  /// Use another file, by excluding the one in use in `config`.
  case selectFile(path: String, pattern: String, config: String)
  /// State facts in the cluster's spec or description.
  case editSpec([Setting], path: String, hasHeader: Bool)
  /// Give the number of nodes in a new spec, which lists the cluster's files so that it joins them.
  case countNodes(spec: String, sources: [String])
  /// Compare the output of a command, instead of the input that only its tool can evaluate.
  case compareOutput(of: String)
  /// State facts in a new spec, and merge it with the input.
  case mergeSpec([Setting])
  case passNodeCount(Int)
  /// Add a command's output to the input, which is the `paths` in `config` for a declared cluster.
  case add(Listing, config: String?)
  /// Add a file that the input refers to.
  case addFile(String)
  /// Add the unit or manifest of the API servers on these nodes, or of any one if the list is empty.
  case addAPIServerConfig(nodes: [String], config: String?)
  /// Give machines a failure domain in a spec, or in a converted one for `nil`.
  case placeMachines([String], level: String, spec: String?)
  /// Give dependencies their failure domains, or their machines if the cluster has no domains.
  case placeDependencies([String], level: String?, spec: String)
  /// Check the output of the tool whose input haplan does not evaluate.
  case evaluate(MissingFact.Evaluation)
  /// Make a rule's findings errors in `config`, although haplan cannot be sure of them.
  case raiseSeverity(rule: String, config: String)
  /// Repeat or widen the query of a running cluster.
  case collect(remedy: String)

  /// The facts that the step asks the user to state.
  package var settings: [Setting] {
    switch self {
    case .declare(let settings, _), .editSpec(let settings, _, _), .mergeSpec(let settings):
      settings
    default: []
    }
  }
}

extension NextStep {
  /// Creates the step that selects a rival. A group needs an entry in `.haplan.yaml`, so it may have none.
  init?(selecting rival: Rival, entry: ClusterSite.Entry?) {
    switch rival.source {
    case .group(let name, _):
      guard let entry else { return nil }
      self = .selectGroup(name, entry)
    case .file(let path, let pattern, let config):
      self = .selectFile(path: path, pattern: pattern, config: config)
    }
  }
}

extension NextStep.Setting {
  /// The position among the keys of a step.
  var rank: Int {
    switch self {
    case .inventoryGroups: 0
    case .nodeCount, .foundNodes, .nodeZones: 1
    case .endpoint: 2
    case .balancers, .foundBalancers, .roundRobin, .holder: 3
    case .value: 4
    }
  }
}
