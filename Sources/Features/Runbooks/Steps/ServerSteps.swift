internal import ClusterModel
internal import Syntax

/// Steps for manually managed API servers.
extension MigrationContext {
  private var isStaticPod: Bool { tool == .kubeadm }

  // MARK: etcd endpoints

  func setServers(_ index: Int, _ before: MigrationState, _ after: MigrationState) -> [Step] {
    let server = server(index)
    let urls = urls(of: sides.problem.servers[index].after)
    var step = step(.setEtcdServers, server.name, before, after)
    let left = migration.serving(before).filter { $0 != index }.count
    step.includes = [.restartAPIServer]
    step.duringNote =
      switch left {
      case 0: "the only API server restarts, so the API is down for a few seconds"
      case 1: "this API server restarts while 1 other keeps serving"
      default: "this API server restarts while \(left) others keep serving"
      }
    step.precheck = [readyz(server)]
    step.run = [editCommand(server, urls), "again " + requireReady(server)]
    step.waitUntil = "the API server on \(server.name) is ready"
    step.timeout = "5m"
    step.verify = [
      Check(
        on(server.host, "'pgrep -af kube-apiserver | grep -o -e --etcd-servers=[^ ]*'"),
        expect: "--etcd-servers=\(urls)"), readyz(server),
    ]
    step.ifItFails = "run the undo command; the members in the old list are still running"
    let old =
      sides.problem.servers[index].before ?? sides.problem.servers[index].companion.map { [$0] }
    step.undo = old.map { [editCommand(server, self.urls(of: $0))] } ?? []
    step.typicalDuration = "1 min"
    // Drain the API server during the restart if others can serve.
    return left == 0
      ? [step]
      : backend(.drainBackend, index, before) + [step] + backend(.addBackend, index, after)
  }

  /// Returns the members' client URLs as an `--etcd-servers` value.
  func urls(of list: Set<Int>?) -> String {
    (list ?? []).sorted().map { member($0).clientURL }.joined(separator: ",")
  }

  private func editCommand(_ server: MigrationElement, _ urls: String) -> String {
    let text = urls.map { "\\#&".contains($0) ? "\\\($0)" : String($0) }.joined()
    let script = ShellWord.quoted("s#--etcd-servers=[^ \"]*#--etcd-servers=\(text)#")
    if isStaticPod {
      let file = "/etc/kubernetes/manifests/kube-apiserver.yaml"
      let new = "/etc/kubernetes/kube-apiserver.yaml.new"
      return on(
        server.host,
        ShellWord.quoted(
          "sudo sed \(script) \(file) | sudo tee \(new) >/dev/null && sudo mv \(new) \(file)"))
    }
    return on(
      server.host,
      ShellWord.quoted(
        "sudo sed -i \(script) /etc/systemd/system/kube-apiserver.service && "
          + "sudo systemctl daemon-reload && sudo systemctl restart kube-apiserver"))
  }

  func readyz(_ server: MigrationElement) -> Check {
    Check(
      on(server.host, "curl -sk https://127.0.0.1:\(port(of: server))/readyz"), expect: "ok")
  }

  /// Returns a command that fails unless an API server is ready.
  private func requireReady(_ server: MigrationElement) -> String {
    on(server.host, "curl -fsSk https://127.0.0.1:\(port(of: server))/readyz")
  }

  // MARK: Machines

  /// Returns the step that rebuilds the rest of a control-plane node once its dead member has been replaced.
  func restoreServer(beside index: Int, _ state: MigrationState) -> [Step] {
    let member = member(index)
    let rebuild = MachineRebuild(machine: member, cluster: from)
    guard sides.problem.members[index].before == .voter, !isAlive(index),
      let controlPlane = rebuild.stage(.stackedControlPlane)
    else { return [] }
    var step = step(.addAPIServer, member.machine, state, state)
    step.duringNote = "skip this step if only etcd has failed on \(member.machine)"
    let stages = [controlPlane, rebuild.stage(.balancer), rebuild.stage(.kubeVIP)]
    step.run = stages.compactMap(\.self).flatMap { build($0, on: member) }
    step.waitUntil = "the API server on \(member.machine) is ready"
    step.timeout = "10m"
    step.verify = [readyz(member)]
    step.ifItFails = "etcd is not affected, so fix the cause and repeat the step"
    step.typicalDuration = "minutes"
    return [step]
  }

  func addServer(_ index: Int, _ before: MigrationState, _ after: MigrationState) -> [Step] {
    let server = server(index)
    var step = step(.addAPIServer, server.name, before, after)
    step.duringNote = "the other API servers keep serving"
    let components = "kube-apiserver kube-controller-manager kube-scheduler"
    step.run =
      isStaticPod
      ? joinCommands(server)
      : Shell.manual(
        "on \(server.name), install certificates, kubeconfigs and units as on the other control-plane nodes, "
          + "with --etcd-servers=\(urls(of: sides.problem.servers[index].after))",
        until: "the units are installed")
        + MachineStage.controlPlaneUnits.start.map { on(server.host, "sudo " + $0) }
    step.waitUntil = "the API server on \(server.name) is ready"
    step.timeout = "10m"
    step.verify = [readyz(server)]
    step.ifItFails = "no traffic reaches this API server yet, so fix it or undo the step"
    step.undo =
      isStaticPod
      ? [resetCommand(server)]
      : [on(server.host, "sudo systemctl disable --now \(components)")]
    step.typicalDuration = "minutes"
    return [step] + backend(.addBackend, index, after)
  }

  func removeServer(_ index: Int, _ before: MigrationState, _ after: MigrationState) -> [Step] {
    let server = server(index)
    var step = step(.removeAPIServer, server.name, before, after)
    let left = migration.serving(after).count
    step.duringNote = "\(left) API server\(left == 1 ? " keeps" : "s keep") serving"
    let components = "kube-apiserver kube-controller-manager kube-scheduler"
    step.run = migration.serving(after).map { requireReady(self.server($0)) }
    step.run +=
      isStaticPod
      ? leaveCommands(server)
      : [on(server.host, "sudo systemctl disable --now \(components)")]
    step.waitUntil =
      "the API server on \(server.name) is gone from `kubectl get endpoints kubernetes`"
    step.timeout = "1m"
    step.verify = [
      Check(
        "kubectl get endpoints kubernetes",
        expect: "\(left) address\(left == 1 ? "" : "es"), not including \(server.name)")
    ]
    step.ifItFails =
      isStaticPod ? "join the node again" : "restart the components with the undo command"
    step.undo = isStaticPod ? [] : [on(server.host, "sudo systemctl enable --now \(components)")]
    step.typicalDuration = "seconds; its leases fail over within 24s"
    return backend(.removeBackend, index, before) + [step]
  }
}
