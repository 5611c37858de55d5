import ClusterModel
import Syntax

struct SettingUnrecognized: Rule {
  static let about = RuleMetadata(
    name: "setting-unrecognized", category: .input, grades: [.alwaysWarning],
    summary:
      "An installer's or a load balancer's config has a setting or a value that haplan does not recognize.",
    rationale: """
      The setting may be newer than haplan, so the rest of the file is still checked. If the program \
      does not recognize it either, it rejects the config or ignores the line.
      """,
    remedy: "Check the name in the manual of your release. If it is valid, suppress the finding.",
    sources: ["HAProxy src/cfgparse.c: unknown keyword", "k0sctl pkg/apis: strict unmarshaling"],
    examples: [
      .bad(
        ExampleLoadBalancer.haproxy("server m1 10.0.0.1:6443 check ⟦warm-standby⟧"),
        file: "haproxy.cfg"),
      .good(
        ExampleLoadBalancer.haproxy("server m1 10.0.0.1:6443 check backup"), file: "haproxy.cfg"),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    view.marks.compactMap { mark in
      guard case .unfamiliar(let message) = mark.kind else { return nil }

      var violation = Violation(message, at: mark.span)
      violation.label = "not checked"
      violation.help = "correct it, or suppress this finding if your release supports it"
      violation.cause = message
      return violation
    }
  }
}
