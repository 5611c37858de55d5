import Rules
import Testing

/// One fix meets a limit on the takeover time, in the file's own style.
@Suite struct TakeoverFixTests {
  private static let limit = "requirements: {controllerTakeover: 10s}\n"
  private static let flowFlags =
    "{flags: {leader-elect-lease-duration: 6s, leader-elect-renew-deadline: 4s, "
    + "leader-elect-retry-period: 800ms}}"

  @Test(arguments: [
    (
      "name: a\ncontrolPlane: {count: 3}  # one in each room\n",
      "name: a\ncontrolPlane: {count: 3, controllerManager: \(flowFlags), scheduler: \(flowFlags)}"
        + "  # one in each room\n"
    ),
    (
      """
      name: a
      controlPlane:
          count: 3
          controllerManager:
              connectsTo: local

      """,
      """
      name: a
      controlPlane:
          count: 3
          controllerManager:
              connectsTo: local
              flags:
                  leader-elect-lease-duration: 6s
                  leader-elect-renew-deadline: 4s
                  leader-elect-retry-period: 800ms
          scheduler:
              flags:
                  leader-elect-lease-duration: 6s
                  leader-elect-renew-deadline: 4s
                  leader-elect-retry-period: 800ms

      """
    ),
    (
      "master_count: 3\nscheduler:\n  args:\n    - --v=2\n",
      """
      master_count: 3
      scheduler:
        args:
          - --v=2
          - --leader-elect-lease-duration=6s
          - --leader-elect-renew-deadline=4s
          - --leader-elect-retry-period=800ms
      controller_manager:
        leader_election:
          lease_duration: 6s
          renew_deadline: 4s
          retry_period: 800ms

      """
    ),
    (
      "masters: 3\nleaderElection: {enabled: true}\n",
      "masters: 3\nleaderElection: {enabled: true, leaseDuration: 6s, renewDeadline: 4s, retryPeriod: 800ms}\n"
    ),
    (
      "masters: 3\nlease: 30s\nrenew_deadline: 20s\n",
      "masters: 3\nlease: 6s\nrenew_deadline: 4s\nretry_period: 800ms\n"
    ),
  ])
  func `the timings are added where the file would have them`(before: String, after: String) {
    let head = "etcd: stacked\n"
    let file = TypedFile(Self.limit + head + before)
    #expect(file.findings.map(\.rule) == ["requirement-unmet"])
    #expect(file.findings.flatMap(\.fixes).map(\.safety) == [.unsafe])

    #expect(file.fixed.text == Self.limit + head + after)
    #expect(file.improved.text == file.fixed.text)
    #expect(file.fixed.findings.isEmpty)
  }

  @Test func `only the cluster with the limit gets timings`() {
    let sound = "  - name: b\n    masters: 3\n    etcd: stacked\n"
    let text =
      "clusters:\n  - name: a\n    masters: 3\n    etcd: stacked\n    controller_takeover: 10s\n"
    let file = TypedFile(text + sound)
    #expect(file.findings.map(\.cluster) == ["a"])
    #expect(file.fixed.text.hasSuffix("800ms\n" + sound))
    #expect(file.fixed.findings.isEmpty)
  }

  @Test func `inherited timings are overridden in the cluster's own entry`() {
    let head = """
      defaults: {masters: 3, etcd: stacked, scheduler: {lease_duration: 15s}}
      clusters:
        b: {masters: 5}
        a:
          requirements: {controllerTakeover: 10s}

      """
    let fixed = TypedFile(head).fixed
    #expect(fixed.text.hasPrefix(head) && fixed.findings.isEmpty, "\(fixed.text)")
  }

  @Test func `the timings go inside a key that wraps the description`() {
    let head = "cluster:\n  masters: 3\n  etcd: stacked\n  controllerTakeover: 10s\n"
    #expect(TypedFile(head).fixed.text.hasPrefix(head + "  controllerManager:\n"))
  }

  @Test(arguments: [("controllerTakeover: 30s", 5000), ("survive: [1 node]", 2500)])
  func `a limit is not met by lowering the election timeout`(requirement: String, timeout: Int) {
    let file = TypedFile(
      """
      name: a
      controlPlane: {count: 3}
      etcd: {topology: stacked, flags: {heartbeat-interval: 250, election-timeout: 5000}}
      requirements: {\(requirement)}

      """)
    #expect(file.fixed.text.contains("election-timeout: \(timeout)"))
    #expect(file.fixed.findings.isEmpty)
  }

  @Test(arguments: [
    ("", "1s", true), ("", "3s", false), ("managedBy: k3s\n", "9s", true),
    ("managedBy: k3s\n", "10s", false),
  ])
  func `a renew deadline is compared with the default election timeout`(
    installer: String, deadline: String, isReported: Bool
  ) {
    let flags = "leader-elect-renew-deadline: \(deadline), leader-elect-retry-period: 200ms"
    let file = TypedFile(
      "name: a\n\(installer)controlPlane: {count: 3, scheduler: {flags: {\(flags)}}}\netcd: stacked\n"
    )
    #expect(file.findings.map(\.rule) == (isReported ? ["etcd-election-vs-leader-lease"] : []))
  }
}
