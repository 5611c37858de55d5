internal import ClusterModel

/// The elements of one failure class, in name order. Classes can share base events: a node is an
/// element of both `node` and `machine`.
struct ElementClass {
  let failureClass: FailureClass
  private(set) var elements: [(element: Element, event: Int)]

  init(_ failureClass: FailureClass, _ elements: [(name: String, event: Int)]) {
    self.failureClass = failureClass
    self.elements = elements.sorted {
      $0.name == $1.name ? $0.event < $1.event : Element.precedes($0.name, $1.name)
    }.map { (Element(failureClass, $0.name), $0.event) }
  }

  /// Returns the class without these events, or `nil` if it would be empty.
  func without(_ events: Set<Int>) -> ElementClass? {
    var left = self
    if !events.isEmpty { left.elements.removeAll { events.contains($0.event) } }
    return left.elements.isEmpty ? nil : left
  }

  /// The base events, in name order.
  var events: [Int] { elements.map(\.event) }

  /// Returns the elements for these base events, in name order.
  func elements(of events: Set<Int>) -> [Element] {
    elements.filter { events.contains($0.event) }.map(\.element)
  }
}
