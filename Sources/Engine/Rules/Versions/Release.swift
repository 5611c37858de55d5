import Syntax

/// A minor release of a control-plane component, such as Kubernetes 1.33 or etcd 3.6.
struct Release: Hashable, Comparable, CustomStringConvertible {
  let major: Int
  let minor: Int

  var description: String { "\(major).\(minor)" }

  static func < (left: Release, right: Release) -> Bool {
    (left.major, left.minor) < (right.major, right.minor)
  }
}

extension Release {
  init(_ version: KubernetesVersion) {
    self.init(major: version.major, minor: version.minor)
  }
}

/// The releases that support a flag, feature gate or value: from `first` up to but excluding `gone`.
/// A `nil` bound extends beyond the releases that the tables cover.
struct Lifetime: Equatable {
  let first: Release?
  let gone: Release?

  /// The availability in one release.
  enum State { case notYet, known, gone }

  func state(in release: Release) -> State {
    if let gone, release >= gone { return .gone }
    if let first, release < first { return .notYet }
    return .known
  }

  /// Parses `1.29-1.33`, `1.29-`, `-1.33` or `-`.
  init(_ text: Substring) {
    let ends = text.fields(at: "-", keepsEmpty: true).map { end in
      KubernetesVersion.parse(String(end)).map(Release.init)
    }
    first = ends.first ?? nil
    gone = ends.dropFirst().first ?? nil
  }

  /// Parses lines of the form `[note] lifetime: names` into a dictionary keyed by name. Lines for
  /// which `entry` returns `nil` are skipped.
  static func table<Entry>(
    _ lines: some Collection<Substring>, _ entry: (_ note: Substring, Lifetime) -> Entry?
  ) -> [Substring: Entry] {
    var table: [Substring: Entry] = [:]
    table.reserveCapacity(lines.count * 4)
    for line in lines {
      var words = line.fields(at: " ")[...]
      let note = words.first?.utf8.last == UInt8(ascii: ":") ? "" : words.removeFirst()
      let lifetime = Lifetime(words.removeFirst().dropLast())
      guard let entry = entry(note, lifetime) else { continue }
      for name in words { table[name] = entry }
    }
    return table
  }
}

extension Spelling {
  /// Returns the closest name within an edit distance of two.
  static func meant(by name: String, among names: some Sequence<Substring>) -> String? {
    nearest(to: name, among: names.map(String.init).sorted())
      .flatMap { distance($0, name) <= 2 ? $0 : nil }
  }
}
