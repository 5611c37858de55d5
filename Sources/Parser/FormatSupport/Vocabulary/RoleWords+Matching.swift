package import ClusterModel
internal import Syntax

/// Finds the words for roles in a text.
extension RoleWords {
  /// Returns the signature of a text with one of these words, in any letter case and with any separator.
  package static func signature(from certainty: Certainty) -> Signature {
    let parts = words(from: certainty).map { $0.hasSuffix("plane") ? "plane" : $0 }
    let short = parts.filter { $0.utf8.count < WordScanner.minLength }
    return .any(
      .words(
        parts.filter { !short.contains($0) } + ["control-node", "control_node"], ignoringCase: true),
      .test { input in short.contains { starts(aWordWith: $0, in: input.file.bytes) } })
  }

  /// Returns whether a word starts with these letters, as `cp1` and `numCP` do and `tcp` does not.
  private static func starts(aWordWith letters: String, in bytes: [UInt8]) -> Bool {
    [letters, letters.uppercased(), letters.prefix(1).uppercased() + letters.dropFirst()].contains {
      spelling in
      var place = 0
      while let start = ByteSearch.firstIndex(of: spelling, in: bytes, from: place) {
        let before = start > 0 ? bytes[start - 1] : 0
        if !before.isLetter || before.isLowercase && bytes[start].isUppercase { return true }
        place = start + 1
      }
      return false
    }
  }

  /// The roles that only a database or a data platform has beside its masters.
  private static let foreign: Set = [
    "slave", "standby", "sentinel", "shard", "tserver", "regionserver",
  ]

  /// Products whose config has masters or etcd too.
  private static let otherProducts = """
    redis valkey spark hadoop hdfs hbase flink mesos kafka zookeeper patroni postgres stolon mysql \
    mariadb vitess tidb mongo elasticsearch opensearch milvus apisix seaweedfs jenkins saltstack \
    consul nomad istio linkerd kuma keystone yugabyte puppet domaincontroller
    """.split(separator: " ").map(String.init)

  /// Returns whether a key, a value or a group is named after another product or one of its roles.
  package static func namesOtherProduct(_ name: String) -> Bool {
    let name = name.inLowercase
    return otherProducts.contains(where: name.hasSubstring) || foreign.contains(singular(name))
  }

  /// Returns whether a text has one of a role's words, as `CP + etcd` and `master-1` do.
  package static func mentions(_ role: [String], in text: String) -> Bool {
    var text = text
    return text.withUTF8 { bytes in
      var isMentioned = false
      // A role may be written as two words, as in `control plane`.
      var previous = bytes.prefix(0)
      KeyTerms.forEachWord(in: bytes) { written in
        let word = written.dropLast(written.last?.inLowercase == UInt8(ascii: "s") ? 1 : 0)
        let (length, joinedLength) = (word.count, previous.count + word.count)
        for name in role where name.utf8.count == length || name.utf8.count == joinedLength {
          if isSpelling(word, of: name) || isSpelling(word, after: previous, of: name) {
            isMentioned = true
          }
        }
        previous = word
      }
      return isMentioned
    }
  }

  private typealias Letters = Slice<UnsafeBufferPointer<UInt8>>

  /// Returns whether one word, or two in a row, spell a lowercase name in any letter case.
  private static func isSpelling(_ word: Letters, after first: Letters? = nil, of name: String)
    -> Bool
  {
    let first = first ?? word.prefix(0)
    guard first.count + word.count == name.utf8.count else { return false }
    return name.utf8.starts(with: first.lazy.map(\.inLowercase))
      && name.utf8.dropFirst(first.count).elementsEqual(word.lazy.map(\.inLowercase))
  }

  /// Returns whether a name is only one of a role's words, as `control_plane_nodes` is.
  package static func isName(_ name: String, of role: [String]) -> Bool {
    let word = singular(name.inLowercase.filter { $0 != "_" })
    return role.contains(word.hasSuffix("node") ? String(word.dropLast(4)) : word)
  }

  /// Returns whether a role or a type is that of a device that cannot run Kubernetes.
  package static func namesEquipment(_ text: String) -> Bool {
    mentions(
      [
        "switch", "switche", "router", "firewall", "pdu", "panel", "console", "leaf", "spine",
        "tor", "vip",
      ],
      in: text) || ["ups", "nas"].contains(text.inLowercase)
  }

  /// Returns whether a role means a control-plane node even in a file that does not mention Kubernetes.
  package static func isControlPlaneAnywhere(_ role: String) -> Bool {
    words(from: .kubernetes).contains(Words.normalized(role))
  }

  /// Returns whether a role is only a word for a machine. An asset register calls everything a server.
  package static func isGeneric(_ role: String) -> Bool {
    KeyTerms(role).map { $0.hasOnly(.machines) && $0.subject == nil } == true
      || role.inLowercase.hasPrefix("compute")
  }

  /// Returns the roles in a cell such as `Control Plane + etcd`. With `skipsOtherWords`, `first master` is
  /// one too, but not `MySQL master` or `domain controller`.
  package static func roles(inCell text: String, skipsOtherWords: Bool = true) -> [Term.Subject] {
    withoutVRRPStates(text).split(whereSeparator: ",+/&;()".contains).flatMap {
      part -> [Term.Subject] in
      let words = KeyTerms.words(of: String(part)).map(\.inLowercase)
      guard !namesOtherProduct(words.joined()) else { return [] }
      let phrase = ["主节点": "master", "节点": "node"][String(part.trimmed)] ?? String(part.trimmed)
      if let roles = RoleWords.roles(in: phrase) ?? RoleWords.roles(in: words.joined()) {
        return roles
      }
      guard skipsOtherWords, Section(key: phrase) != .foreign, !phrase.hasSubstring("{") else {
        return []
      }
      return (Self.words(from: .role) + ["apiserver", "etcd", "worker", "haproxy", "loadbalancer"])
        .filter { $0.count > 4 ? words.joined().hasSubstring($0) : words.contains($0) }
        .flatMap { RoleWords.roles(in: $0) ?? [] }
    }
  }

  /// Removes the state from `keepalived MASTER` or `keepalived (backup)`, where it is not a role.
  private static func withoutVRRPStates(_ text: String) -> String {
    guard text.hasSubstring("eepalive") else { return text }

    let words = text.split(separator: " ")
    return words.indices.filter { index in
      let isState = ["master", "backup", "slave"].contains(
        words[index].lowercased().filter(\.isLetter))
      let followsKeepalived = index > 0 && words[index - 1].hasSuffix("eepalived")
      return !(isState && followsKeepalived)
    }.map { words[$0] }.joined(separator: " ")
  }

  /// The signature of a list for which `listsControlPlane` may be true.
  package static let listSignature: Signature = .any(
    signature(from: .ambiguous), .words(["etcd", "api", "agent"], ignoringCase: true), "主节点")

  /// Returns whether the roles of a list's rows are those of Kubernetes. If the only other
  /// role is `replica`, then `master` refers to a database.
  package static func listsControlPlane(_ cells: [String]) -> Bool {
    let texts = Set(cells)
    let own = texts.filter { !roles(inCell: $0).isEmpty }
    func has(_ words: [String]) -> Bool { own.contains { mentions(words, in: $0) } }
    let hasReplicas = texts.contains {
      mentions(["replica"] + foreign, in: $0) && !own.contains($0)
    }
    return has(["etcd", "plane", "controlplane", "apiserver"]) || own.contains("主节点")
      || has(controlPlane) && (has(worker) || !hasReplicas) || has(["server"]) && has(["agent"])
  }

  private static func singular(_ word: String) -> String {
    word.hasSuffix("s") ? String(word.dropLast()) : word
  }

  /// Roles of machines outside the control plane.
  private static let otherRoles: Set = [
    "node", "infra", "bastion", "storage", "ingress", "gpu", "monitoring", "registry",
  ]

  /// Returns the roles in a text such as `master, etcd`, or `nil` unless every word is one.
  package static func roles(in text: String) -> [Term.Subject]? {
    let name = text.inLowercase
    // k3s and RKE2 call a control-plane node a server.
    if name == "server" { return [.controlPlane] }
    if otherRoles.contains(name) { return [.worker] }
    if let terms = KeyTerms(phrase: name) {
      if !terms.subjects.isEmpty, !name.hasPrefix("server") { return terms.subjects }
      if terms.has(.witness) || terms.has(.learner) || name == "voter" {
        return [.component(.etcd)]
      }
    }

    let words = name.words(separatedBy: ", ")
    guard words.count > 1 else { return nil }
    var all: [Term.Subject] = []
    for word in words {
      guard let more = roles(in: word) else { return nil }
      all += more
    }
    return all
  }

  /// Returns the role that a word misspells. A word with a number is a host name.
  package static func nearestRole(to word: String) -> String? {
    let known = [
      "master", "control-plane", "controlplane", "controller", "server", "etcd", "loadbalancer",
      "load-balancer", "haproxy", "witness", "arbiter", "learner", "worker",
    ]
    guard roles(in: word) == nil, !word.contains(where: \.isNumber) else { return nil }
    return Spelling.nearest(to: word, among: known, most: word.count > 8 ? 2 : 1)
  }

  /// Returns the roles that the words of a host name suggest, such as `cp` in `prod-cp-1`.
  package static func roles(inName name: String) -> [Term.Subject] {
    KeyTerms.words(of: String(name.prefix { $0 != "." })).flatMap { KeyTerms($0)?.subjects ?? [] }
  }
}
