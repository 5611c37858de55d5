/// The named rules that decide what happens to a file. The raw values appear in the output.
///
/// Files are first grouped by directory, and `LinkRules` then joins the groups. A group that fits several
/// clusters equally well joins none. A file that is passed by name is never left without a verdict.
package enum AssemblyRule: String, CaseIterable, Sendable {
  // Rules that put a file into a cluster.
  case primary, declared, merge, sources, reference, directory
  case sameFile = "same-file"
  case nodeTree = "node-tree"
  case commandOutputs = "command-outputs"
  case etcdPeers = "etcd-peers"
  case nodeFiles = "node-files"
  case etcdMembers = "etcd-members"
  case clusterDump = "cluster-dump"
  case backends
  case namedFiles = "named-files"
  case namedPeers = "named-peers"
  case specMachines = "spec-machines"
  case ansibleRole = "ansible-role"
  case ansibleTemplate = "ansible-template"
  case clientAddress = "client-address"
  case terraformPlacement = "terraform-placement"
  case similarPath = "similar-path"
  case onlyCluster = "only-cluster"
  case onlyLoadBalancer = "only-load-balancer"

  // Rules that prefer another file of the same cluster.
  case included, symlink
  case kustomizeBase = "kustomize-base"
  case unitOverride = "unit-override"
  case sameMachines = "same-machines"
  /// A plain list of hosts, if a file nearby describes nodes with the same addresses or, failing that, names.
  case sameHosts = "same-hosts"
  case olderVersion = "older-version"
  /// Terraform's count is still used if no other file has one.
  case terraformCount = "terraform-count"
  case marker
  case scriptCopy = "script-copy"
  case repeatedCommand = "repeated-command"
  case helperScript = "helper-script"
  case alternativeScript = "alternative-script"
  case repeatedPage = "repeated-page"
  case inactive
  /// Applies only if the list's installer writes such configs, or the address is in another network.
  case leftover

  // Rules that keep a file out of every cluster. A backup, or a spec among examples, is still used if it
  // describes another cluster.
  case backup, example, documentation, template, encrypted, kubelet
  case testData = "test-data"
  case unrelatedEtcd = "unrelated-etcd"
  case unrelatedVIP = "unrelated-vip"
  case unused, unrecognized

  // Rules that make a cluster incomplete, as `documentation` and `template` also do.
  case loadBalancerOnly = "load-balancer-only"
  case roleOrModule = "role-or-module"
  case script, throwaway

  /// The reason for the rule's decision. It reads correctly after one path or after several.
  package var reason: String {
    switch self {
    case .primary: "describes the cluster"
    case .declared: "listed under `clusters` in .haplan.yaml"
    case .merge: "combined with --merge"
    case .sources: "referenced as a source of the cluster"
    case .reference: "refers to the same cluster object"
    case .directory: "in the cluster's directory"
    case .sameFile: "in the same file as the cluster's config"
    case .nodeTree: "in the file tree of one of the cluster's nodes"
    case .commandOutputs: "command output passed together with the node list"
    case .etcdPeers: "runs or lists the same etcd members"
    case .nodeFiles: "configures machines that the cluster lists"
    case .etcdMembers: "uses etcd members that the cluster lists"
    case .clusterDump: "command output that lists the cluster's machines"
    case .backends: "routes to the cluster's nodes"
    case .namedFiles: "passed by name, with an address that the cluster lists"
    case .namedPeers: "passed by name, with an address that another such file has"
    case .specMachines: "configures a machine that the haplan spec lists"
    case .ansibleRole: "part of an Ansible role next to the inventory"
    case .ansibleTemplate:
      "a playbook applies the template, which is read with the variables of each host"
    case .clientAddress: "a client that uses an address of the cluster"
    case .terraformPlacement: "gives the failure domains of machines that another file lists"
    case .similarPath: "the path is most similar to the cluster's"
    case .onlyCluster: "there is no other cluster nearby"
    case .onlyLoadBalancer: "there is no other cluster or load balancer nearby"
    case .included: "read as part of another file"
    case .symlink: "a symlink to another input"
    case .kustomizeBase: "combined with Kustomize patches"
    case .unitOverride: "systemd loads another unit of the same name"
    case .sameMachines: "another file lists the same machines"
    case .sameHosts: "another file describes the same control-plane nodes"
    case .olderVersion: "the same setup exists for a newer Kubernetes version"
    case .terraformCount: "another file describes the machines that Terraform creates"
    case .marker: "another file describes the cluster in more detail"
    case .scriptCopy: "another file has the config or node list that the script contains"
    case .repeatedCommand: "another file has the same command for the same machine"
    case .helperScript: "the script does not start the control plane that other files describe"
    case .alternativeScript: "another script bootstraps the same node"
    case .repeatedPage: "another page shows the same components"
    case .inactive: "another file configures the same component on this node"
    case .leftover: "configures a machine that the complete host list beside it does not have"
    case .backup: "named like a backup or an older copy"
    case .example: "an example or a blank form, and the scan found other config"
    case .documentation: "documentation is used only if a scan finds no other config"
    case .template: "templates must be rendered first"
    case .encrypted: "encrypted files must be decrypted first"
    case .kubelet: "kubelet settings without a control plane"
    case .testData: "named like test data"
    case .unrelatedEtcd: "no control plane uses this etcd cluster"
    case .unrelatedVIP: "keepalived config with no reference to Kubernetes"
    case .unused: "no cluster refers to it"
    case .unrecognized: "not control-plane config"
    case .loadBalancerOnly: "a load balancer that routes to no known cluster"
    case .roleOrModule: "part of a role or module that no known cluster uses"
    case .script: "a script for a single node of no known cluster"
    case .throwaway: "a kind or k3d cluster, and other files describe a real one"
    }
  }

  /// Whether the rule links files without any evidence in their content. Each use is reported. A guess never
  /// joins a load balancer whose private addresses are all outside the cluster's /16 networks, and never
  /// makes the cluster count as down.
  package var isGuess: Bool { [.similarPath, .onlyCluster, .onlyLoadBalancer].contains(self) }

  /// Whether a file that the rule sets aside may still decide what is deployed, so that `diff` cannot call a change
  /// in it harmless.
  package var setsAsideRealConfig: Bool {
    let isCopyOrSample = [.backup, .example, .documentation, .repeatedPage, .testData, .throwaway]
      .contains(self)
    let isUnrelated = [.unrelatedEtcd, .unrelatedVIP, .unrecognized, .kubelet].contains(self)
    return !isLossless && !isCopyOrSample && !isUnrelated
  }

  /// Whether the file's content is still checked through another file, so that no notice is needed.
  package var isLossless: Bool { [.included, .symlink, .kustomizeBase].contains(self) }
}
