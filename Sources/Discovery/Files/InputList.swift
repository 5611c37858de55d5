package import Folding
package import Settings
package import Syntax

/// The files of one run, in the order of their paths.
package struct InputList: Sendable {
  /// How a file came to be an input.
  package enum Origin: Hashable, Sendable {
    /// Given by name, or standard input.
    case named
    /// Found in this folder given by name.
    case walked(folder: String)

    /// The folder that was walked; `nil` for a file given by name.
    package var root: String? { if case .walked(let folder) = self { folder } else { nil } }
  }

  /// A file that could be read, and how it came to be an input.
  package struct Input: Sendable {
    package let file: SourceFile
    package let origin: Origin
    /// `nil` where nothing in its path says that it is one.
    package var copy: BackupMarker?
    /// The nearest configuration; `nil` where there is none.
    package var configuration: Configuration?

    package init(
      file: SourceFile, origin: Origin, copy: BackupMarker? = nil,
      configuration: Configuration? = nil
    ) {
      self.file = file
      self.origin = origin
      self.copy = copy
      self.configuration = configuration
    }
  }

  package var inputs: [Input] = []
  /// Inputs that could not be read, with the reason.
  package var unreadable: [(path: String, message: String)] = []

  /// The files, in the order of the inputs.
  package var files: [SourceFile] { inputs.map(\.file) }

  /// What a walk met and could not read, with the reason: anybody's, so a problem only where the
  /// user wants to know of everything.
  package var leftOut: [(path: String, message: String)] = []

  /// Folders of tests that have descriptions in them, which nobody's machines have.
  package var testData: [String] = []

  /// What a running cluster did not tell.
  package var remarks: [String] = []

  /// Configurations that say what they must not.
  package var faults: [ConfigurationFinder.Fault] = []

  /// The scanned directories, as absolute paths, whose config declares clusters.
  package var declaringScans: [(root: String, configuration: Configuration)] = []

  package init() {}

  /// The same inputs with other texts, by path.
  package func with(_ texts: [String: [UInt8]]) -> InputList {
    var list = self
    for (index, input) in inputs.enumerated() {
      guard let text = texts[input.file.path] else { continue }
      let file = SourceFile(id: input.file.id, path: input.file.path, bytes: text)
      list.inputs[index] = Input(
        file: file, origin: input.origin, copy: input.copy, configuration: input.configuration)
    }
    return list
  }
}
