package import Syntax

/// Returns a source file with the given text.
package func file(_ text: String, path: String = "a.yaml", id: UInt32 = 0) -> SourceFile {
  SourceFile(id: FileID(id), path: path, text: text)
}

/// Returns the range of the nth occurrence of `text`, counting from 1.
package func place(_ text: String, in file: SourceFile, nth: Int = 1) -> Span {
  let needle = Array(text.utf8)
  var found = 0
  for start in 0...(max(0, file.bytes.count - needle.count)) {
    guard file.bytes[start...].starts(with: needle) else { continue }
    found += 1
    if found == nth { return Span(file.id, start, start + needle.count) }
  }
  preconditionFailure("no such text: \(text)")
}
