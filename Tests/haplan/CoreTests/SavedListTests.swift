import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// `check` and `plan` read a server list as spreadsheets save it.
@Suite struct SavedListTests {
  private static let list = """
    Name,IP,Role,Site,Notes
    n1,10.0.0.1,master,Lund,Jörg's old box
    n2,10.0.0.2,master,Oslo,
    n3,10.0.0.3,master,Riga,

    """
  private static let commands = ["check", "plan --vip 10.0.0.9 -o text"]

  private static let forms: [String: Data?] = [
    "Windows-1252": list.replacing("\n", with: "\r\n").data(using: .isoLatin1),
    "CR alone": Data(list.replacing("\n", with: "\r").utf8),
    "UTF-8 with a byte order mark": Data(("\u{FEFF}" + list).utf8),
    "UTF-16 with tabs": list.replacing(",", with: "\t").data(using: .utf16),
    "semicolons": Data(list.replacing(",", with: ";").utf8),
    "empty rows": Data((list + String(repeating: ",,,,\r\n", count: 20_000)).utf8),
  ]

  private func run(_ command: String, on data: Data?, named name: String = "servers.csv") throws
    -> Haplan.Result
  {
    let directory = try TemporaryDirectory()
    try #require(data).write(to: directory.file(name))
    return try directory.haplan("\(command) \(name)")
  }

  @Test(arguments: forms.keys.sorted(), commands)
  func `every form gives the same answer`(form: String, command: String) throws {
    let (clean, saved) = (
      try run(command, on: Data(Self.list.utf8)), try run(command, on: Self.forms[form] ?? nil)
    )
    #expect(saved.status == 0 && saved.stdout == clean.stdout, "\(saved)")
  }

  @Test(arguments: commands) func `a problem names its value or its cause`(command: String) throws {
    let garbled = try run(
      command, on: Self.list.replacing("Lund", with: "Malmö").data(using: .isoLatin1))
    let misspelled = try run(
      command, on: Self.list.replacing("master,Lund", with: "mastr,Lund").data(using: .isoLatin1))
    let workbook = try run(command, on: Data([0x50, 0x4B, 3, 4, 0]), named: "servers.xlsx")

    for (result, text) in [
      (garbled, "invalid byte 0xF6"), (misspelled, "unknown role `mastr`"),
      (workbook, "save it as CSV"),
    ] {
      let output = result.stdout + result.stderr
      #expect(
        result.status == 2 && output.contains(text) && !output.contains("old box"), "\(result)")
    }
  }
}
