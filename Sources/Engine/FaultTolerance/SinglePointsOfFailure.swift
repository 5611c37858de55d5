/// The elements whose loss alone takes a service down.
package struct SinglePointsOfFailure: Sendable, Hashable {
  /// The elements that do so whatever is unknown, by class and name. A service that is down has none.
  package let certain: [Element]
  /// Whether the service is known to be up, so that there are no others.
  package let isComplete: Bool

  /// The list, or `nil` if it is empty only because the service is down or its status is unknown.
  package var known: [Element]? { isComplete || !certain.isEmpty ? certain : nil }
}
