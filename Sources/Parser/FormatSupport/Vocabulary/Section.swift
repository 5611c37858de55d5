internal import ClusterModel
internal import Syntax

/// The topic of a key in a description, which decides how the keys below it are taken.
package enum Section {
  /// Another product, another time or a side concern. Nothing below it is about this control plane.
  case foreign
  /// Requirements or objectives.
  case goals
  case network

  private static let words: [Substring: Section] = Dictionary(
    uniqueKeysWithValues: [
      (
        Section.foreign,
        """
        previous previously prior old former legacy before history changelog archive archived incident \
        original planned proposed proposal future next roadmap todo example staging dev test sandbox \
        backup snapshot restore dns ntp dhcp tag asset cmdb billing cost budget ticket certificate cert \
        tls oidc ldap audit alert alerting firewall bastion vpn registry gitops database db app \
        application workload operator csi vault cilium calico metallb argocd flux velero longhorn ceph \
        rook prometheus autoscaler karpenter traefik harbor rabbitmq minio healthcheck health probe
        """
      ),
      (
        .goals,
        "requirement goal objective sla slo resilience resiliency reliability availability expect expected expectation redundancy nfr"
      ),
      (.network, "network networking net"),
    ].flatMap { section, words in words.split(separator: " ").map { ($0, section) } })

  /// Returns `nil` if the key shows no topic.
  package init?(key: String) {
    let all = KeyTerms.words(of: key).map(\.inLowercase).compactMap { word in
      Self.words[word[...]] ?? (word.hasSuffix("s") ? Self.words[word.dropLast()] : nil)
    }
    if all.contains(.foreign) || RoleWords.namesOtherProduct(key) && !key.hasPrefix("standby") {
      self = .foreign
    } else if let last = all.last, KeyTerms(key)?.level == nil {
      self = last
    } else {
      return nil
    }
  }
}
