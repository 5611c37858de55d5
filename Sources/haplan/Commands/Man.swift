import ArgumentParser
import OutputSupport
import UserManual

struct Man: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "man",
    abstract: "Generate man pages.",
    discussion: """
      EXAMPLES
        haplan man haplan-check | man -l -
        haplan man --output-dir /usr/local/share/man
      """)

  @Argument(help: "Page to print: haplan, haplan-check, …, haplan.yaml.")
  var page = "haplan"

  @Option(
    name: .customLong("output-dir"),
    help: ArgumentHelp(
      "Write all pages to man1 and man5 in this directory.", valueName: "directory"),
    completion: .directory)
  var folder: String?

  func run() throws {
    let pages = ManPages.pages(help: Array(Haplan._dumpHelp().utf8))
    if let folder {
      for page in pages {
        let path = "\(folder)/man\(page.section)/\(page.name).\(page.section)"
        try Output.deliver(Array(page.text.utf8), to: path, makingDirectory: true)
      }
      return
    }
    guard let page = pages.first(where: { $0.name == page }) else {
      throw Refusal(
        "unknown man page `\(self.page)`; expected one of "
          + pages.map(\.name).joined(separator: ", "))
    }
    try Output.print(page.text)
  }
}
