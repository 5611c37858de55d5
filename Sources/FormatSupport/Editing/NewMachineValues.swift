internal import ClusterModel
internal import Syntax

/// Derives the values of a new machine from those of the machine that it imitates.
package struct NewMachineValues {
  /// The old machine's names and address, each with the new one's.
  private var replacements: [(old: String, new: String)] = []
  /// The numbers that end the two names, as in `cp2` and `cp3`.
  private let numbers: (old: Int, new: Int)?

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
  private static let singularWords: Set = ["primary", "first", "init", "bootstrap"]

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
    numbers = oldName.flatMap(Self.number).flatMap { old in Self.number(in: name).map { (old, $0) }
    }
  }

  /// Also replaces another name, such as that of the node that an etcd member runs on.
  package mutating func replace(_ old: String, by new: String) {
    replacements.insert((old, new), at: 0)
  }

  /// Returns the new machine's value for a key, or `nil` if it does without the key. `others` has the
  /// value of each other sibling, or `nil` for one that lacks the key.
  package func value(like old: String, key: String, others: [String?]) -> String? {
    let words = Set(KeyTerms.words(of: key).map(\.inLowercase))
    if !words.isDisjoint(with: Self.secretWords) { return MadeUpValue.unknown.text }
    if !others.isEmpty, others.allSatisfy({ $0 == old }) { return old }
    if !words.isDisjoint(with: Self.noteWords) { return nil }
    let renamed = renamed(old)
    if renamed != old { return renamed }
    if others.contains(nil) { return nil }
    if old == "true", !words.isDisjoint(with: Self.singularWords) { return "false" }
    // Only one keepalived instance starts in the `MASTER` state.
    if old == "MASTER", words.contains("state") { return "BACKUP" }
    if others.contains(old) || YAMLText.words.contains(old.inLowercase) { return old }
    // A new machine ranks below the others.
    if words.contains("priority"),
      let lowest = ([old] + others).compactMap({ $0.flatMap { Int($0) } }).min(),
      lowest > 10
    {
      return String(lowest - 10)
    }
    let terms = KeyTerms(key)
    let isAddress = IPAddress.parse(old) != nil
    if isAddress, terms?.has(.vip) != true,
      !others.isEmpty || !words.isDisjoint(with: Self.addressWords)
    {
      return MadeUpValue.unknown.text
    }
    // Sizes and flags may differ between machines without identifying one.
    let isSetting = key.hasPrefix("-") || old.hasPrefix("-") || old.first?.isNumber == true
    let isOwn =
      !words.isDisjoint(with: Self.identifyingWords)
      || !others.isEmpty && !isSetting && terms.map { $0.has(.name) || $0.has(.address) } != false
    return isOwn ? renumbered(old) ?? MadeUpValue.unknown.text : old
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

  /// Returns `etcd3` for `etcd2`, if the names go from `cp2` to `cp3`.
  private func renumbered(_ text: String) -> String? {
    let digits = text.suffix(text.utf8.reversed().prefix(while: \.isDigit).count)
    let stem = text.dropLast(digits.count)
    guard let numbers, Int(digits) == numbers.old, !stem.contains(where: \.isNumber) else {
      return nil
    }
    let new = String(numbers.new)
    return stem + String(repeating: "0", count: max(0, digits.count - new.count)) + new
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
