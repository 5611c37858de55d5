public import Syntax

/// The effective command line of a component on one machine. It consists of layered flag sets, in
/// which later sets override earlier ones flag by flag.
public final class Invocation: Sendable {
  public let component: Component
  /// The name of the machine; `nil` if the flags apply to every machine that runs the component.
  public let machine: String?
  /// The indices into the cluster's flag sets, from the most general to the most specific.
  public let layers: [Int]
  private let sets: [FlagSet]
  private let lengths: NameLengths

  public init(component: Component, machine: String?, layers: [Int], sets: [FlagSet]) {
    self.component = component
    self.machine = machine
    self.layers = layers
    self.sets = sets
    var lengths = NameLengths([])
    for set in sets { lengths.formUnion(set.lengths) }
    self.lengths = lengths
  }

  /// Returns the command line with one more flag set on top, which has this index in the cluster.
  public func overridden(by set: FlagSet, at index: Int) -> Invocation {
    Invocation(component: component, machine: machine, layers: layers + [index], sets: sets + [set])
  }

  /// The anchor of the most specific flag set.
  public var anchor: Span? { sets.last?.anchor }

  /// Whether the component was seen running with these flags.
  public var isRunning: Bool { !sets.isEmpty && sets.allSatisfy(\.isRunning) }

  /// Whether the launcher refuses to start the component.
  public var isRefused: Bool { sets.contains(where: \.isRefused) }

  /// Whether any flag is known.
  public var hasKnownFlags: Bool { sets.contains { !$0.flags.isEmpty } }

  /// Returns the effective flag, and the index of the flag set that contains it.
  public func flag(_ name: String) -> (flag: Flag, flagSet: Int)? {
    guard lengths.contains(name) else { return nil }
    for index in sets.indices.reversed() {
      if let flag = sets[index].flag(name) { return (flag, layers[index]) }
    }
    return nil
  }

  /// Whether this is an etcd member that is configured with no peers. With an empty data directory,
  /// it bootstraps a single-member cluster (embed/config.go, InitialClusterFromName).
  public var hasNoPeers: Bool {
    let isOfVariables = sets.allSatisfy { $0.style == .environment }
    return component == .etcd && machine != nil && (incompletenessReason == nil || isOfVariables)
      && sets.allSatisfy { set in
        // A pod may get its peers from environment variables, unless no peer could reach it.
        (set.isCommandLine || set.format == .etcdConfig)
          && (!set.format.has(.describesPods) || hasLoopbackPeerURL)
      }
      && flag("initial-advertise-peer-urls") != nil
      && flag("initial-cluster")?.flag.text?.hasSubstring(",") != true
      && flag("initial-cluster-state")?.flag.text != "existing"
      && ![
        "discovery", "discovery-srv",
        "discovery-endpoints", "config-file",
      ].contains { flag($0) != nil }
  }

  private var hasLoopbackPeerURL: Bool {
    flag("initial-advertise-peer-urls")?.flag.text.flatMap { EndpointURL.parse($0) }?.isLoopback
      == true
  }

  /// The effective flags, one per name, in order of first appearance.
  public var flags: [Flag] {
    let names = sets.flatMap(\.flags).map(\.name).uniqued
    return names.compactMap { flag($0)?.flag }
  }

  /// The reason why flags may be missing; `nil` if an absent flag means its default.
  public var incompletenessReason: String? {
    for set in sets {
      if case .isUnknown(let reason) = set.absence { return reason }
    }
    return nil
  }

  /// Whether the component's config file was read, so that unset values are known to be defaults.
  public var hasConfigurationFile: Bool { sets.contains { $0.style == .configurationFields } }

  /// Returns the text of a flag, or `standard` if the component would use its default.
  public func text(_ name: String, default standard: String) -> Fact<String> {
    value(name, default: standard) { $0 }
  }

  /// Returns the value of a timing flag. No real flag has a similar name, so a near match is
  /// treated as a typo that makes the value unknown.
  func timing<Value>(
    _ name: String, default standard: Value, parse: (String) -> Value?
  ) -> Fact<Value> {
    if flag(name) == nil, let other = misspelling(of: name) {
      return .unknown("--\(other) may be a misspelling of this flag")
    }
    return value(name, default: standard, parse: parse)
  }

  private func misspelling(of name: String) -> String? {
    for set in sets where !set.isBuiltIn {
      for flag in set.flags where Spelling.isWithin(2, flag.name, name) { return flag.name }
    }
    return nil
  }

  /// Returns the parsed value of a flag, or `standard` if a complete command line omits it. An
  /// invalid value is unknown, and a separate rule reports it.
  @inlinable public func value<Value>(
    _ name: String, default standard: Value, parse: (String) -> Value?
  ) -> Fact<Value> {
    guard let (flag, _) = flag(name) else {
      return incompletenessReason.map { .unknown($0) } ?? .defaulted(standard)
    }
    switch flag.value {
    case .unknown(let reason): return .unknown(reason)
    case .text(let text):
      guard let value = parse(text) else { return .unknown("--\(name) has an invalid value") }
      return .stated(value, flag.valueSpan)
    }
  }
}
