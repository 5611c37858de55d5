/// The URL of the directory that holds this version's release files.
package struct ReleaseAddress: Sendable {
  /// The URL that this build was published at; `bin/release` fills it in from `RELEASES`.
  private static let builtIn = ""

  /// The address of this build; `nil` if it was not built for a release.
  package static var ofThisBuild: ReleaseAddress? { ReleaseAddress(builtIn) }

  /// The URL, without a trailing slash.
  package let url: String

  /// Accepts an http(s) URL that needs no quoting in YAML or a shell, and has no credentials.
  package init?(_ text: String) {
    guard let scheme = ["https://", "http://"].first(where: text.hasPrefix) else { return nil }
    var rest = text.dropFirst(scheme.count)
    while rest.hasSuffix("/") { rest = rest.dropLast() }
    let isPlain = rest.allSatisfy {
      $0.isASCII && ($0.isLetter || $0.isNumber || "-._~/:%+".contains($0))
    }
    guard isPlain, let first = rest.first, first != "/" else { return nil }
    url = scheme + rest
  }
}
