internal import ClusterModel
internal import Syntax

/// Health checks of Terraform's resources, in seconds there and milliseconds here. A value that is
/// computed is unknown; a default is the provider's, or the cloud's where the provider sets none.
struct TerraformCheck {
  let body: HCLBody
  let span: Span
  // The names and defaults of one provider's attributes.
  var proto = "protocol"
  var path = "path"
  var port = "port"
  var interval = "interval"
  var fall = "unhealthy_threshold"
  var rise = "healthy_threshold"
  var timeout = "timeout"
  let standardInterval: Int64
  let standardFall: Int
  let standardRise: Int
  /// The least that the service takes.
  let quickest: String

  /// `kind` where the block itself, not a word in it, says what is asked.
  func healthCheck(kind: Fact<HealthCheck.Kind>? = nil) -> HealthCheck {
    var check = HealthCheck(
      kind: kind ?? self.kind(default: .tcp),
      interval: seconds(interval, default: standardInterval),
      fall: count(fall, standardFall), rise: count(rise, standardRise),
      span: span)
    if check.kind.value == .http || check.kind.value == .https {
      check.path = body[path]?.textFact ?? .defaulted("/")
    }
    // Amazon's `matcher`, OpenStack's `expected_codes` and `http_method`.
    if let codes = body["matcher"] ?? body["expected_codes"] {
      let statuses = codes.text.flatMap { Expectation.statuses($0.value) }
      check.expectation = statuses.map { Expectation(statuses: $0) } ?? .unknown
    }
    if let method = body["http_method"] { check.method = method.textFact }
    if let port = body[port], port.text?.value != "traffic-port" { check.port = port.intFact }
    check.quickest = quickest
    if body[timeout] != nil { check.timeout = seconds(timeout, default: 0) }
    return check
  }

  func kind(default standard: HealthCheck.Kind) -> Fact<HealthCheck.Kind> {
    guard let value = body[proto] else { return .defaulted(standard) }
    guard let text = value.text else { return .unknown("Terraform computes the value") }
    switch text.value.uppercased() {
    // A machine that answers pings tells nothing of what runs there.
    case "PING": return .stated(.none, text.span)
    case "TCP": return .stated(.tcp, text.span)
    case "SSL", "TLS", "TLS-HELLO": return .stated(.tls, text.span)
    case "HTTP": return .stated(.http, text.span)
    case "HTTPS": return .stated(.https, text.span)
    default: return .unknown("`\(text.value)`")
    }
  }

  private func seconds(_ name: String, default standard: Int64) -> Fact<Int64> {
    guard let value = body[name] else { return .defaulted(standard * 1000) }
    guard let number = value.int, (0...1_000_000).contains(number.value) else {
      return .unknown("Terraform computes the value")
    }
    return .stated(Int64(number.value) * 1000, number.span)
  }

  private func count(_ name: String, _ standard: Int) -> Fact<Int> {
    body[name]?.intFact ?? .defaulted(standard)
  }
}

extension HCLValue {
  /// What a string says, where it is written out.
  var textFact: Fact<String> {
    text.map { .stated($0.value, $0.span) } ?? .unknown("Terraform computes the value")
  }

  /// What a whole number says, where it is written out.
  var intFact: Fact<Int> {
    int.map { .stated($0.value, $0.span) } ?? .unknown("Terraform computes the value")
  }
}
