/// A file format that haplan reads. A format recognizes its documents by content rather than by
/// file name, and extracts facts with their source locations. Evaluating them is left to the rules.
package protocol Format: Sendable {
  /// The words that every text in this format contains. The format never sees other files.
  static var signature: Signature { get }

  /// The ways in which other readers must treat the format (default: none).
  static var traits: [ReaderTrait] { get }

  /// Detects the format in a file that matches the signature, without parsing. Call it through
  /// `FormatInput.detection(of:)`.
  static func detect(_ input: FormatInput) -> Detection

  /// Reads the documents in this format and ignores the rest of the file.
  static func read(_ input: FormatInput) -> ReadResult
}

extension Format {
  /// Most formats need no special treatment.
  package static var traits: [ReaderTrait] { [] }
}

/// A property of a format that code outside its module needs, since that code cannot name the format.
package enum ReaderTrait: Sendable {
  /// The format applies to a file of haplan specs, which skips the signatures.
  case readsSpecs
  /// The format is read separately, or is never embedded in a script.
  case neverEmbedded
  /// In documentation, the format is only an example. It counts if a script writes it to a file.
  case embeddedOnlyAsFile
  /// The format is a table, a log or a dump that may be too long to search for commands.
  case longOutput
}

/// How confident a format is, before parsing, that it can read a file.
package enum Detection: Comparable, Sendable {
  /// The file is not in this format.
  case none
  /// The file may be in this format, and reading it decides.
  case possible
  /// The file is meant to be in this format, so its syntax errors are reported.
  case certain
}
