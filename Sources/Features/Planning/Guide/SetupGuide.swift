internal import ClusterModel
internal import FaultTolerance
internal import OutputSupport
internal import Reports
internal import Syntax

/// Writes the README.md of an output directory.
struct SetupGuide {
  /// One step of the setup.
  struct Step {
    let title: String
    /// The machines on each of which the commands run; empty for the user's own.
    var machines: [EmittedCluster.Machine] = []
    var note = ""
    var commands: [String] = []
  }

  let plan: Plan
  let cluster: EmittedCluster
  let files: [Artifact]

  /// The tools whose steps `bin/rehearse` follows.
  private static let rehearsed: Set<ArtifactTool> = [
    .kubeadm, .systemd, .haproxy, .nginx, .keepalived,
  ]

  var file: Artifact {
    var blocks = [["# Set up \(Markdown.prose(cluster.request.name))"]]
    blocks += [plan.cluster.map { "Planned result: \(Assessment($0).verdict)." }].compactMap(\.self)
      .map(Self.escaped)
    blocks.append(machineTable)
    blocks +=
      (plan.remainingFindings.map { "Not fixed by this plan: \($0)." } + plan.notes + omissions)
      .map(Self.escaped)
    blocks.append(Self.paragraph(testing))
    blocks += placeholders
    for (index, step) in steps.enumerated() {
      let place =
        step.machines.isEmpty ? "your workstation" : Words.listed(step.machines.map(\.name))
      blocks.append(["## \(index + 1). \(step.title)"])
      if !step.note.isEmpty { blocks.append(Self.paragraph(step.note)) }
      if !step.commands.isEmpty {
        blocks += [["On \(place):"], ["```sh"] + step.commands + ["```"]]
      }
    }
    return Artifact(on: nil, "README.md", Array(blocks.joined(separator: [""])))
  }

  private static func paragraph(_ text: String) -> [String] { Terminal.wrapped(text, 80) }
  private static func escaped(_ text: String) -> [String] { paragraph(Markdown.prose(text)) }

  private var machineTable: [String] {
    let planned = PlannedCluster(cluster.placement, cluster.request)
    return ["| Machine | Address | Runs |", "|---|---|---|"]
      + zip(planned.machines, cluster.machines).map { own, emitted in
        "| \(Markdown.prose(cluster.title(of: emitted))) | \(emitted.address.text) | \(planned.duties(of: own, cluster.request)) |"
      }
  }

  /// Whether the user must install a network plugin. The other installers deploy their own.
  private var needsNetworkPlugin: Bool {
    ![.k3s, .rke2, .talos, .kubespray].contains(cluster.installer)
  }

  private var testing: String {
    let names = [true, false].map { isRehearsed in
      Words.listed(
        cluster.tools.filter { Self.rehearsed.contains($0) == isRehearsed }.map(\.rawValue))
    }
    return [
      names[0].isEmpty
        ? nil
        : "Tested on IPv4 with Debian 12: \(names[0]).",
      names[1].isEmpty
        ? nil
        : "Untested: \(names[1]). Compare those steps with the upstream manual.",
      "Installing the programs\(needsNetworkPlugin ? ", a network plugin" : "") and the workers is not covered.",
    ].compactMap(\.self).joined(separator: " ")
  }

  /// The parts of the plan that no file has.
  private var omissions: [String] {
    let request = cluster.request
    let written =
      Component.allCases.flatMap(request.timings).map(\.0) + ["service-cluster-ip-range"]
      + (cluster.installer == .systemd ? [] : ["cluster-cidr"])
    let flags = request.settings.flagNames.filter { !written.contains($0) }.map { "--\($0)" }
    let unlabeled = cluster.controlPlaneNodes.filter {
      cluster.labels(of: $0).count < $0.domains.count
    }
    let services =
      cluster.installer == .kubeadm || cluster.installer == .systemd || cluster.installer == .talos
      ? IPNetwork(cluster.serviceRange) : nil
    let inside = cluster.machines.first {
      IPAddress.parse($0.address.text).flatMap { services?.contains($0) } == true
    }
    return [
      inside.map {
        "The address of \($0.name) is inside the service network \(cluster.serviceRange). Set `serviceSubnet` in the server list."
      },
      request.usesBGP
        ? "These files announce the VIP by ARP. Configure BGP and its peers before you use them."
        : nil,
      flags.isEmpty || cluster.installer == nil
        ? nil : "Add your own values of \(Words.listed(flags)) to the generated config.",
      unlabeled.isEmpty
        ? nil
        : "A failure domain of \(Words.listed(unlabeled.map(\.name))) is not a valid label, and is only in cluster.yaml.",
    ].compactMap(\.self)
  }

  private var placeholders: [[String]] {
    let found = files.flatMap { file in
      MarkedPlaceholder.descriptions(in: file.text).uniqued.map { (value: $0, path: file.path) }
    }
    guard !found.isEmpty else { return [] }
    let paths = Dictionary(grouping: found, by: \.value)
    let rows = found.map(\.value).uniqued.map { value in
      "| \(value) | \((paths[value] ?? []).map(\.path).joined(separator: ", ")) |"
    }
    let hasAddresses = (cluster.machines.map(\.address) + cluster.certificateNames).contains {
      $0.placeholderNote != nil
    }
    let note =
      "Replace each value that is marked `# replace:`, and delete the comment. `haplan check .` reports those that remain."
      + (cluster.installer == .kubeadm && cluster.controlPlaneNodes.count > 1
        ? " The join credentials come from a later step." : "")
      + (hasAddresses ? " The commands below have the same placeholder addresses." : "")
    return [
      ["## Values to fill in"], Self.paragraph(note), ["| Value | Files |", "|---|---|"] + rows,
    ]
  }

  // MARK: Steps

  private var steps: [Step] {
    let hasEtcdUnits =
      cluster.installer == .systemd || cluster.installer == .kubeadm && !cluster.isStacked
    return (hasEtcdUnits ? cluster.certificateSteps : []) + copySteps + cluster.balancerSteps
      + (hasEtcdUnits ? cluster.etcdSteps : []) + cluster.installerSteps + [verification]
  }

  private var copySteps: [Step] {
    let targets = cluster.machines.filter { machine in
      files.contains { $0.machine == machine.name }
        && !(cluster.installer == .talos && cluster.controlPlaneNodes.contains(machine))
    }
    guard let first = targets.first else { return [] }
    func copy(_ path: String, to machine: EmittedCluster.Machine, _ directory: String = "")
      -> String
    {
      "scp -r \(path) \(ShellWord.quoted("\(machine.address.host):\(directory)"))"
    }
    let shared = files.filter { $0.path == "kube-vip.yaml" }.map {
      copy($0.path, to: first, first.name + "/")
    }
    return [
      Step(
        title: "Copy the files",
        note: "Each machine gets the directory with its name. Run its commands there, as root.",
        commands: targets.map { copy($0.name, to: $0) } + shared)
    ]
  }

  private var verification: Step {
    let source =
      switch cluster.installer {
      case .kubeadm, .kubespray: ", a copy of /etc/kubernetes/admin.conf"
      case .k3s, .rke2:
        ", a copy of /etc/rancher/\(cluster.installerName)/\(cluster.installerName).yaml with the server https://\(cluster.endpoint.text)"
      default: ""
      }
    return Step(
      title: "Verify the result",
      note:
        "Wait until the nodes are Ready\(needsNetworkPlugin ? ", which takes a network plugin" : ""). Set KUBECONFIG to the cluster's kubeconfig\(source).",
      commands: ["haplan status --merge cluster.yaml live:"])
  }
}
