internal import ClusterModel
internal import Discovery
internal import FaultTolerance
package import HaplanKit
package import Reporting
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
      var builder = SpecBuilder(entry.assessment.cluster)
      if case .change(let improvement, let best, _) = entry.answer {
        let madeUp = improvement.madeUpHosts(of: best) + improvement.madeUpValues(of: best)
        builder = SpecBuilder(best.cluster)
        builder.madeUp += madeUp
        notices += madeUp.map(\.instruction)
        if best.cluster.sharedEndpoint?.needsBalancer == true {
          notices.append("the spec has kube-vip; keepalived also works")
        }
      }
      let dropped = converted.droppedFacts(of: entry.assessment.cluster)
      let spec = SpecInput(Array((dropped.comments + builder.yaml).utf8), like: options)
      let fixed = Fixer.fix(spec.list, options: spec.options, way: .fix(unsafe: false)) { _ in nil }
      let errors = fixed.report.findings.filter { $0.severity == .error }.map(\.rule).uniqued
      notices +=
        dropped.notices
        + errors.map {
          "\(entry.name): the spec still has error[\($0)]; run `haplan check` on it for the fix"
        }
      bytes +=
        (bytes.isEmpty ? [] : Array("---\n".utf8))
        + (fixed.changes.first?.after ?? spec.list.files[0].bytes)
    }
  }
}
