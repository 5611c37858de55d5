extension TreeBuilder {
  /// The largest mapping whose keys are compared pairwise instead of hashed.
  private static var maxKeysForPairwiseCheck: Int { 12 }

  /// Reports each duplicate key in a mapping, except merge keys. Loaders either reject duplicates
  /// or use the last value, as haplan does.
  mutating func reportDuplicateKeys(of mapping: Int) {
    let end = Int(records[mapping].subtreeEnd)
    let count = Int(records[mapping].count)
    if count <= Self.maxKeysForPairwiseCheck {
      var key = mapping + 1
      while key < end {
        var earlier = mapping + 1
        while earlier < key {
          if isSameKey(earlier, key) {
            reportDuplicate(key, first: earlier)
            break
          }
          earlier = nextKey(after: earlier)
        }
        key = nextKey(after: key)
      }
    } else {
      reportDuplicatesByHash(mapping + 1, end, count)
    }
  }

  private mutating func reportDuplicatesByHash(_ first: Int, _ end: Int, _ count: Int) {
    var capacity = 32
    while capacity < count * 2 { capacity *= 2 }
    var slots = [Int32](repeating: 0, count: capacity)
    var key = first
    while key < end {
      var hasher = Hasher()
      withKey(key) { hasher.combine(bytes: UnsafeRawBufferPointer($0)) }
      var slot = hasher.finalize() & (capacity - 1)
      while slots[slot] != 0, !isSameKey(Int(slots[slot]), key) {
        slot = (slot + 1) & (capacity - 1)
      }
      if slots[slot] == 0 {
        slots[slot] = Int32(truncatingIfNeeded: key)
      } else {
        reportDuplicate(key, first: Int(slots[slot]))
      }
      key = nextKey(after: key)
    }
  }

  private func nextKey(after key: Int) -> Int {
    Int(records[Int(records[key].subtreeEnd)].subtreeEnd)
  }

  private func isSameKey(_ left: Int, _ right: Int) -> Bool {
    let one = records.target(of: left)
    let other = records.target(of: right)
    guard one.textLength == other.textLength, one.kind == .scalar, other.kind == .scalar,
      !one.flags.contains(.alias), !other.flags.contains(.alias)
    else { return false }
    return withKey(left) { one in withKey(right) { ByteSearch.isEqual(one, $0) } }
  }

  private func withKey<Result>(
    _ index: Int, _ body: (UnsafeBufferPointer<UInt8>) -> Result
  ) -> Result {
    let record = records.target(of: index)
    return record.flags.contains(.pooled)
      ? pool.withUnsafeBufferPointer { body(record.text(in: $0)) } : body(record.text(in: bytes))
  }

  private mutating func reportDuplicate(_ key: Int, first: Int) {
    let text = withKey(key) { String(decoding: $0, as: UTF8.self) }
    if notation == .yaml, records.target(of: key).style == .plain, text == "<<" { return }
    let note = InputProblem.Note("first defined here", place(of: first))
    var problem = InputProblem(
      "duplicate key '\(text)'", place(of: key), related: [note],
      misread: place(of: key).union(place(of: Int(records[key].subtreeEnd))))
    problem.duplicateKey = text
    report(problem)
  }
}
