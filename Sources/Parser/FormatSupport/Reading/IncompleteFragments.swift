package import ClusterModel
internal import Syntax

extension ClusterFragment {
  /// The fragment adjusted for an unrendered template. Templated values are unknown rather than
  /// missing, and placeholders are not reported as mistakes.
  package var unrendered: ClusterFragment {
    var part = self
    (part.stated.marks, part.stated.start) = ([], nil)
    if let name, Placeholder.isUnknown(name.value) { part.name = nil }
    // One template may generate the files of any number of machines.
    if !isWhole, machineHint.map({ Placeholder.isUnknown($0.value) }) ?? true {
      part.machineHint = nil
      part.stated.isPartialView = true
    }
    part.flagSets = flagSets.map { set in
      FlagSet(
        component: set.component, machines: set.machines,
        flags: set.flags.filter { $0.text?.hasSubstring("{%") != true },
        absence: .isUnknown("the template may add more flags"), style: set.style,
        anchor: set.anchor, format: set.format, version: set.version)
    }
    for index in part.balancers.indices {
      (part.balancers[index].backends, part.balancers[index].listenPorts) = (nil, nil)
    }
    return part
  }

  /// The fragment adjusted for a truncated document, whose remaining settings are unknown.
  package var cutShort: ClusterFragment {
    var part = self
    // The missing text may override the installer's defaults.
    part.flagSets = flagSets.filter { !isWhole || $0.style != .derived }.map {
      $0.withAbsence(.isUnknown("the file could only be partly parsed"))
    }
    part.nodesStatedAt = nil
    (part.stated.balancersStatedAt, part.stated.kubeletPath) = (nil, nil)
    part.stated.isPartialView =
      part.stated.isPartialView || isWhole || nodes.isEmpty && machineHint == nil
    if memberList.statedAt != nil || isWhole && !members.isEmpty { part.memberList = .open }
    // The endpoint defaults to a node's address, but the missing text may set another.
    if let endpoint, nodes.flatMap(\.addresses).contains(where: { $0.span == endpoint.span }) {
      part.endpoint = nil
    }
    return part
  }
}
