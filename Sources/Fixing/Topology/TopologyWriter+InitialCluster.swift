internal import ClusterModel
internal import FaultTolerance
internal import FormatSupport
internal import Syntax

extension TopologyWriter {
  /// Returns the edits, with those that make each `--initial-cluster` follow the changed members.
  func updatingInitialCluster(_ edits: [TextEdit]) -> [TextEdit] {
    initialClusterEdits(besides: edits) + edits.map(updatingCopiedLists)
  }

  /// Returns the edits to the lists that the other edits do not change.
  func initialClusterEdits(besides edits: [TextEdit]) -> [TextEdit] {
    let lists = InitialClusterList.all(in: ownBytes, of: file)
    // A list may be the one that gives the members, and so be edited already.
    let open = lists.filter { list in
      !edits.contains { edit in
        let text = SourceFile(id: file.id, path: file.path, text: edit.replacement)
        let isNewItem =
          edit.span.start <= list.span.end + 1 && list.span.end <= edit.span.start
          && edit.replacement.hasSubstring("=http")
          && InitialClusterList.all(in: text.bytes[...], of: text).isEmpty
        return edit.span.overlaps(list.span) || isNewItem
      }
    }
    return open.flatMap(memberEdits)
  }

  /// Returns the edit with the new members in each list that a new machine copies from a sibling.
  private func updatingCopiedLists(in edit: TextEdit) -> TextEdit {
    guard edit.span.range.isEmpty else { return edit }
    let text = SourceFile(id: file.id, path: file.path, text: edit.replacement)
    var bytes = text.bytes
    let inner = InitialClusterList.all(in: bytes[...], of: text).flatMap(memberEdits)
    for own in (inner.withoutOverlap ?? []).reversed() {
      bytes.replaceSubrange(own.span.range, with: own.replacement.utf8)
    }
    return TextEdit(edit.span, String(decoding: bytes, as: UTF8.self))
  }

  private func memberEdits(of list: InitialClusterList) -> [TextEdit] {
    let before = cluster.etcd.members
    let after = option.cluster.etcd.members
    let removed = before.indices.filter { index in !after.contains { $0.name == before[index].name }
    }
    let added = after.filter { member in !before.contains { $0.name == member.name } }
    let isComplete = list.entries.count == before.count
    // Members that are only counted are in the order of the list.
    let isPositional =
      isComplete && !list.entries.contains { entry in before.contains { isEntry(entry, of: $0) } }
    let gone = removed.compactMap { index in
      isPositional ? index : list.entries.firstIndex { isEntry($0, of: before[index]) }
    }
    return list.removal(of: gone)
      + list.addition(of: isComplete ? entries(for: added, in: list) : [])
  }

  private func isEntry(_ entry: InitialClusterList.Entry, of member: Member) -> Bool {
    let node = member.node.map { cluster.nodes[$0] }
    let urls = member.hasGuessedURL ? member.peerURLs : member.peerURLs + member.clientURLs
    let hosts = urls.map { EndpointURL.parse($0.value)?.host } + [node?.address?.value]
    return entry.name == member.name || entry.name == node?.name || hosts.contains(entry.url.host)
  }

  private func entries(for members: [Member], in list: InitialClusterList) -> [String] {
    var names = list.entries.map(\.name)
    let model = list.entries[names.count - 1]
    let isNamedLikeNode = cluster.nodes.contains { $0.name == model.name }
    return members.map { member in
      let machine = machineName(of: member)
      let name = isNamedLikeNode ? machine : names.nextHostName ?? member.name
      names.append(name)
      let domain = machine.hasSubstring(".") ? "" : model.url.host.drop { $0 != "." }
      let host = model.url.isNamed ? machine + domain : address(of: machine) ?? machine
      let address = HostPort(host: host, port: model.url.port).text
      return "\(name)=\(model.url.scheme ?? "https")://\(address)"
    }
  }
}
