internal import ClusterModel
package import FormatSupport
internal import Syntax

/// Process listings: `ps aux`, `ps -ef` and `systemctl status`, as well as `ss -ltnp` and `docker
/// ps`, which show no flags.
package enum ProcessListFormat: Format {
  package static let signature: Signature = .all(.servers, .listedPrograms)
  package static let traits: [ReaderTrait] = [.neverEmbedded]

  package static func detect(_ input: FormatInput) -> Detection {
    guard !input.looksLikeJSON, !input.looksLikeScript, !input.isPage,
      !input.isData || !input.contains("{{")
    else { return .none }

    let mayShowExitedCommand = input.contains(oneOf: "argv[]=", "Process:")
    return input.file.unpaddedLines.prefix(maxLinesSearched).contains {
      RunningCommand.start(in: $0, of: input.file) != nil
        || (mayShowExitedCommand
          && RunningCommand.exitedCommandWords(in: $0, of: input.file) != nil)
        || RunningCommand.seen(in: $0, of: input.file) != nil
    } ? .possible : .none
  }

  /// The maximum number of lines that are searched for the first process.
  private static let maxLinesSearched = 2000

  package static func read(_ input: FormatInput) -> ReadResult {
    let file = WrappedLines.joined(input.file) {
      RunningCommand.start(in: $0, of: input.file) != nil
    }
    var parts = file.lines.compactMap { RunningCommand.running(in: $0, of: file) }
    for words in file.lines.compactMap({ RunningCommand.exitedCommandWords(in: $0, of: file) }) {
      // Ignore an exited process if the machine has a running one.
      guard var part = RunningCommand.part(of: words, in: file),
        !parts.contains(where: { $0.machineHint?.value == part.machineHint?.value }),
        parts.isEmpty || part.machineHint != nil
      else { continue }
      if input.contains("Active: failed"), part.roles == ["etcd"], let host = part.machineHint {
        part.stated.outages = [Outage(.etcdMember, host.value, .silent, at: host.span)]
      }
      parts.append(part)
    }
    if !parts.isEmpty { return ReadResult(parts: parts) }
    let seen = file.lines.compactMap { RunningCommand.seen(in: $0, of: file) }
    return ReadResult(parts: seen.uniqued(by: \.roles))
  }
}
