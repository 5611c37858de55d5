import ArgumentParser
import CheckPipeline
import ClusterModel
import FaultTolerance
import Fixing
import InputLoading
import OutputSupport
import Reports
import Syntax
import SystemCalls

/// The formats of `table`.
enum TableFormat: String, ExpressibleByArgument, CaseIterable {
  case text, markdown, json, csv, html, openpsa
}

struct Table: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "table",
    abstract: "Show the effect of each failure, for a design review.",
    discussion: """
      EXAMPLES
        haplan table cluster.yaml
        haplan table --topology stacked,external --members 3,5    compare designs
        haplan table --members 3,4,5 --zones a,b,c --survive '1 zone'
        haplan table --compare stacked.yaml external.yaml
        haplan table cluster.yaml --assume machine=0.004   add the availability
        haplan table --topology external --control-planes 2 --zones 3   etcd hosts
        haplan table --members 3,5 --survive 2    a failure during a node upgrade
        haplan table -v cluster.yaml                    add the details by service
        haplan table --summary clusters/                one row per cluster
        haplan table -o markdown cluster.yaml >> design.md
        haplan table -o json cluster.yaml | jq '.clusters[0].services[].tolerance'
        haplan table --check docs/ha.md cluster.yaml    exit 1 if the table is stale
        haplan table --update docs/ha.md cluster.yaml   update the table in place
        haplan table -o openpsa cluster.yaml >model.xml && scram --bdd model.xml
        haplan explain quorum                           quorum by number of members
      """)

  @Option(
    name: .output,
    help: "Output format (default: text on a terminal, otherwise markdown).")
  var output: TableFormat?

  @ArgumentParser.Flag(help: "Print one row per cluster, worst first.")
  var summary = false

  @Option(
    help: """
      Exit 1 if the tables in this Markdown, HTML or JSON file are stale. Compares facts and \
      ignores wording.
      """, completion: .file())
  var check: String?

  @Option(
    help: """
      Update or add the tables of these clusters in this document, and preserve everything else. An \
      HTML page or JSON report that haplan wrote is regenerated in full.
      """, completion: .file())
  var update: String?

  @ArgumentParser.Flag(
    help: "With --check, compare byte for byte. Tables in an older layout are compared by facts.")
  var exact = false

  @Option(
    help: "The service to export with -o openpsa.",
    completion: .list(Service.allCases.map(\.rawValue)))
  var service = "api-write"

  @OptionGroup var designOptions: DesignOptions
  @OptionGroup var reviewOptions: ReviewOptions
  @OptionGroup(title: InputOptions.title) var input: InputOptions
  @OptionGroup(title: LiveFlags.title) var live: LiveFlags

  var ignoredOwnFlags: [IgnoredFlags] {
    let isIgnored = service != Service.apiWrite.rawValue && output != .openpsa
    let hasOnlyStackedDesigns = (try? generatedDesigns)?.topologies == [.stacked]
    return [
      IgnoredFlags(["service": isIgnored], without: "-o openpsa"),
      IgnoredFlags(
        ["control-planes": hasOnlyStackedDesigns && input.controlPlanes != nil],
        without: "an external design; a stacked one has a node for each of its --members"),
    ].compactMap(\.self)
  }

  /// The designs that the options describe; `nil` if the clusters come from files.
  private var generatedDesigns: GeneratedDesigns? {
    get throws {
      if designOptions.givenOption == nil { return nil }
      return try designOptions.designs(controlPlanes: input.controlPlanes)
    }
  }

  func validate() throws {
    if check != nil, update != nil {
      throw ValidationError("--check and --update cannot be used together")
    }
    if exact, check == nil { throw ValidationError("--exact requires --check FILE") }
    if summary, check != nil || update != nil {
      throw ValidationError("--summary cannot be used with --check or --update")
    }
    let comparingOption = reviewOptions.compare ? "--compare" : designOptions.givenOption
    if let comparingOption, summary || check != nil || update != nil || output == .openpsa {
      throw ValidationError(
        "\(comparingOption) cannot be used with --summary, --check, --update or -o openpsa")
    }
    try validateDesignOptions()
    if summary, output == .html || output == .openpsa {
      throw ValidationError("--summary supports -o text, markdown, csv and json")
    }
    guard Service(rawValue: service) != nil else {
      let names = Service.allCases.map(\.rawValue).joined(separator: ", ")
      throw ValidationError("--service must be one of \(names)")
    }
  }

  private func validateDesignOptions() throws {
    guard let option = designOptions.givenOption else { return }
    if let path = input.paths.first {
      let help =
        reviewOptions.compare
        ? "remove \(option) to compare files"
        : "separate values with commas, quote a value with spaces, or compare files with --compare"
      throw ValidationError(
        "\(option) describes designs without a file, so it cannot be used with the path "
          + "`\(Visible.text(path))`; \(help)")
    }
    guard live.context == nil, live.collectors.isEmpty else {
      throw ValidationError(
        "\(option) reads no cluster, so it cannot be used with --context, --ssh or --from-command")
    }
    _ = try generatedDesigns
  }

  /// Prints the tables, or checks or updates those in a document. Exits 1 if the document is stale.
  func run() throws {
    var request = input.request(live)
    reviewOptions.apply(to: &request)
    if let generated = try generatedDesigns {
      if generated.zoneLayouts.isEmpty, reviewOptions.mentionsZones {
        Output.notice("these designs have no zones; to spread them over zones, pass --zones a,b,c")
      }
      let designs = try reviewOptions.designs(generated, for: request)
      return try printComparison(of: designs, premises: generated.premises, for: request)
    }
    if reviewOptions.compare {
      return try printComparison(of: designsInFiles(for: request), for: request)
    }

    let inputList = Reading.gather(request.options)
    let reading = Reading.read(inputList, options: request.options)
    // This follows the error that no config was found.
    defer { if reading.fileCount == 0, !input.allowEmpty { suggestDesignOptions() } }
    try request.requireInputs(reading)
    try Output.keep(update ?? request.outputFile, afterProblemsIn: reading)
    try reviewOptions.validate(for: reading.describedClusters)

    // Lazy because it is slow: it runs `haplan check` and `haplan improve` in memory.
    lazy var designReview = DesignReview(inputList, reading: reading, options: request.options)
    var report = tableReport(of: reading, for: request)
    // `--check --exact` compares whole pages, so it needs the review too.
    if writesReviewPage || exact { report = designReview.added(to: report) }
    if writesReviewPage { printNotesForAuthor(of: report) }

    if let documentPath = check ?? update {
      // The document calls the closure only if it needs the findings of `haplan check`.
      let document = try TableDocument(at: documentPath, report, request.options) {
        designReview.check
      }
      // The cluster of an unreadable file would seem to be gone.
      try Output.exitOnProblems(of: reading)
      let isCurrent = try checkOrUpdate(document, report)
      if !isCurrent { throw ExitStatus.found }
    } else {
      try printTables(report, of: reading, for: request)
      try Output.exitOnProblems(of: reading)
    }
  }

  /// The format from `-o`, or else text on a terminal and Markdown elsewhere.
  private var format: TableFormat {
    output ?? (Output.isTerminal(input.outputFile) ? .text : .markdown)
  }

  /// Whether the run writes a page for a design review, which includes the findings and their fix.
  private var writesReviewPage: Bool {
    if update != nil { return true }
    return check == nil && !summary && [.text, .markdown, .html].contains(format)
  }

  /// Reads the designs for `--compare`. If the user has no files, it also shows how to do without them.
  private func designsInFiles(for request: InputRequest) throws -> [ReviewOptions.Design] {
    do {
      return try reviewOptions.designs(of: request)
    } catch ExitStatus.impossible where input.paths.allSatisfy({ System.kind(of: $0) == nil }) {
      suggestDesignOptions()
      throw ExitStatus.impossible
    }
  }

  private func suggestDesignOptions() {
    Output.notice("to compare designs without a file, run:")
    Output.printToStandardError("  haplan table --topology stacked,external --members 3,5\n")
  }

  private func printComparison(
    of designs: [ReviewOptions.Design], premises: [String]? = nil, for request: InputRequest
  ) throws {
    // The findings of a generated design would only repeat its rows.
    let tables = designs.map { design in
      guard premises == nil else { return (path: design.path, table: design.table) }
      let review = DesignReview(design.list, reading: design.reading, options: design.options)
      return (path: design.path, table: review.added(to: design.table))
    }
    var comparison = TableReporter.comparison(of: tables, premises: premises)
    comparison.isDetailed = request.isVerbose
    try Output.deliver(render(comparison, request.terminal), to: request.outputFile)
  }

  /// Returns the tables, and prints a notice if the inputs are too incomplete for any.
  private func tableReport(of reading: Reading, for request: InputRequest) -> TableReport {
    let printsAdvice = check == nil && format == .json
    var report = TableReporter.report(
      of: reading, jobs: request.options.jobs, advises: printsAdvice)
    report.isDetailed = request.isVerbose
    if report.clusters.isEmpty, !reading.incompleteClusters.isEmpty {
      Output.notice("the files describe no control plane, so there is no table")
    }
    return report
  }

  /// Prints the next steps and the unread keys on standard error, to keep them out of the page.
  private func printNotesForAuthor(of report: TableReport) {
    for step in report.nextSteps { Output.notice(step) }

    // Only a detailed page names the unread keys that cannot change a result.
    if report.isDetailed { return }
    for cluster in report.clusters.map(\.cluster) {
      let harmlessKeys = cluster.stated.unreadKeys.filter { $0.concern == nil }.map(\.name.value)
      if !harmlessKeys.isEmpty {
        Output.notice("\(cluster.name): not read: \(Words.few(harmlessKeys))")
      }
    }
  }

  /// Prints the full tables, or one row per cluster with `--summary`.
  private func printTables(_ report: TableReport, of reading: Reading, for request: InputRequest)
    throws
  {
    if summary {
      let fleet = TableReporter.summary(of: report, reading, options: request.options)
      return try Output.deliver(render(fleet, request.terminal), to: request.outputFile)
    }

    guard let bytes = render(report, request.terminal) else {
      Output.printProblems(of: reading)
      throw ExitStatus.impossible
    }
    try Output.deliver(bytes, to: request.outputFile)
  }

  private func render(_ comparison: DesignComparison, _ terminal: Terminal) -> [UInt8] {
    switch format {
    case .text: Array((comparison.lines(on: terminal).joined(separator: "\n") + "\n").utf8)
    case .json: DesignComparison.form.render(comparison)
    case .csv: comparison.csv()
    case .html: comparison.html()
    // `validate` has rejected openpsa.
    case .markdown, .openpsa: comparison.markdown()
    }
  }

  private func render(_ fleet: FleetSummary, _ terminal: Terminal) -> [UInt8] {
    switch format {
    case .text: fleet.text(on: terminal)
    case .json: FleetSummary.form.render(fleet)
    case .csv: fleet.csv()
    // `validate` has rejected html and openpsa.
    case .markdown, .html, .openpsa: fleet.markdown()
    }
  }

  /// Returns the tables, or `nil` after a notice if the Open-PSA export is not possible.
  private func render(_ report: TableReport, _ terminal: Terminal) -> [UInt8]? {
    switch format {
    case .text: TableText.render(report, on: terminal)
    case .markdown: TableMarkdown.render(report)
    case .json: TableJSON.form(report.files).render(report)
    case .csv: TableCSV.render(report)
    case .html: TableHTML.render(report)
    case .openpsa: openPSAModel(report)
    }
  }

  /// Returns the Open-PSA model, which has one root gate and so requires exactly one cluster.
  private func openPSAModel(_ report: TableReport) -> [UInt8]? {
    guard report.clusters.count == 1, let assessment = report.clusters.first,
      let service = Service(rawValue: service)
    else {
      Output.notice("-o openpsa requires exactly one cluster, but found \(report.clusters.count)")
      return nil
    }
    guard let bytes = TableOpenPSA.render(assessment, service: service) else {
      Output.notice(
        "\(assessment.cluster.name): cannot export a fault tree: no assumptions give a failure "
          + "probability, or the status of \(service.rawValue) is unknown")
      return nil
    }
    return bytes
  }

  /// Runs `--check` or `--update`, and returns whether the document is up to date afterward.
  private func checkOrUpdate(_ document: TableDocument, _ report: TableReport) throws -> Bool {
    guard check != nil else { return try document.update() }
    guard exact else { return document.factsAreCurrent() }

    // Without -o, pass no expected text: the document renders it in its own format.
    guard output != nil else { return document.matchesExactly(nil) }
    guard let expected = render(report, Terminal()) else { throw ExitStatus.impossible }
    return document.matchesExactly(expected)
  }
}
