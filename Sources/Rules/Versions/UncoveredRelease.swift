package import ClusterModel
internal import Syntax

/// A release whose flags and values are not in haplan's tables.
package struct UncoveredRelease: Sendable {
  /// The program and its release, such as "Kubernetes 1.38".
  package let name: String
  /// The releases that the tables cover, such as "1.24 to 1.37".
  package let covered: String
  /// Whether it follows them. A newer release adds names and values, but restores no removed one.
  let isNewer: Bool
}

extension Cluster {
  /// The release that the cluster runs, if it is outside the tables.
  package var uncoveredRelease: UncoveredRelease? {
    let (oldest, newest) = (FlagTable.oldestCompleteRelease, FlagTable.newest(of: .apiServer))
    if let release = version.map(Release.init), !(oldest...newest).contains(release) {
      return UncoveredRelease(
        name: "Kubernetes \(release)", covered: "\(oldest) to \(newest)", isNewer: release > newest)
    }
    let newestEtcd = FlagTable.newest(of: .etcd)
    let etcd = flagSets.filter { $0.component == .etcd }
      .compactMap { $0.version.flatMap { KubernetesVersion.parse($0.value) }.map(Release.init) }
    return etcd.first { $0 > newestEtcd }.map {
      UncoveredRelease(name: "etcd \($0)", covered: "\(newestEtcd) and earlier", isNewer: true)
    }
  }
}

extension Violation {
  /// Returns the violation as a warning that stops no component and has no safe fix.
  func unconfirmed(for release: UncoveredRelease) -> Violation {
    var violation = self
    violation.isUnconfirmed = true
    violation.failingInvocations = []
    violation.notes.append(
      "\(release.name) may accept this, because haplan covers only \(release.covered)")
    violation.fixRisk = "\(release.name) may accept the setting as it is"
    violation.fixes = fixes.map {
      $0.safety == .safe ? Fix($0.title, safety: .unsafe, $0.changes) : $0
    }
    return violation
  }
}
