internal import FormatSupport
internal import Syntax

/// Finds and parses the playbooks, roles and templates of a repository, each only once.
final class PlaybookFiles {
  /// A task that can lead to a fact about the API.
  struct Task {
    enum Action {
      case block, setFact, includeVariables, includeRole, includeTasks, template
      /// A command, or the content of a file, with the name that selects its format.
      case text(DataNode, name: String)
      /// The task may give a host a VIP holder's config that haplan cannot follow.
      case transfersHolderConfig
      case startsControlPlane(ControlPlaneCommand)
    }

    let action: Action
    let node: DataNode
    let arguments: DataNode

    /// Returns an argument from a mapping, or from the short form `src=a dest=b`.
    func argument(_ name: String) -> String? {
      arguments[name]?.text
        ?? arguments.text.split(separator: " ").first { $0.hasPrefix(name + "=") }.map {
          String($0.dropFirst(name.count + 1))
        }
    }
  }

  private static let markers: [StaticString] = [
    "kubeadm", "kube-vip", "vrrp_instance", "6443", "9345", "k8sServiceHost", "K3S_URL", "server:",
    "KUBERNETES_SERVICE_HOST", "backend ", "upstream ", "listen ", "virtual_server",
    "socket_address",
  ]

  /// The words in the units and config files of the control-plane components.
  private static let componentMarkers: [StaticString] = [
    "etcd-servers", "kube-controller-manager", "kube-scheduler", "leader-elect", "initial-cluster",
    "ETCD_INITIAL_CLUSTER",
  ]

  private let input: FormatInput
  /// The directories that hold the inventory and the playbooks.
  private let homes: [String]
  private var roots: [String: DataNode?] = [:]
  private var roleDirectories: [[String]: String?] = [:]
  private var files: [[String]: SourceFile?] = [:]
  private var tasks: [Span: [Task]] = [:]
  private var definedNames: [String: Bool] = [:]
  private var hasMarker: [FileID: Bool] = [:]

  init(_ input: FormatInput, homes: [String]) { (self.input, self.homes) = (input, homes) }

  /// The plays in the `homes` directories and in their `playbooks` directories.
  var plays: [(play: DataNode, directory: String)] {
    Self.directories(in: homes, of: input).flatMap { directory in
      input.companionNames(inDirectory: directory).files.filter(PathName.isYAML).flatMap { name in
        let path = Self.path(directory, name)
        let isPlaybook = input.peek(path)?.bytes.contains("hosts:") == true
        return ((isPlaybook ? root(path) : nil)?.children ?? []).map { ($0, directory) }
      }
    }
  }

  private static func directories(in homes: [String], of input: FormatInput) -> [String] {
    let own = homes.map { path($0, "playbooks") }
    let nested = own.flatMap { home in
      input.companionNames(inDirectory: home).directories.map { path(home, $0) }
    }
    return (homes + own + nested).uniqued
  }

  /// Returns the directories of the other playbooks of the run that have a play for one of an inventory's groups.
  static func otherHomes(ofInventory input: FormatInput, besides homes: [String]) -> [String] {
    let playbooks = input.repository?.playbooks(near: input.file) ?? []
    guard !playbooks.isEmpty else { return [] }

    let searched = Set(directories(in: homes, of: input))
    let byDirectory = Dictionary(grouping: playbooks) { PathName.directory(of: $0.path) ?? "." }
      .filter { !searched.contains($0.key) }
    guard !byDirectory.isEmpty, let inventory = InventoryDirectory.read(input.file) else {
      return []
    }

    // Every inventory has the group `all`, so a play for it shows nothing.
    let groups = Set(inventory.groups.map(\.name)).subtracting(["all"])
    let matching = byDirectory.filter { _, files in
      files.contains { !groups.isDisjoint(with: targetedNames(in: root($0.path, of: input))) }
    }
    // The roles are beside a `playbooks` directory, not in it.
    return matching.keys.sorted().map {
      PathName.base($0) == "playbooks" ? PathName.directory(of: $0) ?? "." : $0
    }.uniqued
  }

  /// Returns the names in the `hosts` patterns of a playbook.
  private static func targetedNames(in playbook: DataNode?) -> [String] {
    let plays = playbook?.children ?? []
    let patterns = plays.flatMap { $0["hosts"]?.oneOrMore ?? [] }
    return patterns.flatMap { $0.value.split(whereSeparator: ",:&[] ".contains) }.map(String.init)
  }

  /// Returns the arguments of the tasks that use one of the modules, at any depth of a list.
  static func arguments(of modules: [Substring], in list: DataNode) -> [DataNode] {
    guard list.kind == .sequence, !list.isAlias else { return [] }
    return list.items.filter { !$0.isAlias }.flatMap(\.writtenEntries).flatMap { key, value in
      modules.contains(key.text.split(separator: ".").last ?? "")
        ? [value] : arguments(of: modules, in: value)
    }
  }

  /// Returns whether a file has a name as a key, as an INI variable, or after `register` or `name`.
  static func mayDefine(_ name: String, in file: SourceFile) -> Bool {
    func has(_ text: String) -> Bool {
      ByteSearch.firstIndex(of: text, in: file.bytes, from: 0) != nil
    }
    return has(name) && ["\(name):", "\(name)=", ": \(name)\n"].contains(where: has)
  }

  /// Returns whether Ansible itself, or any playbook or role that has been read, may define a variable.
  func mayDefine(_ name: String) -> Bool {
    if let known = definedNames[name] { return known }
    let result =
      ["ansible_", "inventory_", "group_names", "play", "role_", "item", "omit", "vars"].contains(
        where: name.hasPrefix)
      || roots.values.compactMap { $0?.tree.file }.contains { Self.mayDefine(name, in: $0) }
    definedNames[name] = result
    return result
  }

  /// Returns whether a playbook or role that has been read has one of these words.
  func mention(_ words: [StaticString]) -> Bool {
    roots.values.compactMap { $0?.tree.file }.contains { words.contains(where: $0.bytes.contains) }
  }

  /// Joins two paths, and resolves the leading `./` and `../` of the second.
  private static func path(_ directory: String, _ name: String) -> String {
    var (directory, name) = (directory, name[...])
    while true {
      if name.hasPrefix("./") {
        name = name.dropFirst(2)
      } else if name.hasPrefix("../"), ![".", ".."].contains(PathName.base(directory)) {
        (directory, name) = (PathName.directory(of: directory) ?? ".", name.dropFirst(3))
      } else {
        return directory == "." ? String(name) : "\(directory)/\(name)"
      }
    }
  }

  /// Returns the first document of a YAML file.
  func root(_ path: String) -> DataNode? {
    if let known = roots[path] { return known }
    let root = Self.root(path, of: input)
    roots[path] = .some(root)
    return root
  }

  private static func root(_ path: String, of input: FormatInput) -> DataNode? {
    input.peek(path).flatMap { file in
      input.shared(for: path) { YAMLParser.parse(file) }.documents.first?.root
    }
  }

  /// Returns the first file that exists in one of the directories or in its `kind` subdirectory.
  func find(_ name: String?, in kind: String, of directories: [String]) -> SourceFile? {
    guard var name else { return nil }
    let key = [name, kind] + directories
    if let known = files[key] { return known }
    for prefix in ["{{ playbook_dir }}/", "{{ role_path }}/"] where name.hasPrefix(prefix) {
      name.removeFirst(prefix.count)
    }
    guard !name.hasPrefix("/"), !InventoryVariable.isExpression(name) else { return nil }
    let file = directories.flatMap { [Self.path($0, kind), $0] }.firstResult {
      input.peek(Self.path($0, name))
    }
    files[key] = .some(file)
    return file
  }

  /// Returns the directory of a role that a playbook in `directory` uses.
  func directory(ofRole name: String, besides directory: String) -> String? {
    if let known = roleDirectories[[name, directory]] { return known }
    let candidates = ([directory] + homes).flatMap {
      [Self.path(Self.path($0, "roles"), name), Self.path($0, name)]
    }
    let found = candidates.first { !input.companionNames(inDirectory: "\($0)/tasks").files.isEmpty }
    roleDirectories[[name, directory]] = .some(found)
    return found
  }

  /// Returns a file of a role, whose extension may be omitted.
  func root(_ kind: String, named name: String = "main", ofRole directory: String) -> DataNode? {
    let names = PathName.isYAML(name) ? [name] : ["\(name).yml", "\(name).yaml"]
    return names.firstResult { root("\(directory)/\(kind)/\($0)") }
  }

  /// Returns whether a task of a role installs a template as HAProxy's main config.
  func installsAsMainConfig(_ template: SourceFile, role: String) -> Bool {
    let lists = input.companionNames(inDirectory: "\(role)/tasks").files.compactMap {
      root("tasks", named: $0, ofRole: role)
    }
    return lists.flatMap { tasks(in: $0) }.contains {
      $0.argument("src").map(PathName.base) == template.name
        && $0.argument("dest") == HAProxyConfig.mainPath
    }
  }

  /// Returns whether a template has a word that may concern the API.
  func mayConcernAPI(_ file: SourceFile) -> Bool {
    let result =
      hasMarker[file.id]
      ?? (Self.markers + Self.componentMarkers).contains(where: file.bytes.contains)
    hasMarker[file.id] = result
    return result
  }

  /// Returns the tasks of a list that can lead to a fact.
  func tasks(in list: DataNode) -> [Task] {
    guard let key = list.item(0)?.span else { return [] }
    if let known = tasks[key] { return known }
    let found = list.items.flatMap { node in
      node.entries.flatMap { key, value in
        let module = key.text.split(separator: ".").last ?? ""
        let start = ControlPlaneCommand(
          module: module, arguments: value, environment: node["environment"])
        return [Self.action(of: module, value), start.map(Task.Action.startsControlPlane)]
          .compactMap { $0.map { Task(action: $0, node: node, arguments: value) } }
      }
    }
    tasks[key] = found
    return found
  }

  private static func action(of module: Substring, _ arguments: DataNode) -> Task.Action? {
    func text(_ node: DataNode?, named name: String) -> Task.Action? {
      let bytes = Array((node?.text ?? "").utf8)
      let words = module == "copy" ? markers + componentMarkers : markers
      return node.flatMap { words.contains(where: bytes.contains) ? .text($0, name: name) : nil }
    }
    var namesHolder: Bool {
      let texts = [arguments.text] + arguments.entries.map(\.value.text)
      return texts.contains { $0.hasSubstring("kube-vip") || $0.hasSubstring("keepalived") }
    }
    return switch module {
    case "fetch", "slurp", "synchronize", "script": namesHolder ? .transfersHolderConfig : nil
    case "copy" where arguments["content"] == nil: namesHolder ? .transfersHolderConfig : nil
    case "block": .block
    case "set_fact": .setFact
    case "include_vars": .includeVariables
    case "include_role", "import_role": .includeRole
    case "include_tasks", "import_tasks", "include": .includeTasks
    case "template": .template
    case "shell", "command": text(arguments["cmd"] ?? arguments, named: "task.sh")
    case "copy": text(arguments["content"], named: PathName.base(arguments["dest"]?.text ?? ""))
    case "blockinfile":
      text(
        arguments["block"] ?? arguments["content"],
        named: PathName.base((arguments["path"] ?? arguments["dest"])?.text ?? ""))
    default: nil
    }
  }
}
