internal import ClusterModel

/// The availability of a service under the cluster's failure rates. Events fail and are repaired
/// independently. Common causes are modeled as failure domains.
package struct Availability: Sendable {
  /// The importance measures of one event.
  package struct Importance: Sendable, Hashable {
    /// The name of the event, as `class:name`.
    package let event: String
    /// The increase in the probability of an outage when this event has occurred.
    package let birnbaum: Double
    /// The probability that the event has occurred and is critical, given an outage.
    package let critical: Double?
    /// The probability that the event has occurred, given an outage.
    package let diagnostic: Double?
    /// The factor by which unavailability grows if the element stays down.
    package let riskAchievement: Double?
    /// The factor by which unavailability falls if the element never fails; `nil` if it falls to 0.
    package let riskReduction: Double?
  }

  /// The fraction of time that the service is down.
  package let unavailability: Double
  /// The number of minimal cut sets over the events with a failure rate, as a decimal string.
  package let cutSets: String
  /// The number of minimal cut sets of each size, as decimal strings.
  package let cutSetsByOrder: [Int: String]
  /// Up to 20 cut sets, ordered by size and name. Each event is written as `class:name`.
  package let smallestCutSets: [[String]]
  /// The importance of each event, by descending criticality and then by name.
  package let importance: [Importance]
  /// The outages per hour; `nil` if a repair time is missing.
  package let frequencyPerHour: Double?
  /// The mean uptime between outages; `nil` if it is unknown or the service never goes down.
  package let meanHoursBetweenFailures: Double?
  /// The mean duration of an outage.
  package let meanHoursDown: Double?

  /// The downtime in an average year.
  package var downtimeMinutesPerYear: Double { unavailability * Requirements.minutesPerYear }
}
