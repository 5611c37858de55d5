internal import Syntax

/// The proxy sections of a config, each with the settings that it inherits from `defaults`.
struct HAProxyLayers {
  /// The `frontend`, `backend` and `listen` sections, in order.
  private(set) var sections: [(section: HAProxyConfig.Section, base: HAProxySettings)] = []

  /// The headers of duplicate proxies, which HAProxy rejects.
  private(set) var duplicateProxyHeaders: [HAProxyConfig.Line] = []
  /// Whether the file relies on settings from files that HAProxy reads before it.
  let isFragment: Bool
  /// Whether the file has no `defaults` or `global` section, perhaps because it is an excerpt.
  let lacksDefaultsAndGlobal: Bool
  /// The `defaults` sections of the main file, which other fragments may share.
  private(set) var mainFileDefaults: [Span] = []
  /// Whether a `defaults` section has `tcp-request` rules, which frontends may inherit.
  private(set) var defaultsHaveTCPRequestRules = false
  private var unnamedDefaults: HAProxySettings
  private var namedDefaults: [String: HAProxySettings] = [:]

  /// Reads a config. `main` is the file that precedes a fragment, whose defaults still apply.
  init(_ config: HAProxyConfig, after main: HAProxyConfig? = nil) {
    isFragment = Self.isFragment(config)
    lacksDefaultsAndGlobal = Self.lacksDefaultsAndGlobal(config)
    unnamedDefaults = HAProxySettings(
      mayHaveUnseenDefaults: lacksDefaultsAndGlobal && main == nil && !config.isLoadedFirst,
      isKnownFragment: isFragment && main == nil)
    for section in main?.sections ?? [] where section.keyword == "defaults" {
      read(defaults: section)
      mainFileDefaults.append(section.lines.reduce(section.header.span) { $0.union($1.span) })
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
          duplicateProxyHeaders.append(section.header)
          // Keep the duplicate if the first had no servers: it probably meant `default_backend
          // masters`.
          let isMeant =
            duplicateProxyHeaders.count < SyntaxLimits.problems
            && sections.contains { other, _ in
              other.name == section.name && !other.lines.contains { $0.keyword == "server" }
            }
          guard isMeant else { continue }
        }
        var base = base(of: section) ?? unnamedDefaults
        base.healthchecks = healthchecks
        sections.append((section, base))
      default: break
      }
    }
  }

  static func isFragment(_ config: HAProxyConfig) -> Bool {
    !config.hasMainConfigName && lacksDefaultsAndGlobal(config)
  }

  private static func lacksDefaultsAndGlobal(_ config: HAProxyConfig) -> Bool {
    !config.sections.contains { ["defaults", "global"].contains($0.keyword) }
  }

  private mutating func read(defaults section: HAProxyConfig.Section) {
    unnamedDefaults = (base(of: section) ?? HAProxySettings()).reading(section)
    if section.lines.contains(where: { $0.keyword == "tcp-request" }) {
      defaultsHaveTCPRequestRules = true
    }
    if !section.name.isEmpty { namedDefaults[section.name] = unnamedDefaults }
  }

  /// Returns the named defaults that a header such as `defaults api from common` inherits.
  private func base(of section: HAProxyConfig.Section) -> HAProxySettings? {
    section.header.words.word(behind: "from").flatMap { namedDefaults[$0.text] }
  }
}
