internal import ClusterModel
package import Reporting
internal import Syntax

extension Redactor {
  /// Collects the secrets in the files that the output of a run can quote.
  package mutating func learn(_ reading: Reading) {
    var ids = Set(reading.inputs.lazy.filter(\.isRecognized).map(\.file.id))
    for cluster in reading.clusters { ids.formUnion(cluster.files) }
    for file in reading.files {
      guard let origin = file.origin else { continue }
      ids.formUnion([file.id] + origin.substitutions.map(\.definition.file))
    }
    for file in ids.compactMap(reading.file) { learn(file) }
  }
}
