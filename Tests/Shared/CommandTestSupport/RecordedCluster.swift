package import Foundation
package import TestSupport

/// A fake running cluster, served by a kubectl stub. Requests can be forbidden or can hang. No test
/// contacts a real cluster.
package struct RecordedCluster {
  /// One control-plane machine.
  package struct Machine {
    package var name: String
    var zone: String?
    package var isReady = true
    package var isCordoned = false
    /// Whether the node's etcd member votes, as k3s and RKE2 report it.
    package var votes: String?
    /// The components whose pods are not ready.
    package var stopped: Set<String> = []
    /// Seconds since its API server last renewed its lease; `nil` if it keeps renewing.
    package var silence: Int?
    /// Seconds by which its clock is behind.
    package var skew = 0
    package var isInService = true
  }

  package var machines: [Machine]
  var workers = ["w1"]
  /// The kubelet version.
  package var version = "v1.33.1"
  /// Whether there are static pods, as with kubeadm. k3s has none and reports etcd on the Node.
  package var hasPods = true
  /// Whether API servers list every etcd member instead of the local one.
  package var listsAllMembers = false
  /// Whether the EndpointSlice of the `kubernetes` Service lists the API servers.
  package var hasEndpoints = true
  /// The resource kinds that RBAC forbids reading.
  package var refused: Set<String> = []
  /// Shell commands that replace the response, by resource kind.
  package var broken: [String: String] = [:]
  /// Distribution-specific responses, matched by words in the request.
  package var further: [(words: String, objects: [[String: Any]])] = []

  /// The time of the newest lease. It is in the future, so that a slow test never sees old leases.
  package var start = Date() + 3600

  package init(_ count: Int) {
    machines = (1...count).map { Machine(name: "m\($0)", zone: "z\($0)") }
  }

  /// Writes the objects and the kubectl stub to `directory`, and returns the environment for a run.
  package func install(in directory: TemporaryDirectory) throws -> [String: String] {
    let nodes = machines.enumerated().map { node($1, number: $0 + 1) }
    try directory.write("objects/nodes", list(nodes))
    for worker in workers {
      let address = ["type": "InternalIP", "address": "10.0.1.1"]
      let status: [String: Any] = ["addresses": [address], "nodeInfo": [String: String]()]
      try directory.write(
        "objects/node-\(worker)", text(object("Node", ["name": worker], [:], status)))
    }
    for (number, machine) in machines.enumerated() {
      try directory.write("objects/node-\(machine.name)", text(node(machine, number: number + 1)))
    }
    if hasPods {
      try directory.write(
        "objects/pods",
        list(machines.indices.flatMap { [pod("etcd", $0), pod("kube-apiserver", $0)] }))
    }
    try directory.write("objects/leases", list(machines.map(lease)))
    try directory.write("objects/endpoints", list(hasEndpoints ? [endpoints] : []))
    var others = broken.map { "*'get \($0.key)'*) \($0.value) ;;\n" }.joined()
    for (number, answer) in further.enumerated() {
      try directory.write("objects/further-\(number)", list(answer.objects))
      others += "*'\(answer.words)'*) cat further-\(number) ;;\n"
    }
    let words = refused.sorted().map { "*'get \($0)'*" }.joined(separator: "|")
    let refusal =
      words.isEmpty
      ? "" : "\(words)) echo \"Error from server (Forbidden): not allowed\" >&2; exit 1 ;;\n"
    try directory.write(
      "bin/kubectl",
      """
      #!/bin/sh
      echo "$*" >>"\(directory.url.path)/asked"
      cd "\(directory.url.path)/objects"
      case "$*" in
      *current-context*) echo prod; exit ;;
      \(refusal)\(others)*'etcd,!node-role'*|*'tier!=control-plane'*) cat none ;;
      *'get nodes'*) cat nodes ;;
      *'get pods'*) cat pods 2>/dev/null || cat none ;;
      *'get node '*) name="${*#*get node }"; cat "node-${name%% *}" 2>/dev/null ;;
      *'get configmap'*) ;;
      *'get leases'*) sed "s/NANOSECONDS/$(date +%N)/g" leases ;;
      *'get endpointslices'*) cat endpoints ;;
      *) cat none ;;
      esac
      exit 0

      """)
    try directory.write("objects/none", list([]))
    try FileManager.default.setAttributes(
      [.posixPermissions: 0o755], ofItemAtPath: directory.file("bin/kubectl").path)
    return ["PATH": "\(directory.url.path)/bin:/usr/bin:/bin", "HAPLAN_SETTLE_SECONDS": "0"]
  }

  private func node(_ machine: Machine, number: Int) -> [String: Any] {
    var labels = ["node-role.kubernetes.io/control-plane": ""]
    if let zone = machine.zone { labels["topology.kubernetes.io/zone"] = zone }
    var conditions = [["type": "Ready", "status": machine.isReady ? "True" : "Unknown"]]
    if let votes = machine.votes {
      labels["node-role.kubernetes.io/etcd"] = "true"
      conditions.append(
        ["type": "EtcdIsVoter", "status": votes.isEmpty ? "True" : "False", "reason": votes])
    }
    let metadata: [String: Any] = ["name": machine.name, "labels": labels]
    let spec: [String: Any] = machine.isCordoned ? ["unschedulable": true] : [:]
    let address = ["type": "InternalIP", "address": "10.0.0.\(number)"]
    let status: [String: Any] = [
      "addresses": [address], "conditions": conditions, "nodeInfo": ["kubeletVersion": version],
    ]
    return object("Node", metadata, spec, status)
  }

  private func lease(_ machine: Machine) -> [String: Any] {
    let labels = [
      "apiserver.kubernetes.io/identity": "kube-apiserver", "kubernetes.io/hostname": machine.name,
    ]
    // The stub fills in the fractional seconds on each request, which is enough to simulate a
    // renewal.
    let age = TimeInterval((machine.silence ?? 0) + machine.skew)
    let second = ISO8601DateFormatter().string(from: start - age).dropLast()
    let time = "\(second).\(machine.silence == nil ? "NANOSECONDS" : "000000")Z"
    return object(
      "Lease", ["name": "apiserver-\(machine.name)", "labels": labels], ["renewTime": time], [:])
  }

  private var endpoints: [String: Any] {
    let metadata: [String: Any] = [
      "name": "kubernetes", "labels": ["kubernetes.io/service-name": "kubernetes"],
    ]
    var slice = object("EndpointSlice", metadata, [:], [:])
    slice["endpoints"] = machines.indices.filter { machines[$0].isInService }.map {
      ["addresses": ["10.0.0.\($0 + 1)"]]
    }
    return slice
  }

  /// Runs haplan against this cluster.
  package func run(_ words: String...) throws -> Haplan.Result {
    let directory = try TemporaryDirectory()
    return try Haplan.run(
      words, env: install(in: directory).merging(["COLUMNS": "400"]) { $1 }, cwd: directory.url)
  }

  package func object(
    _ kind: String, _ metadata: [String: Any], _ spec: [String: Any], _ status: [String: Any]
  ) -> [String: Any] {
    [
      "apiVersion": "v1", "kind": kind, "metadata": metadata, "spec": spec, "status": status,
    ]
  }

  /// Returns a kubeadm static pod. Its member list has only the members that had joined by then.
  private func pod(_ component: String, _ index: Int) -> [String: Any] {
    let name = machines[index].name
    let members = machines.prefix(index + 1).enumerated().map { number, machine in
      "\(machine.name)=https://10.0.0.\(number + 1):2380"
    }
    let hosts = listsAllMembers ? machines.indices.map { "10.0.0.\($0 + 1)" } : ["127.0.0.1"]
    let servers = hosts.map { "https://\($0):2379" }.joined(separator: ",")
    let flags =
      component == "etcd"
      ? [
        "--name=\(name)", "--initial-cluster=\(members.joined(separator: ","))",
        "--initial-cluster-state=\(index == 0 ? "new" : "existing")",
        "--advertise-client-urls=https://10.0.0.\(index + 1):2379",
      ] : ["--advertise-address=10.0.0.\(index + 1)", "--etcd-servers=\(servers)"]
    let container: [String: Any] = ["name": component, "command": [component] + flags]
    let spec: [String: Any] = ["nodeName": name, "containers": [container]]
    let isReady = !machines[index].stopped.contains(component)
    let status: [String: Any] = [
      "phase": "Running", "conditions": [["type": "Ready", "status": isReady ? "True" : "False"]],
    ]
    return object(
      "Pod", ["name": "\(component)-\(name)", "namespace": "kube-system"], spec, status)
  }

  private func list(_ items: [[String: Any]]) throws -> String {
    items.isEmpty
      ? "{\n    \"apiVersion\": \"v1\",\n    \"items\": [],\n    \"kind\": \"List\"\n}\n"
      : try text(["apiVersion": "v1", "kind": "List", "items": items])
  }

  private func text(_ object: [String: Any]) throws -> String {
    let data = try JSONSerialization.data(withJSONObject: object, options: [.sortedKeys])
    return String(decoding: data, as: UTF8.self) + "\n"
  }
}
