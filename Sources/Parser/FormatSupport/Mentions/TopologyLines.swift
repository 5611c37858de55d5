internal import ClusterModel
package import Syntax

/// The lines of a file that name the control plane's machines, their number, etcd or the VIP, either themselves or
/// by the keys above them. They are found by their words alone, in any format, and count from 1.
package struct TopologyLines {
  private let text: IndentedText
  private let fileName: String
  private let isAboutControlPlane: Bool

  /// The first words of a line that only describes something.
  private static let proseWords: Set = [
    "echo", "printf", "puts", "description", "msg", "log", "info", "error_message",
  ]
  /// The words that show `master` to be a branch.
  private static let gitWords: Set = ["git", "branch", "ref", "revision", "version", "origin"]
  /// The keys whose value belongs to the key above, or to the name beside them.
  private static let genericKeys: Set = ["default", "value"]
  private static let syntaxWords: Set = [
    "then", "config", "define", "groups", "host", "hostvars", "node", "var", "local", "count",
    "index", "toset",
  ]
  private static let loopWords: Set = ["for", "each", "times", "upto", "seq"]

  /// `isAboutControlPlane` means that any number of machines in the file may be that of the control plane.
  package init(in file: SourceFile, isAboutControlPlane: Bool) {
    text = IndentedText(file.withoutComments.bytes)
    fileName = PathName.stem(file.path)
    self.isAboutControlPlane = isAboutControlPlane
  }

  /// Returns whether a line is one of them.
  package func contains(_ line: Int) -> Bool {
    guard line <= text.lineCount else { return false }

    let statement = Statement(text.string(ofLine: line))
    guard let first = statement.names.first, !isProse(statement) else { return false }
    if statement.namesTopology { return true }
    if statement.names.contains(where: { Self.loopWords.contains($0.text) }) {
      return loopsOverControlPlane(at: line)
    }

    let keys = keyPath(of: line)
    guard Self.genericKeys.contains(first.text) else {
      return decides(statement, key: first, below: keys)
    }

    let owner = label(beside: line, keys: ["name", "path"]).map { [$0] + keys } ?? keys
    guard let key = owner.first?.names.last, !statement.isOtherSize(key) else { return false }
    // A JSON patch has its whole key path on one line.
    if key.describesMachines, owner[0].namesTopology { return true }
    return key.namesTopology || decides(statement, key: key, below: Array(owner.dropFirst()))
  }

  private func isProse(_ statement: Statement) -> Bool {
    let words = statement.names.map(\.text)
    let isTaskName =
      words[0] == "name" && statement.text.hasSubstring("name: ")
      && statement.value.split(separator: " ").count > 2
    let writesFile = statement.text.contains(">") || statement.text.hasSubstring("tee ")
    return statement.text.hasPrefix("#") || isTaskName
      || Self.proseWords.contains(words[0]) && !writesFile
  }

  /// Returns whether the keys above a line show it to be about the control plane.
  private func decides(_ statement: Statement, key: TopologyName, below keys: [Statement]) -> Bool {
    if statement.isOtherSize(key) { return false }

    let isListed = statement.isEntry && (keys.first?.isList == true || statement.isListItem)
    guard isListed || statement.isAssignment && (key.describesMachines || key.isCount) else {
      return false
    }

    for above in keys {
      if above.names.contains(where: \.isAboutOtherSubject) { return false }
      if above.namesTopology { return true }
      if !above.names.isEmpty, !above.names.contains(where: \.isNeutral) { return false }
    }
    let isNumberOfMachines = key.isCount && (key.isNeutral || key.text == "for_each")
    return isNumberOfMachines && (isAboutControlPlane || TopologyName(fileName).namesTopology)
  }

  /// Returns whether the first machines that a loop's body names are those of the control plane.
  private func loopsOverControlPlane(at line: Int) -> Bool {
    let body = text.blocks(around: line)[0].lines.map { Statement(text.string(ofLine: $0)) }
    let first = body.first {
      $0.namesTopology
        || $0.names.contains {
          KeyTerms.words(of: $0.text).contains { RoleWords.mentions(RoleWords.worker, in: $0) }
        }
    }
    let hasRange = body[0].text.hasSubstring("..")
    return first?.namesTopology ?? (isAboutControlPlane && hasRange)
  }

  /// Returns the keys above a line, from the innermost: its blocks, the `role` or `kind` beside each, and its INI section.
  private func keyPath(of line: Int) -> [Statement] {
    let headers = text.blocks(around: line).compactMap(\.header)
    var keys: [Statement] = []
    for (header, parent) in zip(headers, headers.dropFirst().map(Optional.some) + [nil]) {
      if let label = label(beside: header, keys: ["role", "kind"]) { keys.append(label) }
      if let parent { keys.append(Statement(text.string(ofLine: parent))) }
    }

    let section = (1..<line).reversed().lazy.map { text.string(ofLine: $0) }.first {
      $0.hasPrefix("[")
    }
    return keys + (section.map { [Statement($0)] } ?? [])
  }

  /// Returns the value of one of these keys in the same block as a line.
  private func label(beside line: Int, keys: [String]) -> Statement? {
    guard let block = text.blocks(around: line).dropFirst().first else { return nil }

    let siblings = [block.header].compactMap(\.self) + text.children(of: block)
    let labels = siblings.map { Statement(text.string(ofLine: $0)) }.filter {
      keys.contains($0.names.first?.text ?? "")
    }
    return labels.first.map { Statement($0.value.replacing("/", with: " ")) }
  }

  /// Returns the words of a line that cannot be secrets: the names of machines, and the syntax of a loop over them.
  package static func harmlessWords(in line: String) -> [String] {
    let statement = Statement(line)
    let words = line.split(whereSeparator: " \t\"',;{}[]()|\\=".contains).map(String.init)
    if statement.isAssignment, statement.hasPlainValue, statement.names[0].namesTopology {
      return words
    }

    return words.filter { word in
      IndentedText.names(in: word).allSatisfy { name in
        name.count <= 2 || loopWords.contains(name) || syntaxWords.contains(name)
          || TopologyName(name).namesTopology
      }
    }
  }

  /// One line, divided into names.
  private struct Statement {
    let text: String
    let names: [TopologyName]

    init(_ line: String) {
      text = String(line[...].trimmed)
      let words = IndentedText.names(in: text).filter {
        $0 != "-" && !["export", "local", "readonly"].contains($0)
      }
      names = words.map(TopologyName.init)
    }

    /// The text after the key.
    var value: String { String(text.drop { $0 != "=" && $0 != ":" }.dropFirst().trimmed) }

    /// Whether the value is one word, string or list, without a command or credentials in it or after it.
    var hasPlainValue: Bool {
      guard !value.contains(where: "=:@$`;&|".contains) else { return false }
      let closers: [Character: Character] = ["\"": "\"", "'": "'", "[": "]", "(": ")"]
      guard let closer = value.first.flatMap({ closers[$0] }) else {
        return !value.contains(where: \.isWhitespace)
      }
      return value.dropFirst().drop { $0 != closer }.count == 1
    }

    var isListItem: Bool { text.hasPrefix("- ") }

    /// Whether the first name is a key.
    var isAssignment: Bool {
      guard let key = names.first.flatMap({ text.rangeOfSubstring($0.text) }) else { return false }
      return text[key.upperBound...].first { !" \"'".contains($0) }.map("=:".contains) ?? false
    }

    /// Whether the line can be one machine of a list, unlike an attribute or a command.
    var isEntry: Bool {
      if isAssignment { return isListItem || value.isEmpty || value.hasPrefix("{") }
      return isListItem || text.hasPrefix("\"") || text.hasPrefix("{") || names[0].isNumbered
        || text.hasSubstring("ansible_")
    }

    var isList: Bool { text.hasPrefix("[") || text.hasSuffix("[") || names.last?.isList == true }

    /// Whether one of the names is about the topology, and is not a directory, an object or a Git branch.
    var namesTopology: Bool {
      if isAssignment, names[0].isAboutOtherSubject { return false }

      let isAboutGit = names.contains { TopologyLines.gitWords.contains($0.text.inLowercase) }
      return names.contains { name in
        guard name.namesTopology, !isOtherSize(name) else { return false }
        let isInPath = text.hasSubstring("/" + name.text) && !text.hasSubstring("//" + name.text)
        let isReceiver = name.text == "master" && text.hasPrefix("master.")
        return !isInPath && !isReceiver && !(isAboutGit && name.text == "master")
      }
    }

    /// Returns whether a key is the size of one machine, such as `Standard_D2`.
    func isOtherSize(_ key: TopologyName) -> Bool {
      key.isSize && value.contains("\"") && value.contains(where: \.isLetter)
    }
  }
}
