package import FaultTolerance

/// A self-contained HTML page that loads nothing. It fits an 830-pixel diagram and
/// supports mobile, dark mode and print.
package enum HTMLPage {
  /// The code that makes a page interactive, and the style of its controls.
  package struct Script: Sendable {
    let code: [UInt8]
    /// The SHA-256 hash of `code` in Base64, by which the page's policy allows it.
    let hash: String
    let style: [UInt8]

    package init(code: [UInt8], hash: String, style: [UInt8]) {
      self.code = code
      self.hash = hash
      self.style = style
    }
  }

  /// Returns a complete document with this title and body markup. Its policy lets only `script` run.
  package static func page(title: String, body: String, script: Script? = nil) -> [UInt8] {
    let allowed = script.map { "; script-src 'sha256-\($0.hash)'" } ?? ""
    let extra = script.map { String(decoding: $0.style, as: UTF8.self) } ?? ""
    let code = script.map { "\n<script>\(String(decoding: $0.code, as: UTF8.self))</script>" } ?? ""
    let document = """
      <!DOCTYPE html>
      <html lang="en">
      <head>
      <meta charset="utf-8">
      <meta http-equiv="Content-Security-Policy" content="default-src 'none'; base-uri 'none'; \
      form-action 'none'; style-src 'unsafe-inline'\(allowed)">
      <meta name="viewport" content="width=device-width, initial-scale=1">
      <title>\(XMLText.escaped(title))</title>
      <style>
      \(style)\(extra)</style>
      </head>
      <body>
      <main>
      \(body)
      </main>\(code)
      </body>
      </html>

      """
    return Array(document.utf8)
  }

  /// Returns a check mark, cross or question mark icon. It is an SVG path because fonts vary.
  package static func icon(_ standing: VerdictLevel) -> String {
    let path =
      switch standing {
      case .fatal: "M14 14l16 16M30 14L14 30"
      case .open: "M16 17q0-7 6.5-7t6.5 6q0 4-6.5 8v3M22.5 33.5v.1"
      case .sound: "M12 23l7 7 13-16"
      }
    let label =
      switch standing {
      case .fatal: "failing"
      case .open: "unknown"
      case .sound: "healthy"
      }
    return "<svg class=\"state\" viewBox=\"0 0 44 44\" role=\"img\" "
      + "aria-label=\"\(label)\"><path d=\"\(path)\"/></svg>"
  }

  /// Returns escaped text in which names such as `master-1` and `2-2-1` do not wrap. Very long
  /// names may wrap after a dot.
  package static func text(_ text: String) -> String {
    text.split(separator: " ", omittingEmptySubsequences: false).map { word in
      let isName = word.utf8.contains(UInt8(ascii: "-")) && word.contains(where: \.isNumber)
      let escaped = XMLText.escaped(String(word))
      if word.count > 24 { return escaped.replacing(".", with: ".<wbr>") }
      return isName ? "<span class=\"n\">\(escaped)</span>" : escaped
    }.joined(separator: " ")
  }

  /// Returns an escaped sentence whose code spans are markup.
  package static func prose(_ text: String) -> String {
    text.withCodeSpans(plain: Self.text) { "<code>\(XMLText.escaped($0))</code>" }
  }

  /// The style sheet, with a light and a dark variant of each color.
  private static let style = """
    :root{color-scheme:light dark;\(variables(.light));--warn:#7a5200;--font:\(Palette.font)}
    @media screen and (prefers-color-scheme:dark){:root{\(variables(.dark));--warn:#e8b64c}}
    \(String(decoding: PackageResources.page_css, as: UTF8.self))
    """

  private static func variables(_ palette: Palette) -> String {
    let pairs = [
      ("paper", palette.paper), ("ink", palette.ink), ("soft", palette.soft),
      ("line", palette.line), ("band", palette.band), ("up", palette.up),
      ("fatal", palette.fatal), ("onfatal", palette.onFatal),
    ]
    return pairs.map { "--\($0):\($1)" }.joined(separator: ";")
  }
}
