internal import Syntax

/// The checks that open a procedure, because the input may not describe the machines as they are.
extension RepairProcedure {
  /// Returns a command that prints the reason and fails unless a condition holds.
  static func check(_ condition: String, else reason: String) -> String {
    "{ \(condition) || stop \(ShellWord.quoted(reason)); }"
  }

  /// Returns the checks that programs are installed. Without them, a missing one would look like a negative answer.
  static func hasTools(_ names: String...) -> [String] {
    names.map { check("command -v \($0) >/dev/null", else: "install \($0)") }
  }

  /// Returns the commands that wait for static pods, whose processes a kubelet may take 50 s to stop.
  static func waitUntilStopped(_ program: String) -> [String] {
    [
      "for try in $(seq 120); do pgrep -x \(program) >/dev/null || break; sleep 1; done",
      check("! pgrep -x \(program) >/dev/null", else: "\(program) is still running"),
    ]
  }

  /// Returns the steps, preceded by a check of their premises. Later steps on the same machines
  /// refuse to run unless it has passed.
  static func guarded(_ steps: [Step], on place: Place, by premises: [String]) -> [Step] {
    let first = Step(
      "Check that these steps apply", on: place,
      note: "This changes nothing. Do not go on if it prints STOP. Keep this shell open.",
      [
        Shell.stop, Shell.again, "CHECKED=",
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
    return hasTools("flock", "pgrep") + [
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
    hasTools("curl")
      + reportsNoLeader("curl -sS -m 10 \(target)/metrics", as: "^etcd_server_has_leader 0")
  }

  /// Reading one object takes a quorum. kubectl can fail for many reasons, so this only rules a recovery out.
  static func isAPIDown(_ kubectl: String) -> [String] {
    [
      check("\(kubectl) version --client >/dev/null", else: "install kubectl"),
      check(
        "! \(kubectl) get namespace default --request-timeout=10s >/dev/null 2>&1",
        else: "kubectl works, so etcd has quorum"),
    ]
  }

  /// The checks that etcdctl is installed and reaches the machine's own member.
  static let reachesEtcd =
    hasTools("etcdctl") + [
      "{etcdctl-setup}",
      check("etcdctl member list", else: "etcdctl cannot reach etcd; check --tool"),
    ]

  static let hasNoSpace =
    reachesEtcd + [
      "ALARMS=$(etcdctl alarm list)",
      check("echo \"$ALARMS\" | grep NOSPACE", else: "etcd reports no NOSPACE alarm"),
    ]

  /// Sets `$TOOL` to the program that restores a snapshot. etcd 3.6 panics on data that etcdctl 3.4 has restored,
  /// so the tool must be as new as etcd, or as 3.6 if nothing shows etcd's version.
  static let hasRestoreTool = [
    "minor() { grep -oE '(ersion[\": ]*|etcd:v?)3[.][0-9]+' | sed -n '1s/.*[.]//p'; }",
    "NEEDED=$({ etcdctl endpoint status -w json; grep image: \(manifests)/etcd.yaml; etcd --version; } 2>/dev/null | minor)",
    "TOOL=$(command -v etcdutl || command -v etcdctl)",
    "{ [ \"$(\"$TOOL\" version | minor)\" -ge \"${NEEDED:=6}\" ] && \"$TOOL\" snapshot restore --help | grep -q data-dir "
      + "|| stop \"install etcdutl 3.$NEEDED or later, because $TOOL cannot restore this etcd\"; }",
  ]

  /// An alarm fails the health check too, but leaves a leader.
  static let lacksQuorum =
    hasTools("etcdctl") + [
      "{etcdctl-setup}",
      check("[ -r \"${ETCDCTL_KEY:-/}\" ]", else: "correct the certificate paths"),
      check(
        "! ETCDCTL_ENDPOINTS={client-urls} etcdctl endpoint health 2>&1 | grep 'is healthy'",
        else: "etcd has quorum"),
      check(
        "! etcdctl endpoint status -w json 2>&1 | grep -q '\"leader\":[1-9]'",
        else: "etcd has a leader"),
    ] + reportsNoLeader("etcdctl endpoint status -w json") + ["{restore-tool}"]
}
