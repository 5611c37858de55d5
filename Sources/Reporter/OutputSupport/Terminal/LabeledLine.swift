/// A line with a label, such as `Assumed` or `Next`, below a headline.
package struct LabeledLine: Hashable, Sendable {
  package let label: String
  package let text: String

  /// The lines to paste, which a terminal shows below the text as they are.
  let block: [String]

  package init(label: String, text: String, block: [String] = []) {
    self.block = block
    self.label = label
    self.text = text
  }
}

extension [LabeledLine] {
  /// Creates one line with this label for each text that is not `nil`.
  package init(_ label: String, _ texts: [String?]) {
    self = texts.compactMap(\.self).map { LabeledLine(label: label, text: $0) }
  }

  /// The lines for a layout in two columns. Of several with one label, only the first shows it.
  package var withoutRepeatedLabels: Self {
    indices.map { index in
      let isRepeated = index > 0 && self[index - 1].label == self[index].label
      return isRepeated ? LabeledLine(label: "", text: self[index].text) : self[index]
    }
  }

  /// Returns the lines in two columns.
  package func text(indent width: Int, on terminal: Terminal) -> [String] {
    let indent = Terminal.padded("", width)
    let labelWidth = (map(\.label.count).max() ?? 0) + 2
    return zip(self, withoutRepeatedLabels).flatMap { line, shown in
      // In a list, a hanging indent shows where each item starts.
      let isInList = count(where: { $0.label == line.label }) > 1
      return terminal.fitted(
        line.text, first: indent + Terminal.padded(shown.label, labelWidth),
        rest: indent + Terminal.padded("", labelWidth + (isInList ? 2 : 0)))
        + line.block.map { indent + Terminal.padded("", labelWidth + 2) + terminal.shown($0) }
    }
  }
}
