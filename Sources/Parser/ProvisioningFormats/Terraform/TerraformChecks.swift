internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Reads a Terraform health check, converting seconds to milliseconds. Computed values are unknown.
/// Defaults come from the provider, or from the cloud if the provider has none.
struct TerraformCheck {
  let body: HCLBody
  let span: Span
  // The names and defaults of one provider's attributes.
  var proto = "protocol"
  var path = "path"
  var port = "port"
  var interval = "interval"
  var fall = "unhealthy_threshold"
  var timeout = "timeout"
  let defaultInterval: Int64
  let defaultFall: Int
  /// The fastest settings that the service allows.
  let fastestDetectionSettings: String

  /// Returns the health check. Pass `kind` if no protocol attribute determines it.
  func healthCheck(kind: Fact<HealthCheck.Kind>? = nil) -> HealthCheck {
    var check = HealthCheck(
      kind: kind ?? self.kind(default: .tcp),
      interval: seconds(interval, default: defaultInterval),
      fall: count(fall, defaultFall), span: span)
    if check.kind.value == .http || check.kind.value == .https {
      check.path = body[path]?.textFact ?? .defaulted("/")
    }
    // AWS uses `matcher`, and OpenStack uses `expected_codes` and `http_method`.
    if let codes = body["matcher"] ?? body["expected_codes"] {
      let statuses = codes.text.flatMap { Expectation.statuses($0.value) }
      check.expectation = statuses.map { Expectation(statuses: $0) } ?? .unknown
    }
    if let method = body["http_method"] { check.method = method.textFact }
    if let port = body[port], port.text?.value != "traffic-port" { check.port = port.intFact }
    check.fastestDetectionSettings = fastestDetectionSettings
    if body[timeout] != nil { check.timeout = seconds(timeout, default: 0) }
    return check
  }

  func kind(default standard: HealthCheck.Kind) -> Fact<HealthCheck.Kind> {
    guard let value = body[proto] else { return .defaulted(standard) }
    guard let text = value.text else { return .unknown("Terraform computes the value") }
    switch text.value.uppercased() {
    // A ping does not check the API server.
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
  /// The value as a string fact, which is unknown unless it is a literal.
  var textFact: Fact<String> {
    text.map { .stated($0.value, $0.span) } ?? .unknown("Terraform computes the value")
  }

  /// The value as an integer fact, which is unknown unless it is a literal.
  var intFact: Fact<Int> {
    int.map { .stated($0.value, $0.span) } ?? .unknown("Terraform computes the value")
  }
}
