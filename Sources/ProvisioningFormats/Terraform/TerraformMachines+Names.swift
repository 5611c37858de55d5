internal import FormatSupport
internal import Syntax

extension TerraformMachines {
  /// Returns whether the name of a variable says that it counts control-plane nodes.
  func countsControlPlane(_ setting: Setting) -> Bool {
    setting.value.int != nil && isNamed(setting, for: .controlPlane)
  }

  /// Returns whether a name refers to one role of a cluster, such as `controlPlaneNodes`.
  func namesRole(_ name: String) -> Bool {
    [Role.controlPlane, .etcd].contains { kind(of: name, for: $0) != nil }
  }

  /// Returns whether a module with this name creates some machines of a cluster, rather than a
  /// cluster of its own.
  func namesPartOfCluster(_ name: String) -> Bool {
    let words = Self.bootstrapOrderWords + ["bootstrap", "master"]
    return namesRole(name) || Self.namesMachines(name) || ["zone", "zones", "az"].contains(name)
      || words.contains(where: name.hasSubstring)
  }

  /// Returns whether a name is a word for machines of any role, such as `nodes` or `vm`.
  static func namesMachines(_ name: String) -> Bool { name.count > 1 && refersToMachines(name) }

  /// Returns whether a name refers to the machines of one role, unlike `control_plane_firewall`.
  func namesMachinesOfRole(_ name: String) -> Bool {
    [Role.controlPlane, .etcd].contains { role in
      kind(of: name, for: role).map { Self.refersToMachines($0.filter(\.isLetter)) } ?? false
    }
  }

  /// Returns whether a name refers to the control-plane nodes themselves.
  func namesControlPlaneMachines(_ name: String) -> Bool {
    kind(of: name).map { Self.refersToMachines($0.filter(\.isLetter)) } == true
  }

  /// Returns whether a block is a resource that creates control-plane nodes.
  func createsControlPlane(_ block: HCLBody.Block) -> Bool {
    block.type.value == "resource" && block.labels.count == 2
      && Self.machines.contains(where: block.labels[0].value.hasSuffix)
      && kind(of: block.labels[1].value) != nil
  }

  /// Whether the rest of a name, without the role, refers to machines (`controlPlaneNodes`, `master_node`).
  static func refersToMachines(_ rest: String) -> Bool {
    [rest, rest + "s"].contains(where: listSuffixes.contains)
  }

  /// Returns `name` without the role and distribution words, or `nil` if it lacks the role.
  func kind(of name: String, for role: Role = .controlPlane) -> String? {
    let name = String(
      decoding: name.inLowercase.utf8.filter { $0 != UInt8(ascii: "_") && $0 != UInt8(ascii: "-") },
      as: UTF8.self)
    let roles =
      switch role {
      case .controlPlane:
        words.isAboutKubernetes
          ? ["controlplane", "controller"] + RoleWords.words(from: .role)
          : RoleWords.words(from: .kubernetes)
      case .etcd: ["etcd"]
      case .balancer: ["loadbalancer", "haproxy", "elb", "lb"]
      }
    guard let role = roles.first(where: name.hasSubstring) else { return nil }
    return [role, "kubernetes", "talos", "k8s", "k3s", "rke2"].reduce(name) {
      $0.replacing($1, with: "")
    }
  }

  /// Whether a setting's name denotes the role's machines, like `talos_controlplane_count`.
  func isNamed(_ setting: Setting, for role: Role) -> Bool {
    // k3s and RKE2 have servers and agents.
    let isServers =
      role == .controlPlane && setting.value.int != nil
      && words.callsNodesServers
    let name =
      isServers ? setting.key.value.replacing("server", with: "master") : setting.key.value
    guard let rest = kind(of: name, for: role) else { return false }
    if case .object(let fields, _) = setting.value, fields.contains(where: Self.isPoolSizeField) {
      // Also match names like `controlplane_node_group_defaults`.
      return Self.refersToMachines(rest) || rest.hasPrefix("nodegroup")
    }
    guard setting.value.int != nil else { return Self.listSuffixes.contains(rest) }
    // Match names like `number_of_master_nodes` and `master_nodes_count`.
    let counted = ["number", "num", "count"].reduce(rest) { $0.replacing($1, with: "") }
    return Self.countSuffixes.contains(rest)
      || counted != rest && Self.refersToMachines(counted.replacing("of", with: ""))
  }
}
