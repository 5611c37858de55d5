public import Foundation
internal import Testing

/// Recorded output and its place in a file.
public struct RecordedText: Sendable {
  public let text: String
  private let file: URL
  /// The number of the text's first line in the file, counted from 1.
  private let firstLine: Int

  public init(_ text: String, in file: URL, firstLine: Int = 1) {
    self.text = text
    self.file = file
    self.firstLine = firstLine
  }

  /// Records an issue at the first line that differs from `actual`, with a diff of the two texts.
  public func expect(toMatch actual: String) {
    guard let (line, diff) = difference(from: actual) else { return }
    let location = SourceLocation(
      fileID: "Recorded/\(file.lastPathComponent)", filePath: file.path, line: line, column: 1)
    Issue.record(
      "\(file.path):\(line): the output differs (- recorded, + actual); HAPLANTEST_RECORD=1 records it\n\(diff)",
      sourceLocation: location)
  }

  /// Returns the first line of the file that differs and the changed lines, or `nil` if the texts are equal.
  public func difference(from actual: String) -> (line: Int, diff: String)? {
    let old = text.components(separatedBy: "\n")
    let new = actual.components(separatedBy: "\n")
    guard old != new else { return nil }
    var removed: Set<Int> = []
    var inserted: Set<Int> = []
    for change in new.difference(from: old) {
      switch change {
      case .remove(let offset, _, _): removed.insert(offset)
      case .insert(let offset, _, _): inserted.insert(offset)
      }
    }
    var lines: [String] = []
    var oldIndex = 0
    var newIndex = 0
    while oldIndex < old.count || newIndex < new.count {
      if removed.contains(oldIndex) {
        lines.append("\(firstLine + oldIndex) - \(old[oldIndex])")
        oldIndex += 1
      } else if inserted.contains(newIndex) {
        let margin = String(repeating: " ", count: String(firstLine + oldIndex).count)
        lines.append("\(margin) + \(new[newIndex])")
        newIndex += 1
      } else {
        oldIndex += 1
        newIndex += 1
      }
    }
    let common = zip(old, new).prefix(while: ==).count
    return (firstLine + common, lines.joined(separator: "\n"))
  }
}
