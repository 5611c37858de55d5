internal import ClusterModel
internal import ClusterStateFormats
internal import Rules
internal import SpecFormats
internal import Syntax

/// The pages that `explain` prints.
package enum Explanation {
  /// The names of all rules, topics, manual pages and spec sections.
  package static var names: [String] {
    Catalog.rules.map { $0.about.name } + Topics.all.map(\.name) + Manual.names + [
      "ssh", inputProblem.name, marks.name, accept.name,
    ] + ManagingTool.documented.map(\.page)
      + specKeys.sections.map { Reference.dottedPath($0.path) }.filter { !$0.isEmpty }.uniqued
  }

  /// The list of topics that `explain` prints without a name.
  package static var index: String {
    let rows =
      (Topics.all + [inputProblem, marks, accept]).map { ($0.name, $0.title) } + [
        ("options", "options that most commands share"), ("spec", "the keys of a cluster spec"),
        ("plan-request", "the keys of a plan request"),
        ("configuration", ".haplan.yaml, suppressions and baselines"),
        ("output", "exit status, JSON reports and stable interfaces"),
        ("ssh", "the script that --ssh runs"),
      ]
    let lines = rows.map { "  \($0)\(String(repeating: " ", count: max(1, 16 - $0.count)))\($1)" }
    return """
      TOPICS
      \(lines.joined(separator: "\n"))

      Run `haplan explain NAME` with a topic, a spec key such as spec.etcd, or a rule
      that `haplan rules` lists.

      """
  }

  /// The page for the one name in an error that is not a rule.
  private static let inputProblem = Topics(
    name: "input-problem", title: "a file that cannot be read",
    text: """
      A file has a syntax error, or a key or value that its own program would reject.
      haplan cannot trust the facts in that file, so the run exits with status 2.

      Fix the line that the error points to. This is not a rule, so it cannot be
      suppressed, ignored or given another severity. If the file is not control-plane
      config, list it under `exclude` in .haplan.yaml. `haplan inputs` shows how each
      file was read.
      """)

  private static let marks = Topics(
    name: "marks", title: "x and ? in front of a cluster",
    text: """
      x   The control plane is down, or has a single point of failure.
      ?   The input lacks a fact that could change the verdict. The lines below the
          headline name the fact, and `Next` shows how to provide it.

      A cluster without a mark survives the failures that its headline names.

      Findings decide the exit status, and marks do not. If a run passes with an `x`,
      its last line gives the reason: the cluster is a lab, its risk is accepted, or
      the verdict rests on a guess.
      """)

  private static let accept = Topics(
    name: "accept", title: "accepting a risk",
    text: """
      To accept a finding, add a comment on its line or the line above:

        # haplan: ignore[etcd-two-members] third node on order until=2099-03-31

      `haplan check --add-ignore --reason 'YOUR REASON' .` writes one for every finding.
      The summary and `table` show the reason. After the optional `until=` date, the
      finding is reported again.

      If `diff` fails without a finding, add `# haplan: ignore[regression] REASON` to the
      changed file. `haplan explain configuration` also covers baselines and `ignore`.
      """)

  private static var specKeys: Reference {
    Reference(ClusterSchema.document, repeatsSharedMappings: true)
  }

  /// The other names that users try for a page, separated by spaces.
  private static let aliases = [
    "timings": """
    failover failover-time fail-over takeover lease leases lease-duration lease-timings renew-deadline \
    retry-period leader-election leader-elect leader election election-timeout heartbeat-interval timeouts \
    leader-elect-lease-duration leader-elect-renew-deadline leader-elect-retry-period
    """,
    "topologies":
      "topology stacked external stacked-vs-external stacked-etcd external-etcd compare comparison",
    "quorum":
      "etcd-quorum majority raft members etcd-members fault-tolerance tolerance split-brain",
    "domains": """
    zone zones rack racks region regions site sites datacenter datacenters failure-domain failure-domains \
    availability-zones az two-zones two-sites two-datacenters two-data-centers witness tie-breaker
    """,
    "survive": "requirement requirements", "marks": "x ? mark", "profiles": "lab labs profile",
    "recovery": "recover repair restore disaster-recovery quorum-loss lost-quorum",
    "configuration":
      "config suppress suppression suppressions baseline baselines ignore .haplan.yaml",
    "accept": "accepted add-ignore",
    "output": "exit-status exit-code exit-codes json",
    "etcd-servers-incomplete": "etcd-servers etcd-endpoints",
    "lb-single-instance": "load-balancer load-balancers loadbalancer lb",
    "single-point-of-failure": "spof",
  ]

  /// Returns the name of the page that a word such as `failover` or `leader election` stands for, if it has one.
  package static func pageName(forAlias alias: String) -> String? {
    let word = alias.inLowercase.split(whereSeparator: "-_ ".contains).joined(separator: "-")
    if word != alias, names.contains(word) { return word }
    return aliases.first { $0.value.split(separator: " ").contains(word[...]) }?.key
  }

  /// Returns the page with this name as text, or `nil` if there is none.
  package static func text(of name: String) -> String? {
    let topics =
      Topics.all + [inputProblem, marks, accept, Topics.recovery(named: name)].compactMap(\.self)
    if let topic = topics.first(where: {
      $0.name == name || $0.name == name + "s"
    }) {
      return "\(topic.name): \(topic.title)\n\n\(topic.text)\n"
    }
    if name == "ssh" { return HostScript.text }
    if Manual.names.contains(name) { return Manual.markdown(of: name).map(TerminalPage.text) }
    return Catalog.rule(named: name).map { page($0.about) } ?? specKeys.text(of: name)
  }

  private static func page(_ about: RuleMetadata) -> String {
    var blocks = [
      "\(about.name) (\(about.category.rawValue))",
      wrap(about.summary), "Why\n" + indent(wrap(about.rationale, width: 76)),
      "What to do\n" + indent(wrap(about.remedy, width: 76)),
      "Severity (lab, standard, prod)\n" + about.grades.map(severity).joined(separator: "\n"),
    ]
    if let bad = about.examples.first(where: { $0.verdict == .bad }) {
      for (name, text) in bad.beside.sorted(by: { $0.key < $1.key }) {
        blocks.append("Related file (\(name))\n" + indent(removingMarkers(text), by: 4))
      }
      blocks.append(
        "Example with a finding (\(bad.fileName))\n" + indent(removingMarkers(bad.text), by: 4))
      if let fixed = bad.fixed {
        blocks.append("After the fix\n" + indent(removingMarkers(fixed), by: 4))
      }
    }
    let fixed = about.examples.first { $0.verdict == .bad }?.fixed
    if let good = about.examples.first(where: { $0.verdict == .good }), good.text != fixed {
      blocks.append("Example without a finding\n" + indent(removingMarkers(good.text), by: 4))
    }
    if !about.supersedes.isEmpty {
      blocks.append(
        "Supersedes these rules when they report the same fault\n"
          + indent(wrap(about.supersedes.joined(separator: ", "), width: 76)))
    }
    blocks.append("Sources\n" + about.sources.map(TerminalPage.item).joined(separator: "\n"))
    return blocks.joined(separator: "\n\n") + "\n"
  }

  private static func severity(_ grade: Grade) -> String {
    let levels = [grade.lab, grade.standard, grade.prod].map { $0?.rawValue ?? "off" }
    let when = grade.when.isEmpty ? "" : " (\(grade.when))"
    return indent(wrap(levels.joined(separator: ", ") + when, width: 76))
  }

  /// Returns an example without the markers around its findings.
  static func removingMarkers(_ text: String) -> String {
    var text = text
    text.removeAll { $0 == "⟦" || $0 == "⟧" }
    while text.hasSuffix("\n") { text.removeLast() }
    return text
  }

  static func indent(_ text: String, by count: Int = 2) -> String {
    text.split(separator: "\n", omittingEmptySubsequences: false).map { line in
      line.isEmpty ? "" : String(repeating: " ", count: count) + line
    }.joined(separator: "\n")
  }

  /// Wraps text at word boundaries.
  static func wrap(_ text: String, width: Int = 78) -> String {
    var lines: [String] = []
    var line = ""
    for word in Words.keepingUnits(text.split { $0 == " " || $0 == "\n" }) {
      if !line.isEmpty, line.count + 1 + word.count > width {
        lines.append(line)
        line = ""
      }
      line += (line.isEmpty ? "" : " ") + word
    }
    return (lines + [line]).joined(separator: "\n")
  }
}
