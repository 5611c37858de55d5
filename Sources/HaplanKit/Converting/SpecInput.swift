package import Discovery
internal import Settings
internal import Syntax

/// A generated spec as the only input of a run, without the user's settings.
package struct SpecInput {
  package private(set) var list = InputList()
  package private(set) var options = Options()

  package init(_ bytes: [UInt8], like other: Options) {
    options.configuration = .none
    options.jobs = other.jobs
    options.asOf = other.asOf
    let file = SourceFile(id: FileID(0), path: "cluster.yaml", bytes: bytes)
    list.inputs = [.init(file: file, origin: .named)]
  }
}
