import Testing

/// An input, with lines that its rendering must contain and prefixes that it must not contain.
struct ReadingCase: CustomTestStringConvertible, Sendable {
  let title: String
  let input: String
  let expected: [String]
  var forbidden: [String] = []

  var testDescription: String { title }
}
