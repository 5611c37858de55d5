internal import CheckPipeline
internal import ClusterAssembly
internal import ClusterModel
internal import FaultTolerance
internal import FormatSupport
internal import Syntax

/// Finds the deciding lines of one side that no figure rests on.
struct UnevaluatedLines {
  /// One version of a file. Lines count from 0.
  struct File {
    let source: SourceFile
    /// The deciding settings that no cluster has read, and their lines.
    let settingNames: [Span]
    let settings: Set<Int>
    /// The lines that name the control plane; `nil` if the file is compared, or cannot create machines.
    let topology: TopologyLines?
    /// The lines that give nodes or their number, and are compared.
    let compared: Set<Int>

    func isDeciding(_ line: Int) -> Bool {
      settings.contains(line) || !compared.contains(line) && topology?.contains(line + 1) == true
    }
  }

  private let side: RevisionDiff.Side
  private let uncomparedPaths: Set<String>
  private let readings: [FileID: FileReading]
  private let usedFiles: Set<FileID>
  /// The places at which Terraform defines a number of control-plane machines that is compared.
  private let comparedCounts: [Span]
  /// The deciding settings whose values are unknown, and the variables that their lines refer to.
  private let unknownSettings: [Span]
  private let variables: Set<Substring>

  init(of side: RevisionDiff.Side, uncompared: UncomparedFiles, comparesCounts: Bool) {
    self.side = side
    uncomparedPaths = Set(uncompared.paths)
    readings = Dictionary(side.reading.inputs.map { ($0.file.id, $0) }) { first, _ in first }
    usedFiles = Set(side.reading.models.flatMap(side.files))

    let hasCount =
      comparesCounts && side.reading.models.contains { $0.stated.provisionedNodes != nil }
    let provisioners = side.reading.exclusions.filter {
      hasCount && $0.disposition.rule == .terraformCount
    }
    comparedCounts = provisioners.flatMap(\.documents).compactMap(\.part.nodesStatedAt)

    let doubts = side.reading.models.flatMap { Assessment($0).doubtsInFiles }
    unknownSettings = doubts.compactMap {
      if case .unknownSetting = $0.kind { $0.span } else { nil }
    }
    variables = Set(unknownSettings.flatMap { Self.variables(at: $0, in: side.reading) })
  }

  /// Returns the last name of each reference from a place to the end of its line, such as `lease` in `${var.lease}`.
  private static func variables(at span: Span, in reading: Reading) -> [Substring] {
    guard let rest = reading.file(span.file)?.bytes.dropFirst(Int(span.start)) else { return [] }
    let line = String(decoding: rest.prefix { !$0.isLineBreak }, as: UTF8.self)
    return line.matches(of: /(?:\$[{(]?|\{\{-? *|\b(?=var\.|local\.))[\w.]*?(\w+)(?![\w.])/).map(
      \.1)
  }

  /// Returns the lines that give one of `variables` its value.
  private func definitions(in file: SourceFile) -> [Int] {
    guard !variables.isEmpty, !PathName.isPage(file.path) else { return [] }
    return file.lines.map(file.text).enumerated().compactMap { line, text in
      if let block = text.prefixMatch(of: /variable "(\w+)"/), variables.contains(block.1) {
        return Self.lineOfCount(inBlockAt: line, of: file) ?? line
      }
      let name = text.prefixMatch(
        of: /\s*(?:export |readonly |Environment=)?"?(\w+)"?\s*[:?]?[:=]/)?.1
      return name.map(variables.contains) == true ? line : nil
    }
  }

  /// Returns the file at a relative path, or `nil` if the side has none.
  func lines(at path: Substring) -> File? {
    guard let file = side.file(at: path) else { return nil }

    let isListed = uncomparedPaths.contains(side.displayPath(path))
    let map = LineMap(file.bytes)
    func lines(of spans: [Span]) -> Set<Int> {
      Set(spans.filter { $0.file == file.id }.map { map.position(of: Int($0.start)).line - 1 })
    }

    let models = side.reading.models
    let settings =
      unknownSettings.filter { $0.file == file.id } + mentions(in: file, isListed: isListed)
    let nodes = lines(of: models.flatMap(\.controlPlaneNodes).filter { !$0.isUnnamed }.map(\.span))
    let counts = lines(of: comparedCounts).flatMap {
      [$0, Self.lineOfCount(inBlockAt: $0, of: file) ?? $0]
    }
    return File(
      source: file, settingNames: settings,
      settings: lines(of: settings).union(definitions(in: file)),
      topology: isListed || mayCreateMachines(file)
        ? TopologyLines(in: file, isAboutControlPlane: isListed) : nil,
      compared: nodes.union(counts))
  }

  /// Returns the line that gives the number of a Terraform resource, or the default of a variable.
  private static func lineOfCount(inBlockAt start: Int, of file: SourceFile) -> Int? {
    let block = file.lines.map(file.text).enumerated().dropFirst(start).prefix {
      !$0.element.hasPrefix("}")
    }
    return block.first { $0.element.contains(/^ {0,4}(count|for_each|default) *=/) }?.offset
  }

  /// Returns the deciding settings of a file that no cluster uses. They count even if `.haplan.yaml` states a value.
  private func mentions(in file: SourceFile, isListed: Bool) -> [Span] {
    if usedFiles.contains(file.id) { return [] }
    if isListed { return SettingMention.all(in: file).map(\.span) }

    guard hasCluster, UnreadSettings.maySetFlags(file, reading: readings[file.id], isUsed: false)
    else { return [] }
    return SettingMention.all(in: file).filter {
      $0.isUnambiguous && !UnreadSettings.isForOtherCluster($0, in: file)
    }.map(\.span)
  }

  private var hasCluster: Bool { !side.reading.describedClusters.isEmpty }

  /// Returns whether a file that haplan has not recognized is a program, a patch or an inventory of this repository.
  private func mayCreateMachines(_ file: SourceFile) -> Bool {
    guard hasCluster, !usedFiles.contains(file.id), readings[file.id]?.mayBeDeployed == true else {
      return false
    }

    let path = String(side.relativePath(of: file))
    if path.split(separator: "/").contains(where: { RoleWords.namesOtherProduct(String($0)) }) {
      return false
    }

    // Most Ansible templates configure one program. Those that are about the control plane are recognized.
    if path.hasSuffix(".j2") { return PathClassifier.isInventory(path) }
    return UncomparedFiles.isProgram(path) || file.bytes.starts(with: "#!".utf8)
      || PathClassifier.isInventory(path) || path.inLowercase.hasSubstring("patch")
  }
}
