import CheckPipeline
import Reports
import Rules
import Syntax

/// An Ansible repository with three control-plane nodes behind two HAProxy and keepalived machines.
struct AnsibleRepository {
  static let keepalived = "roles/edge/templates/keepalived.conf.j2"
  static let haproxy = "roles/edge/templates/haproxy.cfg.j2"
  static let kubeadm = "roles/node/templates/kubeadm.yaml.j2"

  var files = [
    "hosts.ini": """
    [k8s_masters]
    elm1 ansible_host=10.8.0.11
    elm2 ansible_host=10.8.0.12
    elm3 ansible_host=10.8.0.13
    [edge]
    edge1 ansible_host=10.8.0.21 rank=120
    edge2 ansible_host=10.8.0.22 rank=100

    """,
    "group_vars/all.yml": "vip: 10.8.0.10\nendpoint: \"{{ vip }}:6443\"\n",
    "playbooks/m.yml": "- hosts: edge\n  roles: [edge]\n- hosts: k8s_masters\n  roles: [node]\n",
    "roles/node/tasks/main.yml": "- template: {src: kubeadm.yaml.j2, dest: /etc/kubeadm.yaml}\n",
    kubeadm: """
    apiVersion: kubeadm.k8s.io/v1beta4
    kind: ClusterConfiguration
    controlPlaneEndpoint: "{{ endpoint }}"

    """,
    "roles/edge/defaults/main.yml": "penalty: -30\nidle: 4h\n",
    "roles/edge/tasks/main.yml": """
    - template: {src: keepalived.conf.j2, dest: /etc/keepalived/keepalived.conf}
    - template: {src: haproxy.cfg.j2, dest: /etc/haproxy/haproxy.cfg}

    """,
    keepalived: """
    {{ ansible_managed | comment }}
    vrrp_script proxy {
      script "/usr/bin/pidof haproxy"
      weight {{ penalty }}
    }
    vrrp_instance API {
      interface {{ ansible_default_ipv4.interface }}
      virtual_router_id 7
      priority {{ rank }}
      virtual_ipaddress {
        {{ vip }}
      }
      track_script {
        proxy
      }
    }

    """,
    haproxy: """
    defaults
      mode tcp
      timeout connect 5s
      timeout client {{ idle }}
      timeout server {{ idle }}
    listen api
      bind *:6443
      option httpchk GET /readyz
      default-server check check-ssl verify none inter 2s fall 2 on-marked-down shutdown-sessions
    {% for host in groups['k8s_masters'] %}
      server {{ host }} {{ hostvars[host].ansible_host }}:6443
    {% endfor %}

    """,
  ]

  /// Returns the repository with some text in one file replaced.
  func replacing(_ old: String, with new: String, in path: String) -> AnsibleRepository {
    precondition(files[path]?.contains(old) == true, "\(path) lacks \(old)")
    return adding(path, files[path]?.replacing(old, with: new) ?? "")
  }

  func adding(_ path: String, _ text: String) -> AnsibleRepository {
    var other = self
    other.files[path] = text
    return other
  }

  /// The summary of the first cluster, and each finding as `severity rule file:line`.
  func check() throws -> (summary: Summary?, findings: [String]) {
    let (_, reading, report) = try CheckedDirectory.check(files.map { ($0.key, $0.value) })
    let findings = report.findings.map { finding in
      let file = reading.file(finding.span.file)
      let line = LineMap(file?.bytes ?? []).position(of: Int(finding.span.start)).line
      return "\(finding.severity.rawValue) \(finding.rule) \(file?.name ?? ""):\(line)"
    }
    return (
      report.clusters.first?.summary, findings + report.problems.problems.map(\.problem.message)
    )
  }
}
