import Discovery
import HaplanKit
import Reporting
import SystemCalls

/// What to read, and where and how to write: the flags of every command that reads inputs, as plain
/// values.
struct InputRequest {
  var options = Options()
  var outputFile: String?
  var color = ColorChoice.auto
  var isQuiet = false
  var isVerbose = false

  /// What results are written on: as wide as COLUMNS says, else the terminal, else as most are.
  var terminal: Terminal {
    let isWatched = outputFile == nil && System.isTerminal(1)
    let asked = System.environment("COLUMNS").flatMap { Int($0) }.flatMap { $0 > 0 ? $0 : nil }
    return Terminal(
      width: asked ?? (isWatched ? System.columns(of: 1) : nil) ?? Terminal.usualWidth,
      theme: theme, isASCII: isWatched && !System.isLocaleUTF8)
  }

  /// `--color` first, then NO_COLOR, FORCE_COLOR, then whether a person is looking.
  var theme: Theme {
    switch color {
    case .always: return .ansi
    case .never: return .plain
    case .auto: break
    }
    if let value = System.environment("NO_COLOR"), !value.isEmpty { return .plain }
    if let value = System.environment("FORCE_COLOR"), !value.isEmpty, value != "0" { return .ansi }
    return outputFile == nil && System.isTerminal(1) && System.environment("TERM") != "dumb"
      ? .ansi : .plain
  }

  /// Reads the inputs; says on standard error what was left out; ends where nothing was to be read.
  func read() throws(ExitStatus) -> Reading {
    let reading = Reading.read(options)
    try expectSomething(reading)
    return reading
  }

  /// Says on standard error what was left out; ends where nothing was to be read.
  func expectSomething(_ reading: Reading) throws(ExitStatus) {
    Output.hideSecrets(of: reading)
    guard reading.faults.isEmpty else { throw Output.tell(reading.faults) }
    for remark in reading.remarks { Output.remark(remark) }
    if isVerbose {
      for line in reading.account { Output.remark(line) }
    }
    let kubectl = "  kubectl get nodes,pods -n kube-system -o yaml | haplan check -\n"
    if reading.isForeign {
      Output.remark("to check a running cluster, run:")
      Output.say(kubectl)
    }
    if reading.fileCount == 0, !options.allowsEmpty {
      if options.paths.isEmpty, System.isPipe(0) {
        Output.remark("to read standard input, pass `-` as the path: … | haplan check -")
      }
      let folders = options.paths.isEmpty ? ["."] : options.paths
      if folders.contains(where: { System.kind(of: "\($0)/flake.nix") == .file }) {
        Output.remark("NixOS configuration (.nix files) is not supported")
      }
      Output.remark(
        "no control-plane config found. Run `haplan init`, or check a running cluster with:")
      Output.say(kubectl)
      throw .impossible
    }
  }

  /// The name that standard input is read under; `nil` where it is no input.
  var standardInputPath: String? {
    options.paths.contains("-")
      ? options.standardInputName ?? InputGatherer.standardInputName : nil
  }
}
