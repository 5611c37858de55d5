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

  /// Returns a name that continues a series of host names: `cp3-prod` after `cp2-prod`, `etcd-c` after
  /// `etcd-b`, or `edge-lb-2` after a lone `edge-lb`. The result is `nil` if they have no pattern.
  static func host(after names: [String], isTaken: (String) -> Bool) -> String? {
    guard let last = names.last, IPAddress.parse(last) == nil else { return nil }
    let labels = names.map { $0.prefix { $0 != "." } }
    let label = last.prefix { $0 != "." }
    let domain = last.dropFirst(label.count)
    func isFree(_ name: String) -> Bool { !names.contains(name) && !isTaken(name) }
    // The series is in the part that differs, which may come before a common ending such as `-fra1`.
    let ending = label.indices.filter { "-_".contains(label[$0]) }.map { label[$0...] }.first {
      ending in
      names.count > 1
        ? labels.allSatisfy { $0.hasSuffix(ending) }
        : !ending.contains(where: \.isNumber)
          && label.dropLast(ending.count).last?.isNumber == true
    }
    let rest = String(ending ?? "") + domain
    var stems = labels.map { String($0.dropLast(ending?.count ?? 0)) }
    if let stem = next(after: stems, isTaken: { !isFree($0 + rest) }) { return stem + rest }
    while let stem = letterAfter(stems) {
      if isFree(stem + rest) { return stem + rest }
      stems.append(stem)
    }
    guard names.count == 1 else { return nil }
    return next(after: ["\(label)-1\(domain)"], isTaken: isTaken)
  }

  /// Returns the name of a machine in `target`, if each name includes its failure domain in the same
  /// position: `ld6-cp1` beside `ld4-cp1` and `ld5-cp1`, or `etcd-b2` beside `etcd-a1` and `etcd-b1`.
  static func host(
    in target: String, besides machines: [(name: String, domain: String)], isTaken: (String) -> Bool
  ) -> String? {
    let domains = machines.map(\.domain).uniqued
    guard domains.count > 1 else { return nil }
    let domainStem = commonPrefix(of: domains + [target])
    let nameStem = commonPrefix(of: machines.map(\.name))
    let endings = machines.compactMap { name, domain -> Substring? in
      let token = domain.dropFirst(domainStem.count)
      let rest = name.dropFirst(nameStem.count)
      // In `cp-1` on rack `r1`, the number counts the machines.
      let isCounter = Int(token) != nil && rest.dropFirst(token.count).first ?? "." == "."
      return token.isEmpty || isCounter || !rest.hasPrefix(token)
        ? nil : rest.dropFirst(token.count)
    }
    guard endings.count == machines.count else { return nil }
    let peers = machines.filter { $0.domain == target }.map(\.name)
    let first = nameStem + target.dropFirst(domainStem.count) + endings[0]
    guard peers.isEmpty, !isTaken(first) else {
      return host(after: peers.isEmpty ? [first] : [peers[peers.count - 1]], isTaken: isTaken)
    }
    return first
  }

  private static func commonPrefix(of names: [String]) -> String {
    names.reduce(names[0]) { prefix, name in String(zip(prefix, name).prefix(while: ==).map(\.0)) }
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
      let most = names.compactMap(letter).max(), (most + 1).isLetter
    else { return nil }
    return "\(stem)\(Character(UnicodeScalar(most + 1)))"
  }

  private static func letter(_ name: String) -> UInt8? {
    name.utf8.last.flatMap { $0.isLetter ? $0 : nil }
  }

  private static func unusedName(_ level: String, besides names: [String]) -> String {
    // `dc-3` follows `dc-east` and `dc-west`.
    let stems = Set(names.map { $0.prefix(while: \.isLetter) })
    let isShared =
      names.count > 1 && stems.count == 1
      && names.allSatisfy { $0.drop(while: \.isLetter).hasPrefix("-") }
    let stem =
      stems.first.flatMap { isShared && $0.allSatisfy(\.isASCII) && !$0.isEmpty ? String($0) : nil }
      ?? level
    var number = names.count + 1
    while names.contains("\(stem)-\(number)") { number += 1 }
    return "\(stem)-\(number)"
  }
}

extension [String] {
  /// The host name that continues the pattern of these names, if they have one.
  package var nextHostName: String? { NameGenerator.host(after: self) { _ in false } }

  /// Returns names for more failure domains of a type, continuing the pattern of these names.
  package func nextDomainNames(_ count: Int, level: String) -> [String] {
    NameGenerator.domains(count, besides: sorted(by: FaultTolerance.Element.precedes), level).map(
      \.name)
  }
}
