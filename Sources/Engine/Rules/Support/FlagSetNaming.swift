import ClusterModel
import Syntax

extension Cluster {
  /// Returns whether systemd truncates the invocation's command in its unit file.
  func isTruncated(_ invocation: Invocation) -> Bool {
    stated.marks.contains { mark in
      guard case .commandBreak(let component, _) = mark.kind else { return false }
      return component == invocation.component && mark.span.file == invocation.anchor?.file
    }
  }
}

extension ClusterView {
  /// Returns whether a flag set applies to every machine that runs its component.
  func isShared(flagSet index: Int) -> Bool {
    cluster.flagSets[index].machines == .all
  }

  /// Returns whether the user wrote a flag. A flag that a tool generates is located at the anchor
  /// of its flag set.
  func isWritten(_ name: String, in invocation: Invocation) -> Bool {
    invocation.flag(name).map { $0.flag.valueSpan != cluster.flagSets[$0.flagSet].anchor } ?? false
  }

  /// Returns whether all flags come from a command line, so that an absent flag is really unset. A
  /// spec or tool config may omit flags.
  func isOnCommandLine(_ invocation: Invocation) -> Bool {
    !invocation.layers.isEmpty
      && invocation.layers.allSatisfy {
        cluster.flagSets[$0].format.has(.showsAllFlags)
      }
  }

  /// Returns the component name, plus the machine if the flag set is specific to one of several
  /// replicas.
  func title(ofFlagSet index: Int) -> ComponentTitle {
    let set = cluster.flagSets[index]
    guard case .named(let machine) = set.machines, cluster.invocations(of: set.component).count > 1
    else { return ComponentTitle(set.component) }
    return ComponentTitle(set.component, on: machine)
  }
}
