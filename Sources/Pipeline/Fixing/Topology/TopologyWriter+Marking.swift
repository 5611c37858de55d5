internal import ClusterModel
internal import FaultTolerance
internal import FormatSupport
internal import Syntax

/// Makes up the addresses of new machines, and marks every value that no input gives.
extension TopologyWriter {
  /// The bytes of the cluster, without any other cluster in its file.
  var documentBytes: ArraySlice<UInt8> {
    document.isSpec ? file.bytes[document.anchor.range] : file.bytes[...]
  }

  /// Returns a placeholder IP address for a new machine, or for one of `membersWithoutAddress` or
  /// `backendsWithoutHost`. It is `nil` for any other machine.
  func madeUpAddress(of name: String) -> String? {
    let needingAddress = (membersWithoutAddress + backendsWithoutHost + addedMachines.map(\.name))
      .uniqued
    guard let index = needingAddress.firstIndex(of: name) else { return nil }

    // The nth machine gets the nth placeholder that the document does not use yet.
    return MadeUpValue.addresses(index + 1, besides: documentBytes).dropFirst(index).first
  }

  /// The placeholders for the addresses and host names of the members that the input only counts.
  var madeUpMemberAddresses: [MadeUpValue] {
    membersWithoutAddress.compactMap(madeUpAddress).map(MadeUpValue.init(address:))
      + madeUpMemberHosts.uniqued
  }

  /// Returns the edits with their made-up values marked, and the change that names those values. The
  /// mark is a comment, or a prefix where comments are impossible, as in JSON. The result is `nil` if a
  /// guess can have neither.
  func marking(_ edits: [TextEdit]) -> (edits: [TextEdit], change: FixResult.TopologyChange)? {
    let marking = MadeUpMarking(file)
    var change = describeChange(madeBy: edits)
    if marking.canComment(edits, on: change.madeUp) {
      let values = change.madeUp + reusedPlaceholders
      return (marking.commenting(edits, on: values, placed: firstPlacementOffsets), change)
    }

    if change.madeUp.contains(.stackedEtcd) { return nil }

    // The VIP is recognized as a placeholder without a prefix.
    let vips = change.madeUp.filter { $0 == .vip }
    let names = change.madeUp.filter { $0 != .vip }
    let prefixed = names.map { MadeUpValue(MadeUpValue.prefix + $0.text, replaceWith: $0.wanted) }
    change.madeUp = vips + prefixed
    // The file gets `replace-this-m3`, so `m3` is no longer one of its new names.
    change.newNames.removeAll(where: names.map(\.text).contains)
    return (marking.prefixing(edits, names: names), change)
  }

  /// Returns the change with its follow-ups, and the made-up values and new names that the edits write.
  private func describeChange(madeBy edits: [TextEdit]) -> FixResult.TopologyChange {
    func isWritten(_ value: MadeUpValue) -> Bool { edits.contains(where: value.isWritten) }
    let machines = backendsWithoutHost + addedMachines.map(\.name)
    let hosts = (madeUpMemberAddresses + machines.flatMap { madeUpHosts(for: $0, in: edits) })
      .uniqued

    var change = change
    change.followUps = followUps
    let others = improvement.madeUpValues(of: option) + cluster.suppositions + [.unknown]
    change.madeUp = (hosts + others).filter(isWritten)
    change.newNames = addedMachines.map(\.name).filter { name in
      // The name is wrapped only to search the edits for it.
      isWritten(MadeUpValue(name, replaceWith: ""))
    }
    return change
  }

  /// The target failure domains that an earlier run made up and marked with a comment. They are still
  /// placeholders.
  private var reusedPlaceholders: [MadeUpValue] {
    let targets = option.changes.compactMap(\.target?.name)
    let marked = cluster.stated.marks.compactMap(\.madeUpValue)
    return marked.filter { targets.contains($0.text) && !$0.text.hasPrefix(MadeUpValue.prefix) }
      .uniqued
  }

  /// Returns the values that identify a new machine: its address or DNS name, or else its name.
  private func madeUpHosts(for name: String, in edits: [TextEdit]) -> [MadeUpValue] {
    let bareName = MadeUpValue(host: name)
    guard let host = writtenAddress(of: name, in: edits) ?? writtenDNSName(of: name, in: edits)
    else { return [bareName] }

    // The name needs its own mark only if no edit writes it together with the host.
    let areWrittenTogether = edits.contains { bareName.isWritten(by: $0) && host.isWritten(by: $0) }
    return areWrittenTogether ? [host] : [host, bareName]
  }

  /// Returns the made-up address of a new machine, if the edits write it.
  private func writtenAddress(of name: String, in edits: [TextEdit]) -> MadeUpValue? {
    guard let address = madeUpAddress(of: name) else { return nil }

    // The instruction to replace the address names the machine only if the file does too.
    let isNameWritten = edits.contains(where: MadeUpValue(host: name).isWritten)
    let value =
      isNameWritten ? MadeUpValue(address: address, of: name) : MadeUpValue(address: address)
    return edits.contains(where: value.isWritten) ? value : nil
  }

  /// Returns the DNS name that the edits write for a new machine, such as `m3.example.com` for `m3`.
  private func writtenDNSName(of name: String, in edits: [TextEdit]) -> MadeUpValue? {
    let words = edits.flatMap { edit in
      edit.replacement.utf8.split { !MadeUpValue.isWordPart($0) }
    }
    let texts = words.map { String(decoding: $0, as: UTF8.self) }
    guard let dnsName = texts.first(where: { $0.hasPrefix(name + ".") }) else { return nil }

    let value = MadeUpValue(host: dnsName)
    return edits.contains(where: value.isWritten) ? value : nil
  }

  /// For each kind of machine, the file offset of the first one that had no failure domain and is
  /// now placed in one.
  private var firstPlacementOffsets: [MadeUpValue.Machines: Int] {
    var offsets: [MadeUpValue.Machines: Int] = [:]
    for case .place(let machine, _) in option.changes {
      let kind = machine.kind.machines
      offsets[kind] = min(offsets[kind] ?? .max, Int(machine.span?.start ?? 0))
    }
    return offsets
  }
}

extension Cluster {
  /// The facts that `improve` has to suppose before it can plan any change.
  var suppositions: [MadeUpValue] {
    hasSupposed && isControlPlaneComplete && etcd.topology?.value != .stacked ? [.stackedEtcd] : []
  }
}
