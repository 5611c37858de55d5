/// A Kubernetes version.
public struct KubernetesVersion: Hashable, Comparable, Sendable {
  public let major: Int
  public let minor: Int
  /// The patch version, if one is given.
  public let patch: Int?

  public init(major: Int, minor: Int, patch: Int?) {
    self.major = major
    self.minor = minor
    self.patch = patch
  }

  /// Parses a version such as `v1.33.2`, `1.33`, `stable-1.33` or `v1.33.2-rc.1+build`. Returns
  /// `nil` if there is no minor version, as in `stable` or `latest`.
  public static func parse(_ text: String) -> KubernetesVersion? {
    var text = text
    return text.withUTF8 { parse($0) }
  }

  private static func parse(_ bytes: UnsafeBufferPointer<UInt8>) -> KubernetesVersion? {
    var rest = bytes[...]
    for prefix in prefixes
    where ByteSearch.starts(with: prefix, at: rest.startIndex, in: bytes, limit: bytes.count) {
      rest = rest.dropFirst(prefix.utf8CodeUnitCount)
    }
    if rest.first == UInt8(ascii: "v") { rest = rest.dropFirst() }
    rest = rest.prefix { $0 != UInt8(ascii: "-") && $0 != UInt8(ascii: "+") }
    guard let dot = rest.firstIndex(of: UInt8(ascii: ".")),
      let major = rest[..<dot].number(digits: 9)
    else { return nil }
    let behind = rest[(dot + 1)...]
    let end = behind.firstIndex(of: UInt8(ascii: ".")) ?? behind.endIndex
    guard let minor = behind[..<end].number(digits: 9), major <= 99, minor <= 9999 else {
      return nil
    }
    let last = behind[end...].dropFirst()
    guard !last.contains(UInt8(ascii: ".")) else { return nil }
    return KubernetesVersion(major: major, minor: minor, patch: last.number(digits: 9))
  }

  private static let prefixes: [StaticString] = ["stable-", "latest-", "ci/", "release/"]

  public static func < (left: KubernetesVersion, right: KubernetesVersion) -> Bool {
    (left.major, left.minor, left.patch ?? 0) < (right.major, right.minor, right.patch ?? 0)
  }
}
