/// The output of the `--ssh` script on the machines of a simulated cluster.
extension SimulatedCluster {
  /// The machines that answer. One worker stands for the others, which have the same files.
  var reachableHosts: [String] {
    (nodes + workers.filter { $0.secondsOff == nil }.prefix(1)).filter { $0.secondsOff == nil }
      .map(\.name) + balancers.map(\.name)
  }

  func report(ofHost name: String) -> String {
    var lines = ["#haplan host \(name)"]
    var files: [(path: String, text: String)] = []
    if let index = nodes.firstIndex(where: { $0.name == name }) {
      files = self.files(ofNode: index)
      if let rank = vipNodes.firstIndex(of: index) {
        let config = SampleFile.keepalived(priority: 110 - 10 * rank).replacing(
          "/usr/bin/killall -0 haproxy", with: "/usr/bin/curl -skf https://127.0.0.1:6443/readyz")
        files.append(("/etc/keepalived/keepalived.conf", config))
        lines.append("#haplan running keepalived")
        if vipNodes.first(where: { isServing($0) }) == index {
          lines.append("#haplan address 10.0.0.100")
        }
      }
    } else if let index = balancers.firstIndex(where: { $0.name == name }) {
      // k3s rejects anonymous requests, so its load balancers can only check the connection.
      let check = layout == .k3s ? "tcp-check" : "httpchk GET /readyz"
      files = [
        ("/etc/haproxy/haproxy.cfg", SampleFile.haproxy(backends, check: check)),
        ("/etc/keepalived/keepalived.conf", SampleFile.keepalived(priority: 110 - 10 * index)),
      ]
      // A machine that runs neither program was reinstalled.
      if balancers[index].stopped.count == 2 { files = [] }
      lines += ["haproxy", "keepalived"].map {
        "#haplan \(balancers[index].stopped.contains($0) ? "stopped" : "running") \($0)"
      }
      lines.append("#haplan address 10.0.0.\(index + 101)")
      if holder()?.name == name { lines.append("#haplan address 10.0.0.100") }
    } else if layout != .k3s {
      let server = (workerTarget.map(address(ofNode:)) ?? "10.0.0.100") + ":6443"
      files = [
        ("/etc/kubernetes/kubelet.conf", SampleFile.kubeconfig("default-auth", server: server))
      ]
    }
    for (path, text) in files {
      lines += ["#haplan file \(path)"] + text.split(separator: "\n").map { "|\($0)" }
    }
    return (lines + ["#haplan end\n"]).joined(separator: "\n")
  }

  private func files(ofNode index: Int) -> [(path: String, text: String)] {
    var files: [(path: String, text: String)] = []
    if layout != .external, members[index] == .up {
      let list = members.indices.map {
        "5d1c0b7e44a2f90\($0), started, \(nodes[$0].name), \(url(ofMember: $0, port: 2380)), "
          + "\(url(ofMember: $0)), false\n"
      }
      files = [
        ("/etcdctl/member-list", list.joined()), ("/etcdctl/endpoint-status", endpointStatus),
      ]
    }
    guard layout != .k3s else {
      let start = index == 0 ? "cluster-init: true" : "server: https://10.0.0.100:6443"
      return files + [("/etc/rancher/k3s/config.yaml", "\(start)\ntls-san: [10.0.0.100]\n")]
    }
    let server = address(ofNode: controllerTarget ?? index) + ":6443"
    let client = expiredControllers.contains(index) ? SampleCertificate.expired : nil
    files += commands(onNode: index).map {
      ("/etc/kubernetes/manifests/\($0[0]).yaml", SampleFile.manifest($0))
    }
    return files + [
      ("/etc/kubernetes/scheduler.conf", SampleFile.kubeconfig("scheduler", server: server)),
      (
        "/etc/kubernetes/controller-manager.conf",
        SampleFile.kubeconfig(
          "controller-manager", server: server, certificate: client ?? SampleCertificate.valid)
      ),
      (
        "/etc/kubernetes/pki/apiserver.crt",
        uncertified.contains(index) ? SampleCertificate.nameless : SampleCertificate.valid
      ),
    ]
  }
}
