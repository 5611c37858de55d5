internal import ClusterModel
internal import FaultTolerance
internal import Syntax

extension Requirements {
  /// Returns the requirements that are met exactly when both these and `other` are. An entry that
  /// both have keeps the location that it has in these.
  func adding(_ other: Requirements) -> Requirements {
    // There is room for one `duringMaintenance`; another is the same failures plus the drained node.
    let isSpilled = duringMaintenance.map { $0.value != other.duringMaintenance?.value } ?? false
    var all = survive
    for entry in isSpilled ? other.allFailuresToSurvive : other.survive {
      let isKnown = all.contains {
        $0.service == entry.service && Set($0.failures) == Set(entry.failures)
          && $0.failures.count == entry.failures.count
      }
      if !isKnown { all.append(entry) }
    }
    return Requirements(
      survive: all, duringMaintenance: duringMaintenance ?? other.duringMaintenance,
      unavailability: Self.lower(unavailability, other.unavailability),
      controllerTakeover: Self.lower(controllerTakeover, other.controllerTakeover),
      certificatesValidFor: [certificatesValidFor, other.certificatesValidFor].compactMap(\.self)
        .max { $0.value < $1.value },
      dataLoss: Self.lower(dataLoss, other.dataLoss))
  }

  /// Returns the same requirements, located in the file with this number.
  func located(in file: FileID) -> Requirements {
    func moved(_ span: Span) -> Span { Span(file, Int(span.start), Int(span.end)) }
    return Requirements(
      survive: survive.map {
        Survive(failures: $0.failures, service: $0.service, span: moved($0.span))
      }, duringMaintenance: duringMaintenance.map { Located($0.value, moved($0.span)) },
      unavailability: unavailability.map { Located($0.value, moved($0.span)) },
      controllerTakeover: controllerTakeover.map { Located($0.value, moved($0.span)) },
      certificatesValidFor: certificatesValidFor.map { Located($0.value, moved($0.span)) },
      dataLoss: dataLoss.map { Located($0.value, moved($0.span)) })
  }

  private static func lower<Limit: Comparable>(
    _ first: Located<Limit>?, _ second: Located<Limit>?
  ) -> Located<Limit>? {
    [first, second].compactMap(\.self).min { $0.value < $1.value }
  }
}
