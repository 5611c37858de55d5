import CommandTestSupport

/// Distributions that expose their control-plane state in different ways.
enum Distribution: CaseIterable {
  case kubeadm, k3s, talos, kops, openshift, k0s
}

extension RecordedCluster {
  /// Returns the cluster with the objects that `distribution` uses to expose machine state.
  func installed(by distribution: Distribution) -> RecordedCluster {
    var cluster = self
    cluster.hasPods = distribution == .kubeadm
    switch distribution {
    case .kubeadm: break
    case .k3s:
      cluster.version = "v1.33.1+k3s1"
      for (index, machine) in machines.enumerated() {
        cluster.machines[index].votes = machine.stopped.contains("etcd") ? "Unhealthy" : ""
      }
    case .talos:
      let server = ["/usr/local/bin/kube-apiserver", "--etcd-servers=https://127.0.0.1:2379"]
      cluster.further = [("tier=control-plane", pods("kube-apiserver", server))]
    case .kops:
      cluster.version = "v1.34.1"
      let manager = ["/bin/sh", "-c", "exec /etcd-manager --client-urls=https://__name__:4001"]
      let server = [
        "/usr/local/bin/kube-apiserver", "--etcd-servers=https://127.0.0.1:4001",
        "--etcd-servers-overrides=/events#https://127.0.0.1:4002",
      ]
      let all =
        pods("etcd-manager-main", manager, stoppedWith: "etcd")
        + pods("etcd-manager-events", manager) + pods("kube-apiserver", server)
      cluster.further = [("k8s-app in", all)]
    case .openshift:
      cluster.version = "v1.33.1 (openshift)"
      var list = object("ConfigMap", ["name": "etcd-endpoints"], [:], [:])
      list["data"] = Dictionary(
        uniqueKeysWithValues: machines.indices.map { ("a\($0)", "10.0.0.\($0 + 1)") })
      cluster.further = [
        ("configmap etcd-endpoints", [list]), ("k8s-app=etcd", pods("etcd", ["/bin/sh"])),
      ]
    case .k0s:
      cluster.version = "v1.33.1+k0s"
      let members = machines.enumerated().map { number, machine in
        let status: [String: Any] = [
          "peerAddress": "10.0.0.\(number + 1)", "memberID": "a\(number)",
          "conditions": [["type": "Joined", "status": "True"]],
        ]
        return object("EtcdMember", ["name": machine.name], [:], status)
      }
      cluster.further = [("etcdmembers.etcd.k0sproject.io", members)]
    }
    return cluster
  }

  /// Returns a pod for each machine. It is not ready if the machine has stopped `program` or the pod's name.
  private func pods(
    _ name: String, _ words: [String], stoppedWith program: String? = nil
  ) -> [[String: Any]] {
    machines.map { machine in
      let spec: [String: Any] = [
        "nodeName": machine.name, "containers": [["name": name, "command": words]],
      ]
      let ready = machine.stopped.contains(program ?? name) ? "False" : "True"
      let status: [String: Any] = [
        "phase": "Running", "conditions": [["type": "Ready", "status": ready]],
      ]
      return object("Pod", ["name": "\(name)-\(machine.name)"], spec, status)
    }
  }
}
