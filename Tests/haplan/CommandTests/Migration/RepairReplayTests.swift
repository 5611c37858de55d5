import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Breaks a real etcd cluster, and runs the commands that `migrate` prints for what its members report.
@Suite(.slow, .requiresLinux(for: "flock, GNU sed and GNU timeout")) struct RepairReplayTests {
  struct Case: Sendable, CustomTestStringConvertible {
    let title: String
    let script: String

    var testDescription: String { title }
  }

  static let cases = [
    Case(
      title: "one of three is dead",
      script: """
        start 3; halt KILL e2; serves "$(client 1)"; collect; keys 1 >kept
        repair --dead e2; verify
        """),
    Case(
      title: "a stale member",
      script: """
        start 3; sleep 5; keys 1 >kept
        on 1 member add e4 --peer-urls="$(peer 4)" >/dev/null || fail 'no stale member'
        on 1 member list >input/members.txt
        repair --dead "$(grep unstarted input/members.txt | cut -d, -f1)"; verify
        """),
    Case(
      title: "two of three are dead, and the survivor is unhealthy",
      script: """
        start 3; halt KILL e1; halt KILL e3; leaderless 2; keys 2 >kept
        rm -r e1.data e3.data
        on 2 member list >input/members.txt
        ETCDCTL_ENDPOINTS=$endpoints etcdctl endpoint health --command-timeout=2s >input/health.txt 2>&1
        COLUMNS=999 "$HAPLAN" check input >advice
        grep -q 'endpoint status' advice && ! grep -q -e --dead advice || fail "$(cat advice)"
        on 2 endpoint status -w json >>input/health.txt
        COLUMNS=999 "$HAPLAN" check input >advice
        flags=$(grep -o -e '--dead [^`]*' advice) || fail "$(cat advice)"
        repair $flags; verify
        """),
    Case(
      title: "the survivor has stopped, so there is no snapshot",
      script: """
        start 3; keys 1 >kept; halt KILL e2; halt KILL e3; halt TERM e1
        etcdctl() { [ "$1 ${2:-}" = 'snapshot save' ] || command etcdctl "$@"; }
        command() { if [ "$*" = '-v etcdctl' ]; then type -P etcdctl; else builtin command "$@"; fi; }
        launch e1.env; while flock -n e1.data/member/snap/db true; do sleep 0.2; done
        until grep -q 'starting a new election' e1.log; do sleep 0.2; done; NO_LEADER=yes
        repair --dead e2,e3 --recover; verify
        """),
    // The writes exceed the socket buffers of the paused member, and the leader that has them dies.
    Case(
      title: "three of five are dead, and one survivor is behind",
      script: """
        start 5
        ETCDCTL_ENDPOINTS=$endpoints etcdctl move-leader "$(grep ', e5,' input/members.txt | cut -d, -f1)"
        kill -STOP "$(cat e1.pid)"
        for n in $(seq 11 40); do head -c 900000 /dev/zero | tr '\\0' x | on 2 put "key-$n" >/dev/null; done
        for n in 3 4 5; do halt KILL "e$n"; done
        kill -CONT "$(cat e1.pid)"; leaderless 1; leaderless 2; collect; keys 2 >kept
        keys 1 | cmp -s - kept && fail 'e1 is not behind'
        repair --dead e3,e4,e5 --recover; verify
        """),
    Case(
      title: "a wrong premise stops the recovery",
      script: """
        start 3; keys 1 >kept
        stops 'etcd has quorum' --dead e2,e3 --recover
        halt KILL e2; halt KILL e3; leaderless 1
        mv e1.env e1.other; stops 'no etcd unit' --dead e2,e3 --recover; mv e1.other e1.env
        mv e1.data elsewhere; cp -a elsewhere e1.data
        stops 'etcd uses another data directory' --dead e2,e3 --recover
        """),
    Case(
      title: "an external member with a unit from plan --emit is dead",
      script: """
        "$HAPLAN" plan --topology external --survive '1 machine' --emit systemd --output-dir plan >/dev/null
        use_units; halt KILL e3; serves "$(client 1)"; keys 1 >kept
        repair --dead e3; verify
        """),
    Case(
      title: "NOSPACE",
      script: """
        start 3 ETCD_QUOTA_BACKEND_BYTES=8000000
        while head -c 900000 /dev/zero | tr '\\0' x | on 1 put key-big >/dev/null 2>&1; do :; done
        until on 1 alarm list | grep -q NOSPACE; do sleep 0.2; done
        collect; keys 1 >kept
        repair; verify
        """),
    Case(
      title: "a healthy majority",
      script: """
        start 3; halt KILL e1; serves "$(client 2)"; collect
        "$HAPLAN" migrate input --dead e2,e3 --recover >refusal
        [ $? = 1 ] && grep -q 'reports a leader' refusal || fail "$(cat refusal)"
        """),
    Case(
      title: "a member that lists only itself starts a new cluster on an empty disk",
      script: """
        start 1; halt TERM e1; mv e1.data e1.old; launch e1.env; serves "$(client 1)"
        keys 1 && fail 'the old keys are still there'
        """),
  ]

  @Test(
    .requires("etcd and etcdctl", ReplayTests.isPossible), arguments: cases
  )
  func `the printed commands end with a healthy cluster that has every key`(_ item: Case) throws {
    let directory = try TemporaryDirectory()
    let fixtures = Haplan.root.appendingPathComponent("Tests/haplan/CommandTests/Fixtures").path
    let index = Self.cases.firstIndex { $0.title == item.title } ?? 0
    let base = 3_000 + Int(ProcessInfo.processInfo.processIdentifier) % 70 * 125 + 12 * index
    try directory.write(
      "start.sh", "base=\(base)\nHAPLAN='\(Haplan.binary.path)'\n. '\(fixtures)/repair.sh'\n")
    try directory.write("steps.sh", item.script + "\n")
    let result = try Haplan.shell(
      "exec timeout -k 5 240 bash \"$1\" \"$2\"",
      ["sh", "\(fixtures)/replay.sh", directory.url.path],
      cwd: directory.url, usesRealClients: true)
    #expect(result.status == 0, "\(result.stdout.suffix(3000))\(result.stderr.suffix(2000))")
    #expect(result.stdout.contains("replayed"))
  }
}
