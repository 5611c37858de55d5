internal import ClusterModel
package import FormatSupport
internal import Syntax

extension DescriptionReading {
  private var description: Description { cluster.description }

  /// The evidence that the statements are about a Kubernetes control plane; `nil` if there is none.
  package var claim: Claim? {
    let claim = [claimAsSpec, claimAsWritten].compactMap(\.self).max { $0.strength < $1.strength }
    guard claim?.strength ?? .weak < .plausible, !namesOtherProduct,
      description.hasStatements || description.workers != nil || description.namesKubernetes,
      // Among many unknown keys, as in a chart's values, one is likely to resemble a known one.
      unread.count < 8, let (typo, meant) = misspelledKey
    else { return claim }
    return Claim(.weak, "`\(typo)` may be a misspelling", step: "correct `\(typo)` to `\(meant)`")
  }

  /// The evidence of the valid spec keys, which holds in a scan as it does for a named file.
  private var claimAsSpec: Claim? {
    let spec = description.spec
    let isValid = description.isPlainSpec && spec.unknownCount == 0
    if description.isCompleteSpec || (isValid && (spec["controlPlane"] != nil || spec.statesEtcd)) {
      return Claim(.certain, "it has the sections of a spec")
    }
    guard spec["name"] != nil, !description.header.hasSubstring("/") else { return nil }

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

    let isMostlySpec = spec.unknownCount < spec.sections?.count ?? 0
    guard isMostlySpec, !namesOtherProduct else { return nil }
    if spec.statesNodes || spec.statesEtcd { return Claim(.strong, evidence) }
    // Other tools have a `name` and `sources` or `loadBalancers` too.
    let hasOtherSection = spec["sources"] != nil || spec["loadBalancers"] != nil
    return description.isPlainSpec && hasOtherSection ? Claim(.plausible, evidence) : nil
  }

  /// An unread key that would be about the control plane or etcd if it were spelled right.
  private var misspelledKey: (typo: String, meant: String)? {
    unread.prefix(Self.maxExamined).flatMap(\.leaves).firstResult { leaf in
      guard KeyTerms(leaf.key.text) == nil, let meant = KeyTerms.corrected(leaf.key.text),
        let terms = KeyTerms(meant),
        !terms.hasOnly() || terms.subject != nil,
        [.controlPlane, .component(.etcd)].contains((leaf.context.terms + terms).subject)
      else { return nil }
      return (leaf.key.text, meant)
    }
  }

  /// The evidence of the free-form keys. Other products have masters or etcd too, so the strength depends
  /// on which of the two the file has, and on its other signs of Kubernetes.
  private var claimAsWritten: Claim? {
    if let unmistakableStatement { return Claim(.certain, unmistakableStatement) }
    // An unreadable value is too little evidence by itself.
    guard description.statesNodes || description.statesEtcd else { return nil }

    if hasNodes, hasEtcd { return claimFromNodesAndEtcd }
    if listsMachinesByRole {
      return Claim(.strong, "it lists machines with the control-plane role")
    }

    // An apiVersion such as `example.com/v1` belongs to another tool.
    let hasAPIGroup = description.header.hasSubstring("/")
    if namesOtherProduct || hasAPIGroup { return nil }
    return hasNodes ? claimFromNodesAlone : claimFromEtcdAlone
  }

  private var claimFromNodesAndEtcd: Claim {
    let evidence = "it has masters and etcd"
    if let term = kubernetesTerm ?? controlPlaneTerm {
      return Claim(.strong, "\(evidence), and \(term)")
    }
    if namesOtherProduct { return Claim(.weak, evidence) }
    return Claim(hasOtherTier ? .plausible : .strong, evidence)
  }

  private var claimFromNodesAlone: Claim {
    let evidence = "it has masters"
    if let kubernetesTerm { return Claim(.strong, "\(evidence), and \(kubernetesTerm)") }
    // A service mesh has a control plane too, so the term alone is not enough among unknown keys.
    if hasPartsBesidesNodes || unread.isEmpty, let controlPlaneTerm {
      return Claim(.strong, "\(evidence), and \(controlPlaneTerm)")
    }

    // Other systems have a lease too.
    let isPlausible = (hasLease && !countsUnknownParts) || controlPlaneTerm != nil || isServerList
    return Claim(
      isPlausible ? .plausible : .weak, "\(evidence), but nothing specific to Kubernetes")
  }

  private var claimFromEtcdAlone: Claim? {
    let claim = Claim(.plausible, "it has etcd")
    if hasLease { return claim }

    guard kubernetesTerm != nil else { return nil }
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
    let list = root["workers"] == nil ? nil : root["masters"]
    let machines = [list ?? root["nodes"]].compactMap(\.self).flatMap {
      $0.children + $0.entries.map(\.value)
    }
    return description.statesNodes && root["kind"] == nil
      && machines.allSatisfy { $0.kind == .mapping }
      && machines.contains { machine in
        list != nil || machine["controller"]?.bool() == true
          || machine.entries.contains { RoleWords.isControlPlaneAnywhere($0.value.text) }
      }
  }

  /// Whether the file is a list of servers with roles. Beside unknown settings, `nodes` may be any system's.
  private var isServerList: Bool {
    description.hasRoleColumn
      && (description.lists.contains { ["servers", "vms"].contains($0.key) }
        || !unread.contains(where: \.context.path.isEmpty))
  }

  /// A statement that nothing but a Kubernetes control plane makes.
  private var unmistakableStatement: String? {
    if description.header.inLowercase.hasSubstring("haplan") {
      return !description.lists.isEmpty || hasNodes || hasEtcd ? "it has haplan's apiVersion" : nil
    }
    if mentions("stacked", at: description.topologies.map(\.span)),
      hasNodes || hasKey(containing: "etcd") || hasKey(containing: "topology")
    {
      return "it has stacked etcd"
    }
    let setsEndpoints = description.settings.contains { $0.flag.name == "etcd-servers" }
    return setsEndpoints && (hasNodes || hasEtcd) ? "it sets --etcd-servers" : nil
  }

  private var kubernetesTerm: String? {
    if description.namesKubernetes { return "names Kubernetes or one of its components" }
    return setsElection ? "sets client-go's leader election" : nil
  }

  private var controlPlaneTerm: String? {
    hasKey(containing: "plane")
      || mentions("plane", at: cluster.lists[.nodes]?.machines.first?.evidence ?? [])
      ? "calls them the control plane" : nil
  }

  private var setsElection: Bool {
    description.settings.contains {
      $0.component?.electsLeader
        ?? ($0.flag.name == LeaderElection.Timing.renewDeadline.flag || hasKey(containing: "elect"))
    }
  }

  /// Whether an unread key names another product, or gives one as the `engine` or `type`.
  package var namesOtherProduct: Bool {
    let sections = description.entries.filter {
      $0.value.kind == .mapping && $0.value["etcd"] == nil && !HarmlessKeys.contains($0)
    }
    let types = unread.filter {
      ["engine", "type", "kind", "product", "app"].contains($0.key.text)
    }
    return (sections.map(\.key) + unread.map(\.key) + types.map(\.value)).map(\.text).contains(
      where: RoleWords.namesOtherProduct)
  }

  /// Whether an unknown key counts machines of a kind that Kubernetes does not have, in place of workers.
  private var hasOtherTier: Bool {
    description.workers == nil
      && unread.contains { part in
        KeyTerms(part.key.text) == nil
          && ["count", "replicas", "hosts", "nodes"].contains { part.value[$0] != nil }
      }
  }

  /// Whether an unknown key counts something, such as the `tablets` of a database.
  package var countsUnknownParts: Bool {
    hasOtherTier
      || description.workers == nil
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
