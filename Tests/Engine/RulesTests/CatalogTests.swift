import ClusterModel
import Foundation
import Rules
import Testing

/// Checks the invariants of the rule catalog.
struct CatalogTests {
  private static let directory = URL(fileURLWithPath: #filePath)
    .deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()
    .deletingLastPathComponent().appendingPathComponent("Sources/Engine/Rules/Catalog")

  /// Returns the rule type names in the catalog directory, where each file is named after its rule.
  private static func typesInDirectory() throws -> Set<String> {
    let files = try FileManager.default.subpathsOfDirectory(atPath: directory.path)
    let names = files.filter { $0.hasSuffix(".swift") }
      .map { URL(fileURLWithPath: $0).deletingPathExtension().lastPathComponent }
    return Set(names).subtracting(["Catalog"])
  }

  @Test func `the catalog lists every rule file`() throws {
    let listed = Set(Catalog.rules.map { String(describing: $0) })
    let present = try Self.typesInDirectory()
    #expect(listed.subtracting(present).isEmpty, "in Catalog.swift, without a file of that name")
    #expect(present.subtracting(listed).isEmpty, "a file, but not in Catalog.swift")
  }

  @Test func `types are named after their rules`() {
    for rule in Catalog.rules {
      let name = rule.about.name.split(separator: "-").joined()
      #expect(String(describing: rule).lowercased() == name)
    }
  }

  @Test func `names are sorted and unique`() {
    let names = Catalog.rules.map { $0.about.name }
    #expect(names == names.sorted())
    #expect(Set(names).count == names.count)
  }

  @Test func namesAreShortKebabCase() throws {
    let kebab = try Regex("[a-z][a-z0-9]*(-[a-z0-9]+)*")
    for name in Catalog.rules.map({ $0.about.name }) {
      #expect(name.count <= 56, "\(name)")
      #expect(name.wholeMatch(of: kebab) != nil, "\(name)")
    }
  }

  @Test func `every rule has complete metadata`() {
    for about in Catalog.rules.map({ $0.about }) {
      #expect(!about.grades.isEmpty, "\(about.name)")
      #expect(Set(about.grades.map(\.when)).count == about.grades.count, "\(about.name)")
      #expect(!about.sources.isEmpty, "\(about.name)")
      for text in [about.summary, about.rationale, about.remedy] {
        #expect(text.hasSuffix("."), "\(about.name): \(text)")
      }
      #expect(about.examples.contains { $0.verdict == .bad }, "\(about.name)")
      #expect(about.examples.contains { $0.verdict == .good }, "\(about.name)")
    }
  }

  @Test func `superseded rules exist`() {
    for about in Catalog.rules.map({ $0.about }) {
      for other in about.supersedes {
        #expect(Catalog.rule(named: other) != nil, "\(about.name) names \(other)")
        #expect(other != about.name)
      }
    }
  }

  @Test func `a stricter profile never has a lower severity`() {
    for about in Catalog.rules.map({ $0.about }) {
      for grade in about.grades {
        let rising = Profile.allCases.map { grade.severity(in: $0).map(Self.rank) ?? 0 }
        #expect(rising == rising.sorted(), "\(about.name) \(grade.when)")
      }
    }
  }

  private static func rank(_ severity: Severity) -> Int {
    switch severity {
    case .note: 1
    case .warning: 2
    case .error: 3
    }
  }
}
