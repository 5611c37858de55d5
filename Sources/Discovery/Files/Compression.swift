internal import Syntax

/// Files that are packed. What they hold is not read, but it may be ours.
package enum Compression {
  private static let endings: Set<Substring> = ["gz", "xz", "bz2", "zst", "zip"]

  /// Whether bytes begin as gzip, xz, bzip2, zstd or zip has it.
  package static func isCompressed(_ bytes: [UInt8]) -> Bool {
    [
      [0x1F, 0x8B], [0xFD, 0x37, 0x7A], [0x42, 0x5A, 0x68], [0x28, 0xB5, 0x2F, 0xFD], [0x50, 0x4B],
    ]
    .contains { bytes.starts(with: $0) }
  }

  /// The name of what is packed, as in `kubeadm-config.yaml.gz`; `nil` where a file is not.
  package static func packed(_ name: String) -> String? {
    guard let dot = name.lastIndex(of: "."),
      endings.contains(name[name.index(after: dot)...].lowercased()[...])
    else { return nil }
    return String(name[..<dot])
  }
}
