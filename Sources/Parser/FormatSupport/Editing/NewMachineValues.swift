internal import Syntax

/// Derives the values of a new machine from those of the machine that it imitates.
package struct NewMachineValues {
  /// The old machine's names and address, each with the new one's.
  private var replacements: [(old: String, new: String)] = []
  /// The numbers that end the two names, as in `cp2` and `cp3`.
  private let nameNumbers: (old: Int, new: Int)?
  /// Whether only its SSH port distinguishes the old machine from others, as with Vagrant's forwarded ports.
  package var isIdentifiedByPort = false

  /// Ansible's variables for the SSH address.
  package static let sshHostKeys = ["ansible_host", "ansible_ssh_host"]
  /// Ansible's variables for the SSH port.
  package static let sshPortKeys = ["ansible_port", "ansible_ssh_port"]

  private static var placeholder: String { MadeUpValue.unknown.text }
  /// A longer word is neither a URL nor a path, and is not searched for names.
  private static let maxWordLength = 1024
  /// The words of keys whose values no two machines share.
  private static let identifyingWords: Set = [
    "id", "vmid", "uuid", "serial", "asset", "mac", "wwn", "bmc", "ipmi", "ilo", "idrac", "slot",
    "position", "index",
  ]
  private static let addressWords: Set = ["ip", "ips", "address", "addresses", "addr", "host"]
  private static let secretWords: Set = ["password", "passwd", "pass", "secret", "token"]
  private static let noteWords: Set = ["description", "comment", "comments", "note", "notes"]
  /// The words of Boolean keys that are true for one machine at most.
  private static let primaryOnlyWords: Set = ["primary", "first", "init", "bootstrap"]

  /// `oldHost` is the old machine's address or host name. `address` stands in for the new one's address.
  package init(name: String, address: String?, oldName: String?, oldHost: String?) {
    let host = oldHost.map { String($0.prefix { $0 != "/" }) }
    if let host, IPAddress.parse(host) != nil {
      replacements = [("[\(host)]", address ?? name), (host, address ?? name)]
    } else if let host, oldName.map({ Self.range(of: $0, in: host[...]) }) ?? nil == nil {
      let domain = name.hasSubstring(".") ? "" : host.drop { $0 != "." }
      replacements = [(host, name + domain)]
    }
    if let oldName, IPAddress.parse(oldName) == nil {
      replacements.append((oldName, name))
      // Other fields may use the short form of a fully qualified name.
      replacements.append((Self.label(of: oldName), Self.label(of: name)))
    }
    nameNumbers = oldName.flatMap(Self.number).flatMap { old in
      Self.number(in: name).map { (old, $0) }
    }
  }

  /// Also replaces another name, such as that of the node that an etcd member runs on.
  package mutating func replace(_ old: String, by new: String) {
    replacements.insert((old, new), at: 0)
  }

  /// Returns the new machine's value for a key, or `nil` to omit the key. A value that cannot be derived
  /// is a placeholder for the user to fill in.
  ///
  /// `old` is the value of the machine that is copied. `siblingValues` are those of the
  /// other machines in the same list, with `nil` for each that lacks the key.
  package func value(like old: String, key: String, others siblingValues: [String?]) -> String? {
    let field = Field(key: key, value: old, siblingValues: siblingValues)
    if field.keyHasWord(in: Self.secretWords) { return Self.placeholder }

    // With the connection of an existing host, Ansible would reconfigure that host.
    if Self.sshPortKeys.contains(key), isIdentifiedByPort { return Self.placeholder }
    if Self.sshHostKeys.contains(key), !old.hasSubstring("{{") {
      if isIdentifiedByPort { return old }
      return renamed(old) == old ? Self.placeholder : renamed(old)
    }
    if key == "ansible_connection", old == "local" { return nil }

    if field.isSameOnAllSiblings { return old }
    if field.keyHasWord(in: Self.noteWords) { return nil }

    // Replace the old machine's name or address: `/data/cp2` becomes `/data/cp3`.
    let renamedValue = renamed(old)
    if renamedValue != old { return renamedValue }

    // A key that some machines lack is optional.
    if field.isMissingOnAnySibling { return nil }
    // The new machine must not take over as primary.
    if let nonPrimaryValue = field.nonPrimaryValue { return nonPrimaryValue }
    if field.canBeShared { return old }
    if let priority = field.newLowestPriority { return String(priority) }

    // A value that belongs to the old machine alone must not be copied.
    if field.isMachineAddress { return Self.placeholder }
    if field.identifiesMachine { return renumbered(old) ?? Self.placeholder }
    return old
  }

  /// Returns a text with the new machine's name and address. A list with commas names other machines
  /// too, and stays as it is.
  package func renamed(_ text: String) -> String {
    if let whole = replacements.first(where: { $0.old == text }) { return whole.new }
    return text.split(separator: " ", omittingEmptySubsequences: false)
      .map { $0.contains(",") || $0.count > Self.maxWordLength ? String($0) : renamed(word: $0) }
      .joined(separator: " ")
  }

  private func renamed(word: Substring) -> String {
    let found = replacements.firstResult { old, new in
      Self.range(of: old, in: word).map { (range: $0, new: new) }
    }
    guard let (range, new) = found else { return String(word) }
    return renamed(word: word[..<range.lowerBound]) + new + renamed(word: word[range.upperBound...])
  }

  /// Returns `etcd3` for `etcd2`, if the names go from `cp2` to `cp3`. Returns `nil` unless the text's
  /// only number is that of the old name.
  private func renumbered(_ text: String) -> String? {
    let digits = text.suffix(text.utf8.reversed().prefix(while: \.isDigit).count)
    let stem = text.dropLast(digits.count)
    guard let nameNumbers, Int(digits) == nameNumbers.old, !stem.contains(where: \.isNumber) else {
      return nil
    }

    let newDigits = String(nameNumbers.new)
    let padding = String(repeating: "0", count: max(0, digits.count - newDigits.count))
    return stem + padding + newDigits
  }

  /// Returns the first range at which a name is not part of a longer word.
  private static func range(of name: String, in text: Substring) -> Range<String.Index>? {
    func continuesWord(_ character: Character?) -> Bool {
      character.map { $0.isLetter || $0.isNumber } ?? false
    }
    return text.ranges(of: name).first {
      !$0.isEmpty && !continuesWord(text[..<$0.lowerBound].last)
        && !continuesWord(text[$0.upperBound...].first)
    }
  }

  private static func label(of name: String) -> String { String(name.prefix { $0 != "." }) }

  private static func number(in name: String) -> Int? {
    Int(String(label(of: name).reversed().prefix(while: \.isNumber).reversed()))
  }
}

extension NewMachineValues {
  /// A key of the old machine, with its value there and on the sibling machines.
  private struct Field {
    private let key: String
    private let keyWords: Set<String>
    private let value: String
    private let siblingValues: [String?]

    init(key: String, value: String, siblingValues: [String?]) {
      self.key = key
      keyWords = Set(KeyTerms.words(of: key).map(\.inLowercase))
      self.value = value
      self.siblingValues = siblingValues
    }

    func keyHasWord(in words: Set<String>) -> Bool { !keyWords.isDisjoint(with: words) }

    private var hasSiblings: Bool { !siblingValues.isEmpty }
    var isSameOnAllSiblings: Bool { hasSiblings && siblingValues.allSatisfy { $0 == value } }
    var isMissingOnAnySibling: Bool { siblingValues.contains(nil) }

    /// Whether a sibling has the value too, or the value is a YAML keyword such as `true`.
    var canBeShared: Bool {
      siblingValues.contains(value) || YAMLText.words.contains(value.inLowercase)
    }

    /// The opposite of a value that only one machine can have, such as `primary: true` or
    /// keepalived's `state: MASTER`.
    var nonPrimaryValue: String? {
      if value == "true", keyHasWord(in: primaryOnlyWords) { return "false" }
      if value == "MASTER", keyWords.contains("state") { return "BACKUP" }
      return nil
    }

    /// For a priority, a positive number that ranks a new machine last: 80 after 100 and 90.
    var newLowestPriority: Int? {
      guard keyWords.contains("priority") else { return nil }

      let priorities = ([value] + siblingValues.compactMap(\.self)).compactMap { Int($0) }
      guard let lowest = priorities.min(), lowest > 10 else { return nil }
      return lowest - 10
    }

    /// Whether the value is the machine's own IP address rather than, say, the gateway's. Either the
    /// siblings have other values, as the caller has checked, or the key has a word such as `ip`.
    var isMachineAddress: Bool {
      guard IPAddress.parse(value) != nil else { return false }

      let isVirtualIP = KeyTerms(key)?.has(.vip) == true
      if isVirtualIP { return false }
      return hasSiblings || keyHasWord(in: addressWords)
    }

    /// Whether a value that no sibling shares is an identifier, such as a serial number.
    var identifiesMachine: Bool {
      if keyHasWord(in: identifyingWords) { return true }

      if hasSiblings, keyWords.contains("port") { return true }

      // Sizes and flags may differ between machines without identifying one.
      let isFlagOrSize = key.hasPrefix("-") || value.hasPrefix("-") || value.first?.isNumber == true
      guard hasSiblings, !isFlagOrSize else { return false }

      // An unknown key is assumed to hold an identifier, which would be wrong to copy.
      guard let terms = KeyTerms(key) else { return true }
      return terms.has(.name) || terms.has(.address)
    }
  }
}
