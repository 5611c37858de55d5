import ClusterModel
import FaultTolerance
import HaplanKit
import Reporting
import TestSupport
import Testing

/// `convert` preserves the summary, including `Fix`, except for what it says that it dropped.
@Suite struct ConversionLawTests {
  private static func convert(_ item: LawCase) throws -> (Summary, Summary, said: String)? {
    guard let cluster = item.cluster else { return nil }
    let bytes = Converting.yaml(item.reading)
    let spec = try LawCase(item.name, spec: String(decoding: bytes, as: UTF8.self))
    #expect(spec.cluster != nil, "\(item.comment)\nbecame \(spec.comment)")
    guard let converted = spec.cluster else { return nil }
    // A spec describes a design, so it cannot keep a headline about what is down right now.
    let original = item.reading.evaluate([cluster])[0]
    var before = original.summary
    before.headline = original.designSummary.headline
    return (
      before, spec.reading.evaluate([converted])[0].summary,
      ConversionLosses.notices(item.reading, converted: bytes).joined(separator: "\n")
    )
  }

  @Test(.slow) func `a spec loses nothing`() throws {
    var fixes = 0
    for item in LawCorpus.random {
      let (before, after, said) = try #require(try Self.convert(item))
      // A step names the spec's file, which is in another directory after the conversion.
      let texts = [before, after].map {
        $0.texts.map { $0.replacing(/\S+\/cluster\.yaml/, with: "") }
      }
      #expect(texts[0] == texts[1] && said == "", item.comment)
      if before.fix != nil { fixes += 1 }
    }
    #expect(fixes >= 60)
  }

  @Test(.slow) func `any other input loses only what convert names`() throws {
    var (whole, partial) = (0, 0)
    for item in LawCorpus.examples + LawCorpus.recorded {
      guard let (before, after, said) = try Self.convert(item) else { continue }
      let comment: Comment = "\(said)\n\(item.comment)"
      #expect(before.headline == after.headline || said.contains(after.headline), comment)
      #expect(before.fix == after.fix || said.contains(after.fix ?? "no fix"), comment)
      #expect(before.unmet == after.unmet || said.contains("requirement"), comment)
      for line in before.assumed.map(\.text) + before.unknown.map(\.text) {
        #expect(
          (after.assumed.map(\.text) + after.unknown.map(\.text)).contains(line)
            || said.contains(line), comment)
      }
      for rule in before.errors {
        #expect(after.errors.contains(rule) || said.contains(rule), comment)
      }
      if before.headline == after.headline, before.fix == after.fix {
        whole += 1
      } else {
        partial += 1
      }
    }
    // Naming a loss is no substitute for converting well.
    #expect(whole >= 600 && partial < whole / 5, "\(whole) whole, \(partial) partial")
  }
}
