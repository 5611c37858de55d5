import ClusterAssembly
import ClusterModel
import FormatRegistry
import FormatSupport
import SpecFormats
import Syntax

/// Builds a cluster from the lines under `spec:`. `machines` supplies the control-plane nodes if
/// the spec does not give their number.
func cluster(_ spec: String, assuming machines: AssumedMachines? = nil) -> Cluster {
  let lines = spec.split(separator: "\n", omittingEmptySubsequences: false).map { "  " + $0 }
  let text =
    "apiVersion: haplan.dev/v1alpha1\nkind: Cluster\nmetadata: {name: test}\nspec:\n"
    + lines.joined(separator: "\n") + "\n"
  let file = SourceFile(id: FileID(0), path: "test.yaml", bytes: Array(text.utf8))
  let result = HaplanFormat.read(FormatInput(file))
  precondition(result.problems.isEmpty, "\(result.problems)")
  return Cluster(merging: result.parts, name: "test", assuming: machines) { _ in file }
}
