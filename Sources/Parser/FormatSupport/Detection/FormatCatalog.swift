/// The list of all formats, as a single reader sees it. A script, a playbook or a Terraform resource can
/// write a file of any format, and its reader passes that text to the catalog instead of naming other readers.
package protocol FormatCatalog: Sendable {
  /// The signatures of the formats, and of everything else that reads a file.
  static var signatures: Signature { get }

  /// The scanner for the words of `signatures`.
  static var scanner: WordScanner { get }

  /// Returns the formats that apply to this kind of file and detect it.
  static func detected(in input: FormatInput) -> [any Format.Type]

  /// Returns whether a format with this trait detects the file.
  static func detects(_ input: FormatInput, as trait: ReaderTrait) -> Bool

  /// Reads a file with every applicable format.
  static func read(_ input: FormatInput) -> ReadResult
}

/// The catalog of a text that one reader parses for itself.
enum NoFormats: FormatCatalog {
  static let signatures = Signature([])
  static let scanner = WordScanner([])

  static func detected(in input: FormatInput) -> [any Format.Type] { [] }

  static func detects(_ input: FormatInput, as trait: ReaderTrait) -> Bool { false }

  static func read(_ input: FormatInput) -> ReadResult { ReadResult() }
}
