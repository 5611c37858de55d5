internal import ClusterModel
package import FormatSupport
internal import Syntax

extension DescriptionReading {
  private var description: Description { cluster.description }
  private var apiVersion: String { description.header }

  /// The evidence that the statements are about a Kubernetes control plane; `nil` if there is none.
  package var claim: Claim? {
    let claims = [claimFromSpecKeys, claimFromFreeFormKeys].compactMap(\.self)
    let strongest = claims.max { $0.strength < $1.strength }
    if let strongest, strongest.strength >= .plausible { return strongest }
    return claimFromMisspelledKey ?? strongest
  }

  /// A weak claim for a file that might describe a cluster if one key were corrected.
  private var claimFromMisspelledKey: Claim? {
    guard !namesOtherProduct else { return nil }
    guard description.hasStatements || description.workers != nil || description.namesKubernetes
    else { return nil }

    // Among many unknown keys, as in a chart's values, one is likely to resemble a known one.
    guard unread.count < 8, let (typo, meant) = misspelledKey else { return nil }
    return Claim(.weak, "`\(typo)` may be a misspelling", step: "correct `\(typo)` to `\(meant)`")
  }

  /// How strongly the keys of haplan's own format, such as `controlPlane`, suggest that the file is
  /// a spec without its header.
  private var claimFromSpecKeys: Claim? {
    let spec = description.spec
    let isValid = description.isPlainSpec && spec.unknownCount == 0
    let hasMainSection = spec["controlPlane"] != nil || spec.statesEtcd
    if description.isCompleteSpec || (isValid && hasMainSection) {
      return Claim(.certain, "it has the sections of a spec")
    }

    // An apiVersion such as `example.com/v1` belongs to another tool.
    guard spec["name"] != nil, !apiVersion.hasSubstring("/") else { return nil }

    let evidence = "it has the keys of a spec"
    let hasRequirements = (spec["requirements"]?.count ?? 0) > 0
    let sections = ClusterSpecReader.machineKeys + ["sources"]
    let hasMachines = sections.contains { description.root[$0] != nil }
    if description.hasOnlyKeysOfSpec || (hasRequirements && hasMachines) {
      return Claim(.strong, evidence)
    }
    if hasRequirements {
      return Claim(.weak, "it has requirements, but no machines", step: "add `controlPlane`")
    }

    let isMostlySpec = spec.unknownCount < (spec.sections?.count ?? 0)
    guard isMostlySpec, !namesOtherProduct else { return nil }
    if spec.statesNodes || spec.statesEtcd { return Claim(.strong, evidence) }
    // Other tools have a `name` and `sources` or `loadBalancers` too.
    let hasOtherSection = spec["sources"] != nil || spec["loadBalancers"] != nil
    return description.isPlainSpec && hasOtherSection ? Claim(.plausible, evidence) : nil
  }

  /// An unread key that would be about the control plane or etcd if it were spelled right.
  private var misspelledKey: (typo: String, meant: String)? {
    unread.prefix(Self.maxExamined).flatMap(\.leaves).firstResult { leaf in
      guard !KeyTerms.isKnown(leaf.key.text), let meant = KeyTerms.corrected(leaf.key.text),
        let terms = KeyTerms(meant)
      else { return nil }

      let hasMeaning = !terms.hasOnlySubjectsAndFillers || terms.namesClusterPart
      let subject = (leaf.context.terms + terms).subject
      guard hasMeaning, subject == .controlPlane || subject == .component(.etcd) else { return nil }
      return (leaf.key.text, meant)
    }
  }

  /// How strongly keys such as `masters: 3` suggest that the file is about Kubernetes, and why.
  /// Other products have masters (the "nodes" below) or etcd too, so one of the two needs more evidence.
  private var claimFromFreeFormKeys: Claim? {
    if let conclusiveEvidence { return Claim(.certain, conclusiveEvidence) }
    let hasReadableNodesOrEtcd = description.statesNodes || description.statesEtcd
    guard hasReadableNodesOrEtcd else { return nil }

    // From here on, a key counts even if its value is unreadable, as in `masters: three`.
    if hasNodes, hasEtcd { return claimFromNodesAndEtcd }
    if listsMachinesByRole {
      return Claim(.strong, "it lists machines with the control-plane role")
    }

    // An apiVersion such as `example.com/v1` belongs to another tool.
    let hasAPIGroup = apiVersion.hasSubstring("/")
    if namesOtherProduct || hasAPIGroup { return nil }
    return hasNodes ? claimFromNodesAlone : claimFromEtcdAlone
  }

  private var claimFromNodesAndEtcd: Claim {
    let evidence = "it has masters and etcd"
    if let moreEvidence = kubernetesEvidence ?? controlPlaneEvidence {
      return Claim(.strong, "\(evidence), and \(moreEvidence)")
    }
    if namesOtherProduct { return Claim(.weak, evidence) }
    return Claim(hasNonKubernetesMachines ? .plausible : .strong, evidence)
  }

  private var claimFromNodesAlone: Claim {
    let evidence = "it has masters"
    if let kubernetesEvidence { return Claim(.strong, "\(evidence), and \(kubernetesEvidence)") }
    // A service mesh has a control plane too, so that name needs more parts of a cluster, or no unread keys.
    if hasPartsBesidesNodes || unread.isEmpty, let controlPlaneEvidence {
      return Claim(.strong, "\(evidence), and \(controlPlaneEvidence)")
    }

    // A lease suggests Kubernetes, unless the file also counts parts such as `tablets`.
    let isPlausible =
      (hasLease && !countsUnknownParts) || controlPlaneEvidence != nil || isServerList
    return Claim(
      isPlausible ? .plausible : .weak, "\(evidence), but nothing specific to Kubernetes")
  }

  /// The claim for a file with etcd but no control-plane nodes. Other products use etcd too, so it
  /// needs a lease, or a sign of Kubernetes together with machines or leader election.
  private var claimFromEtcdAlone: Claim? {
    let claim = Claim(.plausible, "it has etcd")
    if hasLease { return claim }

    guard kubernetesEvidence != nil else { return nil }
    let listsMachines = !description.lists.isEmpty
    return listsMachines || setsElection ? claim : nil
  }

  /// Whether the file has a leader-election setting that names no component, such as `lease: 15s`.
  private var hasLease: Bool { description.settings.contains { $0.component == nil } }

  private var hasPartsBesidesNodes: Bool {
    description.workers != nil || description.lists.count > 1 || !description.balancer.isEmpty
      || !description.endpoints.isEmpty || hasLease
  }

  /// Whether the top level lists `masters` beside `workers`, or `nodes` with a control-plane role on some, as
  /// custom scripts, Talos tools and OpenShift's helper node do.
  package var listsMachinesByRole: Bool {
    let root = description.root
    guard description.statesNodes, root["kind"] == nil else { return false }
    let mastersBesideWorkers = root["workers"] == nil ? nil : root["masters"]
    guard let list = mastersBesideWorkers ?? root["nodes"] else { return false }

    let machines = list.children + list.entries.map(\.value)
    guard !machines.isEmpty, machines.allSatisfy({ $0.kind == .mapping }) else { return false }
    if mastersBesideWorkers != nil { return true }
    return machines.contains { machine in
      machine["controller"]?.bool() == true
        || machine.entries.contains { RoleWords.isControlPlaneAnywhere($0.value.text) }
    }
  }

  /// Whether the file is a list of servers with roles.
  private var isServerList: Bool {
    guard description.hasRoleColumn else { return false }
    if description.lists.contains(where: { ["servers", "vms"].contains($0.key) }) { return true }

    // Beside unknown settings, a key such as `nodes` may belong to any system.
    let hasUnreadTopLevelKey = unread.contains(where: \.context.path.isEmpty)
    return !hasUnreadTopLevelKey
  }

  /// A statement that nothing but a Kubernetes control plane makes.
  private var conclusiveEvidence: String? {
    if apiVersion.inLowercase.hasSubstring("haplan") {
      let hasMachines = !description.lists.isEmpty || hasNodes || hasEtcd
      return hasMachines ? "it has haplan's apiVersion" : nil
    }
    if mentions("stacked", at: description.topologies.map(\.span)),
      hasNodes || hasKey(containing: "etcd") || hasKey(containing: "topology")
    {
      return "it has stacked etcd"
    }
    let setsEndpoints = description.settings.contains { $0.flag.name == "etcd-servers" }
    return setsEndpoints && (hasNodes || hasEtcd) ? "it sets --etcd-servers" : nil
  }

  private var kubernetesEvidence: String? {
    if description.namesKubernetes { return "names Kubernetes or one of its components" }
    return setsElection ? "sets client-go's leader election" : nil
  }

  private var controlPlaneEvidence: String? {
    let roleSpans = cluster.lists[.nodes]?.machines.first?.evidence ?? []
    let saysControlPlane = hasKey(containing: "plane") || mentions("plane", at: roleSpans)
    return saysControlPlane ? "calls them the control plane" : nil
  }

  private var setsElection: Bool {
    description.settings.contains { setting in
      if let component = setting.component { return component.electsLeader }
      // Any system may have a lease, but a renew deadline is specific to client-go.
      return setting.flag.name == LeaderElection.Timing.renewDeadline.flag
        || hasKey(containing: "elect")
    }
  }

  /// Whether an unread key names another product, or gives one as the `engine` or `type`.
  package var namesOtherProduct: Bool {
    // A section that holds `etcd` may be a cluster that is named after its workload.
    let sections = description.entries.filter {
      $0.value.kind == .mapping && $0.value["etcd"] == nil && !HarmlessKeys.contains($0)
    }
    let types = unread.filter {
      ["engine", "type", "kind", "product", "app"].contains($0.key.text)
    }
    let names = sections.map(\.key) + unread.map(\.key) + types.map(\.value)
    return names.contains { RoleWords.namesOtherProduct($0.text) }
  }

  /// Whether an unknown key counts machines of a kind that Kubernetes does not have, in place of workers.
  private var hasNonKubernetesMachines: Bool {
    description.workers == nil
      && unread.contains { part in
        !KeyTerms.isKnown(part.key.text)
          && ["count", "replicas", "hosts", "nodes"].contains { part.value[$0] != nil }
      }
  }

  /// Whether an unknown key counts something, such as the `tablets` of a database.
  package var countsUnknownParts: Bool {
    if hasNonKubernetesMachines { return true }
    return description.workers == nil
      && unread.contains { $0.key.text.hasSuffix("s") && Int($0.value.text) != nil }
  }

  private func mentions(_ word: String, at spans: [Span]) -> Bool {
    spans.contains { description.root.tree.file.text($0).inLowercase.hasSubstring(word) }
  }

  private func hasKey(containing word: String) -> Bool {
    description.entries.filter { !HarmlessKeys.contains($0) }.contains { entry in
      ([entry] + UnreadPart.entries(below: entry.value)).contains {
        $0.key.text.inLowercase.hasSubstring(word)
      }
    }
  }
}
