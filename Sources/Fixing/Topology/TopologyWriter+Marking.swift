internal import ClusterModel
internal import FaultTolerance
internal import FormatSupport
internal import Syntax

/// Makes up the addresses of new machines, and marks every value that no input gives.
extension TopologyWriter {
  /// The bytes of the cluster, without any other cluster in its file.
  var ownBytes: ArraySlice<UInt8> {
    document.isSpec ? file.bytes[document.anchor.range] : file.bytes[...]
  }

  /// Returns the placeholder for the address of a new machine, or of a member that a list gains.
  func address(of name: String) -> String? {
    guard let index = (membersWithoutAddress + addedMachines.map(\.name)).firstIndex(of: name)
    else { return nil }
    return MadeUpValue.addresses(index + 1, besides: ownBytes).dropFirst(index).first
  }

  /// The placeholders for the addresses of existing members.
  var madeUpMemberAddresses: [MadeUpValue] {
    membersWithoutAddress.compactMap(address).map(MadeUpValue.init(address:))
  }

  /// Returns the edits with their made-up values marked, and the change that names those values.
  func marking(_ edits: [TextEdit]) -> (edits: [TextEdit], change: FixResult.TopologyChange) {
    func isWritten(_ value: MadeUpValue) -> Bool { edits.contains(where: value.isWritten) }
    let marking = MadeUpMarking(file)
    var change = change
    change.followUps = followUps
    let hosts =
      madeUpMemberAddresses + addedMachines.flatMap { madeUpHosts(for: $0.name, in: edits) }
    change.madeUp = (hosts + improvement.madeUpValues(of: option) + [.unknown]).filter(isWritten)
    change.newNames = addedMachines.map(\.name).filter {
      isWritten(MadeUpValue($0, replaceWith: ""))
    }
    guard marking.canComment(edits, on: change.madeUp) else {
      // The VIP is a placeholder as it is.
      let names = change.madeUp.filter { $0 != .vip }
      change.madeUp =
        change.madeUp.filter { $0 == .vip }
        + names.map { MadeUpValue(MadeUpValue.prefix + $0.text, replaceWith: $0.wanted) }
      change.newNames.removeAll(where: names.map(\.text).contains)
      return (marking.prefixing(edits, names: names), change)
    }
    // A failure domain that an earlier run made up is still a placeholder.
    let targets = option.changes.compactMap(\.target?.name)
    let earlier = cluster.stated.marks.compactMap(\.madeUpValue).filter {
      targets.contains($0.text) && !$0.text.hasPrefix(MadeUpValue.prefix)
    }
    return (marking.commenting(edits, on: change.madeUp + earlier.uniqued, placed: placed), change)
  }

  /// Returns the values that identify a new machine: its address or DNS name, or else its name.
  private func madeUpHosts(for name: String, in edits: [TextEdit]) -> [MadeUpValue] {
    let own = MadeUpValue(host: name)
    let isNamed = edits.contains(where: own.isWritten)
    let address = address(of: name).map {
      isNamed ? MadeUpValue(address: $0, of: name) : MadeUpValue(address: $0)
    }
    let words = edits.flatMap { $0.replacement.utf8.split { !MadeUpValue.isWordPart($0) } }
    let qualified = words.map { String(decoding: $0, as: UTF8.self) }
      .first { $0.hasPrefix(name + ".") }.map(MadeUpValue.init(host:))
    guard
      let host = [address, qualified].compactMap(\.self).first(where: {
        edits.contains(where: $0.isWritten)
      })
    else { return [own] }
    let isDefined = edits.contains { own.isWritten(by: $0) && host.isWritten(by: $0) }
    return isDefined ? [host] : [host, own]
  }

  /// The offset of the first machine of each kind that gets its first failure domain.
  private var placed: [MadeUpValue.Machines: Int] {
    var offsets: [MadeUpValue.Machines: Int] = [:]
    for case .place(let machine, _) in option.changes {
      let kind = machine.kind.machines
      offsets[kind] = min(offsets[kind] ?? .max, Int(machine.span?.start ?? 0))
    }
    return offsets
  }
}
