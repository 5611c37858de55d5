internal import ClusterModel
internal import Syntax

/// Reads AWS load balancers.
extension TerraformReader {
  /// The load balancers built from `aws_lb`, its listeners, target groups and attachments. The
  /// provider defaults to a 30 s interval and thresholds of 3. Without a `health_check` block, AWS
  /// uses the group's protocol and removes a target after 2 failures (CreateTargetGroup).
  var networkBalancers: [LoadBalancerFact] {
    let listeners = Dictionary(
      grouping: resources.all("aws_lb_listener", "aws_alb_listener")
    ) { Self.target(of: $0) ?? "" }
    let allAttachments = resources.all(
      "aws_lb_target_group_attachment", "aws_alb_target_group_attachment", by: "target_group_arn")
    return resources.all("aws_lb_target_group", "aws_alb_target_group").compactMap { group in
      let own = listeners[group.address] ?? []
      let ports = own.compactMap { $0.int("port") }
      guard frontsAPIServers(group, to: [group.int("port")], at: ports) else { return nil }
      let lb = own.firstResult { $0.target("load_balancer_arn") }
        .flatMap { resources[$0] }
      var fact = balancer(lb ?? group, port: ports.first)
      fact.check = check(of: group)
      fact.endsTLS = own.firstResult { $0.endsTLS("protocol", "TLS", "HTTPS", "HTTP") }
      fact.mismatch =
        group.announces("proxy_protocol_v2")
        ?? Self.mismatch(fact.endsTLS, to: group.text("protocol"))
      // OpenShift's bootstrap machine is removed after installation.
      let attachments = (allAttachments[group.address] ?? []).filter {
        !$0.name.value.hasPrefix("bootstrap")
      }
      setBackends(
        attachments.map { attachment in
          (
            machine(attachment.body["target_id"]),
            attachment.int("port")?.value ?? group.int("port")?.value, attachment.span
          )
        }, isPartial: attachments.isEmpty || attachments.contains(where: \.isCounted), in: &fact)
      return fact
    }
  }

  /// Returns the mismatch between a TLS or HTTP listener's protocol and that of its targets.
  private static func mismatch(
    _ listenerProtocol: Located<String>?, to target: Located<String>?
  ) -> Located<ConnectionFault>? {
    guard let listenerProtocol, let target = target?.value.uppercased() else { return nil }
    let reads = listenerProtocol.value.uppercased()
    let known = ["TCP", "HTTP", "TLS", "SSL", "HTTPS"]
    guard known.contains(target) else { return nil }
    return ConnectionFault(
      reads: reads.hasPrefix("HTTP"), accepts: reads != "HTTP",
      sends: ["TLS", "SSL", "HTTPS"].contains(target)
    ).map { Located($0, listenerProtocol.span) }
  }

  /// Returns the address of the target group that a listener forwards to.
  private static func target(of listener: TerraformResource) -> String? {
    let reference = listener.body.all("default_action").firstResult { action in
      action.body["target_group_arn"]?.reference
        ?? action.body.all("forward").first?.body.all("target_group").first?.body["arn"]?.reference
    }
    return reference.flatMap(TerraformResources.address)
  }

  /// The fastest settings that CreateTargetGroup allows.
  private static let fastestDetectionSettings = "interval = 5, timeout = 2, unhealthy_threshold = 2"

  private func check(of group: TerraformResource) -> HealthCheck {
    guard let block = group.body.all("health_check").first else {
      let isHTTP = group.text("protocol")?.value.uppercased().hasPrefix("HTTP") ?? false
      var check = HealthCheck(
        kind: isHTTP
          ? .unknown("the health check uses the target group's protocol") : .defaulted(.tcp),
        interval: .defaulted(30_000), fall: .defaulted(2), span: group.name.span)
      check.fastestDetectionSettings = Self.fastestDetectionSettings
      return check
    }
    let check = TerraformCheck(
      body: block.body, span: block.type.span, defaultInterval: 30, defaultFall: 3,
      fastestDetectionSettings: Self.fastestDetectionSettings)
    var result = check.healthCheck(kind: check.kind(default: .http))
    result.failsOpen = true
    return result
  }

  /// The `aws_elb` load balancers. Terraform requires every attribute of their `health_check`.
  var classicBalancers: [LoadBalancerFact] {
    resources.all("aws_elb").compactMap { elb in
      let listeners = elb.body.all("listener")
      let targets = listeners.map { $0.body["instance_port"]?.int }
      let binds = listeners.compactMap { $0.body["lb_port"]?.int }
      guard frontsAPIServers(elb, to: targets, at: binds) else { return nil }
      var fact = balancer(elb, port: binds.first)
      fact.check = elb.body.all("health_check").first.map(classicCheck)
      fact.endsTLS = listeners.compactMap { $0.body["lb_protocol"]?.text }
        .first { ["SSL", "HTTPS", "HTTP"].contains($0.value.uppercased()) }
      fact.mismatch = Self.mismatch(
        fact.endsTLS, to: listeners.firstResult { $0.body["instance_protocol"]?.text })
      let instances = elb.body["instances"]?.items ?? []
      setBackends(
        instances.map { (machine($0), targets.first??.value, $0.span) }, isPartial: true, in: &fact)
      return fact
    }
  }

  /// Reads a health check whose target has the form `HTTPS:6443/readyz`.
  private func classicCheck(_ block: HCLBody.Block) -> HealthCheck {
    let check = TerraformCheck(
      body: block.body, span: block.type.span, defaultInterval: 30, defaultFall: 2,
      fastestDetectionSettings: Self.fastestDetectionSettings)
    guard let target = block.body["target"]?.text,
      let colon = target.value.firstIndex(of: ":")
    else { return check.healthCheck(kind: .unknown("Terraform computes the health check target")) }
    let kinds: [String: HealthCheck.Kind] = [
      "TCP": .tcp, "SSL": .tls, "HTTP": .http, "HTTPS": .https,
    ]
    let name = String(target.value[..<colon]).uppercased()
    var result = check.healthCheck(
      kind: kinds[name].map { .stated($0, target.span) } ?? .unknown("`\(target.value)`"))
    let rest = target.value[target.value.index(after: colon)...]
    let port = rest.prefix { $0.isNumber }
    result.port = Int(port).map { .stated($0, target.span) }
    if kinds[name] == .http || kinds[name] == .https {
      let path = String(rest.dropFirst(port.count))
      let end = Int(target.span.end)
      result.path = .stated(path, Span(target.span.file, end - path.utf8.count, end))
    }
    return result
  }
}
