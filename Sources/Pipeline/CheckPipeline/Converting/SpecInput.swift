package import InputLoading
internal import ProjectConfig
internal import Syntax

/// A generated spec as the only input of a run, without the user's settings.
package struct SpecInput {
  /// The list with the spec as its only input.
  package private(set) var list = InputList()
  /// The options to read it with.
  package private(set) var options = Options()

  package init(_ bytes: [UInt8], like other: Options) {
    options.configuration = .none
    options.jobs = other.jobs
    options.asOf = other.asOf
    let file = SourceFile(id: FileID(0), path: "cluster.yaml", bytes: bytes)
    list.inputs = [.init(file: file, origin: .named)]
  }
}
