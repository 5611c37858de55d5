package import ClusterModel
internal import Syntax

extension ClusterPart {
  /// The part as a template leaves it that was read all the same: what its marks fill in is neither given nor
  /// missing, and its author has no mistake to mend there.
  package var unrendered: ClusterPart {
    var part = self
    (part.stated.marks, part.stated.start) = ([], nil)
    if let name, Placeholder.isUnknown(name.value) { part.name = nil }
    // One text makes the files of however many machines.
    if !isWhole, machineHint.map({ Placeholder.isUnknown($0.value) }) ?? true {
      part.machineHint = nil
      part.stated.isPartialView = true
    }
    part.flagSets = flagSets.map { set in
      FlagSet(
        component: set.component, machines: set.machines,
        flags: set.flags.filter { $0.text?.contains("{%") != true },
        absence: .isUnknown("the template may add more flags"), style: set.style,
        anchor: set.anchor, format: set.format, version: set.version)
    }
    for index in part.balancers.indices { part.balancers[index].backends = nil }
    return part
  }

  /// The part of a document that breaks off: what stands behind that, nobody knows.
  var cutShort: ClusterPart {
    var part = self
    // A tool's own settings may be others further down.
    part.flagSets = flagSets.filter { !isWhole || $0.style != .derived }.map {
      $0.withAbsence(.isUnknown("the file could only be partly parsed"))
    }
    part.nodesStatedAt = nil
    (part.stated.balancersStatedAt, part.stated.kubeletPath) = (nil, nil)
    part.stated.isPartialView =
      part.stated.isPartialView || isWhole || nodes.isEmpty && machineHint == nil
    if memberList.statedAt != nil || isWhole && !members.isEmpty { part.memberList = .open }
    // A machine's own address is the endpoint only where none is named further down.
    if let endpoint, nodes.flatMap(\.addresses).contains(where: { $0.span == endpoint.span }) {
      part.endpoint = nil
    }
    return part
  }
}
