import ClusterModel
import Syntax

struct APIServerCountMismatch: Rule {
  static let about = RuleMetadata(
    name: "apiserver-count-mismatch", category: .apiServer, grades: [.warning],
    summary: "--apiserver-count does not match the number of API servers.",
    rationale: """
      The master-count reconciler keeps --apiserver-count addresses in the kubernetes Service. If the \
      count is too low, the API servers keep removing each other and connections from pods break. If it \
      is too high, the address of a failed API server stays listed and some connections from pods hang.
      """,
    remedy: "Use the default lease reconciler, which does not need a count.",
    sources: [
      "pkg/controlplane/reconcilers/mastercount.go", "kubernetes/kubernetes#22609, #56477",
    ],
    supersedes: ["apiserver-count-deprecated"],
    fixRisk: "it changes how the API servers publish their addresses",
    examples: [
      .bad(
        ExampleText.apiServer("endpoint-reconciler-type: master-count", "apiserver-count: ⟦2⟧"),
        fixed: ExampleText.apiServer("endpoint-reconciler-type: lease", "apiserver-count: 2")),
      .bad(ExampleText.apiServer("endpoint-reconciler-type: ⟦master-count⟧"), becomes: "lease"),
      .good(ExampleText.apiServer("endpoint-reconciler-type: master-count", "apiserver-count: 3")),
      .good(ExampleText.apiServer("endpoint-reconciler-type: lease", "apiserver-count: 2")),
    ])

  /// An API server that uses the master-count reconciler.
  private struct CountSetting {
    let server: APIServer
    let count: Int64
    let span: Span
    let flagSet: Int

    init?(_ server: APIServer) {
      let invocation = server.invocation
      let reconciler = invocation.text(
        APIServerCount.reconcilerFlag, default: APIServerCount.defaultReconciler)
      let stated = invocation.value(
        APIServerCount.countFlag, default: APIServerCount.defaultCount
      ) { GoInt.parse($0).map { Int64($0) } }
      guard reconciler.value == APIServerCount.masterCount, let count = stated.value, count > 0,
        let span = stated.span ?? reconciler.span,
        let flagSet = invocation.flag(APIServerCount.countFlag)?.flagSet
          ?? invocation.flag(APIServerCount.reconcilerFlag)?.flagSet
      else { return nil }
      self.server = server
      self.count = count
      self.span = span
      self.flagSet = flagSet
    }
  }

  func violations(in view: ClusterView) -> [Violation] {
    let counters = view.cluster.apiServers.compactMap(CountSetting.init)
    guard let first = counters.first else { return [] }
    if view.cluster.isControlPlaneComplete {
      let total = view.cluster.apiServers.count
      let servers = total == 1 ? "there is 1 API server" : "there are \(total) API servers"
      return counters.filter { $0.count != Int64(total) }.map { counter in
        let effect =
          counter.count < Int64(total)
          ? "they keep removing each other from the kubernetes Service"
          : "a failed API server stays in the kubernetes Service"
        let title = view.title(ofFlagSet: counter.flagSet)
        return violation(
          "--apiserver-count is \(counter.count) but \(servers), so \(effect)", of: title, counter,
          counters)
      }
    }
    guard let other = counters.first(where: { $0.count != first.count }) else { return [] }
    var difference = violation(
      "--apiserver-count is \(other.count) on \(other.server.name) but \(first.count) on "
        + "\(first.server.name), so they overwrite each other's kubernetes Service endpoints",
      of: ComponentTitle(.apiServer), other, counters)
    difference.related = [.init("\(first.count) on \(first.server.name)", at: first.span)]
    return [difference]
  }

  /// Returns a violation whose fix switches all API servers to the lease reconciler at once,
  /// because mixed reconcilers overwrite each other's endpoints.
  private func violation(
    _ message: String, of componentTitle: ComponentTitle, _ counter: CountSetting,
    _ counters: [CountSetting]
  ) -> Violation {
    var violation = Violation(message, of: componentTitle, at: counter.span)
    violation.help = "set --endpoint-reconciler-type=lease, which does not need a count"
    violation.subject = APIServerCount.subject(flagSet: counter.flagSet)
    violation.additionalSubjects = counters.map { APIServerCount.subject(flagSet: $0.flagSet) }
    let flag = APIServerCount.reconcilerFlag
    let sets = counters.compactMap { $0.server.invocation.flag(flag)?.flagSet }
    violation.setFix(
      "use the lease reconciler", safety: .unsafe,
      sets.uniqued.map {
        .setFlag(flagSet: $0, name: flag, value: APIServerCount.defaultReconciler)
      })
    return violation
  }
}
