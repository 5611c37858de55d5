import ClusterModel
import Syntax

/// The valid values of an enumerated flag, by release. Any other value is a startup error.
///
/// Each block of `text` has a line that cites the upstream source, a `programs: flags` header, and
/// `lifetime: values` lines. For a new release, add lines for its new values, and end the lifetime
/// of the values that it removed.
struct ValueTable {
  /// Whether a value is accepted, and if not, which releases accept it.
  enum Verdict: Equatable {
    case taken
    /// No release accepts the value.
    case unknown
    /// The value was added in this release.
    case since(Release)
    /// The value was removed in this release.
    case until(Release)
  }

  /// The releases that accept each value.
  private let lifetimes: [Substring: Lifetime]

  /// The values that any release accepts, sorted.
  var words: [String] { lifetimes.keys.map(String.init).sorted() }

  /// Returns the table for a component's flag, or `nil` if the flag is not enumerated.
  static func of(_ flag: String, _ component: Component) -> ValueTable? {
    of(flag[...], of: component.program)
  }

  /// Returns the table for a flag of any program, such as the kubelet.
  static func of(_ flag: Substring, of program: String) -> ValueTable? { tables[program]?[flag] }

  /// The tables, keyed by program and flag.
  private static let tables: [String: [Substring: ValueTable]] = {
    var tables: [String: [Substring: ValueTable]] = [:]
    // The first line of each block cites the upstream source.
    for block in text.fields(at: "\n", keepsEmpty: true).split(separator: "") {
      let head = block[block.startIndex + 1].fields(at: ":")
      let table = ValueTable(lifetimes: Lifetime.table(block.dropFirst(2)) { $1 })
      for program in head[0].fields(at: " ") {
        for flag in head[1].fields(at: " ") {
          tables[String(program), default: [:]][flag] = table
        }
      }
    }
    return tables
  }()

  func verdict(on word: Substring, in release: Release?) -> Verdict {
    guard let lifetime = lifetimes[word] else { return .unknown }
    guard let release else { return lifetime.gone.map { .until($0) } ?? .taken }
    switch lifetime.state(in: release) {
    case .known: return .taken
    case .notYet: return lifetime.first.map { .since($0) } ?? .taken
    case .gone: return lifetime.gone.map { .until($0) } ?? .taken
    }
  }

  /// Returns the valid value that was probably meant by an unknown one.
  func nearest(to word: String) -> String? {
    if let same = words.first(where: { $0.inLowercase == word.inLowercase }) { return same }
    return Spelling.nearest(to: word, among: words)
  }
}
