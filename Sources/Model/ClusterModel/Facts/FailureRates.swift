/// The failure rate of one element.
public struct FailureRate: Sendable, Hashable {
  /// The fraction of time that the element is down, from 0 to 1.
  public let unavailability: Double
  /// The mean time to repair in hours, if given.
  public let repairHours: Double?

  public init(unavailability: Double, repairHours: Double?) {
    self.unavailability = unavailability
    self.repairHours = repairHours
  }
}

/// The failure rates that the user assumes. They are used only to compute availability.
public struct FailureRates: Sendable {
  /// The default rate of each failure class.
  public let classes: [String: FailureRate]
  /// The rates of individual elements, keyed by class and name. They override the class default.
  public let elements: [String: [String: FailureRate]]

  public init(classes: [String: FailureRate], elements: [String: [String: FailureRate]]) {
    self.classes = classes
    self.elements = elements
  }

  /// Returns the failure rate of an element, or `nil` if it never fails.
  public func failing(of className: String, _ name: String) -> FailureRate? {
    elements[className]?[name] ?? classes[className]
  }
}
