import ClusterModel
import Syntax

/// A flag value, or list item, that its component rejects.
struct ValueFault {
  /// The invalid text.
  let text: String
  let span: Span
  /// The affected releases, such as " before 1.29". Empty if every release rejects the value.
  var since = ""
  /// The consequence, for use in messages.
  var effect = "so it will not start"
  let expectedValues: String
  /// The corrected text, if the intent is clear.
  var repaired: String?
  /// The imperative for the repair, if the corrected text does not show what changes.
  var repairTitle: String?
  /// Help that replaces the default advice to use a valid value or remove the flag.
  var help: String?
  /// Whether the component is certain to exit at startup, rather than only in some releases.
  var isRefused = true
  /// Whether no known release has the value among its choices.
  var isUnknownName = false
  /// Whether that value is almost one of the choices.
  var isTypo = false

  /// Returns the faults in the value of one flag.
  static func all(in flag: Flag, of set: FlagSet, _ view: ClusterView) -> [ValueFault] {
    guard let text = flag.text else { return [] }
    let release = view.release(of: set)
    let entry = FlagTable.of(set.component).entries[flag.name[...]]
    // A flag that the release does not have is reported by another rule, whatever its value.
    if let release, let entry, entry.lifetime.state(in: release) != .known, set.isGivenAsFlags {
      return []
    }
    if let fault = spaceFault(in: flag, text, set) ?? emptyItemFault(in: flag, text, set)
      ?? relativeVersionFault(flag, text, release)
    {
      return [fault]
    }
    // The burst is ignored when rate limiting is disabled.
    let rate = flag.name == "kube-api-burst" ? set.flag("kube-api-qps")?.text : nil
    if let rate = rate.flatMap({ Double($0) }), rate <= 0 { return [] }
    let late = conditionalLimits(flag, text, set, release, view)
    if let kind = FlagKind.of(flag.name, set.component) {
      let parts = kind.isList ? view.items(of: flag) : [Located(text, flag.valueSpan)]
      let wrong = parts.filter { !kind.accepts($0.value) }
      return late
        + wrong.map { part in
          ValueFault(
            text: part.value, span: part.span, effect: "so \(kind.effect)",
            expectedValues: kind.expectedValues,
            repaired: kind.repaired(part.value),
            isRefused: !kind.skipsInvalidItems || wrong.count == parts.count)
        }
    }
    guard !text.isEmpty, let table = ValueTable.of(flag.name, set.component),
      needs[flag.name].map({ set.flag($0) != nil }) ?? true,
      release != nil || entry?.lifetime.gone == nil
    else { return late }
    switch entry?.kind {
    case .map: return view.items(of: flag).compactMap { runtimeConfigFault($0, table, release) }
    case .list:
      // In documentation, `...,NodeRestriction,...` elides the existing items.
      let parts = view.items(of: flag).filter { set.format != .commandLine || $0.value != "..." }
      return parts.compactMap { word($0, table, release) }
    default: return [word(Located(text, flag.valueSpan), table, release)].compactMap(\.self)
    }
  }

  /// Finds a space after a comma, which components treat as part of the next item. In etcd's
  /// --initial-cluster, this matters only for the member's own name.
  private static func spaceFault(in flag: Flag, _ text: String, _ set: FlagSet) -> ValueFault? {
    let spaced = flag.itemsAfterSpace
    guard !spaced.isEmpty else { return nil }
    let pieces = text.fields(at: ",")
    let bare = pieces.map { $0.drop { $0 == " " } }
    if set.component == .etcd {
      let own = set.flag("name")?.text.map { "\($0)=" }
      let isOwnBare = own.map { own in pieces.contains { $0.hasPrefix(own) } } ?? true
      guard flag.name == InitialCluster.flag, !isOwnBare else { return nil }
    } else {
      guard
        isEnumeratedList(flag, set)
          || ["service-cluster-ip-range", "etcd-servers"].contains(flag.name)
      else { return nil }
    }
    var fault = ValueFault(
      text: text, span: flag.valueSpan, expectedValues: "a list without spaces after commas",
      repaired: bare.joined(separator: ","))
    fault.repairTitle = "remove the spaces from --\(flag.name)"
    if flag.name == "etcd-servers" {
      fault.effect =
        spaced.count == pieces.count - 1
        ? "so it connects only to the first endpoint"
        : "so it cannot connect to an endpoint that follows a space"
      fault.isRefused = false
    }
    return fault
  }

  private static func isEnumeratedList(_ flag: Flag, _ set: FlagSet) -> Bool {
    FlagTable.of(set.component).entries[flag.name[...]]?.kind == .list
      && ValueTable.of(flag.name, set.component) != nil
  }

  /// Finds an empty list item or a trailing comma, which most list flags reject.
  private static func emptyItemFault(in flag: Flag, _ text: String, _ set: FlagSet) -> ValueFault? {
    guard flag.parts.isEmpty else {
      return flag.parts.firstResult { part in
        part.text.flatMap { emptyItemFault(in: part, $0, set) }
      }
    }
    guard text.hasSubstring(",") else { return nil }
    let pieces = text.fields(at: ",", keepsEmpty: true)
    let filled = pieces.filter { !$0.allSatisfy { $0 == " " } }
    guard pieces.count > 1, filled.count < pieces.count,
      FlagKind.of(flag.name, set.component).map({ $0.isList && !$0.accepts("") })
        ?? isEnumeratedList(flag, set)
    else { return nil }
    return ValueFault(
      text: text, span: flag.valueSpan, expectedValues: "a list without empty items",
      repaired: filled.isEmpty ? nil : filled.joined(separator: ","))
  }

  /// Checks the flags whose value must be close to the component's own version (component-base
  /// metrics/options.go `ValidateShowHiddenMetricsVersion`, compatibility/version.go).
  private static func relativeVersionFault(
    _ flag: Flag, _ text: String, _ release: Release?
  ) -> ValueFault? {
    guard let release, ["show-hidden-metrics-for-version", "emulated-version"].contains(flag.name),
      let stated = KubernetesVersion.parse(text.fields(at: "=").last.map(String.init) ?? "")
    else { return nil }
    let last = release.minor - 1
    let taken: ClosedRange<Int>
    switch flag.name {
    case "show-hidden-metrics-for-version": taken = last...last
    case "emulated-version" where last > 30: taken = max(31, last - 2)...(last + 1)
    default: return nil
    }
    guard !taken.contains(stated.minor) else { return nil }
    let expectedValues =
      taken.count == 1
      ? "1.\(last), the previous minor version"
      : "a version from 1.\(taken.lowerBound) to 1.\(last + 1)"
    var fault = ValueFault(text: text, span: flag.valueSpan, expectedValues: expectedValues)
    fault.help = "remove the flag, or use \(expectedValues)"
    return fault
  }

  /// Checks the limits that apply only in some releases.
  private static func conditionalLimits(
    _ flag: Flag, _ text: String, _ set: FlagSet, _ release: Release?, _ view: ClusterView
  ) -> [ValueFault] {
    guard set.component == .apiServer, let limit = FlagKind.conditionalLimits[flag.name],
      limit.needs.map({ set.flag($0) != nil }) ?? true
    else { return [] }
    let base = FlagKind.of(flag.name, set.component)
    if let release, limit.lifetime.state(in: release) != .known { return [] }
    let parts = limit.kind.isList ? view.items(of: flag) : [Located(text, flag.valueSpan)]
    let faults = parts.filter { part in
      (base?.accepts(part.value) ?? true) && !limit.kind.accepts(part.value)
    }
    return faults.map { part in
      var fault = ValueFault(
        text: part.value, span: part.span, expectedValues: limit.kind.expectedValues)
      fault.help = "use \(limit.kind.expectedValues)"
      if release == nil, let bound = limit.lifetime.first ?? limit.lifetime.gone {
        let isNew = limit.lifetime.first != nil
        fault.since = isNew ? " in \(bound) and later" : " before \(bound)"
        fault.effect = "so those versions will not start"
        fault.isRefused = false
      }
      return fault
    }
  }

  /// Flags that are validated only if another flag is set (apiserver pkg/server/options/audit.go).
  private static let needs = [
    "audit-log-mode": "audit-log-path", "audit-webhook-mode": "audit-webhook-config-file",
  ]

  private static func word(
    _ part: Located<String>, _ table: ValueTable, _ release: Release?
  ) -> ValueFault? {
    // Vendor admission plugins are prefixed with the vendor's name and a slash.
    if part.value.hasSubstring("/"), !table.words.contains(where: { $0.hasSubstring("/") }) {
      return nil
    }
    let isLeftOut = part.value.hasPrefix("-")
    let word = part.value.dropFirst(isLeftOut ? 1 : 0)
    let verdict = table.verdict(on: word, in: release)
    guard verdict != .taken else { return nil }
    var fault = ValueFault(text: part.value, span: part.span, expectedValues: table.expectedValues)
    fault.applyVerdict(verdict, release)
    if verdict == .unknown {
      fault.isTypo = Typo.isLikely(word, among: table.words)
      fault.repaired = table.nearest(to: String(word)).map { (isLeftOut ? "-" : "") + $0 }
    }
    return fault
  }

  /// Checks one `--runtime-config` item: `group/version=true`, or a selector such as `api/all`
  /// (k8s.io/apiserver pkg/server/resourceconfig/helpers.go).
  private static func runtimeConfigFault(
    _ part: Located<String>, _ table: ValueTable, _ release: Release?
  ) -> ValueFault? {
    let halves = part.value.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
    let key = halves[0].fields(at: "/", keepsEmpty: true)
    var fault = ValueFault(
      text: part.value, span: part.span,
      expectedValues: "a supported API group and version, such as apps/v1=true")
    guard key.count == 2 || key.count == 3 else { return halves[0] == "v1" ? nil : fault }
    if key[0] == "api" {
      // Up to 1.16, any other value was ignored.
      if ["=true", "=false"].contains(where: part.value.hasSuffix) { return nil }
      if let release, release < firstStrictRelease { return nil }
      fault.applyVerdict(.until(firstStrictRelease), release)
      if halves.count == 1 { fault.repaired = "\(part.value)=true" }
      return fault
    }
    if let value = halves.dropFirst().first, !value.isEmpty, GoBool.parse(String(value)) == nil {
      return fault
    }
    let name = key[0] + "/" + key[1]
    let verdict = table.verdict(on: name, in: release)
    guard verdict != .taken else { return nil }
    fault.applyVerdict(verdict, release)
    fault.isTypo = Typo.isLikely(apiVersion: String(name), among: table.words)
    return fault
  }

  private static let firstStrictRelease = Release(major: 1, minor: 17)

  private mutating func applyVerdict(_ verdict: ValueTable.Verdict, _ release: Release?) {
    switch verdict {
    case .taken: break
    case .unknown: isUnknownName = true
    case .since(let first): since = " before \(first)"
    case .until(let gone):
      since = " in \(gone) and later"
      guard release == nil else { return }
      effect = "so those versions will not start"
      isRefused = false
    }
  }
}

extension ValueTable {
  /// A description of the valid values that fits on one line.
  fileprivate var expectedValues: String {
    let words = words
    return words.count <= 6
      ? Words.listed(words, "or") : "one of the \(words.count) known values"
  }
}
