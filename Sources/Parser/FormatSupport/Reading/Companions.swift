package import Syntax

/// Provides access to the files near an input.
package protocol Companions: AnyObject {
  func file(_ path: String) -> SourceFile?
  func files(inDirectory directory: String, ending: String) -> [SourceFile]
  func names(inDirectory directory: String) -> (files: [String], directories: [String])
  func add(_ rendering: TemplateOrigin, at path: String) -> FileID?
  /// An object that a reader has computed once for the whole run. Only that reader knows its type.
  var runContext: AnyObject? { get }
  /// The results that the inputs of a run share.
  var shared: SharedResults? { get }
  /// Whether signatures and other filters may skip files.
  var usesShortcuts: Bool { get }
}

extension Companions {
  /// Only tests turn the shortcuts off.
  package var usesShortcuts: Bool { true }

  /// Without a context, each file is read by itself.
  package var runContext: AnyObject? { nil }

  /// Shares no results by default.
  package var shared: SharedResults? { nil }

  /// Keeps no rendered templates by default.
  package func add(_ rendering: TemplateOrigin, at path: String) -> FileID? { nil }

  /// Returns no entries by default.
  package func names(inDirectory directory: String) -> (files: [String], directories: [String]) {
    ([], [])
  }
}
