import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Service account keys, which all control-plane nodes must share, read from the files that their
/// flags name.
@Suite struct ServiceAccountKeyTests {
  /// One key in three `openssl` encodings: two of the public key and one of the private key.
  private static let first = [
    """
    -----BEGIN PUBLIC KEY-----
    MFwwDQYJKoZIhvcNAQEBBQADSwAwSAJBALkw38aD8LPbUVAgnJGsQFGtCe0PkQJ9
    5liFnR1/l8causglngCufbAatN1vXsFUIMFhLFgmwBCK0KJ+ux7ZWRECAwEAAQ==
    -----END PUBLIC KEY-----
    """,
    """
    -----BEGIN RSA PUBLIC KEY-----
    MEgCQQC5MN/Gg/Cz21FQIJyRrEBRrQntD5ECfeZYhZ0df5fHGrrIJZ4Arn2wGrTd
    b17BVCDBYSxYJsAQitCifrse2VkRAgMBAAE=
    -----END RSA PUBLIC KEY-----
    """,
    """
    -----BEGIN PRIVATE KEY-----
    MIIBUwIBADANBgkqhkiG9w0BAQEFAASCAT0wggE5AgEAAkEAuTDfxoPws9tRUCCc
    kaxAUa0J7Q+RAn3mWIWdHX+Xxxq6yCWeAK59sBq03W9ewVQgwWEsWCbAEIrQon67
    HtlZEQIDAQABAj88w8ypVqGkYlJL+GdnZR21rxGSt4jdSHJMmYr0IumqaotRP7C7
    9Iya7QBkWIaATPUHeFe+NwAtSKPYUIPUUAECIQDvyDNfTxT/wzPxwdB+4v2TVqnn
    uXdurU5v+x/oCm9v0QIhAMW3byx1uibiT5Rs2Qf0M6G+v0cEmsQA2F02v0BbCOVB
    AiBffTfQJdsz+5XNGiUg0t6u9V1WVcrVPZk2CSjsrHMycQIgaosyyY6XRaTmpWES
    gwrBWAPmJ2r/y2d5MKHz5cYowQECIQDuc5SbcjkO3HY28CHrnLp0Ew2TfTsvVG2f
    z3kWQlgXVg==
    -----END PRIVATE KEY-----
    """,
  ]
  /// A different, elliptic-curve key.
  private static let second = [
    """
    -----BEGIN PUBLIC KEY-----
    MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEQXLZDqXDOljxLVszyZlK28nKn/E8
    ALgq8m2BufDEeyy/r+IlcDvlNLe3B4ET1SjDVV7DiPtXVNKg1tvcMToUYA==
    -----END PUBLIC KEY-----
    """,
    """
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgAI4KSFjlDJSB0N0k
    pUG7LZcud9XaRw2emlqQKSp56l6hRANCAARBctkOpcM6WPEtWzPJmUrbycqf8TwA
    uCrybYG58MR7LL+v4iVwO+U0t7cHgRPVKMNVXsOI+1dU0qDW29wxOhRg
    -----END PRIVATE KEY-----
    """,
  ]

  /// Checks control-plane nodes with the given key files, and returns the output.
  private func check(_ masters: [(known: String, own: String)]) throws -> String {
    let directory = try TemporaryDirectory()
    for (index, keys) in masters.enumerated() {
      let machine = "m\(index + 1)"
      try directory.write("\(machine)/pki/sa.pub", keys.known)
      try directory.write("\(machine)/pki/sa.key", keys.own)
      try directory.write(
        "\(machine)/manifests/kube-apiserver.yaml",
        """
        apiVersion: v1
        kind: Pod
        metadata: {name: kube-apiserver, namespace: kube-system}
        spec:
          containers:
          - name: kube-apiserver
            command: [kube-apiserver, --advertise-address=10.0.0.\(index + 1),
              "--etcd-servers=http://10.0.0.7:2379,http://10.0.0.8:2379,http://10.0.0.9:2379",
              --service-account-issuer=https://kubernetes.default.svc,
              --service-account-key-file=/etc/kubernetes/pki/sa.pub,
              --service-account-signing-key-file=/etc/kubernetes/pki/sa.key]

        """)
    }
    return try Haplan.run(["check", "."], cwd: directory.url).stdout
  }

  @Test func `different encodings of one key match`() throws {
    let text = try check([
      (Self.first[0], Self.first[2]), (Self.first[1], Self.first[2]),
      (Self.first[2], Self.first[2]),
    ])
    #expect(!text.contains("service-account-keys-differ"), "\(text)")
  }

  @Test func `a key that another node lacks is reported but never printed`() throws {
    let text = try check([(Self.first[0], Self.first[2]), (Self.second[0], Self.second[1])])
    #expect(text.contains("error[service-account-keys-differ]"), "\(text)")
    #expect(!text.contains("MIG") && !text.contains("MII"), "\(text)")
    // During a rotation, every node trusts the new key and one already signs with it.
    let both = Self.first[0] + "\n" + Self.second[0]
    let rotated = try check([(both, Self.first[2]), (both, Self.second[1])])
    #expect(!rotated.contains("service-account-keys-differ"), "\(rotated)")
  }

  @Test func `deeply nested DER is not a key`() throws {
    var nested = Data()
    for _ in 0..<50_000 {
      let length = nested.count
      nested.append(contentsOf: [UInt8(length & 0xFF), UInt8(length >> 8 & 0xFF)])
      nested.append(contentsOf: [UInt8(length >> 16), 0x83, 0x30])
    }
    let text = Data(nested.reversed()).base64EncodedString(options: .lineLength64Characters)
    let file = "-----BEGIN PUBLIC KEY-----\n\(text)\n-----END PUBLIC KEY-----\n"
    #expect(try check([(file, file), (file, file)]).contains("passed:"))
  }
}
