import ArgumentParser
internal import InputLoading
import Syntax

/// A command that reads clusters. All of them accept the same input options.
protocol ClusterCommand: ParsableCommand {
  associatedtype Format: OutputFormat

  var output: Format { get }
  var input: InputOptions { get }
  var live: LiveFlags { get }
  /// Every path that the command reads, including its default.
  var inputPaths: [String] { get }
  /// The command's own flags that have no effect in this call.
  var ignoredOwnFlags: [IgnoredFlags] { get }
}

/// Flags that have no effect without another argument.
struct IgnoredFlags {
  let names: [String]
  /// The argument that is missing.
  let requirement: String

  /// Returns `nil` unless one of the flags is given.
  init?(_ isGiven: KeyValuePairs<String, Bool>, without requirement: String) {
    names = isGiven.filter(\.value).map { "--" + $0.key }
    self.requirement = requirement
    if names.isEmpty { return nil }
  }

  var warning: String {
    "\(Words.listed(names)) \(names.count == 1 ? "is" : "are") ignored without \(requirement)"
  }
}

extension ClusterCommand {
  var inputPaths: [String] { live.paths(input.paths) }
  var ignoredOwnFlags: [IgnoredFlags] { [] }

  /// The flags that have no effect in this call.
  var ignoredFlags: [IgnoredFlags] {
    var ignored = ignoredOwnFlags
    if !inputPaths.contains("-"),
      let flags = IgnoredFlags(
        ["stdin-filename": input.standardInputName != nil], without: "`-` as a path")
    {
      ignored.append(flags)
    }
    let kubectlFlags: KeyValuePairs = [
      "context": live.context != nil, "kubeconfig": live.kubeconfig != nil,
      "cluster": live.cluster != nil,
      "user": live.user != nil, "as": live.impersonated != nil,
      "request-timeout": live.requestTimeout != nil && live.collectors.isEmpty,
    ]
    if inputPaths.allSatisfy({ PathName.liveContext(of: $0) == nil }),
      let flags = IgnoredFlags(kubectlFlags, without: "`live:` as a path")
    {
      ignored.append(flags)
    }
    return ignored
  }
}
