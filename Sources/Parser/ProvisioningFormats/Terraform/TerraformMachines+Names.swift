internal import ClusterModel
internal import FormatSupport
internal import Syntax

extension TerraformMachines {
  /// Returns whether the name of a variable says that it counts control-plane nodes.
  func countsControlPlane(_ setting: Setting) -> Bool {
    setting.value.int != nil && isNamed(setting, after: .controlPlane)
  }

  /// Returns whether a name refers to one role of a cluster, such as `controlPlaneNodes`.
  func namesRole(_ name: String) -> Bool {
    [Role.controlPlane, .etcd].contains { nameWithoutRole(name, for: $0) != nil }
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
      nameWithoutRole(name, for: role).map { Self.refersToMachines($0.filter(\.isLetter)) } ?? false
    }
  }

  /// Returns whether a name refers to the control-plane nodes themselves.
  func namesControlPlaneMachines(_ name: String) -> Bool {
    nameWithoutRole(name).map { Self.refersToMachines($0.filter(\.isLetter)) } == true
  }

  /// Returns whether a file mentions HAProxy, or has a line about both a load balancer and the API. A machine
  /// that is merely called `lb` may serve the ingress.
  static func connectsBalancerToAPI(in file: SourceFile) -> Bool {
    file.lines.contains { line in
      let words = Set(file.text(line).inLowercase.split { !$0.isLetter && !$0.isNumber })
      return words.contains("haproxy")
        || !words.isDisjoint(with: ["lb", "lbs", "loadbalancer", "balancer"])
          && !words.isDisjoint(with: ["6443", "api", "apiserver", "endpoint", "masters", "plane"])
    }
  }

  /// Returns the location of a string in a variable that names the control-plane role, as `"k8s-master"` does.
  func roleMention(in value: HCLValue) -> Span? {
    switch value {
    case .list(let items, _): items.firstResult(roleMention)
    case .object(let fields, _): fields.firstResult { roleMention(in: $0.value) }
    default: value.text.flatMap { namesControlPlaneMachines($0.value) ? $0.span : nil }
    }
  }

  /// Returns whether a block is a resource that creates a machine for each item of a collection.
  static func createsPool(_ block: HCLBody.Block) -> Bool {
    block.type.value == "resource" && block.body["for_each"] != nil
      && machines.contains { block.labels.first?.value.hasSuffix($0) == true }
  }

  /// Returns whether a block is a resource that creates control-plane nodes.
  func createsControlPlane(_ block: HCLBody.Block) -> Bool {
    block.type.value == "resource" && block.labels.count == 2
      && Self.machines.contains(where: block.labels[0].value.hasSuffix)
      && nameWithoutRole(block.labels[1].value) != nil
  }

  /// Whether the rest of a name, without the role, is a singular or plural word for machines, as in
  /// `master_node` or `controlPlaneNodes`, or is empty.
  static func refersToMachines(_ rest: String) -> Bool {
    [rest, rest + "s"].contains(where: listSuffixes.contains)
  }

  /// Returns `name` without the role and distribution words, or `nil` if it lacks the role.
  /// Separators are removed too: `k8s_master_node_ips` becomes `nodeips`.
  func nameWithoutRole(_ name: String, for role: Role = .controlPlane) -> String? {
    let name = String(
      decoding: name.inLowercase.utf8.filter { $0 != UInt8(ascii: "_") && $0 != UInt8(ascii: "-") },
      as: UTF8.self)

    // Words such as `master` or `controller` count only in a config about Kubernetes.
    let roleWords =
      switch role {
      case .controlPlane:
        // A plain `control` is more often the machine that runs the installer.
        words.isAboutKubernetes && name != "control"
          ? RoleWords.controlPlane : RoleWords.words(from: .kubernetes)
      case .etcd: ["etcd"]
      case .balancer: ["loadbalancer", "haproxy", "elb", "lb"]
      }
    guard let roleWord = roleWords.first(where: name.hasSubstring) else { return nil }

    return [roleWord, "kubernetes", "talos", "k8s", "k3s", "rke2"].reduce(name) { rest, word in
      rest.replacing(word, with: "")
    }
  }

  /// Whether a setting's name denotes the role's machines, like `talos_controlplane_count`.
  func isNamed(_ setting: Setting, after role: Role) -> Bool {
    let isCount = setting.value.int != nil
    // k3s and RKE2 call control-plane nodes servers, so read `server_count` as `master_count`.
    let mayCountServers = role == .controlPlane && isCount && words.callsNodesServers
    let name =
      mayCountServers ? setting.key.value.replacing("server", with: "master") : setting.key.value
    guard let rest = nameWithoutRole(name, for: role) else { return false }

    if case .object(let fields, _) = setting.value, fields.contains(where: Self.isPoolSizeField) {
      // Also match names like `controlplane_node_group_defaults`.
      return Self.refersToMachines(rest) || rest.hasPrefix("nodegroup")
    }
    return isCount ? Self.refersToCount(rest) : Self.listSuffixes.contains(rest)
  }

  /// Whether the rest of a name, without the role, refers to a number of machines, as in
  /// `master_replicas`, `number_of_master_nodes` or `master_nodes_count`.
  private static func refersToCount(_ rest: String) -> Bool {
    if countSuffixes.contains(rest) { return true }

    let noun = ["number", "num", "count"].reduce(rest) { text, word in
      text.replacing(word, with: "")
    }
    let hasCountWord = noun != rest
    return hasCountWord && refersToMachines(noun.replacing("of", with: ""))
  }
}
