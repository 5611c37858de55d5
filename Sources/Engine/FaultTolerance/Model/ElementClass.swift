internal import ClusterModel

/// The elements of one failure class, in name order. Classes can share base events: a node is an
/// element of both `node` and `machine`.
struct ElementClass {
  let failureClass: FailureClass
  private(set) var elements: [(element: Element, event: Int)]

  /// Creates a class from its elements' names and base events, in any order.
  init(_ failureClass: FailureClass, _ elements: [(name: String, event: Int)]) {
    self.failureClass = failureClass

    let sortedElements = elements.sorted { left, right in
      // Names can repeat, as with the members of two etcd clusters.
      if left.name == right.name { return left.event < right.event }
      return Element.precedes(left.name, right.name)
    }
    self.elements = sortedElements.map { name, event in (Element(failureClass, name), event) }
  }

  /// Returns the class without these events, or `nil` if it would be empty.
  func without(_ events: Set<Int>) -> ElementClass? {
    var remaining = self
    if !events.isEmpty { remaining.elements.removeAll { events.contains($0.event) } }
    return remaining.elements.isEmpty ? nil : remaining
  }

  /// The base events, in name order.
  var events: [Int] { elements.map(\.event) }

  /// Returns the elements for these base events, in name order.
  func elements(of events: Set<Int>) -> [Element] {
    elements.filter { events.contains($0.event) }.map(\.element)
  }
}
