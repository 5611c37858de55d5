import CommandTestSupport
import TestSupport

/// The files of a small deployed cluster, for tests that vary one thing about them.
enum DeployedFiles {
  static func inventory(group: String = "control_plane", etcd: String? = nil) -> String {
    let hosts = (1...3).map { "k\($0) ansible_host=172.16.4.\($0)\n" }.joined()
    return "[\(group)]\n\(hosts)" + (etcd ?? "[etcd:children]\n\(group)\n")
      + "[kube_node]\nn1 ansible_host=172.16.4.50\n"
  }

  static func kubeadm(
    endpoint: String = "172.16.4.100:6443", version: String = "v1.33.2", _ rest: String = ""
  ) -> String {
    """
    apiVersion: kubeadm.k8s.io/v1beta4
    kind: ClusterConfiguration
    kubernetesVersion: \(version)
    controlPlaneEndpoint: \(endpoint)
    \(rest)

    """
  }

  static func haproxy(bind: String = "*:6443", backend: String = "6443 check") -> String {
    """
    defaults
      mode tcp
      timeout connect 5s
      timeout client 4h
      timeout server 4h
    listen kube-apiserver
      bind \(bind)

    """ + (1...3).map { "  server k\($0) 172.16.4.\($0):\(backend)\n" }.joined()
  }

  /// Returns the configs of two machines that run a proxy and share the VIP.
  static func balancers(_ proxy: String) -> [String: String] {
    var files: [String: String] = [:]
    for number in 1...2 {
      files["lb\(number)/haproxy.cfg"] = proxy
      files["lb\(number)/keepalived.conf"] = """
        vrrp_instance kube {
          interface eth0
          virtual_router_id 7
          priority 10\(number)
          virtual_ipaddress {
            172.16.4.100
          }
        }

        """
    }
    return files
  }

  /// Runs a command in a directory with these files.
  static func run(_ arguments: [String] = ["check"], on files: [String: String]...) throws
    -> Haplan.Result
  {
    let directory = try TemporaryDirectory()
    for (path, text) in files.joined() { try directory.write("site/\(path)", text) }
    return try Haplan.run(arguments + ["."], env: ["COLUMNS": "400"], cwd: directory.file("site"))
  }
}
