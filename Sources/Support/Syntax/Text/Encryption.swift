/// Recognizes files that are encrypted with ansible-vault, git-crypt, age or SOPS.
public enum Encryption {
  private static let headers = [
    "$ANSIBLE_VAULT", "\0GITCRYPT\0", "-----BEGIN AGE ENCRYPTED FILE-----", "age-encryption.org/",
  ]

  /// Returns the range of the header that shows a file to be encrypted, if it has one.
  public static func header(in bytes: [UInt8]) -> Range<Int>? {
    headers.first { bytes.starts(with: $0.utf8) }.map { 0..<$0.utf8.count }
  }

  /// Returns whether an edit would keep a file from being decrypted. SOPS's checksum also covers its plain values.
  public static func seals(_ bytes: [UInt8]) -> Bool {
    header(in: bytes) != nil || ByteSearch.contains("ENC[AES256_GCM", in: bytes)
  }
}
