internal import Syntax

/// Generates names for new machines and failure domains that continue the existing series.
enum NameGenerator {
  /// Returns `master-4` after `master-3`, or `node4.prod` after `node3.prod`. The result is `nil`
  /// if the last name has no number.
  static func next(after names: [String], besides others: Set<String> = []) -> String? {
    guard let last = names.last, IPAddress.parse(last) == nil else { return nil }
    let label = last.prefix { $0 != "." }
    let domain = last.dropFirst(label.count)
    let digits = String(label.reversed().prefix { $0.isASCII && $0.isNumber }.reversed())
    guard let number = Int(digits), number < 1_000_000 else { return nil }
    let taken = others.union(names)
    return (number + 1...number + taken.count + 1).lazy.map { next in
      let text = String(next)
      let zeros = String(repeating: "0", count: max(0, digits.count - text.count))
      return "\(label.dropLast(digits.count))\(zeros)\(text)\(domain)"
    }.first { !taken.contains($0) }
  }

  /// Returns `count` new failure domains.
  static func domains(
    _ count: Int, besides names: [String], _ level: String
  ) -> [TopologyChange.Target] {
    var names = names
    return (0..<count).map { _ in
      let isLettered = names.allSatisfy { $0.utf8.count == 1 && letter($0) != nil }
      let name = letterAfter(names) ?? next(after: names) ?? unusedName(level, besides: names)
      names.append(name)
      return TopologyChange.Target(name: name, isNew: true, isNamed: isLettered)
    }
  }

  /// Returns the next name in a lettered series, such as `eu-1c` after `eu-1a` and `eu-1b`.
  private static func letterAfter(_ names: [String]) -> String? {
    guard let last = names.last else { return "a" }
    let stem = last.dropLast()
    guard names.allSatisfy({ letter($0) != nil && $0.dropLast() == stem }),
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
