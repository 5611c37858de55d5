/// An open-addressing hash table from three integers to one, without deletion. It is much cheaper
/// than `Dictionary` for diagram operations, including at startup.
struct TripleTable: Sendable {
  private struct Slot {
    var first: Int32
    var second: Int32
    var third: Int32
    /// `empty`, or the value.
    var value: Int32
  }

  private static let empty = Int32.min

  private var slots: [Slot] = []
  private(set) var count = 0

  /// Returns the value for a key, if any.
  func value(_ first: Int32, _ second: Int32, _ third: Int32) -> Int32? {
    guard !slots.isEmpty else { return nil }
    let slot = slots[slotIndex(first, second, third)]
    return slot.value == Self.empty ? nil : slot.value
  }

  /// Stores a value for a new key. The value must be greater than `Int32.min`.
  mutating func insert(_ value: Int32, _ first: Int32, _ second: Int32, _ third: Int32) {
    if count * 4 >= slots.count * 3 { grow() }
    let slotIndex = slotIndex(first, second, third)
    if slots[slotIndex].value == Self.empty { count += 1 }
    slots[slotIndex] = Slot(first: first, second: second, third: third, value: value)
  }

  /// Returns the key's slot, or the empty slot where it belongs.
  private func slotIndex(_ first: Int32, _ second: Int32, _ third: Int32) -> Int {
    let mask = slots.count - 1
    var index = Self.hash(first, second, third) & mask
    while true {
      let slot = slots[index]
      if slot.value == Self.empty
        || (slot.first == first && slot.second == second && slot.third == third)
      {
        return index
      }
      index = (index + 1) & mask
    }
  }

  private mutating func grow() {
    let old = slots
    slots = Array(
      repeating: Slot(first: 0, second: 0, third: 0, value: Self.empty),
      count: max(128, old.count * 2))
    for slot in old where slot.value != Self.empty {
      slots[slotIndex(slot.first, slot.second, slot.third)] = slot
    }
  }

  /// A multiply-xorshift hash. The shifts move the well-mixed high bits into the low bits.
  private static func hash(_ first: Int32, _ second: Int32, _ third: Int32) -> Int {
    var hash = UInt64(UInt32(bitPattern: first)) &* 0x9E37_79B9_7F4A_7C15
    hash = (hash ^ UInt64(UInt32(bitPattern: second))) &* 0xBF58_476D_1CE4_E5B9
    hash ^= hash >> 29
    hash = (hash ^ UInt64(UInt32(bitPattern: third))) &* 0x94D0_49BB_1331_11EB
    hash ^= hash >> 32
    return Int(truncatingIfNeeded: hash & 0x7FFF_FFFF_FFFF_FFFF)
  }
}
