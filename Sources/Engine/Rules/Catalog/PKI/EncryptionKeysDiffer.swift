import ClusterModel
import Syntax

struct EncryptionKeysDiffer: Rule {
  static let about = RuleMetadata(
    name: "encryption-keys-differ", category: .pki, grades: [.refused],
    summary: "An API server encrypts data with a key that another API server does not have.",
    rationale: """
      A load balancer can route a request to any API server. A Secret written through one of them \
      cannot be read through another that lacks the key, so clients and controllers fail intermittently.
      """,
    remedy: """
      Give all API servers the same keys. To rotate, first append the new key to every list, then move \
      it to the front once all API servers have it.
      """,
    sources: [
      "kubernetes.io/docs/tasks/administer-cluster/encrypt-data: rotating a decryption key"
    ],
    examples: [
      .bad(keys("key1", "c2VjcmV0LW9uZQ==", "key2", "c2VjcmV0LXR3bw=="), file: "up.sh"),
      .good(keys("key1", "c2VjcmV0LW9uZQ==", "key1", "c2VjcmV0LW9uZQ=="), file: "up.sh"),
    ])

  private static func keys(
    _ first: String, _ secret: String, _ second: String, _ other: String
  ) -> String {
    let files = [(first, secret), (second, other)].map { key, secret in
      """
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources: [secrets]
        providers:
        - aescbc: {keys: [{name: \(key), secret: \(secret)}]}
        - identity: {}
      """
    }
    return script("encryption-provider-config", files) { "keys-\($0).yaml" }
  }

  /// Returns a script that starts one API server per text, each with its own file. A file's path is
  /// marked if its text differs from the first.
  static func script(_ flag: String, _ texts: [String], name: (Int) -> String) -> String {
    let servers = zip(1..., texts).map { number, text in
      let path = "/etc/m\(number)/\(name(number))"
      return """
        cat >\(path) <<EOF
        \(text)
        EOF
        kube-apiserver --advertise-address=10.0.0.\(number) \\
          --etcd-servers=http://10.0.0.7:2379,http://10.0.0.8:2379,http://10.0.0.9:2379 \\
          --\(flag)=\(text == texts[0] ? path : "⟦\(path)⟧")

        """
    }
    return "#!/bin/sh\n" + servers.joined()
  }

  func violations(in view: ClusterView) -> [Violation] {
    guard let (own, other) = view.mismatchedKeyRings(of: .storage) else { return [] }
    var violation = Violation(
      "this API server encrypts Secrets with \(own.name.value), but another API server lacks that key",
      at: own.name.span)
    violation.label = "Secrets written here cannot be read everywhere"
    violation.help = "add the key to every EncryptionConfiguration, initially at the end of `keys`"
    violation.related = [Violation.Related("this API server lacks the key", at: other.name.span)]
    return [violation]
  }
}

extension ClusterView {
  /// Returns the last key ring whose active key another API server lacks, and that server's key
  /// ring.
  func mismatchedKeyRings(of purpose: KeyRing.Purpose) -> (own: KeyRing, other: KeyRing)? {
    let rings = cluster.stated.keyRings.filter { $0.purpose == purpose }
    return rings.reversed().firstResult { own in
      rings.first { !own.isKnown(by: $0) }.map { (own, $0) }
    }
  }
}
