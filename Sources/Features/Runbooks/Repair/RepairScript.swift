package import ClusterModel
internal import Syntax

/// A repair procedure with the user's names in it.
package struct RepairScript: Sendable {
  /// One step, with the machines to run it on.
  package struct Step: Sendable {
    package let title: String
    package let note: String
    /// The machines on each of which the commands run; empty for the user's own.
    package let machines: [String]
    /// The lines to paste. A failed command stops the rest.
    package let commands: [String]
    package let isIrreversible: Bool
  }

  package let state: RepairProcedure.State
  package let steps: [Step]
  package let link: String
  package let isTested: Bool
  /// Who repairs the cluster, if there are no steps.
  package let owner: String?

  /// The sentence on the origin of the steps.
  var provenance: String {
    guard owner == nil else { return "See \(link)" }
    return isTested
      ? "Run the commands as root. They follow \(link)"
      : "Run the commands as root. We have not run this procedure, so compare it with \(link)"
  }
}

/// The machines and paths that fill in a procedure.
struct RepairSubjects {
  var survivor: MigrationElement
  /// The members that are still there, including the survivor.
  var live: [MigrationElement]
  var dead: [MigrationElement]
  /// The names of the control-plane nodes that are still there.
  var controlPlane: [String]
  let tool: ManagingTool
  var moved: [MigrationElement] = []
  /// The cluster; `nil` in the manual.
  var cluster: Cluster?

  /// Returns made-up machines for the manual.
  static func example(_ tool: ManagingTool) -> RepairSubjects {
    func machine(_ name: String) -> MigrationElement {
      MigrationElement(
        name: name, host: "\(name)_IP", clientURL: "https://\(name)_IP:2379",
        peerURL: "https://\(name)_IP:2380", kubernetesName: name)
    }
    let survivor = machine("SURVIVOR")
    return RepairSubjects(
      survivor: survivor, live: [survivor, machine("OTHER")], dead: [machine("DEAD")],
      controlPlane: ["SURVIVOR", "OTHER"], tool: tool
    )
  }

  /// Returns the procedure with every variable filled in and every repetition written out.
  func script(_ procedure: RepairProcedure, for state: RepairProcedure.State)
    -> RepairScript
  {
    var steps: [RepairScript.Step] = []
    var rest = procedure.steps[...]
    while let first = rest.first {
      let run = rest.prefix { $0.group == first.group }
      rest = rest.dropFirst(run.count)
      for node in first.group.map(members) ?? [survivor] {
        steps += run.flatMap { self.steps(for: $0, about: node) }
      }
    }
    if [.deadMember, .deadNode, .lostQuorum].contains(state), !steps.isEmpty,
      let check = cluster?.toleranceCheck
    {
      steps.append(
        .init(
          title: "Check the result", note: "Check that \(check.expect).", machines: [],
          commands: [check.run].compactMap(\.self), isIrreversible: false))
    }
    return RepairScript(
      state: state, steps: steps, link: procedure.link,
      isTested: procedure.isTested, owner: procedure.owner)
  }

  private func members(of group: RepairProcedure.Group) -> [MigrationElement] {
    let others = live.filter { $0.name != survivor.name }
    return switch group {
    case .dead: dead
    case .live: live
    case .others: others
    case .rejoining: others + dead
    case .moved: moved
    }
  }

  /// Returns a step about one member, once for each set of machines that have the same commands.
  private func steps(for step: RepairProcedure.Step, about node: MigrationElement) -> [RepairScript
    .Step]
  {
    if let part = step.part {
      let stage = MachineRebuild(machine: node, cluster: cluster).stage(part)
      return stage.map { [filled(step, node, host: node, machines: [node.machine], stage: $0)] }
        ?? []
    }
    switch step.place {
    case .workstation: return [filled(step, node, host: survivor, machines: [])]
    case .survivor: return [filled(step, node, host: survivor, machines: [survivor.machine])]
    case .node: return [filled(step, node, host: node, machines: [node.machine])]
    case .controlPlane:
      var step = step
      // The premises are checked only on etcd machines.
      if !controlPlane.allSatisfy(live.map(\.machine).contains) {
        step.commands.removeAll { $0 == RepairProcedure.hasPassed }
      }
      return controlPlane.isEmpty
        ? [] : [filled(step, node, host: survivor, machines: controlPlane)]
    case .live:
      let each = live.map {
        (host: $0, commands: filled(step, node, host: $0, machines: []).commands)
      }
      return each.uniqued(by: \.commands).map { first in
        let alike = each.filter { $0.commands == first.commands }.map(\.host.machine)
        return filled(step, node, host: first.host, machines: alike.uniqued)
      }
    }
  }

  /// Returns a step about `node`, with the paths and flags of `host`.
  private func filled(
    _ step: RepairProcedure.Step, _ node: MigrationElement, host: MigrationElement,
    machines: [String], stage: MachineStage? = nil
  ) -> RepairScript.Step {
    let setup = MemberSetup(of: host, in: cluster, tool: tool)
    let joined = [survivor] + members(of: .rejoining).prefix { $0.name != node.name } + [node]
    let paths = RepairPaths(
      tool, of: cluster, member: host, isSurvivor: host.name == survivor.name,
      initialCluster: joined.map { "\($0.etcdName)=\($0.peerURL)" }.joined(separator: ","))
    func spaced(_ flags: [String]) -> String { flags.map { " " + ShellWord.quoted($0) }.joined() }
    let names = names(node).merging(["data": setup.dataDirectory]) { $1 }
    let prose = names.merging(["dead": Words.listed(dead.map(\.machine))]) { $1 }
    let kubectl = RepairPaths.kubectl(tool, dataDirectory: setup.dataDirectory)
    let labels = NodeLabels(machine: node, kubectl: kubectl)
    let lines = paths.commands.merging([
      "{delete-node}": labels.deletion, "{restore-labels}": [labels.restoration],
    ]) { $1 }
    let words = names.mapValues(ShellWord.quoted).merging([
      "kubectl": kubectl, "node-name": node.nodeWord(kubectl: kubectl),
      "member": ShellWord.quoted(node.etcdName),
      "survivor-member": ShellWord.quoted(survivor.etcdName),
      "rejoining": members(of: .rejoining).map { ShellWord.quoted($0.machine) }.joined(
        separator: " "),
      "data-flag": spaced(setup.flags.filter { $0.hasPrefix("--data-dir=") }),
      "flags": spaced(setup.flags),
    ]) { $1 }
    var commands = step.commands.flatMap { lines[$0] ?? [Self.filled($0, words)] }
    // A blank machine's shell has none of the functions yet.
    if let stage, !stage.restoreCommands.isEmpty {
      commands = [Shell.stop] + stage.allChecks + commands + stage.start
    }
    let needsID = node.id == nil && step.commands.contains { $0.hasSubstring("{id}") }
    let idNote =
      needsID ? "Look up the member's ID in the member list, and use it in place of MEMBER_ID." : ""
    let notes = [Self.filled(step.note, prose), idNote, stage?.restoreNote ?? ""].filter {
      !$0.isEmpty
    }
    return RepairScript.Step(
      title: Self.filled(step.title, prose), note: notes.joined(separator: " "),
      machines: machines, commands: Shell.chained(commands),
      isIrreversible: step.isIrreversible)
  }

  private func names(_ node: MigrationElement) -> [String: String] {
    [
      "survivor": survivor.machine, "survivor-address": survivor.host,
      "survivor-peer-url": survivor.peerURL,
      "node": node.machine, "member": node.label, "id": node.id ?? "MEMBER_ID",
      "address": node.host,
      "peer-url": node.peerURL, "client-url": node.clientURL,
      "peer-address": EndpointURL.parse(node.peerURL)?.host ?? node.host,
      "client-urls": (live + dead).map(\.clientURL).joined(separator: ","),
    ]
  }

  /// Replaces each `{variable}` in one pass, so that a user's name is never expanded.
  private static func filled(_ template: String, _ values: [String: String]) -> String {
    let parts = template.split(separator: "{", omittingEmptySubsequences: false)
    return parts.dropFirst().reduce(String(parts[0])) { text, part in
      let name = part.prefix { $0 != "}" }
      guard let value = values[String(name)] else { return text + "{" + part }
      return text + value + part.dropFirst(name.count + 1)
    }
  }
}

extension ManagingTool {
  /// The procedures with placeholder names, for the manual.
  package var exampleScripts: [RepairScript] {
    RepairProcedure.State.allCases.compactMap { state in
      procedures[state].map { RepairSubjects.example(self).script($0, for: state) }
    }
  }
}
