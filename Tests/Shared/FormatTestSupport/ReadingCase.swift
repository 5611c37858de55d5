import Testing

/// An input, with lines that its rendering must contain and prefixes that it must not contain.
package struct ReadingCase: CustomTestStringConvertible, Sendable {
  let title: String
  package let input: String
  package let expected: [String]
  package var forbidden: [String] = []

  package init(title: String, input: String, expected: [String], forbidden: [String] = []) {
    self.title = title
    self.input = input
    self.expected = expected
    self.forbidden = forbidden
  }

  package var testDescription: String { title }
}
