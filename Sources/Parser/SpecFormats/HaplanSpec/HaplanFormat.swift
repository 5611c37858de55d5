package import ClusterModel
package import FormatSupport
package import Syntax

/// haplan's own `Cluster` documents.
package enum HaplanFormat: Format {
  package static let signature: Signature = "haplan.dev/"
  package static let traits: [ReaderTrait] = [.readsSpecs]

  package static func detect(_ input: FormatInput) -> Detection {
    hasSpec(input) ? .certain : .none
  }

  /// Returns whether a document of the file has haplan's `apiVersion`.
  package static func hasSpec(_ input: FormatInput) -> Bool {
    input.outline.has(group: "haplan.dev/")
  }

  /// Returns whether a document is a spec or a plan request, which must follow a schema. The
  /// alternative is a description: a cluster in the user's own words, such as `masters: 3`, which
  /// may have haplan's `apiVersion` too.
  static func isSpec(_ root: DataNode) -> Bool {
    guard root["apiVersion"]?.text.hasPrefix("haplan.dev/") == true else { return false }
    if root["spec"] != nil || root["kind"]?.text == planRequest { return true }
    guard root["kind"] != nil, case .object(let spec) = ClusterSchema.spec else { return false }

    // The document has a `kind` but no `spec`. It is a faulty spec, unless it has a key that only a
    // description can have.
    let specKeys = ["apiVersion", "kind", "metadata"] + spec.keys.map(\.name)
    func isDescriptionOnly(_ key: String) -> Bool {
      guard !specKeys.contains(key), KeyTerms.isKnown(key) else { return false }
      let isTypoOfSpec = Spelling.nearest(to: key, among: ["spec"]) != nil
      return !isTypoOfSpec
    }
    return !root.entries.contains { isDescriptionOnly($0.key.text) }
  }

  /// Reads each `Cluster` document of a file, and reports its problems. The closure returns `nil` for a
  /// document of another format, and no fragment for a spec that is too faulty to evaluate.
  package static func read(_ input: FormatInput) -> ReadResult {
    ReadResult(input, detect: .certain) { root, facts in
      guard let version = root["apiVersion"], isSpec(root) else {
        return nil
      }
      guard let kind = root["kind"]?.text else {
        facts.report(
          "kind is missing; add `kind: \(ClusterSchema.kind)`, or `kind: \(planRequest)` for a plan "
            + "request", version.span)
        return []
      }
      guard kind != planRequest else { return nil }

      let problems = ShapeCheck.problems(of: root, shape: ClusterSchema.document, name: "")
      facts.add(problems)
      // Read even a document that is about to be dropped, because reading reports more problems.
      let part = ClusterSpecReader.read(root, facts)
      guard kind == ClusterSchema.kind, let spec = root["spec"], spec.kind == .mapping else {
        return []
      }

      // `sources` lists other files of the cluster. Even a faulty spec is kept then, so that those
      // files remain one cluster.
      if !part.sources.isEmpty { return [part] }
      return affectTopology(problems, spec) ? [] : [part]
    }
  }

  /// Returns whether the problems leave the topology in doubt, so that any summary could be wrong.
  private static func affectTopology(_ problems: [InputProblem], _ spec: DataNode) -> Bool {
    if problems.isEmpty { return false }

    // A problem counts if it is inside a section of machines, or at a misspelling of its key.
    let sections = ClusterSpecReader.machineKeys
    let topologySpans = spec.entries.compactMap { entry -> Span? in
      let key = entry.key.text
      if sections.contains(key) { return entry.key.span.union(entry.value.span) }
      let intendedSection =
        SpecSynonyms.match(key, among: sections) ?? Spelling.nearest(to: key, among: sections)
      return intendedSection == nil ? nil : entry.key.span
    }
    return problems.compactMap(\.span).contains { problem in
      topologySpans.contains { $0.overlaps(problem) }
    }
  }

  /// Reads a value with the shape of `loadBalancers` from another file. The nodes that it names are
  /// not checked.
  package static func balancers(
    _ node: DataNode, problems: inout [InputProblem]
  ) -> [LoadBalancerFact] {
    var reader = ClusterSpecReader(
      facts: FactReader(FormatInput(parsing: node.tree.file), isRunnable: false),
      part: ClusterFragment(format: .haplan, anchor: node.span, isWhole: false))
    reader.readBalancers(node)
    problems += reader.facts.problems
    return reader.part.balancers
  }

  /// The `kind` of a plan request, which this format skips.
  package static let planRequest = "PlanRequest"
}
