/// The colors of HTML pages and diagrams. Contrast is at least 4.5:1 for text and 3:1 for lines.
package struct Palette {
  /// The background, the text and the secondary text.
  package let paper, ink, soft: String
  /// Hairlines, a failure domain's background, and its label's background.
  package let line, band, tab: String
  /// The borders of machines and of lost or unknown items.
  package let edge: String
  /// Connections between machines.
  package let connection: String
  /// Voting members and healthy states.
  package let up: String
  /// A single point of failure: its color, its background tint, and text drawn on that color.
  package let fatal, tint, onFatal: String

  /// The colors in light mode and in print.
  package static let light = Palette(
    paper: "#ffffff", ink: "#14181d", soft: "#56606b", line: "#c3cad2", band: "#f2f4f7",
    tab: "#e1e6eb", edge: "#808a96", connection: "#717c88", up: "#0f5fb8", fatal: "#b92d12",
    tint: "#fdeee9", onFatal: "#ffffff")

  /// The colors in dark mode.
  package static let dark = Palette(
    paper: "#0d1116", ink: "#e9edf2", soft: "#a3adb8", line: "#3a424c", band: "#161b21",
    tab: "#262d36", edge: "#6b7682", connection: "#8d98a4", up: "#74b4ff", fatal: "#ff8c6f",
    tint: "#2c130d", onFatal: "#1d0702")

  /// Metric-compatible fonts for macOS, Windows and Linux.
  package static let font = #"Helvetica,Arial,"Liberation Sans",sans-serif"#
}
