internal import ClusterModel
internal import Syntax

extension ClusterBuilder {
  /// Returns the maintenance facts of all documents, under the cluster's own machine and member names.
  mutating func buildMaintenance(etcd: EtcdCluster) -> MaintenanceFacts {
    var merged = MaintenanceFacts()
    var places: [[String?]: Int] = [:]
    var anonymous: [EtcdDatabase] = []
    // A report or a PEM file takes precedence over a date in a spec.
    for document in documents.filter(\.part.isWhole) + documents.filter({ !$0.part.isWhole }) {
      let maintenance = document.part.stated.maintenance
      for certificate in certificates(of: document) {
        let key = [Self.slot(of: certificate, in: document.path), certificate.authority]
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
      anonymous += maintenance.databases.filter(\.member.isEmpty).filter { $0.id == nil }
      for var database in maintenance.databases where !database.member.isEmpty || database.id != nil
      {
        let byID = etcd.members.first { $0.id != nil && $0.id == database.id }
        guard let member = byID ?? member(database.member, of: etcd) else { continue }
        database.member = member.name
        merged.databases.removeAll { $0.member == member.name }
        merged.databases.append(database)
      }
      merged.serverBackups += maintenance.serverBackups
      merged.declaredBackup = merged.declaredBackup ?? maintenance.declaredBackup
      merged.snapshots += maintenance.snapshots
      merged.pressures += maintenance.pressures
      merged.showsWebhooks = merged.showsWebhooks || !document.part.stated.objects.webhooks.isEmpty
      if let host = document.host { merged.collectedHosts.insert(machines.name(of: host)) }
    }
    if merged.databases.isEmpty { merged.databases = anonymous.suffix(1) }
    merged.certificates = Self.firstToExpire(merged.certificates)
    return merged
  }

  /// Returns the key under which a machine has one certificate. Reports of unknown machines stay apart.
  private static func slot(of certificate: Certificate, in path: String) -> String {
    certificate.name + (certificate.machine == nil ? path : "")
  }

  /// Keeps the first to expire of a machine's CAs with the same role, because it needs all of them. A date without a
  /// subject, as in a spec or kubeadm's report, yields to the certificates themselves.
  private static func firstToExpire(_ certificates: [Certificate]) -> [Certificate] {
    func slot(_ certificate: Certificate) -> String {
      Self.slot(of: certificate, in: "\(certificate.span.file)")
    }
    let named = Dictionary(grouping: certificates.filter { $0.authority != nil }, by: slot)
    guard !named.isEmpty else { return certificates }
    return certificates.uniqued(by: slot).map { certificate in
      named[slot(certificate)]?.min { $0.expires < $1.expires } ?? certificate
    }
  }

  private mutating func certificates(of document: Document) -> [Certificate] {
    let certificates = document.part.stated.maintenance.certificates.flatMap { certificate in
      guard certificate.isOnEveryNode else { return [certificate] }
      return nodes.filter(\.isControlPlane).map { node in
        var copy = certificate
        copy.machine = node.name
        return copy
      }
    }
    guard !certificates.isEmpty else { return [] }
    let own = node(of: document) ?? machine(ofReport: document)
    return certificates.compactMap { certificate in
      var certificate = certificate
      let name = certificate.machine ?? own
      // Workers report their copies of the CAs too.
      if document.part.isLive, let name, machines[name] == nil, certificate.role.isAuthority {
        return nil
      }
      certificate.machine = name.map { name in machines[name].map { nodes[$0].name } ?? name }
      return certificate
    }
  }

  /// Returns the machine that a report's file name or directory names, or else the only one next to it.
  private mutating func machine(ofReport document: Document) -> String? {
    let words = PathName.base(document.path).split { "-_.".contains($0) }
    // The longest name wins, so that `cp-1-certs.txt` belongs to `cp-1`, not to `cp`.
    let named = nodes.map(\.name).filter { name in
      words.firstRange(of: name.split { "-_.".contains($0) }) != nil
    }
    if let name = named.max(by: { $0.count < $1.count }) { return name }
    let home = MachineDirectories.machineDirectory(of: document).path
    let directory = PathName.base(home)
    if let index = machines[machines.name(of: directory)] { return nodes[index].name }
    let neighbors = documents.filter { MachineDirectories.machineDirectory(of: $0).path == home }
    let reports = neighbors.count { $0.part.format == .certificateReport }
    let owners = Set(neighbors.compactMap(node(of:)))
    guard reports == 1 else { return nil }
    if owners.count == 1 { return owners.first }
    return nodes.count == 1 ? nodes[0].name : nil
  }
}
