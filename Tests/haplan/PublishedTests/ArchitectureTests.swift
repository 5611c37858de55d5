import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Structural rules that the source tree must follow.
@Suite struct ArchitectureTests {
  /// The directories in `Sources`, from the bottom up.
  static let layers = [
    "Support", "Model", "Parser", "Engine", "Reporter", "Pipeline", "Features", "haplan",
  ]

  /// The direct dependencies of each module in Package.swift.
  static let arrows: [String: Set<String>] = {
    let manifest = fixture {
      try String(contentsOf: Haplan.root.appending(path: "Package.swift"), encoding: .utf8)
    }
    let declaration =
      #/
      (?: module\( | executableTarget\( \s* name: ) \s* "(?<name> \w+ )"
      (?: , \s* (?: dependencies: \s* )? \[ (?<dependencies> [^\]]* ) \] )?
      /#

    var arrows: [String: Set<String>] = [:]
    for module in manifest.matches(of: declaration) {
      let names = (module.dependencies ?? "").matches(of: /"(\w+)"/).map { String($0.1) }
      arrows[String(module.name)] = Set(names)
    }
    return arrows
  }()

  /// The libraries that each module may import, besides Algorithms.
  static let libraries: [String: Set<String>] = [
    "Syntax": ["FoundationEssentials", "Foundation"],
    "SystemCalls": ["Dispatch", "Subprocess", "Synchronization", "System", "SystemPackage"],
    "ClusterStateFormats": ["SwiftASN1"],
    "FormatSupport": ["Synchronization"],
    "FaultTolerance": ["Synchronization"],
    "CheckPipeline": ["Synchronization"],
    "ChangeGate": ["Synchronization"],
    "LanguageService": ["FoundationEssentials", "Foundation"],
    "haplan": ["ArgumentParser"],
  ]

  /// The platform C libraries, which only some modules may import.
  static let platforms: Set<String> = ["Glibc", "Musl", "Darwin"]
  static let callers: Set<String> = [
    "Syntax", "SystemCalls", "ProjectConfig", "InputLoading", "CheckPipeline",
  ]

  @Test func `every source file is found`() {
    #expect(Sources.all.count > 100)
    #expect(Set(Sources.all.map(\.target)) == Set(Self.arrows.keys))
    #expect(Set(Sources.all.map(\.layer)) == Set(Self.layers))
    #expect(Sources.all.contains { $0.target == "Syntax" && $0.imports.contains("CLibYAML") })
  }

  @Test func `imports follow the allowed dependencies`() {
    for (target, files) in Dictionary(grouping: Sources.all, by: \.target) {
      let platforms = Self.callers.contains(target) ? Self.platforms : []
      let allowed = Self.reachable(from: [target]).union(Self.libraries[target] ?? []).union(
        platforms.union(["Algorithms"]))
      for file in files {
        #expect(Set(file.imports).subtracting(allowed) == [], "\(file.path)")
      }
    }
  }

  @Test func `no module depends on a higher layer`() throws {
    let ranks = Dictionary(
      Sources.all.map { ($0.target, Self.layers.firstIndex(of: $0.layer) ?? .max) }
    ) { first, _ in first }
    for (module, dependencies) in Self.arrows {
      let rank = try #require(ranks[module])
      #expect(dependencies.filter { ranks[$0, default: 0] > rank } == [], "\(module)")
    }
  }

  /// All of Foundation would bring ICU into the static binary.
  @Test func `Foundation is only a fallback for its essentials`() {
    for file in Sources.all where file.imports.contains("Foundation") {
      #expect(file.contains("#if canImport(FoundationEssentials)"), "\(file.path)")
    }
  }

  @Test func `the docs list the layers in order`() throws {
    let page = try String(
      contentsOf: Haplan.root.appending(path: "docs/architecture.md"), encoding: .utf8)
    #expect(page.matches(of: /\n\| \[`(\w+)`\]/).map { String($0.1) } == Self.layers)
  }

  /// Returns the modules that any of `modules` may import, directly or indirectly.
  private static func reachable(from modules: Set<String>) -> Set<String> {
    var reached: Set<String> = []
    var pending = Array(modules)
    while let module = pending.popLast() {
      pending += arrows[module, default: []].filter { reached.insert($0).inserted }
    }
    return reached
  }

  @Test func `no module is longer than 20,000 lines, apart from the rule catalog`() {
    let counted = Sources.all.filter { !$0.path.contains("Rules/Catalog/") }
    for (module, files) in Dictionary(grouping: counted, by: \.target) {
      #expect(files.map { $0.lines.count - 1 }.reduce(0, +) <= 20_000, "\(module)")
    }
  }

  @Test func `only the families of readers declare formats`() {
    let declaring = Sources.all.filter { $0.contains(": Format {\n") }
    let families = Self.reachable(from: ["FormatRegistry"]).filter { $0.hasSuffix("Formats") }
    #expect(Set(declaring.map(\.target)) == families)
  }

  @Test func `no file is longer than 400 lines`() {
    for file in Sources.all {
      // The last element is the empty string after the final newline.
      #expect(file.lines.count - 1 <= 400, "\(file.path)")
    }
  }

  @Test func `the source has no explicit trap`() {
    let traps = ["fatalError(", "preconditionFailure(", "try!", " as! ", "unsafeBitCast"]
    for file in Sources.all {
      for trap in traps where file.contains(trap) {
        for (index, line) in file.lines.enumerated() where line.contains(trap) {
          #expect(Self.isComment(line), "\(file.path):\(index + 1) has \(trap)")
        }
      }
    }
  }

  /// The number may be only an upper bound, so other code asks a `FailureTolerance`.
  @Test func `only the serializers read a raw tolerance`() {
    let readers = Sources.all.filter { file in
      file.contains(".guaranteed") || file.contains(".isUpperBound")
    }
    let owners = ["ToleranceRow", "AssessmentTolerance"]
    let serializers = ["TableCSV", "TableFacts", "TableJSON"]
    let names = readers.compactMap { $0.path.split(separator: "/").last.map(String.init) }
    #expect(Set(names) == Set((owners + serializers).map { "\($0).swift" }))
  }

  /// A second selection from these fields would let one command doubt what another one trusts.
  @Test
  func `the mark, the requirements, the caps, the table and diff ask only the list of doubts`() {
    let names = """
      VerdictLevel Summary RequirementOutcome RequirementEvidence SeverityCap RuleEngine ReviewCaveats
      """.split(whereSeparator: \.isWhitespace)
    let rawField =
      #/
      stated\.(rivals|countSource|unreadSettings|unreadKeys|isStarter|isIllustrative|raisedDoubts|guesses)\b
      | \.(unevaluated|backendDoubts|hasUnknownVRRPPriority|hasDisprovedBalancers|doubtfulHolder|mayStrandVIP)\b
      /#
    let readers = Sources.all.filter { file in
      file.target == "ChangeGate" || names.contains { file.path.hasSuffix("/\($0).swift") }
    }

    #expect(readers.count { $0.target != "ChangeGate" } == names.count)
    for file in readers {
      let uses = file.lines.filter { !Self.isComment($0) && $0.contains(rawField) }
      #expect(uses == [], "\(file.path)")
    }
  }

  /// Whether two hosts are one machine depends on their domains, so other code asks a `HostTable`.
  @Test func `only the host lookups compare hosts`() {
    let lookups = """
      HostTable HostIndex MachineTable MachineTable+Adoption MachineTable+Guesses MachineTable+Overlap
      MachineTable+References
      """
    // A VIP, a VRRP peer, a listener or a name in a certificate must match in full.
    let exactAddresses = """
      BalancerDrafts BalancerDrafts+Holders BalancerDrafts+Path BalancerHosts EndpointMatcher HostReport
      KeepalivedAddressesDiffer KeepalivedUnicastPeersIncomplete ServingNames SharedHosts VRRPGroup
      """
    // These group entries, look for duplicates, rank misspellings or read the number in a name.
    let groupings = """
      BackendMatcher ContainmentRules DuplicateHostIdentity MemberPlacement MemberTable SameHostsRule ServerList
      StrayNames EtcdServersIncomplete ClusterBuilder+EndpointLists
      """

    let call = /HostName\.(key|label|shortName)\b/
    let readers = Sources.all.filter { file in
      file.lines(containing: "HostName.").contains { !Self.isComment($0) && $0.contains(call) }
    }
    let names = readers.compactMap { $0.path.split(separator: "/").last.map(String.init) }
    #expect(
      Set(names)
        == Set(
          [lookups, exactAddresses, groupings].flatMap { $0.split(whereSeparator: \.isWhitespace) }
            .map { "\($0).swift" }))
  }

  /// A lazy `compactMap` calls its closure twice for an element, and traps if the results differ.
  @Test func `no lazy sequence uses compactMap`() {
    for file in Sources.all where file.contains(".lazy") && file.contains(".compactMap") {
      let code = file.lines.filter { !Self.isComment($0) }.joined(separator: "\n")
      #expect(
        !code.contains(/\.lazy(\s*\.(map|filter|flatMap) \{[^{}]*\})*\s*\.compactMap/),
        "\(file.path) should use firstResult")
    }
  }

  /// With such a method, an import would decide which of the two implementations runs.
  @Test func `no extension of a string type shadows the standard library`() {
    let names = """
      contains firstRange ranges firstIndex lastIndex lowercased uppercased hasPrefix hasSuffix \
      starts split replacing prefix suffix dropFirst dropLast trimmingPrefix elementsEqual count
      """.split(separator: " ")
    let stringExtension = /extension (String|Substring|StringProtocol)\b/
    let member = /^  (\w+ )*(func|var) (\w+)/
    for file in Sources.all
    where file.contains("extension String") || file.contains("extension Substring") {
      var isInExtension = false
      for line in file.lines where !line.isEmpty {
        if !line.hasPrefix(" ") {
          isInExtension = line.contains(stringExtension)
        } else if isInExtension, let match = line.firstMatch(of: member) {
          #expect(!names.contains(match.3), "\(file.path): \(line)")
        }
      }
    }
  }

  /// Initializers, stored properties without a default, and protocol witnesses are exempt, because
  /// their properties, type or protocol document them.
  @Test func `package declarations have doc comments`() throws {
    let exemptions = try [
      #"init.*"#, #"(private\(set\) )?(let|var) \w+:[^{]*"#, #"(let|var) \w+ = [^{]*"#,
      #"static func (==|<) .*"#, #"static let (name|about|signature|traits)\b.*"#,
      #"static func (detect|read)\(_ input.*"#,
      #"(func violations\(|mutating func next\(|var description).*"#,
    ].map { try Regex("(package|public) " + $0) }

    for file in Sources.all {
      for (index, line) in file.lines.enumerated() where Self.isExported(line) {
        var above = index - 1
        while above >= 0, Self.isAttribute(file.lines[above]) { above -= 1 }
        if above >= 0, Self.trimmed(file.lines[above]).hasPrefix("///") { continue }

        let isExempt = exemptions.contains { Self.trimmed(line).wholeMatch(of: $0) != nil }
        #expect(isExempt, "\(file.path):\(index + 1): \(line)")
      }
    }
  }

  private static func isExported(_ line: String) -> Bool {
    ["package ", "public "].contains { access in
      trimmed(line).hasPrefix(access) && !trimmed(line).hasPrefix(access + "import")
    }
  }

  private static func isComment(_ line: String) -> Bool { trimmed(line).hasPrefix("//") }

  private static func isAttribute(_ line: String) -> Bool { trimmed(line).hasPrefix("@") }

  private static func trimmed(_ line: String) -> Substring { line.drop { $0 == " " } }
}
