package import ClusterModel
package import FormatSupport
package import Syntax

/// Gives and takes roles in an Ansible inventory, preserving its formatting. A role is given as the
/// span of the host's entry in that role's group. Each edit is `nil` if the file cannot express it.
package struct InventoryEditing {
  private let inventory: Inventory
  private let text: EditedText
  /// The document; `nil` for an INI file.
  private let root: DataNode?

  /// Returns `nil` if the file is not an inventory.
  package init?(_ file: SourceFile) {
    let input = FormatInput(parsing: file)
    guard input.mayBe(AnsibleInventoryFormat.self) else { return nil }
    text = EditedText(file)
    if AnsibleInventoryFormat.isINI(file) {
      root = nil
      inventory = INIInventoryReader.read(file).inventory
    } else if let first = input.documents.documents.first?.root, first.kind == .mapping {
      root = first
      inventory = YAMLInventoryReader.read(first).inventory
    } else {
      return nil
    }
  }

  /// The names of all hosts, with ranges expanded.
  package var hostNames: [String] { inventory.groups.flatMap(\.hosts).map(\.value) }

  /// The hosts of each group and all variables, in the order of the text.
  package var values: [DataValue] {
    func value(_ variable: InventoryVariable, of owner: String) -> DataValue {
      let keys = [Located(owner, variable.nameSpan), Located(variable.name, variable.nameSpan)]
      return DataValue(text.file.text(variable.entrySpan), keys: keys, at: variable.entrySpan)
    }
    let groups = inventory.groups.flatMap { group in
      (group.hosts + group.children).map {
        DataValue($0.value, keys: [Located(group.name, group.span)], at: $0.span)
      } + group.variables.values.map { value($0, of: group.name) }
    }
    let hosts = inventory.hostVariables.flatMap { host, variables in
      variables.values.map { value($0, of: host) }
    }
    return (groups + hosts).sorted { ($0.span, $0.path.joined()) < ($1.span, $1.path.joined()) }
  }

  /// Returns edits that add a host with the roles and variables of `model`. If `all` defines that host, it
  /// gets the new one too. Each of the `domains` is written like the failure domain that it is paired with.
  package func add(
    _ name: String, like model: String, roles: [Span], address: String? = nil,
    domains: [(name: String, like: FailureDomain)] = []
  ) -> [TextEdit]? {
    let isNew = !hostNames.contains(name)
    let definitions = inventory.groups.filter { isNew && ["all", "ungrouped"].contains($0.name) }
      .flatMap(\.hosts).filter { $0.value == model }.map(\.span)
    guard let places = variables(for: domains) else { return nil }
    let known = inventory.hostVariables[model] ?? [:]
    let isIdentifiedByPort = isIdentifiedByPort(model)
    let addressKeys = (isIdentifiedByPort ? [] : NewMachineValues.sshHostKeys) + ["ip"]
    let host = addressKeys.firstResult { known[$0]?.text?.value }
    var values = NewMachineValues(
      name: name, address: address, oldName: model,
      oldHost: IPAddress.parse(model) == nil ? host : model)
    values.isIdentifiedByPort = isIdentifiedByPort
    let newName = isNew ? values.renamed(model) : name
    let peers = inventory.groups.filter { $0.hosts.contains { roles.first == $0.span } }
      .flatMap(\.hosts).map(\.value).filter { $0 != model }
    let spans = (definitions + roles).uniqued
    // A failure domain that the model inherits goes on the first entry.
    let inherited = places.filter { place in
      !spans.contains { span in
        known[place.key].map { extent(of: span).contains($0.nameSpan) } == true
      }
    }
    return spans.enumerated().map { index, span -> [TextEdit]? in
      let extra = index == 0 ? inherited : []
      guard let entry = entry(at: span) else {
        let indent = text.prefix(of: Int(span.start))
        guard root == nil, indent.allSatisfy(\.isWhitespace) else { return nil }
        let own = known.values.filter { isNew && extent(of: span).contains($0.nameSpan) }
        let copied = own.sorted { $0.nameSpan < $1.nameSpan }.compactMap { variable in
          let value =
            places.first { $0.key == variable.name }?.value
            ?? newValue(of: variable, values, peers: peers)
          return value.map { blanks(before: variable.nameSpan) + "\(variable.name)=\($0)" }
        }
        let line = newName + copied.joined() + extra.map { " \($0.key)=\($0.value)" }.joined()
        return [text.insertionOfLines([indent + line], below: Int(span.end))]
      }
      let copy = SiblingCopy(text: text, values: values) { child in
        places.first { $0.key == child.key?.text }.map { .value($0.value) }
      }
      let others = peers.compactMap { entry.parent[$0] }
      let value =
        if isNew, entry.value.kind == .mapping {
          copy.item(like: entry, others: others, adding: extra.map { NewChild(key: $0, value: $1) })
        } else if entry.parent.style == .block, extra.isEmpty {
          ""
        } else {
          text.mapping(extra)
        }
      let model = isNew || entry.value.kind != .mapping ? entry : nil
      return text.addition(
        ofSiblings: [NewChild(key: newName, value: value, model: model)], after: entry)
    }.allJoined
  }

  /// Returns whether a host has its own SSH port on an address that it shares, or on a loopback address.
  private func isIdentifiedByPort(_ host: String) -> Bool {
    func value(of keys: [String], on host: String) -> String? {
      keys.firstResult { inventory.hostVariables[host]?[$0]?.text?.value }
    }
    guard let port = value(of: NewMachineValues.sshPortKeys, on: host) else { return false }

    let address = value(of: NewMachineValues.sshHostKeys, on: host)
    if address.flatMap({ EndpointURL.parse($0) })?.isLoopback == true { return true }

    let neighbors = hostNames.filter { other in
      other != host && value(of: NewMachineValues.sshHostKeys, on: other) == address
    }
    let otherPorts = neighbors.compactMap { value(of: NewMachineValues.sshPortKeys, on: $0) }
    return !otherPorts.isEmpty && !otherPorts.contains(port)
  }

  /// Returns a new host's value for a variable on an INI line, or `nil` if it does without the variable.
  private func newValue(of variable: InventoryVariable, _ values: NewMachineValues, peers: [String])
    -> String?
  {
    func written(_ variable: InventoryVariable) -> String {
      String(text.file.text(variable.entrySpan).drop { $0 != "=" }.dropFirst())
    }
    let others = peers.map { inventory.hostVariables[$0]?[variable.name].map(written) }
    return values.value(like: written(variable), key: variable.name, others: others)
  }

  private func blanks(before span: Span) -> String {
    String(text.prefix(of: Int(span.start)).reversed().prefix(while: \.isWhitespace))
  }

  /// Returns edits that give one host other failure domains, without changing a value that it shares.
  package func move(_ name: String, role: Span, domains: [(name: String, like: FailureDomain)])
    -> [TextEdit]?
  {
    let own = ownEntries(of: name).map(extent)
    func isOwn(_ domain: FailureDomain) -> Bool { own.contains { $0.contains(domain.span) } }
    let replaced = domains.filter { isOwn($0.like) }.map { TextEdit($0.like.span, word($0.name)) }
    guard let added = variables(for: domains.filter { !isOwn($0.like) }) else { return nil }
    if added.isEmpty { return replaced }
    return ownEntries(of: name).contains(role)
      ? addition(of: added, to: role).map { replaced + $0 } : nil
  }

  /// Returns the entries that name this host alone, unlike a range such as `m[1:3]`.
  private func ownEntries(of name: String) -> [Span] {
    inventory.groups.flatMap(\.hosts).filter { $0.value == name && text.file.text($0.span) == name }
      .map(\.span)
  }

  /// Returns a host's entry in a YAML mapping.
  private func entry(at span: Span) -> WrittenChild? {
    root?.path(to: span).last.flatMap { $0.key?.valueSpan == span ? $0 : nil }
  }

  /// Returns the span of a host's entry with its variables.
  private func extent(of span: Span) -> Span {
    entry(at: span)?.span ?? text.span(text.line(at: Int(span.start)))
  }

  private func word(_ value: String) -> String {
    root == nil ? ShellWord.quoted(value) : text.scalar(value)
  }

  /// Returns the variables that set failure domains, or `nil` if no plain variable sets one of them.
  private func variables(for domains: [(name: String, like: FailureDomain)])
    -> [(key: String, value: String)]?
  {
    let all =
      inventory.hostVariables.values.flatMap(\.values)
      + inventory.groups.flatMap(\.variables.values)
    let found = domains.compactMap { domain in
      all.first { $0.text?.span == domain.like.span }.map {
        (key: $0.name, value: word(domain.name))
      }
    }
    return found.count == domains.count ? found : nil
  }

  private func addition(of variables: [(key: String, value: String)], to host: Span) -> [TextEdit]?
  {
    guard root == nil else {
      return entry(at: host).flatMap { text.addition(of: variables, to: $0.value) }
    }
    let line = text.line(at: Int(host.start))
    let code = text.bytes[line].firstRange(of: " #".utf8)?.lowerBound ?? line.upperBound
    let end = text.bytes[line.lowerBound..<code].lastIndex { !$0.isBlank }.map { $0 + 1 } ?? code
    return [text.insertion(at: end, variables.map { " \($0.key)=\($0.value)" }.joined())]
  }
}
