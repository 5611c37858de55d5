internal import ClusterModel
internal import FormatSupport
internal import LoadBalancerFormats
internal import ProvisioningFormats
internal import SpecFormats
internal import Syntax

/// Decides what each YAML or JSON document of a file is. Three parties can claim one: a format with a
/// fixed schema, the tool that owns it (`DocumentOwner`), and the reader of descriptions.
///
/// A description is free-form YAML about a cluster, such as `masters: 3`. An object is a document with
/// a `kind` or an `apiVersion`.
struct ClaimResolver {
  private let input: FormatInput
  /// The result of the formats with a fixed schema.
  private let formatResult: ReadResult

  init(_ input: FormatInput, formats: ReadResult) {
    self.input = input
    self.formatResult = formats
  }

  private var isClaimedByFormat: Bool {
    formatResult.isRecognized || !formatResult.problems.isEmpty
  }
  /// In a file of objects, a format claims only its own documents.
  private var formatClaimsWholeFile: Bool { isClaimedByFormat && !input.hasObjects }
  /// Whether the file was passed on the command line, rather than found by a scan.
  private var isPassedExplicitly: Bool { input.isNamed }
  private var isMeantForHaplan: Bool { isPassedExplicitly || input.hasOurHeader }
  /// Whether the user, or a file name such as `cluster.yaml`, suggests that the file describes a cluster.
  private var expectsDescription: Bool { isMeantForHaplan || input.isNamedCluster }
  private var hasHaplanAPIVersion: Bool { HaplanFormat.hasSpec(input) }
  private var allDocuments: [DataNode] { input.documents.documents.map(\.root) }

  /// The result of the formats with a fixed schema, extended or replaced by any descriptions (free-form
  /// YAML such as `masters: 3`). Its `outcomes` say why each possible description was used or skipped.
  var result: ReadResult {
    var result = formatResult
    result.isOwnFormat = hasHaplanAPIVersion
    guard isWorthParsing else { return result }
    guard input.documents.problems.isEmpty else {
      // A format reports its own syntax errors, and those of a file passed explicitly are reported later.
      let isReportedElsewhere = isClaimedByFormat || isPassedExplicitly
      return isReportedElsewhere ? result : resultForSyntaxError
    }

    let documents = allDocuments.filter(isUnclaimed)
    guard expectsDescription || mentionsCluster(documents) else { return result }

    // A file that another tool owns, such as Helm values, is unrelated unless a description is found in it.
    let owner = owner(of: documents)
    result.outcomes = unrelatedOutcomes(for: documents, ownedBy: owner)
    guard canDescribeCluster(ownedBy: owner) else { return result }

    return addingDescriptions(in: documents, owner: owner, to: result)
  }

  /// Returns an outcome that marks another tool's file as unrelated. A description found later replaces it.
  private func unrelatedOutcomes(for documents: [DataNode], ownedBy owner: DocumentOwner?)
    -> [DocumentOutcome]
  {
    guard let owner, let first = documents.first else { return [] }
    return [DocumentOutcome(kind: .unrelated, evidence: owner.rawValue, span: first.span)]
  }

  private func canDescribeCluster(ownedBy owner: DocumentOwner?) -> Bool {
    // These list hosts or services, but never describe a cluster.
    if [.playbook, .inventory, .certificateRequest, .compose].contains(owner) { return false }
    if expectsDescription || !input.usesShortcuts { return true }

    if let owner, !DescriptionFormat.mayOverride(owner, in: input) { return false }
    return !DescriptionFormat.hasOnlyUnknownKeys(input)
  }

  private func mentionsCluster(_ documents: [DataNode]) -> Bool {
    documents.contains { DescriptionFormat.mentionsControlPlane($0) }
      || DescriptionFormat.hasMisspelledRole(input)
      || DescriptionFormat.hasNameAndRequirements(input)
  }

  /// Adds the descriptions whose claims win, and the outcomes of the others.
  private func addingDescriptions(
    in documents: [DataNode], owner: DocumentOwner?, to base: ReadResult
  ) -> ReadResult {
    var result = base
    let finder = DescriptionFinder(input, documents: documents)
    var accepted: [DescriptionReading] = []
    var outcomes: [DocumentOutcome] = []

    for siblings in finder.groups {
      guard let first = siblings.first else { continue }
      let group = readings(of: siblings)
      let groupOwner = owner ?? self.owner(of: [first.root])
      let outcome = outcome(of: group, first: first, owner: groupOwner)
      if outcome?.kind == .used {
        accepted += group
      } else if result.isOwnFormat, first.header.hasPrefix("haplan.dev/") {
        // A document with haplan's `apiVersion` must describe a cluster, so it is not just skipped.
        reportMissingControlPlane(in: first, to: &result)
        continue
      }
      if let outcome { outcomes.append(outcome) }
    }

    // If both claim the whole file, the descriptions replace the format's result only if they read more.
    if formatClaimsWholeFile {
      guard accountsForMore(accepted) else { return result }
      result = ReadResult()
    }

    if !accepted.isEmpty {
      // A file with nothing but descriptions is in haplan's own format.
      if !result.isRecognized { result.isOwnFormat = true }
      result.merge(DescriptionFormat.result(of: accepted, excess: finder.excess, in: input))
    }
    if !outcomes.isEmpty { result.outcomes = outcomes }
    return result
  }

  /// Reads sibling descriptions in full, unless none of them resembles a cluster.
  private func readings(of siblings: [Description]) -> [DescriptionReading] {
    let resemblesCluster = siblings.contains {
      $0.mayBeCluster || ($0.namesKubernetes && !input.hasObjects)
    }
    return resemblesCluster ? siblings.map { DescriptionReading($0, in: input) } : []
  }

  private func reportMissingControlPlane(in description: Description, to result: inout ReadResult) {
    result.isRecognized = true
    result.problems.report(
      "this document describes no control plane; add keys such as `controlPlane: {count: 3}` and `etcd: stacked`",
      description.root["apiVersion"]?.span ?? description.anchor)
  }

  /// Whether it is worth parsing the file for a description.
  private var isWorthParsing: Bool {
    if isClaimedByFormat, input.hasObjects, !hasFreeFormDocument { return false }

    // `mayBe` also applies the quick signature filter, which is only for scanned files.
    let isDetected =
      isPassedExplicitly
      ? DescriptionFormat.detect(input) != .none : input.mayBe(DescriptionFormat.self)
    guard isDetected, isMeantForHaplan || input.isData else { return false }
    guard formatResult.template == nil, !formatResult.exceedsLimit else { return false }

    let formatHasWon = formatClaimsWholeFile && isFormatCertain
    return !formatHasWon
  }

  /// Whether a document is not an object or, in a file of specs, has no `spec` key.
  private var hasFreeFormDocument: Bool {
    if hasHaplanAPIVersion { return input.outline.contains { !$0.has("spec") } }
    return input.outline.contains { !$0.isObject }
  }

  /// Returns whether a document may be read as a description, because no other format has taken it.
  private func isUnclaimed(_ root: DataNode) -> Bool {
    guard input.hasObjects, isClaimedByFormat || hasHaplanAPIVersion else { return true }

    if let apiVersion = root["apiVersion"] { return apiVersion.text.hasPrefix("haplan.dev/") }
    return !formatResult.parts.contains { $0.anchor.overlaps(root.span) }
  }

  /// Returns the other tool, such as Ansible or Helm, that these documents belong to.
  private func owner(of documents: [DataNode]) -> DocumentOwner? {
    guard !input.hasOurHeader else { return nil }

    let owners = documents.compactMap { DocumentOwner(of: $0) }
    let ownerByContent = owners.count == documents.count ? owners.first : nil
    guard isPassedExplicitly else { return ownerByContent ?? DocumentOwner(ofFile: input) }

    // The user chose this file, so neither its directory nor an unknown `kind` rules it out.
    return ownerByContent == .object ? nil : ownerByContent
  }

  /// The weakest claim with which a description is checked.
  private var requiredStrength: Claim.Strength {
    if isMeantForHaplan { return .plausible }
    return input.isNamedCluster && !input.hasObjects ? .plausible : .strong
  }

  /// The result for a scanned file with a syntax error. The error is reported if the file resembles a
  /// description, so that a typo does not silently hide a cluster.
  private var resultForSyntaxError: ReadResult {
    let strength = DescriptionFormat.claim(ofBroken: input)?.strength ?? .weak
    let isDescription =
      isMeantForHaplan || (strength >= requiredStrength && owner(of: allDocuments) == nil)
    guard isDescription else { return formatResult }

    var result = formatResult
    result.addSyntaxProblems(of: input, detect: .certain, documents: [])
    result.isOwnFormat = true
    return result
  }

  // MARK: Evaluating a description's claim

  /// Returns the outcome for sibling descriptions, or `nil` if they do not even resemble a cluster.
  private func outcome(of group: [DescriptionReading], first: Description, owner: DocumentOwner?)
    -> DocumentOutcome?
  {
    func decided(_ kind: DocumentOutcome.Kind, because evidence: String) -> DocumentOutcome {
      DocumentOutcome(kind: kind, evidence: evidence, span: first.root.span)
    }
    guard let claim = strongestClaim(of: group, first: first) else { return nil }

    if let owner, !overrides(owner, with: claim, of: group) {
      guard claim.strength == .certain else { return decided(.unrelated, because: owner.rawValue) }
      return decided(.notChecked(step: "pass it by name"), because: owner.rawValue)
    }

    if claim.strength < requiredStrength {
      // A file passed explicitly already has the lowest threshold, so there is no step to advise.
      if isPassedExplicitly { return decided(.unrelated, because: claim.evidence) }
      return decided(.notChecked(step: claim.step ?? stepToCheck), because: claim.evidence)
    }

    if !isMeantForHaplan, hasTemplateValues(group) {
      return decided(.notChecked(step: "render it"), because: "its values are templates")
    }
    return decided(.used, because: claim.evidence)
  }

  /// Returns the best evidence that sibling descriptions are clusters, including that of near misses.
  private func strongestClaim(of group: [DescriptionReading], first: Description) -> Claim? {
    var claims = group.compactMap(\.claim)

    // A format that found control-plane nodes has shown what the file is about.
    if formatClaimsWholeFile, formatResult.parts.contains(where: { !$0.nodes.isEmpty }),
      group.contains(where: \.hasNodes)
    {
      claims.append(Claim(.strong, "it lists machines with the control-plane role"))
    }
    // A misspelled `apiVersion`, such as `haplan/v1`, is a near miss.
    if first.header.inLowercase.hasSubstring("haplan") {
      claims.append(Claim(.weak, "its apiVersion is not \(ClusterSchema.apiVersion)"))
    }

    if claims.isEmpty, let key = DescriptionFinder.keyOfUnreadNodes(in: first.root) {
      return Claim(.weak, "`\(key)` has control-plane roles", step: "rename `\(key)` to `nodes`")
    }
    return claims.max { $0.strength < $1.strength }
  }

  /// Returns whether descriptions count even though another tool owns their document.
  private func overrides(_ owner: DocumentOwner, with claim: Claim, of group: [DescriptionReading])
    -> Bool
  {
    if owner.holdsAnsibleVariables, group.contains(where: \.listsMachinesByRole) { return true }

    return isPassedExplicitly && claim.strength == .certain
  }

  /// Returns whether a value that could not be read is a template, as in `count: "{{ masters }}"`.
  private func hasTemplateValues(_ group: [DescriptionReading]) -> Bool {
    group.flatMap(\.doubts).compactMap(\.span).contains { input.file.text($0).hasSubstring("{{") }
  }

  /// The advice for a scanned file whose claim is too weak to be checked.
  private var stepToCheck: String {
    let header = "`apiVersion: \(ClusterSchema.apiVersion)`"
    if input.hasOurHeader { return "set \(header)" }

    let canTakeHeader = allDocuments.allSatisfy {
      $0.kind == .mapping && $0["spec"] == nil && $0["apiVersion"] == nil
    }
    return canTakeHeader ? "add \(header)" : "pass it by name"
  }

  // MARK: Competing with a format

  /// Whether the file certainly belongs to the format. A list of hosts with roles is not enough, because
  /// a description can look the same.
  var isFormatCertain: Bool {
    let hasCompanionFiles = !input.readWith.isEmpty
    if input.hasObjects || hasCompanionFiles { return true }
    if input.detection(of: MachinePoolFormat.self) == .certain { return true }
    if input.detection(of: EnvoyFormat.self) == .certain { return true }

    lazy var keys = allDocuments.flatMap(\.entries)
      .flatMap { [$0] + UnreadPart.entries(below: $0.value) }.map(\.key.text)
    return formatResult.parts.contains { part in
      let statesNodes = part.nodesStatedAt != nil && !part.nodes.isEmpty
      let isPlainList =
        (part.format.has(.listsHosts) || part.format == .rke) && part.stated.installer == nil
      if part.isLive || (statesNodes && !isPlainList) { return true }

      // These keys mean something only to Talos, Ansible or RKE.
      return switch part.format {
      case .talos: allDocuments.contains { $0["machine"]?["type"] != nil }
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
    if formatResult.parts.allSatisfy(\.nodes.isEmpty) { return true }

    // Topologies and out-of-service machines were read too, even if no fact points at them.
    let otherReadSpans = found.flatMap {
      $0.cluster.description.topologies.map(\.span) + $0.cluster.uncounted.map(\.span)
    }
    let readByDescriptions = countValues(readInto: found.map(\.part), orAt: otherReadSpans)
    let readByFormat = countValues(readInto: formatResult.parts)
    if readByDescriptions == readByFormat { return found.contains(where: winsTie) }
    return readByDescriptions > readByFormat
  }

  /// Counts the values of the file that became facts of these fragments, or are at `otherSpans`.
  private func countValues(readInto parts: [ClusterFragment], orAt otherSpans: [Span] = []) -> Int {
    var machines = parts.flatMap { $0.nodes + $0.etcdHosts }.map(\.span)
    machines += parts.flatMap(\.members).map(\.span) + parts.flatMap(\.balancers).map(\.span)
    machines += parts.flatMap(\.stated.hosts).flatMap(\.addresses).map(\.span)

    // Keep only the first byte of each span. A machine's span can cover its whole entry, which would
    // count the entry's unread values too.
    let starts = (parts.flatMap(\.factSpans) + machines + otherSpans)
      .filter { $0.file == input.file.id }
      .map { Span($0.file, Int($0.start), Int($0.start) + 1) }
    return Remainder(of: allDocuments.flatMap(\.entries), used: starts).usedCount
  }

  /// Returns whether a description is preferred to a format that has read as many values.
  private func winsTie(_ reading: DescriptionReading) -> Bool {
    if reading.cluster.description.hasSpecSections { return true }
    guard formatResult.problems.isEmpty else { return false }

    // Prefer a description that has a warning for the user, which the format would not report.
    let harmlessUnreadKey = TextMark.Kind.unreadKey(nil)
    return !reading.doubts.isEmpty || reading.marks.contains { $0.kind != harmlessUnreadKey }
  }
}
