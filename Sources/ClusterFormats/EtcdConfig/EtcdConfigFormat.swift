internal import ClusterModel
internal import Syntax

/// Configuration files of etcd, `etcd --config-file`: YAML or JSON, one member each.
package enum EtcdConfigFormat: Format {
  package static func claim(_ input: FormatInput) -> Claim {
    let isTold = input.outline.contains {
      !$0.isObject && EtcdConfigKeys.areTelling($0.keys)
    }
    return isTold && !input.looksLikeScript ? .certain : .none
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    ReadResult(input, claim: claim(input), isRunnable: true) { root, facts in
      guard EtcdConfigReader.recognises(root) else { return nil }
      return [ComponentFacts.part(of: EtcdConfigReader(facts: facts).read(root), file: input.file)]
    }
  }

  /// The flags that a configuration file sets; `nil` where it is none that can be read.
  static func layers(of file: SourceFile, facts: FactReader) -> [FlagSet]? {
    let own = FactReader(FormatInput(file), isRunnable: true)
    let documents = own.input.documents
    guard documents.problems.isEmpty, let root = documents.documents.first?.root,
      root.kind == .mapping
    else { return nil }
    defer { facts.takeOver(own) }
    return EtcdConfigReader(facts: own).read(root)
  }
}

/// Reads etcd's configuration file into the flags that its keys stand for. With such a file etcd
/// looks at no other flag and no variable (server/etcdmain/config.go `parse`).
struct EtcdConfigReader {
  let facts: FactReader

  /// Whether a document is a configuration of etcd.
  static func recognises(_ root: DataNode) -> Bool {
    root.kind == .mapping && EtcdConfigKeys.areTelling(root.entries.map(\.key.text))
  }

  /// The flags of a document: those of its sections, then those at its top, which an edit may add
  /// to.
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
    // RKE2 and k3s write the file anew at each start, for the etcd that they bring.
    let isWritten = root["data-dir"]?.text.contains("/rancher/") == true
    if isWritten {
      // Its timings are theirs, and nobody's choice.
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
    // An empty value is none, and quotes may hold an empty text.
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
    let wanted =
      EtcdConfigKeys.numbers.contains(name)
      ? "a number" : EtcdConfigKeys.booleans.contains(name) ? "true or false" : nil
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

  /// A number that no flag could have, as etcd gets it: the loader makes JSON of it, in which 100.0
  /// and 1e2 are 100.
  private func number(_ name: String, _ value: DataNode) -> String? {
    guard EtcdConfigKeys.numbers.contains(name), EtcdTiming.milliseconds(value.text) == nil,
      !value.isString
    else { return nil }
    if let whole = value.int() { return String(whole) }
    return Double(value.text.filter { $0 != "_" }).flatMap { Int(exactly: $0) }.map { String($0) }
  }

  /// A duration, which etcd takes from its file as a number of nanoseconds.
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
  /// Keys that tell a configuration of etcd from other YAML; one of them must be there.
  private static let telling = texts.subtracting(common).union(numbers).union(sections.keys)
    .union(["strict-reconfig-check"])

  /// Keys that other files may have too.
  private static let common: Set<String> = [
    "name", "data-dir", "wal-dir", "snapshot-count", "quota-backend-bytes", "max-wals",
    "max-snapshots", "auto-compaction-retention", "auto-compaction-mode", "discovery",
    "discovery-srv", "force-new-cluster", "unsafe-no-fsync", "pre-vote", "log-level", "logger",
    "log-outputs", "listen-metrics-urls", "enable-v2", "debug",
  ]

  /// Keys whose value etcd takes as a number: a quoted one it refuses.
  static let numbers: Set<String> = ["heartbeat-interval", "election-timeout"]

  /// Keys whose value etcd takes as true or false: a quoted one it refuses.
  static let booleans: Set<String> = [
    "strict-reconfig-check", "force-new-cluster", "unsafe-no-fsync", "pre-vote",
  ]

  /// Keys whose value etcd takes as one text: a list it refuses.
  static let texts: Set<String> = [
    "name", "advertise-client-urls", "initial-advertise-peer-urls", "initial-cluster",
    "initial-cluster-state", "initial-cluster-token", "listen-client-urls", "listen-peer-urls",
    "discovery", "discovery-srv",
  ]

  /// The sections for TLS, with what their keys' flags have before them.
  static let sections = ["client-transport-security": "", "peer-transport-security": "peer-"]

  /// Whether these are the keys of an etcd configuration: one that tells it, and another one.
  static func areTelling(_ keys: [String]) -> Bool {
    let told = keys.filter(telling.contains)
    // A line of etcd's log has its settings, too.
    let others = ["apiVersion", "kind", "msg"]
    guard !told.isEmpty, !others.contains(where: keys.contains) else { return false }
    return told.count + keys.filter(common.contains).count >= 2
  }
}
