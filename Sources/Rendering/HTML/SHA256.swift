internal import Syntax

/// SHA-256 (FIPS 180-4), for the hash of a script in a Content-Security-Policy.
enum SHA256 {
  /// Returns the digest in Base64.
  static func base64(of message: [UInt8]) -> String {
    Base64.encoded(digest(message).flatMap { withUnsafeBytes(of: $0.bigEndian) { Array($0) } })
  }

  /// Returns the first 32 bits of the fractional part of this root of each of the first primes.
  private static func constants(root: Int, count: Int) -> [UInt32] {
    let primes = (2...311).filter { number in (2..<number).allSatisfy { number % $0 != 0 } }
    return primes.prefix(count).map { prime in
      let scaled = UInt128(prime) << (32 * root)
      var found: UInt128 = 0
      for bit in (0..<36).reversed() {
        let next: UInt128 = found | (1 << bit)
        if repeatElement(next, count: root).reduce(1, *) <= scaled { found = next }
      }
      return UInt32(truncatingIfNeeded: found)
    }
  }

  private static func digest(_ message: [UInt8]) -> [UInt32] {
    func rotated(_ word: UInt32, _ counts: UInt32...) -> UInt32 {
      counts.reduce(0) { $0 ^ (word >> $1 | word << (32 - $1)) }
    }
    let padding = [UInt8](repeating: 0, count: (119 - message.count % 64) % 64)
    let length: [UInt8] = withUnsafeBytes(of: UInt64(message.count * 8).bigEndian, Array.init)
    let bytes: [UInt8] = message + [0x80] + padding + length
    let rounds = constants(root: 3, count: 64)
    var hash = constants(root: 2, count: 8)
    for block in stride(from: 0, to: bytes.count, by: 64) {
      var words = stride(from: block, to: block + 64, by: 4).map { start in
        bytes[start..<start + 4].reduce(UInt32(0)) { $0 << 8 | UInt32($1) }
      }
      for index in 16..<64 {
        let (early, late) = (words[index - 15], words[index - 2])
        let first: UInt32 = rotated(early, 7, 18) ^ (early >> 3)
        let second: UInt32 = rotated(late, 17, 19) ^ (late >> 10)
        words.append([words[index - 16], words[index - 7], first].reduce(second, &+))
      }
      var state = hash
      for (word, constant) in zip(words, rounds) {
        let (a, b, c, e) = (state[0], state[1], state[2], state[4])
        let choice: UInt32 = (e & state[5]) ^ (~e & state[6])
        let majority: UInt32 = (a & b) ^ (a & c) ^ (b & c)
        let sum: UInt32 = [state[7], rotated(e, 6, 11, 25), choice, constant].reduce(word, &+)
        state.insert(sum &+ rotated(a, 2, 13, 22) &+ majority, at: 0)
        state.removeLast()
        state[4] &+= sum
      }
      hash = zip(hash, state).map(&+)
    }
    return hash
  }
}
