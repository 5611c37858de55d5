import Foundation

/// A running cluster as an installer leaves it: the files on each machine, and the API's objects.
///
/// The control-plane nodes are m1 to m3 at 10.0.0.1 to 10.0.0.3, and the VIP is 10.0.0.100.
struct InstalledCluster {
  enum Layout: CaseIterable { case kubeadm, kubespray, k3s, rke2, debianEtcd }

  let layout: Layout
  /// The contents of each file, by machine and absolute path.
  var files: [String: [String: String]] = [:]
  var objects: [SimulatedObject] = []
  var databaseSize = 50_000_000
  var hasAlarm = false

  var isRancher: Bool { layout == .k3s || layout == .rke2 }
  var hosts: [String] { files.keys.sorted() }
  var etcdHosts: [String] { (1...3).map { (layout == .debianEtcd ? "e" : "m") + "\($0)" } }

  init(_ layout: Layout) {
    self.layout = layout
    for number in 1...3 {
      switch layout {
      case .kubeadm: addKubeadm(number)
      case .kubespray: addKubespray(number)
      case .debianEtcd: addDebianEtcd(number)
      case .k3s, .rke2: addRancher(number)
      }
    }
    addWorker()
    addSharedObjects()
    for number in layout == .kubespray ? [] : [1, 2] {
      let proxy = isRancher ? "nginx" : "haproxy"
      files["lb\(number)"] = [
        "/etc/keepalived/keepalived.conf": SampleFile.keepalived(
          priority: 120 - 10 * number, proxy: proxy)
      ]
      if isRancher {
        addNginx(on: "lb\(number)", listening: "6443")
      } else {
        files["lb\(number)"]?["/etc/haproxy/haproxy.cfg"] = SampleFile.haproxy(["m1", "m2", "m3"])
      }
    }
  }

  func url(ofMember number: Int, port: Int = 2379) -> String {
    "https://10.0.\(layout == .debianEtcd ? 1 : 0).\(number):\(port)"
  }

  /// Replaces text in the files of these machines and in the objects that are named after them.
  /// Returns whether anything had the text.
  @discardableResult
  mutating func replace(_ old: String, with new: String, on machines: [String]) -> Bool {
    let before = (files, objects.map(\.body))
    for name in machines { files[name] = files[name]?.mapValues { $0.replacing(old, with: new) } }
    for index in objects.indices where machines.contains(where: objects[index].name.hasSuffix) {
      objects[index].body.replace(old, with: new)
    }
    return before != (files, objects.map(\.body))
  }

  /// Replaces the files on a machine whose paths have one of these endings.
  mutating func overwrite(_ endings: String..., on machine: String, with text: String) -> Bool {
    let paths = (files[machine] ?? [:]).keys.filter { endings.contains(where: $0.hasSuffix) }
    for path in paths { files[machine]?[path] = text }
    return !paths.isEmpty
  }

  /// Returns the JSON of etcd's `Status` call (etcd api/etcdserverpb/rpc.proto).
  func status(ofMember number: Int) -> String {
    #"{"header":{"cluster_id":7,"member_id":\#(number)},"version":"3.5.21","dbSize":\#(databaseSize),"#
      + #""leader":1,"raftIndex":90,"raftTerm":2\#(hasAlarm ? #","errors":["memberID:1 alarm:NOSPACE "]"# : "")}"#
  }

  /// The JSON of etcd's `MemberList` call.
  var memberList: String {
    let members = (1...3).map {
      #"{"ID":\#($0),"name":"\#(memberName($0))","peerURLs":["\#(url(ofMember: $0, port: 2380))"],"#
        + #""clientURLs":["\#(url(ofMember: $0))"]}"#
    }
    return #"{"header":{"cluster_id":7},"members":[\#(members.joined(separator: ","))]}"#
  }

  func memberName(_ number: Int) -> String {
    layout == .kubespray ? "etcd\(number)" : etcdHosts[number - 1] + (isRancher ? "-0a1b2c3d" : "")
  }

  mutating func addConfigMap(_ name: String, _ key: String, _ text: String) {
    objects.removeAll { $0.resource == "configmaps" && $0.name == name }
    objects.append(
      SimulatedObject(
        resource: "configmaps", namespace: "kube-system", name: name,
        body: "'apiVersion': 'v1', 'kind': 'ConfigMap', 'data': "
          + "{'\(key)': '\(text.replacing("\n", with: "\\n"))'}"))
  }

  mutating func addDaemonSet(
    _ name: String, in namespace: String = "kube-system", env: KeyValuePairs<String, String>
  ) {
    let variables = env.map { "{'name': '\($0)', 'value': '\($1)'}" }.joined(separator: ", ")
    objects.append(
      SimulatedObject(
        resource: "daemonsets", namespace: namespace, name: name,
        body: """
          'apiVersion': 'apps/v1', 'kind': 'DaemonSet', 'spec': {'template': {'spec': \
          {'tolerations': [{'operator': 'Exists'}], \
          'containers': [{'name': '\(name)', 'image': '\(name)', 'env': [\(variables)]}]}}}
          """))
  }

  private mutating func addSharedObjects() {
    for (name, number) in [("m1", 1), ("m2", 2), ("m3", 3), ("w1", 21)] {
      let roles = number > 3 ? [] : ["control-plane"] + (isRancher ? ["etcd"] : [])
      let suffix = layout == .k3s ? "+k3s1" : layout == .rke2 ? "+rke2r1" : ""
      objects.append(
        SimulatedObject(
          resource: "nodes", name: name,
          labels: Dictionary(
            uniqueKeysWithValues: roles.map { ("node-role.kubernetes.io/\($0)", "true") }),
          body: """
            'apiVersion': 'v1', 'kind': 'Node', 'spec': {}, 'status': {'addresses': \
            [{'type': 'InternalIP', 'address': '10.0.0.\(number)'}], 'nodeInfo': \
            {'kubeletVersion': 'v1.33.4\(suffix)'}, 'conditions': [{'type': 'Ready', 'status': 'True'}]}
            """))
    }
    let endpoints = (1...3).map { "{'addresses': ['10.0.0.\($0)']}" }.joined(separator: ", ")
    objects.append(
      SimulatedObject(
        resource: "endpointslices", namespace: "default", name: "kubernetes",
        labels: ["kubernetes.io/service-name": "kubernetes"],
        body: "'apiVersion': 'discovery.k8s.io/v1', 'kind': 'EndpointSlice', "
          + "'endpoints': [\(endpoints)]"))
    guard !isRancher else { return }
    // kubespray leaves the first node as the endpoint, and patches kube-proxy to use the local
    // proxy (roles/kubernetes/kubeadm/tasks/main.yml).
    let isLocal = layout == .kubespray
    let urls = (1...3).map { url(ofMember: $0) }.joined(separator: ", ")
    addConfigMap(
      "kubeadm-config", "ClusterConfiguration",
      "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n"
        + "controlPlaneEndpoint: 10.0.0.\(isLocal ? 1 : 100):6443\n"
        + (layout == .kubeadm ? "" : "etcd: {external: {endpoints: [\(urls)]}}\n"))
    addConfigMap(
      "kube-proxy", "kubeconfig.conf",
      SampleFile.kubeconfig("default", server: isLocal ? "127.0.0.1:6443" : "10.0.0.100:6443"))
  }
}
