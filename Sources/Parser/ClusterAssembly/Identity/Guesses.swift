internal import ClusterModel
internal import Syntax

/// Pairs what no stated fact connects, and keeps the assumptions that this takes. Every pairing by position
/// goes through `pair`.
struct Guesses {
  /// One of the things on either side of a pairing.
  struct Item {
    let index: Int
    let name: String
    /// The properties that can affect an answer. Items with equal traits are interchangeable.
    var traits = ""
    /// The traits without a name that nothing refers to. Swapping two items that are equal in these changes only
    /// which name an answer has, so the search for other pairings skips that.
    var anonymousTraits: String?

    fileprivate var searchKey: String { anonymousTraits ?? traits }
  }

  /// The choices of the merge that this is part of.
  var choices = PairingChoices()
  private(set) var assumptions: [Located<Assumption>] = []
  /// Whether anything was paired, even without an assumption.
  private(set) var hasPaired = false

  /// Pairs each item with a candidate, and returns their indices.
  ///
  /// - Parameters:
  ///   - isAlwaysStated: Whether the pairing is in doubt even if there is no other. Otherwise the assumption
  ///     is recorded only if another pairing could change an answer.
  ///   - isLikely: Whether something suggests a pair. These are taken first, and the rest in order.
  ///   - assumption: Returns the assumption for the names of the paired items and of their candidates.
  mutating func pair(
    _ items: [Item], with candidates: [Item], at span: Span, isAlwaysStated: Bool = false,
    isLikely: (_ item: Int, _ candidate: Int) -> Bool = { _, _ in false },
    assumption: ([String], [String]) -> Assumption = Assumption.sameMachines
  ) -> [(item: Int, candidate: Int)] {
    var free = candidates
    var partners = items.map { item in
      free.firstIndex { isLikely(item.index, $0.index) }.map { free.remove(at: $0) }
    }
    let matters =
      Self.differ(items, opposite: candidates) && Self.differ(candidates, opposite: items)
    let unpaired = items.indices.filter { partners[$0] == nil }
    let chosen = matters ? choosePartners(for: unpaired.map { items[$0] }, among: free) : free
    for (index, partner) in zip(unpaired, chosen) { partners[index] = partner }

    let pairs = zip(items, partners).compactMap { item, partner in partner.map { (item, $0) } }
    guard !pairs.isEmpty else { return [] }

    hasPaired = true
    if isAlwaysStated || matters {
      assumptions.append(Located(assumption(pairs.map(\.0.name), pairs.map(\.1.name)), span))
    }
    return pairs.map { ($0.index, $1.index) }
  }

  /// Returns a candidate for each item, while there are any. In a first merge, those are the first ones.
  func choosePartners(for items: [Item], among candidates: [Item]) -> [Item] {
    // If the items are alike, it matters only which candidates are taken, and not in which order.
    let areAlike = items.allSatisfy { $0.searchKey == items[0].searchKey }
    var free = candidates
    var partners: [Item] = []
    for stillNeeded in (0..<min(items.count, candidates.count)).reversed() {
      let options = free.indices.dropLast(areAlike ? stillNeeded : 0).uniqued { free[$0].searchKey }
      guard let index = choices.choose(from: options) else { break }

      partners.append(free.remove(at: index))
      if areAlike { free.removeFirst(index) }
    }
    return partners
  }

  mutating func assume(_ assumption: Assumption, at span: Span) {
    assumptions.append(Located(assumption, span))
  }

  mutating func append(_ other: Guesses) {
    assumptions += other.assumptions
    hasPaired = hasPaired || other.hasPaired
  }

  /// Returns whether it matters to the opposite side which of these it gets, or whether it gets one at all.
  private static func differ(_ items: [Item], opposite: [Item]) -> Bool {
    items.count < opposite.count || items.contains { $0.traits != items[0].traits }
  }
}

extension [FailureDomain] {
  /// The domains as the traits of a `Guesses.Item`.
  var traits: String { map { "\($0.level)=\($0.names)" }.sorted().joined() }

  /// Returns whether each of the other domains is among these, wherever it is stated.
  func includes(_ others: [FailureDomain]) -> Bool {
    others.allSatisfy { other in contains { $0.level == other.level && $0.names == other.names } }
  }
}
