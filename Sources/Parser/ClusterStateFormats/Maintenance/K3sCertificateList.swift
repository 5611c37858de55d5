internal import ClusterModel
internal import Syntax

/// Collects the certificates that k3s and RKE2 list in reports and events (k3s pkg/cli/cert and pkg/certmonitor).
///
/// Each entry is a file name, a subject and a date. A file holds a chain, whose CAs follow the certificate itself.
struct K3sCertificateList {
  private(set) var certificates: [Certificate] = []
  /// The first entry of the current file.
  private var head: (file: String, subject: String, machine: String?)?

  /// Returns the position of the word that names a file which the control plane needs, and the file's role.
  static func file(in words: [String]) -> (index: Int, role: Certificate.Role)? {
    guard let index = words.firstIndex(where: { $0.hasSuffix(".crt") || $0.hasSuffix(".crt:") })
    else { return nil }
    let name = PathName.base(words[index]).prefix { $0 != ":" }
    return CertificateFiles.k3sFiles.first { PathName.base($0.key) == name }.map {
      (index, $0.value)
    }
  }

  /// Adds the entry in a row, a log line or a clause. Without `expires`, the date is the last word that is an RFC 3339
  /// time. Returns `false` if a needed certificate has no valid date.
  @discardableResult
  mutating func add(_ words: [String], expires: Int? = nil, at span: Span, machine: String?) -> Bool
  {
    guard let (index, fileRole) = Self.file(in: words) else { return true }
    var role = fileRole
    let (file, rest) = (words[index], words[index...].dropFirst())
    // The date of a certificate that is not valid yet is its start.
    guard let expires = expires ?? rest.compactMap({ Timestamp.seconds($0) }).last,
      !rest.contains("before"),
      let subject = rest.first(where: { $0 != "certificate" })?.trimmingPrefix("CN=")
    else { return false }
    if head?.file != file || head?.machine != machine { head = (file, String(subject), machine) }
    if role.isAuthority || head?.subject != String(subject) || subject.hasSubstring("-ca@")
      || rest.contains(where: { $0.hasSubstring("CertSign") })
    {
      let isOfEtcd = [.etcdClient, .etcdPeer, .etcdServer, .etcdCA].contains(role)
      role = isOfEtcd || subject.hasPrefix("etcd-") ? .etcdCA : .ca
    }
    var certificate = Certificate(role, expires: expires, at: span, machine: machine)
    certificate.issuer = .k3s
    if role.isAuthority { certificate.authority = String(subject) }
    certificates.append(certificate)
    return true
  }
}
