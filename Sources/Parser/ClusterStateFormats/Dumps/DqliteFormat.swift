internal import ClusterModel
package import FormatSupport
internal import Syntax

/// The dqlite members of a MicroK8s cluster, from `cluster.yaml` or the output of `microk8s
/// status`.
package enum DqliteFormat: Format {
  package static let signature: Signature = .any(
    "datastore master nodes:", .all("- Address:", "Role:"), "role: voter")

  package static func detect(_ input: FormatInput) -> Detection {
    isStatusOutput(input) || isMemberList(input) ? .possible : .none
  }

  private static func isStatusOutput(_ input: FormatInput) -> Bool {
    input.contains("datastore master nodes:") && !input.looksLikeScript
  }

  private static func isMemberList(_ input: FormatInput) -> Bool {
    input.contains("- Address:") && input.contains("Role:") && input.file.name == "cluster.yaml"
      || input.contains("role: voter") && input.outline.has(key: "high-availability")
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    let found =
      isStatusOutput(input) ? status(input.file) : list(input.documents.documents.first?.root)
    guard let place = found.first?.address.span else { return ReadResult() }
    var part = ClusterFragment.live(.nodeDump, at: place)
    part.nodes = found.map { NodeFact(name: $0.address.value, span: $0.address.span) }
    part.nodesStatedAt = place
    part.stated.presence.embedsDatastore = true
    part.setDqlite(
      at: place, voters: zip(part.nodes, found).filter { $0.1.isVoter }.map { $0.0 })
    return ReadResult(parts: [part])
  }

  /// Returns the members in YAML. Role 0 is voter, 1 standby and 2 spare (go-dqlite
  /// client/store.go).
  private static func list(_ root: DataNode?) -> [(address: Located<String>, isVoter: Bool)] {
    // `microk8s status --format yaml` nests the list.
    let items = root?["high-availability"]?["nodes"] ?? root
    return (items?.children ?? []).compactMap { item in
      let role = item["Role"] ?? item["role"]
      return (item.located("Address") ?? item.located("address")).map {
        (host(of: $0), ["0", "voter"].contains(role?.text))
      }
    }
  }

  private static func status(_ file: SourceFile) -> [(address: Located<String>, isVoter: Bool)] {
    file.lines.flatMap { line -> [(address: Located<String>, isVoter: Bool)] in
      let text = file.text(line)
      let isVoter = text.hasSubstring("datastore master nodes:")
      guard isVoter || text.hasSubstring("datastore standby nodes:") else { return [] }
      return file.wordRanges(in: line).dropFirst(3).compactMap { range in
        let word = file.located(range)
        // Skip `none`, and the rest of a script line that searches for this text.
        guard HostPort.parse(word.value)?.port != nil else { return nil }
        return (host(of: word), isVoter)
      }
    }
  }

  private static func host(of text: Located<String>) -> Located<String> {
    text.map { HostPort.parse($0)?.host ?? $0 }
  }
}
