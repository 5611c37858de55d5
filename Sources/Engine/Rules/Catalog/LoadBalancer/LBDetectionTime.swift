import ClusterModel
import FaultTolerance
import Syntax

struct LBDetectionTime: Rule {
  private static let exceedsGracePeriodGrade = Grade.warning.only(
    "if longer than the node monitor grace period")
  private static let exceedsRenewDeadlineGrade = Grade.warningExceptInLab.only(
    "if longer than the renew deadline of a controller that uses the load balancer")
  private static let missingUnitGrade = Grade.alwaysWarning.only(
    "if a missing unit makes it a few milliseconds")

  static let about = RuleMetadata(
    name: "lb-detection-time", category: .loadBalancer,
    grades: [exceedsGracePeriodGrade, exceedsRenewDeadlineGrade, missingUnitGrade],
    summary: "A load balancer takes too long to detect a failed API server.",
    rationale: """
      Until the load balancer marks a failed backend down, connections routed to that backend hang. If \
      detection takes longer than the node monitor grace period, the affected nodes all turn NotReady \
      at once. If it takes longer than the leader election renew deadline, controllers that connect \
      through the load balancer lose their leases.
      """,
    remedy: """
      Probe every second and mark a backend down after 3 failures. nginx has no active health checks, \
      so lower proxy_connect_timeout instead.
      """,
    sources: [
      "haproxy configuration manual 4.2, timeout check, and 5.2: inter 2s, fall 3",
      "measured with HAProxy 2.6 (inter 2s, fall 3, timeout check 2s): a hung API server is marked "
        + "down after 10.4s to 11.6s",
      "kubernetes pkg/controller/nodelifecycle/config/v1alpha1/defaults.go: grace period 50s, "
        + "40s before 1.32",
      "client-go tools/leaderelection: renew deadline 10s",
    ],
    fixRisk: "it changes how quickly a slow API server is marked down",
    examples: [
      .bad(
        ExampleLoadBalancer.haproxy(
          "default-server inter ⟦20s⟧ fall 3", "server m1 10.0.0.1:6443 check",
          "server m2 10.0.0.2:6443 check"), file: "haproxy.cfg", becomes: "1s"),
      .bad(
        ExampleLoadBalancer.haproxyWithWebBackend(
          "default-server inter ⟦20s⟧", "server m1 10.0.0.1:6443 check"), file: "haproxy.cfg"),
      .bad(
        ExampleKeepalived.instance("virtual_router_id 51", script: "weight -20")
          .replacing("interval 2", with: "interval ⟦20⟧"), file: "keepalived.conf",
        fixed: ExampleKeepalived.instance("virtual_router_id 51", script: "weight -20")),
      .bad(
        ExampleLoadBalancer.nginx("proxy_connect_timeout ⟦60s⟧"), file: "nginx.conf", becomes: "2s"),
      .bad(
        ExampleLoadBalancer.haproxy(
          "default-server inter ⟦2⟧ fall 3", "server m1 10.0.0.1:6443 check",
          "server m2 10.0.0.2:6443 check"), file: "haproxy.cfg", becomes: "2s"),
      .good(
        ExampleLoadBalancer.haproxy(
          "default-server inter 8s fall 3", "server m1 10.0.0.1:6443 check",
          "server m2 10.0.0.2:6443 check"), file: "haproxy.cfg"),
      .good(
        ExampleLoadBalancer.haproxy(
          "server m1 10.0.0.1:6443 check", "server m2 10.0.0.2:6443 check"),
        file: "haproxy.cfg"),
    ])

  /// The interval and timeout that the fix sets, in milliseconds. Detection then takes at most 9s,
  /// which is below the default renew deadline. A busy API server can take a second to respond.
  private static let (wantedInterval, patience): (Int64, Int64) = (1000, 2000)
  private static let recommendedFall = 3
  /// The interval that the fix sets for keepalived scripts, which finish quickly.
  private static let recommendedScriptInterval: Int64 = 2000

  func violations(in view: ClusterView) -> [Violation] {
    if view.loadBalancerChecks.isEmpty, view.cluster.balancers.allSatisfy({ $0.vrrp.isEmpty }) {
      return []
    }
    let limit = DetectionLimit(view)
    return slowCheckViolations(view, limit) + scripts(view, limit) + missingUnitViolations(view)
  }

  /// Finds times that lack a unit, which HAProxy reads as milliseconds.
  private func missingUnitViolations(_ view: ClusterView) -> [Violation] {
    let times = view.loadBalancerChecks.flatMap { item in
      [
        ("probes its backends every", item.check.interval),
        ("times out health checks after", item.check.timeout),
      ]
      .compactMap { verb, time -> (String, String, Int64, Span)? in
        guard case .stated(let value, let span) = time, value < 50,
          view.file(span.file)?.text(span).last?.isNumber == true
        else { return nil }
        return (item.name, verb, value, span)
      }
    }
    return times.uniqued { $0.3 }.map { name, verb, value, span in
      var violation = Violation("\(name) \(verb) \(value)ms", at: span)
      violation.setFix("change it to \(value)s", safety: .unsafe, [.replaceText(span, "\(value)s")])
      violation.label = "a number without a unit means milliseconds"
      violation.grade = Self.missingUnitGrade
      violation.cause = "\(verb) \(value)"
      return violation
    }
  }

  private func slowCheckViolations(_ view: ClusterView, _ limit: DetectionLimit) -> [Violation] {
    view.loadBalancerChecks { limit.exceeded(by: $0.check) }.compactMap {
      excess, checks in
      guard let first = checks.first else { return nil }
      let check = first.check
      let seconds = DetectionLimit.text(excess.detection)
      // A connect timeout does not detect a hung process that still accepts connections.
      let isPassive = check.kind.value == .passive
      let state = isPassive ? "an unreachable" : "a hung"
      var violation = Violation(
        "\(checks.names) \(checks.isSingular ? "takes" : "take") up to \(seconds) to detect \(state) API "
          + "server, so \(excess.effect)",
        at: check.interval.span ?? check.fall.span ?? check.timeout?.span ?? check.span)
      violation.label = "marked down after up to \(seconds)"
      violation.risk = Risk(extent: Int(excess.detection))
      violation.notes = [Self.detectionTimeBreakdown(check), excess.comparison]
      violation.related = checks.dropFirst().map {
        .init("also here", at: $0.check.interval.span ?? $0.check.span)
      }
      violation.help =
        check.fastestDetectionSettings.isEmpty
        ? "lower the health check's interval and failure threshold"
        : "set `\(check.fastestDetectionSettings)`"
      violation.grade =
        excess.isGracePeriod ? Self.exceedsGracePeriodGrade : Self.exceedsRenewDeadlineGrade
      violation.concernsDefaultValue = !check.isTimingStated
      violation.subject = first.subject
      violation.machine = first.name
      let quick = view.loadBalancerChecks.filter { item in
        item.check.detection != nil && limit.exceeded(by: item.check) == nil
          && item.check.kind.value == check.kind.value && !isPassive
      }
      let model = (quick.first { $0.balancer == first.balancer } ?? quick.first)?.check
      if model != nil { violation.help = "use the same timings as the faster health checks" }
      let changes = fasterTimings(checks, like: model, view.cluster)
      let usual = isPassive ? "lower the timeout to 2s" : "probe every second"
      if !changes.isEmpty {
        violation.setFix(
          model == nil ? usual : "match the faster health checks", safety: .unsafe, changes)
      } else if model == nil, isAsQuickAsAdvised(check) {
        violation.help = helpRaisingLimit(above: excess, view)
      }
      return violation
    }
  }

  private func isAsQuickAsAdvised(_ check: HealthCheck) -> Bool {
    guard let interval = check.interval.value, let fall = check.fall.value else { return false }
    return interval <= Self.wantedInterval && fall <= Self.recommendedFall
  }

  /// Returns the help for a health check that should not be quicker, so that the other side has to wait longer.
  private func helpRaisingLimit(above excess: DetectionLimit.Excess, _ view: ClusterView) -> String
  {
    let detection = DetectionLimit.text(excess.detection)
    if excess.isGracePeriod { return "raise --node-monitor-grace-period above \(detection)" }

    let electors = view.electingComponents.filter {
      view.failover.componentsUsingEndpoint.contains($0.invocation.component)
    }
    let steps = electors.compactMap { $0.fixes(for: .stall, safety: .unsafe).first?.title }.uniqued
    guard !steps.isEmpty else { return "raise --leader-elect-renew-deadline above \(detection)" }
    return ImprovementWording.joined(steps)
  }

  /// Returns changes that lower slow timings to those of `model`, or else to short defaults.
  /// Returns no changes if a timing is shared with other backends.
  private func fasterTimings(
    _ slow: [LoadBalancerCheck], like model: HealthCheck?, _ cluster: Cluster
  ) -> [Change] {
    var changes: [Change] = []
    for item in slow {
      let balancer = cluster.balancers[item.balancer]
      guard balancer.format.has(.hasEditableChecks) else { return [] }
      for check in item.backends.isEmpty ? [item.check] : item.backends.compactMap(balancer.check) {
        let isPassive = check.kind.value == .passive
        let shortest = isPassive ? Self.patience : Self.wantedInterval
        // Without its own timeout, a check waits for one interval.
        let wait = check.timeout?.span == check.interval.span ? nil : check.timeout
        let lowered = [
          Self.lowered(check.interval, to: model?.interval.value ?? shortest, HAProxyTime.format),
          Self.lowered(
            check.retryInterval, to: model?.retryInterval?.value ?? shortest, HAProxyTime.format),
          Self.lowered(wait, to: model?.timeout?.value ?? Self.patience, HAProxyTime.format),
          isPassive
            ? nil
            : Self.lowered(check.fall, to: model?.fall.value ?? Self.recommendedFall) { "\($0)" },
        ].compactMap(\.self)
        let isShared = lowered.contains { change in
          if case .replaceText(let span, _) = change { balancer.isShared(span) } else { false }
        }
        if isShared { return [] }
        changes += lowered
      }
    }
    return changes.uniqued
  }

  /// Finds slow keepalived scripts. The VIP stays on a machine with a dead proxy until the script
  /// has failed `fall` times, and then moves within one advertisement interval.
  private func scripts(_ view: ClusterView, _ limit: DetectionLimit) -> [Violation] {
    var spans: Set<Span> = []
    return view.cluster.balancers.flatMap { balancer in
      balancer.vrrp.filter { spans.insert($0.name.span).inserted }.flatMap { instance in
        instance.decidingScripts.compactMap { script -> Violation? in
          guard let detection = script.detection, let advert = instance.advertInterval.value,
            let excess = limit.exceeded(by: detection.addingReportingOverflow(advert).partialValue)
          else { return nil }
          return violation(balancer.name, script, excess)
        }
      }
    }
  }

  private func violation(
    _ name: String, _ script: VRRPScript, _ excess: DetectionLimit.Excess
  ) -> Violation {
    let seconds = DetectionLimit.text(excess.detection)
    var violation = Violation(
      "\(name) takes \(seconds) to release the VIP when \(script.name.value) fails, so "
        + excess.effect,
      at: script.interval.span ?? script.fall.span ?? script.name.span)
    violation.label = "the VIP moves after \(seconds)"
    violation.notes = [excess.comparison]
    violation.help = "set `interval 2` and `fall 3` in the vrrp_script"
    violation.grade =
      excess.isGracePeriod ? Self.exceedsGracePeriodGrade : Self.exceedsRenewDeadlineGrade
    violation.concernsDefaultValue = !script.interval.isStated && !script.fall.isStated
    violation.cause = "\(excess.detection) \(excess.isGracePeriod)"
    let changes = [
      Self.lowered(script.interval, to: Self.recommendedScriptInterval) { String($0 / 1000) },
      Self.lowered(script.fall, to: Self.recommendedFall) { String($0) },
    ].compactMap(\.self)
    if !changes.isEmpty { violation.setFix("run the script every 2s", safety: .unsafe, changes) }
    return violation
  }

  private static func lowered<Value: Comparable>(
    _ fact: Fact<Value>?, to wanted: Value, _ text: (Value) -> String
  ) -> Change? {
    guard case .stated(let value, let span) = fact, value > wanted else { return nil }
    return .replaceText(span, text(wanted))
  }

  /// Explains how the interval, timeout and failure threshold add up to the detection time.
  private static func detectionTimeBreakdown(_ check: HealthCheck) -> String {
    let fall = check.fall.value ?? 0
    let interval = DetectionLimit.text(check.interval.value ?? 0)
    let failures = "detection requires \(fall == 1 ? "1 failure" : "\(fall) consecutive failures")"
    let each = fall == 1 ? "which takes" : "each taking"
    if check.kind.value == .passive {
      return "a client waits \(interval) (the connect timeout) before the next backend is tried"
    }
    let wait = (check.timeout?.value).map { " plus a \(DetectionLimit.text($0)) timeout" } ?? ""
    guard let retry = check.retryInterval?.value else {
      return "\(failures), \(each) up to one \(interval) interval\(wait)"
    }
    return "\(failures); the first takes up to \(interval)\(wait), and each retry takes "
      + "\(DetectionLimit.text(retry))\(wait)"
  }
}
