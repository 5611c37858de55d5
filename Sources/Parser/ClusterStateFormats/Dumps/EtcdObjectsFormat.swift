internal import ClusterModel
package import FormatSupport
internal import Syntax

/// Kubernetes objects that list etcd members: k0s's `EtcdMember`, OpenShift's `etcd-endpoints`
/// ConfigMap, and the pods of kOps's etcd-manager.
package enum EtcdObjectsFormat: Format {
  package static let signature: Signature = .any(
    "EtcdMember", "etcd-endpoints", "etcd-manager-main")

  package static func detect(_ input: FormatInput) -> Detection {
    let kinds = ["EtcdMember", "EtcdMemberList", "ConfigMap", "Pod", "PodList", "List"]
    return kinds.contains { input.outline.has(kind: $0) } ? .possible : .none
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    ReadResult(ofObjectsIn: input, part)
  }

  private static func part(of objects: [DataNode]) -> ClusterFragment? {
    let members = objects.flatMap { object -> [MemberFact] in
      switch object["kind"]?.text {
      case "EtcdMember": k0sMember(object).map { [$0] } ?? []
      case "ConfigMap" where object["metadata"]?["name"]?.text == "etcd-endpoints":
        ofOpenShift(object["data"])
      case "Pod": kopsMember(object).map { [$0] } ?? []
      default: []
      }
    }
    var part = EtcdMembersReader.part(of: members, isComplete: true)
    part?.topology = members.first.map { Located(.stacked, $0.span) }
    if let k0s = objects.first(where: { $0["kind"]?.text == "EtcdMember" }) {
      part?.stated.distribution = Located(.k0s, members.first?.span ?? k0s.span)
    }
    return part
  }

  /// Returns the member, unless its `Joined` condition is false (k0s pkg/apis/etcd/v1beta1).
  private static func k0sMember(_ object: DataNode) -> MemberFact? {
    let joined = object["status"]?["conditions"]?.children.first { $0["type"]?.text == "Joined" }
    guard joined?["status"]?.text != "False", let name = object["metadata"]?.located("name") else {
      return nil
    }
    let address = object["status"]?.located("peerAddress")
    return MemberFact(
      id: object["status"]?.located("memberID")?.value, name: name, node: name,
      peers: [address?.map { "https://\(HostPort(host: $0, port: 2380).text)" }], at: name.span)
  }

  /// Returns the voting members from a mapping of member IDs to addresses.
  private static func ofOpenShift(_ data: DataNode?) -> [MemberFact] {
    (data?.entries.map(\.value) ?? []).filter { IPAddress.parse($0.text) != nil }.map { address in
      MemberFact(node: Located(address.text, address.valueSpan), at: address.valueSpan)
    }
  }

  private static func kopsMember(_ object: DataNode) -> MemberFact? {
    guard object["metadata"]?["name"]?.text.hasPrefix("etcd-manager-main-") == true,
      let pod = ComponentPod(object)
    else { return nil }
    return MemberFact(node: pod.machine, at: pod.machine.span)
  }
}
