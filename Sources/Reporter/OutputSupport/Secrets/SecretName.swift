internal import Syntax

/// Classifies the name of a key, flag or variable by how likely its value is to be a secret.
enum SecretName {
  /// The value is a secret unless it is a path, a boolean or a reference: `K3S_TOKEN`.
  case certain
  /// The value is a secret only if it looks generated: `key`, `TOKEN_PROD`.
  case possible

  /// Returns `nil` for a name that never holds a secret, such as `token-auth-file`.
  init?(_ name: ArraySlice<UInt8>) {
    var words = Self.words(of: name)
    while words.count > 1, let last = words.last, Self.encodingSuffixes.contains(last) {
      words.removeLast()
    }
    guard let last = words.last else { return nil }
    let qualifier = words.dropLast().last ?? ""
    switch last {
    case "key": self = Self.nonSecretKeyQualifiers.contains(qualifier) ? .possible : .certain
    case "pass" where Self.nginxPassQualifiers.contains(qualifier), "nopasswd": return nil
    // etcd's --initial-cluster-token is an identifier, which etcd writes to its own log.
    case "token" where words.dropLast(2).last == "initial": self = .possible
    case _ where Self.isSecret(last): self = .certain
    default:
      let mentionsSecret = words.contains {
        $0 == "key" || Self.isSecret($0.hasSuffix("s") && $0 != "pass" ? String($0.dropLast()) : $0)
      }
      guard mentionsSecret, !Self.propertySuffixes.contains(last), !words.contains("ca") else {
        return nil
      }
      self = .possible
    }
  }

  private static func isSecret(_ word: String) -> Bool {
    word == "pass" || word == "pwd" || secretSuffixes.contains { word.hasSuffix($0) }
  }

  private static let secretSuffixes = [
    "token", "password", "passwd", "passphrase", "secret", "credential", "apikey", "authkey",
    "accesskey", "secretkey", "privatekey",
  ]
  /// Words that can follow a secret's name without changing its meaning.
  private static let encodingSuffixes: Set<String> = [
    "data", "value", "base", "b", "plain", "string",
  ]
  /// Last words that make a name refer to a property of a secret.
  private static let propertySuffixes: Set<String> = [
    "file", "files", "path", "dir", "name", "names", "namespace", "ref", "url", "id", "arn",
  ]
  /// Qualifiers of keys that are map keys or public keys. The empty one is a bare `key`.
  private static let nonSecretKeyQualifiers: Set<String> = [
    "", "topology", "label", "taint", "annotation", "selector", "tag", "zone", "public", "pub",
    "ssh", "host", "authorized", "gpg",
  ]
  /// Qualifiers of nginx's `*_pass` directives.
  private static let nginxPassQualifiers: Set<String> = ["proxy", "grpc", "fastcgi", "uwsgi"]

  /// Splits a name into lowercase words at punctuation, digits and camel-case boundaries.
  private static func words(of name: ArraySlice<UInt8>) -> [String] {
    var words: [[UInt8]] = []
    var previous: UInt8 = 0
    for byte in name {
      defer { previous = byte }
      guard byte.isLetter else { continue }
      if !previous.isLetter || previous.isLowercase && byte.isUppercase { words.append([]) }
      words[words.count - 1].append(byte | 0x20)
    }
    return words.map { String(decoding: $0, as: UTF8.self) }
  }

  /// Returns whether `value` is a secret when it is assigned to a name of this class.
  func holdsSecret(_ value: ArraySlice<UInt8>) -> Bool {
    !value.isEmpty && (self == .certain || value.looksGenerated) && !value.isKeyword
      && !value.isReference && !value.isPath
  }
}

extension ArraySlice<UInt8> {
  /// Whether the bytes have a long run of letters and digits, as generated secrets do.
  var looksGenerated: Bool {
    split { !$0.isLetter && !$0.isDigit }.contains { run in
      run.count >= 24 || run.count >= 12 && run.contains(where: \.isDigit)
    }
  }

  func begins(_ text: String) -> Bool { starts(with: text.utf8) }

  func ends(_ text: String) -> Bool { suffix(text.utf8.count).elementsEqual(text.utf8) }

  /// Whether the value is a boolean, a null, or a mode of etcd's --auth-token. A feature gate's
  /// value is followed by the rest of its list.
  fileprivate var isKeyword: Bool {
    let first = prefix(8).prefix { $0 != UInt8(ascii: ",") }
    return ["true", "false", "yes", "no", "null", "none", "~", "[]", "{}", "simple", "jwt"]
      .contains(String(decoding: first, as: UTF8.self).inLowercase)
  }

  /// Whether the value only names a secret that is stored elsewhere.
  fileprivate var isReference: Bool {
    if begins("{{") { return !String(decoding: self, as: UTF8.self).hasSubstring("default") }
    if begins("<") { return ends(">") || begins("<<") || !dropFirst().looksGenerated }
    if begins("${") {
      return ends("}") && !contains(UInt8(ascii: ":")) || ends(":-}") || ends(":?}")
    }
    if begins("$"), dropFirst().allSatisfy(\.isNamePart) {
      return !contains(where: \.isLowercase) || !dropFirst().looksGenerated
    }
    return ["$(", "`", "var.", "local.", "data.", "module.", "each.", "random_", "file("]
      .contains(where: begins)
  }

  var isPath: Bool {
    if ["./", "../", "~/"].contains(where: begins) { return true }
    if [".pem", ".key", ".crt", ".pub", ".json", ".yaml"].contains(where: ends) { return true }
    // Base64 can begin with a slash too, but hardly with a lowercase directory name.
    guard let slash = dropFirst().firstIndex(of: UInt8(ascii: "/")) else { return false }
    return begins("/") && self[..<slash].dropFirst().allSatisfy(\.isLowercase)
      || self[..<slash].begins("$") && self[..<slash].isReference
  }
}
