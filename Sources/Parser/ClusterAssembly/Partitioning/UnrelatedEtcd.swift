internal import ClusterModel
internal import Syntax

/// Detects an etcd that serves another application, such as Patroni. It runs alone on its machine,
/// no other file refers to it, and the control plane has its own etcd.
enum UnrelatedEtcd {
  /// Returns the indices of such documents in `partials`. `wholes` are the whole-cluster documents in
  /// the same directory.
  static func places(in partials: [Document], beside wholes: [Document]) -> Set<Int> {
    let servers = Set(partials.filter { !$0.isEtcdOnly }.map(\.machine))
    let own = Set(
      partials.indices.filter { index in
        !servers.contains(partials[index].machine) && MemberLists.startsNewCluster(partials[index])
          && !partials[index].part.flagSets.contains(where: \.usesKubeadmEtcdCA)
      })
    guard !own.isEmpty else { return [] }
    let others = wholes + partials.indices.filter { !own.contains($0) }.map { partials[$0] }
    let hasEtcd = others.contains { other in
      other.part.memberList != .partial || !other.part.members.isEmpty
    }
    let known = Set(others.flatMap(\.hosts))
    let networks = Set(known.map(MemberLists.Network.init))
    guard hasEtcd else { return [] }
    // k3s and RKE2 servers embed their own etcd.
    let isBuiltIn = others.contains { $0.part.format == .k3s && $0.configures(.etcd) }
    return own.filter { index in
      let hosts = MemberLists(partials[index]).voters
      if hosts.isEmpty {
        return isForItself(partials[index].part) && !known.contains(partials[index].machine ?? "")
      }
      // An address is evidence only if the cluster's known hosts are on the same kind of network.
      let areComparable = hosts.allSatisfy { host in
        IPAddress.parse(host) != nil && networks.contains(MemberLists.Network(of: host))
      }
      return hosts.isDisjoint(with: known) && (isBuiltIn || areComparable)
    }
  }

  /// Returns whether the documents run only etcd and keepalived, and a Patroni or APISIX config lists all of
  /// the members that have an address.
  static func isUsedOnly(by programs: [SourceFile], _ documents: [Document]) -> Bool {
    guard !programs.isEmpty, documents.contains(where: \.isEtcdOnly),
      documents.allSatisfy({
        $0.isEtcdOnly || $0.isLoadBalancerOnly && MemberLists($0).backends.isEmpty
      })
    else { return false }
    let hosts = documents.reduce(into: Set<String>()) { $0.formUnion(MemberLists($1).voters) }
    return programs.lazy.map(\.withoutComments).contains { file in
      guard !PathName.isPage(file.name), ByteSearch.contains("etcd", in: file.bytes),
        ByteSearch.contains("postgresql", in: file.bytes)
          || ByteSearch.contains("apisix", in: file.bytes)
      else { return false }
      let text = String(decoding: file.bytes, as: UTF8.self)
      let isPatroni = text.hasSubstring("\npostgresql:") && text.hasSubstring("\nrestapi:")
      return (isPatroni || !hosts.isEmpty) && hosts.allSatisfy { text.hasSubstring($0) }
    }
  }

  /// Returns whether the documents come from pages about another system that uses etcd, which never mention Kubernetes.
  static func isOnUnrelatedPages(_ documents: [Document], file: (FileID) -> SourceFile?) -> Bool {
    guard documents.allSatisfy(\.isPage) else { return false }

    let texts = documents.map(\.file).uniqued.compactMap(file).map {
      String(decoding: $0.withoutComments.bytes, as: UTF8.self).inLowercase
    }
    func isMentioned(_ word: String) -> Bool { texts.contains { $0.hasSubstring(word) } }
    return otherSystems.contains(where: isMentioned)
      && !kubernetesWords.contains(where: isMentioned)
  }

  private static let otherSystems = [
    "patroni", "postgres", "stolon", "mysql", "mariadb", "vitess", "tidb", "redis", "apisix",
    "milvus", "vault",
    "minio", "m3db", "seaweedfs", "juicefs", "tarantool", "coredns", "skydns", "openstack",
  ]
  private static let kubernetesWords = [
    "kube", "k8s", "k3s", "k0s", "rke2", "rancher", "talos", "openshift", "apiserver", "6443",
    "control-plane",
    "control plane", "controlplane",
  ]

  /// Returns whether the member advertises only loopback client URLs.
  private static func isForItself(_ part: ClusterFragment) -> Bool {
    let urls = part.members.flatMap(\.clientURLs).compactMap { EndpointURL.parse($0.value) }
    return !urls.isEmpty && urls.allSatisfy(\.isLoopback)
  }
}
