import ArgumentParser
import OutputSupport
import UserManual

struct SchemaCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "schema",
    abstract: "Print the JSON Schema for the cluster spec or a JSON report.",
    discussion: """
      EXAMPLES
        haplan schema cluster > cluster.schema.json
      """)

  @Argument(
    help: "Schema name: \(Schemas.names.joined(separator: ", ")). Omit it to list the names.",
    completion: .list(Schemas.names))
  var name: String?

  func run() throws {
    guard let name else {
      return try Output.print(Schemas.names.map { "\($0)\n" }.joined())
    }
    guard let bytes = Schemas.bytes(of: name) else {
      throw Refusal(
        "unknown schema `\(name)`; expected one of \(Schemas.names.joined(separator: ", "))")
    }
    try Output.print(bytes)
  }
}
