package import ClusterModel
internal import ComponentFormats
internal import FormatSupport
package import Syntax

/// A `kubeadm init` or `kubeadm join --control-plane` command in a script. Each one creates a
/// control-plane node with stacked etcd.
package struct KubeadmCommand {
  /// The host on which `ssh` runs the command.
  private var host: Located<String>?
  private let place: Span
  private let isInit: Bool
  private let arguments: [Located<String>]

  /// Returns a copy of the command that runs on `host`.
  package func run(on host: Located<String>?) -> KubeadmCommand {
    var command = self
    command.host = host ?? self.host
    return command
  }

  /// Returns the kubeadm command in `words`, or `nil` if it creates no control-plane node.
  package static func find(in words: [Word], of file: SourceFile) -> KubeadmCommand? {
    guard let place = words.firstIndex(where: { $0.program == "kubeadm" }),
      words.indices.contains(place + 1),
      words[..<place].allSatisfy({ $0.program != "kubectl" })
    else { return nil }
    let arguments = words[(place + 2)...].map { Located($0.text.string, $0.span) }
    let runsControlPlane = arguments.contains {
      ["--control-plane", "--experimental-control-plane"].contains($0.value)
    }
    let task = words[place + 1].text.string
    // The output of `kubeadm init` contains a sample join command, which reveals the endpoint.
    if task == "join", ByteSearch.contains("has initialized successfully", in: file.bytes),
      let endpoint = arguments.first, !ByteSearch.contains("kubeadm init -", in: file.bytes)
    {
      let option = endpoint.map { "--control-plane-endpoint=\($0)" }
      return KubeadmCommand(
        host: controlPlaneNodeNames(in: file).first, place: words[place].span, isInit: true,
        arguments: [option])
    }
    // Distinguish a command from prose that mentions `kubeadm init`.
    let isRun =
      arguments.first.map { $0.value.hasPrefix("-") || $0.value.hasPrefix("$") }
      ?? words[..<place].allSatisfy { $0.program == "sudo" }
    guard task == "init" && isRun || task == "join" && runsControlPlane,
      // A phase reruns on an existing node, and a dry run creates nothing.
      arguments.first?.value != "phase",
      !arguments.contains(where: { $0.value.hasPrefix("--dry-run") })
    else { return nil }
    return KubeadmCommand(
      place: words[place].span, isInit: task == "init", arguments: arguments)
  }

  /// Returns a command for each control-plane node that joined, according to kubeadm's output.
  package static func joined(in file: SourceFile) -> [KubeadmCommand] {
    let isBegun = ByteSearch.contains("has initialized successfully", in: file.bytes)
    return controlPlaneNodeNames(in: file).dropFirst(isBegun ? 1 : 0).map {
      KubeadmCommand(host: $0, place: $0.span, isInit: false, arguments: [])
    }
  }

  /// Returns the node names in output lines like `Marking the node m1 as control-plane`.
  private static func controlPlaneNodeNames(in file: SourceFile) -> [Located<String>] {
    guard ByteSearch.contains("Marking the node ", in: file.bytes) else { return [] }
    return file.lines.compactMap { line in
      let words = file.wordRanges(in: line).drop { file.text($0) != "Marking" }
      return words.dropFirst(3).first.map(file.located)
    }.uniqued(by: \.value)
  }

  private func value(_ name: String) -> Located<String>? { arguments.value(of: "--\(name)") }

  /// The API server's port, or `nil` if a variable sets it.
  private var bindPort: Int? {
    guard let written = value("apiserver-bind-port") else { return StandardPort.apiServer }
    return Int(written.value)
  }

  /// The names and addresses of the command's node.
  private var hosts: [Located<String>] {
    [value("node-name"), value("apiserver-advertise-address"), host].compactMap(\.self)
      .filter { !Placeholder.isUnknown($0.value) && !$0.value.hasSubstring("$") }
  }

  /// The name or address that identifies the command's node.
  private var machine: Located<String>? { hosts.first }

  /// Returns a fragment for each node that a script sets up. If the script only shows a generic
  /// join command, only the first node is known, and `--config` leaves that node to its config
  /// file. `machine` is the machine that the script runs on, if known.
  package static func parts(of all: [KubeadmCommand], on machine: Located<String>?, isPage: Bool)
    -> [ClusterFragment]
  {
    // If a machine is initialized again, assume that the earlier attempt was reset.
    let commands = all.indices.filter { index in
      !all[index].isInit
        || !all[(index + 1)...].contains {
          $0.isInit && $0.machine?.value == all[index].machine?.value
        }
    }.map { all[$0] }
    if let machine, commands.count == 1, commands[0].machine == nil {
      return [commands[0].run(on: machine).part]
    }
    let machines = Set(commands.compactMap(\.machine?.value))
    let isJoined = !isPage && commands.contains { !$0.isInit && $0.host != nil }
    if commands.count > 1 || isJoined, machines.count >= commands.count - 1 {
      return commands.filter { $0.isInit || $0.machine != nil }.map(\.part)
    }
    let first = commands.filter {
      $0.isInit && ($0.machine != nil || !isPage) && $0.value("config") == nil
    }
    return first.count == 1 ? first.map(\.part) : []
  }

  private var part: ClusterFragment {
    var part = ClusterFragment(format: .commandLine, anchor: place, isWhole: false)
    part.stated.management = Management(.kubeadm, evidence: .config)
    part.stated.kubeadmCommand = KubeadmCommandFact(isInit: isInit, hosts: hosts.map(\.value))
    part.machineHint = machine
    part.kubernetesVersion = value("kubernetes-version").flatMap {
      KubernetesVersion.parse($0.value) == nil ? nil : $0
    }
    part.endpoint = value("control-plane-endpoint")
    if let bindPort { part.endpoint = part.endpoint?.withDefaultPort(bindPort) }
    part.flagSets = [KubeadmDefaults.apiServer(at: place).readOnlyCopy]
    for component in [Component.controllerManager, .scheduler] {
      part.flagSets.append(
        .derived(component, format: .kubeadm, at: place, known: [("leader-elect", "true")]))
    }
    addBindPort(to: &part)
    if !isInit { part.stated.joined = Located(arguments.first?.value ?? "", place) }
    let allowsJoining = part.endpoint != nil || value("config") != nil
    let start: ServerStart =
      if !isInit {
        .joins(port: nil)
      } else if allowsJoining {
        .startsNewCluster
      } else {
        .lacks("--control-plane-endpoint")
      }
    part.stated.start = Located(start, place)
    if isInit, value("config") == nil {
      part.setStacked(at: place)
      part.etcdAnchor = place
    }
    return part
  }

  /// Records a port other than the default. It applies only to the command's own node.
  private func addBindPort(to part: inout ClusterFragment) {
    guard let written = value("apiserver-bind-port"), let bindPort,
      bindPort != StandardPort.apiServer
    else { return }
    guard machine != nil else { return part.stated.unnamedNodePort = written.map { _ in bindPort } }

    part.flagSets.append(
      FlagSet(
        component: .apiServer, flags: [Flag("secure-port", .text(written.value), at: written.span)],
        style: .derived, anchor: written.span, format: .kubeadm
      ).readOnlyCopy)
  }
}
