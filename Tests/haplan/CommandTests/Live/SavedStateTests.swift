import CommandTestSupport
import TestSupport
import Testing

/// Questions about the current state, answered from saved command output.
@Suite struct SavedStateTests {
  private static func table(_ states: String..., roles: String = "control-plane,etcd") -> String {
    let rows = states.enumerated().map { index, state in
      "elk\(index + 1)  \(state)  \(roles)  90d  v1.33.5+rke2r1  10.90.1.\(index + 1)"
    }
    return
      (["NAME  STATUS  ROLES  AGE  VERSION  INTERNAL-IP"] + rows
      + ["w1  Ready  <none>  90d  v1.33.5+rke2r1  10.90.1.9", ""]).joined(separator: "\n")
  }

  private static let cordoned = "Ready,SchedulingDisabled"

  /// Returns the output of `etcdctl endpoint status --cluster -w table` for three members.
  private static func etcd(errors: String) -> String {
    (1...3).map { number in
      "| https://10.90.1.\(number):2379 | 8e9e05c52164690\(number) | 3.5.21 | 48 MB | false | false |"
        + " 7 | 9 | 9 | \(errors) |\n"
    }.joined()
  }

  /// A script(1) recording that includes bash's bracketed-paste escape sequences.
  private static let recording = """
    Script started on 2026-12-23 22:56:10+00:00 [TERM="xterm-256color"]
    \u{1B}[?2004hbash-5.2# etcdctl member list\r
    \u{1B}[?2004l\r1f2e3d4c5b6a7988, started, a, https://10.90.1.1:2380, https://10.90.1.1:2379, false\r
    2f2e3d4c5b6a7988, started, b, https://10.90.1.2:2380, https://10.90.1.2:2379, false\r
    3f2e3d4c5b6a7988, started, c, https://10.90.1.3:2380, https://10.90.1.3:2379, false\r
    \u{1B}[?2004hbash-5.2# exit\r

    """

  struct Question: Sendable {
    let words: [String]
    let table: String
    let answer: String
    let status: Int32

    init(_ words: String..., of table: String, _ answer: String, _ status: Int32) {
      self.words = words
      self.table = table
      self.answer = answer
      self.status = status
    }
  }

  private static let nameless = """
    NAME  STATUS  ROLES          AGE  VERSION
    elk1  Ready   control-plane  90d  v1.33.5
    elk2  Ready   control-plane  90d  v1.33.5
    elk3  Ready   control-plane  90d  v1.33.5

    """
  private static let list = ["a", "b", "c"].enumerated().map { index, name in
    let address = "https://10.90.1.\(index + 1)"
    return
      "8e9e05c52164694\(index), started, infra-\(name), \(address):2380, \(address):2379, false\n"
  }.joined()
  private static func health(without silent: Int?, of count: Int = 3) -> String {
    (1...count).map { number in
      "https://10.90.1.\(number):2379 is "
        + (number == silent ? "unhealthy: failed to commit" : "healthy: successfully committed")
        + " proposal: took = 9ms\n"
    }.joined()
  }

  /// Returns output in which nodes have no addresses and an etcd member has only an address.
  private static func paste(_ states: String...) -> String {
    let rows = states.enumerated().map { index, state in
      "elk\(index + 1)  \(state)  control-plane,etcd  90d  v1.33.5+rke2r1"
    }
    let health = (1...3).map { number in
      "https://10.90.1.\(number):2379 is "
        + (number == 2 ? "unhealthy: failed to commit" : "healthy: successfully committed")
        + " proposal: took = 9ms"
    }
    return (["NAME  STATUS  ROLES  AGE  VERSION"] + rows + [""] + health + [""])
      .joined(separator: "\n")
  }

  /// Returns the output of `kubectl get pods -A -o wide`, with each machine's etcd pod state.
  private static func pods(_ states: String...) -> String {
    let rows = states.enumerated().flatMap { index, state in
      [("etcd", state), ("kube-apiserver", "1/1  Running")].map { program, state in
        "kube-system  \(program)-elk\(index + 1)  \(state)  0  9d  10.90.1.\(index + 1)  elk\(index + 1)"
      }
    }
    return
      (["NAMESPACE  NAME  READY  STATUS  RESTARTS  AGE  IP  NODE"] + rows + [
        "kube-system  etcd-backup-29384210-x2k4p  0/1  Completed  0  9d  10.244.4.3  w1", "",
      ]).joined(separator: "\n")
  }

  /// Returns the output of `etcdctl endpoint status`. `leads` marks the leaders, and `last` is the
  /// Raft index of the last member.
  private static func status(leads: [Bool], last: Int) -> String {
    leads.enumerated().map { index, isLeader in
      "https://10.90.1.\(index + 1):2379, 8e9e05c5216469\(index), 3.5.21, 48 MB, \(isLeader), false, 7, "
        + (index == leads.count - 1 ? "\(last), \(last)" : "9000000, 9000000") + ", \n"
    }.joined()
  }

  /// The log of a restarted etcd member, which lists its peers and one that is unreachable.
  private static let log =
    (1...3).map { number in
      #"{"level":"info","msg":"added member","added-peer-id":"a\#(number)","#
        + #""added-peer-peer-urls":["http://10.90.1.\#(number):2380"]}"# + "\n"
    }.joined()
    + #"{"level":"warn","msg":"prober detected unhealthy status","remote-peer-id":"a2","#
    + #""error":"dial tcp 10.90.1.2:2380: connect: connection refused"}"# + "\n"

  /// Returns the output of `etcdctl member list`.
  private static func members(_ names: String...) -> String {
    names.enumerated().map { index, name in
      let address = "https://10.90.1.\(index + 1)"
      return "8e9e05c5216469\(index), started, \(name), \(address):2380, \(address):2379, false\n"
    }.joined()
  }

  /// The output of `etcdctl endpoint status -w json` for members with these cluster IDs.
  private static func json(clusters: Int...) -> String {
    let answers = clusters.enumerated().map { index, cluster in
      #"{"Endpoint":"https://10.90.1.\#(index + 1):2379","Status":{"header":{"cluster_id":\#(cluster),"#
        + #""member_id":\#(index + 1)},"leader":1,"raftIndex":900,"raftTerm":4}}"#
    }
    return "[\(answers.joined(separator: ","))]\n"
  }

  /// The output of `kubectl get kubeadmcontrolplane` in Cluster API's v1beta2.
  private static func controlPlane(ready: Int) -> String {
    "NAME  CLUSTER  AVAILABLE  DESIRED  CURRENT  READY  AVAILABLE  UP-TO-DATE  INITIALIZED  AGE\n"
      + "cp    shop     True       3        3        \(ready)      \(ready)          3           true         9d\n"
  }

  /// The output of `talosctl etcd status`, in which the third member is at this index.
  private static func talos(index: Int) -> String {
    "NODE       MEMBER  DB SIZE  LEADER  RAFT INDEX  RAFT TERM  RAFT APPLIED INDEX  LEARNER  ERRORS\n"
      + [9000, 9000, index].enumerated().map {
        "10.90.1.\($0 + 1)  a\($0)      20 MB    a0      \($1)        4          \($1)                false\n"
      }.joined()
  }

  private static let learner =
    members("elk1", "elk2", "elk3").replacing("3:2379, false", with: "3:2379, true")

  static let questions = [
    Question("status", "-", of: json(clusters: 7, 7, 8), "split into 2 separate clusters", 1),
    Question("status", "-", of: json(clusters: 7, 7, 7), "Now everything is up", 0),
    Question("status", "-", of: controlPlane(ready: 2), "cp-3 is down", 1),
    Question("status", "-", of: controlPlane(ready: 3), "any 1 machine", 0),
    Question("status", "-", of: talos(index: 1200), "lags far behind", 1),
    Question("status", "-", of: talos(index: 8990), "Now everything is up", 0),
    Question(
      "can-drain", "elk1", "-", of: table("Ready", "Ready", "Ready"), "the moment of the dump", 0),
    // A learner gets the advice that fits the installer.
    Question(
      "can-drain", "elk1", "-", of: table("Ready", "Ready", "Ready") + learner,
      "RKE2 promotes it once it has caught up", 1),
    Question(
      "can-drain", "elk1", "-", of: nameless + learner, "`etcdctl member promote 8e9e05c52164692`",
      1),
    // A Ready node does not confirm a member that runs as a separate process.
    Question(
      "can-drain", "elk1", "-", of: nameless + members("elk1", "elk2", "elk3"),
      "cannot tell: etcd members elk2 and elk3 are not confirmed up", 2),
    Question(
      "can-drain", "elk2", "-", of: paste("Ready", "Ready", "Ready"),
      "cannot tell: the machine that runs etcd member 10.90.1.2 is unknown", 2),
    Question("can-drain", "elk1", "-", of: paste("Ready", "Ready", "NotReady"), "no: ", 1),
    // Nothing shows that the unhealthy member is the one on the node that is down.
    Question(
      "can-drain", "elk3", "-", of: paste("Ready", "Ready", "NotReady"),
      "cannot tell: only a guess says which etcd member runs on elk3", 2),
    Question("status", "-", of: table(cordoned, cordoned, cordoned), "Now everything is up", 0),
    Question(
      "status", "-", of: table(cordoned, cordoned, "Ready"),
      "until they are back, one more machine failure can cause an outage", 1),
    Question(
      "can-drain", "elk3", "-", of: table(cordoned, cordoned, "Ready"), "no: draining elk3", 1),
    Question("can-drain", "elk1", "-", of: table(cordoned, cordoned, cordoned), "yes: ", 0),
    Question("can-drain", "10.90.1.2", "-", of: table("Ready", "Ready", "Ready"), "yes: ", 0),
    Question("can-drain", "node/elk2", "-", of: table("Ready", "Ready", "Ready"), "yes: ", 0),
    Question(
      "can-drain", "elk2.lan", "-", of: table("Ready", "Ready", "Ready"), "draining elk2 ", 0),
    Question(
      "can-drain", "k3d-a-0", "-",
      of: "NAME     ROLE    CLUSTER  STATUS\n"
        + ["running", "running", "exited"].enumerated()
        .map { "k3d-a-\($0)  server  a        \($1)\n" }.joined(), "no: draining k3d-a-0", 1),
    // Without etcd data, both the design and the current state assume stacked etcd.
    Question(
      "status", "-", of: table("Ready", "NotReady", "Ready", roles: "control-plane"),
      "elk2 is down: until it is back, one more machine failure can cause an outage", 1),
    Question(
      "status", "-", of: table("Ready", "NotReady", "NotReady", roles: "control-plane"),
      "etcd has no quorum", 1),
    Question(
      "can-drain", "elk1", "-", of: table("Ready", "Ready", "Ready", roles: "control-plane"),
      "with an etcd member on each control-plane node: yes: without elk1", 2),
    Question(
      "can-drain", "elk1", "-", of: table("Ready", "NotReady", "Ready", roles: "control-plane"),
      "with an etcd member on each control-plane node: no: draining elk1", 2),
    Question(
      "what-if", "--all-single", "-", of: table("Ready", "Ready", roles: "control-plane"),
      "x elk1 or elk2 down 1 of 2 etcd members left", 0),
    Question(
      "improve", "-", of: table("Ready", "Ready", roles: "control-plane"),
      "1. add a control-plane node", 0),
    Question(
      "what-if", "--all-single", "-",
      of: "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n",
      "Assumed a typical topology: no file gives the number", 0),
    // If members are known only by address, draining a machine removes at most one.
    Question(
      "can-drain", "elk1", "-",
      of: table("Ready", "Ready", "Ready", roles: "control-plane")
        .replacing("10.90.1.", with: "elk") + etcd(errors: ""), "yes: draining elk1 leaves 2 of 3",
      0),
    // One member is down, and any member could be on the drained machine.
    Question(
      "can-drain", "elk3", "-", of: nameless + list + health(without: 3), "may also affect infra-a",
      2),
    Question(
      "can-drain", "elk3", "-", of: nameless + list + health(without: 1), "may also affect infra-b",
      2),
    // The two members could be on any two of the three machines.
    Question(
      "can-drain", "elk3", "-", of: nameless + health(without: nil, of: 2), "may also affect", 2
    ),
    Question(
      "what-if", "--fail", "node=elk3", "-", of: nameless + list + health(without: 3),
      "etcd quorum unknown at best 2 of 3 etcd members up", 0),
    // etcd members count as machines, and two members tolerate no failure in any state.
    Question(
      "can-drain", "b", "-", of: members("a", "b"),
      "no: draining b would leave 1 of 2 etcd members", 1),
    Question(
      "can-drain", "b", "-", of: members("a", "b", "c"), "does not show what is running now", 2),
    Question("improve", "-", of: members("a", "b"), "With 3 voting members, etcd would survive", 2),
    // Every command reports the node that must be recovered.
    Question(
      "improve", "-", of: table("Ready", "NotReady", "Ready"), "x stdin: elk2 is down: until it is",
      0),
    // The later table takes precedence.
    Question(
      "can-drain", "elk3", "-",
      of: table("Ready", "Ready", "Ready") + "\n" + table("Ready", "NotReady", "Ready"),
      "no: draining elk3", 1),
    Question(
      "status", "-",
      of: table("NotReady", "Ready", "Ready") + "10:05\n" + table("Ready", "Ready", "Ready"),
      "Now everything is up", 0),
    // Every member is running, but none accepts writes.
    Question(
      "status", "-", of: etcd(errors: "memberID:1 alarm:NOSPACE"), "its database is full", 1),
    Question("status", "-", of: etcd(errors: "etcdserver: no leader"), "it has no leader", 1),
    Question("status", "-", of: etcd(errors: ""), "Now everything is up", 0),
    Question("check", "-", of: recording, "survives the loss of any 1 of its 3 members", 0),
    // Pods provide their machines' addresses, and Job pods are not etcd members.
    Question(
      "can-drain", "elk3", "-",
      of: pods("1/1  Running", "1/1  Running", "1/1  Running") + paste(), "no: draining elk3", 1),
    Question(
      "status", "-", of: pods("1/1  Running", "0/1  CrashLoopBackOff", "1/1  Running"),
      "etcd member elk2 is not responding: until it is back, one more machine failure can cause an outage",
      1),
    Question(
      "can-drain", "w1", "-", of: pods("1/1  Running", "1/1  Running", "1/1  Running"),
      "yes: w1 runs no control-plane", 0),
    // Members that never joined, and one that has fallen behind.
    Question(
      "status", "-", of: status(leads: [true, true, true], last: 9_000_000),
      "etcd is split into 3 separate clusters", 1),
    Question(
      "status", "-", of: status(leads: [true, false, false], last: 7), "lags far behind", 1),
    Question(
      "status", "-", of: status(leads: [true, false, false], last: 9_000_090), "everything is up", 0
    ),
    Question("status", "-", of: log, "etcd member 10.90.1.2 is not responding: until it is", 1),
    // A hand-maintained host list shows the current state only if it has a status column.
    Question("status", "-", of: "Host;Role\nm1;etcd, master\n", "does not show what is running", 0),
    Question(
      "status", "-", of: "Host;Role;State\nm1;etcd, master;NotReady\n", "m1 is down: ", 1),
    // Endpoints without a scheme, and a failed systemd unit.
    Question(
      "status", "-",
      of: "10.90.1.1:2379 is healthy: committed\n10.90.1.2:2379 is unhealthy: deadline exceeded\n",
      "etcd member 10.90.1.2 is not responding", 1),
    Question(
      "status", "-",
      of:
        "× etcd.service\n  Active: failed (Result: exit-code)\n  Process: 8 ExecStart=/usr/bin/etcd "
        + "--name a --initial-cluster a=http://a:2380,b=http://b:2380,c=http://c:2380 (code=exited)\n",
      "etcd member a is not responding: until it is back", 1),
    // A machine can be identified by its address or by its etcd member name.
    Question(
      "what-if", "--maintain", "b", "-", of: members("a", "b", "c"), "2 of 3 etcd members left", 0),
    Question(
      "what-if", "--fail", "node=10.90.1.1", "-", of: table("Ready", "Ready", "Ready"),
      "2 of 3 etcd members up", 0),
    // Machines that are already down count as failed, and a worker causes no outage.
    Question(
      "what-if", "--fail", "node=elk1", "-", of: table("Ready", "NotReady", "Ready"),
      "1 of 3 etcd members up (elk3), quorum 2", 0),
    Question(
      "what-if", "--fail", "node=w1", "-", of: table("Ready", "Ready", "Ready"),
      "control plane up", 0),
  ]

  @Test(.slow, arguments: questions)
  func `each question about saved output gets its answer and exit status`(_ question: Question)
    throws
  {
    let result = try Haplan.run(question.words, text: question.table)
    let text = result.stdout.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    #expect(text.contains(question.answer), "\(result)")
    #expect(result.status == question.status, "\(result)")
  }

  @Test func `a machine that went down shows up in a diff`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("monday.txt", Self.table("Ready", "Ready", "Ready"))
    try directory.write("tuesday.txt", Self.table("Ready", "Ready", "NotReady"))
    let result = try Haplan.run(["diff", "monday.txt", "tuesday.txt"], cwd: directory.url)
    #expect(result.stdout.contains("→ elk3 is down"), "\(result)")
    #expect(result.status == 1)
  }
}
