extension Array {
  /// Inserts an etcd endpoint at its member's position if the list follows the order of the members, and
  /// otherwise appends it. `member` returns the index of an endpoint's member, if that is known.
  package mutating func insert(_ endpoint: Element, inOrderOf member: (Element) -> Int?) {
    let members = compactMap(member)
    guard let own = member(endpoint), members == members.sorted() else { return append(endpoint) }
    insert(endpoint, at: firstIndex { member($0).map { $0 > own } == true } ?? endIndex)
  }
}
