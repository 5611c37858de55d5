package import CheckPipeline
internal import ClusterModel
internal import FaultTolerance
internal import InputLoading
package import Reports
internal import Rules
internal import Syntax

/// The specs that `improve -o yaml` prints: one for each cluster, whether or not it changes.
package struct ImprovedSpec {
  package private(set) var bytes: [UInt8] = []
  /// The facts that the specs lack, and the values that the user must still fill in.
  package private(set) var notices: [String] = []

  package init(_ report: ImproveReport, of reading: Reading, options: Options) {
    let converted = Converting(reading)
    for entry in report.clusters {
      let improved = Self.improvedSpec(of: entry)
      let dropped = converted.droppedFacts(of: entry.assessment.cluster)
      notices += improved.notices + dropped.notices
      // A new topology may need other lease timings to keep meeting a limit on the takeover time.
      let way: Fixer.Action =
        if case .change = entry.answer { .finishImprovement } else { .fix(unsafe: false) }
      appendFixed(
        dropped.comments + improved.yaml, by: way, clusterName: entry.name, options: options)
    }
  }

  /// Returns a cluster's spec with the recommended topology, and a notice for each made-up value.
  private static func improvedSpec(of entry: ImproveReport.Entry) -> (
    yaml: String, notices: [String]
  ) {
    guard case .change(let improvement, let best, _) = entry.answer else {
      return (SpecBuilder(entry.assessment.cluster).yaml, [])
    }

    let isStacked = best.cluster.placement(of: best.cluster.etcd) == .stacked
    let madeUp =
      improvement.madeUpHosts(of: best) + improvement.madeUpValues(of: best)
      + (isStacked ? entry.assessment.cluster.suppositions : [])
    var builder = SpecBuilder(best.cluster)
    builder.madeUp += madeUp

    var notices = madeUp.map(\.instruction)
    // The new endpoint needs a load balancer, and kube-vip is only haplan's default choice.
    if best.cluster.sharedEndpoint?.needsBalancer == true {
      notices.append("the spec has kube-vip; keepalived also works")
    }
    return (builder.yaml, notices)
  }

  /// Appends a spec with its safe fixes applied, and a notice for each error that remains.
  private mutating func appendFixed(
    _ yaml: String, by way: Fixer.Action, clusterName: String, options: Options
  ) {
    let spec = SpecInput(Array(yaml.utf8), like: options)
    let fixed = Fixer.fix(spec.list, options: spec.options, way: way) { _ in nil }

    // The values to replace have notices of their own.
    let failedRules = fixed.report.findings.errorsBesidesMadeUpValues.map(\.rule).uniqued
    notices += failedRules.map { rule in
      "\(clusterName): the spec still has error[\(rule)]; run `haplan check` on it for the fix"
    }

    if !bytes.isEmpty { bytes += "---\n".utf8 }
    bytes += fixed.changes.first?.after ?? spec.list.files[0].bytes
  }
}
