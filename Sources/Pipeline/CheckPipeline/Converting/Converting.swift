package import ClusterModel
internal import FormatSupport
internal import Reports
internal import Syntax

/// The specs of the clusters that were read, and the facts that they cannot hold.
package struct Converting {
  private static let commentPrefix = "# Conversion note: "

  private let reading: Reading
  /// The clusters as their specs read back, so that converting a spec again changes nothing.
  private let specs: [Cluster]
  private let losses: [ConversionLosses]

  package init(_ reading: Reading) {
    self.reading = reading
    let text = reading.clusters.map { SpecBuilder($0).yaml }.joined(separator: "---\n")
    let converted = Reading.read(spec: Array(text.utf8), like: reading.options)
    guard converted.clusters.count == reading.clusters.count else {
      let problems = converted.problems.prefix(1).map {
        "the output is not a valid spec: \($0.problem.message)"
      }
      specs = reading.clusters
      losses = specs.map { _ in ConversionLosses(facts: problems) }
      return
    }
    specs = converted.clusters.sorted { $0.anchor < $1.anchor }
    losses = ConversionLosses.all(of: reading, specs: specs, in: converted)
  }

  /// One document for each cluster, below comments that name its losses.
  package var yaml: [UInt8] {
    let documents = specs.indices.map {
      comments(at: $0, losses[$0].all) + SpecBuilder(specs[$0]).yaml
    }
    return Array(documents.joined(separator: "---\n").utf8)
  }

  /// Whether the YAML has everything that the input has, so that it can replace the input.
  package var isLossless: Bool {
    let spec = SourceFile(id: FileID(0), path: "cluster.yaml", bytes: yaml)
    return losses.allSatisfy(\.facts.isEmpty)
      && reading.files.allSatisfy { $0.isVerbatim && $0.isPreserved(by: spec) }
  }

  /// The only cluster as JSON, or `nil` if there are several, which JSON cannot hold.
  package var json: [UInt8]? {
    specs.count > 1 ? nil : specs.first.map { SpecBuilder($0).document.render() } ?? []
  }

  /// The losses, for standard error.
  package var notices: [String] {
    zip(reading.clusters, losses).flatMap { cluster, losses in
      losses.all.map { "\(cluster.name): \($0)" }
    }
  }

  /// Returns the comments and the notices for the spec of a changed version of one of the clusters.
  package func droppedFacts(of cluster: Cluster) -> (comments: String, notices: [String]) {
    guard let index = reading.clusters.firstIndex(where: { $0.name == cluster.name }) else {
      return ("", [])
    }
    let facts = losses[index].facts
    return (comments(at: index, facts), facts.map { "\(cluster.name): \($0)" })
  }

  /// The notes of an earlier conversion still hold, so they are kept.
  private func comments(at index: Int, _ losses: [String]) -> String {
    let anchor = reading.clusters[index].anchor
    let above = reading.file(anchor.file)?.bytes.prefix(Int(anchor.start)).suffix(1 << 14) ?? []
    let earlier = above.split(separator: 0x0A).reversed().prefix { !$0.starts(with: "---".utf8) }
      .filter { $0.starts(with: Self.commentPrefix.utf8) }.reversed()
      .map { String(decoding: $0, as: UTF8.self) }
    return (earlier + losses.map { Self.commentPrefix + $0 }).map { Visible.text($0) + "\n" }
      .uniqued.joined()
  }
}
