internal import Syntax

/// The proxies of a configuration, each with what the `defaults` before it, or those that it names,
/// say.
struct HAProxyLayers {
  /// `frontend`, `backend` and `listen`, in order.
  private(set) var sections: [(section: HAProxyConfig.Section, base: HAProxySettings)] = []

  /// Proxies whose name is taken, which haproxy refuses: they are left out.
  private(set) var repeats: [HAProxyConfig.Line] = []
  /// Whether other files that haproxy reads before this one say what it lacks.
  let isFragment: Bool
  /// Whether it has no `defaults`; others may have been left out where it was copied.
  let isBare: Bool
  /// The `defaults` of the file before, which other files may have too.
  private(set) var foreignDefaults: [Span] = []
  /// Whether a `defaults` section has `tcp-request` rules, which frontends may inherit.
  private(set) var defaultsInspect = false
  private var unnamed: HAProxySettings
  private var named: [String: HAProxySettings] = [:]

  /// `main` is the file that haproxy reads before a fragment: its defaults count on.
  init(_ config: HAProxyConfig, after main: HAProxyConfig? = nil) {
    isFragment = Self.isFragment(config)
    isBare = Self.isBare(config)
    unnamed = HAProxySettings(
      isIncomplete: isBare && main == nil, isPiece: isFragment && main == nil)
    for section in main?.sections ?? [] where section.keyword == "defaults" {
      read(defaults: section)
      foreignDefaults.append(section.lines.reduce(section.header.span) { $0.union($1.span) })
    }
    var healthchecks: [String: HAProxySettings] = [:]
    for section in config.sections where section.keyword == "healthcheck" {
      healthchecks[section.name] = HAProxySettings().reading(section)
    }
    var names: Set<[String]> = []
    for section in config.sections {
      switch section.keyword {
      case "defaults": read(defaults: section)
      case "frontend", "backend", "listen":
        if !names.insert([section.keyword, section.name]).inserted {
          repeats.append(section.header)
          // `backend masters` where `default_backend masters` is meant has no servers.
          let isMeant =
            repeats.count < SyntaxLimits.problems
            && sections.contains { other, _ in
              other.name == section.name && !other.lines.contains { $0.keyword == "server" }
            }
          guard isMeant else { continue }
        }
        var base = base(of: section) ?? unnamed
        base.healthchecks = healthchecks
        sections.append((section, base))
      default: break
      }
    }
  }

  static func isFragment(_ config: HAProxyConfig) -> Bool {
    !config.isNamedWhole && isBare(config)
  }

  private static func isBare(_ config: HAProxyConfig) -> Bool {
    !config.sections.contains { ["defaults", "global"].contains($0.keyword) }
  }

  private mutating func read(defaults section: HAProxyConfig.Section) {
    unnamed = (base(of: section) ?? HAProxySettings()).reading(section)
    if section.lines.contains(where: { $0.keyword == "tcp-request" }) { defaultsInspect = true }
    if !section.name.isEmpty { named[section.name] = unnamed }
  }

  /// `defaults api from common`.
  private func base(of section: HAProxyConfig.Section) -> HAProxySettings? {
    let words = section.header.arguments.map(\.text)
    for (word, next) in zip(words, words.dropFirst()) where word == "from" { return named[next] }
    return nil
  }
}
