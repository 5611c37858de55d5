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
  /// Returns the violation of a rule that uses the release tables, as far as those can confirm it.
  func limitedToTables(for cluster: Cluster) -> Violation {
    if let release = cluster.uncoveredRelease, !release.isNewer || isUnknownName {
      return unconfirmed(in: release.name, because: "haplan covers only \(release.covered)")
    }
    guard isUnknownName, !isTypo, !failingInvocations.contains(where: { $0.component == .etcd }),
      let release = cluster.version.map(Release.init), release > FlagTable.newestVerifiedRelease
    else { return self }
    return unconfirmed(
      in: "Kubernetes \(release)",
      because: "haplan's list of names is verified only up to \(FlagTable.newestVerifiedRelease)")
  }

  /// Returns the violation as a warning that stops no component and has no safe fix.
  private func unconfirmed(in release: String, because reason: String) -> Violation {
    var violation = self
    violation.isUnconfirmed = true
    violation.failingInvocations = []
    if isUnknownName, let component = failingInvocations.first?.component {
      violation.doubt = Doubt(
        reaching: [.topology, .takeover],
        "\(component.program) may not start with an unknown setting",
        step: "correct the setting, or suppress its warning if \(release) accepts it", at: span)
    }
    violation.message = message.replacing("will not start", with: "may not start")
    violation.notes.append("\(release) may accept this, because \(reason)")
    violation.fixRisk = "\(release) may accept the setting as it is"
    violation.fixes = fixes.map {
      $0.safety == .safe ? Fix($0.title, safety: .unsafe, $0.changes) : $0
    }
    return violation
  }
}
