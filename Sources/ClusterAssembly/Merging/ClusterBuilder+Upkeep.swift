internal import ClusterModel
internal import Syntax

extension ClusterBuilder {
  /// Returns the upkeep facts of all documents, under the cluster's own machine and member names.
  mutating func buildUpkeep(etcd: EtcdCluster) -> Upkeep {
    var merged = Upkeep()
    var places: [String: Int] = [:]
    // A report or a PEM file takes precedence over a date in a spec.
    for document in documents.filter(\.part.isWhole) + documents.filter({ !$0.part.isWhole }) {
      let upkeep = document.part.stated.upkeep
      for certificate in certificates(of: document) {
        let key = certificate.name + (certificate.machine == nil ? document.path : "")
        guard let index = places[key] else {
          places[key] = merged.certificates.count
          merged.certificates.append(certificate)
          continue
        }
        // If two observations differ, the later date belongs to the renewed certificate.
        let known = merged.certificates[index]
        let isDeclared = documents.contains { $0.part.isWhole && $0.file == known.span.file }
        if isDeclared || certificate.expires > known.expires {
          merged.certificates[index] = certificate
        }
        merged.certificates[index].names = certificate.names ?? known.names
      }
      for var database in upkeep.databases {
        let byID = etcd.members.first { $0.id != nil && $0.id == database.id }
        guard let member = byID ?? member(database.member, of: etcd) else { continue }
        database.member = member.name
        merged.databases.removeAll { $0.member == member.name }
        merged.databases.append(database)
      }
      merged.serverBackups += upkeep.serverBackups
      merged.declaredBackup = merged.declaredBackup ?? upkeep.declaredBackup
      merged.snapshots += upkeep.snapshots
    }
    return merged
  }

  private mutating func certificates(of document: Document) -> [Certificate] {
    let certificates = document.part.stated.upkeep.certificates
    guard !certificates.isEmpty else { return [] }
    let own = node(of: document) ?? machine(ofReport: document)
    let hosts = hosts()
    return certificates.map { certificate in
      var certificate = certificate
      let name = certificate.machine ?? own
      certificate.machine = name.map { name in hosts[name].map { nodes[$0].name } ?? name }
      return certificate
    }
  }

  /// Returns the machine that a report's file name or directory names, or else the only one next to it.
  private mutating func machine(ofReport document: Document) -> String? {
    let hosts = hosts()
    let words = PathName.base(document.path).split { "-_.".contains($0) }
    // The longest name wins, so that `cp-1-certs.txt` belongs to `cp-1`, not to `cp`.
    let named = nodes.map(\.name).filter { name in
      words.firstRange(of: name.split { "-_.".contains($0) }) != nil
    }
    if let name = named.max(by: { $0.count < $1.count }) { return name }
    let home = MachineDirectories.machineDirectory(of: document).path
    let folder = PathName.base(home)
    if let index = hosts[machineNames[folder] ?? folder] { return nodes[index].name }
    let neighbors = documents.filter { MachineDirectories.machineDirectory(of: $0).path == home }
    let reports = neighbors.count { $0.part.format == .certificateReport }
    let machines = Set(neighbors.compactMap(node(of:)))
    guard reports == 1 else { return nil }
    if machines.count == 1 { return machines.first }
    return nodes.count == 1 ? nodes[0].name : nil
  }
}
