internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// A control-plane pod, such as `etcd-m1`, from a table row or a Pod object.
struct ComponentPod {
  let component: Component
  /// The name of the node that runs the pod.
  let machine: Located<String>
  /// The pod's IP, which is the node's because the pod uses the host network.
  private var address: Located<String>?
  private(set) var isRunning: Bool
  /// Whether the input includes the pod's status. A cleaned-up dump does not.
  private(set) var hasStatus = true
  /// The secondary etcd cluster that the pod belongs to, such as kOps's `events`.
  private(set) var secondaryEtcd: String?

  /// Returns `nil` if the row is not a control-plane pod.
  init?(_ row: TextTable.Row) {
    // `kubeadm upgrade plan` lists the components of each node, without pod names or statuses.
    if let component = row["COMPONENT"].flatMap({ Component(rawValue: $0.value) }),
      let node = row["NODE"]
    {
      self.component = component
      machine = node
      isRunning = true  // Without a status, no outage is reported.
      hasStatus = false
      return
    }

    // A static pod is named `<component>-<node>`, as in `kube-apiserver-m1`.
    guard let podName = Self.podName(in: row), let nameParts = Self.parsePodName(podName.value),
      Self.isStaticPod(row, onNode: nameParts.node)
    else { return nil }

    component = nameParts.component
    secondaryEtcd = nameParts.secondaryEtcd
    machine = row["NODE"] ?? Located(nameParts.node, podName.span)
    if let ip = row["IP"], IPAddress.parse(ip.value) != nil { address = ip }
    hasStatus = ["READY", "STATUS", "STATE"].contains { row[$0] != nil }
    isRunning = Self.isRunning(row)
  }

  /// Returns the pod's name from the column of `crictl ps`, `docker ps` or `kubectl get`.
  private static func podName(in row: TextTable.Row) -> Located<String>? {
    let name = row["POD"] ?? row["NAMES"].flatMap(podName(ofContainer:)) ?? row["NAME"]
    return name?.map { $0.hasPrefix("pod/") ? String($0.dropFirst("pod/".count)) : $0 }
  }

  /// Parses Docker's `k8s_<container>_<pod>_<namespace>_…`. The sandbox container, `POD`, is skipped.
  private static func podName(ofContainer name: Located<String>) -> Located<String>? {
    let parts = name.value.split(separator: "_")
    guard parts.count > 3, parts[0] == "k8s", parts[1] != "POD" else { return nil }
    return Located(String(parts[2]), name.span)
  }

  /// Returns whether the namespace and the node, where listed, fit a static pod. Jobs, exporters and
  /// applications' own etcd pods can have similar names.
  private static func isStaticPod(_ row: TextTable.Row, onNode node: String) -> Bool {
    let namespace = row["NAMESPACE"]?.value ?? "kube-system"
    guard namespace == "kube-system" || namespace.hasPrefix("openshift-") else { return false }

    guard let listedNode = row["NODE"] else { return true }
    return HostTable([node]).contains(listedNode.value)
  }

  /// Returns whether the pod is up with all its containers ready. A missing column counts as healthy.
  private static func isRunning(_ row: TextTable.Row) -> Bool {
    let readyAndTotal = (row["READY"]?.value ?? "1/1").split(separator: "/")
    guard readyAndTotal.first == readyAndTotal.last else { return false }

    let status = (row["STATUS"] ?? row["STATE"])?.value ?? "Running"
    return ["Running", "Ready"].contains(status) || status.hasPrefix("Up ")
  }

  /// Reads a static pod from its mirror Pod object.
  init?(_ object: DataNode) {
    guard object["kind"]?.text == "Pod", let podName = object["metadata"]?["name"]?.text,
      let machine = object["spec"]?.located("nodeName"), let status = object["status"],
      let nameParts = Self.parsePodName(podName), nameParts.node == machine.value
    else { return nil }
    component = nameParts.component
    secondaryEtcd = nameParts.secondaryEtcd
    self.machine = machine
    let ready = status["conditions"]?.children.first { $0["type"]?.text == "Ready" }
    hasStatus = ready != nil || status["phase"] != nil
    isRunning =
      (ready?["status"]?.text ?? "True") == "True"
      && (status["phase"]?.text ?? "Running") == "Running"
  }

  /// The parts of a static pod's name, such as `kube-apiserver-m1`.
  private struct NameParts {
    let component: Component
    let node: String
    var secondaryEtcd: String?
  }

  /// Splits a static pod's name into component and node name.
  private static func parsePodName(_ name: String) -> NameParts? {
    // kOps names its etcd pods `etcd-manager-<cluster>-<node>`, and has other clusters besides `main`.
    for secondaryEtcd in ["events", "leases"] where name.hasPrefix("etcd-manager-\(secondaryEtcd)-")
    {
      let node = String(name.dropFirst("etcd-manager-\(secondaryEtcd)-".count))
      return NameParts(component: .etcd, node: node, secondaryEtcd: secondaryEtcd)
    }

    let prefixes: [(text: String, component: Component)] =
      [("etcd-manager-main-", .etcd)] + Component.allCases.map { ($0.program + "-", $0) }
    guard let prefix = prefixes.first(where: { name.hasPrefix($0.text) }) else { return nil }

    let node = String(name.dropFirst(prefix.text.count))
    // In kOps's other `etcd-manager-*` pods and OpenShift's `etcd-guard-*`, the rest is not a node name.
    let isOtherPod = ["manager-", "guard-"].contains(where: node.hasPrefix)
    return node.isEmpty || isOtherPod ? nil : NameParts(component: prefix.component, node: node)
  }

  /// The outage, if the pod is not running.
  var outage: Outage? {
    let cause = secondaryEtcd.map(Outage.Cause.silentStore) ?? .silent
    var outage = Outage(component.failureClass, machine.value, cause, at: machine.span)
    outage.authority = .reported
    return isRunning ? nil : outage
  }

  /// Returns an outage for each scheduler or controller manager that a node lacks beside its API server. If no
  /// node has one, the list is filtered or the component has no static pod.
  static func missing(from all: [ComponentPod]) -> [Outage] {
    let pods = all.filter(\.hasStatus)
    return [Component.controllerManager, .scheduler].flatMap { component -> [Outage] in
      let machines = Set(all.filter { $0.component == component }.map(\.machine.value))
      return pods.filter {
        $0.component == .apiServer && !machines.isEmpty && !machines.contains($0.machine.value)
      }.map {
        var outage = Outage(
          component.failureClass, $0.machine.value, .missingPod, at: $0.machine.span)
        outage.authority = .reported
        return outage
      }
    }
  }

  /// The evidence that it is up; `nil` if it is not ready or has no status.
  var sighting: Sighting? {
    isRunning && hasStatus && secondaryEtcd == nil
      ? Sighting(component.failureClass, machine.value, .podReady) : nil
  }

  /// Whether it runs a member of the main etcd cluster.
  var isMember: Bool { component == .etcd && secondaryEtcd == nil }

  /// Whether the presumed node name may instead be a suffix that a controller generated.
  private var mayHaveGeneratedSuffix: Bool {
    let end = machine.value.split(separator: "-").last ?? ""
    return end.allSatisfy(\.isNumber)
      || end.count == 5 && end.allSatisfy("bcdfghjklmnpqrstvwxz2456789".contains)
  }

  /// Returns one pod per component and node. Drops exited containers that have a running
  /// replacement, and pods that are only named like control-plane pods.
  private static func latestPods(of all: [ComponentPod]) -> [ComponentPod] {
    let programs = Dictionary(grouping: all, by: \.machine.value)
      .mapValues { Set($0.map(\.component)).count }
    let hasColocatedComponents = programs.contains { $0.value > 1 }
    let found = all.filter { pod in
      !hasColocatedComponents || programs[pod.machine.value] != 1 || !pod.mayHaveGeneratedSuffix
    }
    func key(_ pod: ComponentPod) -> [String] {
      [pod.secondaryEtcd ?? pod.component.program, pod.machine.value]
    }
    let running = Set(found.filter(\.isRunning).map(key))
    return found.uniqued(by: key).map { first in
      var pod = first
      pod.isRunning = running.contains(key(pod))
      return pod
    }
  }

  /// Adds the pods' facts to the nodes' fragment, or creates a fragment from the pods' nodes.
  static func add(_ found: [ComponentPod], to part: ClusterFragment?) -> ClusterFragment? {
    let pods = latestPods(of: found)
    guard let first = pods.first else { return part }
    var result =
      part ?? ClusterFragment(format: .nodeDump, anchor: first.machine.span, isWhole: false)
    result.isLive = true
    if part == nil {
      for pod in pods where pod.component == .apiServer {
        result.nodes.append(NodeFact(name: pod.machine.value, span: pod.machine.span))
      }
    }
    for index in result.nodes.indices where result.nodes[index].addresses.isEmpty {
      result.nodes[index].address =
        pods.first { $0.machine.value == result.nodes[index].name }?.address
    }
    let members = pods.filter(\.isMember)
    let controlPlaneNodes = Set(result.nodes.map(\.name))
    // `crictl ps` shows only one of the control-plane nodes.
    let showsOneNode = controlPlaneNodes.count > 1 && Set(pods.map(\.machine.value)).count == 1
    let areStacked = members.allSatisfy { controlPlaneNodes.contains($0.machine.value) }
    // With `-o wide`, the pods alone identify all nodes, even one that has lost its API server.
    let areAll = controlPlaneNodes.isEmpty || part == nil && pods.contains { $0.address != nil }
    if result.members.isEmpty, !showsOneNode, let place = members.first?.machine.span,
      areAll || areStacked
    {
      result.etcdAnchor = place
      if !controlPlaneNodes.isEmpty, areStacked { result.topology = Located(.stacked, place) }
      result.members = members.map { pod in
        let url =
          controlPlaneNodes.isEmpty
          ? pod.address?.map { HostPort(host: $0, port: StandardPort.etcd).text } : nil
        return MemberFact(
          node: pod.machine, clients: [url?.map { "https://\($0)" }], at: pod.machine.span)
      }
    }
    result.stated.outages =
      (result.stated.outages ?? [])
      + pods.filter { areAll || controlPlaneNodes.contains($0.machine.value) }.compactMap(\.outage)
      + missing(from: pods)
    result.stated.presence.sightings += pods.compactMap(\.sighting)
    return result
  }
}

extension ClusterFragment {
  /// Records the VIP holders if only some control-plane nodes run a kube-vip static pod, because
  /// the VIP cannot move to the others. DaemonSet pods are named differently and may serve only
  /// Services.
  mutating func addVIPHolders(_ pods: [TextTable.Row]) {
    let holders = nodes.filter { node in
      pods.contains { $0["NAME"]?.value == "kube-vip-\(node.name)" }
    }
    guard let first = holders.first, holders.count < nodes.count else { return }
    balancers += holders.map { node in
      var balancer = LoadBalancerFact(.kubeVIP, "kube-vip-\(node.name)", at: node.span)
      balancer.node = Located(node.name, node.span)
      return balancer
    }
    stated.balancersStatedAt = first.span
  }
}
