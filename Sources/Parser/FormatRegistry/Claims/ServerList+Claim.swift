internal import ClusterModel
internal import CommandFormats
package import FormatSupport
package import SpecFormats
package import Syntax

extension ServerList {
  /// Returns `nil` if the file is another tool's config, or describes one or more clusters.
  package init?(_ file: SourceFile, companions: (any Companions)? = nil) {
    self.init(FormatInput(file, companions: companions), isOtherConfig: Self.isOtherConfig)
  }

  /// Returns whether another format certainly owns a file that lists machines.
  private static func isOtherConfig(_ input: FormatInput) -> Bool {
    // If no format has any facts, the file need not be read as a description once more.
    if !input.hasObjects, !ScriptLimit.isExceeded(by: input),
      Formats.readFixedSchemas(input).parts.isEmpty
    {
      return false
    }
    let other = Formats.read(input)
    guard other.parts.contains(where: { !$0.stated.isDescription }) else {
      return other.parts.isEmpty && input.hasObjects && !input.hasOurHeader
    }
    return other.template != nil || ClaimResolver(input, formats: other).isFormatCertain
  }
}
