internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// A command in a paste. It reveals which cluster the output below it came from, and whether that
/// output lists every node.
struct PastedCommand {
  private let place: Int
  private var context: Located<String>?
  /// The selector that filtered the nodes.
  private var selector: String?
  /// The arguments of `get nodes`, which may name specific nodes.
  private var names: Set<String> = []
  /// The number of lines that `head` kept.
  private var lines: Int?

  private static let maxLines = 20_000
  private static let maxLineLength = 500

  /// Applies each command's context and filters to the fragments read from its output.
  static func note(in parts: inout [ClusterFragment], of file: SourceFile) {
    PastedEvidence.note(in: &parts, of: file)
    guard parts.contains(where: \.isLive), !file.looksLikeJSON
    else { return }
    let commands = all(in: file)
    for index in parts.indices where parts[index].isLive && !parts[index].isWhole {
      let place = Int(parts[index].anchor.start)
      guard let command = commands.last(where: { $0.place < place }) else { continue }
      parts[index].name = parts[index].name ?? command.context
      let shown = parts[index].stated.workerNames.union(parts[index].nodes.map(\.name))
      let isCut =
        !command.names.isDisjoint(with: shown)
        || command.lines.map { $0 <= shown.count + 1 } == true
      if let selector = command.selector,
        ["control-plane", "master"].contains(where: selector.hasSubstring)
      {
        // The selector hides other nodes, which may host etcd members.
        parts[index].stated.isPartialView = true
      } else if command.selector != nil || isCut {
        parts[index].nodesStatedAt = nil
        parts[index].memberList = .partial
      }
    }
  }

  /// Returns the commands in a file. `use-context` and `export` apply to all later commands.
  private static func all(in file: SourceFile) -> [PastedCommand] {
    var commands: [PastedCommand] = []
    var standing: Located<String>?
    for line in file.lines.prefix(maxLines) where line.count < maxLineLength {
      let words = file.wordRanges(in: line).map(file.located)
      let configuration = words.value(of: "--kubeconfig") ?? words.value(of: "KUBECONFIG")
      let context = words.value(of: "--context") ?? configuration?.map(PathName.stem)
      if let other = words.value(of: "use-context") ?? words.value(of: "kubectx") {
        standing = other
      } else if words.contains(where: { $0.value == "export" }), context != nil {
        standing = context
      } else if words.contains(where: { ["kubectl", "oc"].contains($0.value) }) {
        let resource = words.firstIndex {
          ["nodes", "node", "no"].contains($0.value.prefix { $0 != "/" })
        }
        let selector = ["-l", "--selector", "--field-selector"].firstResult(words.value)
        var command = PastedCommand(
          place: line.lowerBound, context: context ?? standing,
          selector: resource == nil ? nil : selector?.value)
        if let resource {
          command.names = Set(words[resource...].map { String($0.value.trimmingPrefix("node/")) })
          let head = words.firstIndex { $0.value == "head" }
          command.lines = head.map { place in
            words[(place + 1)...].firstResult { Int($0.value.filter(\.isNumber)) } ?? 10
          }
        }
        commands.append(command)
      } else if words.contains(where: { $0.value == "etcdctl" }) {
        commands.append(PastedCommand(place: line.lowerBound))
      }
    }
    return commands
  }
}
