import HaplanKit
import SystemCalls

/// A fast path for the most common invocation, `haplan check PATH…`. The argument parser reflects
/// over every command, which takes several times longer than checking a small file. Any other flag
/// falls back to the parser.
enum CheckFastPath {
  /// Returns the request if the arguments are only `check`, paths, `-o FORMAT` and `-j COUNT`.
  static func check(_ arguments: [String]) -> CheckRequest? {
    guard arguments.first == "check" else { return nil }
    // These variables set options, which only the full parser applies.
    guard System.environment("HAPLAN_PROFILE") == nil, System.environment("HAPLAN_CONFIG") == nil
    else { return nil }

    var request = CheckRequest()
    var rest = arguments.dropFirst()
    while let word = rest.popFirst() {
      switch word {
      case "-o", "--output":
        guard let format = rest.popFirst().flatMap(CheckFormat.init(rawValue:)) else { return nil }
        request.output = format
      case "-j", "--jobs":
        guard let jobs = rest.popFirst().flatMap({ Int($0) }), jobs >= 1 else { return nil }
        request.input.options.jobs = jobs
      default:
        // A lone `-` is the path of standard input.
        let isFlag = word.hasPrefix("-") && word != "-"
        if isFlag { return nil }
        request.input.options.paths.append(word)
      }
    }
    return request
  }
}
