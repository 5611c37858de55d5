package import ClusterModel
internal import FormatSupport
internal import InstallerFormats
package import Syntax

/// A node as `kubectl` reports it, in any output format.
package struct NodeRecord {
  var name: Located<String>
  /// Whether the control plane runs on it.
  package var isControlPlane = false
  /// The span that shows that the node runs an etcd member.
  package var etcdRole: Span?
  /// Whether the node is an OpenShift arbiter, which runs only an additional etcd member
  /// (openshift/enhancements, arbiter-clusters.md).
  var isArbiter = false
  /// Whether the node runs MicroK8s, which uses dqlite instead of etcd.
  var isOfMicroK8s = false
  /// Whether the node's etcd member is a learner.
  package var isLearner = false
  package var domains: [FailureDomain] = []
  /// The labels, if the output shows them.
  var labels: [String: String] = [:]
  /// The node's addresses, in order of preference.
  package var addresses: [Located<String>] = []
  /// The managed service that runs the control plane.
  var manager: Located<String>?
  /// The version of its kubelet.
  var kubelet: Located<String>?
  /// The operating system's name.
  var system: Located<String>?
  /// The reason that the node is unavailable, if any.
  var outage: Outage.Cause? {
    didSet { if oldValue == .cordoned { isLeaving = true } }
  }
  /// Whether a NotReady node is cordoned too, or its kubelet set the state itself, as it does during
  /// a shutdown. Its components may still answer, but cannot be counted on.
  private(set) var isLeaving = false
  /// Whether the node's etcd member is unresponsive, even if the node is Ready.
  var isMemberUnresponsive = false
  /// Whether the input states that the node is Ready.
  var isReady = false
  /// The `EtcdIsVoter` condition is true.
  var isVoter = false
  /// The node has the etcd role, and etcd does not list it.
  var hasLeftEtcd = false

  var pressures: [NodePressure] = []

  package init(name: Located<String>) { self.name = name }

  /// The control-plane role names in labels and taints (k8s.io/kubernetes
  /// cmd/kubeadm/app/constants). RKE uses `controlplane`.
  static let controlPlaneRoles: Set<String> = ["control-plane", "master", "controlplane"]
  static let rolePrefix = "node-role.kubernetes.io/"

  /// Reads a label in `key=value` form.
  mutating func read(label: Located<String>) {
    guard let (key, value) = NodeLabels.split(label) else { return }
    read(label: key, value, at: label.span)
  }

  /// Reads a label's role, failure domain or managed service.
  mutating func read(label key: String, _ value: Located<String>, at place: Span) {
    labels[key] = value.value
    if key.hasPrefix(Self.rolePrefix), value.value != "false" {
      add(role: String(key.dropFirst(Self.rolePrefix.count)), at: place)
    }
    if key == "kubernetes.io/role", value.value == "master" { isControlPlane = true }
    if key == "node.kubernetes.io/microk8s-controlplane" {
      isControlPlane = true
      isOfMicroK8s = true
    }
    domains.add(label: key, value)
    if manager == nil,
      let entry = Self.managedServiceLabelPrefixes.first(where: { key.hasPrefix($0.key) })
    {
      manager = Located(entry.value, place)
    }
  }

  mutating func add(role: String, at place: Span) {
    if Self.controlPlaneRoles.contains(role) { isControlPlane = true }
    if role == "arbiter" { isArbiter = true }
    if role == "etcd" || isArbiter { etcdRole = place }
  }

  /// The label prefixes of managed Kubernetes services.
  private static let managedServiceLabelPrefixes = [
    "eks.amazonaws.com/": "EKS", "alpha.eksctl.io/": "EKS", "cloud.google.com/gke-": "GKE",
    "kubernetes.azure.com/": "AKS", "doks.digitalocean.com/": "DigitalOcean",
    "lke.linode.com/": "Linode", "k8s.scaleway.com/": "Scaleway", "k8s.ovh.net/": "OVHcloud",
    "oci.oraclecloud.com/": "Oracle", "ibm-cloud.kubernetes.io/": "IBM",
    "alibabacloud.com/nodepool-id": "Alibaba Cloud", "vke.vultr.com/": "Vultr",
    "kubernetes.civo.com/": "Civo",
  ]

  /// The managed service that the kubelet version or the node name suggests.
  fileprivate var inferredManagedService: Located<String>? {
    let version = kubelet?.value ?? ""
    let service =
      Self.managedServiceMarkers.first { version.hasSubstring($0.key) }?.value
      ?? (name.value.hasPrefix("aks-") && name.value.hasSubstring("-vmss") ? "AKS" : nil)
    return service.map { Located($0, (kubelet ?? name).span) }
  }

  /// The node's distribution, if it disables anonymous auth (k3s pkg/daemons/control/server.go,
  /// Talos control_plane_static_pod.go, k0s pkg/component/controller/apiserver.go).
  fileprivate var distribution: Located<ManagingTool>? {
    let distributionsByMarker: [String: ManagingTool] = [
      "+k3s": .k3s, "+rke2": .rke2, "+k0s": .k0s,
    ]
    let build = kubelet.flatMap { kubelet in
      distributionsByMarker.first { kubelet.value.hasSubstring($0.key) }.map {
        Located($0.value, kubelet.span)
      }
    }
    return build ?? system.flatMap { $0.value.hasPrefix("Talos") ? Located(.talos, $0.span) : nil }
  }

  /// Whether the node has OpenShift's operating system or label. Older releases also end the kubelet's version
  /// in a commit hash: `v1.29.11+148a389`.
  fileprivate var isOfOpenShift: Bool {
    let runsCoreOS = system?.value.hasPrefix("Red Hat Enterprise Linux CoreOS") == true
    if runsCoreOS || labels["node.openshift.io/os_id"] != nil { return true }

    let build = kubelet?.value.split(separator: "+").dropFirst().first ?? ""
    return build.count >= 7 && build.allSatisfy(\.isHexDigit)
  }

  private static let managedServiceMarkers = [
    "-eks-": "EKS", "-gke.": "GKE", "-aliyun.": "Alibaba Cloud", "-tke.": "Tencent Cloud",
    "+IKS": "IBM",
  ]
}

extension ClusterFragment {
  /// Returns an empty fragment for the output of a running cluster.
  static func live(_ format: FormatName, at anchor: Span) -> ClusterFragment {
    var part = ClusterFragment(format: format, anchor: anchor, isWhole: false)
    part.isLive = true
    return part
  }

  /// Returns the fragment for the nodes in one command's output. `isList` is true if the output
  /// lists all nodes of the cluster.
  package static func nodes(_ records: [NodeRecord], isList: Bool) -> ClusterFragment? {
    guard let first = records.first else { return nil }
    var records = records
    if records.contains(where: \.isArbiter) {
      for index in records.indices where records[index].isControlPlane {
        records[index].etcdRole = records[index].name.span
      }
    }
    var part = ClusterFragment.live(.nodeDump, at: first.name.span)
    part.stated.levels = NodeLabels.levels.map(\.level)
    let controlPlaneNodes = records.filter(\.isControlPlane)
    // Such builds also run in self-managed clusters, such as EKS Anywhere.
    part.stated.managedProvider =
      records.firstResult(\.manager)
      ?? (controlPlaneNodes.isEmpty ? records.firstResult(\.inferredManagedService) : nil)
    part.stated.distribution = records.firstResult(\.distribution)
    part.nodes = controlPlaneNodes.map { record in
      var fact = NodeFact(name: record.name.value, span: record.name.span)
      let others = record.addresses.filter { $0.value != record.name.value }
      fact.address = record.addresses.first
      fact.otherAddresses = others.filter { $0.value != fact.address?.value }
      fact.domains = record.domains
      return fact
    }
    if isList, controlPlaneNodes.isEmpty {
      part.missingFacts.append(
        hiddenControlPlaneFact(part.stated.managedProvider, at: first.name.span))
    } else if isList, part.stated.distribution?.value != .k0s {
      // k0s is excluded because controllers that run no workloads do not register as nodes.
      part.nodesStatedAt = controlPlaneNodes.first?.name.span
      let workers = records.count - controlPlaneNodes.count
      if workers > 0 { part.stated.workers = Located(workers, first.name.span) }
    }
    for record in records where !record.labels.isEmpty {
      part.stated.nodeLabels[record.name.value] = record.labels
    }
    part.addVersions(of: records)
    part.stated.maintenance.pressures =
      records.filter { $0.isControlPlane || $0.etcdRole != nil }.flatMap(\.pressures)
    part.addEtcd(records, isComplete: isList)
    let isOfOpenShift = controlPlaneNodes.count > 2 && controlPlaneNodes.allSatisfy(\.isOfOpenShift)
    part.inferDatastore(of: controlPlaneNodes, isList: isList, isOfOpenShift: isOfOpenShift)
    part.stated.additionalDomains = records.filter { !$0.isControlPlane && !$0.domains.isEmpty }
      .map(\.domains)
    part.addOutagesAndSightings(of: records)
    if isOfOpenShift { part.stated.presence.learnerPromoter = .openShift }
    for record in records where !record.isControlPlane {
      if record.etcdRole == nil { part.stated.workerNames.insert(record.name.value) }
      part.workers.add(([record.name] + record.addresses).map(\.value), of: record.name.value)
    }
    return part
  }

  /// Records the kubelet versions, and the API server versions that they imply.
  private mutating func addVersions(of records: [NodeRecord]) {
    for record in records {
      guard let version = record.kubelet else { continue }
      stated.versions.append(RunningVersion(.kubelet, of: record.name.value, version))
      // These distributions ship the kubelet and the API server in one binary.
      let isOne = ["+k3s", "+rke2", "+k0s"].contains { version.value.hasSubstring($0) }
      if record.isControlPlane, isOne {
        stated.versions.append(RunningVersion(.apiServer, of: record.name.value, version))
      }
    }
  }

  /// Infers the datastore from the distribution, for those whose node roles do not show it.
  private mutating func inferDatastore(
    of controlPlaneNodes: [NodeRecord], isList: Bool, isOfOpenShift: Bool
  ) {
    // Talos and OpenShift run etcd on every control-plane node, without an etcd role label.
    // Two-node OpenShift is excluded because it may use fencing.
    if stated.distribution?.value == .talos || isOfOpenShift, members.isEmpty,
      let first = controlPlaneNodes.first
    {
      topology = Located(.stacked, first.name.span)
      memberList = .onEachNode
    }
    if isList, let first = controlPlaneNodes.first, first.isOfMicroK8s {
      setDqlite(at: first.name.span)
    }
    // Several k3s servers without the etcd role must share an external datastore.
    if let first = controlPlaneNodes.first, controlPlaneNodes.count > 1, members.isEmpty,
      controlPlaneNodes.allSatisfy({ $0.kubelet?.value.hasSubstring("+k3s") == true })
    {
      stated.otherDatastore = Located("an external datastore", first.name.span)
    }
  }

  /// Records the outages and sightings of all nodes, since members can run on workers too.
  private mutating func addOutagesAndSightings(of records: [NodeRecord]) {
    stated.outages = records.compactMap { record -> Outage? in
      let name = record.name
      var outage = record.outage.map { Outage(.node, name.value, $0, at: name.span) }
      if !record.isLeaving { outage?.authority = .reported }
      return outage
    }
    for record in records {
      let name = record.name
      if record.isMemberUnresponsive || record.hasLeftEtcd {
        let cause: Outage.Cause = record.hasLeftEtcd ? .notAMember : .silent
        stated.outages?.append(Outage(.etcdMember, name.value, cause, at: name.span))
      }
      if record.isReady {
        stated.presence.sightings.append(Sighting(.node, name.value, .nodeReady))
      }
      if record.isVoter {
        stated.presence.sightings.append(Sighting(.etcdMember, name.value, .voterCondition))
      }
    }
    stated.presence.embedsDatastore =
      !records.contains(where: \.isArbiter)
      && records.contains { $0.etcdRole != nil || $0.isOfMicroK8s }
  }

  /// Returns a fragment with the addresses of the running API servers, or `nil` if there are none.
  static func serving(_ addresses: [Located<String>]) -> ClusterFragment? {
    guard let first = addresses.first else { return nil }
    var part = ClusterFragment.live(.nodeDump, at: first.span)
    part.stated.serving = addresses
    return part
  }

  /// Adds the etcd members that node roles identify (RKE2, k3s with embedded etcd, RKE).
  private mutating func addEtcd(_ records: [NodeRecord], isComplete: Bool) {
    let hosts = records.filter { $0.etcdRole != nil }
    guard let anchor = hosts.first?.name.span else { return }
    etcdAnchor = anchor
    if hosts.allSatisfy(\.isControlPlane) {
      topology = Located(.stacked, anchor)
    } else if !hosts.contains(where: \.isControlPlane) {
      topology = Located(.external, anchor)
    }
    for index in nodes.indices {
      let isHost = hosts.contains { $0.name.value == nodes[index].name }
      if !isHost { nodes[index].components.remove(.etcd) }
    }
    members = hosts.map { host in
      var member = MemberFact(node: host.name, isLearner: host.isLearner, at: host.name.span)
      if !host.isControlPlane { member.domains = host.domains }
      return member
    }
    if isComplete { memberList = .complete(anchor) }
  }

  /// Returns the missing fact for a list without control-plane nodes, as in a managed cluster.
  private static func hiddenControlPlaneFact(_ manager: Located<String>?, at span: Span)
    -> MissingFact
  {
    let message =
      manager.map { "the control plane is managed by \($0.value) and cannot be inspected" }
      ?? "no node has a control-plane role, so the control plane cannot be inspected"
    return MissingFact(
      about: "cluster", topic: .hiddenControlPlane, message: message, span: span)
  }
}

extension NodeRecord {
  /// Reads a Node object. `domainKeys` are the labels that the user has declared as failure domains.
  init(_ object: DataNode, name: Located<String>, domainKeys: [String: String] = [:]) {
    self.init(name: name)
    if let labels = object["metadata"]?["labels"] {
      for (key, value) in labels.entries where value.kind == .scalar {
        read(label: key.text, Located(value.text, value.valueSpan), at: key.span)
      }
      domains = domains.overridden(by: domainKeys) { labels.located($0) }
    }
    for taint in object["spec"]?["taints"]?.children ?? [] {
      let key = taint["key"]?.text ?? ""
      let role = String(key.dropFirst(Self.rolePrefix.count))
      // The taint implies the role, even without the label.
      if key.hasPrefix(Self.rolePrefix), Self.controlPlaneRoles.contains(role) {
        isControlPlane = true
      }
    }
    // The address that other nodes use comes first.
    let types = ["InternalIP", "ExternalIP", "Hostname", "InternalDNS", "ExternalDNS"]
    let entries = object["status"]?["addresses"]?.children ?? []
    addresses = types.flatMap { type in
      entries.filter { $0["type"]?.text == type }.compactMap { $0.located("address") }
        .filter { !type.hasSuffix("IP") || IPAddress.parse($0.value) != nil }
    }
    kubelet = object["status"]?["nodeInfo"]?.located("kubeletVersion")
    system = object["status"]?["nodeInfo"]?.located("osImage")
    if object["spec"]?["unschedulable"]?.bool() == true { outage = .cordoned }
    for condition in object["status"]?["conditions"]?.children ?? [] {
      guard condition["status"]?.text != "True" else {
        read(passed: condition["type"]?.text)
        let pressure = condition.located("type").flatMap {
          NodePressure(machine: name.value, condition: $0)
        }
        if let pressure { pressures.append(pressure) }
        continue
      }
      read(
        failed: condition["type"]?.text, reason: condition["reason"]?.text,
        since: condition["lastTransitionTime"]?.text)
    }
  }

  /// Records a condition that is true.
  mutating func read(passed condition: String?) {
    if condition == "Ready" { isReady = true }
    if condition == "EtcdIsVoter" { isVoter = true }
  }

  /// Records a condition that is not true: `Ready`, or the `EtcdIsVoter` condition of k3s and RKE2
  /// (k3s pkg/etcd/etcd.go).
  mutating func read(failed condition: String?, reason: String?, since: String?) {
    switch condition {
    case "Ready":
      outage = .notReady(since: since)
      if reason == "KubeletNotReady" { isLeaving = true }
    case "EtcdIsVoter":
      switch reason {
      case "MemberIsLearner", "", nil: isLearner = true
      case "NotAMember": (hasLeftEtcd, etcdRole) = (etcdRole != nil, nil)
      default: isMemberUnresponsive = true
      }
    default: break
    }
  }
}
