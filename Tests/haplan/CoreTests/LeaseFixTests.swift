import Rules
import Testing

/// A fix leaves timings that client-go accepts, and under which two leaders cannot overlap. It is safe
/// only if the component could not start before. A new lease is a multiple of 5 seconds.
@Suite struct LeaseFixTests {
  @Test(arguments: [
    // A short lease stays if two thirds of it leave a renew deadline of 5 seconds.
    ("10s - -", "safe: 10s 6s 1s"),
    ("8s - -", "safe: 8s 5s 1s"),
    ("7s - -", "safe: 15s 10s 2s"),

    // Otherwise it grows to 1.5 renew deadlines, or to one deadline, one retry and a second.
    ("10s 10s -", "safe: 15s 10s 2s"),
    ("10s - 1s", "safe: 15s 10s 1s"),
    ("20s 20s -", "safe: 30s 20s 2s"),
    ("21s 21s -", "safe: 35s 21s 2s"),
    ("12s 12s 7s", "safe: 20s 12s 7s"),
    ("12s 12s 7500ms", "safe: 25s 12s 7500ms"),

    // The defaults in the wrong order are swapped, if a retry fits between them.
    ("10s 15s -", "safe: 15s 10s 2s"),
    ("10s 15s 4s", "safe: 15s 10s 4s"),
    ("10s 15s 5s", "safe: 25s 15s 5s"),
    ("11s 15s -", "safe: 25s 15s 2s"),
    ("10s 20s -", "safe: 30s 20s 2s"),

    // A renew deadline of more than twice a stated, normal lease is the typo, if five retries fit.
    ("15s 31s -", "safe: 15s 10s 2s"),
    ("15s 30s -", "safe: 45s 30s 2s"),
    ("14s 31s -", "safe: 50s 31s 2s"),
    ("14s 31s 1s", "safe: 50s 31s 1s"),
    ("- 31s -", "safe: 50s 31s 2s"),
    ("15s 31s 2500ms", "safe: 50s 31s 2500ms"),

    // The retry period shrinks to a fifth of the renew deadline, unless that deadline is the typo.
    ("30s 12s 10s", "safe: 30s 12s 2400ms"),
    ("60s 5s 5s", "safe: 60s 5s 1s"),
    ("- 2s -", "safe: 15s 10s 2s"),
    ("30s 4s 4s", "safe: 30s 20s 4s"),
    ("15s 4s 4s", "safe: 15s 4s 800ms"),
    ("15s 2s 2500ms", "safe: 15s 2s 400ms"),

    // A duration that is not positive becomes the default, as far as the others allow.
    ("0s 10s 2s", "safe: 15s 10s 2s"),
    ("30s 0s 1s", "safe: 30s 10s 1s"),
    ("15s 10s -1s", "safe: 15s 10s 2s"),
    ("0s 20s 2s", "safe: 30s 20s 2s"),
    ("15s 1s 0s", "safe: 15s 1s 200ms"),
    ("15s 5ms 0s", "safe: 15s 5ms 1ms"),
    ("15s 4ms 0s", "none"),
    ("16s 0s 2s", "safe: 16s 10s 2s"),
    ("900ms 600ms 100ms", "safe: 5s 600ms 100ms"),

    // These components run, so a change could break what works.
    ("11s 10s 2s", "unsafe: 15s 10s 2s"),
    ("15500ms 10s 2s", "unsafe: 20s 10s 2s"),
    ("15000000001ns 10s 2s", "unsafe: 20s 10s 2s"),
    ("30s 8s 3s", "unsafe: 30s 8s 1600ms"),
  ])
  func `a fix changes as little as client-go allows`(flags: String, fix: String) throws {
    #expect(try Checked(Scheduler.shared(flags), "etcd: stacked").leaseFix() == fix)
  }

  /// A follower waits up to two election timeouts.
  @Test(arguments: [(290, 2900, "safe: 10s 6s 1s"), (300, 3000, "safe: 15s 10s 2s")])
  func `a shorter renew deadline must outlast an etcd election`(
    heartbeat: Int, election: Int, fix: String
  ) throws {
    let checked = try Checked(
      Scheduler.shared("10s"), Scheduler.etcd(heartbeat: heartbeat, election: election))
    #expect(try checked.leaseFix() == fix)
  }

  @Test(arguments: [
    // A replica that does not start gets the timings on which the others agree.
    (["10s", "30s 20s", "30s 20s"], "safe: 30s 20s 2s"),
    (["- 2s", "- 12s", "- 12s"], "safe: 15s 12s 2s"),
    (["10s", "20s", "30s"], "safe: 15s 10s 2s, 20s 10s 2s, 30s 10s 2s"),

    // Differing leases become the majority's, or else the longest, if each replica accepts that.
    (["20s", "30s", "20s"], "unsafe: 20s 10s 2s"),
    (["20s", "30s"], "unsafe: 30s 10s 2s"),
    (["20s", "-", "-"], "unsafe: 15s 10s 2s"),
    (["20s", "30s 20s", "20s"], "none"),
    (["20s", "24s 19s", "20s"], "unsafe: 24s 10s 2s, 24s 19s 2s"),
    (["20s", "25s 19s", "20s"], "none"),
    (["30s", "30s", "-"], "none"),

    // An unresolved lease, shown as 0s, is not overwritten.
    (["20s", "30s", "'${LEASE}'"], "unsafe: 30s 10s 2s, 0s 10s 2s"),
  ])
  func `a fix follows the other replicas`(flags: [String], fix: String) throws {
    #expect(try Checked(Scheduler.each(flags), "etcd: stacked").leaseFix() == fix)
  }

  /// A takeover takes the lease plus 4.4 retry periods.
  @Test(arguments: [
    ("20s 20s 2s", "39s", "safe: 30s 20s 2s"),
    ("21s 21s 2s", "41s", "safe: 32s 21s 2s"),
    ("20s 20s 2s", "38s", "safe: 15s 10s 2s"),
    ("20s 20s 2s", "15s", "safe: 9s 6s 1200ms"),
  ])
  func `a fix meets the required takeover time`(flags: String, limit: String, fix: String) throws {
    let checked = try Checked(
      Scheduler.shared(flags), "etcd: stacked", "requirements: {controllerTakeover: \(limit)}")
    #expect(try checked.leaseFix() == fix)
  }

  @Test(arguments: [("off", Fix.Safety.safe), ("resource-name=other", .unsafe)])
  func `a fix returns a replica to the election`(flags: String, safety: Fix.Safety) throws {
    let checked = try Checked(Scheduler.each([flags, "-", "-"]), "etcd: stacked")
    let finding = try #require(checked.findings(in: .leaderElection).first)
    let fix = try #require(try checked.applyingFix(of: finding))
    #expect(fix.safety == safety)
    #expect(fix.result.findings(in: .leaderElection).isEmpty)
  }

  @Test(arguments: [
    ("7s", "raise --leader-elect-lease-duration to 15s"),
    ("10s", "set --leader-elect-renew-deadline to 6s and"),
    ("10s 15s", "set --leader-elect-lease-duration to 15s and"),
    ("- 2s", "set --leader-elect-renew-deadline to 10s"),
  ])
  func `a fix says what it changes`(flags: String, title: String) throws {
    let found = try Checked(Scheduler.shared(flags), "etcd: stacked").findings(in: .leaderElection)
    #expect(found.first?.fixes.first?.title.hasPrefix(title) == true, "\(found.text)")
  }

  @Test func `a fix that lowers the lease does not say that it raises it`() throws {
    let found = try Checked(
      Scheduler.shared("60500ms"), "etcd: stacked", "requirements: {controllerTakeover: 30s}"
    ).findings(of: "leader-elect-fractional-lease")
    let title = try #require(found.first?.fixes.first?.title)
    #expect(title.hasPrefix("set --leader-elect-lease-duration to 19000ms,"))
  }
}
