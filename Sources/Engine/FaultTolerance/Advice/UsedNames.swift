internal import ClusterModel
internal import Synchronization
package import Syntax

/// The names that a new machine must not get: every word in its cluster's file, and the names that
/// other clusters of that file have just been given. A file is read on first use.
package final class UsedNames: Sendable {
  private let words: @Sendable (FileID) -> [String]
  private let keysByFile = Mutex<[FileID: Set<String>]>([:])

  package init(words: @escaping @Sendable (FileID) -> [String]) { self.words = words }

  func contains(_ name: String, in cluster: Cluster) -> Bool {
    withKeys(of: cluster) { $0.contains(Self.key(name)) }
  }

  /// Keeps the names of an option's new machines from the other clusters in the same file.
  package func reserve(namesOf option: Improvement.Option) {
    for case .add(let machine, _) in option.changes {
      withKeys(of: option.cluster) { _ = $0.insert(Self.key(machine.name)) }
    }
  }

  private func withKeys<Result: Sendable>(
    of cluster: Cluster, _ body: (inout Set<String>) -> Result
  ) -> Result {
    let file = cluster.anchor.file
    return keysByFile.withLock { body(&$0[file, default: Set(words(file).map(Self.key))]) }
  }

  /// `node4` and `Node4.example.com` are the same host.
  private static func key(_ name: String) -> String {
    String(name.prefix { $0 != "." }).inLowercase
  }
}
