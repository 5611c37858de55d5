internal import ClusterModel
internal import FormatSupport
internal import ProvisioningFormats
internal import Syntax

/// Turns the hosts of an Ansible inventory or the machines in Terraform variables into the rows of a table.
enum ServerRows {
  typealias Cell = MachineRow.Cell

  /// Returns a row for each host of an inventory, with its effective variables and the role of its group.
  static func of(_ inventory: Inventory, in input: FormatInput) -> [DataTree.Row] {
    let variables = InventoryVariables(inventory, files: VariableFiles(input))
    let hosts = inventory.groups.flatMap(\.hosts).sorted { $0.span < $1.span }.uniqued(by: \.value)
    return hosts.prefix(HostList.maxHosts + 1).map { host in
      let groups = variables.groups(of: host.value)
      let role = groups.map(\.name).last {
        KeyTerms($0)?.subject != nil || RoleWords.namesEquipment($0)
      }
      let own = variables.names(of: host.value).filter {
        $0 == "ansible_host" || !$0.hasPrefix("ansible_")
      }
      .compactMap { name in
        variables.variable(name, of: host.value)?.text.map {
          (key: $0.map { _ in name }, value: $0)
        }
      }
      let cells =
        [cell("name", host)] + own
        + [role.map { cell("role", Located($0, host.span)) }].compactMap(\.self)
        + groups.cells.map { cell($0.key.value, Located($0.value.value, host.span)) }
      return (
        input.file.span(input.file.line(at: Int(host.span.start))), cells.uniqued(by: \.key.value)
      )
    }
  }

  /// Returns a row for each object with an address in the lists and maps of a variables file.
  static func of(_ body: HCLBody) -> [DataTree.Row] {
    body.attributes.flatMap { attribute in
      TerraformMachines.machines(attribute.value).compactMap { key, machine -> DataTree.Row? in
        guard case .object(let fields, let span) = machine else { return nil }
        let role = KeyTerms(attribute.name.value)?.subject.map { _ in cell("role", attribute.name) }
        let cells =
          TerraformMachines.cells(fields) + [key.map { cell("name", $0) }, role].compactMap(\.self)
        return cells.contains { ServerColumn(heading: $0.key.value) == .address }
          ? (span, cells.uniqued(by: \.key.value)) : nil
      }
    }
  }

  private static func cell(_ key: String, _ value: Located<String>) -> Cell {
    (value.map { _ in key }, value)
  }
}

extension Description {
  /// Reads rows, or else a bare list in YAML or JSON, as a description of servers.
  init?(
    rows: [DataTree.Row] = [], list: DataNode? = nil, in input: FormatInput, for use: ServerListUse
  ) {
    let table = DataTree.document(key: "servers", rows: rows, in: input.file)
    guard let root = table.documents.first?.root, let entry = root.entry("servers") else {
      return nil
    }
    let reader = input.with(input.file)
    reader.serverListUse = use
    self = DescriptionReader.read(
      [(entry.key, list ?? entry.value)], body: list ?? root, entering: nil, skipping: [],
      FactReader(reader, isRunnable: false))
    problems += table.problems
    guard excess != nil || self.rows.contains(where: { $0.machine.label != nil }) else {
      return nil
    }
  }
}

extension Description {
  /// Returns a problem if an invalid byte is in a value that a row gives. It could pass for another machine or site.
  func garbledValue(in file: SourceFile) -> InputProblem? {
    if ByteSearch.isASCII(file.bytes) { return nil }

    let spans = rows.flatMap { machine, _ in
      [machine.name, machine.address, machine.cluster].compactMap { $0?.span }
        + machine.domains.map(\.span)
    }
    return spans.sorted().firstResult(file.encodingProblem(in:))
  }
}

extension DataNode {
  /// The document itself if it is a list, or the page of a list that NetBox's API returns.
  var bareList: DataNode? { kind == .sequence ? self : self["results"] }
}
