import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// `improve --write` makes every change that it prints, and no other. The law reads both the file and the
/// printed lines with patterns of its own.
@Suite struct PrintedChangeLawTests {
  /// One entry of a list of machines.
  private struct Entry: Equatable {
    let section: String
    let zone: String?
    let node: String?
    let comment: String?
  }

  private static func spec(seed: UInt64) -> String {
    var random = SeededRandom(seed)
    let zones = random.pick([[], ["a", "b"], ["a", "b", "c"], ["a", "b", "c"]])
    let isFlow = random.oneIn(3)
    func list(_ key: String, _ stem: String, count: Int, isPlaced: Bool, more: (Int) -> String)
      -> String
    {
      let items = (1...count).map { number in
        let place = isPlaced && !zones.isEmpty ? ", domains: {zone: \(random.pick(zones))}" : ""
        let item = "{name: \(stem)\(number)\(more(number))\(place)}"
        return (isFlow ? "    \(item)," : "    - \(item)") + "  # about \(stem)\(number)\n"
      }
      return isFlow ? "\(key): [\n\(items.joined())    ]\n" : "\(key):\n\(items.joined())"
    }

    let nodeCount = random.pick([2, 2, 3, 4, 4])
    var text = "name: prod\ncontrolPlane:\n  endpoint: 10.0.0.9:6443\n"
    text += list("  nodes", "cp", count: nodeCount, isPlaced: true) { ", address: 10.0.1.\($0)" }
    if random.oneIn(2) {
      text += "etcd: stacked\n"
    } else {
      let (count, isPlaced) = (random.pick([2, 3, 4]), !random.oneIn(4))
      text += "etcd:\n  topology: external\n"
      text += list("  members", "kv", count: count, isPlaced: isPlaced) {
        ", address: 10.0.2.\($0)"
      }
    }
    let isHosted = random.oneIn(2)
    let (count, isPlaced) = (
      isHosted ? nodeCount : random.pick([1, 2]), !isHosted && !random.oneIn(4)
    )
    return text
      + list("loadBalancers", "lb", count: count, isPlaced: isPlaced) {
        ", kind: keepalived, vip: 10.0.0.9" + (isHosted ? ", node: cp\($0)" : "")
      }
  }

  private static func entries(in text: String) -> [String: Entry] {
    var entries: [String: Entry] = [:]
    var section = ""
    for line in text.split(separator: "\n") {
      if let key = line.firstMatch(of: /^ *(nodes|members|loadBalancers):/) {
        section = String(key.1)
      }
      guard let name = line.firstMatch(of: /\{name: ([\w-]+)/) else { continue }
      entries[String(name.1)] = Entry(
        section: section, zone: line.firstMatch(of: /\{zone: ([\w-]+)/).map { String($0.1) },
        node: line.firstMatch(of: /node: ([\w-]+)/).map { String($0.1) },
        comment: line.firstMatch(of: /# about (\w+)/).map { String($0.1) })
    }
    return entries
  }

  /// Returns the names that the printed changes mention after a verb, up to the next verb.
  private static func names(after verbs: Set<Substring>, in changes: Substring) -> Set<String> {
    let allVerbs: Set<Substring> = [
      "added", "removed", "moved", "placed", "guessed", "ran", "updated", "listed",
    ]
    var names: Set<String> = []
    var isWanted = false
    for word in changes.split(whereSeparator: { $0.isWhitespace || $0 == "," }) {
      if allVerbs.contains(word) { isWanted = verbs.contains(word) }
      if isWanted, word.wholeMatch(of: /(cp|kv|lb)[\d-]+/) != nil { names.insert(String(word)) }
    }
    return names
  }

  @Test func `the edited file has the printed changes and no others`() throws {
    var count = 0
    for seed in (0..<UInt64(120)).sampled(every: 10).sliced {
      let directory = try TemporaryDirectory()
      let text = Self.spec(seed: seed)
      try directory.write("cluster.yaml", text)
      let result = try Haplan.run(["improve", "--write", "cluster.yaml"], cwd: directory.url)
      let output = result.stderr + result.stdout
      let edited = try directory.read("cluster.yaml")
      let printed = output.firstMatch(of: /(?s)Changed cluster.yaml:\n(.*?)\n\n/)?.1 ?? ""
      let comment: Comment = "seed \(seed)\n\(text)became\n\(edited)\(output)"
      if !printed.isEmpty { count += 1 }

      let (before, after) = (Self.entries(in: text), Self.entries(in: edited))
      let added = after.filter { before[$0.key] == nil }
      let removed = before.filter { after[$0.key] == nil }
      let kept = before.filter { after[$0.key] != nil }
      #expect(
        Self.names(after: ["added"], in: printed) == Set(added.filter { $1.node == nil }.keys),
        comment)
      #expect(Self.names(after: ["removed"], in: printed) == Set(removed.keys), comment)
      #expect(
        Self.names(after: ["moved", "placed", "guessed"], in: printed)
          == Set(kept.filter { after[$0]?.zone != $1.zone }.keys), comment)
      #expect(
        printed.contains(/load\s+balancer\s+on\s+(the|each)\s+new/)
          == added.contains { $1.node != nil },
        comment)

      #expect(kept.allSatisfy { after[$0]?.node == $1.node && after[$0]?.comment == $0 }, comment)
      #expect(
        added.allSatisfy { $1.comment == nil && $1.node.map(added.keys.contains) != false }, comment
      )
      // Only a requirement or a single point of failure in a zone calls for a guess about zones.
      let guessed = kept.filter { $1.zone == nil && after[$0]?.zone != nil }
      let concernsZones = try Haplan.run(["check", "-"], text: text).stdout.contains(
        /not\s+of\s+zone/)
      #expect(guessed.isEmpty || concernsZones || added.contains { $1.zone != nil }, comment)
    }
    Sample.expectCases(count, atLeast: 80)
  }
}
