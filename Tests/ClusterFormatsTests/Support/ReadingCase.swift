import Testing

/// An input, with lines that its rendering must contain and prefixes that it must not contain.
struct ReadingCase: CustomTestStringConvertible, Sendable {
  let title: String
  let input: String
  let expected: [String]
  var forbidden: [String] = []

  init(title: String, input: String, expected: [String], forbidden: [String] = []) {
    self.title = title
    self.input = input
    self.expected = expected
    self.forbidden = forbidden
  }

  var testDescription: String { title }
}
