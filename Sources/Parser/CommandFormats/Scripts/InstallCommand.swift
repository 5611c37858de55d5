internal import ClusterModel
internal import FormatSupport
internal import InstallerFormats
internal import Syntax

/// A command that creates a cluster or assigns roles to machines: `sealos run`, `kops create
/// cluster`, `k3d cluster create` or `talosctl apply-config`.
struct InstallCommand {
  private let words: [Word]
  private let program: String

  private static let tasks = [
    "sealos": ["run", "gen", "add"], "kops": ["create"], "k3d": ["create"],
    "talosctl": ["apply-config", "gen"],
  ]

  /// Returns whether the text may contain such a command.
  static let signature: Signature = .any(
    "sealos run", "sealos gen", "kops create", "k3d cluster", "talosctl apply",
    "talosctl gen config", "--controlplane")

  /// Returns `nil` for any other command.
  init?(_ command: ShellCommand) {
    program = command.program
    words = command.arguments
    guard let tasks = Self.tasks[program], words.contains(where: { tasks.contains($0.text.string) })
    else { return nil }
  }

  /// Returns the comma-separated values of a flag.
  private func values(_ names: String...) -> [Located<String>] {
    for (index, word) in words.enumerated() {
      let halves = word.text.string.split(separator: "=", maxSplits: 1).map(String.init)
      guard let name = halves.first, names.contains(name) else { continue }
      let next = words.indices.contains(index + 1) ? words[index + 1].text.string : ""
      return (halves.count > 1 ? halves[1] : next).split(separator: ",").map {
        Located(String($0), word.span)
      }
    }
    return []
  }

  /// Adds the machines that the command creates.
  private func add(to list: inout HostList) {
    func add(_ hosts: [Located<String>], runsControlPlane: Bool) {
      for host in hosts where !Placeholder.isUnknown(host.value) && !host.value.hasSubstring("$") {
        var entry = HostEntry(place: host.span)
        entry.label = host
        entry.add(address: host)
        (entry.isControlPlane, entry.isEtcd, entry.isWorker) = (
          runsControlPlane, runsControlPlane, !runsControlPlane
        )
        list.append(entry)
      }
    }
    switch program {
    case "sealos":
      add(values("--masters"), runsControlPlane: true)
      add(values("--nodes"), runsControlPlane: false)
    case "talosctl":
      let file = values("--file", "-f").first?.value ?? ""
      let nodes = values("--nodes", "-n")
      if appliesControlPlaneConfig {
        add(nodes, runsControlPlane: true)
      }
      if file.hasSubstring("worker") { add(nodes, runsControlPlane: false) }
    default:
      let zones = values("--control-plane-zones", "--master-zones")
      let count =
        values("--control-plane-count", "--master-count", "--servers", "-s").first
        .flatMap { count in Int(count.value).map { Located($0, count.span) } }
        ?? zones.first.map { Located(zones.count, $0.span) }
      // A single k3d server is a development cluster.
      guard let count, count.value > 1 else { return }
      let known = zones.allSatisfy { !$0.value.hasSubstring("$") } ? zones : []
      var number = 0
      _ = list.add(count, named: "server") { entry in
        (entry.isControlPlane, entry.isEtcd) = (true, true)
        entry.domains = known.isEmpty ? [] : [.zone(known[number % known.count])]
        number += 1
      }
    }
  }

  /// A marker for the Talos cluster of `talosctl gen config NAME URL`, whose size is unknown.
  private var marker: ClusterFragment? {
    guard let place = words.firstIndex(where: { $0.text.string == "config" }),
      program == "talosctl",
      words.indices.contains(place + 1)
    else { return nil }
    // Flags may come first, but the name is always directly before the URL.
    let url = words[(place + 2)...].firstIndex { $0.text.string.hasPrefix("https://") }
    let name = words[
      words[place + 1].text.string.hasPrefix("-") ? (url ?? place + 2) - 1 : place + 1]
    var part = ClusterFragment(format: .commandLine, anchor: words[place].span, isWhole: true)
    let isKnown =
      name.isKnown && !Placeholder.isUnknown(name.text.string) && !name.text.string.hasPrefix("-")
    part.name = isKnown ? Located(name.text.string, name.span) : nil
    TalosCluster.setStacked(at: part.anchor, &part)
    part.stated.management = Management(.talos, evidence: .config)
    return part
  }

  /// Returns the cluster that the commands create, or `nil` if they define no control plane.
  static func part(of commands: [InstallCommand], in input: FormatInput) -> ClusterFragment? {
    var list = HostList(field: "the script")
    // `sealos add` extends a cluster, whose other machines are unknown unless the script creates it.
    for command in commands where command.words.first?.text.string != "add" || !list.entries.isEmpty
    {
      command.add(to: &list)
    }
    guard let first = list.entries.first(where: \.isControlPlane) else {
      var marker = commands.firstResult(\.marker)
      marker?.apply(patches(of: commands, in: input))
      return marker
    }
    let facts = FactReader(input, isRunnable: false)
    var part = ClusterFragment(format: .commandLine, anchor: first.place, isWhole: true)
    list.addNodes(to: &part, facts: facts, statedAt: first.place)
    list.addMembers(to: &part, statedAt: first.place)
    part.endpointPolicy = Located(.local, first.place)
    // A script may list a machine twice, which is not a duplicate host.
    part.stated.hosts = []
    let tools: [String: ManagingTool] = ["k3d": .k3s, "talosctl": .talos]
    part.stated.management = Management(
      commands.firstResult { tools[$0.program] } ?? .other, evidence: .config)
    if commands.allSatisfy({ $0.program == "k3d" }) { part.stated.installer = .k3d }
    part.apply(patches(of: commands, in: input))
    facts.moveMarksAndMissingFacts(to: &part)
    return part
  }

  /// Returns the patches that `talosctl gen config` gives every control-plane node, and then those that all of its
  /// `apply-config` commands have.
  private static func patches(of commands: [InstallCommand], in input: FormatInput) -> [TalosPatch]
  {
    let applications = commands.filter(\.appliesControlPlaneConfig).map(\.patchArguments)
    let common = (applications.first ?? []).filter { patch in
      applications.allSatisfy { $0.contains { $0.string == patch.string } }
    }
    let generated = commands.first { $0.marker != nil }?.patchArguments ?? []

    return (generated + common).compactMap { text in
      guard text.string.hasPrefix("@") else {
        return TalosPatch(input.file, text: text, isWritable: false)
      }

      // A script in a subdirectory often starts with `cd ..`.
      let paths = ["", "../"].map {
        PathName.normalized(input.directory + $0 + text.string.dropFirst())
      }
      guard let file = paths.firstResult(input.companion),
        TalosDirectory(around: file, input)?.hasControlPlane != true
      else { return nil }
      return TalosPatch(file)
    }.filter(\.matters)
  }

  private var patchArguments: [MappedText] {
    let options = ["--config-patch", "--config-patch-control-plane", "-p"]
    return words.indices.compactMap { index in
      let text = words[index].text
      if options.contains(text.string), words.indices.contains(index + 1) {
        return words[index + 1].text
      }
      return options.first { text.string.hasPrefix($0 + "=") }.map {
        text.slice($0.utf8.count + 1..<text.count)
      }
    }
  }

  private var appliesControlPlaneConfig: Bool {
    let file = values("--file", "-f").first?.value ?? ""
    return program == "talosctl"
      && (file.hasSubstring("control") || RoleWords.mentions(RoleWords.controlPlane, in: file))
  }
}
