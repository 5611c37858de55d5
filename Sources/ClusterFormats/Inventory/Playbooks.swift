internal import ClusterModel
internal import Syntax

/// Finds the templates and commands that the playbooks beside an inventory apply, and their hosts.
final class Playbooks {
  /// A template or command that may set up the path to the API.
  struct Step {
    /// The name of the file that it writes, which selects the format.
    let name: String
    let text: MappedText
    let file: SourceFile
    let hosts: [String]
    let variables: PlainVariables
    /// The condition that was assumed to hold, because it could not be evaluated.
    let assumedCondition: Span?
  }

  /// The context that a play passes down to its roles and tasks.
  private struct Scope {
    var hosts: [String]
    /// The directories of the enclosing roles and of the playbook, innermost first.
    var directories: [String]
    /// The variables that override the inventory's, lowest precedence first.
    var overrides: [DataNode] = []
    var defaults: [DataNode] = []
    var assumedCondition: Span?
    var depth = 0
  }

  private static let maxFiles = 400
  private static let maxDepth = 12
  private static let maxHosts = 32
  private static let maxTemplateBytes = 64 << 10
  private static let markers: [StaticString] = [
    "kubeadm", "kube-vip", "vrrp_instance", "6443", "9345", "k8sServiceHost", "K3S_URL", "server:",
    "KUBERNETES_SERVICE_HOST", "backend ", "upstream ",
  ]

  private(set) var steps: [Step] = []
  /// The variables that the plays of control-plane nodes set.
  private(set) var playVariables: [DataNode] = []
  private let input: FormatInput
  private let inventory: Inventory
  private let inventoryVariable: (String, String) -> InventoryVariable?
  private let homes: [String]
  /// The hosts that are preferred if a play has too many.
  private let controlPlane: Set<String>
  private var remainingFiles = maxFiles
  private var remainingTasks = 10_000
  private var remainingBytes = 1 << 20
  /// The arguments of the `set_fact` tasks so far, which override all other variables.
  private var setFacts: [DataNode] = []

  /// Reads the playbooks in the `homes` directories and in their `playbooks` directories.
  init(
    _ input: FormatInput, homes: [String], inventory: Inventory, controlPlane: Set<String>,
    variable: @escaping (String, String) -> InventoryVariable?
  ) {
    (self.input, self.inventory, self.homes) = (input, inventory, homes)
    (self.controlPlane, inventoryVariable) = (controlPlane, variable)
    let plays = homes.map { Self.path($0, "playbooks") }
    let nested = plays.flatMap { home in
      input.companionNames(inDirectory: home).directories.map { Self.path(home, $0) }
    }
    for directory in homes + plays + nested {
      for name in input.companionNames(inDirectory: directory).files where Self.isYAML(name) {
        for play in root(Self.path(directory, name), containing: "hosts:")?.children ?? [] {
          read(play: play, in: directory)
        }
      }
    }
  }

  private static func isYAML(_ name: String) -> Bool {
    name.hasSuffix(".yml") || name.hasSuffix(".yaml")
  }

  /// Joins two paths, and resolves the leading `./` and `../` of the second.
  private static func path(_ directory: String, _ name: String) -> String {
    if name.hasPrefix("./") { return path(directory, String(name.dropFirst(2))) }
    if name.hasPrefix("../"), ![".", ".."].contains(PathName.base(directory)) {
      return path(PathName.directory(of: directory) ?? ".", String(name.dropFirst(3)))
    }
    return directory == "." ? name : "\(directory)/\(name)"
  }

  private func root(_ path: String, containing word: StaticString = ":") -> DataNode? {
    guard remainingFiles > 0, let file = input.peek(path), file.bytes.contains(word) else {
      return nil
    }
    remainingFiles -= 1
    return YAMLParser.parse(file).documents.first?.root
  }

  /// Returns the first file that exists in a directory of the scope or in its `kind` subdirectory.
  private func find(_ name: String?, in kind: String, _ scope: Scope) -> SourceFile? {
    guard var name else { return nil }
    for prefix in ["{{ playbook_dir }}/", "{{ role_path }}/"] where name.hasPrefix(prefix) {
      name.removeFirst(prefix.count)
    }
    guard !name.hasPrefix("/"), !InventoryVariable.isExpression(name) else { return nil }
    let directories = scope.directories.flatMap { [Self.path($0, kind), $0] }
    return directories.lazy.compactMap { [input, name] in input.peek(Self.path($0, name)) }.first
  }

  private func read(play: DataNode, in directory: String) {
    guard let pattern = play["hosts"] else { return }
    var scope = Scope(hosts: [], directories: [directory])
    let files = (play["vars_files"]?.oneOrMore ?? []).compactMap {
      find($0.value, in: "vars", scope)
    }
    scope.overrides = [play["vars"]].compactMap(\.self) + files.compactMap { root($0.path) }
    let written = pattern.oneOrMore.map(\.value).joined(separator: ",")
    let all = hosts(
      matching: variables(scope).substituting(written, for: controlPlane.min() ?? "") ?? "")
    scope.hosts = Array(
      (all.filter(controlPlane.contains) + all.filter { !controlPlane.contains($0) }).prefix(
        Self.maxHosts))
    if all.contains(where: controlPlane.contains) { playVariables += scope.overrides }
    read(tasks: play["pre_tasks"], scope)
    for role in play["roles"]?.children ?? [] {
      read(role: (role["role"] ?? role["name"] ?? role).text, narrowing(scope, by: role))
    }
    for key in ["tasks", "post_tasks"] { read(tasks: play[key], scope) }
  }

  /// Returns the hosts of a pattern such as `a:b`, `a,!b`, `a[0]` or `a[1:]`.
  private func hosts(matching pattern: String) -> [String] {
    var result: [String] = []
    let terms = pattern.replacing(":]", with: "-]").split { ",: ".contains($0) }
    for term in terms {
      let name = String(term.drop { "!&".contains($0) }.prefix { $0 != "[" })
      let everyHost = inventory.groups.flatMap(\.hosts).map(\.value).uniqued
      var hosts =
        name == "all"
        ? everyHost
        : inventory.has(name)
          ? inventory.hosts(of: name).map(\.value) : everyHost.filter { $0 == name }
      if let index = Int(term.drop { $0 != "[" }.dropFirst().prefix(while: \.isNumber)) {
        hosts = Array(hosts.dropFirst(index).prefix(term.hasSuffix("-]") ? hosts.count : 1))
      }
      let own = Set(hosts)
      switch term.first {
      case "!": result.removeAll(where: own.contains)
      case "&": result = result.filter(own.contains)
      default: result = (result + hosts).uniqued
      }
    }
    return result
  }

  /// Applies the `vars` and the `when` of a role or task.
  private func narrowing(_ outer: Scope, by item: DataNode) -> Scope {
    var scope = outer
    scope.depth += 1
    scope.overrides += [item["vars"]].compactMap(\.self)
    for condition in item["when"]?.oneOrMore ?? [] {
      let variables = variables(scope)
      let results = scope.hosts.map { variables.holds(condition.value[...], for: $0) }
      scope.hosts = zip(scope.hosts, results).filter { $1 != false }.map(\.0)
      if results.contains(nil) { scope.assumedCondition = scope.assumedCondition ?? condition.span }
    }
    return scope
  }

  private func read(role name: String, from tasks: String = "main", _ outer: Scope) {
    let candidates = (outer.directories.suffix(1) + homes).flatMap {
      [Self.path(Self.path($0, "roles"), name), Self.path($0, name)]
    }
    guard !outer.hosts.isEmpty, outer.depth < Self.maxDepth, !name.isEmpty,
      let directory = candidates.first(where: {
        !input.companionNames(inDirectory: "\($0)/tasks").files.isEmpty
      })
    else { return }
    func main(_ kind: String, _ name: String = "main") -> DataNode? {
      let names = Self.isYAML(name) ? [name] : ["\(name).yml", "\(name).yaml"]
      return names.lazy.compactMap { self.root("\(directory)/\(kind)/\($0)") }.first
    }
    var scope = outer
    scope.directories.insert(directory, at: 0)
    scope.defaults += [main("defaults")].compactMap(\.self)
    scope.overrides += [main("vars")].compactMap(\.self)
    read(tasks: main("tasks", tasks), scope)
  }

  private func read(tasks: DataNode?, _ outer: Scope) {
    guard !outer.hosts.isEmpty, outer.depth < Self.maxDepth else { return }
    for task in tasks?.children ?? [] where task.kind == .mapping && remainingTasks > 0 {
      remainingTasks -= 1
      for (key, value) in task.entries {
        let module = key.text.split(separator: ".").last ?? ""
        lazy var scope = narrowing(outer, by: task)
        switch module {
        case "block": read(tasks: value, scope)
        case "set_fact": if !scope.hosts.isEmpty { setFacts.append(value) }
        case "include_role", "import_role":
          read(role: value["name"]?.text ?? "", from: value["tasks_from"]?.text ?? "main", scope)
        case "include_tasks", "import_tasks", "include":
          let file = find((value["file"] ?? value).text, in: "tasks", scope)
          read(tasks: file.flatMap { root($0.path) }, scope)
        case "template": readTemplates(of: task, arguments: value, scope)
        case "shell", "command": add(value["cmd"] ?? value, named: "task.sh", scope)
        case "copy": add(value["content"], named: PathName.base(value["dest"]?.text ?? ""), scope)
        default: break
        }
      }
    }
  }

  /// Adds the template of a task, or each one that a loop lists.
  private func readTemplates(of task: DataNode, arguments: DataNode, _ scope: Scope) {
    let inline = arguments.text.split(separator: " ").first { $0.hasPrefix("src=") }?.dropFirst(4)
    guard let source = arguments["src"]?.text ?? inline.map(String.init) else { return }
    let items = (task["loop"] ?? task["with_items"])?.children.prefix(Self.maxHosts) ?? []
    let names = items.map { item in
      let own = InventoryVariable(name: "item", nameSpan: item.span, value: .node(item))
      return PlainVariables(inventory: inventory) { name, _ in name == "item" ? own : nil }
        .substituting(source, for: "")
    }
    for name in items.isEmpty ? [source] : names {
      // The scan itself reads a file that needs no rendering.
      guard let file = find(name, in: "templates", scope),
        file.bytes.count <= Self.maxTemplateBytes,
        TemplateScan.isName(file.name) || file.bytes.contains("{{")
      else { continue }
      let written = TemplateScan.isName(file.name) ? PathName.stem(file.name) : file.name
      add(MappedText(file), of: file, named: written, scope)
    }
  }

  private func add(_ node: DataNode?, named name: String, _ scope: Scope) {
    guard let node, node.isNonEmptyScalar else { return }
    add(node.mappedText, of: node.tree.file, named: name, scope)
  }

  private func add(_ text: MappedText, of file: SourceFile, named name: String, _ scope: Scope) {
    guard !scope.hosts.isEmpty, steps.count < Self.maxFiles, text.count <= remainingBytes,
      Self.markers.contains(where: text.bytes.contains)
    else { return }
    remainingBytes -= text.count
    steps.append(
      Step(
        name: name, text: text, file: file, hosts: scope.hosts, variables: variables(scope),
        assumedCondition: scope.assumedCondition))
  }

  /// Returns the variables of a scope: role defaults, then the inventory's, then the play's.
  private func variables(_ scope: Scope) -> PlainVariables {
    func last(_ name: String, in layers: [DataNode]) -> InventoryVariable? {
      layers.reversed().lazy.compactMap { $0.entry(name) }.first.map {
        InventoryVariable(name: name, nameSpan: $0.key.span, value: .node($0.value))
      }
    }
    let overrides = scope.overrides + setFacts
    return PlainVariables(inventory: inventory) { [inventoryVariable] name, host in
      last(name, in: overrides) ?? inventoryVariable(name, host) ?? last(name, in: scope.defaults)
    }
  }
}
