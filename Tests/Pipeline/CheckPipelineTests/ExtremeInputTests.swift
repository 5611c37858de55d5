import Foundation
import InputLoading
import ProjectConfig
import Reports
import Rules
import Syntax
import TestSupport
import Testing

@testable import CheckPipeline

/// Checks that the examples and recorded cases still produce a result when their numbers are
/// extreme or their text is very long.
@Suite struct ExtremeInputTests {
  private static let extremes = [
    "", "0", "-1", "2147483648", "9223372036854775807", "-9223372036854775808",
    "18446744073709551616", "1e308", "99999999999999999999999999",
  ]

  private static let examples: [URL] = {
    let top = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
      .appendingPathComponent("../../../examples").standardizedFileURL
    let walk = FileManager.default.enumerator(at: top, includingPropertiesForKeys: nil)
    let files = (walk?.allObjects as? [URL] ?? []).filter { file in
      ["yaml", "cfg", "conf", "service"].contains(file.pathExtension)
    }
    return files.sorted { $0.path < $1.path }
  }()

  @Test(.slow) func `extreme numbers in the recorded cases do not crash`() throws {
    for seed in (0..<400).sliced {
      var random = SeededRandom(UInt64(seed))
      let file = random.pick(random.pick(AnswerTests.cases.filter { !$0.files.isEmpty }).files)
      let count = file.text.split(whereSeparator: \.isASCIIDigit).count
      let text = Self.replaced(
        file.text, by: random.pick(Self.extremes), only: random.number(0...max(0, count - 1)))
      check(text, URL(filePath: file.path))
    }
  }

  @Test func `extreme numbers in the examples do not crash`() throws {
    try #require(!Self.examples.isEmpty)
    for seed in (0..<Sample.rounds(60)).sliced {
      var random = SeededRandom(UInt64(seed))
      let file = random.pick(Self.examples)
      let text = try String(contentsOf: file, encoding: .utf8)
      let isWhole = random.oneIn(2)
      let extreme = random.pick(Self.extremes)
      let pieces = text.split(whereSeparator: \.isASCIIDigit)
      let chosen = random.number(0...max(0, pieces.count - 1))
      check(Self.replaced(text, by: extreme, only: isWhole ? nil : chosen), file)
    }
  }

  @Test(.slow) func `very long input does not crash`() throws {
    for seed in (0..<12).sliced {
      var random = SeededRandom(UInt64(seed))
      let file = random.pick(Self.examples)
      let text = try String(contentsOf: file, encoding: .utf8)
      let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
      let tail = lines.suffix(lines.count / 2).joined(separator: "\n")
      check(text + String(repeating: tail, count: 20_000 / (tail.utf8.count + 1) + 1), file)
    }
  }

  /// Replaces every number in the text, or only the one at index `chosen`.
  private static func replaced(_ text: String, by extreme: String, only chosen: Int?) -> String {
    var result = ""
    var number = -1
    var isInside = false
    for character in text {
      let isDigit = character.isASCIIDigit
      if isDigit, !isInside { number += 1 }
      let isReplaced = isDigit && (chosen == nil || chosen == number)
      if !isReplaced { result.append(character) } else if !isInside { result += extreme }
      isInside = isDigit
    }
    return result
  }

  private func check(_ text: String, _ file: URL) {
    let name = file.lastPathComponent
    var list = InputList()
    list.inputs.append(
      .init(
        file: SourceFile(id: FileID(0), path: name, bytes: Array(text.utf8)),
        origin: .scanned(directory: "extreme")))
    var options = Options()
    options.configuration = .none
    let reading = Reading.read(
      list, options: options, texts: [name: Array(text.utf8)], isClosed: true)
    let report = Checking.report(of: reading, options: options)
    #expect(report.clusters.count == reading.describedClusters.count, "\(file.path)")
  }
}

extension Character {
  fileprivate var isASCIIDigit: Bool { isASCII && isNumber }
}
