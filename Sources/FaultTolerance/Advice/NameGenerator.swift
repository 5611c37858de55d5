internal import Syntax

/// Generates names for new machines and failure domains that continue the existing series.
enum NameGenerator {
  /// Returns `master-4` after `master-3`, or `node4.prod` after `node3.prod`. The result is `nil`
  /// if the last name has no number.
  static func next(after names: [String], isTaken: (String) -> Bool = { _ in false }) -> String? {
    guard let last = names.last, IPAddress.parse(last) == nil else { return nil }
    let label = last.prefix { $0 != "." }
    let domain = last.dropFirst(label.count)
    let digits = label.suffix(label.utf8.reversed().prefix(while: \.isDigit).count)
    guard let number = Int(digits), number < 1_000_000 else { return nil }
    for next in (number + 1)... {
      let text = String(next)
      let zeros = String(repeating: "0", count: max(0, digits.count - text.count))
      let name = String(label.dropLast(digits.count)) + zeros + text + String(domain)
      if !names.contains(name), !isTaken(name) { return name }
    }
    return nil
  }

  /// Returns `count` new failure domains.
  static func domains(
    _ count: Int, besides names: [String], _ level: String
  ) -> [TopologyChange.Target] {
    var names = names
    return (0..<count).map { _ in
      // A name with other characters could not be quoted in its `# replace:` comment.
      let name = (letterAfter(names) ?? next(after: names)).flatMap { name in
        name.utf8.allSatisfy { $0.isNamePart || "-.".utf8.contains($0) } ? name : nil
      }
      let target = TopologyChange.Target(
        name: name ?? unusedName(level, besides: names), isNew: true)
      names.append(target.name)
      return target
    }
  }

  /// Returns the next name in a lettered series, such as `eu-1c` after `eu-1a` and `eu-1b`.
  private static func letterAfter(_ names: [String]) -> String? {
    guard let last = names.last else { return "a" }
    let stem = last.dropLast()
    guard names.allSatisfy({ letter($0) != nil && $0.dropLast() == stem }),
      // `north` is a word, not the letter h of a series.
      names.count > 1 || stem.last?.isLetter != true,
      let most = names.compactMap(letter).max(), most < UInt8(ascii: "z")
    else { return nil }
    return "\(stem)\(Character(UnicodeScalar(most + 1)))"
  }

  private static func letter(_ name: String) -> UInt8? {
    guard let byte = name.utf8.last, (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte) else {
      return nil
    }
    return byte
  }

  private static func unusedName(_ level: String, besides names: [String]) -> String {
    var number = names.count + 1
    while names.contains("\(level)-\(number)") { number += 1 }
    return "\(level)-\(number)"
  }
}

extension [String] {
  /// Returns names for more failure domains of a type, continuing the pattern of these names.
  package func nextDomainNames(_ count: Int, level: String) -> [String] {
    NameGenerator.domains(count, besides: sorted(by: FaultTolerance.Element.precedes), level).map(
      \.name)
  }
}
