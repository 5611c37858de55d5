internal import Rules
package import Syntax

/// The schema of `.haplan.yaml`.
package enum ConfigurationShape {
  private static let names = Shape.list(of: .text(example: "etcd-two-members"))

  /// The shape of the whole file.
  package static let document = Shape.object(
    "haplan settings for the inputs in this file's directory and its subdirectories.",
    [
      .init("select", names, "Run only these rules or categories."),
      .init("ignore", names, "Skip these rules or categories."),
      .init(
        "severity",
        .map(of: .choice(Severity.allCases.map(\.rawValue)), keys: "rule or category"),
        "Severity overrides, by rule or category.", example: "{lb-single-instance: error}"),
      .init(
        "per-file-ignores", .map(of: names, keys: ".gitignore pattern"),
        "Rules or categories to skip in files that match a pattern.", example: "{lab/: [quorum]}"),
      .init(
        "exclude", .list(of: .text(example: "lab/")),
        "Paths to skip when scanning a directory, as .gitignore patterns."),
      .init(
        "fail-on", .choice(Severity.allCases.map(\.rawValue) + ["never"]),
        "Make `check` exit 1 on findings of this severity or higher (default: error).",
        example: "warning"),
      .init(
        "baseline", .text(example: "haplan-baseline.json"),
        "Baseline file, relative to this directory. Create it with `check --write-baseline`."),
      .init(
        "domains", .map(of: .text(example: "example.org/host"), keys: "failure-domain type"),
        "The node label or inventory variable that gives each further type of failure domain.",
        example: "{hypervisor: example.org/host}"),
    ] + Policy.keys + [
      .init(
        "overrides", .list(of: override),
        "Profiles and requirements for some clusters. Every entry that matches applies."),
      .init(
        "clusters", .nullable(.list(of: ClusterEntry.shape)),
        "Clusters and their files, in place of automatic detection. `haplan init` writes a draft."),
    ])

  private static let override = Shape.object(
    "A policy for the clusters that have a file in one of the paths.",
    [
      .init(
        "paths", .list(of: .text(example: "prod/")), isRequired: true,
        "Files or directories, as .gitignore patterns.")
    ] + Policy.keys)
}
