internal import ClusterModel
internal import Syntax

/// A document that better sources of the same cluster replace. Documents are given by index.
struct Supersession {
  let document: Int
  /// The better sources, nearest first. There is at least one.
  let replacements: [Int]
  let rule: AssemblyRule
}

/// Rules that drop a weak source if a better one describes the same cluster.
enum SupersedingRules {
  typealias Rule = @Sendable ([Document]) -> [Supersession]

  /// Each rule sees the documents that the rules before it kept, so no two replace each other.
  static let all: [Rule] = [
    markers, repeatedMarkers, terraformCounts, generatedConfigs, scriptLists,
    HelperScripts.supersessions,
  ]

  /// A marker shows only that a control plane exists, so any other description replaces it.
  private static func markers(_ documents: [Document]) -> [Supersession] {
    supersede(in: documents, .marker, weak: \.isMarker) { $0.part.provenance.limit != .sample }
  }

  /// One marker per cluster name is enough.
  private static func repeatedMarkers(_ documents: [Document]) -> [Supersession] {
    var firsts: [String?: Int] = [:]
    return documents.indices.filter { documents[$0].isMarker }.compactMap { index in
      let name = documents[index].part.name?.value
      guard let first = firsts[name] else {
        firsts[name] = index
        return nil
      }
      return Supersession(document: index, replacements: [first], rule: .marker)
    }
  }

  /// Terraform creates machines on which another tool installs Kubernetes, and that tool's config
  /// describes them better. kind and Cluster API create their own machines.
  private static func terraformCounts(_ documents: [Document]) -> [Supersession] {
    supersede(
      in: documents, .terraformCount,
      weak: { $0.part.format == .terraform && $0.part.isWhole && $0.part.identities.isEmpty },
      by: {
        $0.describesMachines && $0.part.provenance.limit != .documentation
          && ![.kind, .clusterAPI].contains($0.part.format)
      })
  }

  /// A script's `MASTERS=(…)` may be partial or out of date.
  private static func scriptLists(_ documents: [Document]) -> [Supersession] {
    supersede(in: documents, .scriptCopy, weak: \.isScriptList) { !$0.part.nodes.isEmpty }
  }

  /// A script writes a kubeadm config that also exists as a file, with the same addresses.
  private static func generatedConfigs(_ documents: [Document]) -> [Supersession] {
    func addresses(_ index: Int) -> [String]? {
      let part = documents[index].part
      guard part.format == .kubeadm, part.isWhole, let endpoint = part.endpoint else { return nil }
      return [endpoint.value] + part.nodes.flatMap(\.addresses).map(\.value).sorted()
    }
    let scripts = documents.indices.filter { documents[$0].isScript && documents[$0].root != nil }
    guard !scripts.isEmpty else { return [] }
    let files = Dictionary(
      grouping: documents.indices.filter { !documents[$0].isScript && !documents[$0].isPage },
      by: addresses)
    return scripts.compactMap { index in
      addresses(index).flatMap { files[$0] }.map {
        Supersession(document: index, replacements: $0, rule: .scriptCopy)
      }
    }
  }

  /// Supersedes each weak document by the related documents that are better.
  private static func supersede(
    in documents: [Document], _ rule: AssemblyRule, weak isWeak: (Document) -> Bool,
    by isBetter: (Document) -> Bool
  ) -> [Supersession] {
    let weak = documents.indices.filter { isWeak(documents[$0]) }
    guard !weak.isEmpty else { return [] }
    let better = documents.indices.filter { !isWeak(documents[$0]) && isBetter(documents[$0]) }
    let neighborhood = Neighborhood(better.map { documents[$0] })
    return weak.compactMap { index in
      let related = neighborhood.relatedIndices(to: [documents[index]], in: documents[index].folder)
      guard !related.isEmpty else { return nil }
      return Supersession(document: index, replacements: related.map { better[$0] }, rule: rule)
    }
  }
}
