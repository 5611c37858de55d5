internal import ClusterModel
internal import Syntax

/// Merges the two halves in which documentation describes a server: its config and its install
/// command.
extension ClusterFragment {
  /// Whether this server joins another server.
  var joins: Bool {
    switch stated.start?.value {
    case .joins, .joinAddressUnreachable, .differs: true
    default: false
    }
  }

  /// Whether this server bootstraps a cluster, as RKE2 does when it is installed without a config.
  var bootstrapsCluster: Bool {
    switch stated.start?.value {
    case .lacks, .isSingle: true
    case .startsNewCluster: format != .k3s || stated.start?.span != anchor
    case nil: stated.otherDatastore != nil
    default: false
    }
  }

  /// Whether the command itself, rather than the config, specifies bootstrapping or joining.
  private var specifiesStartMode: Bool {
    joins || stated.start?.value == .startsNewCluster && stated.start?.span != anchor
  }

  /// Returns whether `other` may describe the same server. `isShown` is true if `other` is the
  /// config.
  func isSame(as other: ClusterFragment, on machine: String?, isShown: Bool) -> Bool {
    let isHere = machine == nil || machineHint == nil || machineHint?.value == machine
    return isHere && (joins == other.joins || !(isShown ? self : other).specifiesStartMode)
  }

  /// Merges in the other half. `isShown` is true if `other` is the config.
  mutating func merge(_ other: ClusterFragment, isShown: Bool) {
    let (shown, command) = isShown ? (other, self) : (self, other)
    let isByCommand = command.memberList == .onEachNode && !shown.joins
    let rest = (isByCommand ? shown : command).flagSets.filter { $0.style != .derived }
    let hint = machineHint ?? other.machineHint
    self = isByCommand ? command : shown
    flagSets += rest
    machineHint = hint
  }
}
