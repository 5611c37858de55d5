/// One formula of a model as plain data, for a program that evaluates the formulas itself.
package enum ExportedFormula: Sendable, Equatable {
  /// Holds if this event has happened.
  case event(Int)
  /// Holds if at least this many of the earlier formulas at these positions hold.
  case atLeast(Int, of: [Int])
}

extension FailureModel {
  /// Every formula, at the position that `Formula.position` gives.
  package var exported: [ExportedFormula] {
    nodes.map { node in
      switch node {
      case .never: .atLeast(1, of: [])
      case .always: .atLeast(0, of: [])
      case .event(let id): .event(id)
      case .atLeast(let count, let parts): .atLeast(count, of: parts.map(\.index))
      }
    }
  }
}

extension Formula {
  /// The formula's position in `FailureModel.exported`.
  package var position: Int { index }
}
