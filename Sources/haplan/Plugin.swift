/// Support for running as `kubectl haplan`, when the executable is named `kubectl-haplan`.
enum Plugin {
  static let isActive =
    CommandLine.arguments.first?.split(separator: "/").last?.hasPrefix("kubectl-") == true

  /// The command name shown in help.
  static let title = isActive ? "kubectl haplan" : "haplan"

  private static let kubectlFlags = [
    "--context", "--kubeconfig", "--cluster", "--user", "--as", "--request-timeout",
  ]

  /// Returns the arguments adapted for the plugin: `status` is the default command, and namespace
  /// flags are accepted but ignored.
  static func arguments(_ words: [String], commands: [String]) -> [String] {
    guard isActive else { return words }
    var rest = words[...]
    var kept: [String] = []
    while let word = rest.popFirst() {
      switch word {
      case "-A", "--all-namespaces": continue
      case "-n", "--namespace": rest = rest.dropFirst()
      default: if !word.hasPrefix("--namespace=") { kept.append(word) }
      }
    }
    let isAsking = kept.contains { ["-h", "--help", "--version"].contains($0) }
    // kubectl's own flags may come before the command, and each of them takes a value.
    var start = 0
    while start < kept.count,
      let flag = kubectlFlags.first(where: { kept[start].prefix { $0 != "=" } == $0 })
    {
      start += kept[start] == flag ? 2 : 1
    }
    if start < kept.count, commands.contains(kept[start]) || kept[start] == "help" {
      return [kept[start]] + kept[..<start] + kept[(start + 1)...]
    }
    return isAsking && kept.count == 1 ? kept : ["status"] + kept
  }
}
