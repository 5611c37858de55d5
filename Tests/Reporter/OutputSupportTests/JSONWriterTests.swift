import Foundation
import Syntax
import Testing

@testable import OutputSupport

@Suite struct JSONWriterTests {
  /// A document with one field.
  private func written(_ value: JSONValue) -> String {
    String(decoding: (["x": value] as JSONValue).render(), as: UTF8.self)
  }

  /// Returns the field's value as Foundation parses it.
  private func readBack(_ value: JSONValue) throws -> Any? {
    let json = try JSONSerialization.jsonObject(with: Data(written(value).utf8))
    return try #require(json as? [String: Any])["x"]
  }

  @Test func `output is indented by two spaces`() {
    let value: JSONValue = [
      "z": 1, "empty": [:], "left out": nil, "list": ["a", ["b": true], ["c", "d"], []],
      "none": .texts([]), "a": .null, "decimal": .number("1.5"),
    ]
    #expect(
      String(decoding: value.render(), as: UTF8.self) == """
        {
          "z": 1,
          "empty": {},
          "list": [
            "a",
            {
              "b": true
            },
            [
              "c",
              "d"
            ],
            []
          ],
          "none": [],
          "a": null,
          "decimal": 1.5
        }

        """)
    #expect(
      String(decoding: value.render(isCompact: true), as: UTF8.self)
        == #"{"z":1,"empty":{},"list":["a",{"b":true},["c","d"],[]],"none":[],"a":null,"#
        + "\"decimal\":1.5}\n")
  }

  @Test(arguments: [
    0.0, -0.0, 1, 13, 0.1, 1.02e-4, 1e-300, Double.leastNonzeroMagnitude, 1.7976931348623157e308,
    0.1 + 0.2, 9804, 1e21,
    2.0 / 3,
  ])
  func `doubles round-trip`(_ value: Double) throws {
    let text = JSONForm<[Double]>.list(of: .number).render([value])
    #expect(try JSONDecoder().decode([Double].self, from: Data(text)) == [value])
  }

  @Test(arguments: [Double.nan, .infinity, -.infinity])
  func `infinity and NaN are null`(_ value: Double) {
    #expect(JSONForm<Double>.number.render(value) == Array("null\n".utf8))
  }

  @Test func everyScalarReadsBack() throws {
    var text = ""
    for value in (0...0xFFFF).map(UInt32.init) + [0x1F680, 0xE0001, 0xE007F, 0x10FFFF] {
      if let scalar = Unicode.Scalar(value) { text.unicodeScalars.append(scalar) }
    }
    let read = try #require(try readBack(.text(text)) as? String)
    #expect(Array(read.unicodeScalars) == Array(text.unicodeScalars))
  }

  @Test func `terminal control characters are escaped`() {
    let text = written(.text("\u{1B}[31m\u{9B}\u{7F}\u{202E}\u{2028}\u{E0001}\u{0}é日"))
    #expect(
      text.contains(
        #""\u001b[31m\u009b\u007f\u202e\u2028\udb40\udc01\u0000é日""#))
  }

  @Test func keysAreEscapedToo() {
    let value: JSONValue = ["a\"\n": 1]
    #expect(
      String(decoding: value.render(isCompact: true), as: UTF8.self) == "{\"a\\\"\\n\":1}\n")
  }

  @Test func `counts too large for a double are strings`() {
    func written(_ count: String) -> String {
      String(decoding: JSONForm<String>.decimals.render(count), as: UTF8.self)
    }
    #expect(written("9007199254740992") == "9007199254740992\n")
    #expect(written("9007199254740993") == "\"9007199254740993\"\n")
    let huge = String(repeating: "9", count: 40)
    #expect(written(huge) == "\"\(huge)\"\n")
  }
}
