/// A value that a fix had to invent, such as the name of a third zone. A comment on its line marks it:
/// `# replace: c with a real zone`. Where a comment is impossible, the value starts with `prefix`.
public struct MadeUpValue: Hashable, Sendable {
  /// A kind of machine, by the key of its section in a spec.
  public enum Machines: String, CaseIterable, Sendable {
    case controlPlane, etcd, loadBalancers

    fileprivate var noun: String {
      switch self {
      case .controlPlane: "control-plane nodes"
      case .etcd: "etcd members"
      case .loadBalancers: "load balancers"
      }
    }
  }

  public let text: String
  /// The value that the user must supply, such as `a real zone`.
  public let wanted: String
  /// For a real failure domain, the machines that a fix had to guess are in it. One comment marks that
  /// guess for all of them: `# confirm: where the load balancers are`.
  public let placedMachines: Machines?

  /// A new VIP, from the range that is reserved for documentation.
  public static let vip = MadeUpValue("192.0.2.10", replaceWith: "your VIP")
  /// A value of a new machine that only the user knows, such as its MAC address.
  public static let unknown = MadeUpValue("TODO", replaceWith: "the real value")
  /// The topology that is supposed for a file that does not say where etcd runs.
  public static let stackedEtcd = MadeUpValue(
    text: "stacked", wanted: "the real etcd topology", placedMachines: .etcd)
  /// The start of a name that is its own mark, in a format without comments.
  public static let prefix = "replace-this-"
  private static let network = "192.0.2."
  private static let addressOfMachine = "the address of "
  private static let separator = " with "
  private static let confirmationMarker = "# confirm: "
  /// Bounds the work on a very long line.
  private static let maxPerLine = 100

  private init(text: String, wanted: String, placedMachines: Machines?) {
    self.text = text
    self.wanted = wanted
    self.placedMachines = placedMachines
  }

  public init(_ text: String, replaceWith wanted: String) {
    self.init(text: text, wanted: wanted, placedMachines: nil)
  }

  /// Creates the name of a new machine that has no address.
  public init(host: String) { self.init(host, replaceWith: "a real host") }

  /// Creates the address of a machine that has no name either.
  public init(address: String) { self.init(address, replaceWith: "a real address") }

  /// Creates the address of a new machine.
  public init(address: String, of machine: String) {
    self.init(address, replaceWith: Self.addressOfMachine + machine)
  }

  /// Creates the guess that machines are in a failure domain.
  public init(_ domain: String, placing machines: Machines) {
    self.init(
      text: domain, wanted: "the real location of the \(machines.noun)", placedMachines: machines)
  }

  /// Returns addresses that a text does not have yet. They are reserved for documentation, because the
  /// next address in the user's subnet may belong to another host.
  public static func addresses(_ count: Int, besides bytes: ArraySlice<UInt8>) -> [String] {
    let unused = (11...254).lazy.map { network + String($0) }.filter {
      MadeUpValue(address: $0).ranges(in: bytes).isEmpty
    }
    return Array(unused.prefix(count))
  }

  /// The value's part of its comment.
  public var note: String {
    if self == .stackedEtcd { return "where etcd runs" }
    return placedMachines.map { "where the \($0.noun) are" } ?? text + Self.separator + wanted
  }

  /// The note in a sentence, where a name of one letter needs quotes.
  private var phrase: String { text.count == 1 ? "`\(text)`" + Self.separator + wanted : note }

  /// The user's task, such as `replace dc3 with a real zone` or `confirm where the load balancers are`.
  public var instruction: String { placedMachines == nil ? "replace " + phrase : "confirm " + note }

  /// Returns the comments, with the spaces before them, for a line that has these values.
  public static func comment(on values: [MadeUpValue]) -> String {
    let replaced = values.filter { $0.placedMachines == nil }.map(\.note).uniqued
    let guessed = values.filter { $0.placedMachines != nil }.map(\.note).uniqued
    return guessed.map { "  " + confirmationMarker + $0 }.joined()
      + MarkedPlaceholder.comment(describing: replaced)
  }

  /// Returns the user's tasks for several values as one imperative.
  public static func instruction(for values: [MadeUpValue], list: ([String]) -> String) -> String {
    let replaced = values.filter { $0.placedMachines == nil }.map(\.phrase).uniqued
    let guessed = values.filter { $0.placedMachines != nil }.map(\.instruction).uniqued
    return ((replaced.isEmpty ? [] : ["replace " + list(replaced)]) + guessed)
      .joined(separator: ", and ")
  }

  /// Returns the ranges at which the value is a whole word.
  public func ranges(in bytes: ArraySlice<UInt8>) -> [Range<Int>] {
    bytes.rangesOfSubstring(text).filter { range in
      bytes[..<range.lowerBound].last.map(Self.isWordPart) != true
        && bytes[range.upperBound...].first.map(Self.isWordPart) != true
    }
  }

  /// Returns the values that the user has not replaced yet. Changing a value or deleting its comment
  /// clears it.
  public static func all(in bytes: [UInt8]) -> [(value: MadeUpValue, range: Range<Int>)] {
    (replacements(in: bytes) + placements(in: bytes)).sorted {
      $0.range.lowerBound < $1.range.lowerBound
    }
  }

  /// Returns the guessed placements, each with the text before its comment. Only haplan's exact words
  /// count, because users write `# confirm:` comments of their own.
  private static func placements(in bytes: [UInt8]) -> [(value: MadeUpValue, range: Range<Int>)] {
    guard ByteSearch.contains("# confirm: where", in: bytes) else { return [] }
    let guesses = Machines.allCases.map { MadeUpValue("", placing: $0) } + [.stackedEtcd]
    return bytes.split(separator: UInt8(ascii: "\n")).flatMap { line in
      let end = line.rangeOfSubstring(" #")?.lowerBound ?? line.endIndex
      let code = line[..<end].drop { $0.isBlank || $0 == UInt8(ascii: "-") }
      return guesses.compactMap { value -> (MadeUpValue, Range<Int>)? in
        guard code.first != UInt8(ascii: "#"), let last = code.lastIndex(where: { !$0.isBlank }),
          line[end...].rangeOfSubstring(confirmationMarker + value.note) != nil
        else { return nil }
        return (value, code.startIndex..<last + 1)
      }
    }
  }

  private static func replacements(in bytes: [UInt8]) -> [(value: MadeUpValue, range: Range<Int>)] {
    guard ByteSearch.contains("replace", in: bytes) else { return [] }
    let lines = bytes.split(separator: UInt8(ascii: "\n")).filter { line in
      line.withUnsafeBufferPointer { ByteSearch.contains("replace", in: $0) }
    }
    return lines.flatMap { line in
      let code = line[..<(line.rangeOfSubstring(" #")?.lowerBound ?? line.endIndex)]
      guard code.first != UInt8(ascii: "#") else {
        return [(value: MadeUpValue, range: Range<Int>)]()
      }
      let prefixed = code.split { !isWordPart($0) }.filter { $0.starts(with: prefix.utf8) }.map {
        (
          MadeUpValue(String(decoding: $0, as: UTF8.self), replaceWith: "the real value"),
          $0.indices
        )
      }
      return prefixed
        + named(inComment: line[code.endIndex...]).filter { !$0.isReplaced }.compactMap { value in
          value.ranges(in: code).last.map { (value, $0) }
        }
    }
  }

  /// Whether a fix cannot have written this value. Replace-all in an editor changes a value in its
  /// comment too, so the comment alone does not show that it is still made up.
  private var isReplaced: Bool {
    if wanted == Self.unknown.wanted { return self != .unknown && !text.hasPrefix(Self.prefix) }

    let isAddress =
      wanted == Self.vip.wanted || self == MadeUpValue(address: text)
      || wanted.hasPrefix(Self.addressOfMachine)
    return isAddress && !text.hasSubstring(Self.network)
  }

  private static func named(inComment comment: ArraySlice<UInt8>) -> [MadeUpValue] {
    let notes = comment.split(separator: UInt8(ascii: "#")).prefix(maxPerLine).flatMap {
      MarkedPlaceholder.descriptions(in: "#" + String(decoding: $0, as: UTF8.self))
    }
    return notes.prefix(maxPerLine).compactMap { note in
      guard let range = note.rangeOfSubstring(separator), range.lowerBound > note.startIndex else {
        return nil
      }
      let wanted = note[range.upperBound...].split(whereSeparator: \.isWhitespace)
      return MadeUpValue(
        String(note[..<range.lowerBound]), replaceWith: wanted.joined(separator: " "))
    }
  }

  /// Returns whether a byte can be part of a name or an address.
  public static func isWordPart(_ byte: UInt8) -> Bool {
    byte.isNamePart || byte == UInt8(ascii: "-") || byte == UInt8(ascii: ".")
  }
}
