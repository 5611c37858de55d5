internal import Syntax
internal import SystemCalls

/// The result of one `--from-command`.
struct CommandOutput {
  /// The name of the input, such as `command:etcdctl`. It omits the arguments, which may hold a password.
  let path: String
  let text: Result<[UInt8], System.Failure>

  /// etcdctl prints these reports about single members on standard error, and exits with 1 if one is down.
  private static let memberReports: [StaticString] = [
    "Failed to get the status of endpoint", " is unhealthy", " is healthy",
  ]

  /// Runs the commands in parallel.
  static func run(_ commands: [String], seconds: Int) -> [CommandOutput] {
    let results = System.run(
      commands.map { ["/bin/sh", "-c", $0] }, seconds: seconds,
      maxBytes: SyntaxLimits.fileBytes, inOwnGroups: true)
    let programs = commands.map(program)
    return results.enumerated().map { index, result in
      let number = programs[...index].count { $0 == programs[index] }
      return CommandOutput(
        path: PathName.command(programs[index] + (number > 1 ? "#\(number)" : "")),
        text: result.flatMap(text))
    }
  }

  /// Returns the first word of a command without its directory and extension, or `sh` if that word is not a program.
  private static func program(of command: String) -> String {
    let word = command.split(whereSeparator: \.isWhitespace).first ?? ""
    let isPlain = word.allSatisfy { $0.isLetter || $0.isNumber || "-_./".contains($0) }
    let name = PathName.base(String(word)).prefix { $0 != "." && $0 != "/" }
    return isPlain && !name.isEmpty ? String(name) : "sh"
  }

  /// Returns the output. That of a failed command may be incomplete, so it counts only if it says what is missing.
  private static func text(of result: System.ProcessResult) -> Result<[UInt8], System.Failure> {
    func isReport(_ bytes: [UInt8]) -> Bool {
      memberReports.contains { ByteSearch.contains($0, in: bytes) }
    }
    let reports = result.errors.lines().map { Array(result.errors[$0]) + [0x0A] }.filter(isReport)
    let text = reports.flatMap(\.self) + result.output
    let namesDownMember =
      result.status == 1 && !result.output.isEmpty
      && (isReport(text) || ByteSearch.contains("\"health\":false", in: text))
    return result.status == 0 || namesDownMember ? .success(text) : .failure(result.failure)
  }
}

extension System.ProcessResult {
  /// The exit status with the last line of standard error.
  var failure: System.Failure {
    let lines = String(decoding: errors, as: UTF8.self).split(whereSeparator: \.isNewline)
    let detail = lines.last.map { ": \($0.prefix(200))" } ?? ""
    return System.Failure(message: "exited with status \(status)\(detail)")
  }
}
