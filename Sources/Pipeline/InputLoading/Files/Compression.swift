internal import Syntax

/// Detects compressed files. haplan does not read them, but reports those that may contain config.
package enum Compression {
  private static let fileExtensions: Set<Substring> = ["gz", "xz", "bz2", "zst", "zip"]

  /// Returns whether the bytes start with the magic number of gzip, xz, bzip2, zstd or zip.
  package static func isCompressed(_ bytes: [UInt8]) -> Bool {
    [
      [0x1F, 0x8B], [0xFD, 0x37, 0x7A], [0x42, 0x5A, 0x68], [0x28, 0xB5, 0x2F, 0xFD], [0x50, 0x4B],
    ]
    .contains { bytes.starts(with: $0) }
  }

  /// Returns a file name without its compression extension, or `nil` if it has none.
  package static func uncompressedName(_ name: String) -> String? {
    guard let dot = name.lastIndex(of: "."),
      fileExtensions.contains(name[name.index(after: dot)...].inLowercase[...])
    else { return nil }
    return String(name[..<dot])
  }
}
