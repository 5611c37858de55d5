/// A filter that quickly rules out a flag name by its length and its last letter.
struct NameFilter: Sendable {
  private var bits: UInt64 = 0

  init(_ flags: [Flag]) {
    for flag in flags { bits |= Self.bit(flag.name) }
  }

  mutating func formUnion(_ other: NameFilter) { bits |= other.bits }

  func mayContain(_ name: String) -> Bool { bits & Self.bit(name) != 0 }

  private static func bit(_ name: String) -> UInt64 {
    1 &<< (name.utf8.count &+ 11 &* Int(name.utf8.last ?? 0))
  }
}
