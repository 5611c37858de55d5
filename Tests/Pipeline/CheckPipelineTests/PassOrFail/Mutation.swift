import Foundation

/// An edit to the text of a cluster in `cases/formats.txt`. Every format there has the nodes cp1 to cp5
/// at 10.7.0.1 to 10.7.0.5 in three zones, one node to a line or file, so one edit fits them all.
enum Mutation: CaseIterable {
  case removeNode, removeBackend, removeEtcdEndpoint, mergeZones, breakLease, relaxRequirement
  case renameNode, addComment, addWorker, addTwoNodes

  typealias Files = [(path: String, text: String)]

  /// The edits that leave a finding behind.
  static let faults: [Mutation] = [.removeBackend, .removeEtcdEndpoint, .mergeZones, .breakLease]

  var isHarmful: Bool { ![.renameNode, .addComment, .addWorker, .addTwoNodes].contains(self) }

  /// Returns the edited files, or `nil` if they have nothing to edit. `number` selects a node from 2 to 5.
  func applied(to files: Files, node number: Int) -> Files? {
    let edited = edit(files, name: "cp\(number)", address: "10.7.0.\(number)")
    return edited.elementsEqual(files, by: ==) ? nil : edited
  }

  private func edit(_ files: Files, name: String, address: String) -> Files {
    let endpoint = ",https://\(address):2379"
    switch self {
    case .removeNode:
      let rest = files.filter { !$0.path.contains(name) }
      let shorter = Self.replacing("replicas: 5", "replicas: 3", in: rest)
      return Self.editLines(of: Self.replacing(endpoint, "", in: shorter)) {
        $0.contains(name) || $0.contains(address) ? [] : [$0]
      }
    case .removeBackend:
      return Self.editLines(of: files) { $0.contains("\(address):6443") ? [] : [$0] }
    case .removeEtcdEndpoint: return Self.replacing(endpoint, "", in: files)
    case .mergeZones:
      let zone = files.contains { $0.text.contains("zone-c") } ? "zone-c" : "zone-b"
      // Cluster API lists each zone once.
      let shorter = Self.editLines(of: files) { $0.contains("\(zone): {") ? [] : [$0] }
      return Self.replacing(zone, "zone-a", in: shorter)
    case .breakLease: return Self.replacing("10s", "20s", in: files)
    case .relaxRequirement: return Self.replacing("[2 machines]", "[1 machine]", in: files)
    case .renameNode: return Self.replacing(name, "server-\(name.suffix(1))", in: files)
    case .addComment: return files.map { ($0.path, "# Reviewed in May.\n" + $0.text) }
    case .addWorker:
      func next(_ text: String) -> String {
        text.replacing("worker1", with: "worker2").replacing("10.7.1.1", with: "10.7.1.2")
      }
      let own = files.filter { $0.path.contains("worker1") }
      guard own.isEmpty else { return files + own.map { (next($0.path), next($0.text)) } }
      return Self.editLines(of: Self.replacing("workers: 2", "workers: 3", in: files)) {
        $0.contains("worker1") ? [$0, next($0)] : [$0]
      }
    case .addTwoNodes: return Self.growing(files, byCopying: name, at: address)
    }
  }

  /// Adds cp6 and cp7 to the zone of cp5, and to every list that has the copied node.
  private static func growing(_ files: Files, byCopying name: String, at address: String) -> Files {
    let zone = files.contains { $0.text.contains("zone-c") } ? "zone-c" : "zone-a"
    func copies(of text: String) -> [String] {
      [6, 7].map { number in
        text.replacing(name, with: "cp\(number)").replacing(address, with: "10.7.0.\(number)")
          .replacing(/member-\d/, with: "member-\(number)").replacing(/net-\d/, with: "net-5")
          .replacing(/zone-[abc]/, with: zone)
      }
    }

    let own = files.filter { $0.path.contains(name) }
    // New nodes that copy a broken lease are new errors, so that growth is not harmless.
    if own.contains(where: { $0.text.contains("20s") }) { return files }
    let added = own.flatMap { zip(copies(of: $0.path), copies(of: $0.text)) }
    let endpoint = ",https://\(address):2379"
    let shared = editLines(of: files.filter { !$0.path.contains(name) }) { line in
      if line.contains(endpoint) {
        return [line.replacing(endpoint, with: endpoint + copies(of: endpoint).joined())]
      }
      return line.contains(name) || line.contains(address) ? [line] + copies(of: line) : [line]
    }
    return replacing("replicas: 5", "replicas: 7", in: shared) + own + added.map { ($0, $1) }
  }

  private static func replacing(_ old: String, _ new: String, in files: Files) -> Files {
    files.map { ($0.path.replacing(old, with: new), $0.text.replacing(old, with: new)) }
  }

  private static func editLines(of files: Files, _ edit: (String) -> [String]) -> Files {
    files.map {
      ($0.path, $0.text.components(separatedBy: "\n").flatMap(edit).joined(separator: "\n"))
    }
  }
}
