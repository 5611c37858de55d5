internal import CheckPipeline
internal import ClusterAssembly
internal import ClusterModel
internal import FaultTolerance
internal import FormatSupport
internal import Syntax

/// Finds the deciding lines of one side that no figure rests on.
struct UnevaluatedLines {
  /// A deciding setting with its value, which stays the same if it only moves.
  struct Setting: Hashable {
    /// `nil` for the definition of a variable that a setting refers to.
    var name: DecidingSetting?
    var components: [Component] = []
    /// The value if it is written out, and otherwise the code of the whole line.
    let value: String
  }

  /// One version of a file. Lines count from 0.
  struct File {
    let source: SourceFile
    /// The lines without comments and blanks, so that only a change in the code counts.
    let code: [String]
    /// The deciding settings that no cluster has read, and the same by line.
    let settingNames: [Span]
    let settings: [Int: [Setting]]
    /// `nil` if the whole file is compared, or it cannot create machines.
    let topology: TopologyLines?
    /// The lines whose values have become facts.
    let compared: Set<Int>
    /// Whether a cluster has facts from the file.
    let isReadInPart: Bool
    /// Whether only the file's variables can go unread, and not the machines that it names.
    let comparesMachines: Bool

    /// Returns the stake of a line, unless it is compared.
    func stake(at line: Int) -> TopologyStake? {
      guard !compared.contains(line), let stake = topology?.stake(at: line + 1) else { return nil }
      let namesMachine = stake.form == .entry || stake.form == .mention
      return comparesMachines && namesMachine ? nil : stake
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

    let uncommented = file.withoutComments
    let code = uncommented.lines.map {
      uncommented.text($0).filter { !$0.isWhitespace && !"#,\"'".contains($0) }
    }

    let unknown = unknownSettings.filter { $0.file == file.id }
    let mentions =
      mentions(in: file, isListed: isListed)
      + (unknown.isEmpty
        ? []
        : SettingMention.all(in: file).filter { mention in
          unknown.contains(where: mention.span.overlaps)
        })
    var settings: [Int: [Setting]] = [:]
    for mention in mentions.uniqued(by: \.span) {
      let value = mention.value ?? code[mention.line - 1]
      settings[mention.line - 1, default: []].append(
        Setting(name: mention.setting, components: mention.components, value: value))
    }
    for line in lines(of: unknown).union(definitions(in: file))
    where settings[line] == nil && code.indices.contains(line) {
      settings[line] = [Setting(value: code[line])]
    }

    // One line of a script can have several statements, so a fact on it may stand beside a count.
    let isScript = Self.isScript(file)
    let models = side.reading.models
    let facts = models.flatMap(\.topologySpans) + (isScript ? [] : models.flatMap(\.settingSpans))
    let statedCounts = comparedCounts + (isScript ? [] : models.compactMap(\.controlPlaneStatedAt))
    let counts = lines(of: statedCounts).flatMap {
      [$0, Self.lineOfCount(inBlockAt: $0, of: file) ?? $0]
    }

    // Outside scripts and Ansible's variables, a machine's name is a fact or only refers to one.
    let mayListUnreadMachines = isScript || file.path.hasSubstring("_vars/")
    let isReadInPart = !isListed && usedFiles.contains(file.id)
    return File(
      source: file, code: code, settingNames: unknown + mentions.map(\.span), settings: settings,
      topology: isListed || mayCreateMachines(file)
        ? TopologyLines(in: file, isAboutControlPlane: isListed) : nil,
      compared: lines(of: facts).union(counts),
      isReadInPart: isReadInPart,
      comparesMachines: isReadInPart && !mayListUnreadMachines)
  }

  /// Returns the line that gives the number of a Terraform resource, or the default of a variable.
  private static func lineOfCount(inBlockAt start: Int, of file: SourceFile) -> Int? {
    let block = file.lines.map(file.text).enumerated().dropFirst(start).prefix {
      !$0.element.hasPrefix("}")
    }
    return block.first { $0.element.contains(/^ {0,4}(count|for_each|default) *=/) }?.offset
  }

  /// Returns the deciding settings of a file that no cluster uses. They count even if `.haplan.yaml` states a value.
  private func mentions(in file: SourceFile, isListed: Bool) -> [SettingMention] {
    if usedFiles.contains(file.id) { return [] }
    if isListed { return SettingMention.all(in: file) }

    guard hasCluster, UnreadSettings.maySetFlags(file, reading: readings[file.id], isUsed: false)
    else { return [] }
    return SettingMention.all(in: file).filter {
      $0.isUnambiguous && !UnreadSettings.isForOtherCluster($0, in: file)
    }
  }

  private var hasCluster: Bool { !side.reading.describedClusters.isEmpty }

  /// Returns whether a file is config, a program, a patch or an inventory of this repository that is not compared in full.
  private func mayCreateMachines(_ file: SourceFile) -> Bool {
    guard hasCluster, readings[file.id]?.mayBeDeployed == true else {
      return false
    }

    let path = String(side.relativePath(of: file))
    if path.split(separator: "/").contains(where: { RoleWords.namesOtherProduct(String($0)) }) {
      return false
    }

    if usedFiles.contains(file.id) { return !isReadInFull(file) }

    // Most Ansible templates configure one program. Those that are about the control plane are recognized.
    if path.hasSuffix(".j2") { return PathClassifier.isInventory(path) }
    let isProgram = UncomparedFiles.isProgram(path) || file.bytes.starts(with: "#!".utf8)
    return isProgram || PathClassifier.isInventory(path) || path.inLowercase.hasSubstring("patch")
  }

  /// Returns whether no line of a used file can go unread. Every key of a spec is read or reported, and the
  /// output of a running cluster deploys nothing.
  private func isReadInFull(_ file: SourceFile) -> Bool {
    readings[file.id]?.documents.contains { $0.part.format == .haplan || $0.part.isLive } == true
  }

  private static func isScript(_ file: SourceFile) -> Bool {
    file.bytes.starts(with: "#!".utf8)
      || [".sh", ".bash", ".env", "Vagrantfile"].contains(where: file.path.hasSuffix)
  }
}

extension Cluster {
  /// The places that name the control-plane nodes and the VIPs.
  fileprivate var topologySpans: [Span] {
    controlPlaneNodes.filter { !$0.isUnnamed }.map(\.span) + balancers.compactMap(\.vip?.span)
  }

  /// The places that give the endpoint, the nodes' addresses, the backends and the flags.
  fileprivate var settingSpans: [Span] {
    let backends = balancers.flatMap(\.listedBackends).map(\.text.span)
    let addresses = controlPlaneNodes.flatMap(\.addresses).map(\.span)
    return [endpoint?.span].compactMap(\.self) + addresses + backends
      + flagSets.flatMap(\.flags).map(\.valueSpan)
  }
}
