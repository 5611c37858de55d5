internal import CheckPipeline
internal import OutputSupport
internal import Planning
internal import ProjectConfig
internal import Reports
internal import Runbooks
internal import SpecFormats
internal import Syntax

/// The JSON Schemas that haplan publishes, generated from the shapes that it reads and writes.
package enum Schemas {
  private static let shapes: [(name: String, shape: Shape, allowsUnknownKeys: Bool)] = [
    ("cluster", ClusterSchema.document, false),
    ("plan-request", PlanRequestSchema.document, false),
    ("check-report", CheckJSON.form(FileTexts([])).shape, true),
    ("table-report", TableJSON.form(FileTexts([])).shape, true),
    ("table-summary-report", FleetSummary.form.shape, true),
    ("table-comparison-report", DesignComparison.form.shape, true),
    ("status-report", StatusReport.form.shape, true),
    ("can-drain-report", DrainReport.form.shape, true),
    ("what-if-report", WhatIfJSON.form.shape, true),
    ("inputs-report", InputsJSON.form(FileTexts([])).shape, true),
    ("diff-report", DiffJSON.form.shape, true),
    ("improve-report", ImproveJSON.form(FileTexts([])).shape, true),
    ("plan-report", PlanJSON.form(MigrationJSON.form).shape, true),
    ("migration-report", MigrationJSON.form.shape, true),
    ("config", ConfigurationShape.document, false),
    ("baseline", Baseline.shape, false),
  ]

  /// The names that `haplan schema` accepts.
  package static var names: [String] { shapes.map(\.name) }

  /// Returns the shape of a schema, or `nil` for an unknown name.
  static func shape(of name: String) -> Shape? { shapes.first { $0.name == name }?.shape }

  /// Returns a schema as JSON, or `nil` for an unknown name. Unless `allowsDescriptions` is set, a
  /// cluster file without a header must be a spec too.
  package static func bytes(of name: String, allowsDescriptions: Bool = true) -> [UInt8]? {
    guard let (_, shape, allowsUnknownKeys) = shapes.first(where: { $0.name == name }) else {
      return nil
    }
    let head: JSONValue = [
      "$schema": "https://json-schema.org/draft/2020-12/schema",
      "$id": "https://haplan.dev/schemas/\(name).schema.json", "title": "haplan \(name)",
    ]
    let writer = SchemaWriter(allowsUnknownKeys: allowsUnknownKeys)
    guard name == "cluster" else { return head.with(writer.schema(of: shape)).render() }
    // Without a header, a file may be a description, whose other keys and shapes are valid too.
    return head.with([
      "if": hasHeader, "then": writer.schema(of: shape),
      "else": allowsDescriptions
        ? writer.openSchema(of: ClusterSchema.body) : writer.schema(of: ClusterSchema.body),
    ]).render()
  }

  /// The condition that a document starts like a spec, even if it lacks a part of the header.
  private static var hasHeader: JSONValue {
    let pairs = [["apiVersion", "kind"], ["apiVersion", "spec"], ["kind", "spec"]]
    return [
      "properties": ["apiVersion": ["pattern": "^haplan\\.dev/"]],
      "anyOf": .list(pairs.map { ["required": .texts($0)] }),
    ]
  }
}
