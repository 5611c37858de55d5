extension String {
  /// The text with a capital first letter.
  package var capitalizedFirst: String { prefix(1).uppercased() + dropFirst() }

  /// The string without trailing spaces.
  package var trimmedEnd: String {
    guard utf8.last == UInt8(ascii: " ") else { return self }
    var scalars = unicodeScalars[...]
    while scalars.last == " " { scalars.removeLast() }
    return String(scalars)
  }
}
