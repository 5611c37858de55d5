internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// An earlier `status -o json` report, used to find what has changed since.
package struct SavedStatus {
  /// The saved state of one cluster. Unavailable components are stored by ID, such as `node:m1`.
  private typealias Cluster = (
    verdict: String?, gone: Set<String>, unconfirmed: Set<String>, now: String?
  )

  private var clusters: [String: Cluster] = [:]

  /// Parses a saved report. Returns `nil` if the text is not one.
  package init?(_ text: String) {
    let file = SourceFile(id: FileID(0), path: "status.json", text: text)
    guard let root = JSONParser.parse(file).documents.first?.root, let list = root["clusters"],
      root["formatVersion"] != nil
    else { return nil }
    for item in list.items {
      guard let name = item["name"]?.text, let verdict = item["verdict"]?.text else { return nil }
      let now = item["now"]
      let gone = now?["gone"]?.items.compactMap { $0["name"]?.text } ?? []
      // Reports without a summary worded their verdicts differently, so these cannot be compared.
      let isComparable = item["summary"] != nil
      let unconfirmed = (now?["components"].map { Array($0.items) } ?? []).filter {
        $0["state"]?.text == "unconfirmed"
      }
      clusters[name] = (
        isComparable ? verdict : nil, Set(gone), Set(unconfirmed.compactMap { $0["name"]?.text }),
        isComparable ? now?["verdict"]?.text : nil
      )
    }
  }

  /// Returns a phrase for each change since the saved report.
  func changes(to assessment: Assessment) -> [String] {
    guard let earlier = clusters[assessment.cluster.name] else { return ["new cluster"] }
    let outages = assessment.cluster.stated.outages ?? []
    var changes = assessment.cluster.spoken(
      outages.filter { !earlier.gone.contains($0.identifier) })
    let unconfirmed = assessment.cluster.stated.presence.unconfirmed
    let doubtful = unconfirmed.flatMap { [$0.identifier, "node:\($0.machine ?? $0.name)"] }
    changes += unconfirmed.filter { !earlier.unconfirmed.contains($0.identifier) }.doubts.map(
      \.unknown.text)
    let still = Set(outages.map(\.identifier))
    changes += earlier.gone.subtracting(still).subtracting(doubtful).sorted().map {
      "\($0.split(separator: ":", maxSplits: 1).last ?? "") is back"
    }
    if let verdict = earlier.verdict, verdict != assessment.verdict {
      changes.append("previously: \(verdict)")
    }
    if changes.isEmpty, let now = assessment.now?.verdict, let was = earlier.now, now != was {
      changes.append("previous fault tolerance: \(was)")
    }
    return changes
  }

  /// Returns the names of the saved clusters that are not in `clusters`.
  func missing(in clusters: [Assessment]) -> [String] {
    Set(self.clusters.keys).subtracting(clusters.map(\.cluster.name)).sorted()
  }
}
