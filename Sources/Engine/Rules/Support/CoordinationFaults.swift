import ClusterModel
import Syntax

/// Finds the gates for coordinated leader election that lack their partner or their API.
struct CoordinationFaults {
  private static let firstMinorRelease = 31

  let view: ClusterView

  private var cluster: Cluster { view.cluster }
  private var apiSetting: String {
    "coordination.k8s.io/\(CoordinatedElection.apiVersion(in: cluster.version))"
  }

  var violations: [Violation] {
    // An older release rejects the gate itself, which another rule reports.
    if let minor = cluster.version?.minor, minor < Self.firstMinorRelease { return [] }

    return cluster.invocations.compactMap { invocation in
      guard invocation.component != .etcd, let span = invocation.coordinatedElectionGate else {
        return nil
      }

      var violation =
        invocation.component == .apiServer
        ? missingAPI(of: invocation, at: span) : missingPartner(of: invocation, at: span)
      violation?.failingInvocations = [invocation]
      violation?.cause = "\(CoordinatedElection.gate) on \(invocation.component.program)"
      return violation
    }
  }

  private func missingAPI(of server: Invocation, at span: Span) -> Violation? {
    guard showsAbsence(of: "runtime-config", in: server) else { return nil }

    // A later entry overrides an earlier one, and a version overrides a group of APIs.
    let stage = apiSetting.hasSubstring("alpha") ? "api/alpha" : "api/beta"
    let entries = view.list("runtime-config", server).map {
      $0.value.split(separator: "=").map(String.init)
    }
    let entry = ["\(apiSetting)/leasecandidates", apiSetting, stage, "api/all"].firstResult {
      name in entries.last { $0.first == name }
    }
    if let entry, entry.count == 1 || GoBool.parse(entry[1]) == true { return nil }

    var violation = Violation(
      "\(CoordinatedElection.gate) is on without its API, so it never becomes ready",
      of: server.component.program, at: span)
    violation.help = "add \(apiSetting)=true to --runtime-config, or remove the feature gate"
    return violation
  }

  private func missingPartner(of elector: Invocation, at span: Span) -> Violation? {
    let servers = cluster.invocations(of: .apiServer)
    let isOffEverywhere =
      servers.isEmpty
      ? cluster.isKnownToHaveDefaultFlags(.apiServer)
      : servers.allSatisfy {
        $0.coordinatedElectionGate == nil && showsAbsence(of: "feature-gates", in: $0)
      }
    guard isOffEverywhere, LeaderElection(elector).elect.value == true else { return nil }

    var violation = Violation(
      "\(CoordinatedElection.gate) is on here but not on kube-apiserver, so no replica becomes the leader",
      of: elector.component.program, at: span)
    violation.help =
      "enable the feature gate and --runtime-config=\(apiSetting)=true on every kube-apiserver, or remove it here"
    return violation
  }

  /// Returns whether the input shows all that the user put into a flag. No installer enables either setting itself.
  private func showsAbsence(of name: String, in server: Invocation) -> Bool {
    if let flag = server.flag(name)?.flag { return flag.text != nil }

    let layers = server.layers.map { cluster.flagSets[$0] }
    let mayHaveMoreFlags = layers.contains { $0.style.isCommand && $0.absence != .isDefault }
    let hasConfig =
      !layers.isEmpty || cluster.formats == [.haplan]
      || cluster.stated.flagSections.contains {
        $0.value.isEditable && $0.value.component == .apiServer
      }
    return hasConfig && !mayHaveMoreFlags
  }
}
