internal import OutputSupport
internal import Rules

/// The generated pages of the manual, as Markdown.
package enum Manual {
  /// The names of the pages other than the rule pages.
  package static let names = ["cluster-spec", "plan-request", "configuration", "output", "topics"]

  /// The topics that the page of topics leaves out, because a guide covers them.
  private static let topicsWithGuides = ["descriptions", "recovery", "topologies"]

  /// Returns the page or rule page with this name, or `nil` if there is none.
  package static func markdown(of name: String) -> String? {
    let lines: [String]
    switch name {
    case "cluster-spec": lines = clusterSpec
    case "plan-request": lines = planRequest
    case "configuration": lines = configuration
    case "output": lines = output
    case "topics": lines = topics
    default:
      if let topic = Topics.all.first(where: { $0.name == name }) {
        lines = ["# \(topic.name): \(topic.title)", ""] + code("text", topic.text)
        break
      }
      guard let about = Catalog.rule(named: name)?.about else { return nil }
      lines = RulePage(about: about).markdown
    }
    return lines.joined(separator: "\n") + "\n"
  }

  private static func schema(_ name: String) -> [String] {
    let spec = name == "cluster" ? nil : Schemas.shape(of: "cluster").map { Reference($0) }
    let shared =
      spec == nil
      ? ""
      : " If a mapping such as `requirements` has no section of its own below, it takes the same keys "
        + "as in a [spec](cluster-spec.md)."
    return ["", "The values are examples, not defaults." + shared]
      + (Schemas.shape(of: name).map { Reference($0, besides: spec).markdown } ?? [])
  }

  /// Returns the lines of a fenced code block.
  static func code(_ language: String, _ text: String) -> [String] {
    var lines = text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
    while lines.last?.isEmpty == true { lines.removeLast() }
    return ["```\(language)"] + lines + ["```"]
  }

  /// Wraps a paragraph to the width of the generated pages.
  static func wrapped(_ text: String) -> String { Explanation.wrap(text, width: 100) }

  // MARK: Input documents

  private static var clusterSpec: [String] {
    let forms = SpecExamples.all.flatMap { form in
      ["", "### \(form.title)", ""] + code("yaml", form.document) + ["", wrapped(form.text)]
    }
    return [
      "# The cluster spec", "",
      wrapped(
        """
        A spec describes one control plane. Write it by hand, start from `haplan init`, or generate \
        it from existing config with `haplan convert`. `haplan explain spec.etcd` documents a key in \
        the terminal. `haplan init` also writes a [strict schema for your editor](installation.md#schema-only). \
        The published [JSON Schema](../schemas/cluster.schema.json) catches typos only in a spec that has \
        the header. Keys that start with `x-` are ignored.
        """), "",
      wrapped(
        """
        The header (`apiVersion`, `kind`, `metadata` and `spec`) is optional. Without it, put `name` \
        and the keys of `spec` at the top level, including `controlPlane`, `etcd` or `sources`. A valid \
        key means the same either way. With the header, `apiVersion`, `kind` and `spec` are required, \
        and an unknown key is an error. Without it, haplan \
        corrects likely typos and reads the remaining keys as a \
        [description](descriptions.md), which is a cluster in your own words.
        """), "", "## Examples",
    ] + forms + [
      "", "### Existing config files", "",
    ] + code("yaml", SpecExamples.sources) + [
      "",
      wrapped(
        """
        If a config file and the spec disagree, the config file takes precedence and \
        `conflicting-facts` reports both locations.
        """), "", "## Reference",
    ] + schema("cluster")
  }

  private static var planRequest: [String] {
    [
      "# Plan requests", "",
      wrapped(
        """
        A plan request lists the requirements and limits for which `haplan plan FILE` finds the \
        cheapest control plane. Simple requests need no file: `haplan plan --zones a,b,c --survive \
        '1 zone'`. Costs are in any unit you choose; by default, each machine costs 1. See \
        [Planning](planning.md).
        """), "",
    ]
      + code(
        "yaml",
        """
        apiVersion: haplan.dev/v1alpha1
        kind: PlanRequest
        metadata: {name: eu}
        spec:
          zones: [{name: a, capacity: 5}, b, {name: c, role: witness}]
          survive: [1 zone, 1 load-balancer]
          costs: {node: 10, load-balancer: 3}
        """) + ["", "## Reference"] + schema("plan-request")
  }

  private static var configuration: [String] {
    [
      "# Configuration", "",
      wrapped(
        """
        For each input, haplan uses the nearest `.haplan.yaml` (or `.haplan.yml`) between the input's \
        directory and the repository root. Command-line options take precedence. Each cluster follows \
        its own `fail-on`, or else that of the scanned directory. The baselines \
        of all paths apply. `haplan config show PATH` prints the \
        settings that apply to a file. The guides show how to \
        [set a policy](ci.md#set-a-policy-for-many-clusters) and \
        [declare clusters](clusters.md#declare-clusters).
        """), "",
    ]
      + code(
        "yaml",
        """
        ignore: [etcd-timing]
        severity: {lb-single-instance: error}
        per-file-ignores:
          lab/: [quorum, failure-domain]
        exclude: [vendor/]
        fail-on: warning
        baseline: haplan-baseline.json
        """) + ["", "## Reference"] + schema("config") + suppressionsAndEnvironment
  }

  /// The sections of the configuration page that follow the reference.
  private static var suppressionsAndEnvironment: [String] {
    [
      "", "## Suppressing a finding", "",
      wrapped(
        """
        Add a comment on the finding's line or the line above, in any format that supports \
        comments. Above a string of several lines, it covers the whole string. \
        `until=` sets an optional expiry date. A comment that no longer suppresses \
        anything is itself reported. `haplan check --add-ignore --reason 'lab'` adds a comment for \
        every current finding. For a CSV file or a Markdown table, use a baseline.
        """), "",
      wrapped(
        """
        A subject in parentheses limits the comment to one risk, and `--add-ignore` writes it for \
        you: a failure domain (`site oslo`, or `site` for any site), a requirement (`1 zone`), a flag, \
        or the machines that a list lacks. If the file names its clusters, it adds `cluster=NAME`. \
        Without a subject, the comment hides every finding of the rule in its scope.
        """), "",
    ]
      + code(
        "yaml",
        """
        # haplan: ignore[etcd-even-member-count] fifth node is on order until=2099-03-31
        # haplan: ignore[two-zone-control-plane(site oslo)] two sites for now
        # haplan: ignore-file[lb-single-instance] the lab has only one load balancer
        """) + [
        "",
        wrapped(
          """
          Kubernetes objects can use the annotation `haplan.dev/ignore.RULE: reason` instead.
          """), "", "## Baselines", "",
        wrapped(
          """
          `haplan check --write-baseline haplan-baseline.json .` records all current findings. Set \
          `baseline` in `.haplan.yaml` to report only new ones. Owners and expiry dates that you add \
          to the file are preserved. Its paths are relative to the Git repository, or else to the \
          current directory.
          """), "",
        wrapped(
          """
          Writing the baseline again removes the entries of fixed findings and deleted files. Entries \
          that the run did not check stay: if you pass only `prod/`, those of `staging/` are unchanged, \
          and so are those of a rule that `--select` turns off. If an input has a problem, nothing is \
          written.
          """), "", "## Environment variables", "",
        "| variable | description |", "|---|---|",
        "| `HAPLAN_CONFIG` | Configuration file to use instead of the nearest one. |",
        "| `HAPLAN_PROFILE` | Strictness [profile](topics.md#profiles): auto, lab, standard or prod. |",
        "| `HAPLAN_SETTLE_SECONDS` | Minimum duration of `can-drain`'s lease check (default: 10). |",
        "| `NO_COLOR`, `FORCE_COLOR` | Disable or force colored output. |",
        "| `COLUMNS` | Width of text output. Without it or a terminal, notices and the last line of `check` are not wrapped. |",
      ]
  }

  // MARK: Output

  private static var output: [String] {
    [
      "# Output and stability", "",
      wrapped(
        """
        Results go to standard output, and everything else to standard error. The same input always \
        produces the same bytes, regardless of path order or CPU count.
        """), "", "## Exit status", "",
      "0 means success. 2 means that the command could not run, or that an input has a problem.",
      "1 depends on the command:",
      "", "| command | exits 1 if |", "|---|---|",
      "| `check` | A finding is at or above `--fail-on`. |",
      "| `check --diff`, `improve --diff` | The patch is not empty, or `improve` cancels an edit. |",
      "| `diff` | There is a [regression](ci.md#catch-regressions). |",
      "| `table --check` | The table is out of date. |",
      "| `plan`, `improve`, `migrate` | The requirements cannot be met. |",
      "| `improve --write` | The edited files do not meet the requirements, or an edit is canceled. A warning that has no fix does not count. |",
      "| `status` | A service is down, something is down and no other failure is tolerated, a "
        + "certificate has expired, or etcd has used 95% of its quota. |",
      "| `can-drain` | The answer is no. If haplan cannot tell, it exits 2. |", "",
      wrapped(
        """
        A file named on the command line has a problem if it is unreadable, malformed or an \
        unrendered template. In a directory scan, a malformed file is a problem only if it is clearly \
        control-plane config. The remaining inputs are still checked.
        """), "", "## JSON", "",
      wrapped(
        """
        The JSON output is haplan's API; there is no Swift library product. It has `formatVersion` \
        "1". Lines and columns start at 1, columns count Unicode scalars, and offsets count bytes \
        from 0. Each report has a [JSON Schema](../schemas), which `haplan schema` lists and prints.
        """), "", stability,
    ]
  }

  private static let stability = """
    ## Stable interfaces

    - What this manual shows keeps working, unless the changelog gives an upgrade step. Ignore JSON keys that you do not recognize.
    - Stored files always open: specs, plan requests, `.haplan.yaml`, suppression comments, baselines, reports and tables.

    A [description](descriptions.md) is not stable, because a release may understand more of it. Neither
    are layouts and sentences, including `message` and `verdict` in JSON. Rewording does not invalidate a
    baseline or change a fingerprint in a SARIF or GitLab report.

    A release can correct a wrong result, read more files, or add a rule, and so find a new
    [error](ci.md#decide-what-fails-the-build). Pin the haplan version in CI.
    """

  private static var topics: [String] {
    [
      "# Topics", "",
      wrapped(
        """
        `haplan explain TOPIC` prints each of these in the terminal, as well as \
        short versions of [descriptions](descriptions.md) and [recovery](recovery.md).
        """),
    ]
      + Topics.all.filter { !topicsWithGuides.contains($0.name) }.flatMap { topic in
        ["", "## \(topic.name)", ""] + code("text", topic.text)
      }
  }
}
