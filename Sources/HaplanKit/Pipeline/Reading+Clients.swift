internal import ClusterAssembly
internal import ClusterModel
internal import Discovery
internal import Syntax

extension Reading {
  /// Keeps the files with only clients that were passed by name, if other files describe a cluster.
  static func keepClientFiles(_ readings: inout [FileReading]) {
    guard readings.contains(where: { !$0.documents.isEmpty }) else { return }
    for index in readings.indices
    where readings[index].isUnsupported && readings[index].isWellFormed
      && !readings[index].clients.isEmpty
    {
      (readings[index].isUnsupported, readings[index].isRecognized) = (false, false)
      readings[index].problems = []
    }
  }

  /// Adds the clients of all files to the assembled clusters.
  mutating func placeClients(_ readings: inout [FileReading], declared: [DeclaredCluster]) {
    let sources = readings.indices.filter { index in
      let reading = readings[index]
      let outcome = dispositions[reading.file.id]?.outcome ?? .member
      return !reading.clients.isEmpty && reading.isInUse && [.member, .shared].contains(outcome)
    }
    guard !sources.isEmpty else { return }
    var placement = ClientPlacement(
      describedClusters, documents: readings.flatMap(\.documents), declared: declared)
    var unplaced: [String] = []
    for index in sources {
      let reading = readings[index]
      guard let rule = placement.place(reading.clients, of: reading.file) else {
        if reading.origin == .named, !reading.isRecognized { unplaced.append(reading.file.path) }
        continue
      }
      readings[index].isRecognized = true
      dispositions[reading.file.id] = dispositions[reading.file.id] ?? Disposition(.member, rule)
    }
    describedClusters = placement.result
    guard !unplaced.isEmpty else { return }
    notices.append(
      "ignored \(Notices.list(unplaced)): the client's address is in no single cluster")
  }

  /// Records the templates whose addresses were read with an inventory as part of its cluster.
  mutating func recordUsedTemplates(_ readings: inout [FileReading]) {
    let templates = readings.indices.filter { readings[$0].skipRule == .template }
    guard !templates.isEmpty else { return }
    let used = Set(
      describedClusters.filter { $0.formats.contains(.ansibleInventory) }.flatMap(\.files))
    for index in templates
    where used.contains(readings[index].file.id) && readings[index].documents.isEmpty {
      readings[index].skipRule = nil
      dispositions[readings[index].file.id] = Disposition(.member, .ansibleTemplate)
    }
  }
}
