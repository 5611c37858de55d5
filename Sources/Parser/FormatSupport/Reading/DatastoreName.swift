internal import Syntax

/// Names a datastore by its kind and its host, so that no credential reaches the model.
package enum DatastoreName {
  /// The products that can replace etcd, and the services that host them.
  private static let products: Set<Substring> = [
    "postgres", "postgresql", "mysql", "mariadb", "sqlite", "dqlite", "nats", "kine", "rds",
    "aurora",
    "cloudsql", "cockroachdb", "galera",
  ]

  /// Returns whether a name or a connection string mentions a database that can replace etcd.
  package static func isDatabase(_ text: String) -> Bool {
    text.inLowercase.split { !$0.isLetter }.contains(where: products.contains)
  }

  /// Returns a plain name as it is, and a connection string as `postgres at db.example.com`.
  package static func of(_ text: String) -> String {
    guard text.utf8.contains(where: { "=@:;?".utf8.contains($0) }) else { return text }
    let scheme = text.firstRange(of: "://").map { text[..<$0.lowerBound] }
    let kind = scheme.flatMap { $0.split(separator: ":").last }.flatMap(plain) ?? "a database"
    return kind + (host(in: text).flatMap(plain).map { " at \($0)" } ?? "")
  }

  /// Returns the host of a URL, of a MySQL DSN, or of a list of settings such as `host=db user=k3s`.
  private static func host(in text: String) -> Substring? {
    let settings = text.split { $0 == " " || $0 == ";" }.map { $0.split(separator: "=") }
    let setting = settings.first {
      $0.count == 2 && ["host", "hostaddr", "server"].contains($0[0].lowercased())
    }
    if let setting { return setting[1].prefix { $0 != ":" && $0 != "," } }
    let start = text.firstRange(of: "://")?.upperBound ?? text.startIndex
    let location = text[start...].prefix { $0 != "?" }
    // In a setting or a query, an at sign may be part of a password.
    guard !location.contains("="), !text[location.endIndex...].contains("@"),
      start > text.startIndex || location.contains("@")
    else { return nil }
    let address = location.split(separator: "@").last ?? ""
    return address.dropFirst(address.hasPrefix("tcp(") ? 4 : 0).prefix { !":/)".contains($0) }
  }

  private static func plain(_ word: Substring) -> String? {
    !word.isEmpty && word.utf8.allSatisfy { $0.isNamePart || "-.+".utf8.contains($0) }
      ? String(word) : nil
  }
}
