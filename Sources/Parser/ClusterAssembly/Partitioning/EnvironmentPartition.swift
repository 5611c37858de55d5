internal import ClusterModel
internal import Syntax

/// Separates the environments whose machines share a directory and reuse addresses or member names, as
/// `nodes/prod-cp1` and `nodes/staging-cp1` may. One word of the path then tells them apart.
struct EnvironmentPartition {
  /// The documents of each environment, by its name.
  private(set) var groups: [(name: String, documents: [Document])] = []
  /// The documents whose path names none of the environments.
  private(set) var rest: [Document]

  /// An address or a member name that a component uses as its own.
  private struct Claim: Hashable {
    let roles: Set<String>
    let isAddress: Bool
    var value: String
  }

  init(_ documents: [Document]) {
    rest = documents
    let common = PathName.common(documents.map(\.directory))
    func words(_ document: Document) -> Set<Substring> {
      PathClassifier.clusterWords(in: document.path, below: common)
    }

    for word in Self.environments(of: documents, words: words) {
      func isInside(_ document: Document) -> Bool {
        words(document).contains(word)
      }
      groups.append((String(word), rest.filter(isInside)))
      rest.removeAll(where: isInside)
    }
  }

  /// Returns the words in which the paths of components with the same identity differ. A config may have been
  /// copied once by mistake, so a word must do this twice, unless it is a usual name for an environment.
  private static func environments(of documents: [Document], words: (Document) -> Set<Substring>)
    -> [Substring]
  {
    var claimants: [Claim: [Document]] = [:]
    for document in documents where !document.part.isLive {
      let claims = [
        (true, document.part.machineHint?.value), (false, document.ownMembers.first?.name?.value),
      ]
      for case (let isAddress, let value?) in claims {
        claimants[
          Claim(roles: document.part.roles, isAddress: isAddress, value: value), default: []
        ].append(document)
      }
    }

    for list in documents where list.isScriptList {
      guard let address = list.part.nodes.compactMap(\.address?.value).min() else { continue }
      claimants[Claim(roles: [], isAddress: true, value: address), default: []].append(list)
    }

    var evidence: [Claim: Int] = [:]
    for (var claim, twins) in claimants
    where Set(twins.map { $0.isScriptList ? $0.path : $0.machine }).count > 1 {
      for word in distinguishingWords(among: twins.map(words)) {
        claim.value = String(word)
        evidence[claim, default: 0] += Environment.all(in: claim.value).isEmpty ? 1 : 2
      }
    }
    let names = evidence.filter { $0.value > 1 }.map { $0.key.value[...] }.uniqued.sorted()
    return names.count > 1 ? names : []
  }

  /// Returns the one word that each path has besides those that all have, or none if any path has no such word.
  private static func distinguishingWords(among words: [Set<Substring>]) -> Set<Substring> {
    let common = words.reduce(words[0]) { $0.intersection($1) }
    let own = words.map { $0.subtracting(common) }
    return own.allSatisfy { $0.count == 1 } ? Set(own.joined()) : []
  }
}
