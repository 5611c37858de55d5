internal import OutputSupport

/// The CSS for diagrams. It uses only classes and literal values, so that it works in other SVG
/// viewers and with several diagrams on one page. Printing uses the light palette.
enum PictureStyle {
  static let text =
    """
    text{font-family:\(Palette.font);font-size:13px}.hp-b{font-weight:700}.hp-s{font-size:12px}\
    .hp-m{font-size:15px}.hp-l{font-size:22px}
    .hp-way,.hp-rail,.hp-mark,.hp-upmark,.hp-badmark,.hp-onmark,.hp-papermark{fill:none}\
    .hp-way{stroke-width:1.5}.hp-rail{stroke-width:3.5;stroke-linecap:round}
    .hp-mark,.hp-upmark,.hp-badmark,.hp-onmark,.hp-papermark{stroke-width:2.6;\
    stroke-linecap:round;stroke-linejoin:round}.hp-fatal,.hp-dead{stroke-width:3}
    .hp-open{stroke-dasharray:6 5}.hp-learn{stroke-width:1.6;stroke-dasharray:2.5 2.5}\
    .hp-need,.hp-onneed{stroke-width:2}
    \(colorRules(.light))
    @media screen and (prefers-color-scheme:dark){\(colorRules(.dark))}
    """

  private static func colorRules(_ palette: Palette) -> String {
    let fills = [
      ("paper", palette.paper), ("ink", palette.ink), ("soft", palette.soft),
      ("bad", palette.fatal), ("onbad", palette.onFatal), ("up", palette.up),
      ("tab", palette.tab), ("head", palette.connection),
    ]
    let strokes = [
      ("way", palette.connection), ("rail", palette.connection), ("need", palette.ink),
      ("onneed", palette.onFatal), ("upmark", palette.up), ("mark", palette.ink),
      ("papermark", palette.paper), ("badmark", palette.fatal), ("onmark", palette.onFatal),
    ]
    let both = [
      ("band", palette.band, palette.line), ("open", palette.paper, palette.edge),
      ("fatal", palette.tint, palette.fatal), ("card", palette.paper, palette.edge),
      ("dead", palette.paper, palette.fatal), ("learn", palette.paper, palette.up),
      ("gone", palette.paper, palette.edge), ("ongone", "none", palette.onFatal),
    ]
    return
      (fills.map { ".hp-\($0){fill:\($1)}" } + strokes.map { ".hp-\($0){stroke:\($1)}" }
      + both.map { ".hp-\($0){fill:\($1);stroke:\($2)}" }).joined()
  }
}
