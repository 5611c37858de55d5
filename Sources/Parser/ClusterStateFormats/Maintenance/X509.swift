internal import SwiftASN1
internal import Syntax

/// The fields of an X.509 certificate (RFC 5280) that haplan uses.
struct X509 {
  /// `notAfter`, in seconds since 1970.
  let expires: Int
  /// The encoded subject, which a renewed certificate keeps.
  let subject: [UInt8]
  /// The DNS names and IP addresses among the subject alternative names.
  let names: [String]

  /// Returns each `CERTIFICATE` block of a PEM text, or `nil` for a
  /// malformed one. Other blocks, such as keys, are not decoded.
  static func blocks(in file: SourceFile) -> [X509?] {
    var blocks: [X509?] = []
    var body: [UInt8]?
    for line in file.lines {
      let text = file.bytes[line].drop(while: \.isWhitespace)
      if text.starts(with: "-----BEGIN CERTIFICATE-----".utf8) {
        blocks.append(nil)
        body = []
      } else if text.starts(with: "-----".utf8) {
        if let body, text.starts(with: "-----END CERTIFICATE-----".utf8) {
          blocks[blocks.count - 1] = Base64.decoded(body).flatMap { X509(der: $0) }
        }
        body = nil
      } else {
        body?.append(contentsOf: text)
      }
    }
    return blocks
  }

  private init?(der: [UInt8]) {
    guard let root = try? DER.parse(der), let body = root.children.first else { return nil }
    // Without the optional version: serial number, algorithm, issuer, validity, subject and key.
    let fields = body.children.filter { $0.identifier.tagClass == .universal }
    guard fields.count == 6, fields[3].children.count == 2,
      let expires = Self.seconds(fields[3].children[1]),
      let names = try? Self.names(in: body.children.first { $0.hasTag(3) })
    else { return nil }
    self.expires = expires
    subject = Array(fields[4].encodedBytes)
    self.names = names
  }

  private static func seconds(_ node: ASN1Node) -> Int? {
    if let time = try? UTCTime(derEncoded: node) {
      return Timestamp.seconds(
        year: time.year, month: time.month, day: time.day, hour: time.hours, minute: time.minutes,
        second: time.seconds)
    }
    guard let time = try? GeneralizedTime(derEncoded: node) else { return nil }
    return Timestamp.seconds(
      year: time.year, month: time.month, day: time.day, hour: time.hours, minute: time.minutes,
      second: time.seconds)
  }

  private static func names(in extensions: ASN1Node?) throws -> [String] {
    // The encoding of the object identifier 2.5.29.17, subjectAltName.
    let entry = extensions?.children.first?.children.first {
      $0.children.first?.encodedBytes.elementsEqual([0x06, 0x03, 0x55, 0x1D, 0x11]) == true
    }
    guard let value = entry?.children.last else { return [] }
    return try DER.parse(ASN1OctetString(derEncoded: value).bytes).children.compactMap { name in
      guard case .primitive(let bytes) = name.content else { return nil }
      if name.hasTag(2) { return String(decoding: bytes, as: UTF8.self) }
      return name.hasTag(7) ? IPAddress.from(bytes: Array(bytes))?.description : nil
    }
  }
}

extension ASN1Node {
  fileprivate var children: [ASN1Node] {
    if case .constructed(let nodes) = content { Array(nodes) } else { [] }
  }

  fileprivate func hasTag(_ number: UInt) -> Bool {
    identifier.tagClass == .contextSpecific && identifier.tagNumber == number
  }
}
