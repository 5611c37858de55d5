package import ClusterModel
package import FormatSupport
package import Syntax

/// Edits flags that are set in an environment file, one assignment per line.
package struct EnvironmentEdits {
  let set: FlagSet
  let text: EditedText

  package init(set: FlagSet, text: EditedText) {
    self.set = set
    self.text = text
  }

  /// Adds an assignment after the last one, with the same quoting.
  package func add(_ name: String, _ value: String) -> [TextEdit]? {
    guard ShellText.isSafe(value), let last = set.lastFlag, occupiesWholeLines(last.entrySpan.range)
    else {
      return nil
    }
    let range = last.entrySpan.range
    let quote = text.quote(around: last.valueSpan.range).map { String(UnicodeScalar($0)) } ?? ""
    let line = "\(EtcdEnvironment.variable(of: name))=\(quote)\(value)\(quote)"
    return [text.insertionOfLines([line], below: range.upperBound)]
  }

  /// Removes the variables and their lines.
  package func remove(_ flags: [Flag]) -> [TextEdit]? {
    let ranges = flags.map(\.entrySpan.range)
    return ranges.allSatisfy(occupiesWholeLines)
      ? ranges.map(text.removalOfLines).withoutOverlap : nil
  }

  /// Returns whether an assignment has its lines to itself. In a unit, it may be one word of a
  /// line.
  private func occupiesWholeLines(_ range: Range<Int>) -> Bool {
    text.prefix(of: range.lowerBound).allSatisfy(\.isWhitespace)
      && text.suffix(of: range.upperBound).allSatisfy(\.isWhitespace)
  }
}
