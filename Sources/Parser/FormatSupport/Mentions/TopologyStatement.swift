internal import ClusterModel
internal import Syntax

/// One line of any format, divided into names.
struct TopologyStatement {
  let text: String
  let names: [TopologyName]

  /// The first words of a line that only describes something.
  private static let proseWords: Set = [
    "echo", "printf", "puts", "description", "msg", "log", "info", "error_message",
  ]
  /// The words that show `master` to be a branch.
  private static let gitWords: Set = ["git", "branch", "ref", "revision", "version", "origin"]
  static let loopWords: Set = ["for", "each", "times", "upto", "seq"]

  init(_ line: String) {
    text = String(line[...].trimmed)
    let words = IndentedText.names(in: text).filter {
      $0 != "-" && !["export", "local", "readonly", "declare", "-a", "-A"].contains($0)
    }
    names = words.map(TopologyName.init)
  }

  // MARK: Form

  var isProse: Bool {
    guard let first = names.first?.text else { return false }

    let isTaskName =
      text.trimmingPrefix("- ").hasPrefix("name: ") && value.split(separator: " ").count > 2
    let writesFile = text.contains(">") || text.hasSubstring("tee ")
    return text.hasPrefix("#") || isTaskName || Self.proseWords.contains(first) && !writesFile
  }

  var isListItem: Bool { text.hasPrefix("- ") }

  /// Whether the first name is a key.
  var isAssignment: Bool {
    guard let key = names.first.flatMap({ text.rangeOfSubstring($0.text) }) else { return false }
    return text[key.upperBound...].first { !" \"'".contains($0) }.map("=:".contains) ?? false
  }

  var isLoop: Bool { !isAssignment && names.contains { Self.loopWords.contains($0.text) } }

  /// Whether the line can be one machine of a list, unlike an attribute or a command.
  var isEntry: Bool {
    if isAssignment { return isListItem || value.isEmpty || value.hasPrefix("{") }
    return isListItem || text.hasPrefix("\"") || text.hasPrefix("{")
      || names.first?.isNumbered == true
      || text.hasSubstring("ansible_")
  }

  var isList: Bool { text.hasPrefix("[") || text.hasSuffix("[") || names.last?.isList == true }

  // MARK: Subject

  /// The names that are about the topology, and are not a directory, an object or a Git branch.
  var topologyNames: [TopologyName] {
    if isAssignment, names[0].isAboutOtherSubject { return [] }

    let isAboutGit = names.contains { Self.gitWords.contains($0.text.inLowercase) }
    return names.filter { name in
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

  /// The role that the line gives one machine, as `role: master`, `etcd = true` and `--control-plane` do.
  var givenRole: TopologyStake.Kind? {
    if names.contains(where: { $0.text == "--control-plane" }) { return .nodes }

    return zip(names, names.dropFirst()).firstResult { key, value in
      guard !text.hasSubstring("=="), !text.hasSubstring("!=") else { return nil }
      if value.text.inLowercase == "true" { return key.isOnlyRole ? key.role : nil }
      return key.isRoleKey ? value.roleAsValue : nil
    }
  }

  // MARK: Value

  /// The text after the key.
  var value: String { String(text.drop { $0 != "=" && $0 != ":" }.dropFirst().trimmed) }

  /// The value without any command after it.
  private var ownValue: String {
    let closers: [Character: Character] = ["\"": "\"", "'": "'", "(": ")"]
    if let closer = value.first.flatMap({ closers[$0] }) {
      return String(value.dropFirst().prefix { $0 != closer })
    }
    let isShellWord = text.first { $0 == "=" || $0 == " " } == "=" || text.hasPrefix("export ")
    return isShellWord && !value.hasPrefix("[")
      ? String(value.prefix { !" ;".contains($0) }) : value
  }

  /// The value if it is an integer, or the integer in `${NAME:-3}`.
  var number: Int? {
    let fallback = ownValue.split(separator: ":-").last.map(String.init) ?? ""
    return Int(fallback.filter { !",;}".contains($0) })
  }

  var boolean: Bool? {
    let word = ownValue.inLowercase.filter(\.isLetter)
    return ["true", "yes", "on"].contains(word)
      ? true : ["false", "no", "off"].contains(word) ? false : nil
  }

  /// The items of a value that is written out, unlike a reference or a call.
  var items: [String] {
    let list = ownValue.trimmingPrefix("toset(").trimmingPrefix("tolist(").trimmingPrefix("%w")
    if list.hasSubstring("[{") || list.hasSubstring("[ {") {
      return list.filter { $0 == "{" }.map { _ in "" }
    }

    let words = String(list).words(separatedBy: " \t,;\"'[]()")
    let isComputed =
      list.dropFirst().contains("(") || list.hasPrefix("{") || list.hasSubstring("{{")
      || words.first == "for"
      || words.count == 1 && words[0].contains("$")
      || list == value && !list.hasPrefix("[")
        && words.first?.contains(/^(var|local|module|data|\w+_\w+)\./) == true
    if isComputed { return [] }
    return addresses.isEmpty || addresses.count * 2 > words.count ? words : addresses
  }

  var addresses: [String] {
    text.words(separatedBy: " \t,;\"'[](){}=/:@\\").filter {
      $0.contains(".") && IPAddress.parse($0) != nil
    }
  }

  /// The number of times that a loop runs, if that is written out.
  var loopSize: Int? {
    let numbers = names.compactMap { Int($0.text) }
    let isRange =
      text.hasSubstring("..")
      || names.contains { ["seq", "upto", "times", "range"].contains($0.text) }
    if isRange {
      let isWrittenOut = !text.contains(/(seq|\.\.|upto\()[ \d]*["$A-Za-z_]/)
      guard isWrittenOut, let last = numbers.last, last < 1000, numbers[0] >= 0 else { return nil }
      return numbers.count == 1 ? last : last - numbers[0] + 1
    }

    guard let list = text.split(separator: " in ").dropFirst().first?.prefix(while: { $0 != ";" })
    else {
      return nil
    }
    let words = String(list).words(separatedBy: " \t")
    return words.count == 1 && list.contains(where: "$.".contains) && addresses.isEmpty
      || text.contains("[") ? nil : words.count
  }
}
