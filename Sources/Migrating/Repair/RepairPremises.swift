internal import ClusterModel

/// The checks that open a procedure, because the input may not describe the machines as they are.
extension RepairProcedure {
  /// Returns a command that prints the reason and fails unless a condition holds.
  static func check(_ condition: String, else reason: String) -> String {
    "{ \(condition) || stop '\(reason)'; }"
  }

  /// Returns the steps, preceded by a check of their premises. Later steps on the same machines
  /// refuse to run unless it has passed.
  static func guarded(_ steps: [Step], on place: Place, by premises: [String]) -> [Step] {
    let first = Step(
      "Check that these steps apply", on: place,
      note: "This changes nothing. Do not go on if it prints STOP. Keep this shell open.",
      [
        Shell.stop, "CHECKED=",
        "checked() \(check("[ -n \"$CHECKED\" ]", else: "the first check has not passed here"))",
      ]
        + premises + ["CHECKED=yes"])
    return [first]
      + steps.map { step in
        var step = step
        let isOnCheckedMachine =
          [place, .survivor, .controlPlane].contains(step.place)
          || place == .live && [.others, .live].contains(step.group)
        if isOnCheckedMachine, !step.commands.isEmpty { step.commands.insert(hasPassed, at: 0) }
        return step
      }
  }

  /// The command that fails unless the premises were checked in this shell.
  static let hasPassed = "checked"

  static func hasUnit(_ unit: String) -> String {
    check("systemctl cat \(unit) >/dev/null", else: "no \(unit) unit here; check --tool")
  }

  static func hasStaticPod(_ name: String) -> String {
    check("[ -f \(manifests)/\(name).yaml ]", else: "no \(name) manifest here; check --tool")
  }

  /// etcd locks its database, so an unlocked one beside a running etcd is a leftover.
  static func holdsData(in directory: String, if isRunning: String = "pgrep -x etcd >/dev/null")
    -> [String]
  {
    let database = "\(directory)/member/snap/db"
    return [
      check("[ -f \(database) ]", else: "no etcd data in this directory"),
      check(
        "! \(isRunning) || ! flock -n \(database) true", else: "etcd uses another data directory"),
    ]
  }

  static func hasStopped(in directory: String) -> String {
    check("flock -w 30 \(directory)/member/snap/db true", else: "etcd is still running")
  }

  /// Returns the commands that copy a directory, and record that for `hasCopy`. The slash follows a link.
  static func copy(_ directory: String, to prefix: String? = nil) -> [String] {
    ["cp -a \(directory)/ \(prefix ?? directory).copy-$(date +%s)", "CHECKED=copied"]
  }

  static let hasCopy = check("[ \"$CHECKED\" = copied ]", else: "the data has not been copied")

  /// Requires etcd's own word that it has no leader. A member that was restarted without quorum serves
  /// no client, so its log is the only evidence then.
  static func reportsNoLeader(_ query: String, as pattern: String = "no leader") -> [String] {
    [
      "# If etcd does not answer, but keeps logging \"starting a new election\", set NO_LEADER=yes.",
      check(
        "\(query) 2>&1 | grep -q '\(pattern)' || [ \"${NO_LEADER:-}\" = yes ]",
        else: "etcd does not report a lost quorum"),
    ]
  }

  /// Returns `reportsNoLeader` for a machine without etcdctl. `target` has curl's flags and the server's URL.
  static func metricsShowNoLeader(at target: String) -> [String] {
    reportsNoLeader("curl -sS -m 10 \(target)/metrics", as: "^etcd_server_has_leader 0")
  }

  /// Reading one object takes a quorum. kubectl can fail for many reasons, so this only rules a recovery out.
  static func isAPIDown(_ kubectl: String) -> String {
    check(
      "! \(kubectl) get namespace default --request-timeout=10s >/dev/null 2>&1",
      else: "kubectl works, so etcd has quorum")
  }

  static let hasNoSpace = [
    "{etcdctl-setup}",
    check("etcdctl alarm list | grep NOSPACE", else: "etcd reports no NOSPACE alarm"),
  ]

  /// An alarm fails the health check too, but leaves a leader.
  static let lacksQuorum =
    [
      check("etcdctl version >/dev/null", else: "install etcdctl"), "{etcdctl-setup}",
      check("[ -r \"${ETCDCTL_KEY:-/}\" ]", else: "correct the certificate paths"),
      check(
        "! ETCDCTL_ENDPOINTS={client-urls} etcdctl endpoint health 2>&1 | grep 'is healthy'",
        else: "etcd has quorum"),
      check(
        "! etcdctl endpoint status -w json 2>&1 | grep -q '\"leader\":[1-9]'",
        else: "etcd has a leader"),
    ] + reportsNoLeader("etcdctl endpoint status -w json")
}
