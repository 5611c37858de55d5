/// An error that explains in one sentence why a command cannot proceed.
package struct Refusal: Error, Hashable, Sendable, CustomStringConvertible {
  package let message: String
  package var description: String { message }

  package init(_ message: String) { self.message = message }
}
