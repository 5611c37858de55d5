internal import Syntax

/// The line above a code block or command that says which machines to run it on.
package struct MachineCaption {
  private var words: [Substring] = []
  /// The machines that the line names. "The second server" becomes `master-2`.
  private(set) var machines: [String] = []
  /// Whether the machines are identified only by ordinal, not by name.
  private(set) var isCounted = false
  private var isHeading = false

  /// Reads the nearest line above `place`. For a code block, falls back to the section heading if
  /// that line mentions no machine.
  init(above place: Span, in file: SourceFile, isBlock: Bool = false) {
    var end = min(Int(place.start), file.bytes.count)
    // Stop at the second fence, which closes the previous block.
    var fences = 0
    while end > 0, fences < 2 {
      let start = file.bytes[..<(end - 1)].lastIndex(of: 0x0A).map { $0 + 1 } ?? 0
      let text = file.text(start..<end).split(whereSeparator: \.isWhitespace).joined(separator: " ")
      end = start
      if text.hasPrefix("```") || text.hasPrefix("~~~") {
        fences += 1
      } else if text.utf8.count > Self.maxLineLength {
        break
      } else if !text.isEmpty {
        read(text)
        break
      }
    }
    // Headings occur only between blocks. Inside a block, `#` starts a comment.
    var isOutside = fences < 2
    let limit = max(0, end - Self.maxHeadingDistance)
    let needsHeading = isBlock && !mentionsMachines
    while needsHeading, end > limit, fences < Self.maxFenceLines {
      let start = file.bytes[..<(end - 1)].lastIndex(of: 0x0A).map { $0 + 1 } ?? 0
      let line = file.bytes[start..<end]
      end = start
      if line.starts(with: "```".utf8) || line.starts(with: "~~~".utf8) {
        isOutside.toggle()
        fences += 1
      }
      guard isOutside,
        line.starts(with: "#".utf8) || line.starts(with: "**".utf8) || line.starts(with: "==".utf8)
      else { continue }
      isHeading = true
      if line.count <= Self.maxLineLength { read(file.text(line.indices)) }
      break
    }
  }

  private mutating func read(_ line: String) {
    let text = line.inLowercase.replacing("(", with: " which ")
    // Drop list item numbers.
    let all = Self.joiningMachineNumbers(
      text.split { !$0.isLetter && !$0.isNumber && $0 != "-" && $0 != "." }
        .filter { $0.last != "." || Int($0.dropLast()) == nil })
    // Cut `On m2, which joins m1:` and `m2 (Ubuntu24, eth0):` after `m2`, but not `The first
    // (m1):`.
    let relation = all.indices.first { index in
      Self.relationWords.contains(all[index])
        && all[..<index].contains {
          Self.isMachineName($0) || all[index] != "which" && Self.orders[$0] != nil
        }
    }
    words = Array(all[..<(relation ?? all.endIndex)])
    machines = words.filter(Self.isMachineName).map(String.init).uniqued
    isCounted = machines.isEmpty && !ordinalMachinePositions.isEmpty
    if isCounted { machines = ordinalMachinePositions.map { "master-\($0)" } }
  }

  /// Turns `master 2`, `masters 2 and 3` and `master 2-3` into machine names.
  private static func joiningMachineNumbers(_ words: [Substring]) -> [Substring] {
    var result: [Substring] = []
    var noun: Substring?
    for word in words {
      let ends = word.split(separator: "-", omittingEmptySubsequences: false).map { Int($0) }
      guard let first = ends[0], let last = ends[ends.count - 1], ends.count < 3,
        word.utf8.count < 6, (0..<10).contains(last - first)
      else {
        if word != "and", word != "und" { noun = nil }
        result.append(word)
        continue
      }
      if let own = result.last,
        let name = machineNouns.first(where: { own == $0 || own == "\($0)s" })
      {
        noun = name
        result.removeLast()
      }
      guard let noun else {
        result.append(word)
        continue
      }
      result += (first...last).map { "\(noun)-\($0)" }
    }
    return result
  }

  /// The maximum length in bytes of a line that names machines. A longer line is a paragraph.
  private static let maxLineLength = 300
  /// The maximum number of bytes between a block and its heading.
  private static let maxHeadingDistance = 1 << 14
  /// The maximum number of fence lines between a block and its heading.
  private static let maxFenceLines = 40

  private static let machineNouns: [Substring] = [
    "master", "server", "node", "machine", "controller",
  ]
  private static let nonMachineNouns: Set<Substring> = [
    "node", "nodes", "server", "servers", "master", "masters", "host", "hosts", "machine",
    "machines", "controller", "controllers", "plane", "planes", "control-plane", "control-planes",
    "servern", "knoten",
  ]
  private static let relationWords: Set<Substring> = [
    "which", "joins", "joining", "to", "via", "from",
  ]

  /// Ordinal words and their positions, or 0 if the position is unspecified.
  private static let orders: [Substring: Int] = [
    "first": 1, "second": 2, "third": 3, "fourth": 4, "fifth": 5, "last": 0, "next": 0, "one": 0,
    "1st": 1, "2nd": 2, "3rd": 3,
    "ersten": 1, "erster": 1, "zweiten": 2, "zweiter": 2, "dritten": 3, "dritter": 3,
  ]
  private static let numberWords: [Substring: Int] = [
    "both": 2, "two": 2, "2": 2, "three": 3, "3": 3, "four": 4, "4": 4, "beiden": 2, "zwei": 2,
  ]
  private static let remainderWords: Set<Substring> = [
    "other", "others", "further", "additional", "remaining", "subsequent", "every", "each", "all",
    "both", "anderen", "weiteren", "allen", "jedem",
  ]
  private static let pluralWords: Set<Substring> = [
    "servers", "nodes", "masters", "machines", "hosts", "planes", "others", "each", "every", "all",
    "both",
  ]
  private static let programNames: Set<Substring> = [
    "k3s", "k8s", "rke2", "k0s", "k3sup", "ipv4", "ipv6",
  ]
  /// The words of a caption that are not part of a machine's name.
  package static let further = nonMachineNouns.union(programNames).union([
    "on", "and", "the", "-", "then", "run", "first", "second", "third", "which", "control", "join",
    "add", "install", "start", "initialise", "initialize", "bootstrap", "cluster", "kubernetes",
    "auf", "dem", "den", "und",
  ])
  /// Prefixes of numbered words that are not machine names, such as `step1`.
  package static let steps = [
    "step", "part", "stage", "phase", "setup", "script", "install", "test",
  ]

  /// Returns whether a word looks like a machine name, such as `cp-2`.
  private static func isMachineName(_ word: Substring) -> Bool {
    word.first?.isLetter == true && word.contains(where: \.isNumber) && !programNames.contains(word)
      && !word.hasPrefix("v1") && !steps.contains(where: word.hasPrefix)
  }

  /// The positions meant by `Second and third server` or `On the other two servers`. Empty if the
  /// line says anything more.
  private var ordinalMachinePositions: [Int] {
    let rest = words.filter { !Self.further.contains($0) && Self.orders[$0] == nil }
    let own = words.compactMap { Self.orders[$0] }
    if rest.isEmpty { return own.contains(0) ? [] : own }
    guard own.isEmpty, rest.contains(where: Self.remainderWords.contains),
      let number = rest.firstResult({ Self.numberWords[$0] }),
      rest.allSatisfy({ Self.remainderWords.contains($0) || Self.numberWords[$0] != nil })
    else { return [] }
    return Array(2...(number + 1))
  }

  /// Whether the line only lists machines, as in `# m1` or `On m2 and m3:`.
  var listsOnlyMachines: Bool {
    !machines.isEmpty
      && (!ordinalMachinePositions.isEmpty
        || words.allSatisfy { Self.isMachineName($0) || Self.further.contains($0) })
      && !machines.contains { $0.hasSubstring(".") || $0.last?.isNumber != true }
  }

  /// Whether the line refers to any machine.
  private var mentionsMachines: Bool {
    !machines.isEmpty || refersToMultipleMachines || words.contains { Self.orders[$0] != nil }
  }

  /// Whether the line refers to several machines, as in `On cp-2 and cp-3:` or `On the other
  /// servers:`, but not `On the first of the servers:`. A bare `servers` in a heading is only a
  /// topic.
  var refersToMultipleMachines: Bool {
    let orders = words.count { Self.orders[$0] != nil }
    if orders > 0 || !machines.isEmpty { return orders > 1 || machines.count > 1 }
    return !isHeading && words.contains(where: Self.pluralWords.contains)
      || words.contains(where: Self.remainderWords.contains)
        && words.contains(where: Self.nonMachineNouns.contains)
  }
}
