import Algorithms
import ClusterModel
import Syntax

/// The syntax and range of the values that a flag accepts.
struct FlagKind: Sendable {
  /// A description of the valid values, for use in help.
  let expectedValues: String
  /// Whether the value is a comma-separated list.
  var isList = false
  /// Whether the component skips an invalid list item instead of exiting.
  var skipsInvalidItems = false
  /// Returns candidate corrections for an invalid value, given without surrounding spaces or quotes.
  var guesses: @Sendable (String) -> [String?] = { [$0] }
  /// Returns whether a value, or one item of a list, is valid.
  let accepts: @Sendable (String) -> Bool

  /// Returns the kind for a comma-separated list whose items satisfy `accepts`.
  private static func list(
    _ expectedValues: String, skipsInvalidItems: Bool = false,
    guesses: @escaping @Sendable (String) -> [String?] = { _ in [] },
    accepts: @escaping @Sendable (String) -> Bool
  ) -> FlagKind {
    FlagKind(
      expectedValues: expectedValues, isList: true, skipsInvalidItems: skipsInvalidItems,
      guesses: guesses,
      accepts: accepts)
  }

  /// The consequence of an invalid value, for use in messages.
  var effect: String {
    skipsInvalidItems ? "it cannot reach that etcd endpoint" : "it will not start"
  }

  /// Returns the correction for an invalid value, if the intent is clear.
  func repaired(_ text: String) -> String? {
    guesses(Self.trimmed(text)).compactMap(\.self).first { !$0.isEmpty && accepts($0) }
  }

  /// Returns the subject that the rules on a flag's value share, so that one can supersede another.
  static func subject(flagSet: Int, name: String) -> String { "\(flagSet) \(name)" }

  // MARK: Flags

  /// Returns the kind of a flag, or `nil` if it accepts any string or needs a more specific check.
  /// Ranges mirror `Validate` in k8s.io/apiserver pkg/server/options and cmd/*/app/options.
  static func of(_ name: String, _ component: Component) -> FlagKind? {
    let specific: FlagKind? =
      switch component {
      case .etcd: etcdKind(name)
      case .apiServer: ofAPIServer(name)
      case .controllerManager, .scheduler: controllerKind(name, component)
      }
    return specific ?? commonKind(name, component)
  }

  private static func etcdKind(_ name: String) -> FlagKind? {
    switch name {
    case EtcdTiming.heartbeatFlag, EtcdTiming.electionFlag:
      FlagKind(
        expectedValues: "milliseconds without a unit, such as 1000",
        guesses: { [$0, repairedMilliseconds($0)] }
      ) { EtcdTiming.milliseconds($0) != nil }
    case "initial-cluster-state":
      FlagKind(expectedValues: "new or existing", guesses: { [$0, $0.inLowercase] }) {
        $0 == "new" || $0 == "existing"
      }
    case "listen-client-urls", "listen-peer-urls", "listen-metrics-urls":
      list("URLs with an IP address and a port, such as https://0.0.0.0:2379") {
        isEtcdURL($0, isBound: true)
      }
    case "advertise-client-urls", "initial-advertise-peer-urls":
      list("URLs with a port and no path, such as https://10.0.0.1:2379") { isEtcdURL($0) }
    case "initial-cluster":
      list("name=URL pairs, such as e1=https://10.0.0.1:2380", accepts: isInitialClusterEntry)
    case "auth-token":
      FlagKind(
        expectedValues:
          "simple, or jwt with options, such as jwt,pub-key=a,priv-key=b,sign-method=RS256"
      ) {
        $0.isEmpty || $0.hasPrefix("simple") || $0.hasSubstring("sign-method=")
      }
    case "auto-compaction-retention":
      FlagKind(expectedValues: "a number of hours or a duration, such as 8h") {
        $0.isEmpty || GoInt.parse($0) != nil || GoDuration.parse($0) != nil
      }
    case "log-level":
      FlagKind(
        expectedValues: "debug, info, warn, error, dpanic, panic or fatal",
        guesses: { [$0, $0.inLowercase == "warning" ? "warn" : nil] }
      ) {
        ["", "debug", "info", "warn", "error", "dpanic", "panic", "fatal"].contains($0.inLowercase)
      }
    default: nil
    }
  }

  private static func ofAPIServer(_ name: String) -> FlagKind? {
    switch name {
    case APIServerCount.countFlag:
      FlagKind(expectedValues: "a positive integer") { GoInt.parse($0).map { $0 > 0 } ?? false }
    case "advertise-address", "bind-address":
      FlagKind(expectedValues: "an IP address", guesses: { _ in [] }, accepts: isAddress)
    case "etcd-servers":
      list(
        "URLs with a port, such as https://10.0.0.1:2379", skipsInvalidItems: true,
        accepts: isEndpoint)
    case "etcd-servers-overrides":
      // A resource in the core group is written with a leading slash.
      list(
        "group/resource#url;url, such as /events#https://10.0.0.1:2379", guesses: { ["/" + $0] },
        accepts: isServersOverride)
    case "service-account-issuer":
      FlagKind(expectedValues: "a single issuer (repeat the flag for more)") {
        !$0.isEmpty && !($0.hasSubstring(":") && $0.hasSubstring(" "))
      }
    case "service-node-port-range":
      FlagKind(
        expectedValues: "a port range, such as 30000-32767",
        guesses: { [$0, $0.replacing(":", with: "-").filter { $0 != " " }] }, accepts: isPortRange)
    case "service-account-max-token-expiration":
      FlagKind(expectedValues: "a duration of at least 1h, such as 24h") {
        GoDuration.parse($0).map { $0 == 0 || $0 >= 3_600_000_000_000 } ?? false
      }
    case "watch-cache-sizes":
      list("resource#size, such as pods#1000", accepts: isWatchCacheSize)
    case "oidc-issuer-url", "service-account-jwks-uri":
      FlagKind(expectedValues: "a URL that begins with https://") {
        $0.isEmpty || $0.inLowercase.hasPrefix("https://")
      }
    case "oidc-required-claim":
      FlagKind(
        expectedValues: "a claim=value pair, such as groups=admins",
        guesses: { [$0.replacing(":", with: "=", maxReplacements: 1)] }
      ) { $0.isEmpty || $0.hasSubstring("=") }
    case "service-cluster-ip-range":
      list("a CIDR with at least 8 addresses, such as 10.96.0.0/12") {
        (IPNetwork($0)?.hostBits).map { $0 >= 3 } ?? false
      }
    case "secure-port": integerKind(1...65535)
    case "kubernetes-service-node-port": integerKind(0...65535)
    default: nil
    }
  }

  /// Returns the kind of a flag specific to kube-controller-manager or kube-scheduler.
  private static func controllerKind(_ name: String, _ component: Component) -> FlagKind? {
    switch (component, name) {
    case (_, "bind-address"):
      FlagKind(expectedValues: "an IP address", guesses: { _ in [] }, accepts: isAddress)
    case (_, "secure-port"): integerKind(0...65535)
    case (_, "kube-api-burst"): integerKind(1...Int.max)
    case (.controllerManager, "max-endpoints-per-slice"): integerKind(1...1000)
    case (.controllerManager, "concurrent-service-endpoint-syncs"): integerKind(1...50)
    case (.controllerManager, "attach-detach-reconcile-sync-period"): durationKind(1_000_000_000)
    default: nil
    }
  }

  private static func commonKind(_ name: String, _ component: Component) -> FlagKind? {
    switch name {
    case "vmodule":
      // k8s.io/klog klog.go, moduleSpec.Set
      list("pattern=level pairs, such as proxy=4") { text in
        let halves = text.fields(at: "=", keepsEmpty: true)
        return text.isEmpty || halves.count == 2 && !halves[0].isEmpty && Int32(halves[1]) != nil
      }
    case _ where longDurationFlags.contains(name):
      FlagKind(
        expectedValues: "a duration with a unit, such as 1h",
        guesses: { [$0, Int64($0).map { $0 < 60 } == true ? nil : repairedDuration($0)] }
      ) { GoDuration.parse($0) != nil }
    default: FlagTable.of(component).entries[name[...]].flatMap { of($0.kind) }
    }
  }

  /// Duration flags that are usually minutes or longer, so a small bare number is not seconds.
  private static let longDurationFlags: Set<String> = [
    "event-ttl", "min-resync-period", "cluster-signing-duration", "pod-eviction-timeout",
    "etcd-compaction-interval", "horizontal-pod-autoscaler-downscale-stabilization",
    "horizontal-pod-autoscaler-cpu-initialization-period",
    "authentication-token-webhook-cache-ttl", "authorization-webhook-cache-authorized-ttl",
  ]

  /// Returns the validation that follows from a flag's type alone.
  static func of(_ kind: FlagTable.Kind) -> FlagKind? {
    switch kind {
    case .bool:
      FlagKind(expectedValues: "true or false", guesses: { [$0, repairedBoolean($0)] }) {
        GoBool.parse($0) != nil
      }
    case .duration:
      FlagKind(
        expectedValues: "a duration with a unit, such as 15s",
        guesses: { [$0, repairedDuration($0)] }
      ) { GoDuration.parse($0) != nil }
    case .int: FlagKind(expectedValues: "an integer") { GoInt.parse($0) != nil }
    case .float: FlagKind(expectedValues: "a number, such as 0.1") { Double($0) != nil }
    case .string, .list, .map: nil
    }
  }

  /// Returns the kind for a pflag `IntVar` that must be within `range`.
  private static func integerKind(_ range: ClosedRange<Int>) -> FlagKind {
    let bounds =
      range.upperBound == .max
      ? "of at least \(range.lowerBound)" : "from \(range.lowerBound) to \(range.upperBound)"
    return FlagKind(expectedValues: "an integer \(bounds)") {
      GoInt.parse($0).map { range.contains($0) } ?? false
    }
  }

  /// Returns the kind for a pflag `DurationVar` that must be at least `least` nanoseconds.
  private static func durationKind(_ least: Int64) -> FlagKind {
    FlagKind(
      expectedValues: "a duration of at least \(GoDuration.format(least)) with a unit, such as 15s",
      guesses: { [$0, repairedDuration($0)] }
    ) { GoDuration.parse($0).map { $0 >= least } ?? false }
  }

  /// Limits that apply only in some releases, or only if the flag `needs` is set. Taken from
  /// Kubernetes 1.20 to 1.34; 1.31 added checks (k8s.io/apiserver `ServerRunOptions.Validate`).
  static let conditionalLimits: [String: (kind: FlagKind, lifetime: Lifetime, needs: String?)] = {
    var limits: [String: (kind: FlagKind, lifetime: Lifetime, needs: String?)] = [:]
    func add(_ kind: FlagKind, _ lifetime: Substring, needs: String? = nil, _ names: String...) {
      for name in names { limits[name] = (kind, Lifetime(lifetime), needs) }
    }
    add(
      FlagKind(expectedValues: "a number from 0.0 to 0.02") {
        Double($0).map { (0...0.02).contains($0) } ?? false
      }, "1.31-", "goaway-chance")
    add(
      list(
        "a regex that matches a whole host, such as //console\\.example(:|$)",
        accepts: isAnchoredRegex),
      "1.31-", "cors-allowed-origins")
    add(
      list("max-age=31536000, includeSubDomains or preload, without spaces") {
        ["includeSubDomains", "preload"].contains($0)
          || $0.hasPrefix("max-age=") && Int($0.dropFirst(8)) != nil
      }, "1.31-", "strict-transport-security-directives")
    add(
      integerKind(0...Int.max), "1.31-", "max-requests-inflight", "max-mutating-requests-inflight",
      "min-request-timeout")
    add(
      durationKind(0), "1.31-", "request-timeout", "livez-grace-period", "shutdown-delay-duration",
      "shutdown-watch-termination-grace-period")
    add(
      list("a CIDR with at most 1,048,576 addresses, such as 10.96.0.0/12") {
        (IPNetwork($0)?.hostBits).map { $0 <= 20 } ?? true
      }, "-1.34", "service-cluster-ip-range")
    add(
      integerKind(0...Int.max), "-", needs: "audit-log-path", "audit-log-maxage",
      "audit-log-maxbackup",
      "audit-log-maxsize")
    return limits
  }()

  // MARK: Values

  /// Mirrors k8s.io/apimachinery pkg/util/net/port_range.go.
  private static func isPortRange(_ text: String) -> Bool {
    if text.isEmpty || UInt16(text) != nil { return true }
    let isSum = text.hasSubstring("+")
    let ends = text.split(separator: isSum ? "+" : "-", omittingEmptySubsequences: false)
      .map { UInt16($0) }
    guard ends.count == 2, let first = ends[0], let last = ends[1] else { return false }
    return isSum || first <= last
  }

  /// Mirrors k8s.io/apiserver pkg/server/options/etcd.go `ParseWatchCacheSizes`.
  private static func isWatchCacheSize(_ text: String) -> Bool {
    let halves = text.split(separator: "#", omittingEmptySubsequences: false)
    return halves.count == 2 && Int(halves[1]).map { $0 >= 0 } ?? false
  }

  /// Mirrors k8s.io/apiserver pkg/server/options/server_run_options.go
  /// `validateCorsAllowedOriginList`.
  private static func isAnchoredRegex(_ text: String) -> Bool {
    (text.hasSubstring("^") || text.hasSubstring("//"))
      && (text.hasSubstring("$") || text.hasSubstring(":"))
  }

  /// Mirrors pflag, which trims whitespace and treats an empty value as no address.
  private static func isAddress(_ text: String) -> Bool {
    let text = trimmed(text, of: " \t")
    return text.isEmpty || IPAddress.parse(text) != nil
  }

  /// Accepts Unix sockets, which have no host, and values without a scheme, which another rule
  /// checks. A URL without a port fails with `missing port in address` (kube-apiserver 1.33).
  private static func isEndpoint(_ text: String) -> Bool {
    guard let place = text.rangeOfSubstring("://"), !text.hasPrefix("unix") else { return true }
    let hostPort = text[place.upperBound...].prefix { $0 != "/" }
    return EndpointURL.parse(text) != nil && HostPort.parse(String(hostPort))?.port != nil
  }

  /// Mirrors etcd client/pkg/types/urls.go `NewURLs`, and server/embed/config.go `checkBindURLs` and
  /// `checkHostURLs`.
  static func isEtcdURL(_ text: String, isBound: Bool = false) -> Bool {
    let text = trimmed(text, of: " \t")
    let scheme = text.prefix { $0 != ":" }.inLowercase
    if scheme.hasPrefix("unix") { return true }
    let rest = text.dropFirst(scheme.count)
    // Port 0 is valid and selects any free port.
    let address = rest.hasSuffix(":0") ? rest.dropLast() + "1" : rest
    guard ["http", "https"].contains(scheme), address.hasPrefix("://"),
      let hostPort = HostPort.parse(String(address.dropFirst(3))), hostPort.port != nil
    else { return false }
    return !isBound || hostPort.host == "localhost" || IPAddress.parse(hostPort.host) != nil
  }

  /// Mirrors etcd client/pkg/types/urlsmap.go `NewURLsMap`, which skips empty items.
  private static func isInitialClusterEntry(_ text: String) -> Bool {
    let halves = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
    return text.isEmpty || halves.count == 2 && isEtcdURL(String(halves[1]))
  }

  /// Mirrors k8s.io/apiserver pkg/server/options/etcd.go `ParseEtcdServersOverrides`.
  private static func isServersOverride(_ text: String) -> Bool {
    let halves = text.split(separator: "#", omittingEmptySubsequences: false)
    return halves.count == 2 && halves[0].filter { $0 == "/" }.count == 1
      && !halves[1].split(separator: ";", omittingEmptySubsequences: false).contains("")
  }

  /// Corrects the unit of a duration. A bare number up to 3600 is assumed to be seconds; a larger
  /// one could be milliseconds and is not corrected.
  private static func repairedDuration(_ text: String) -> String? {
    if let number = Int64(text) {
      return (1...3600).contains(number) ? "\(number)s" : nil
    }
    let number = text.prefix { $0.isASCII && $0.isNumber }
    guard !number.isEmpty else { return nil }
    let unit = trimmed(String(text.dropFirst(number.count))).inLowercase
    switch unit {
    case "s", "sec", "secs", "second", "seconds": return "\(number)s"
    case "ms", "msec", "millisecond", "milliseconds": return "\(number)ms"
    case "m", "min", "mins", "minute", "minutes": return "\(number)m"
    case "h", "hr", "hrs", "hour", "hours": return "\(number)h"
    default: return nil
    }
  }

  private static func repairedBoolean(_ text: String) -> String? {
    switch text.inLowercase {
    case "true", "yes", "y", "on", "enabled", "enable": "true"
    case "false", "no", "n", "off", "disabled", "disable": "false"
    default: nil
    }
  }

  /// Converts a Go duration to a bare number of milliseconds, if that is exact.
  private static func repairedMilliseconds(_ text: String) -> String? {
    guard let duration = GoDuration.parse(text), duration > 0, duration % 1_000_000 == 0 else {
      return nil
    }
    return String(duration / 1_000_000)
  }

  /// Removes surrounding whitespace and quotes, which units and lists often leave in a value.
  private static func trimmed(_ text: String, of edges: String = " \t\"'") -> String {
    String(text.trimming(while: edges.contains))
  }
}
