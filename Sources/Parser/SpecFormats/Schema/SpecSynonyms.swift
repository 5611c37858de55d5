internal import ClusterModel
internal import Syntax

/// Maps the words that other tools use to the keys and values of haplan's documents.
enum SpecSynonyms {
  /// The usual failure-domain types, which belong under `domains`.
  static let domainTypes = Set(DomainType.known.flatMap(\.synonyms))

  private static let groups: [(word: String, synonyms: Set<String>)] = [
    ("count", ["replicas", "size", "instances"]),
    ("kind", ["type"]),
    ("topology", ["type", "mode"]),
    ("zones", ["azs", "availabilityzones", "failuredomains"]),
    ("address", ["ip", "host"]),
    ("domains", domainTypes.union(["labels"])),
    ("runs", ["role", "roles", "components"]),
    ("nodes", ["hosts", "machines", "masters"]),
    ("controlPlane", ["masters", "nodes"]),
    ("endpoint", ["controlplaneendpoint"]),
    ("kubernetesVersion", ["version"]),
    ("loadBalancers", ["lb", "lbs"]),
    ("cloud", ["nlb", "elb", "alb", "aws", "azure", "gcp", "managed"]),
    ("stacked", ["local", "embedded", "internal"]),
  ]

  /// Returns the flag that a key such as `leaseDuration` stands for, and the key of its component.
  static func flag(for key: String) -> (name: String, component: String)? {
    if let timing = LeaderElection.Timing(spelled: key) {
      return (timing.flag, "controllerManager")
    }
    return switch key.inLowercase.filter(\.isLetter) {
    case "leaderelection": (LeaderElection.Timing.lease.flag, "controllerManager")
    case "etcdservers": ("etcd-servers", "apiServer")
    default: nil
    }
  }

  /// Returns the valid word that means the same as `word`, if there is one.
  static func match(_ word: String, among valid: [String]) -> String? {
    let word = word.lowercased()
    return groups.first { $0.synonyms.contains(word) && valid.contains($0.word) }?.word
  }
}
