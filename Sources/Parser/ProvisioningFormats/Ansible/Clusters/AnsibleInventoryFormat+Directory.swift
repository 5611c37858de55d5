internal import ClusterModel
internal import FormatSupport
package import Syntax

/// Tells the user about the files of an inventory directory that are read as one.
extension AnsibleInventoryFormat {
  /// Returns the problem of a file that was passed without the main one, which merges it.
  package static func problem(ofMergedFile file: SourceFile) -> InputProblem {
    let directory = ShellWord.quoted(PathName.directory(of: file.path) ?? ".")
    return InputProblem(
      "this file is only part of an Ansible inventory; to check all of it, run "
        + "`haplan check \(directory)`", Span(file.id, 0, 0))
  }

  /// Names the files whose control-plane hosts form one cluster only because of ansible.cfg.
  static func noteMergedFiles(beside input: FormatInput, in result: inout ReadResult) {
    guard result.parts.count == 1, InventoryDirectory.isConfigured(around: input) else { return }
    let others = InventoryDirectory.othersWithControlPlane(beside: input)
    guard !others.isEmpty else { return }

    let names = ([input.file.path] + others).map { PathName.base($0) }.sorted()
    result.parts[0].stated.guesses.append(
      Located(.oneInventory(files: names), result.parts[0].anchor))
  }
}
