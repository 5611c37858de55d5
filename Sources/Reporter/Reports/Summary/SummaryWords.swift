internal import ClusterModel
internal import Syntax

extension Unknown {
  /// The missing fact as a phrase.
  package var text: String {
    switch self {
    case .apiServers: return "the API servers (only etcd's config was found)"
    case .nodeCount: return "the number of control-plane nodes"
    case .rival(let rival): return "whether the control plane is \(rival.text)"
    case .otherFailures(let reason): return "the result of other failures, because \(reason)"
    case .outage: return "whether a cluster runs from exactly these files"
    case .input(let gap): return gap.message
    case .moreInputs(let count): return "\(count) more; see `haplan table`"
    case .flags(let release, let covered):
      return "the flags that \(release) accepts (haplan covers \(covered))"
    case .clientAccess(balancersFound: 0):
      return "the load balancer"
    case .clientAccess(let count):
      return "the number of load balancers (found \(count), but there may be more)"
    case .balancerRedundancy: return "the load balancer's redundancy"
    case .vipHolder(let name):
      return "whether the VIP leaves \(Visible.text(name)) if all of its backends are down"
    case .vrrpPriority:
      return "keepalived's priorities, which decide whether a failed check moves the VIP"
    case .endpoint: return "which machine clients use, since there is no load balancer or VIP"
    case .zones: return "zones"
    case .tolerance(let level, let names, let reason):
      let noun = DomainType(level).noun
      let verb = names.count == 1 ? "has" : "have"
      let cause = names.isEmpty ? reason : "\(Words.few(names)) \(verb) no \(noun)"
      return "\(noun) tolerance" + (cause.map { " (\($0))" } ?? "")
    case .placement(let names):
      return "where \(Words.few(names)) \(names.count == 1 ? "runs" : "run")"
    case .unconfirmed(let components, let reason):
      return "\(components.spoken) \(components.count == 1 ? "is" : "are") not confirmed up, "
        + "because \(reason)"
    case .failedRequest(let reason): return reason
    }
  }
}

extension Assumption {
  /// The assumption as a clause for a reviewer. Unlike `text`, it describes where etcd runs without
  /// naming config keys, which only concern the author.
  var reviewText: String {
    switch self {
    case .noEtcdKey, .etcdTopology(.stacked): Assumption.stackedEtcd.text
    case .etcdTopology: "etcd runs on its own machines"
    default: text
    }
  }
}

extension Unchecked {
  /// The subject of the check, and the arguments that would collect its evidence.
  package var text: String {
    switch self {
    case .upkeep(let subjects, let collector):
      "\(subjects.map(Self.text).joined(separator: ", ")) (\(Self.text(of: collector)))"
    case .kubeconfigs(let collector):
      "the machines' config files, such as kubeconfigs"
        + (collector.map { " (\(Self.text(of: $0)))" } ?? "")
    case .balancers(let hosts, let canAsk):
      "whether the load balancer is running on \(Words.few(hosts))"
        + (canAsk ? " (\(Self.text(of: .ssh(hosts: hosts))))" : "")
    case .api: "the Kubernetes API (no kubeconfig context was queried)"
    case .request(let failure): "\(failure.subject) (\(failure.remedy))"
    case .webhooks(let wasQueried): "webhooks" + (wasQueried ? "" : " (run `haplan check live:`)")
    case .hostedControlPlane(let gap): gap.subject ?? gap.message
    case .template(let template):
      (template.isPartlyChecked ? "parts of " : "") + Visible.text(template.path)
        + " (\(template.reason))"
    case .file(let file): "\(Visible.text(file.path)) (\(file.reason))"
    case .group(let group):
      "group \(Visible.text(group.name.value)) (if it is a control plane, declare a cluster with "
        + "`control-plane-group: \(Visible.text(group.name.value))` in .haplan.yaml)"
    }
  }

  private static func text(of subject: Upkeep) -> String {
    switch subject {
    case .certificates(let nodes): "certificates" + (nodes.map { " on \(Words.listed($0))" } ?? "")
    case .etcdCertificates(let machines): "etcd's certificates on \(Words.listed(machines))"
    case .etcdSpace: "etcd database size"
    case .etcdQuota(let assumed): "etcd's quota, assumed to be \(assumed)"
    }
  }

  private static func text(of collector: Collector) -> String {
    switch collector {
    case .talosctl: return "pass --from-command 'talosctl etcd status'"
    case .provider: return "see your provider's documentation"
    case .manual: return "see `haplan explain ssh`"
    case .ssh(let names):
      let hosts = names.joined(separator: ",")
      return "pass --ssh \(hosts.count > 30 ? "HOST,..." : ShellWord.quoted(hosts))"
    }
  }
}

extension Listing {
  /// The output as a noun phrase.
  var text: String {
    let command =
      switch self {
      case .nodes: "`kubectl get nodes -o yaml`"
      case .nodesAndPods: "`kubectl get nodes,pods -A -o yaml`"
      case .terraform: "`terraform show -json` for a saved plan"
      case .k0sMembers: "`k0s etcd member-list`"
      case .talosMembers: "`talosctl etcd members`"
      case .members: "`etcdctl member list`"
      }
    return "the output of \(command)"
  }
}

extension Condition {
  /// The assumption or the missing fact, as a clause.
  package var message: String {
    switch kind {
    case .assumed(let assumption): "assumed that \(assumption.text)"
    case .unknownNodeCount: "no file gives the number of control-plane nodes"
    case .unknownEtcd: "no file says where etcd runs"
    }
  }

  /// The command output or the flag that would confirm the count.
  package var confirmation: String {
    switch kind {
    case .assumed(.nodesFound(let count)): "\(listing.text), or --control-planes \(count)"
    case .unknownNodeCount: "\(listing.text), or --control-planes 3"
    case .unknownEtcd where listing == .members:
      "\(listing.text), or of `kubectl get pods -n kube-system -o wide` if etcd runs as pods"
    case .assumed, .unknownEtcd: listing.text
    }
  }
}
