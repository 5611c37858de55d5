import ClusterModel
import Syntax

struct KeepalivedAuthDiffers: Rule {
  static let about = RuleMetadata(
    name: "keepalived-auth-differs", category: .loadBalancer, grades: [.weakness],
    summary: "keepalived peers use different authentication or advertisement intervals.",
    rationale: """
      keepalived drops advertisements with a different password and, in VRRP version 2, those with a \
      different interval. Each machine then treats its peer as down, and both claim the virtual IP.
      """,
    remedy: """
      Use the same auth_type, auth_pass and advert_int on all machines that share a virtual IP. Only \
      the first 8 bytes of the password are compared. You can also remove authentication everywhere; \
      VRRP version 3, IPv6 and strict mode do not support passwords.
      """,
    sources: [
      "keepalived.conf(5), authentication", "acassen/keepalived#166",
      "keepalived vrrp/vrrp.c, vrrp_in_chk: advertisement interval mismatch",
    ],
    examples: [
      .bad(
        ExampleKeepalived.instance(
          "virtual_router_id 51", "priority 100",
          "⟦authentication⟧ {\n    auth_type PASS\n    auth_pass secret2\n  }"),
        file: "lb-2/keepalived.conf",
        beside: ExampleKeepalived.other(
          "priority 101",
          "authentication {\n    auth_type PASS\n    auth_pass secret1\n  }")),
      .bad(
        ExampleKeepalived.instance(
          "virtual_router_id 51", "priority 100",
          "⟦authentication⟧ {\n    auth_type AH\n    auth_pass secret\n  }"),
        file: "lb-2/keepalived.conf",
        beside: ExampleKeepalived.other(
          "priority 101",
          "authentication {\n    auth_type PASS\n    auth_pass secret\n  }")),
      .bad(
        ExampleKeepalived.instance("virtual_router_id 51", "priority 100", "advert_int ⟦5⟧"),
        file: "lb-2/keepalived.conf",
        beside: ExampleKeepalived.other("priority 101")),
      .good(
        ExampleKeepalived.instance(
          "version 3", "virtual_router_id 51", "priority 100",
          "authentication {\n    auth_type PASS\n    auth_pass secret2\n  }"),
        file: "lb-2/keepalived.conf",
        beside: [
          "lb-1/keepalived.conf": ExampleKeepalived.instance(
            "version 3", "virtual_router_id 51", "priority 101",
            "authentication {\n    auth_type PASS\n    auth_pass secret1\n  }")
        ]),
      .good(
        ExampleKeepalived.instance(
          "virtual_router_id 51", "priority 100",
          "authentication {\n    auth_type PASS\n    auth_pass long-secret-2\n  }"),
        file: "lb-2/keepalived.conf",
        beside: ExampleKeepalived.other(
          "priority 101",
          "authentication {\n    auth_type PASS\n    auth_pass long-secret-1\n  }")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    view.cluster.vrrpGroups.flatMap { group -> [Violation] in
      guard let first = group.members.first else { return [] }
      return group.members.dropFirst().compactMap { difference(between: first, $0, group) }
    }
  }

  private func interval(
    of first: VRRPGroup.Member, _ other: VRRPGroup.Member, _ group: VRRPGroup
  ) -> Violation? {
    let (own, second) = (first.instance, other.instance)
    guard own.comparesIntervals, second.comparesIntervals,
      let wanted = own.advertInterval.value, let interval = second.advertInterval.value,
      wanted != interval
    else { return nil }
    var violation = Violation(
      "advert_int is \(DetectionLimit.text(interval)) on \(other.name) but "
        + "\(DetectionLimit.text(wanted)) on \(first.name), so both claim VIP \(group.address)",
      at: second.advertInterval.span ?? second.name.span)
    violation.related = [.init(first.name, at: own.advertInterval.span ?? own.name.span)]
    violation.help = "set the same advert_int on both machines"
    return violation
  }

  /// Returns the `auth_type`, which precedes the password.
  private static func authType(_ authentication: String) -> Substring {
    authentication.prefix { $0 != " " }
  }

  private func difference(
    between first: VRRPGroup.Member, _ other: VRRPGroup.Member, _ group: VRRPGroup
  ) -> Violation? {
    let (own, second) = (first.instance, other.instance)
    guard !own.isIncomplete, !second.isIncomplete else { return nil }
    if let interval = interval(of: first, other, group) { return interval }
    let what: String
    switch (own.authentication, second.authentication) {
    case (nil, nil): return nil
    case (let one?, let two?):
      guard let left = one.value, let right = two.value, left != right else { return nil }
      what =
        Self.authType(left) == Self.authType(right)
        ? "use different VRRP passwords" : "use different auth_type values"
    case (nil, let one?), (let one?, nil):
      guard let text = one.value else { return nil }
      what = text == "HMAC" ? "do not both use auth_hmac" : "do not both use a VRRP password"
    }
    var violation = Violation(
      "\(other.name) and \(first.name) \(what), so both claim VIP \(group.address)",
      at: second.authentication?.span ?? second.name.span)
    violation.related = [.init(first.name, at: own.authentication?.span ?? own.name.span)]
    violation.help = "use the same authentication settings (auth_type, auth_pass) on both machines"
    return violation
  }
}
