import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Structural rules that the source tree must follow.
@Suite struct ArchitectureTests {
  /// The modules that each module may import. Dependencies point only to lower layers.
  static let arrows: [String: Set<String>] = [
    "Syntax": ["CLibYAML", "FoundationEssentials", "Foundation"],
    "SystemCalls": ["Syntax", "CSystem", "Synchronization"],
    "ClusterModel": ["Syntax"],
    "FormatSupport": ["ClusterModel", "Syntax"],
    "ComponentFormats": ["FormatSupport", "ClusterModel", "Syntax"],
    "LoadBalancerFormats": ["FormatSupport", "ClusterModel", "Syntax"],
    "InstallerFormats": [
      "LoadBalancerFormats", "ComponentFormats", "FormatSupport", "ClusterModel", "Syntax",
    ],
    "CommandFormats": [
      "InstallerFormats", "ComponentFormats", "FormatSupport", "ClusterModel", "Syntax",
    ],
    "ProvisioningFormats": [
      "CommandFormats", "InstallerFormats", "ComponentFormats", "FormatSupport", "ClusterModel",
      "Syntax",
    ],
    "ClusterStateFormats": [
      "CommandFormats", "InstallerFormats", "ComponentFormats", "FormatSupport", "ClusterModel",
      "Syntax", "SwiftASN1",
    ],
    "HaplanFormats": [
      "ClusterStateFormats", "ProvisioningFormats", "ComponentFormats", "FormatSupport",
      "ClusterModel", "Syntax",
    ],
    "ClusterFormats": [
      "HaplanFormats", "ClusterStateFormats", "ProvisioningFormats", "CommandFormats",
      "InstallerFormats", "LoadBalancerFormats", "ComponentFormats", "FormatSupport",
      "ClusterModel", "Syntax",
    ],
    "ClusterAssembly": ["ClusterModel", "Syntax"],
    "Reliability": [],
    "FaultTolerance": ["Reliability", "ClusterModel", "Syntax", "Synchronization"],
    "Rules": ["FaultTolerance", "ClusterModel", "Syntax"],
    "Reporting": ["Rules", "FaultTolerance", "Reliability", "ClusterModel", "Syntax"],
    "Migrating": ["Reporting", "FaultTolerance", "ClusterModel", "Syntax"],
    "Settings": ["Rules", "HaplanFormats", "ClusterModel", "SystemCalls", "Syntax"],
    "Discovery": [
      "Settings", "ClusterAssembly", "ClusterFormats", "HaplanFormats", "ClusterStateFormats",
      "CommandFormats", "InstallerFormats", "FormatSupport", "ClusterModel", "SystemCalls",
      "Syntax",
    ],
    "HaplanKit": [
      "Discovery", "Settings", "Reporting", "Rules", "FaultTolerance", "ClusterAssembly",
      "ClusterFormats", "HaplanFormats", "ClusterStateFormats", "ProvisioningFormats",
      "InstallerFormats", "LoadBalancerFormats", "FormatSupport", "ClusterModel", "SystemCalls",
      "Syntax",
    ],
    "Planning": [
      "HaplanKit", "Migrating", "Reporting", "Rules", "FaultTolerance", "ClusterAssembly",
      "ClusterFormats", "HaplanFormats", "FormatSupport", "ClusterModel", "Syntax",
    ],
    "Fixing": [
      "HaplanKit", "Discovery", "Settings", "Reporting", "Rules", "FaultTolerance",
      "ClusterFormats", "ProvisioningFormats", "FormatSupport", "ClusterModel", "SystemCalls",
      "Syntax",
    ],
    "Documentation": [
      "Planning", "HaplanKit", "Settings", "Migrating", "Reporting", "Rules", "FaultTolerance",
      "HaplanFormats", "ClusterStateFormats", "FormatSupport", "ClusterModel", "Syntax",
    ],
    "LanguageService": [
      "Documentation", "Fixing", "Planning", "HaplanKit", "Discovery", "Settings", "Reporting",
      "Rules", "FaultTolerance", "HaplanFormats", "ClusterModel", "SystemCalls", "Syntax",
    ],
    "haplan": [
      "LanguageService", "Documentation", "Fixing", "Planning", "HaplanKit", "Discovery",
      "Settings", "Migrating", "Reporting", "Rules", "FaultTolerance", "ClusterModel",
      "SystemCalls", "Syntax", "ArgumentParser",
    ],
  ]

  /// The platform C libraries, which only some modules may import.
  static let platforms: Set<String> = ["Glibc", "Musl", "Darwin"]
  static let callers: Set<String> = ["Syntax", "SystemCalls", "Discovery", "HaplanKit"]

  @Test func `every source file is found`() {
    #expect(Sources.all.count > 100)
    #expect(Set(Sources.all.map(\.target)) == Set(Self.arrows.keys))
    #expect(Sources.all.contains { $0.imports.contains("CLibYAML") })
  }

  @Test func `imports follow the allowed dependencies`() {
    for file in Sources.all {
      let platforms = Self.callers.contains(file.target) ? Self.platforms : []
      let allowed = (Self.arrows[file.target] ?? []).union(platforms)
      for module in file.imports {
        #expect(allowed.contains(module), "\(file.path) imports \(module)")
      }
    }
  }

  @Test func `only Base64 imports Foundation`() {
    let importers = Sources.all.filter { $0.imports.contains { $0.hasPrefix("Foundation") } }
    #expect(importers.count == 1 && importers.allSatisfy { $0.path.hasSuffix("/Base64.swift") })
  }

  @Test func `the dependencies have no cycle`() {
    var left = Self.arrows
    while let free = left.first(where: { $0.value.isDisjoint(with: left.keys) }) {
      left[free.key] = nil
    }
    #expect(left.isEmpty)
  }

  @Test func `the diagram in the docs shows the same dependencies`() throws {
    let page = try String(
      contentsOf: Haplan.root.appending(path: "docs/architecture.md"), encoding: .utf8)
    var drawn: [String: Set<String>] = [:]
    for match in page.matches(of: /(\w+) --> (.+)/) {
      drawn[String(match.1), default: []].formUnion(match.2.components(separatedBy: " & "))
    }
    for module in Set(drawn.keys).union(Self.arrows.keys) {
      // The diagram omits external libraries, and arrows that follow from other arrows.
      let direct = Self.arrows[module, default: []].intersection(Self.arrows.keys)
      let expected = direct.subtracting(Self.reachable(from: direct))
      #expect(drawn[module, default: []] == expected, "\(module)")
    }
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
    let declaring = Sources.all.filter { $0.lines.contains { $0.hasSuffix(": Format {") } }
    let families = Self.arrows["ClusterFormats", default: []].filter { $0.hasSuffix("Formats") }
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
      for (index, line) in file.lines.enumerated() where !Self.isComment(line) {
        for trap in traps where line.contains(trap) {
          Issue.record("\(file.path):\(index + 1) has \(trap)")
        }
      }
    }
  }

  /// The number may be only an upper bound, so other code asks a `FailureTolerance`.
  @Test func `only the serializers read a raw tolerance`() {
    let readers = Sources.all.filter { file in
      file.lines.contains { $0.contains(".guaranteed") || $0.contains(".isUpperBound") }
    }
    let owners = ["ToleranceRow", "AssessmentTolerance"]
    let serializers = ["TableCSV", "TableFacts", "TableJSON"]
    let names = readers.compactMap { $0.path.split(separator: "/").last.map(String.init) }
    #expect(Set(names) == Set((owners + serializers).map { "\($0).swift" }))
  }

  /// Whether two hosts are one machine depends on their domains, so other code asks a `HostTable`.
  @Test func `only the host lookups compare hosts`() {
    let lookups = """
      HostTable HostIndex MachineTable MachineTable+Adoption MachineTable+Guesses MachineTable+Overlap
      MachineTable+References
      """
    // A VIP, a VRRP peer, a listener or a name in a certificate must match in full.
    let exactAddresses = """
      BalancerDrafts BalancerDrafts+Path BalancerHosts EndpointMatcher HostReport KeepalivedAddressesDiffer
      KeepalivedUnicastPeersIncomplete ServingNames VRRPGroup
      """
    // These group entries, look for duplicates or rank misspellings.
    let groupings = """
      BackendMatcher ContainmentRules DuplicateHostIdentity MemberPlacement MemberTable SameHostsRule ServerList
      StrayNames
      """

    let call = /HostName\.(key|label|shortName)\b/
    let readers = Sources.all.filter { file in
      file.lines.contains { $0.contains("HostName.") && !Self.isComment($0) && $0.contains(call) }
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
    for file in Sources.all {
      let code = file.lines.filter { !Self.isComment($0) }.joined(separator: "\n")
      guard code.contains("lazy") else { continue }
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
    for file in Sources.all {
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
  @Test(.slow) func `package declarations have doc comments`() throws {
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

  private static func isExported(_ line: Substring) -> Bool {
    ["package ", "public "].contains { access in
      trimmed(line).hasPrefix(access) && !trimmed(line).hasPrefix(access + "import")
    }
  }

  private static func isComment(_ line: Substring) -> Bool { trimmed(line).hasPrefix("//") }

  private static func isAttribute(_ line: Substring) -> Bool { trimmed(line).hasPrefix("@") }

  private static func trimmed(_ line: Substring) -> Substring { line.drop { $0 == " " } }
}
