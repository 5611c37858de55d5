package import Discovery

/// The edits that `improve --diff` prints and `improve --write` applies.
package struct TopologyPatch {
  /// The user's own files with the changes applied.
  package internal(set) var files: [FixResult.Change] = []
  /// The reasons why other clusters cannot be edited.
  package internal(set) var refusals: [String] = []
  /// The values that the user must still fill in, and the changes that the patch leaves out.
  package internal(set) var notices: [String] = []
  /// The changes to each edited cluster, as imperatives.
  package internal(set) var changes: [(cluster: String, steps: [String])] = []
  /// The clusters that still miss their goal after the patch.
  package internal(set) var unresolved: [String] = []

  /// Returns the reasons why `--fix` would not write these files.
  package func writeRefusals(in list: InputList, except standardInputName: String?) -> [String] {
    let scope = WriteScope(list)
    return files.map(\.path).filter { $0 != standardInputName }.compactMap { path in
      let reason = FixedFiles.refusal(of: path, from: list.sources[path]) ?? scope.refusal(of: path)
      return reason.map { "cannot write \(path): \($0)" }
    }
  }
}
