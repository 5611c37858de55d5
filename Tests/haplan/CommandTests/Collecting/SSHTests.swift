import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Runs the real script against directory trees, through a stand-in for ssh.
@Suite(.requires("openssl")) struct SSHTests {
  @Test(.slow, arguments: HostTrees.Layout.allCases)
  func `one command finds the faults, and no secret leaves a host`(_ layout: HostTrees.Layout)
    throws
  {
    let trees = try HostTrees(layout)
    let result = try trees.run("check -o concise --ssh cp1,admin@cp2 --ssh cp3,lb1")
    let text = result.stdout + result.stderr
    #expect(result.status != 2 && result.stderr.isEmpty, "\(text)")
    #expect(text.contains("certificate apiserver on cp2 expires on"), "\(text)")
    #expect(text.contains("etcd member cp3 is at 90% of its 2 GiB quota"), "\(text)")
    #expect(
      text.contains(/lb1:\/etc\/haproxy\/haproxy.cfg:\d+:\d+: \w+\[lb-backend-missing/), "\(text)")
    #expect(!text.contains("MASKED") && !text.contains("conflicting"), "\(text)")
    for host in ["cp1", "cp2", "cp3", "lb1"] {
      let sent = try trees.directory.read("\(host).sent")
      #expect(sent.contains("#haplan end") && !sent.contains(HostTrees.marker), "\(sent)")
    }
  }

  @Test(
    .slow,
    arguments: [
      ("echo 'Permission denied (publickey).' >&2; exit 255", "status 255: Permission denied"),
      ("sleep 600", "timed out after"),
      ("yes '|endless'", "printed more than 8 MiB"),
      ("echo 'This account is not available.'; exit", "did not run the script"),
      ("echo '#haplan host cp3'; exit", "sent truncated output"),
      (#"printf '#haplan host cp3\n#haplan file /../cp1:/x\n#haplan end\n'; exit"#, "not absolute"),
    ])
  func `a host that fails is named`(behavior: String, message: String) throws {
    let trees = try HostTrees(.kubeadm)
    try trees.addSSH(prelude: "if [ $host = cp3 ]; then \(behavior); fi")
    let isHang = behavior.hasPrefix("sleep")
    let result = try trees.run("check --ssh " + (isHang ? "cp3 --request-timeout 1s" : "cp2,cp3"))
    let text = result.stdout + result.stderr
    #expect(result.status == 2 && text.contains("cp3:") && text.contains(message), "\(text)")
    #expect(isHang || text.contains("certificate apiserver on cp2"), "\(text)")
  }

  @Test func `without sudo, a host with closed files fails and one with open files is read`() throws
  {
    let trees = try HostTrees(.kubeadm)
    let closed = trees.directory.file("cp1/etc/kubernetes/manifests").path
    try FileManager.default.setAttributes([.posixPermissions: 0], ofItemAtPath: closed)
    defer {
      try? FileManager.default.setAttributes([.posixPermissions: 0o755], ofItemAtPath: closed)
    }
    try trees.addSSH(prelude: "[ $(id -u) != 0 ] || login='setpriv --reuid=65534'")
    let result = try trees.run("check -v --ssh cp1,lb1")
    let text = result.stdout + result.stderr
    #expect(result.status == 2 && text.contains("cannot read /etc/kubernetes/manifests"), "\(text)")
    #expect(text.contains("from lb1:/etc/haproxy/haproxy.cfg (haproxy)"), "\(text)")
  }

  @Test func `a failed host rules out a yes`() throws {
    let trees = try HostTrees(.kubespray)
    let pods = (1...3).map { "kube-apiserver-cp\($0)   1/1   Running   0   9d\n" }
    let file = try trees.directory.write(
      "pods.txt", "NAME   READY   STATUS   RESTARTS   AGE\n" + pods.joined())
    let question = "can-drain cp1 \(file.path) --ssh cp1,cp2,cp3"
    let healthy = try trees.run(question)
    #expect(healthy.status == 0, "\(healthy.stdout)\(healthy.stderr)")
    try trees.addSSH(prelude: "[ $host != cp3 ] || exit 255")
    #expect(try trees.run(question).status == 2)
  }

  @Test func `--fix changes nothing, and local files are not mistaken for the host's`() throws {
    let trees = try HostTrees(.kubeadm)
    try FileManager.default.removeItem(
      at: trees.directory.file("cp1/etc/kubernetes/pki/apiserver.crt"))
    let before = try trees.directory.read("lb1/etc/haproxy/haproxy.cfg")
    let local = try TemporaryDirectory()
    try local.write("etc/kubernetes/pki/apiserver.crt", HostTrees.certificate(days: 2))
    let result = try trees.standIns.run(
      ["check", "--fix", "--unsafe-fixes", "--ssh", "cp1,lb1"], in: local)
    #expect(result.stderr.contains("never modifies collected input"), "\(result.stderr)")
    #expect(!result.stdout.contains("certificate-expiring"))
    #expect(try trees.directory.read("lb1/etc/haproxy/haproxy.cfg") == before)
  }

  @Test func `diff compares a spec with the hosts`() throws {
    let trees = try HostTrees(.kubeadm)
    let spec = try trees.directory.write(
      "cluster.yaml",
      Specs.spec(named: "prod", "controlPlane: {nodes: [cp1, cp2, cp3]}", "etcd: stacked"))
    let result = try trees.run("diff \(spec.path) --ssh cp1,cp2,cp3")
    #expect(
      result.status == 1 && result.stdout.contains("certificate-expiring"), "\(result.stdout)")
    #expect(!result.stdout.contains("removed"), "\(result.stdout)")
  }

  @Test func `the printed script can be run by another tool`() throws {
    let trees = try HostTrees(.kubeadm)
    try trees.directory.write("collect.sh", trees.run("explain ssh").stdout)
    let command =
      "for h in cp1 cp2 cp3; do echo \"$h | CHANGED | rc=0 >>\"; HAPLAN_ROOT=$PWD/$h sh collect.sh; done"
    let result = try trees.standIns.run(["check", "--from-command", command], in: trees.directory)
    #expect(
      result.stdout.contains("cp2:/etc/kubernetes/manifests/kube-apiserver.yaml:"),
      "\(result.stdout)")
  }

  @Test func `a machine under two names counts once`() throws {
    let trees = try HostTrees(.kubeadm)
    try trees.addSSH(prelude: "[ $host != vip ] || HAPLAN_ROOT=${HAPLAN_ROOT%vip}lb1")
    let result = try trees.run("check -o concise --ssh cp1,cp2,cp3,vip,lb1")
    #expect(
      result.stderr.contains("vip is the same machine as lb1") && !result.stdout.contains("vip:"))
  }

  @Test func `a host of another cluster is named`() throws {
    let trees = try HostTrees(.kubespray)
    let list =
      #"{"header":{"cluster_id":9},"members":[{"name":"dev","peerURLs":["https://10.9.0.1:2380"]}]}"#
    try trees.addSSH(
      prelude: """
        if [ $host = dev ]; then
          printf '#haplan host dev\\n#haplan file /etcdctl/member-list\\n|%s\\n#haplan end\\n' '\(list)'; exit
        fi
        """)
    let result = try trees.run("check -o concise --ssh cp1,cp2,cp3,dev")
    #expect(
      result.status == 2
        && result.stdout.contains("dev:: error[input-problem] belongs to another cluster than cp1"),
      "\(result.stdout)")
    #expect(!result.stdout.contains("conflicting-facts"))
  }

  @Test func `without a context, status reads the hosts and says that the API was not checked`()
    throws
  {
    let result = try HostTrees(.kubeadm).run("status --ssh cp1,cp2,cp3")
    #expect(
      result.status != 2 && result.stdout.contains("Not checked  the Kubernetes API"),
      "\(result.stdout)")
  }

  @Test(.slow, .requiresLinux(for: "env --default-signal"), arguments: [SIGINT, SIGTERM, SIGHUP])
  func `a signal ends the commands too`(_ number: Int32) throws {
    let directory = try TemporaryDirectory()
    // The command signals haplan. The reader of the pipe exits with the command, which would write to it first.
    let command = "exec 3>pipe; (sleep 300; echo late >&3) & sleep 2; kill -\(number) $PPID; wait"
    // The test runner's threads block signals, and a subprocess would inherit that.
    let script = """
      mkfifo pipe; cat pipe &
      env --default-signal "$0" check --from-command "$1" >/dev/null; echo $?; wait
      """
    let result = try Haplan.shell(script, [Haplan.binary.path, command], cwd: directory.url)
    #expect(result.stdout == "\(128 + number)\n")
  }

  @Test(arguments: ["-oProxyCommand=x", "a,,b", "a;b", "root@-x"])
  func `a host cannot be an option or a command`(_ hosts: String) throws {
    let result = try StandIns().run(["check", "--ssh=\(hosts)"], in: TemporaryDirectory())
    #expect(result.status == 2 && result.stderr.contains("--ssh requires HOST"))
  }
}
