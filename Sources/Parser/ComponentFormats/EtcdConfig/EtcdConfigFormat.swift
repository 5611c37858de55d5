internal import ClusterModel
package import FormatSupport
internal import Syntax

/// The YAML or JSON file of `etcd --config-file`, which configures one member.
package enum EtcdConfigFormat: Format {
  package static let signature: Signature = .words(EtcdConfigKeys.identifyingKeys, areKeys: true)

  package static func detect(_ input: FormatInput) -> Detection {
    // Other programs that use Raft have the same names for its timings.
    let isExpected = input.isNamed || input.file.path.hasSubstring("etcd") || input.contains("etcd")
    let hasEtcdKeys = input.outline.contains { document in
      let keys = document.keys.filter { isExpected || !EtcdConfigKeys.numbers.contains($0) }
      return !document.isObject && EtcdConfigKeys.areDistinctive(keys)
    }
    return hasEtcdKeys && !input.looksLikeScript ? .certain : .none
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    ReadResult(input, detect: detect(input), isRunnable: true) { root, facts in
      guard EtcdConfigReader.isEtcdConfig(root) else { return nil }
      return [ComponentFacts.part(of: EtcdConfigReader(facts: facts).read(root), file: input.file)]
    }
  }

  /// Returns the flags that a config file sets, or `nil` if the file is invalid.
  static func layers(of file: SourceFile, facts: FactReader) -> [FlagSet]? {
    let own = FactReader(FormatInput(parsing: file), isRunnable: true)
    let documents = own.input.documents
    guard documents.problems.isEmpty, let root = documents.documents.first?.root,
      root.kind == .mapping
    else { return nil }
    defer { facts.copyMarks(own) }
    return EtcdConfigReader(facts: own).read(root)
  }
}

/// Reads an etcd config file as the equivalent flags. With such a file, etcd ignores all other
/// flags and environment variables (server/etcdmain/config.go `parse`).
struct EtcdConfigReader {
  let facts: FactReader

  /// Returns whether a document is an etcd config.
  static func isEtcdConfig(_ root: DataNode) -> Bool {
    root.kind == .mapping && EtcdConfigKeys.areDistinctive(root.entries.map(\.key.text))
  }

  /// Returns the flags of the nested sections, followed by the top-level flags, which fixes can
  /// extend.
  func read(_ root: DataNode) -> [FlagSet] {
    var top: [Flag] = []
    var nested: [Flag] = []
    for (key, value) in root.entries where key.kind == .scalar {
      if let prefix = EtcdConfigKeys.sections[key.text] {
        guard let section = facts.mapping(value, key.text) else { continue }
        for (name, value) in section.entries where name.kind == .scalar {
          if let flag = flag(prefix + name.text, name, value) { nested.append(flag) }
        }
      } else if let flag = flag(key.text, key, value) {
        top.append(flag)
      }
    }
    let anchor = top.first?.nameSpan ?? root.span
    // RKE2 and k3s regenerate this file for their embedded etcd at every start.
    let isWritten = root["data-dir"]?.text.hasSubstring("/rancher/") == true
    if isWritten {
      // The distribution chose these timings, not the user.
      let timings = [EtcdTiming.heartbeatFlag, EtcdTiming.electionFlag]
      top = top.map { timings.contains($0.name) ? Flag($0.name, $0.value, at: anchor) : $0 }
    }
    let sets = [
      (nested, FlagSet.Style.derived), (top, isWritten ? .derived : .mapping(stringsOnly: false)),
    ]
    return sets.filter { !$0.0.isEmpty || $0.1 != .derived }.map { flags, style in
      FlagSet(
        component: .etcd, flags: flags, style: style, anchor: anchor, format: .etcdConfig)
    }
  }

  private func flag(_ name: String, _ key: DataNode, _ value: DataNode) -> Flag? {
    guard value.kind == .scalar else {
      if EtcdConfigKeys.texts.contains(name) || EtcdConfigKeys.numbers.contains(name) {
        _ = facts.scalar(value, name)
      }
      return nil
    }
    // Null and the empty string both leave the setting unset.
    guard !value.isNull, !value.text.isEmpty else { return nil }
    if let form = Self.types.fault(in: value, of: name) {
      facts.report(
        "etcd rejects this value; it must be \(form == .list ? "a list" : "a quoted string")",
        value.span)
    }
    let text =
      value.bool().map { $0 ? "true" : "false" } ?? number(name, value)
      ?? nanoseconds(name, value) ?? value.text
    let known = facts.flagValue(Located(text, value.valueSpan))
    let wanted: String? =
      if EtcdConfigKeys.numbers.contains(name) {
        "a number"
      } else if EtcdConfigKeys.booleanKeys.contains(name) {
        "true or false"
      } else {
        nil
      }
    if value.style != .plain, case .text = known, let wanted {
      facts.report(
        "etcd rejects a quoted string for \(name); it must be \(wanted)", value.span)
    }
    return Flag(name, known, in: (key, value))
  }

  private static let types = FieldTypes(
    """
    text: auto-compaction-retention initial-cluster-token name
    list: log-outputs cipher-suites
    """)

  /// Returns a number that is not valid as a flag value in the form that etcd sees. The loader
  /// converts YAML to JSON, which turns 100.0 and 1e2 into 100.
  private func number(_ name: String, _ value: DataNode) -> String? {
    guard EtcdConfigKeys.numbers.contains(name), EtcdTiming.milliseconds(value.text) == nil,
      !value.isString
    else { return nil }
    if let whole = value.int() { return String(whole) }
    return Double(value.text.filter { $0 != "_" }).flatMap { Int(exactly: $0) }.map { String($0) }
  }

  /// Returns a duration with its unit, because the file gives it as a number of nanoseconds.
  private func nanoseconds(_ name: String, _ value: DataNode) -> String? {
    guard !EtcdConfigKeys.numbers.contains(name), !name.hasPrefix("proxy-"), !value.isString,
      ["-interval", "-timeout", "-duration", "-time"].contains(where: name.hasSuffix)
    else { return nil }
    return value.int().map { "\($0)ns" }
  }

}

/// The keys of etcd's `--config-file`: those of its flags, and two sections for TLS (etcd
/// server/embed/config.go `Config`, `configJSON`, `securityConfig`).
enum EtcdConfigKeys {
  /// The keys that distinguish an etcd config from other YAML.
  static let identifyingKeys = texts.subtracting(commonKeys).union(numbers).union(
    sections.keys
  )
  .union(["strict-reconfig-check"])

  /// Keys that other files may have too.
  private static let commonKeys: Set<String> = [
    "name", "data-dir", "wal-dir", "snapshot-count", "quota-backend-bytes", "max-wals",
    "max-snapshots", "auto-compaction-retention", "auto-compaction-mode", "discovery",
    "discovery-srv", "force-new-cluster", "unsafe-no-fsync", "pre-vote", "log-level", "logger",
    "log-outputs", "listen-metrics-urls", "enable-v2", "debug",
  ]

  /// The keys that take a number. etcd rejects a quoted value.
  static let numbers: Set<String> = ["heartbeat-interval", "election-timeout"]

  /// The keys that take a Boolean. etcd rejects a quoted value.
  static let booleanKeys: Set<String> = [
    "strict-reconfig-check", "force-new-cluster", "unsafe-no-fsync", "pre-vote",
  ]

  /// The keys that take a single string. etcd rejects a list.
  static let texts: Set<String> = [
    "name", "advertise-client-urls", "initial-advertise-peer-urls", "initial-cluster",
    "initial-cluster-state", "initial-cluster-token", "listen-client-urls", "listen-peer-urls",
    "discovery", "discovery-srv",
  ]

  /// The TLS sections, and the flag prefix for the keys of each.
  static let sections = ["client-transport-security": "", "peer-transport-security": "peer-"]

  /// Returns whether the keys identify an etcd config: a distinctive key plus another known one.
  static func areDistinctive(_ keys: [String]) -> Bool {
    let told = keys.filter(identifyingKeys.contains)
    // etcd's log records contain its settings too.
    let others = ["apiVersion", "kind", "msg"]
    guard !told.isEmpty, !others.contains(where: keys.contains) else { return false }
    return told.count + keys.filter(commonKeys.contains).count >= 2
  }
}
