import ClusterModel
import Syntax

struct ServiceAccountKeysDiffer: Rule {
  static let about = RuleMetadata(
    name: "service-account-keys-differ", category: .pki, grades: [.refused],
    summary: "An API server signs service account tokens that another API server cannot verify.",
    rationale: """
      A load balancer can route a request to any API server. A token signed by one of them is rejected \
      by another that lacks the key, so controllers and pods get intermittent 401 errors.
      """,
    remedy: """
      Copy sa.key and sa.pub from the first control-plane node to the others. To rotate, add the new \
      key to --service-account-key-file on every API server before any of them signs with it.
      """,
    sources: [
      "kubernetes.io/docs/reference/command-line-tools-reference/kube-apiserver: "
        + "--service-account-key-file",
      "kubernetes.io/docs/setup/best-practices/certificates: sa.key and sa.pub",
    ],
    examples: [
      .bad(keys(firstExampleKey, secondExampleKey), file: "up.sh"),
      .good(keys(firstExampleKey, firstExampleKey), file: "up.sh"),
    ])

  private static let firstExampleKey = """
    MFwwDQYJKoZIhvcNAQEBBQADSwAwSAJBALkw38aD8LPbUVAgnJGsQFGtCe0PkQJ9
    5liFnR1/l8causglngCufbAatN1vXsFUIMFhLFgmwBCK0KJ+ux7ZWRECAwEAAQ==
    """
  private static let secondExampleKey = """
    MFwwDQYJKoZIhvcNAQEBBQADSwAwSAJBALts6aPIHZmoaMy+T9HMYgxWwSLtv6yC
    D99KO5r0ylKrU8hsc/XASrz2/98Am01zSF7ROiTS9L8L2PPUyE5UC2MCAwEAAQ==
    """

  private static func keys(_ keys: String...) -> String {
    let files = keys.map { "-----BEGIN PUBLIC KEY-----\n\($0)\n-----END PUBLIC KEY-----" }
    return EncryptionKeysDiffer.script("service-account-key-file", files) { "sa-\($0).pub" }
  }

  func violations(in view: ClusterView) -> [Violation] {
    guard let (own, other) = view.mismatchedKeyRings(of: .tokens) else { return [] }
    var violation = Violation(
      "service account tokens signed by this API server are rejected by another that lacks the key",
      at: own.name.span)
    violation.label = "different key"
    violation.help = "copy sa.key and sa.pub from one control-plane node to all the others"
    violation.related = [Violation.Related("this API server lacks the key", at: other.name.span)]
    return [violation]
  }
}
