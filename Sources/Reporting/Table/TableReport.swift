package import FaultTolerance
package import Syntax

/// The result of `haplan table`.
package struct TableReport {
  package let clusters: [Assessment]
  package let files: FileTexts
  /// The haplan version.
  package let version: String

  package init(clusters: [Assessment], files: [SourceFile], version: String = "") {
    self.clusters = clusters
    self.version = version
    self.files = FileTexts(files)
  }
}
