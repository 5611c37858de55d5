internal import ClusterModel
package import FormatSupport
package import Syntax

/// A cluster that is described in the user's own words, in YAML or JSON.
package enum DescriptionFormat: Format {
  private static let roles = RoleWords.words(from: .role)
  /// The words besides roles that only a description of a cluster has.
  private static let clusterWords = ["etcd", "stacked", "k3s", "rke2"]
  private static let stacked = Signature.words(["stacked"], ignoringCase: true)

  package static let signature: Signature = .any(
    "haplan", .test { $0.isNamedCluster || hasMisspelledRole($0) },
    .all("requirements", .test { hasNameAndRequirements($0) }),
    .all(
      .test { input in
        input.isData
          && (!input.hasObjects
            || input.outline.contains { DocumentOwner.mayDescribeCluster(kind: $0.kind) })
      },
      .any(
        .words(clusterWords, ignoringCase: true), RoleWords.signature(from: .role),
        .key("controller"))),
    stacked)
  package static let traits: [ReaderTrait] = [.readsSpecs]

  package static func detect(_ input: FormatInput) -> Detection {
    if input.isPage || (!input.isData && input.looksLikeScript) { return .none }
    if input.file.name.hasSubstring("tfvars") { return .none }
    // haplan's own reports, which have a `formatVersion`, list clusters too.
    return input.outline.has(key: "formatVersion") ? .none : .possible
  }

  /// A description competes with the other formats for its file, so the catalog has to decide.
  package static func read(_ input: FormatInput) -> ReadResult { input.formats.read(input) }

  /// Returns whether a key or a role is about the control plane or etcd. A scan requires this of a description.
  package static func mentionsControlPlane(_ root: DataNode) -> Bool {
    // Large files repeat their keys and values, so each is tested once.
    var tested: Set<String> = []
    func isRelevant(_ node: DataNode) -> Bool {
      guard node.kind == .scalar, node.span.range.count < 64 else { return false }
      let written = node.text
      return tested.insert(written).inserted && namesControlPlane(written)
    }

    func search(_ node: DataNode, depth: Int) -> Bool {
      guard depth < maxDepth, !node.isAlias else { return false }
      switch node.kind {
      case .scalar: return isRelevant(node)
      case .sequence: return node.children.contains { search($0, depth: depth + 1) }
      case .mapping:
        // `controller: true` gives a machine the control-plane role.
        return node["controller"]?.bool() == true
          || node.writtenEntries.contains {
            isRelevant($0.key) || search($0.value, depth: depth + 1)
          }
      }
    }
    return search(root, depth: 0)
  }

  private static func namesControlPlane(_ written: String) -> Bool {
    let text = written.inLowercase
    if clusterWords.contains(where: text.hasSubstring) { return true }

    // A sentence may contain `master` too.
    guard RoleWords.mentions(roles, in: written) else { return false }
    return !text.hasSubstring(" ") || RoleWords.roles(in: text) != nil
  }

  /// Returns whether reading a scanned file would be wasted: it is large, and none of its keys has a
  /// meaning in a description or a server list. In a small file, every key may be misspelled.
  package static func hasOnlyUnknownKeys(_ input: FormatInput) -> Bool {
    guard !isSmall(input) else { return false }
    return !hasKey(in: input) { key, isMapping in
      if KeyTerms(key)?.terms.contains(where: { $0 != .filler }) == true { return true }
      return !isMapping && ServerColumn(heading: key) != nil
    }
  }

  /// Returns whether a file that belongs to another tool, such as Helm, is worth reading as a description.
  /// Only conclusive evidence or machines listed by role override the owner, and both need one of these
  /// words or keys.
  package static func mayOverride(_ owner: DocumentOwner, in input: FormatInput) -> Bool {
    if input.matches(stacked) || input.contains(oneOf: "haplan", "etcd-servers") { return true }

    return hasKey(in: input) { key, _ in
      if owner.holdsAnsibleVariables, key == "nodes" || key == "masters" { return true }

      // The sections of a spec may be misspelled.
      let letters = key.inLowercase.filter { $0 != "_" && $0 != "-" }
      return Spelling.isWithin(2, letters, "controlplane") || Spelling.isWithin(1, letters, "etcd")
    }
  }

  /// Returns whether any key passes a test, which is also told whether the value is a mapping. Large files repeat
  /// their keys, so each is tested once.
  private static func hasKey(in input: FormatInput, where test: (String, Bool) -> Bool) -> Bool {
    var tested: [Bool: Set<String>] = [:]
    func passes(_ key: String, isMapping: Bool) -> Bool {
      let isNew = tested[isMapping, default: []].insert(key).inserted
      return isNew && test(key, isMapping)
    }

    func search(_ node: DataNode, depth: Int) -> Bool {
      guard depth < maxDepth, !node.isAlias else { return false }
      return node.children.contains { search($0, depth: depth + 1) }
        || node.writtenEntries.contains { key, value in
          passes(key.text, isMapping: value.kind == .mapping) || search(value, depth: depth + 1)
        }
    }
    return input.documents.documents.contains { search($0.root, depth: 0) }
  }

  /// Returns whether a file has at most 4 KiB of content, not counting whitespace and comments.
  private static func isSmall(_ input: FormatInput) -> Bool {
    let limit = 4096
    if input.file.bytes.count < limit { return true }

    // The text of each comment has already been replaced with spaces, which leaves only its `#`.
    var count = 0
    let excess = input.file.bytes.firstOffset(in: input.file.bytes.indices) { byte in
      if !byte.isWhitespace, byte != UInt8(ascii: "#") { count += 1 }
      return count > limit
    }
    return excess == nil
  }

  /// Returns whether a small file has a top-level key such as `mastrs` or `contolPlane`. The signature's
  /// search for exact words would miss that file.
  package static func hasMisspelledRole(_ input: FormatInput) -> Bool {
    guard input.isData, !input.contains("apiVersion") else { return false }
    guard input.outline.contains(where: \.hasKeys), isSmall(input) else { return false }

    return input.outline.documents.contains { $0.keys.contains(where: resemblesKeyOfNodes) }
  }

  private static func resemblesKeyOfNodes(_ key: String) -> Bool {
    if KeyTerms.correctedControlPlaneKey(key) != nil { return true }
    return KeyTerms.words(of: key).contains { word in
      ["master", "masters"].contains { Spelling.isWithin(1, word.inLowercase, $0) }
    }
  }

  /// Returns whether a file may be a spec although it mentions no control plane.
  package static func hasNameAndRequirements(_ input: FormatInput) -> Bool {
    input.isData && input.outline.contains { $0.has("name") && $0.has("requirements") }
  }

  /// No description has all of its statements further down than this.
  private static let maxDepth = 9

  /// Returns how likely a file with a syntax error is to describe a cluster, from the keys on its lines.
  /// The strength decides whether haplan reports the error, or skips the file as another tool's.
  package static func claim(ofBroken input: FormatInput) -> Claim? {
    let scan = WordScan(in: input.file)
    guard scan.describesControlPlane else { return nil }

    let evidence = "it has keys for a control plane, and a syntax error"
    if scan.mentionsStackedEtcd || resemblesHaplanSpec(input) { return Claim(.strong, evidence) }

    let topLevelKeys = input.outline.documents.flatMap(\.keys)
    if topLevelKeys.contains(where: RoleWords.namesOtherProduct) { return Claim(.weak, evidence) }
    return Claim(scan.hasEtcdKey || scan.hasLeaderElectionKey ? .strong : .plausible, evidence)
  }

  /// Returns whether a document has only a spec's top-level keys, and the file has a key for its nodes.
  private static func resemblesHaplanSpec(_ input: FormatInput) -> Bool {
    let specKeys = ClusterSchema.body.objectShape?.names ?? []
    let hasSpecKeys = input.outline.contains {
      $0.has("name") && $0.has("controlPlane") && $0.keys.allSatisfy(specKeys.contains)
    }
    return hasSpecKeys && input.contains(oneOf: "count:", "zones:", "nodes:")
  }

  /// Returns the facts and the problems of the descriptions that are used.
  package static func result(of found: [DescriptionReading], excess: Span?, in input: FormatInput)
    -> ReadResult
  {
    if let excess {
      return ReadResult(
        exceeding: InputProblem(
          "the number of clusters exceeds the limit of \(DescriptionFinder.maxClusters) in one description; split the file",
          excess))
    }
    var result = ReadResult()
    result.isRecognized = true
    result.parts = found.filter(\.doubts.isEmpty).map { reading in
      var part = reading.part
      part.stated.marks += reading.marks
      return part
    }
    result.problems = found.flatMap { $0.doubts + $0.otherProblems }.uniqued
    result.readTypedAddresses(of: input.file)
    result.problems += result.invalidAddresses(in: input.file.id)
    return result
  }
}

/// The known words at the start of a file that cannot be parsed.
private struct WordScan {
  /// The terms of every word that starts a line or precedes a colon.
  private var keys = KeyTerms()
  /// Whether a key or a value has `stacked`, a term that is specific to Kubernetes.
  private(set) var mentionsStackedEtcd = false

  init(in file: SourceFile) {
    for line in file.lines.prefix(1000) {
      let text = file.bytes[line].prefix(1000)
      for word in text.split(whereSeparator: { !$0.isNamePart && $0 != UInt8(ascii: "-") }) {
        let name = String(decoding: word, as: UTF8.self)
        mentionsStackedEtcd = mentionsStackedEtcd || name.inLowercase.hasSubstring("stacked")

        let startsLine = word.startIndex == line.lowerBound
        let precedesColon = text[word.endIndex...].first { !$0.isQuote } == UInt8(ascii: ":")
        if startsLine || precedesColon, let terms = KeyTerms(name) { keys = keys + terms }
      }
    }
  }

  var hasEtcdKey: Bool { keys.has(.subject(.component(.etcd))) }
  var hasLeaderElectionKey: Bool { keys.has(.election) || keys.has(.timing(.renewDeadline)) }

  /// Whether there is a key such as `masters`, or one such as `nodes` beside the etcd of a cluster.
  var describesControlPlane: Bool {
    if keys.has(.subject(.controlPlane)) { return true }

    let hasStackedTopology = mentionsStackedEtcd && (hasEtcdKey || keys.has(.layout))
    let hasKubernetesEtcd = keys.has(.kubernetes) && hasEtcdKey
    return keys.has(.machines) && (hasStackedTopology || hasKubernetesEtcd)
  }
}
