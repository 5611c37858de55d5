/// Renders each finding on one line, as `path:line:column: severity[rule] message`.
package enum CheckConcise {
  /// Returns the report as UTF-8.
  package static func render(_ report: CheckReport) -> [UInt8] {
    report.entries.reduce(into: []) { $0 += Array(($1.line + "\n").utf8) }
  }
}
