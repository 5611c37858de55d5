import ClusterModel
import Syntax

struct UnitSettingIgnored: Rule {
  private static let lostEnvironmentGrade = Grade.refused.only(
    "if the component loses environment variables")
  private static let upgradeGrade = Grade(lab: .note, standard: .note, prod: .warning)
    .onlyInOtherRelease(
      "if only HAProxy 3.3 and later reject the line")

  static let about = RuleMetadata(
    name: "unit-setting-ignored", category: .input,
    grades: [.alwaysWarning, lostEnvironmentGrade, upgradeGrade],
    summary:
      "systemd, keepalived, HAProxy, kube-vip or kOps ignores or rejects a line of its config.",
    rationale: """
      systemd logs an unknown setting to the journal and continues without it. The component runs, \
      so it is easy to miss that it will not restart after a crash, will not start after a reboot, \
      or lacks its environment variables.
      """,
    remedy: "Correct the line. For a systemd unit, `systemd-analyze verify` lists all such lines.",
    sources: [
      "systemd src/shared/conf-parser.c: Unknown key, Missing '='", "HAProxy src/cfgparse-listen.c",
    ],
    examples: [
      .bad(unit("⟦Restart: always⟧"), file: "kube-scheduler.service"),
      .bad(unit("Restart=⟦allways⟧"), file: "kube-scheduler.service"),
      .bad(unit("⟦WantedBy⟧=multi-user.target"), file: "kube-scheduler.service"),
      .bad(unit("⟦EnviromentFile⟧=/etc/scheduler.env"), file: "kube-scheduler.service"),
      .bad(
        String(ExampleLoadBalancer.haproxy("server m1 10.0.0.1:6443 chec⟦k⟧").dropLast()),
        file: "haproxy.cfg", becomes: "k\n"),
      .bad(
        """
        frontend api
          bind :6443
          default_backend api
        backend ⟦api⟧
          server m1 10.0.0.1:6443 check

        """, file: "haproxy.cfg"),
      .good(unit("Restart=always", "StartLimitBurst=5"), file: "kube-scheduler.service"),
    ])

  private static func unit(_ lines: String...) -> String {
    """
    [Service]
    ExecStart=/usr/local/bin/kube-scheduler --kubeconfig=/etc/kubernetes/scheduler.conf
    \(lines.joined(separator: "\n"))

    """
  }

  func violations(in view: ClusterView) -> [Violation] {
    view.marks.compactMap { mark in
      if case .upgradeBlocker(let why) = mark.kind {
        var violation = Violation(why, at: mark.span)
        violation.grade = Self.upgradeGrade
        violation.help = "rename the frontend before you upgrade HAProxy"
        return violation
      }

      guard case .ignoredSetting(let why, let losesFlags) = mark.kind else { return nil }
      var violation = Violation(why, at: mark.span)
      violation.grade = losesFlags ? Self.lostEnvironmentGrade : nil
      if view.file(mark.span.file)?.bytes.count == Int(mark.span.end), mark.text.count == 1 {
        violation.setFix(
          "add a newline at the end of the file", safety: .safe,
          [.replaceText(mark.span, mark.text + "\n")])
      }
      return violation
    }
  }
}
