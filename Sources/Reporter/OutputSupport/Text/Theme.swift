package import Rules

/// Whether output is plain or uses ANSI colors.
package enum Theme: Sendable {
  case plain, ansi

  /// The purpose of a piece of text, which determines its color.
  package enum Role {
    case error, warning, note, place, strong, faint, help, fix
  }

  /// Returns the text in the color for `role`, or unchanged if there is none.
  package func paint(_ text: String, _ role: Role?) -> String {
    guard self == .ansi, let role, !text.isEmpty else { return text }
    let code =
      switch role {
      case .error: "1;31"
      case .warning: "1;33"
      case .note: "1;36"
      case .place: "34"
      case .strong: "1"
      case .faint: "2"
      case .help: "1;32"
      case .fix: "32"
      }
    return "\u{1B}[\(code)m\(text)\u{1B}[0m"
  }

  /// Returns the role that gives a severity its color.
  package func role(of severity: Severity) -> Role {
    switch severity {
    case .error: .error
    case .warning: .warning
    case .note: .note
    }
  }
}
