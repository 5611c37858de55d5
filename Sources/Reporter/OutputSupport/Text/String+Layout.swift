internal import Algorithms

extension String {
  /// The text with a capital first letter.
  package var capitalizedFirst: String { prefix(1).uppercased() + dropFirst() }

  /// The string without trailing spaces.
  package var trimmedEnd: String { String(unicodeScalars.trimmingSuffix { $0 == " " }) }
}
