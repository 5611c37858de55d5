package import ClusterModel
internal import Syntax

/// Detects a command line that a terminal or the end of a file has cut off.
package enum TruncatedCommand {
  /// Returns the reliable flags of a truncated command, or `nil` if the command looks complete.
  package static func reliableFlags(of set: FlagSet, isMarked: Bool = false) -> FlagSet? {
    let looksTruncated = isMarked || set.flags.last.map(looksTruncated) == true
    // The component could not run without these flags.
    let lacks =
      set.component == .apiServer && set.flag("etcd-servers") == nil
      || set.component == .etcd && set.flag("initial-cluster") != nil && set.flag("name") == nil
    guard looksTruncated || lacks else { return nil }
    return (looksTruncated ? set.withoutLast : set).withAbsence(
      .isUnknown("the command line is truncated"))
  }

  /// Returns whether a flag looks truncated. `ps` silently cuts lines at the terminal width.
  private static func looksTruncated(_ flag: Flag) -> Bool {
    guard let text = flag.text else { return false }
    if flag.isBare { return !ArgumentReader.isBoolean(flag.name) }
    if ArgumentReader.isBoolean(flag.name) { return !["true", "false"].contains(text) }
    let isTime = ["-duration", "-deadline", "-period"].contains(where: flag.name.hasSuffix)
    if isTime { return text.last?.isNumber == true }
    let urls = text.split(separator: ",", omittingEmptySubsequences: false)
    guard let first = urls.first, first.hasSubstring("://"), let last = urls.last else {
      return false
    }
    let port = port(last)
    return port.isEmpty || port != self.port(first) && self.port(first).hasPrefix(port)
  }

  /// Returns the URL's port, or an empty string if it has none.
  private static func port(_ url: Substring) -> Substring {
    let end = url.split(separator: ":", omittingEmptySubsequences: false).last ?? ""
    return end.allSatisfy(\.isNumber) ? end : ""
  }
}
