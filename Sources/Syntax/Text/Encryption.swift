/// Recognizes files that are encrypted with ansible-vault, git-crypt or age.
public enum Encryption {
  private static let headers = [
    "$ANSIBLE_VAULT", "\0GITCRYPT\0", "-----BEGIN AGE ENCRYPTED FILE-----", "age-encryption.org/",
  ]

  /// Returns the range of the header that shows a file to be encrypted, if it has one.
  public static func header(in bytes: [UInt8]) -> Range<Int>? {
    headers.first { bytes.starts(with: $0.utf8) }.map { 0..<$0.utf8.count }
  }
}
