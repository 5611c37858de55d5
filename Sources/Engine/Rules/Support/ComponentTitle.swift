import ClusterModel
import Syntax

/// A component as the subject of a finding, with its machine if the other replicas have other flags.
struct ComponentTitle: Hashable, CustomStringConvertible {
  let component: Component
  let machine: String?

  init(_ component: Component, on machine: String? = nil) {
    self.component = component
    self.machine = machine
  }

  var description: String { component.program + (machine.map { " on \($0)" } ?? "") }
}

extension Violation {
  init(_ message: String, of title: ComponentTitle, at span: Span) {
    self.init(message, of: title.description, on: title.machine, at: span)
  }
}
