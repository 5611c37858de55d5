internal import ClusterModel
package import Syntax

/// Finds what each line of a file gives a control plane, by its words and the keys above it, in any format.
/// Lines count from 1.
package struct TopologyLines {
  private typealias Statement = TopologyStatement

  private let text: IndentedText
  private let fileName: TopologyName
  private let isAboutControlPlane: Bool
  /// Whether the file is a Kustomize overlay that sets a number of replicas, which any number in it may feed.
  private let setsReplicas: Bool
  /// The lines that start an INI section.
  private let sections: [Int]

  /// The keys whose value belongs to the key above, or to the name beside them.
  private static let genericKeys: Set = ["default", "value"]
  /// The keys below which `servers` are not those of k3s.
  private static let keysOfOtherServers: Set = ["dns", "ntp", "time"]
  /// The limit on the lines below one key that a change to the key affects.
  private static let maxBlockLength = 200

  /// `isAboutControlPlane` means that any number of machines in the file may be that of the control plane.
  package init(in file: SourceFile, isAboutControlPlane: Bool) {
    let text = IndentedText(file.withoutComments.bytes)
    self.text = text
    fileName = TopologyName(PathName.stem(file.path))
    self.isAboutControlPlane = isAboutControlPlane
    setsReplicas =
      isAboutControlPlane && fileName.text == "kustomization"
      && ByteSearch.contains("replicas", in: text.bytes)
    sections = (1...text.lineCount).filter {
      text.bytes[text.range(ofLine: $0)].first == UInt8(ascii: "[")
    }
  }

  /// Returns the role of the one machine that a file is for, as `nodes/master-2.yaml` is.
  package static func role(ofFile path: String) -> TopologyStake.Kind? {
    let names = [PathName.stem(path), PathName.base(PathName.directory(of: path) ?? "")]
    return names.map(TopologyName.init).first(where: \.isMachine)?.role
  }

  /// The stakes of all lines.
  package var allStakes: [TopologyStake] { (1...text.lineCount).compactMap(stake) }

  /// Returns the lines that contain a text.
  package func lines(containing word: String) -> [Int] {
    (1...text.lineCount).filter { text.string(ofLine: $0).hasSubstring(word) }
  }

  /// Returns the lines below a key or a section that names a role, which get their meaning from it.
  package func lines(below header: Int) -> [Int] {
    guard header < text.lineCount, !statement(at: header).topologyNames.isEmpty else { return [] }

    let following = (header + 1...text.lineCount).prefix(Self.maxBlockLength)
    if sections.contains(header) { return Array(following.prefix { !sections.contains($0) }) }
    return Array(following.prefix { text.isLine($0, below: header) })
  }

  /// Returns what a line gives the control plane, if anything.
  package func stake(at line: Int) -> TopologyStake? {
    guard line <= text.lineCount else { return nil }

    let statement = statement(at: line)
    guard !statement.names.isEmpty || statement.text == "{", !statement.isProse else { return nil }
    if statement.isLoop, let stake = loopStake(statement, at: line) { return stake }
    if let role = statement.givenRole { return TopologyStake(kind: role, form: .entry) }

    let keys = keyPath(of: line)
    // A Terraform output only reports.
    if keys.last?.names.first?.text == "output" { return nil }
    if Self.listsOtherServers(statement, below: keys) { return nil }
    return valueStake(statement, at: line, below: keys) ?? entryStake(statement, below: keys)
      ?? overlayStake(statement) ?? mentionStake(statement)
  }

  private func statement(at line: Int) -> Statement { Statement(text.string(ofLine: line)) }

  /// Returns whether a line is the list `dns.servers` or a similar one, or an item of it.
  private static func listsOtherServers(_ statement: Statement, below keys: [Statement]) -> Bool {
    let path = ([statement] + keys.prefix(2)).map { $0.names.first?.text ?? "" }
    return zip(path, path.dropFirst()).contains {
      $0 == "servers" && keysOfOtherServers.contains($1)
    }
  }

  /// Returns whether an item of `hosts` is an inventory's group, as in a play, and not a machine.
  private static func namesGroup(_ item: String) -> Bool {
    let name = TopologyName(item)
    return ["all", "localhost"].contains(item) || name.isOnlyRole && !name.isMachine
  }

  // MARK: Stakes

  private func loopStake(_ loop: Statement, at line: Int) -> TopologyStake? {
    guard let size = loop.loopSize else { return nil }

    // The first machines that the body names are the ones that the loop is over.
    let body = text.blocks(around: line)[0].lines.map(statement)
    let first = body.first { statement in
      !statement.topologyNames.isEmpty || statement.names.contains(where: \.namesWorkers)
    }
    let isOfAllMachines = first == nil && isAboutControlPlane && loop.text.hasSubstring("..")
    guard let role = isOfAllMachines ? .nodes : first?.topologyNames.first?.role, role != .vip
    else { return nil }
    return TopologyStake(kind: role, form: .value(key: "loop"), amount: size)
  }

  private func valueStake(_ statement: Statement, at line: Int, below outer: [Statement])
    -> TopologyStake?
  {
    guard statement.isAssignment, !statement.value.isEmpty else { return nil }

    var (key, keys) = (statement.names[0], outer)
    if Self.genericKeys.contains(key.text) {
      if let label = label(beside: line, keys: ["name", "path"]) { keys.insert(label, at: 0) }
      guard let owner = keys.first?.names.last else { return nil }
      key = owner
    }
    guard !statement.isOtherSize(key), !key.isAboutOtherSubject else { return nil }

    if key.text == "hosts", statement.items.allSatisfy(Self.namesGroup) { return nil }

    let path = (keys.map(\.text) + [key.text]).joined(separator: "/").filter { !$0.isWhitespace }
    let form = TopologyStake.Form.value(key: path)
    let role =
      key.namesTopology ? key.role : key.describesMachines ? role(from: keys, of: key) : nil
    if key.isEndpoint, role != .members, role != .vip {
      return TopologyStake(kind: .endpoint, form: form, names: statement.addresses)
    }
    guard let role else { return nil }

    if role == .vip { return vipStake(statement, form: form) }
    if let level = key.level {
      return TopologyStake(kind: .domains(level), form: form, names: statement.items)
    }
    if key.isMachine { return TopologyStake(kind: role, form: .entry, names: statement.addresses) }
    if key.isEnabled {
      return statement.boolean == true ? TopologyStake(kind: role, form: form) : nil
    }
    if let number = statement.number, key.isCount || key.isOnlyRole {
      return TopologyStake(kind: role, form: form, amount: number)
    }

    let expression = TopologyStake(kind: role, form: .expression(key: path, text: statement.value))
    if key.isOnlyRole || key.isList, statement.value.contains(#/^[\w.]+\s[-+*]\s\d/#) {
      return expression
    }

    let items = statement.items
    let isList = key.isList || key.text == "for_each" || statement.addresses.count > 1
    if isList, statement.boolean == nil, items.count > (role == .loadBalancers ? 1 : 0) {
      return TopologyStake(kind: role, form: form, amount: items.count, names: items)
    }
    if key.isCount { return expression }

    let isOneMachine = key.namesTopology && role != .loadBalancers && !statement.addresses.isEmpty
    return isOneMachine ? TopologyStake(kind: role, form: form, names: statement.addresses) : nil
  }

  private func vipStake(_ statement: Statement, form: TopologyStake.Form) -> TopologyStake? {
    if let isOn = statement.boolean {
      return TopologyStake(kind: .vipSwitch, form: form, amount: isOn ? 1 : 0)
    }

    let isUnset = ["", "null", "{"].contains(statement.value.filter { !"\"',".contains($0) })
    return isUnset ? nil : TopologyStake(kind: .vip, form: form, names: statement.addresses)
  }

  private func entryStake(_ statement: Statement, below keys: [Statement]) -> TopologyStake? {
    let isBackend =
      statement.names.first?.text == "server"
      && statement.text.hasSubstring(":\(StandardPort.apiServer)")
    if isBackend { return TopologyStake(kind: .backends, form: .entry, names: statement.addresses) }

    if statement.isAssignment, statement.names[0].isMachine, let role = statement.names[0].role {
      return TopologyStake(kind: role, form: .entry, names: statement.addresses)
    }
    let isInVIPBlock = keys.first?.topologyNames.last?.role == .vip && !statement.addresses.isEmpty
    if isInVIPBlock { return TopologyStake(kind: .vip, form: .entry, names: statement.addresses) }

    let isListed = statement.isEntry && (keys.first?.isList == true || statement.isListItem)
    guard isListed, let role = role(from: keys, of: nil), role != .vip else { return nil }

    let name = statement.names.first.map { [$0.text] } ?? []
    if let level = keys.first?.names.last?.level {
      return TopologyStake(kind: .domains(level), form: .entry, names: name)
    }
    return TopologyStake(
      kind: role, form: .entry, names: statement.isAssignment && statement.isListItem ? [] : name)
  }

  private func overlayStake(_ statement: Statement) -> TopologyStake? {
    guard setsReplicas else { return nil }

    let words = statement.text.words(separatedBy: " ,:=\"'[]{}")
    let numbers = words.compactMap { $0.count <= 2 ? Int($0) : nil }
    let key = words.filter { Int($0) == nil }.joined(separator: " ")
    return numbers.min().map { TopologyStake(kind: .nodes, form: .value(key: key), amount: $0) }
  }

  private func mentionStake(_ statement: Statement) -> TopologyStake? {
    let names = statement.topologyNames
    if names.contains(where: { $0.role == .vip }), !statement.addresses.isEmpty {
      return TopologyStake(kind: .vip, form: .entry, names: statement.addresses)
    }
    if names.contains(where: { $0.text == "kube-vip" }) {
      return TopologyStake(kind: .vip, form: .mention, names: ["kube-vip"])
    }

    let machines = names.filter(\.isMachine)
    return machines.first?.role.map {
      TopologyStake(kind: $0, form: .mention, names: machines.map(\.text))
    }
  }

  // MARK: Context

  /// Returns the role that the keys above a line give it. Failing that, a count may be that of the file's machines.
  private func role(from keys: [Statement], of key: TopologyName?) -> TopologyStake.Kind? {
    for above in keys {
      if above.names.contains(where: \.isAboutOtherSubject) { return nil }
      if let role = above.topologyNames.last?.role { return role }
      if !above.names.isEmpty, !above.names.contains(where: \.isNeutral) { return nil }
    }

    guard let key, key.isCount, key.isNeutral || key.text == "for_each" else { return nil }
    return fileName.namesTopology ? fileName.role : isAboutControlPlane ? .nodes : nil
  }

  /// Returns the keys above a line, from the innermost: its blocks, the `role` or `kind` beside each, and its INI section.
  private func keyPath(of line: Int) -> [Statement] {
    let headers = text.blocks(around: line).compactMap(\.header)
    var keys: [Statement] = []
    for (header, parent) in zip(headers, headers.dropFirst().map(Optional.some) + [nil]) {
      if let label = label(beside: header, keys: ["role", "kind"]) { keys.append(label) }
      if let parent { keys.append(statement(at: parent)) }
    }
    return keys + (sections.last { $0 < line }.map { [statement(at: $0)] } ?? [])
  }

  /// Returns the value of one of these keys in the same block as a line.
  private func label(beside line: Int, keys: [String]) -> Statement? {
    guard let block = text.blocks(around: line).dropFirst().first else { return nil }

    let siblings = ([block.header].compactMap(\.self) + text.children(of: block)).map(
      text.string(ofLine:))
    let label = siblings.first {
      keys.contains(IndentedText.names(in: $0).first { $0 != "-" } ?? "")
    }
    return label.map { Statement(Statement($0).value.replacing("/", with: " ")) }
  }

  // MARK: Excerpts

  private static let syntaxWords: Set = [
    "in", "do", "then", "config", "define", "groups", "host", "hostvars", "node", "var", "local",
    "count",
    "index", "toset", "export", "server", "true", "false", "vm", "length",
  ]
  private static let logins: Set = [
    "root", "admin", "ubuntu", "user", "core", "debian", "centos", "vagrant",
  ]

  /// Returns whether a word of a line cannot be a secret: it is a count, an address or the name of a machine, or
  /// belongs to the syntax of a loop over them.
  package static func isHarmless(_ word: String, in stake: TopologyStake?) -> Bool {
    if let stake, stake.names.contains(word), areNames(stake.names) { return true }

    let host = word.trimmingPrefix("https://").trimmingPrefix("http://").prefix {
      $0 != ":" && $0 != "/"
    }
    if IPAddress.parse(String(host)) != nil,
      word.drop(while: { !$0.isNumber }).allSatisfy({ !$0.isLetter })
    {
      return true
    }
    return word.allSatisfy { !"@:!%^".contains($0) }
      && IndentedText.names(in: word).allSatisfy { name in
        name.count == 1 || name.count <= 3 && Int(name) != nil || Statement.loopWords.contains(name)
          || syntaxWords.contains(name) || TopologyName(name).namesTopology
      }
  }

  /// Returns whether the items of a list are alike, and so are not a host with its login and password.
  private static func areNames(_ items: [String]) -> Bool {
    items.allSatisfy { $0.allSatisfy { $0.isLowercase || $0.isNumber || "-._".contains($0) } }
      && logins.isDisjoint(with: items)
      && Set(items.map { $0.contains(where: \.isNumber) ? String($0.prefix(1)) : "" }).count == 1
  }
}
