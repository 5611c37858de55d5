internal import ClusterModel
internal import Syntax

/// The meaning of a key, a variable or a host name for the machines of a control plane.
struct TopologyName {
  let text: String
  /// The words in lowercase, with their meaning if they have one.
  private let words: [(text: String, terms: KeyTerms?)]

  /// The words of a machine's resources, of credentials, and of a VIP for applications.
  private static let otherSubjects: Set = [
    "cpu", "cpus", "vcpu", "vcpus", "core", "cores", "memory", "ram", "disk", "disks", "volume",
    "gpu", "image",
    "bastion", "ingress", "metallb", "service", "services", "svc", "backup", "snapshot", "metrics",
    "password",
    "token", "secret", "key", "ipam", "firewall", "security", "dns",
  ]
  /// The pairs of words that have one meaning.
  private static let compounds: Set = [
    "controlplane", "controlplanes", "controlnode", "controlnodes", "virtualip", "floatingip",
    "virtualipaddress", "loadbalancer",
    "loadbalancers",
  ]

  init(_ text: String) {
    var words: [String] = []
    for word in KeyTerms.words(of: text).map(\.inLowercase) {
      if let last = words.last, Self.compounds.contains(last + word) {
        words[words.count - 1] += word
      } else {
        words.append(word)
      }
    }
    self.text = text
    self.words = words.map { ($0, KeyTerms($0 == "virtualipaddress" ? "vip" : $0)) }
  }

  /// Whether it names workers, another product, or something else than machines.
  var isAboutOtherSubject: Bool {
    RoleWords.namesOtherProduct(text)
      || words.contains { Self.otherSubjects.contains($0.text) || $0.terms?.subject == .worker }
  }

  /// Whether it names the control plane's machines, their number, etcd or the VIP, as `master_count` does and
  /// `master_version` does not.
  var namesTopology: Bool {
    guard !isAboutOtherSubject, let role = words.indices.last(where: { self.role(at: $0) != nil })
    else { return false }
    // A single letter is a loop's variable, or the suffix of a host name.
    return role == words.count - 1 || describesMachines || words.last?.text.count == 1
  }

  /// The part of the control plane that it names. In `master_vip` and `etcd_backends`, the last word decides.
  var role: TopologyStake.Kind? {
    let roles = words.indices.compactMap(role(at:))
    return roles.contains(.vip) ? .vip : roles.last
  }

  /// Whether it ends in a role, as `masters` and `is_master` do.
  var isOnlyRole: Bool { namesTopology && role != .vip && role(at: words.count - 1) != nil }

  /// Whether it is one numbered machine, or its address, as `master-2`, `cp_b` and `ETCD3_IP` are.
  var isMachine: Bool {
    guard namesTopology, !isCount, role != .vip,
      let index = words.indices.last(where: { role(at: $0) != nil })
    else { return false }
    let rest = text.inLowercase.split(separator: words[index].text.suffix(2)).dropFirst().last ?? ""
    let suffix = rest.drop { "-_".contains($0) }
    return suffix.first?.isNumber == true || isNumbered || suffix.count == 1 && rest.count == 2
  }

  /// Whether its value is a machine's role.
  var isRoleKey: Bool { ["role", "roles", "type", "group"].contains(words.last?.text) }

  /// The role that it is, as the value of a key such as `role`.
  var roleAsValue: TopologyStake.Kind? {
    if words.count == 1, RoleWords.controlPlane.contains(words[0].text) || text == "server" {
      return .nodes
    }
    return text == "etcd" ? .members : nil
  }

  var namesWorkers: Bool { words.contains { RoleWords.mentions(RoleWords.worker, in: $0.text) } }
  var isEnabled: Bool { words.last?.terms?.has(.enabled) == true }
  var isEndpoint: Bool { words.contains { $0.text == "endpoint" } }
  /// The type of failure domain that the last word names.
  var level: String? { words.last?.terms?.level }

  /// Whether the last word is about machines: their number, names, addresses or failure domains.
  var describesMachines: Bool {
    guard let terms = words.last?.terms, !isAboutOtherSubject else { return false }
    return isCount || terms.level != nil
      || [Term.machines, .address, .name, .endpoint, .enabled].contains(where: terms.has)
  }

  /// Whether the last word is a number of machines.
  var isCount: Bool { text == "for_each" || words.last?.terms?.has(.count) == true }

  /// Whether the last word is `size`, which is more often a type of machine than a number.
  var isSize: Bool { words.last?.text == "size" }

  /// Whether the last word shows a list of machines.
  var isList: Bool {
    words.last.map { $0.text.hasSuffix("s") || $0.terms?.has(.machines) == true } ?? false
  }

  /// Whether a key with this name only groups its content, as `spec`, `hosts` and a host's own name do.
  var isNeutral: Bool {
    !isAboutOtherSubject
      && (isNumbered || words.allSatisfy { $0.terms != nil }
        || words.last?.terms?.has(.machines) == true)
  }

  var isNumbered: Bool { text.utf8.last?.isDigit == true }

  private func role(at index: Int) -> TopologyStake.Kind? {
    let (word, terms) = words[index]
    if word == "etcd" || word == "etcds" { return .members }
    if terms?.has(.vip) == true || terms?.balancerKinds == [.kubeVIP] { return .vip }
    if ["lb", "lbs", "loadbalancer", "loadbalancers", "haproxy"].contains(word) {
      return .loadBalancers
    }
    // Other programs have backends too.
    if word == "backends", index > 0, words.allSatisfy({ $0.terms != nil }) { return .backends }
    return namesNodes(at: index) ? .nodes : nil
  }

  private func namesNodes(at index: Int) -> Bool {
    let word = words[index].text
    let singular = word.hasSuffix("s") ? String(word.dropLast()) : word
    // A DNS zone has name servers.
    if index > 0, words[index - 1].text == "name" { return false }

    // On its own, `cp` is a command.
    if RoleWords.words(from: .role).contains(singular) { return text != "cp" }

    // k3s calls its control-plane nodes servers. Such a common word needs a number, and no other word to qualify it.
    guard RoleWords.controlPlane.contains(singular) || singular == "server" else { return false }
    let hasNumber =
      singular != word || isNumbered || text.hasSuffix("-") || words.last?.text.count == 1
      || words.contains { $0.terms?.has(.count) == true }
    return hasNumber
      && words.allSatisfy {
        $0.text.count == 1 || $0.text == "rke" || $0.terms?.has(.address) == false
      }
  }
}
