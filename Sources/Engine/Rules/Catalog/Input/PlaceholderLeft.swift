import ClusterModel
import Syntax

struct PlaceholderLeft: Rule {
  private static let runnableFileGrade = Grade.warning.only(
    "in a unit or manifest named on the command line")
  private static let madeUpGrade = Grade.mistake.only("if a fix made up the value")

  static let about = RuleMetadata(
    name: "placeholder-left", category: .input,
    grades: [Grade(lab: .note, standard: .note, prod: .warning), runnableFileGrade, madeUpGrade],
    summary: "A placeholder has not been replaced with a real value.",
    rationale: """
      A value such as $(ADDRESS), <address> or an IP address reserved for documentation does not \
      describe a real cluster. Checks that need the missing value are skipped, and a unit or \
      manifest fails if it is deployed with the placeholder. Values that no check needs, such as a \
      cluster's name or an OIDC client ID, are not reported. A host, a zone or an address that \
      `improve` made up is a placeholder for as long as its `# replace:` comment names it. A placement \
      that it guessed is reported until you delete its `# confirm:` comment.
      """,
    remedy: "Replace the placeholder, or render the template and check the result.",
    sources: ["RFC 5737 and RFC 3849: addresses for documentation"],
    examples: [
      .bad(
        ExampleText.apiServer(
          "etcd-servers: \"⟦https://$(ETCD_1):2379,https://$(ETCD_2):2379⟧\"")),
      .bad(
        ExampleCluster.spec(
          "controlPlane:", "  nodes:", "    - {name: m1, address: ⟦192.0.2.1⟧}",
          "    - {name: m2, address: 192.0.2.2}", "    - {name: m3, address: 192.0.2.3}",
          "etcd: stacked")),
      .bad(
        ExampleCluster.spec(
          "controlPlane:", "  zones:", "    east: 1", "    west: 1",
          "    ⟦zone-3⟧: 1  # replace: zone-3 with a real zone", "etcd: stacked")),
      .bad(
        ExampleKeepalived.instance("virtual_router_id 51", "state ⟦<--STATE-->⟧"),
        file: "keepalived.conf"),
      .good(
        ExampleKeepalived.instance("virtual_router_id 51", "interface $IF").replacing(
          "vrrp_script", with: "$IF=eth0\nvrrp_script"), file: "keepalived.conf"),
      .good(
        "#!/bin/sh\nADDRESS=$(hostname -i)\nkubeadm init --apiserver-advertise-address=$ADDRESS\n",
        file: "up.sh"),
      .good(
        ExampleText.apiServer(
          "etcd-servers: \"https://10.0.0.1:2379,https://10.0.0.2:2379\"")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    let madeUp = view.marks.filter { $0.madeUpValue != nil }
    let others = view.marks.filter { mark in
      mark.kind == .placeholder && !isExpectedVariable(mark, in: view)
        && !madeUp.contains { $0.span.overlaps(mark.span) }
    }
    return [violation(ofMadeUp: madeUp)].compactMap(\.self) + violations(of: others, in: view)
  }

  private func violation(ofMadeUp marks: [TextMark]) -> Violation? {
    // The message names the placeholders, so it points at one of them rather than at a guess.
    guard let first = marks.first(where: { $0.madeUpValue?.placedMachines == nil }) ?? marks.first
    else { return nil }
    let values = marks.compactMap(\.madeUpValue).uniqued
    let names = values.filter { $0.placedMachines == nil }.map(\.text).uniqued
    let fault =
      switch names.count {
      case 0: "a fix guessed \(Words.listed(values.map(\.note)))"
      case 1: "\(Words.few(names)) is a placeholder from a fix"
      default: "\(Words.few(names)) are placeholders from a fix"
      }
    var violation = Violation(
      "\(fault), so the verdict may not hold for the real cluster", at: first.span)
    func noun(_ mark: TextMark) -> String {
      mark.madeUpValue?.placedMachines == nil ? "placeholder" : "guess"
    }
    violation.label = noun(first)
    violation.related = marks.filter { $0.span != first.span }.map {
      .init(noun($0) == noun(first) ? "another \(noun($0))" : noun($0), at: $0.span)
    }
    let cleanup =
      if values.contains(where: { $0.placedMachines != nil }) {
        ", then delete the \(Words.noun("comment", for: marks.count))"
      } else if names.allSatisfy({ $0.hasPrefix(MadeUpValue.prefix) }) {
        ""
      } else {
        "; if a value is already right, delete its `# replace:` comment"
      }
    violation.help = MadeUpValue.instruction(for: values) { Words.few($0) } + cleanup
    violation.grade = Self.madeUpGrade
    return violation
  }

  private func violations(of placeholders: [TextMark], in view: ClusterView) -> [Violation] {
    var marks = placeholders
    if marks.isEmpty { return [] }
    let unneeded = Dictionary(grouping: unneededValues(in: view.cluster), by: \.file)
    marks.removeAll { mark in
      unneeded[mark.span.file]?.contains { $0.range.overlaps(mark.span.range) } == true
    }
    return Dictionary(grouping: marks, by: \.span.file).values.compactMap { marks in
      guard let first = marks.first else { return nil }
      let others = Set(marks.map(\.span)).count - 1
      let more = others == 0 ? "" : " (and \(others) more)"
      // A documentation address is a real value, so other rules still check it.
      let isDocumentationAddress = marks.allSatisfy { Self.isDocumentationAddress($0.text) }
      let isGenerated = marks.contains { MarkedPlaceholder.values.contains($0.text) }
      var violation = Violation(
        isDocumentationAddress
          ? "this address\(more) is reserved for documentation and looks like a placeholder"
          : "unresolved placeholder\(more), so checks that need the real value are skipped",
        at: first.span)
      if isGenerated {
        violation = Violation("this placeholder\(more) has not been replaced", at: first.span)
      }
      violation.label = "placeholder"
      violation.related = marks.map(\.span).uniqued.dropFirst().map {
        .init("another placeholder", at: $0)
      }
      violation.groupMessage = "placeholders have not been replaced with real values"
      violation.help =
        isDocumentationAddress || isGenerated
        ? "set the real value, and delete any `# replace:` comment"
        : "replace the placeholder, or render the template first"
      violation.grade =
        first.isInUnitOrManifest && view.namedFiles.contains(first.span.file)
        ? Self.runnableFileGrade : nil
      return violation
    }
  }

  /// The starts of the names of the Kubernetes flags that rules or the model read as text.
  private static let neededFlags = [
    "etcd-", "advertise-address", "bind-address", "leader-elect", "master", "kubeconfig", "config",
    "encryption-provider-config", "service-account-",
  ]

  /// Returns the unknown values of the flags that no check reads, such as `--oidc-client-id`.
  private func unneededValues(in cluster: Cluster) -> [Span] {
    cluster.flagSets.filter { $0.component != .etcd }.flatMap { set in
      set.flags.filter { flag in
        flag.text == nil && flag.valueSpan != set.anchor
          && FlagKind.of(flag.name, set.component) == nil
          && !Self.neededFlags.contains(where: flag.name.hasPrefix)
      }.map(\.valueSpan)
    }
  }

  /// Returns whether the placeholder is expected: a shell variable in a script or documentation
  /// page, or any placeholder in a page that was found by scanning.
  private func isExpectedVariable(_ mark: TextMark, in view: ClusterView) -> Bool {
    guard let file = view.file(mark.span.file) else { return false }
    let isPage = PathName.isPage(file.name)
    if isPage, !view.namedFiles.contains(file.id) { return true }
    // In documentation, `$(ADDRESS)` belongs to a unit or manifest, which no shell expands.
    guard
      isPage
        ? !mark.text.hasSubstring("$(")
        : file.name.hasSuffix(".sh") || file.bytes.starts(with: "#!".utf8)
    else { return false }
    let found = Placeholder.find(in: mark.text)
    return !found.isEmpty && found.allSatisfy { $0.kind == .variable }
  }

  /// Returns whether all placeholders in `text` are documentation addresses. Marked text with no
  /// generic placeholder has a format-specific one.
  private static func isDocumentationAddress(_ text: String) -> Bool {
    let found = Placeholder.find(in: text)
    return !found.isEmpty && found.allSatisfy { !$0.kind.hidesValue }
  }
}
