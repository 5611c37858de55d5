public import Syntax

/// Writes the value of `--etcd-servers`, for a rule's fix and for a change of topology alike. Existing
/// endpoints keep their text, and new ones follow their style.
public struct EtcdServersWriter {
  private let endpoints: [EtcdEndpoint]
  private let style: EtcdServers
  private let cluster: Cluster

  /// `endpoints` are those that the list should have, with an empty text for each new one.
  public init(_ endpoints: [EtcdEndpoint], like style: EtcdServers, in cluster: Cluster) {
    self.endpoints = endpoints
    self.style = style
    self.cluster = cluster
  }

  /// The new members whose URL does not follow from the input.
  public var membersWithoutURL: [Member] { newMembers.filter { endpoint(of: $0) == nil } }

  /// The new hosts that no input names, such as `etcd-3.example.com` for a member that is only counted.
  public var madeUpHosts: [MadeUpValue] {
    newMembers.compactMap { endpoint(of: $0)?.madeUpHost }.map(MadeUpValue.init(host:))
  }

  /// Whether the input leaves no doubt about any new URL.
  public var isCertain: Bool { newMembers.allSatisfy { endpoint(of: $0)?.isInferred == false } }

  /// Returns the URLs, or `nil` if `placeholder` has no host for one of the `membersWithoutURL`.
  public func urls(placeholder: (Member) -> String?) -> [String]? {
    var urls: [String] = []
    for listed in endpoints {
      guard let member = newMember(of: listed) else {
        urls.append(listed.text.value)
        continue
      }
      guard let new = endpoint(of: member) ?? endpoint(of: member, host: placeholder(member)) else {
        return nil
      }
      urls.append(new.url)
    }
    return urls
  }

  private var newMembers: [Member] { endpoints.compactMap(newMember) }

  private func newMember(of endpoint: EtcdEndpoint) -> Member? {
    guard endpoint.text.value.isEmpty, let index = endpoint.member else { return nil }
    return cluster.etcd.members[index]
  }

  private func endpoint(of member: Member, host: String? = nil) -> MemberEndpoint? {
    MemberEndpoint(of: member, in: cluster, like: style, placeholder: host)
  }
}
