import Foundation

/// The files that every layout writes in the same way.
enum SampleFile {
  /// Returns a static pod manifest (kubeadm app/util/staticpod).
  static func manifest(_ command: [String]) -> String {
    """
    apiVersion: v1
    kind: Pod
    metadata:
      name: \(command[0])
      namespace: kube-system
    spec:
      containers:
      - command:
    \(command.map { "    - \($0)\n" }.joined())    name: \(command[0])
      hostNetwork: true

    """
  }

  /// Returns a kubeconfig with an embedded client certificate (kubeadm app/util/kubeconfig).
  static func kubeconfig(
    _ user: String, server: String, certificate: String = SampleCertificate.valid
  ) -> String {
    """
    apiVersion: v1
    clusters:
    - cluster:
        server: https://\(server)
      name: kubernetes
    kind: Config
    users:
    - name: \(user)
      user:
        client-certificate-data: \(Data(certificate.utf8).base64EncodedString())

    """
  }

  /// Returns an HAProxy config for backends at `10.0.0.N`, named `mN`.
  static func haproxy(_ backends: [String], check: String = "httpchk GET /readyz") -> String {
    """
    listen api
      bind :6443
      mode tcp
      timeout connect 2s
      timeout check 2s
      timeout client 4h
      timeout server 4h
      option \(check)
      default-server check check-ssl verify none inter 2s fall 3 on-marked-down shutdown-sessions
    \(backends.map { "  server \($0) 10.0.0.\($0.dropFirst()):6443\n" }.joined())
    """
  }

  /// Returns a keepalived config that gives up 10.0.0.100 when the proxy stops.
  static func keepalived(priority: Int, proxy: String = "haproxy") -> String {
    """
    vrrp_script proxy {
      script "/usr/bin/killall -0 \(proxy)"
      interval 2
    }
    vrrp_instance api {
      state BACKUP
      interface eth0
      virtual_router_id 51
      priority \(priority)
      authentication {
        auth_type PASS
        auth_pass Tr0ub4do
      }
      virtual_ipaddress {
        10.0.0.100
      }
      track_script {
        proxy
      }
    }

    """
  }
}
