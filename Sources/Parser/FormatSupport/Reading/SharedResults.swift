private import Synchronization

/// The results that many inputs of one run need, such as a parsed playbook. Each has a type and a path.
package final class SharedResults: Sendable {
  private struct Key: Hashable {
    let type: ObjectIdentifier
    let path: String
  }

  private let results = Mutex<[Key: any Sendable]>([:])

  package init() {}

  /// Returns the result for a path. Two threads may both compute it, because one that waits for a file must
  /// not hold the lock.
  package func result<Value: Sendable>(for path: String, _ compute: () -> Value) -> Value {
    let key = Key(type: ObjectIdentifier(Value.self), path: path)
    if let stored = results.withLock({ $0[key] }), let known = stored as? Value { return known }

    let value = compute()
    results.withLock { $0[key] = value }
    return value
  }
}
