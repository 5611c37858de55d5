internal import ClusterModel
internal import FormatSupport
internal import Syntax

// Recognizes the kinds of line that etcdctl prints.
extension EtcdMembersText {
  /// Reads a line of JSON output, which can follow a log line.
  static func json(_ line: Range<Int>, _ file: SourceFile) -> ClusterFragment? {
    guard "[{".utf8.contains(file.bytes[line.lowerBound]) else { return nil }

    let hasEtcdctlKey = ["\"Endpoint\"", "\"endpoint\"", "\"members\""].contains {
      ByteSearch.contains($0, in: Array(file.bytes[line]))
    }
    guard hasEtcdctlKey, let root = JSONParser.parse(file.excerpt(line)).documents.first?.root
    else { return nil }
    return EtcdMembersReader(queriedAllMembers: false).read(root)
  }

  /// `Failed to get the status of endpoint https://10.0.0.3:2379 (context deadline exceeded)`.
  static func unresponsiveEndpoint(_ line: Range<Int>, _ file: SourceFile) -> Located<
    String
  >? {
    let head = Array("Failed to get the status of endpoint ".utf8)
    guard file.bytes[line].starts(with: head) else { return nil }
    let start = line.lowerBound + head.count
    let end =
      file.bytes[start..<line.upperBound].firstIndex(of: UInt8(ascii: " ")) ?? line.upperBound
    return file.located(start..<end)
  }

  /// Reads `https://10.0.0.3:2379 is unhealthy: …`, with or without the scheme, or a table row of
  /// endpoint, health and duration.
  static func health(
    _ line: Range<Int>, _ file: SourceFile
  ) -> (endpoint: Located<String>, isHealthy: Bool)? {
    let bytes = file.bytes[line]
    if let end = bytes.firstIndex(of: UInt8(ascii: " ")), bytes[..<end].contains(UInt8(ascii: ":"))
    {
      let rest = bytes[end...]
      let isHealthy = rest.starts(with: " is healthy: ".utf8)
      guard isHealthy || rest.starts(with: " is unhealthy: ".utf8) else { return nil }
      return (field(line.lowerBound..<end, file), isHealthy)
    }

    guard columnSeparators.contains(where: { bytes.starts(with: $0) }) else { return nil }
    let fields = fields(line, file)
    guard (3...5).contains(fields.count), fields[0].value.hasSubstring(":"), isBoolean(fields[1])
    else {
      return nil
    }
    return (fields[0], fields[1].value == "true")
  }

  /// Returns whether a line is a comment within the output. A `#` after an empty line starts a title
  /// instead, and the one in `# etcdctl member list` is a prompt.
  static func isComment(_ line: Range<Int>, _ file: SourceFile) -> Bool {
    guard file.bytes[line.lowerBound] == UInt8(ascii: "#") else { return false }

    let followsEmptyLine = file.bytes[safe: line.lowerBound - 2] == UInt8(ascii: "\n")
    return !followsEmptyLine && !ByteSearch.contains("etcdctl", in: Array(file.bytes[line]))
  }

  /// Returns whether the fields are `ID, started, name, peer URLs, client URLs, learner`.
  static func isMemberRow(_ fields: [Located<String>]) -> Bool {
    fields.count >= 4 && isMemberID(fields[0].value)
      && (fields[1].value == "started" || fields[1].value == "unstarted")
  }

  /// Returns whether the fields are `endpoint, ID, version, …, is leader, …`.
  static func isStatusRow(_ fields: [Located<String>]) -> Bool {
    fields.count >= 6 && isMemberID(fields[1].value) && fields[0].value.hasSubstring(":")
      && fields[3...].contains(where: isBoolean)
  }

  /// Returns the ID field of a row that `isMemberRow` or `isStatusRow` has rejected only for its ID.
  static func malformedID(in fields: [Located<String>]) -> Located<String>? {
    if fields.count >= 4, ["started", "unstarted"].contains(fields[1].value) { return fields[0] }
    let resemblesStatusRow =
      fields.count >= 6 && fields[0].value.hasSubstring("://")
      && fields[3...].contains(where: isBoolean)
    return resemblesStatusRow ? fields[1] : nil
  }

  static func isBoolean(_ field: Located<String>) -> Bool {
    field.value == "true" || field.value == "false"
  }

  private static func isMemberID(_ text: String) -> Bool {
    (1...16).contains(text.utf8.count)
      && text.allSatisfy { $0.isASCII && $0.isHexDigit }
  }

  /// Parses `"Key" : value`, and removes the quotes around a string value.
  static func entry(_ line: Range<Int>, _ file: SourceFile) -> (String, Located<String>)? {
    let bytes = file.bytes
    guard bytes[line.lowerBound] == UInt8(ascii: "\""),
      let keyEnd = bytes[(line.lowerBound + 1)..<line.upperBound].firstIndex(
        of: UInt8(ascii: "\"")),
      bytes[(keyEnd + 1)..<line.upperBound].starts(with: " : ".utf8)
    else { return nil }

    let valueStart = keyEnd + 1 + " : ".utf8.count
    var value = valueStart..<max(line.upperBound, valueStart)
    if value.count >= 2, bytes[value.lowerBound].isQuote, bytes[value.upperBound - 1].isQuote {
      value = value.lowerBound + 1..<value.upperBound - 1
    }
    return (file.text(line.lowerBound + 1..<keyEnd), field(value, file))
  }
}
