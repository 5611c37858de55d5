package import FormatSupport
internal import ProvisioningFormats
package import Syntax

extension DataValue {
  /// Returns the values of all documents, or none if the file has another syntax.
  package static func all(in file: SourceFile) -> [DataValue] {
    let input = FormatInput(file)
    if input.isPage || input.looksLikeScript { return [] }
    guard input.documents.problems.isEmpty,
      input.documents.documents.contains(where: { $0.root.kind != .scalar })
    else { return InventoryEditing(file)?.values ?? [] }
    return input.documents.documents.flatMap { all(in: $0.root) }
  }
}
