internal import ClusterModel
internal import Syntax

extension ClusterBuilder {
  /// The servers of an external datastore whose token differs from the first one's. They join no
  /// server, but k3s encrypts the bootstrap data with the token (pkg/cluster/storage.go).
  var serversWithOtherTokens: [SeparateServer] {
    let tokens = documents.compactMap { document -> (machine: String, token: Located<String>)? in
      guard document.part.stated.start == nil, document.part.memberList != .onEachNode,
        let token = document.part.stated.mustMatchSettings["token"],
        let machine = node(of: document)
      else { return nil }
      return (machine, token)
    }.uniqued(by: \.machine)
    return tokens.filter { $0.token.value != tokens[0].token.value }.map {
      SeparateServer(
        machine: $0.machine,
        start: .differs(in: "token on \(tokens[0].machine) differs from the one"),
        place: $0.token.span)
    }
  }

  /// Replaces each server that cannot join with one entry for every setting that it disagrees on. An
  /// entry gives both values, as in "flannel-backend is none on s1, but vxlan".
  mutating func describeJoinDifferences() {
    guard !unjoinedServers.isEmpty,
      let founder = documents.first(where: { $0.part.stated.start?.value == .startsNewCluster })
    else { return }
    let first = node(of: founder) ?? "the first server"
    var settings: [String: [String: Located<String>]] = [:]
    for document in documents where document.part.stated.start != nil {
      guard let machine = node(of: document), settings[machine] == nil else { continue }
      settings[machine] = document.part.stated.mustMatchSettings
    }
    unjoinedServers = unjoinedServers.flatMap { server -> [SeparateServer] in
      guard case .differs = server.start, let own = settings[server.machine] else {
        return [server]
      }
      return own.sorted { $0.key < $1.key }.compactMap { key, value in
        guard let other = founder.part.stated.mustMatchSettings[key]?.value, other != value.value
        else {
          return nil
        }
        // The token is a secret.
        let difference =
          key == "token"
          ? "token on \(first) differs from the one"
          : "\(key) is \(other.prefix(80)) on \(first), but \(value.value.prefix(80))"
        return SeparateServer(
          machine: server.machine, start: .differs(in: difference), place: value.span)
      }
    }
  }
}
