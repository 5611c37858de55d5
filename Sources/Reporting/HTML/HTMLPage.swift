internal import FaultTolerance

/// A self-contained HTML page with inline CSS and no scripts. It fits an 830-pixel diagram and
/// supports mobile, dark mode and print.
enum HTMLPage {
  /// Returns a complete document with this title and body markup.
  static func page(title: String, body: String) -> String {
    """
    <!DOCTYPE html>
    <html lang="en">
    <head>
    <meta charset="utf-8">
    <meta name="viewport" content="width=device-width, initial-scale=1">
    <title>\(XMLText.escaped(title))</title>
    <style>
    \(style)
    </style>
    </head>
    <body>
    <main>
    \(body)
    </main>
    </body>
    </html>

    """
  }

  /// Returns a check mark, cross or question mark icon. It is an SVG path because fonts vary.
  static func icon(_ standing: VerdictLevel) -> String {
    let path =
      switch standing {
      case .fatal: "M14 14l16 16M30 14L14 30"
      case .open: "M16 17q0-7 6.5-7t6.5 6q0 4-6.5 8v3M22.5 33.5v.1"
      case .sound: "M12 23l7 7 13-16"
      }
    let label = standing == .fatal ? "failing" : standing == .open ? "unknown" : "healthy"
    return "<svg class=\"state\" viewBox=\"0 0 44 44\" role=\"img\" "
      + "aria-label=\"\(label)\"><path d=\"\(path)\"/></svg>"
  }

  /// Returns escaped text in which names such as `master-1` and `2-2-1` do not wrap. Very long
  /// names may wrap after a dot.
  static func text(_ text: String) -> String {
    text.split(separator: " ", omittingEmptySubsequences: false).map { word in
      let isName = word.utf8.contains(UInt8(ascii: "-")) && word.contains(where: \.isNumber)
      let escaped = XMLText.escaped(String(word))
      if word.count > 24 { return escaped.replacing(".", with: ".<wbr>") }
      return isName ? "<span class=\"n\">\(escaped)</span>" : escaped
    }.joined(separator: " ")
  }

  /// The style sheet. Each color has a light and a dark variant and is never the only signal. The
  /// `fatal` color marks a single point of failure.
  private static let style = """
    :root{color-scheme:light dark;\(variables(.light));--warn:#7a5200}
    @media screen and (prefers-color-scheme:dark){:root{\(variables(.dark));--warn:#e8b64c}}
    *{box-sizing:border-box}
    body{margin:0;background:var(--paper);color:var(--ink);font:16px/1.5 \(Palette.font);
      -webkit-text-size-adjust:100%}
    main{max-width:878px;margin:0 auto;padding:32px 24px 48px;overflow-wrap:anywhere}
    header{display:grid;grid-template-columns:44px 1fr;column-gap:14px;align-items:start}
    .state{width:44px;height:44px;border-radius:8px;background:var(--up);margin-top:3px}
    .state path{fill:none;stroke:var(--paper);stroke-width:3.4;stroke-linecap:round;
      stroke-linejoin:round}
    .fatal .state{background:var(--fatal)}.fatal .state path{stroke:var(--onfatal)}
    .open .state{background:var(--soft)}
    .about{margin:0;font-size:14px;line-height:20px;color:var(--soft)}.about b{color:var(--ink)}
    h1,.headline{margin:0;font-size:28px;line-height:32px;letter-spacing:-.01em;text-wrap:balance}
    .bad{color:var(--fatal)}.why{margin:16px 0 0;font-size:17px}
    .required{margin-top:20px}
    .summary{display:grid;grid-template-columns:max-content minmax(0,1fr);gap:6px 16px;
      margin:16px 0 0;padding:12px 16px;border-left:4px solid var(--up);background:var(--band)}
    .summary dt{font-weight:700}.summary dd{margin:0;grid-column:-2}
    figure{margin:28px 0 0}figure svg{display:block;width:100%;height:auto}
    .narrow{display:none!important}.made{margin:12px 0 0;font-size:14px;color:var(--soft)}
    h2,.part{margin:40px 0 8px;font-size:20px;line-height:26px}
    article{margin-top:56px;padding-top:40px;border-top:1px solid var(--line)}
    table{border-collapse:collapse;width:100%;font-size:15px;line-height:21px}
    th,td{padding:8px 12px 8px 0;border-bottom:1px solid var(--line);text-align:left;
      vertical-align:top;font-weight:400}
    thead th{font-weight:700;vertical-align:bottom;border-bottom:2px solid var(--ink);
      overflow-wrap:normal}
    tbody th{font-weight:700}.limits{overflow-wrap:break-word}
    tbody th small{display:block;font-size:14px;font-weight:400;color:var(--soft)}
    .group th{padding:14px 0 6px;font-size:14px;border-bottom-color:var(--ink)}
    .rows td{width:18%;white-space:nowrap}
    td i{display:inline-block;width:1.25em;font-style:normal;font-weight:700;color:var(--up)}
    .no,.none{font-weight:700}td.no i{color:inherit}.much td.no{font-weight:400}
    .alarm .group th,.alarm td.no,td.none{color:var(--fatal)}
    .list{margin-top:16px}.list td:first-child{width:36px;padding-right:8px}.list .state{width:22px;height:22px;
      border-radius:4px;margin:0;display:block}
    .notes{font-size:14px;color:var(--soft)}.notes p{margin:8px 0 0}
    .n{white-space:nowrap}ul{margin:0;padding-left:20px}a{color:inherit}
    .finding{margin:20px 0 0;padding-left:16px;border-left:4px solid var(--line)}
    .finding.error{border-color:var(--fatal)}.finding.warning{border-color:var(--warn)}
    .finding h3{margin:0;font-size:16px;line-height:22px}.finding p{margin:4px 0 0}
    .warning .tag{color:var(--warn)}.error .tag{color:var(--fatal)}
    pre{margin:8px 0;padding:10px 12px;background:var(--band);white-space:pre-wrap;
      font:13px/19px ui-monospace,Menlo,Consolas,"Liberation Mono",monospace}
    footer{margin-top:48px;padding-top:12px;border-top:1px solid var(--line);font-size:13px;
      color:var(--soft)}footer p{margin:4px 0 0}
    @media screen and (max-width:700px){main{padding:20px 12px 32px}
      .wide{display:none!important}.narrow{display:block!important}figure{margin-top:20px}
      h1,.headline{font-size:22px;line-height:27px}header{column-gap:12px}.why{font-size:16px}
      table{font-size:14px;line-height:19px}th,td{padding-right:8px}
      .rows td{width:19%}thead th{font-size:13px}td i{display:block;line-height:15px}
      tbody th small{font-size:13px}.summary{grid-template-columns:minmax(0,1fr);row-gap:2px}
      .limits th,.limits td{padding-right:4px}.limits thead th{font-size:11px}}
    @page{margin:14mm}
    @media print{body{font-size:10.5pt}main{max-width:none;padding:0}
      .wide{display:block!important}.narrow{display:none!important}h2,h3,.part{break-after:avoid}
      tr,figure,.finding,.summary{break-inside:avoid}article{break-before:page;border:0;padding:0}
      .state,.summary,pre,svg{print-color-adjust:exact;-webkit-print-color-adjust:exact}}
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
