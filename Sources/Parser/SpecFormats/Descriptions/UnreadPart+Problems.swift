internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Finds the unread values that are errors, because they leave the cluster in doubt.
extension UnreadPart {
  /// Returns the problem with `{count:1}`, which YAML reads as a key without a value, or with
  /// `count:1` on a line of its own, which it reads as a string.
  static func missingSpace(in entry: DescriptionReader.Entry) -> InputProblem? {
    let node = entry.value.isNull ? entry.key : entry.value
    guard node.kind == .scalar, node.style == .plain, let colon = node.text.firstIndex(of: ":")
    else { return nil }
    let key = String(node.text[..<colon])
    let afterColon = node.text[colon...].dropFirst()
    let isURL = afterColon.hasPrefix("//")
    guard !isURL, key.allSatisfy({ $0.isLetter || "-_".contains($0) }) else { return nil }

    if entry.value.isNull {
      // An unknown key may be a host with a port, as in `{lb:6443}`, or an IPv6 address.
      let hasPort = (Int(afterColon) ?? 0) >= 80
      if !KeyTerms.isKnown(key), hasPort || IPAddress.parse(node.text) != nil { return nil }
    } else {
      // A string such as `etcd:2379` is valid, so only the key of a count, a type or a timing is a typo.
      guard let terms = KeyTerms(key) else { return nil }
      let isCountOrType = terms.hasOnly(.count, .layout) && !terms.hasOnlySubjectsAndFillers
      guard isCountOrType || terms.timing != nil else { return nil }
    }

    return InputProblem(
      "add a space after the colon; without it, YAML does not read `\(key.prefix(60))` as a key",
      node.span)
  }

  static let numberWords = [
    "zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine",
  ]

  /// Returns the problem with an unreadable count or topology, such as `masters: three` or
  /// `etcd: stakced`, and the role concerned: control-plane nodes, etcd members or load balancers.
  func problem(in cluster: DescribedCluster) -> (role: MachineEdit.List, problem: InputProblem)? {
    guard isStandaloneText, let keyTerms = KeyTerms(key.text) else { return nil }
    // If the file gives its nodes and etcd in haplan's own spec format, an unreadable extra key does not matter.
    guard !cluster.description.isSpecWithNodesAndEtcd else { return nil }

    let role = machineRole(namedBy: keyTerms)
    if let role, isInvalidCount(of: role, keyTerms: keyTerms, in: cluster) {
      let hint = Spelling.hint(intendedNumber?.description)
      return (
        role, InputProblem("`\(key.text)` must be an integer or a list of hosts\(hint)", span)
      )
    }
    if isTopologyKey(keyTerms, role: role), let problem = topologyProblem(in: cluster) {
      return (.members, problem)
    }
    return nil
  }

  /// Returns the role that the key names, or else the keys above it.
  private func machineRole(namedBy keyTerms: KeyTerms) -> MachineEdit.List? {
    MachineEdit.List((context.terms + keyTerms).subject)
  }

  /// Whether the value is a string or empty, and is neither in a command line nor in a list of machines.
  private var isStandaloneText: Bool {
    guard flag == nil, !context.isInMachineList else { return false }
    return value.kind == .scalar && value.number == nil && value.boolean == nil
  }

  // MARK: Counts

  /// The integer in a value such as `three`, `3.0` or `3 nodes`.
  private var intendedNumber: Int? {
    let firstWord = value.text.inLowercase.split(separator: " ").first.map(String.init) ?? ""
    return Self.numberWords.firstIndex(of: firstWord)
      ?? Double(firstWord).flatMap { Int(exactly: $0) }
  }

  /// Returns whether the unreadable value was meant to count or list the machines of a role.
  private func isInvalidCount(
    of role: MachineEdit.List, keyTerms: KeyTerms, in cluster: DescribedCluster
  ) -> Bool {
    guard keyTerms.hasOnly(.count, .machines) else { return false }
    // `hasOnly` skips subjects and fillers, so a key such as `masters` passes with neither word.
    let hasCountOrMachineWord = keyTerms.has(.count) || keyTerms.has(.machines)
    guard keyTerms.namesClusterPart || hasCountOrMachineWord else { return false }

    // Even an empty value is an error if the cluster needs these machines, and no other key gives them.
    let namesRequiredMachines =
      switch role {
      case .nodes:
        // A bare `apiServer` key has this role too, but may hold an address.
        keyTerms.subject == .controlPlane || hasCountOrMachineWord
      case .members:
        keyTerms.has(.machines) && cluster.description.topologies.first?.value == .external
      case .balancers: false
      }
    if namesRequiredMachines, cluster.lists[role] == nil { return true }
    if isEmpty { return false }

    // Without a word such as `count`, the value must resemble an integer: `etcd: 3.5` is a version.
    guard keyTerms.has(.count) else { return intendedNumber != nil }
    // `size` and `capacity` are words for a count too, but `etcd_size: 8Gi` is valid.
    let mayBeDiskSize = ["size", "capacity"].contains(where: key.text.inLowercase.hasSuffix)
    return !mayBeDiskSize
  }

  // MARK: Topologies

  /// Returns whether the key gives the etcd topology, as `etcd`, `etcd.mode` and `topology` do.
  private func isTopologyKey(_ keyTerms: KeyTerms, role: MachineEdit.List?) -> Bool {
    guard keyTerms.hasOnly(.layout) else { return false }
    return switch role {
    case .members: keyTerms.namesClusterPart || keyTerms.has(.layout)
    case .nodes, nil: key.text.inLowercase == "topology"
    case .balancers: false
    }
  }

  /// Returns a problem if the value resembles a topology, or if no other key describes etcd.
  private func topologyProblem(in cluster: DescribedCluster) -> InputProblem? {
    // `datastore: etcd` and `etcd: 3.5.9` are not attempts at a topology.
    guard !isEmpty, value.text != "etcd", KubernetesVersion.parse(value.text) == nil else {
      return nil
    }

    let words = KeyTerms.words(of: value.text)
    let nearestTopology = words.firstResult {
      Spelling.nearest(to: $0, among: ["stacked", "external", "embedded", "dedicated"], most: 2)
    }
    // The nodes' `datastore` may be where a hypervisor keeps their disks.
    let mayBeVMStorage = key.textEquals("datastore") && context.terms.subject == .controlPlane
    if nearestTopology == nil, cluster.description.statesEtcd || mayBeVMStorage { return nil }

    // One word cannot replace a phrase such as `not stacked`.
    let hint = words.count == 1 ? Spelling.hint(nearestTopology) : ""
    return InputProblem("the etcd topology must be `stacked` or `external`\(hint)", span)
  }
}
