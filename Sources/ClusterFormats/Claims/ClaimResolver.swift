internal import ClusterModel
internal import FormatSupport
internal import HaplanFormats
internal import LoadBalancerFormats
internal import ProvisioningFormats
internal import Syntax

/// Decides what each YAML or JSON document of a file is. Three parties can claim one: a format with a
/// fixed schema, the tool that owns it (`DocumentOwner`), and the reader of descriptions.
struct ClaimResolver {
  private let input: FormatInput
  /// The result of the formats with a fixed schema.
  private let formats: ReadResult

  init(_ input: FormatInput, formats: ReadResult) {
    self.input = input
    self.formats = formats
  }

  private var isClaimedByFormat: Bool { formats.isRecognized || !formats.problems.isEmpty }
  /// Whether a format takes the file as a whole. In a file of objects, it takes only its own documents.
  private var isContested: Bool { isClaimedByFormat && !input.hasObjects }
  /// Whether the user has said that the file is for haplan.
  private var isTrusted: Bool { input.isNamed || input.hasOurHeader }

  /// The facts of the winning claims, and the outcome of each document that may describe a cluster.
  var result: ReadResult {
    var result = formats
    result.isOwnFormat = HaplanFormat.hasSpec(input)
    guard mayHaveDescription else { return result }
    guard input.documents.problems.isEmpty else {
      return isClaimedByFormat || input.isNamed ? result : brokenResult
    }

    let documents = input.documents.documents.map(\.root).filter(isOpen)
    let isExpected = isTrusted || input.isNamedCluster
    guard isExpected || mentionsCluster(documents) else { return result }

    let owner = owner(of: documents)
    result.outcomes = documents.prefix(1).compactMap { root in
      owner.map { DocumentOutcome(kind: .unrelated, evidence: $0.rawValue, span: root.span) }
    }
    if owner == .playbook || owner == .certificateRequest { return result }
    if !isExpected, DescriptionFormat.hasOnlyUnknownKeys(input) { return result }
    return addingDescriptions(in: documents, owner: owner, to: result)
  }

  private func mentionsCluster(_ documents: [DataNode]) -> Bool {
    documents.contains { DescriptionFormat.mentionsControlPlane($0) }
      || DescriptionFormat.hasMisspelledRole(input)
      || DescriptionFormat.hasNameAndRequirements(input)
  }

  /// Adds the descriptions whose claims win, and the outcomes of the others.
  private func addingDescriptions(
    in documents: [DataNode], owner: DocumentOwner?, to formats: ReadResult
  ) -> ReadResult {
    var result = formats
    let finder = DescriptionFinder(input, documents: documents)
    var used: [DescriptionReading] = []
    var outcomes: [DocumentOutcome] = []
    for descriptions in finder.groups {
      guard let first = descriptions.first else { continue }
      let hasStatements = descriptions.contains {
        $0.mayBeCluster || ($0.namesKubernetes && !input.hasObjects)
      }
      let group = hasStatements ? descriptions.map { DescriptionReading($0, in: input) } : []
      let outcome = outcome(of: group, first: first, owner: owner ?? self.owner(of: [first.root]))
      if outcome?.kind == .used {
        used += group
      } else if result.isOwnFormat, first.header.hasPrefix("haplan.dev/") {
        result.isRecognized = true
        result.problems.report(
          "this document describes no control plane; add keys such as `controlPlane: {count: 3}` and `etcd: stacked`",
          first.root["apiVersion"]?.span ?? first.anchor)
        continue
      }
      outcomes += [outcome].compactMap(\.self)
    }

    if isContested {
      guard accountsForMore(used) else { return result }
      result = ReadResult()
    }
    if !used.isEmpty {
      result.isOwnFormat = result.isOwnFormat || !result.isRecognized
      result.merge(DescriptionFormat.result(of: used, excess: finder.excess, in: input))
    }
    if !outcomes.isEmpty { result.outcomes = outcomes }
    return result
  }

  /// Whether it is worth parsing the file for a description.
  private var mayHaveDescription: Bool {
    if isClaimedByFormat, input.hasObjects {
      let isSpecFile = HaplanFormat.hasSpec(input)
      guard input.outline.contains(where: { isSpecFile ? !$0.has("spec") : !$0.isObject }) else {
        return false
      }
    }
    let isDetected =
      input.isNamed ? DescriptionFormat.detect(input) != .none : input.mayBe(DescriptionFormat.self)
    return isDetected && (isTrusted || input.isData) && formats.template == nil
      && !formats.exceedsLimit && !(isContested && isFormatCertain)
  }

  /// Returns whether no format has taken a document.
  private func isOpen(_ root: DataNode) -> Bool {
    guard input.hasObjects, isClaimedByFormat || HaplanFormat.hasSpec(input) else { return true }
    return root["apiVersion"].map { $0.text.hasPrefix("haplan.dev/") }
      ?? !formats.parts.contains { $0.anchor.overlaps(root.span) }
  }

  /// Returns the tool that owns all of these documents. haplan's header overrides every owner, and naming
  /// a file overrides its place and its kind.
  private func owner(of documents: [DataNode]) -> DocumentOwner? {
    guard !input.hasOurHeader else { return nil }
    let owners = documents.map { DocumentOwner(of: $0) }
    let owner = owners.contains(nil) ? nil : owners.first ?? nil
    return input.isNamed ? owner == .object ? nil : owner : owner ?? DocumentOwner(ofFile: input)
  }

  /// The weakest claim with which a description is checked.
  private var requiredStrength: Claim.Strength {
    isTrusted || input.isNamedCluster && !input.hasObjects ? .plausible : .strong
  }

  /// The result for a scanned file with a syntax error, which must not make a cluster vanish.
  private var brokenResult: ReadResult {
    var result = formats
    let strength = DescriptionFormat.claim(ofBroken: input)?.strength ?? .weak
    guard
      isTrusted
        || strength >= requiredStrength && owner(of: input.documents.documents.map(\.root)) == nil
    else { return result }
    result.addSyntaxProblems(of: input, detect: .certain, documents: [])
    result.isOwnFormat = true
    return result
  }

  /// Returns the outcome for sibling descriptions, or `nil` if they do not even resemble a cluster.
  private func outcome(of group: [DescriptionReading], first: Description, owner: DocumentOwner?)
    -> DocumentOutcome?
  {
    var claims = group.compactMap(\.claim)
    // A format that found control-plane nodes has shown what the file is about.
    if isContested, formats.parts.contains(where: { !$0.nodes.isEmpty }),
      group.contains(where: \.hasNodes)
    {
      claims.append(Claim(.strong, "it lists machines with the control-plane role"))
    }
    if first.header.inLowercase.hasSubstring("haplan") {
      claims.append(Claim(.weak, "its apiVersion is not \(ClusterSchema.apiVersion)"))
    }
    if claims.isEmpty, let key = DescriptionFinder.keyOfUnreadNodes(in: first.root) {
      claims.append(
        Claim(.weak, "`\(key)` has control-plane roles", step: "rename `\(key)` to `nodes`"))
    }
    guard let claim = claims.max(by: { $0.strength < $1.strength }) else { return nil }
    func outcome(_ kind: DocumentOutcome.Kind, _ evidence: String) -> DocumentOutcome {
      DocumentOutcome(kind: kind, evidence: evidence, span: first.root.span)
    }
    // Ansible's variables may be the only list of the machines.
    let isListInVariables =
      [.ansibleDirectory, .play].contains(owner) && group.contains(where: \.listsMachinesByRole)
    if let owner, !isListInVariables, !input.isNamed || claim.strength < .certain {
      return outcome(
        claim.strength == .certain ? .notChecked(step: "pass it by name") : .unrelated,
        owner.rawValue)
    }
    guard claim.strength >= requiredStrength else {
      return outcome(
        input.isNamed ? .unrelated : .notChecked(step: claim.step ?? stepToCheck), claim.evidence)
    }
    let isTemplate = group.flatMap(\.doubts).compactMap(\.span).contains {
      input.file.text($0).hasSubstring("{{")
    }
    return isTemplate && !isTrusted
      ? outcome(.notChecked(step: "render it"), "its values are templates")
      : outcome(.used, claim.evidence)
  }

  private var stepToCheck: String {
    func lacksHeader(_ root: DataNode) -> Bool {
      root.kind == .mapping && root["spec"] == nil && root["apiVersion"] == nil
    }
    let takesHeader =
      input.hasOurHeader || input.documents.documents.map(\.root).allSatisfy(lacksHeader)
    return takesHeader
      ? "\(input.hasOurHeader ? "set" : "add") `apiVersion: \(ClusterSchema.apiVersion)`"
      : "pass it by name"
  }

  // MARK: Competing with a format

  /// Whether the format has more evidence than a list of hosts with roles, which a description has too.
  var isFormatCertain: Bool {
    guard !input.hasObjects, input.readWith.isEmpty,
      input.detection(of: MachinePoolFormat.self) != .certain,
      input.detection(of: EnvoyFormat.self) != .certain
    else { return true }
    lazy var keys = input.documents.documents.flatMap(\.root.entries)
      .flatMap { [$0] + UnreadPart.entries(below: $0.value) }.map(\.key.text)
    return formats.parts.contains { part in
      let isPlainList =
        (part.format.has(.listsHosts) || part.format == .rke) && part.stated.installer == nil
      if part.isLive || part.nodesStatedAt != nil && !part.nodes.isEmpty && !isPlainList {
        return true
      }
      // These keys mean something only to Ansible or RKE.
      return switch part.format {
      case .ansibleInventory:
        keys.contains { $0.hasPrefix("ansible_") || ["children", "vars"].contains($0) }
      case .rke:
        keys.contains(
          where: ["user", "services", "hostname_override", "internal_address"].contains)
      default: false
      }
    }
  }

  /// Returns whether the descriptions account for more of the file than the format does.
  private func accountsForMore(_ found: [DescriptionReading]) -> Bool {
    guard found.contains(where: \.hasNodes) else { return false }
    if formats.parts.allSatisfy(\.nodes.isEmpty) { return true }
    let entries = input.documents.documents.flatMap(\.root.entries)
    func valueCount(_ parts: [ClusterFragment], besides others: [Span] = []) -> Int {
      var machines = parts.flatMap { $0.nodes + $0.etcdHosts }.map(\.span)
      machines += parts.flatMap(\.members).map(\.span) + parts.flatMap(\.balancers).map(\.span)
      machines += parts.flatMap(\.stated.hosts).flatMap(\.addresses).map(\.span)
      // A format may locate a machine at its whole entry, of which it has read only a part.
      let starts = (parts.flatMap(\.factSpans) + machines + others).filter {
        $0.file == input.file.id
      }.map { Span($0.file, Int($0.start), Int($0.start) + 1) }
      return Remainder(of: entries, used: starts).usedCount
    }
    let decisions = found.flatMap {
      $0.cluster.description.topologies.map(\.span) + $0.cluster.uncounted.map(\.span)
    }
    let lead = valueCount(found.map(\.part), besides: decisions) - valueCount(formats.parts)
    // Only a description reports the keys that it has not read.
    return lead > 0
      || lead == 0
        && found.contains {
          $0.cluster.description.hasSpecSections
            || formats.problems.isEmpty
              && (!$0.doubts.isEmpty || $0.marks.contains { $0.kind != .unreadKey(nil) })
        }
  }
}
