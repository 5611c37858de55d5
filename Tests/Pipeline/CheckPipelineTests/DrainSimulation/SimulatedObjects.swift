/// A Kubernetes object as the simulated API server stores it.
struct SimulatedObject {
  let resource: String
  var namespace: String?
  let name: String
  var labels: [String: String] = [:]
  /// The kind and the fields besides `metadata`, as JSON with single quotes.
  var body: String

  var json: String {
    let pairs = labels.sorted { $0.key < $1.key }.map { "'\($0)': '\($1)'" }.joined(separator: ", ")
    let place = namespace.map { "'namespace': '\($0)', " } ?? ""
    return "{\(body), 'metadata': {\(place)'name': '\(name)', 'labels': {\(pairs)}}}"
  }
}

extension SimulatedObject {
  /// Returns the mirror pod of a static pod.
  static func pod(_ command: [String], on node: String, isReady: Bool = true) -> SimulatedObject {
    SimulatedObject(
      resource: "pods", namespace: "kube-system", name: "\(command[0])-\(node)",
      labels: ["tier": "control-plane", "component": command[0]],
      body: """
        'apiVersion': 'v1', 'kind': 'Pod', 'spec': {'nodeName': '\(node)', 'containers': \
        [{'name': '\(command[0])', 'command': ['\(command.joined(separator: "', '"))']}]}, \
        'status': {'phase': 'Running', \
        'conditions': [{'type': 'Ready', 'status': '\(isReady ? "True" : "False")'}]}
        """)
  }
}

/// The views of a simulated cluster that kubectl and etcdctl give.
extension SimulatedCluster {
  func address(ofNode index: Int) -> String { "10.0.0.\(index + 1)" }

  func url(ofMember index: Int, port: Int = 2379) -> String {
    "https://10.\([.secondNetwork, .external].contains(layout) ? 1 : 0).0.\(index + 1):\(port)"
  }

  /// The output of `etcdctl endpoint status --cluster`, with its errors.
  var endpointStatus: String {
    let leader = members.indices.first { members[$0] == .up && isPowered(member: $0) }
    return members.indices.map { index in
      guard isPowered(member: index), [.up, .lagging].contains(members[index]) else {
        return
          "Failed to get the status of endpoint \(url(ofMember: index)) (context deadline exceeded)\n"
      }
      let applied = members[index] == .lagging ? 21000 : 90000
      return
        "\(url(ofMember: index)), 5d1c0b7e44a2f90\(index), 3.5.21, 48 MB, \(index == leader), false, "
        + "7, \(applied), \(applied), \(isFull ? "memberID:1 alarm:NOSPACE" : "")\n"
    }.joined()
  }

  /// The objects that do not change during a question.
  var objects: [SimulatedObject] {
    nodeObjects + (layout == .k3s ? [] : pods + [kubeadmConfig]) + [apiEndpoints] + webhookObjects
  }

  /// Returns the leases of the API servers and nodes at this many seconds after the question.
  func leases(at seconds: Int) -> [SimulatedObject] {
    let acceptsWrites = !isFull && webhooks.allSatisfy { !$0.blocksLeases || isUp($0) }
    func body(_ index: Int, _ machine: Machine, renews: Bool) -> String {
      let last =
        renews && acceptsWrites
        ? (seconds + 3 * index) / 10 * 10 - 3 * index : -(machine.secondsOff ?? 9)
      let (minute, second) = (last + 1200).quotientAndRemainder(dividingBy: 60)
      return "'apiVersion': 'coordination.k8s.io/v1', 'kind': 'Lease', 'spec': {'renewTime': "
        + "'2026-03-01T10:\(minute):\(second < 10 ? "0" : "")\(second).000000Z'}"
    }
    let identities = nodes.enumerated().map { index, node in
      SimulatedObject(
        resource: "leases", namespace: "kube-system", name: "apiserver-\(index)",
        labels: [
          "apiserver.kubernetes.io/identity": "kube-apiserver", "kubernetes.io/hostname": node.name,
        ], body: body(index, node, renews: isServing(index)))
    }
    return identities
      + machines.enumerated().map { index, machine in
        SimulatedObject(
          resource: "leases", namespace: "kube-node-lease", name: machine.name,
          body: body(index, machine, renews: machine.secondsOff ?? machine.secondsSilent == nil))
      }
  }

  private func isReady(_ machine: Machine) -> Bool {
    machine.secondsOff ?? machine.secondsSilent ?? 0 < 50
  }

  private var nodeObjects: [SimulatedObject] {
    machines.enumerated().map { index, machine in
      let roles = index >= nodes.count ? [] : ["control-plane"] + (layout == .k3s ? ["etcd"] : [])
      let voter = roles.contains("etcd") ? ", {'type': 'EtcdIsVoter', 'status': 'True'}" : ""
      return SimulatedObject(
        resource: "nodes", name: machine.name,
        labels: Dictionary(
          uniqueKeysWithValues: roles.map { ("node-role.kubernetes.io/\($0)", "true") }),
        body: """
          'apiVersion': 'v1', 'kind': 'Node', 'spec': {'unschedulable': \(machine.isCordoned)}, \
          'status': {'addresses': [{'type': 'InternalIP', 'address': '\(address(ofNode: index))'}], \
          'nodeInfo': {'kubeletVersion': 'v1.33.4\(layout == .k3s ? "+k3s1" : "")'}, 'conditions': \
          [{'type': 'Ready', 'status': '\(isReady(machine) ? "True" : "Unknown")'}\(voter)]}
          """)
    }
  }

  /// Returns the command line of each static pod on a node.
  func commands(onNode index: Int) -> [[String]] {
    let urls =
      usesLocalMember ? ["https://127.0.0.1:2379"] : members.indices.map { url(ofMember: $0) }
    let others = [
      [
        "kube-apiserver", "--etcd-servers=\(urls.joined(separator: ","))",
        "--tls-cert-file=/etc/kubernetes/pki/apiserver.crt",
        "--tls-private-key-file=/etc/kubernetes/pki/apiserver.key",
      ],
      ["kube-scheduler", "--kubeconfig=/etc/kubernetes/scheduler.conf"],
      ["kube-controller-manager", "--kubeconfig=/etc/kubernetes/controller-manager.conf"],
    ].filter {
      $0[0] == "kube-apiserver" || !lacksManifests || !nodes[index].crashed.contains($0[0])
    }
    guard [.localMembers, .allMembersListed].contains(layout) else { return others }
    // kubeadm lists the members that existed when the node joined.
    var peers = (0...index).map { "\(nodes[$0].name)=\(url(ofMember: $0, port: 2380))" }
    if hasFormerMember { peers.append("old=https://10.0.0.50:2380") }
    let etcd = [
      "etcd", "--name=\(nodes[index].name)", "--advertise-client-urls=\(url(ofMember: index))",
      "--initial-cluster=\(peers.joined(separator: ","))",
    ]
    return others + [etcd + (peers.count > 1 ? ["--initial-cluster-state=existing"] : [])]
  }

  private var pods: [SimulatedObject] {
    nodes.enumerated().flatMap { index, node in
      commands(onNode: index).map { command in
        let passesProbe =
          switch command[0] {
          case "kube-apiserver": isServing(index)
          // The pod of a frozen member stays Ready for most of a minute.
          case "etcd": members[index] != .crashed
          default: !node.crashed.contains(command[0])
          }
        // A silent kubelet reports nothing, so its pods stay Ready until the node is not.
        let isSilent = node.secondsOff ?? node.secondsSilent != nil
        return .pod(command, on: node.name, isReady: isSilent ? isReady(node) : passesProbe)
      }
    }
  }

  /// kubeadm calls etcd external whenever it does not run it, on whichever machines.
  private var kubeadmConfig: SimulatedObject {
    let urls = members.indices.map { url(ofMember: $0) }.joined(separator: ", ")
    let isLocal = [.localMembers, .allMembersListed].contains(layout)
    return SimulatedObject(
      resource: "configmaps", namespace: "kube-system", name: "kubeadm-config",
      body: """
        'apiVersion': 'v1', 'kind': 'ConfigMap', 'data': {'ClusterConfiguration': \
        'apiVersion: kubeadm.k8s.io/v1beta4\\nkind: ClusterConfiguration\\n\
        controlPlaneEndpoint: 10.0.0.100:6443\\n\
        \(isLocal ? "" : "etcd: {external: {endpoints: [\(urls)]}}\\n")'}
        """)
  }

  private func slice(_ service: String, in namespace: String, _ endpoints: [String])
    -> SimulatedObject
  {
    SimulatedObject(
      resource: "endpointslices", namespace: namespace, name: service,
      labels: ["kubernetes.io/service-name": service],
      body: "'apiVersion': 'discovery.k8s.io/v1', 'kind': 'EndpointSlice', "
        + "'endpoints': [\(endpoints.joined(separator: ", "))]")
  }

  private var apiEndpoints: SimulatedObject {
    let listed = nodes.indices.filter { isServing($0) || nodes[$0].secondsOff ?? .max < 15 }
    return slice(
      "kubernetes", in: "default", listed.map { "{'addresses': ['\(address(ofNode: $0))']}" })
  }

  private var webhookObjects: [SimulatedObject] {
    let namespaces = ["default", "kube-system", "kube-node-lease"] + webhooks.map(\.name)
    return namespaces.map { name in
      SimulatedObject(
        resource: "namespaces", name: name,
        labels: [
          "kubernetes.io/metadata.name": name, "tier": name == "default" ? "apps" : "system",
        ],
        body: "'apiVersion': 'v1', 'kind': 'Namespace'")
    }
      + webhooks.flatMap { webhook in
        let endpoints = machines.filter { webhook.hosts.contains($0.name) }.map {
          "{'nodeName': '\($0.name)', 'conditions': {'ready': \(isReady($0))}}"
        }
        return [configuration(of: webhook)]
          + (webhook.hasService ? [slice(webhook.name, in: webhook.name, endpoints)] : [])
      }
  }

  private func configuration(of webhook: Webhook) -> SimulatedObject {
    let (group, resource) =
      switch webhook.scope {
      case .everything: ("*", "*")
      case .pods, .otherPods: ("", "pods")
      case .ownResources: ("example.com", "*")
      }
    var terms = webhook.scope == .otherPods ? [("kubernetes.io/metadata.name", webhook.name)] : []
    var scope = "*"
    var filter = ""
    switch webhook.filter {
    case .none: break
    case .optOutLabel:
      filter =
        "'objectSelector': {'matchExpressions': [{'key': 'skip', 'operator': 'DoesNotExist'}]},"
    case .optInLabel: filter = "'objectSelector': {'matchLabels': {'inject': 'yes'}},"
    case .trueCondition: filter = "'matchConditions': [{'name': 'a', 'expression': '1 < 2'}],"
    case .falseCondition: filter = "'matchConditions': [{'name': 'a', 'expression': '2 < 1'}],"
    case .exemptNamespaces: (terms, scope) = (terms + [("tier", "system")], "Namespaced")
    }
    let selector = terms.map { "{'key': '\($0)', 'operator': 'NotIn', 'values': ['\($1)']}" }
    return SimulatedObject(
      resource: "validatingwebhookconfigurations", name: webhook.name,
      body: """
        'apiVersion': 'admissionregistration.k8s.io/v1', 'kind': 'ValidatingWebhookConfiguration', \
        'webhooks': [{'name': '\(webhook.name).example.com', \(filter) 'timeoutSeconds': 3, \
        'failurePolicy': '\(webhook.failsClosed ? "Fail" : "Ignore")', \
        'clientConfig': {'service': {'namespace': '\(webhook.name)', 'name': '\(webhook.name)'}}, \
        'namespaceSelector': {'matchExpressions': [\(selector.joined(separator: ", "))]}, \
        'rules': [{'apiGroups': ['\(group)'], 'apiVersions': ['*'], 'operations': ['CREATE', 'UPDATE'], \
        'resources': ['\(resource)'], 'scope': '\(scope)'}]}]
        """)
  }
}
