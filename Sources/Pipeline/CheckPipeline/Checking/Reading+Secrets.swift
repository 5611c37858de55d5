internal import ClusterModel
internal import OutputSupport
internal import Syntax

extension Redactor {
  /// Collects the secrets in the files that the output of a run can quote.
  package mutating func learn(_ reading: Reading) {
    var quotableFiles = Set(reading.inputs.lazy.filter(\.isRecognized).map(\.file.id))
    for cluster in reading.clusters { quotableFiles.formUnion(cluster.files) }

    // A rendered template has values from the files that define its variables.
    for file in reading.files {
      guard let template = file.origin else { continue }
      let variableFiles = template.substitutions.map(\.definition.file)
      quotableFiles.formUnion([file.id] + variableFiles)
    }

    for file in quotableFiles.compactMap(reading.file) { learn(file) }
  }
}
