internal import InstallerFormats
package import Syntax

extension Reading {
  /// Returns the step that each Cluster API template needs if these edits change it.
  package func stepsForTemplates(changedBy edits: [TextEdit]) -> [Located<String>] {
    edits.map(\.span.file).uniqued.compactMap(file).flatMap { file in
      ImmutableTemplate.all(in: file).filter { template in
        edits.contains { $0.span.file == file.id && template.isChanged(by: $0, in: file) }
      }.map { Located($0.instruction, $0.span) }
    }
  }
}
