/// One of the tables on a review page, independent of the output format. Its text may have code spans.
package struct ReviewGrid {
  /// The purpose of a grid. The raw value is its heading on an HTML page.
  package enum Kind: String {
    case requirements = "Requirements"
    case findings = "Findings"
    case components = "Components"
    case placement = "Placement"
    case failures = "Failures"
    case matrix = "Failures by service"
    case times = "Failover times"
  }

  enum Tone {
    case plain, good, doubtful, bad
    /// Up, but some requests fail.
    case degraded
    /// Bad enough to stand out on the page.
    case alarm

    /// The mark in front of a failure with this result.
    var mark: String? { [.alarm: "x", .doubtful: "?"][self] }
  }

  struct Cell {
    let text: String
    /// The cause or explanation, which follows the text and is never emphasized.
    var detail = ""
    var tone = Tone.plain

    init(_ text: String, detail: String? = nil, _ tone: Tone = .plain) {
      self.text = text
      self.detail = detail ?? ""
      self.tone = tone
    }

    var plainText: String { joined(text) }

    /// Returns the text as the format has styled it, followed by the detail.
    func joined(_ styled: String, detail render: (String) -> String = { $0 }) -> String {
      detail.isEmpty ? styled : "\(styled): \(render(detail))"
    }
  }

  struct Row {
    let cells: [Cell]
    /// In text, `x` for a single point of failure and `?` for an uncertain result.
    var mark: String?
    /// Whether the only cell is the title of the rows that follow.
    var isHeading = false
  }

  let kind: Kind
  let headings: [String]
  let rows: [Row]

  /// The grid as a part of a page, or nothing if it has no rows.
  var blocks: [ReviewTable.Block] { rows.isEmpty ? [] : [.grid(self)] }
}
