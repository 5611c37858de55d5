#if canImport(FoundationEssentials)
  private import FoundationEssentials
#else
  private import Foundation
#endif

/// Converts `file:` URIs (RFC 8089) to paths.
enum FileURI {
  /// Returns the path of a URI, or `nil` if it does not refer to a local file.
  static func path(of uri: String) -> String? {
    guard let url = URL(string: uri), url.isFileURL, ["", "localhost"].contains(url.host() ?? "")
    else { return nil }
    return url.path(percentEncoded: false)
  }
}
