import CheckPipeline
internal import ClusterModel
import InputLoading
import OutputSupport
import SystemCalls

/// The input and output options that most commands share, independent of the argument parser.
struct InputRequest {
  var options = Options()
  var outputFile: String?
  var color = ColorChoice.auto
  var isQuiet = false
  var isVerbose = false
  /// Whether the command's own output lists the files that were not checked.
  var listsUnchecked = false

  /// The output device. Its width comes from COLUMNS, then the terminal, then the default.
  var terminal: Terminal {
    Terminal(
      width: Output.width(of: outputFile == nil ? .results : nil),
      theme: theme, isASCII: Output.isTerminal(outputFile) && !System.isLocaleUTF8)
  }

  /// The theme, decided by `--color`, NO_COLOR, FORCE_COLOR, then whether output is a terminal.
  var theme: Theme {
    switch color {
    case .always: return .ansi
    case .never: return .plain
    case .auto: break
    }
    if let value = System.environment("NO_COLOR"), !value.isEmpty { return .plain }
    if let value = System.environment("FORCE_COLOR"), !value.isEmpty, value != "0" { return .ansi }
    return Output.isTerminal(outputFile) && System.environment("TERM") != "dumb" ? .ansi : .plain
  }

  /// Reads the inputs and validates them with `requireInputs`.
  func read() throws(ExitStatus) -> Reading {
    let reading = Reading.read(options)
    try requireInputs(reading)
    return reading
  }

  /// Prints notices on standard error, and throws if the config is invalid or no input was found.
  /// `isNew` lets a command that reads twice leave out the notices that it has already printed.
  func requireInputs(_ reading: Reading, isNew: (_ notice: String) -> Bool = { _ in true })
    throws(ExitStatus)
  {
    Output.protect(reading)
    guard reading.faults.isEmpty else { throw Output.printDiagnostics(reading.faults) }
    for notice in notices(about: reading) where isNew(notice) { Output.notice(notice) }

    let kubectl = "  kubectl get nodes,pods -n kube-system -o yaml | haplan check -\n"
    if reading.isUnsupported {
      Output.notice("to describe a cluster yourself, start from these lines:")
      Output.printToStandardError(StarterSpec.description)
    }
    if reading.fileCount == 0, !options.allowsEmpty {
      if options.paths.isEmpty, options.collectors.isEmpty, System.isPipe(0) {
        Output.notice("to read standard input, pass `-` as the path: … | haplan check -")
      }
      let directories = options.paths.isEmpty ? ["."] : options.paths
      if directories.contains(where: { System.kind(of: "\($0)/flake.nix") == .file }) {
        Output.notice("NixOS configuration (.nix files) is not supported")
      }
      let lack = reading.unchecked.isEmpty ? "found" : "could be checked"
      Output.notice(
        "no control-plane config \(lack). Run `haplan init`, or check a running cluster with:")
      Output.printToStandardError(kubectl)
      throw .impossible
    }
  }

  private func notices(about reading: Reading) -> [String] {
    var notices = reading.notices(isVerbose: isVerbose)

    let endsWithoutReport = reading.fileCount == 0 && !options.allowsEmpty
    if !listsUnchecked || endsWithoutReport {
      notices += reading.unchecked.map { "skipped \($0.path): \($0.reason)" }
    }
    if isVerbose { notices += reading.verboseLines }

    if options.controlPlanes != nil, !reading.clusters.isEmpty,
      reading.clusters.allSatisfy({ $0.controlPlaneBasis == .stated })
    {
      notices.append("--control-planes is ignored, because the input gives the number of nodes")
    }
    return notices
  }

  /// The path used for standard input, or `nil` if it is not an input.
  var standardInputPath: String? {
    options.paths.contains("-")
      ? options.standardInputName ?? InputGatherer.standardInputName : nil
  }
}
