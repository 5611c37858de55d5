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
    let lists = InitialClusterList.all(in: documentBytes, of: file)
    // If the members were read from a list, the other edits have updated it already.
    let uneditedLists = lists.filter { list in
      !edits.contains { $0.span.overlaps(list.span) || appendsEntry($0, to: list) }
    }
    return uneditedLists.flatMap(memberEdits)
  }

  /// Returns whether an edit writes a `name=URL` directly after a list, without starting another list.
  private func appendsEntry(_ edit: TextEdit, to list: InitialClusterList) -> Bool {
    let followsList = list.span.end <= edit.span.start && edit.span.start <= list.span.end + 1
    guard followsList, edit.replacement.hasSubstring("=http") else { return false }
    return lists(writtenBy: edit).isEmpty
  }

  /// Returns the lists in an edit's new text, with offsets into that text.
  private func lists(writtenBy edit: TextEdit) -> [InitialClusterList] {
    let text = SourceFile(id: file.id, path: file.path, text: edit.replacement)
    return InitialClusterList.all(in: text.bytes[...], of: text)
  }

  /// Returns the edit with the new members in each list that a new machine copies from a sibling.
  private func updatingCopiedLists(in edit: TextEdit) -> TextEdit {
    let isInsertion = edit.span.range.isEmpty
    guard isInsertion else { return edit }

    let updates = lists(writtenBy: edit).flatMap(memberEdits).withoutOverlap ?? []
    var bytes = Array(edit.replacement.utf8)
    // The last update goes first, so that the offsets of the others stay valid.
    for update in updates.reversed() {
      bytes.replaceSubrange(update.span.range, with: update.replacement.utf8)
    }
    return TextEdit(edit.span, String(decoding: bytes, as: UTF8.self))
  }

  /// Returns the edits that delete the removed members from a list. The new members are added only if
  /// the list had an entry for every member.
  private func memberEdits(of list: InitialClusterList) -> [TextEdit] {
    let before = cluster.etcd.members
    let after = option.cluster.etcd.members
    let removed = before.indices.filter { index in !after.contains { $0.name == before[index].name }
    }
    let added = after.filter { member in !before.contains { $0.name == member.name } }

    let isComplete = list.entries.count == before.count
    // If no entry matches a member, as when a spec only counts them, they are paired by position.
    let isPositional =
      isComplete && !list.entries.contains { entry in before.contains { isEntry(entry, of: $0) } }
    let removedEntries = removed.compactMap { index in
      isPositional ? index : list.entries.firstIndex { isEntry($0, of: before[index]) }
    }

    let newEntries = isComplete ? entries(for: added, in: list) : []
    return list.removal(of: removedEntries) + list.addition(of: newEntries)
  }

  /// Returns whether a `name=URL` entry has the name or host of a member or of its node. A guessed
  /// client URL is ignored, because it may belong to another member.
  private func isEntry(_ entry: InitialClusterList.Entry, of member: Member) -> Bool {
    let node = member.node.map { cluster.nodes[$0] }
    let urls = member.hasGuessedURL ? member.peerURLs : member.peerURLs + member.clientURLs
    let hosts = urls.map { EndpointURL.parse($0.value)?.host } + [node?.address?.value]
    return entry.name == member.name || entry.name == node?.name || hosts.contains(entry.url.host)
  }

  /// Returns a `name=URL` for each new member, in the style of the list's last entry.
  private func entries(for members: [Member], in list: InitialClusterList) -> [String] {
    var names = list.entries.map(\.name)
    let lastEntry = list.entries[names.count - 1]
    let usesNodeNames = cluster.nodes.contains { $0.name == lastEntry.name }

    var entries: [String] = []
    for member in members {
      let machine = machineName(of: member)
      // Unless the list uses node names, continue its numbering: `etcd3` follows `etcd2`.
      let name = usesNodeNames ? machine : (names.nextHostName ?? member.name)
      names.append(name)
      entries.append("\(name)=\(peerURL(of: machine, like: lastEntry.url))")
    }
    return entries
  }

  /// Returns a URL with the scheme, port and DNS domain of `model`: for `m3` and
  /// `https://m2.example.com:2380`, it is `https://m3.example.com:2380`. An IP address is made up.
  private func peerURL(of machine: String, like model: EndpointURL) -> String {
    let domain = machine.hasSubstring(".") ? "" : model.host.drop { $0 != "." }
    let host = model.isNamed ? machine + domain : (madeUpAddress(of: machine) ?? machine)
    return "\(model.scheme ?? "https")://\(HostPort(host: host, port: model.port).text)"
  }
}
