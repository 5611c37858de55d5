extension String {
  /// Replaces each scalar for which `escape` returns a string, even inside a grapheme cluster.
  package func escaped(_ escape: (Unicode.Scalar) -> String?) -> String {
    unicodeScalars.reduce(into: "") { result, scalar in
      if let text = escape(scalar) {
        result += text
      } else {
        result.unicodeScalars.append(scalar)
      }
    }
  }
}

extension FixedWidthInteger {
  /// Returns the value in hex, zero-padded to `digits`.
  package func hex(_ digits: Int) -> String {
    let text = String(self, radix: 16)
    return String(repeating: "0", count: Swift.max(0, digits - text.utf8.count)) + text
  }
}
