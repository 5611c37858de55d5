import ClusterModel
import Syntax

/// An etcd member that has an --initial-cluster flag.
struct ConfiguredMember {
  let title: ComponentTitle
  let invocation: Invocation
  let list: InitialCluster
  let flagSet: Int
  /// The value of --initial-cluster-state.
  let state: Fact<String>
  /// The member's --name, which may be unknown.
  let name: Fact<String>
  /// The cluster's member on this machine; `nil` if there is none, as before it joins.
  let member: Member?

  init?(_ invocation: Invocation, _ view: ClusterView) {
    guard let (flag, set) = invocation.flag(InitialCluster.flag),
      let list = InitialCluster(flag, in: view.file(flag.valueSpan.file))
    else { return nil }
    title = view.title(ofFlagSet: set)
    self.invocation = invocation
    self.list = list
    flagSet = set
    // The default is `DefaultName` in etcd server/embed/config.go.
    name = invocation.text("name", default: "default")
    let isStateOmitted = invocation.flag("initial-cluster-state") == nil
    state =
      isStateOmitted && view.cluster.flagSets[set].format == .environmentFile
      ? .defaulted("new") : invocation.text("initial-cluster-state", default: "new")
    member = view.cluster.etcd.members.first { member in
      let machine = member.node.map { view.cluster.nodes[$0].name }
      return invocation.machine == machine ?? member.name
    }
  }

  /// Whether a member list shows that the member has started. It then has data, and ignores its list. Only the
  /// list of a running cluster has IDs.
  var hasStarted: Bool { member?.id != nil && member?.isStarted == true }

  /// Whether the member is known to bootstrap a new cluster.
  var bootstrapsNewCluster: Bool { state.value == "new" }

  /// The subject of findings on this member's --initial-cluster flag.
  var subject: String { FlagKind.subject(flagSet: flagSet, name: InitialCluster.flag) }

  /// The member's own entry in the list.
  var ownEntry: InitialCluster.Entry? {
    list.entries.first { $0.name.value == name.value }
  }
}

extension [Located<String>] {
  /// The URLs in a normalized form for comparison.
  var urlKeys: Set<String> { Set(map { HostName.urlKey($0.value) }) }
}
