import ArgumentParser
import CheckPipeline
import ProjectConfig
import Syntax
import SystemCalls
import UserManual

extension InitTemplate: ExpressibleByArgument {}

struct Init: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "init",
    abstract: "Create a starter cluster spec, .haplan.yaml or CI config.",
    discussion: """
      EXAMPLES
        haplan init                    cluster.yaml and its schema for editors
        haplan init --clusters         only .haplan.yaml, with the clusters that were found
        haplan init --ci pre-commit    .pre-commit-config.yaml
        haplan init --ci github --print
        haplan init --ci gitlab --from https://git.example.com/tools/haplan.git

      If the current directory already has config for one cluster, the spec lists those files as \
      its sources. If it has any control-plane config or an Ansible inventory, .haplan.yaml lists the \
      clusters and marks each guess. Beside an existing cluster.yaml, it writes only the schema. \
      Existing files are never overwritten.
      """)

  @Option(help: "Create the config for this CI system instead of a spec.")
  var ci: InitTemplate?

  @ArgumentParser.Flag(help: "Create only the `clusters` section of .haplan.yaml.")
  var clusters = false

  @ArgumentParser.Flag(help: "Print the file instead of writing it.")
  var print = false

  @Option(
    help: ArgumentHelp(
      "Git URL that the CI job builds haplan from (URL.git or URL#COMMIT), or URL of a directory with release files.",
      valueName: "url"))
  var from: String?

  func validate() throws {
    if clusters, ci != nil { throw ValidationError("--clusters cannot be combined with --ci") }
    guard let from else { return }
    if ci?.releaseHelp == nil {
      throw ValidationError("--from requires --ci github or --ci gitlab")
    }
    if JobSource(from) == nil {
      throw ValidationError(
        "--from must be a Git URL, or an http or https URL without credentials or a query")
    }
  }

  func run() throws {
    var source = from.flatMap(JobSource.init) ?? ReleaseAddress.ofThisBuild.map(JobSource.release)
    if case .repository(let repository) = source {
      let pinned = repository.pinned
      for notice in pinned.notices { Output.notice(notice) }
      source = .repository(pinned)
    }
    let existing = ci.flatMap { try? System.read($0.path, limit: SyntaxLimits.fileBytes) }
    let files: [(path: String, text: [UInt8])] =
      if let ci {
        [(ci.path, Array(ci.text(source: source, existing: existing ?? []).utf8))]
      } else {
        try starterFiles()
      }
    defer { if source == nil, let help = ci?.releaseHelp { Output.notice(help) } }
    if isPrinting {
      try Output.print(files[0].text)
      return Output.printToStandardError(ci?.mergeHelp ?? "")
    }
    let kept = files.filter(Self.exists)
    let new = files.filter { !Self.exists($0) }
    for (path, text) in new { try Output.deliver(text, to: path, makingDirectory: true) }
    let written = new.map(\.path)
    if !written.isEmpty {
      Output.printToStandardError(Self.instructions(afterWriting: written) + (ci?.mergeHelp ?? ""))
    }
    // An existing spec is what the schema is for, and an existing schema serves a new spec.
    let pair = [InitTemplate.specPath, InitTemplate.schemaPath]
    let refused = kept.map(\.path).filter { !pair.contains($0) || written.isEmpty }
    for path in refused where path != InitTemplate.schemaPath {
      if ci == .gitlab {
        let option = source.map { " --from " + ShellWord.quoted($0.address) } ?? ""
        Output.notice(
          "\(path) already exists; to append the job, run `haplan init --ci gitlab\(option) --print >>\(path)`"
        )
        continue
      }
      Output.notice(
        "\(path) already exists and was not changed; use --print to see the new content")
    }
    if !refused.isEmpty { throw ExitStatus.impossible }
  }

  /// Whether the file goes to standard output. In `haplan init > cluster.yaml`, the shell has created an
  /// empty file, which the user expects haplan to fill.
  private var isPrinting: Bool {
    if print { return true }

    // Only Linux reveals the path of standard output.
    let paths = [InitTemplate.specPath, System.realPath("/dev/stdout")].compactMap(\.self)
    return paths.contains { path in
      // A spec is not a valid config, but the section from `--clusters` is.
      let isConfig = ConfigurationFinder.fileNames.contains(PathName.base(path))
      return [".yaml", ".yml"].contains(where: path.hasSuffix) && (clusters || !isConfig)
        && System.isEmptyFile(Output.Stream.results.rawValue, at: path)
    }
  }

  private static func exists(_ file: (path: String, text: [UInt8])) -> Bool {
    System.kind(of: file.path) != nil
  }

  /// Returns the lines that name the new files, and the next step.
  private static func instructions(afterWriting paths: [String]) -> String {
    let (spec, schema) = (InitTemplate.specPath, InitTemplate.schemaPath)
    let others = paths.filter { $0 != schema }
    let names = others.isEmpty ? [] : [Words.listed(others)]
    let all = names + (paths.contains(schema) ? ["\(schema) for your editor"] : [])
    var lines = ["Wrote \(all.joined(separator: ", and "))."]
    if let edited = [spec, ClusterDraft.path].first(where: paths.contains) {
      lines += ["Edit \(edited) to match your cluster, then run:", "  haplan check"]
    } else if paths.contains(schema) {
      lines += ["To use it, start \(spec) with this line:", "  \(StarterSpec.schemaComment)"]
    }
    return lines.joined(separator: "\n") + "\n"
  }

  /// Returns the spec and the draft of `clusters`, each if it suits the current directory.
  private func starterFiles() throws -> [(path: String, text: [UInt8])] {
    let draft = ClusterDraft()
    let section = [(path: ClusterDraft.path, text: Array(draft.text.utf8))]
    // A new config would hide the one in a directory above.
    let existing = Configuration.ofRun(Options()).first?.path
    if clusters {
      guard let existing, !isPrinting else { return section }
      Output.notice(
        "\(existing) already exists and was not changed; use --print to see the section")
      throw ExitStatus.impossible
    }
    if !isPrinting, System.kind(of: InitTemplate.specPath) != nil {
      return Self.withSchema("", allowsDescriptions: InitTemplate.isExistingFileDescription)
    }
    guard draft.hasDeclarableFiles, !isPrinting else { return try spec() }
    if draft.isDeclared, let existing {
      Output.notice("\(existing) already declares clusters; run `haplan check .`")
      throw ExitStatus.done
    }
    if let existing {
      Output.notice("to list the clusters in \(existing), run `haplan init --clusters --print`")
      return try spec()
    }
    let spec = InitTemplate.spec(in: ".")
    // A blank spec would add a cluster that does not exist.
    return (spec == nil || spec == StarterSpec.text ? [] : try self.spec()) + section
  }

  private func spec() throws -> [(path: String, text: [UInt8])] {
    guard let spec = InitTemplate.spec(in: ".") ?? (isPrinting ? StarterSpec.text : nil) else {
      Output.notice(
        "this directory already has config for several clusters; run `haplan check .`, "
          + "or `haplan init --print` for a starter spec")
      throw ExitStatus.done
    }
    return Self.withSchema(spec)
  }

  private static func withSchema(_ spec: String, allowsDescriptions: Bool = false) -> [(
    path: String, text: [UInt8]
  )] {
    [
      (InitTemplate.specPath, Array(spec.utf8)),
      (
        InitTemplate.schemaPath,
        Schemas.bytes(of: "cluster", allowsDescriptions: allowsDescriptions) ?? []
      ),
    ]
  }
}
