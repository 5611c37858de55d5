internal import Syntax

/// Secrets that are recognized by their own shape or by a fixed phrase before them.
extension SecretScanner {
  /// Finds the password in `scheme://user:password@host`, or a token in place of the user.
  mutating func scanURL(at start: Int) {
    var at: Int?
    var index = start
    while !self[index].isWhitespace, !self[index].isOne(of: "\"`"),
      self[index] != UInt8(ascii: ":") || !hasText("://", at: index)
    {
      if self[index] == UInt8(ascii: "@") { at = index }
      // Markup and compact JSON have no spaces to end a URL.
      if source == .document, self[index].isOne(of: "<\\") { break }
      index += 1
    }
    guard let at else { return }
    let colon = end(from: start) { !$0.isOne(of: ":/@[") }
    if colon == at, bytes[start..<at].looksGenerated { return add(start..<at) }
    guard self[colon] == UInt8(ascii: ":"), colon < at else { return }
    let port = end(from: colon + 1, while: \.isDigit)
    if port > colon + 1, self[port].isOne(of: "/,") { return }
    if SecretName.certain.holdsSecret(bytes[colon + 1..<at]) { add(colon + 1..<at) }
  }

  /// Finds the body of a PEM private key, which may be cut off before its last line.
  mutating func scanPrivateKey(at offset: Int) {
    guard source == .file, hasText("-----BEGIN ", at: offset - 4) else { return }
    let label = end(from: offset + 1, limit: 40) { $0.isUppercase || $0 == 0x20 }
    guard bytes[offset..<label].ends("PRIVATE KEY") else { return }
    let body = end(from: label) { $0 == UInt8(ascii: "-") }
    var stop = body
    while stop < bytes.count, !hasText("-----", at: stop) { stop += 1 }
    if !hasText("-----END", at: stop) {
      stop = end(from: body) { $0.isNamePart || $0.isWhitespace || $0.isOne(of: "+/=\\") }
      if self[stop] == UInt8(ascii: ":") { stop -= line(before: stop).count }
    }
    add(body..<max(body, stop))
  }

  /// Finds a full k3s token (`K10<hash>::<user>:<password>`) or a JSON Web Token.
  mutating func scanEncodedToken(at offset: Int) {
    guard !self[offset - 1].isNamePart else { return }
    if hasText("K10", at: offset) {
      let hash = end(from: offset + 3, while: \.isNamePart)
      guard hasText("::", at: hash) else { return }
      add(offset..<end(from: hash) { $0.isNamePart || $0.isOne(of: ":.-") })
    } else if hasText("eyJ", at: offset) {
      let stop = end(from: offset) { $0.isNamePart || $0.isOne(of: ".-") }
      let parts = bytes[offset..<stop].split(separator: UInt8(ascii: "."))
      if parts.count == 3, stop - offset > 30 { add(offset..<stop) }
      cursor = stop
    }
  }

  /// Finds a bootstrap token, `[a-z0-9]{6}.[a-z0-9]{16}`, that is not part of a hostname.
  mutating func scanBootstrapToken(dot: Int) {
    func isPart(_ byte: UInt8) -> Bool { byte.isLowercase || byte.isDigit }
    let (first, stop) = (dot - 6, dot + 17)
    guard first >= 0, end(from: dot + 1, limit: 17, while: isPart) == stop,
      start(before: dot, while: isPart) == first, bytes[dot..<stop].contains(where: \.isDigit),
      !self[first - 1].isOne(of: "-./"), !self[stop].isOne(of: "-:"),
      !(self[stop] == UInt8(ascii: ".") && self[stop + 1].isNamePart)
    else { return }
    add(first..<stop)
  }

  /// Finds HTTP credentials, HAProxy's `stats auth user:password` and `--user user:password`.
  mutating func scanAuthorization(at offset: Int) {
    guard !self[offset - 1].isLetter else { return }
    let stop = end(from: offset, while: \.isLetter)
    let next = end(from: stop) { $0.isBlank || $0.isOne(of: "\\=") }
    guard next > stop else { return }
    switch String(decoding: bytes[offset..<stop], as: UTF8.self).inLowercase {
    case "bearer", "basic":
      let before = String(decoding: line(before: offset).suffix(40), as: UTF8.self).inLowercase
      let value = next..<end(from: next) { !$0.isWhitespace && !$0.isOne(of: "\"'\\") }
      let name: SecretName = before.hasSubstring("authorization") ? .certain : .possible
      if name.holdsSecret(bytes[value]) { add(value) }
      cursor = max(cursor, value.upperBound - Self.maxSearchDistance)
    case "auth" where hasText("stats", at: start(before: offset, while: \.isBlank) - 5),
      "user" where hasText("--", at: offset - 2):
      addPassword(inLoginAt: next)
    default: break
    }
  }

  /// Finds the values of `k3s server -t`, `curl -u` and `sshpass -p`.
  mutating func scanShortFlag(at offset: Int) {
    let next = end(from: offset + 2, while: \.isBlank)
    var first = start(before: offset) { !$0.isLineBreak }
    if self[first - 2] == .backslash { first = max(0, offset - Self.maxSearchDistance) }
    let command = String(decoding: bytes[first..<offset], as: UTF8.self)
    let isToken =
      hasText("-t", at: offset) && ["k3s", "rke2"].contains { command.hasSubstring($0) }
      && [" server", " agent"].contains { command.hasSubstring($0) }
    if isToken || hasText("-p", at: offset) && command.hasSuffix("sshpass ") {
      addValue(at: next, of: .certain, notation: .word)
    } else if hasText("-u", at: offset), command.hasSubstring("curl") {
      addPassword(inLoginAt: next)
    }
  }

  private mutating func addPassword(inLoginAt offset: Int) {
    let login = valueRange(at: offset, notation: .word)
    cursor = max(cursor, login.upperBound)
    guard let colon = bytes[login].firstIndex(of: UInt8(ascii: ":")) else { return }
    let password = colon + 1..<login.upperBound
    if SecretName.certain.holdsSecret(bytes[password]) { add(password) }
  }
}
