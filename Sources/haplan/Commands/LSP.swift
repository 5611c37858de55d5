import ArgumentParser
import LanguageService
import SystemCalls

struct LSP: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "lsp",
    abstract: "Run the language server on standard input and output.",
    discussion: """
      The server provides diagnostics as you type, fixes as code actions, and the cluster's fault \
      tolerance as a code lens and on hover. Configure your editor's LSP client to run `haplan lsp` \
      for YAML, JSON, systemd units and load balancer configs. Unrelated files are ignored.
      """)

  func run() throws {
    let status = LanguageServer.serve(
      read: { System.readSome(0) ?? [] },
      write: { bytes in
        do throws(ExitStatus) { try Output.print(bytes) } catch { Output.exit(error) }
      })
    throw status == 0 ? ExitStatus.done : ExitStatus.found
  }
}
