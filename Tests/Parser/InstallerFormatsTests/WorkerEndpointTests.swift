import FormatTestSupport
import Testing

/// Tests the API endpoints that installers configure for kubelets and clients.
@Suite struct WorkerEndpointTests {
  @Test(arguments: WorkerEndpointTests.cases)
  func `facts are read with their source locations`(_ example: ReadingCase) {
    let lines = Rendering(example.input).lines
    for line in example.expected { #expect(lines.contains(line), "\(lines)") }
    for prefix in example.forbidden {
      #expect(!lines.contains { $0.hasPrefix(prefix) }, "\(lines)")
    }
  }

  static let cases = [
    ReadingCase(
      title:
        "k0sctl: a host marked for reset is skipped, and workers depend on the first remaining one",
      input: """
        apiVersion: k0sctl.k0sproject.io/v1beta1
        kind: Cluster
        spec:
          hosts:
          - {role: controller, hostname: a, ssh: {address: 10.0.0.1}, reset: true}
          - {role: controller, hostname: b, ssh: {address: 10.0.0.2}}
          - {role: controller, hostname: c, ssh: {address: 10.0.0.3}}
          k0s: {config: {spec: {network: {provider: calico}}}}
        """,
      expected: [
        #"endpoint 10.0.0.2:6443 6:52 "10.0.0.2""#,
        #"node c 10.0.0.3 7:34 "c""#,
      ], forbidden: ["problem", "node a", "balancer"]),
    ReadingCase(
      title: "k0sctl: a load balancer on each worker",
      input: """
        apiVersion: k0sctl.k0sproject.io/v1beta1
        kind: Cluster
        spec:
          hosts:
          - {role: controller, hostname: a, ssh: {address: 10.0.0.1}}
          - {role: controller, hostname: b, ssh: {address: 10.0.0.2}}
          - {role: controller, hostname: c, ssh: {address: 10.0.0.3}}
          k0s: {config: {spec: {network: {nodeLocalLoadBalancing: {enabled: true}}}}}
        """,
      expected: [
        #"balancer node-local node-local - 8:35 "nodeLocalLoadBalancing""#
      ], forbidden: ["problem", "endpoint", "gap"]),
    ReadingCase(
      title: "k0sctl: clients use a VIP, and workers use the controller that they joined",
      input: """
        apiVersion: k0sctl.k0sproject.io/v1beta1
        kind: Cluster
        spec:
          hosts:
          - {role: controller, hostname: a, ssh: {address: 10.0.0.1}}
          - {role: controller, hostname: b, ssh: {address: 10.0.0.2}}
          - {role: controller, hostname: c, ssh: {address: 10.0.0.3}}
          k0s: {config: {spec: {network: {controlPlaneLoadBalancing: {enabled: true, type: Keepalived, keepalived: {vrrpInstances: [{virtualIPs: [10.0.0.9/24]}]}}}}}}
        """,
      expected: [
        #"balancer keepalived-b keepalived 10.0.0.9 8:35 "controlPlaneLoadBalancing""#,
        "kubelets go by a",
        #"endpoint 10.0.0.9:6443 8:139 "10.0.0.9/24""#,
      ], forbidden: ["problem"]),
    ReadingCase(
      title: "KubeKey 4: every hosts file points to the first control-plane node",
      input: """
        apiVersion: kubekey.kubesphere.io/v1
        kind: Config
        spec:
          etcd: {deployment_type: internal}
          kubernetes: {kube_version: v1.33.4, control_plane_endpoint: {type: local}}
        ---
        apiVersion: kubekey.kubesphere.io/v1
        kind: Inventory
        spec:
          hosts: {x: {internal_ipv4: 10.1.0.7}, y: {internal_ipv4: 10.1.0.8}, w: {}}
          groups:
            k8s_cluster: {groups: [kube_control_plane, kube_worker]}
            kube_control_plane: {groups: [first], hosts: [y]}
            first: {hosts: [x]}
            kube_worker: {hosts: [w]}
            etcd: {hosts: [x]}
        """,
      expected: [
        "kubelets go by x",
        "member on each node",
        #"version v1.33.4 5:30 "v1.33.4""#,
        #"node x 10.1.0.7 10:11 "x""#,
        #"workers 1 13:5 "kube_control_plane""#,
      ], forbidden: ["problem", "etcd host", "members stated"]),
    ReadingCase(
      title: "KubeKey 4: HAProxy on each worker",
      input: """
        apiVersion: kubekey.kubesphere.io/v1
        kind: Config
        spec:
          etcd: {deployment_type: internal}
          kubernetes: {kube_version: v1.33.4, control_plane_endpoint: {type: haproxy}}
        ---
        apiVersion: kubekey.kubesphere.io/v1
        kind: Inventory
        spec:
          hosts: {x: {internal_ipv4: 10.1.0.7}, y: {internal_ipv4: 10.1.0.8}, w: {}}
          groups:
            k8s_cluster: {groups: [kube_control_plane, kube_worker]}
            kube_control_plane: {groups: [first], hosts: [y]}
            first: {hosts: [x]}
            kube_worker: {hosts: [w]}
            etcd: {hosts: [x]}
        """,
      expected: [
        #"balancer haproxy node-local - 5:39 "control_plane_endpoint""#
      ], forbidden: ["problem", "kubelets go by"]),
    ReadingCase(
      title: "KubeKey 4: kube-vip on each control-plane node",
      input: """
        apiVersion: kubekey.kubesphere.io/v1
        kind: Config
        spec:
          etcd: {deployment_type: internal}
          kubernetes: {kube_version: v1.33.4, control_plane_endpoint: {type: kube-vip, kube_vip: {address: 10.1.0.9}}}
        ---
        apiVersion: kubekey.kubesphere.io/v1
        kind: Inventory
        spec:
          hosts: {x: {internal_ipv4: 10.1.0.7}, y: {internal_ipv4: 10.1.0.8}, w: {}}
          groups:
            k8s_cluster: {groups: [kube_control_plane, kube_worker]}
            kube_control_plane: {groups: [first], hosts: [y]}
            first: {hosts: [x]}
            kube_worker: {hosts: [w]}
            etcd: {hosts: [x]}
        """,
      expected: [
        #"balancer kube-vip-y kube-vip 10.1.0.9 5:100 "10.1.0.9""#,
        #"endpoint 10.1.0.9:6443 5:100 "10.1.0.9""#,
      ], forbidden: ["problem", "kubelets go by"]),
    ReadingCase(
      title: "KubeOne: machines that it provisions, from 1.13 on",
      input: """
        apiVersion: kubeone.k8c.io/v1beta3
        kind: KubeOneCluster
        name: demo
        versions: {kubernetes: "1.33.4"}
        controlPlane:
          nodeSets: [{name: cp, replicas: 2}, {name: other, replicas: 1}]
        apiEndpoint: {host: api.lan}
        """,
      expected: [
        #"node cp-2 - 6:35 "2""#,
        #"node other-1 - 6:63 "1""#,
        #"nodes stated 6:3 "nodeSets""#,
      ], forbidden: ["problem", "gap"]),
  ]
}
