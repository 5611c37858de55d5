internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Reads the list of software on one machine.
extension ComponentList {
  /// The nouns of a key that lists software.
  private static let nouns: Set = [
    "component", "components", "service", "services", "process", "processes", "pods", "daemons",
    "units", "containers", "programs", "manifests", "software", "running", "installed",
  ]
  /// The other words that such a key may have. `k8s` is split into `k` and `s`.
  private static let qualifiers: Set = [
    "static", "systemd", "system", "enabled", "active", "core", "list", "kube", "kubernetes", "k",
    "s", "control", "plane", "controlplane", "cp", "master", "node",
  ]

  /// Returns whether a key is one such as `components` or `static_pods`, but not `disabled_components`.
  static func isKey(_ key: String) -> Bool {
    let words = KeyTerms.words(of: key).map(\.inLowercase).filter { !qualifiers.contains($0) }
    return !words.isEmpty && words.allSatisfy(nouns.contains)
  }

  /// Reads a field such as `components: [etcd, kube-apiserver]`.
  init?(_ field: DescriptionReader.Entry) {
    guard Self.isKey(field.key.text) else { return nil }
    self.init(field.value, key: field.key.text)
  }

  /// Reads `master, etcd` or `[apiserver, scheduler]`. Returns `nil` if no role is a part of the control plane.
  init?(roles: DataNode, key: String) {
    self.init(roles, key: key, listsRoles: true)
    if running.isEmpty { return nil }
  }

  /// Reads a list or a string of names. Returns `nil` if an item is in doubt, because the list may
  /// then have more components than it names.
  init?(_ value: DataNode, key: String, listsRoles: Bool = false) {
    guard let names = Self.names(in: value), !names.contains(where: Self.isInDoubt) else {
      return nil
    }
    self.init(key: key, span: value.span)
    self.listsRoles = listsRoles

    let items = names.compactMap { name in
      Self.subject(ofItem: name).map { (name: name, subject: $0) }
    }
    for case (let name, .component(let component)) in items {
      components.insert(component)
      if ["kube", "apiserver"].contains(where: Words.normalized(name).hasPrefix) {
        namesKubernetes = true
      }
    }

    // `controller` is a role of its own, but short for the controller manager among other components.
    let isControllerComponent = !listsRoles || !components.isSubset(of: [.etcd])
    for case (let name, .controlPlane) in items {
      if isControllerComponent,
        ["controller", "ctrl"].contains(where: name.inLowercase.hasSubstring)
      {
        components.insert(.controllerManager)
      } else {
        includesControlPlane = true
      }
    }
  }

  /// The roles of a machine that states none besides this list.
  var impliedRoles: [Term.Subject] {
    if running.isEmpty { return [.worker] }
    return running == [.etcd] ? [.component(.etcd)] : [.controlPlane]
  }

  // MARK: Items

  /// Returns the names in `[a, b]`, `[{name: a}, {name: b}]` or `a, b`.
  private static func names(in value: DataNode) -> [String]? {
    if value.kind == .sequence {
      let names = value.children.compactMap(name(ofItem:))
      return names.count == value.count ? names : nil
    }
    guard let text = value.located?.value else { return nil }

    // A name may have several words, as `API server` does.
    return text.split(whereSeparator: ",+;\n".contains).flatMap { part in
      let name = String(part.trimmed)
      return subject(ofItem: name) == nil ? name.words(separatedBy: " ") : [name]
    }
  }

  /// Returns the name of an item, unless the item may only configure a component or turn it off.
  private static func name(ofItem item: DataNode) -> String? {
    guard item.kind == .mapping else { return item.located?.value }

    let hasOnlyDetails = item.entries.allSatisfy {
      KeyTerms($0.key.text)?.hasOnly(.name, .version, .port) == true || HarmlessKeys.contains($0)
    }
    return hasOnlyDetails ? item.located("name")?.value : nil
  }

  /// Returns the part of the cluster in a name such as `api`, `etcd-3.5` or `kube-scheduler.service`.
  static func subject(ofItem name: String) -> Term.Subject? {
    // k3s and RKE2 call a control-plane node a server.
    if ["server", "k3sserver", "rke2server"].contains(Words.normalized(name)) {
      return .controlPlane
    }

    let words = KeyTerms.words(of: name.replacing("k8s", with: "kube")).map(\.inLowercase)
      .filter { !["service", "yaml", "v"].contains($0) }
    // Fillers name other things here, as in `etcd-client` and `scheduler-config`.
    let hasFiller = words.contains { KeyTerms($0)?.terms == [.filler] }
    guard !hasFiller, let terms = KeyTerms(words.joined()), terms.hasOnly(.machines),
      terms.subjects.count == 1
    else { return nil }
    return terms.subject
  }

  /// Returns the component that a name such as `kube-schedular` misspells.
  static func correction(of name: String) -> String? {
    guard subject(ofItem: name) == nil else { return nil }
    let names = Component.allCases.flatMap {
      [$0.program, $0.program.replacing("kube-", with: "")]
    }
    return Spelling.nearest(to: name, among: names, most: 1)
  }

  /// Returns whether a name is a typo, a placeholder or a word that stands for several components.
  private static func isInDoubt(_ name: String) -> Bool {
    if name.inLowercase == "none" { return false }
    return ["all", "everything", "full", "default", "defaults", "standard", "same"].contains(
      name.inLowercase)
      || Placeholder.isUnfilled(name) || correction(of: name) != nil
  }
}
