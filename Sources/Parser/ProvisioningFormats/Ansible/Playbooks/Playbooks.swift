internal import FormatSupport
internal import Syntax

/// Finds the templates and commands that the playbooks beside an inventory apply, and their hosts.
final class Playbooks {
  /// A template or command that may set up a component or the path to the API.
  struct Step {
    /// The name of the file that it writes, which selects the format.
    let name: String
    let file: SourceFile
    /// The value that holds the text, or `nil` if that is the whole file.
    let node: DataNode?
    let scope: PlayScope
    let context: PlayContext
    let variables: PlainVariables
    /// Whether the step writes the config file of k3s or RKE2, or a drop-in for it.
    let writesServerConfig: Bool

    var span: Span { node?.span ?? file.span }

    /// The hosts that run the step. Most steps are irrelevant, so this is computed only on demand.
    var hosts: [String] { scope.hosts.names.filter(runs) }

    /// The condition that was assumed to hold on some host, because it could not be evaluated.
    var assumedCondition: Span? {
      let hosts = hosts
      return scope.conditions.first { condition in
        hosts.contains { condition.results[$0] == .some(nil) }
      }?.node.span
    }

    func runs(on host: String) -> Bool { context.runs(scope, on: host) != false }
  }

  private(set) var steps: [Step] = []
  /// The variables that the plays of control-plane nodes set.
  private(set) var playVariables: [DataNode] = []
  /// Whether a play includes a file that could not be read, which may define any variable.
  private(set) var hasUnreadVariables = false
  /// Whether a missing role or a copied file may set up more load balancers.
  private var hasUnreadConfig = false
  private var starts: [(command: ControlPlaneCommand, scope: PlayScope)] = []
  /// The first list of tasks that is nested too deeply.
  private var tooDeep: Span?
  private let files: PlaybookFiles
  private let context: PlayContext
  private let controlPlane: Set<String>
  private var knownSteps: Set<TaskIdentity> = []
  /// The last task that was read.
  private var place: Span?

  /// The first limit that was reached, including by the variables of the steps.
  var limit: Located<PlaybookLimit>? {
    tooDeep.map { Located(.depth, $0) }
      ?? (context.work > PlaybookLimit.maxTasks ? place.map { Located(.tasks, $0) } : nil)
  }

  /// Whether every task that could set up a load balancer was read.
  var areReadInFull: Bool { !hasUnreadVariables && !hasUnreadConfig }

  /// The hosts on which a task starts a control plane, unless its condition is known to be false.
  var controlPlaneHosts: Set<String> { Set(starts.flatMap { hosts(in: $0.scope) }) }

  /// The hosts that a play singles out to start a control plane, under no condition that is unknown.
  func certainControlPlaneHosts(among allHosts: Set<String>) -> Set<String> {
    let scopes = starts.map(\.scope).filter { !allHosts.isSubset(of: $0.hosts.names) }
    return Set(
      scopes.flatMap { scope in scope.hosts.names.filter { context.runs(scope, on: $0) == true } })
  }

  /// The hosts of each task that starts a new cluster. An unknown condition is assumed to select the first host of
  /// its play. RKE2 has no such command.
  var initializingHosts: [[String]] {
    starts.filter { $0.command == .initializes }.map { _, scope in
      let hosts = hosts(in: scope)
      return hosts.allSatisfy { context.runs(scope, on: $0) == true }
        ? hosts : Array(hosts.prefix(1))
    }
  }

  /// Whether a task makes a host join a cluster.
  var hasJoin: Bool { starts.contains { $0.command == .joins } }

  private func hosts(in scope: PlayScope) -> [String] {
    scope.hosts.names.filter { context.runs(scope, on: $0) != false }
  }

  init(_ files: PlaybookFiles, context: PlayContext, controlPlane: Set<String>) {
    (self.files, self.context, self.controlPlane) = (files, context, controlPlane)
    for (play, directory) in files.plays where limit == nil { read(play: play, in: directory) }
  }

  private func read(play: DataNode, in directory: String) {
    guard let pattern = play["hosts"] else { return }
    var scope = PlayScope(hosts: GroupHosts([]), directories: [directory])
    let listed = (play["vars_files"]?.oneOrMore ?? []).compactMap {
      files.find($0.value, in: "vars", of: scope.directories).flatMap { files.root($0.path) }
    }
    if listed.count(where: { $0.kind == .mapping }) < play["vars_files"]?.oneOrMore.count ?? 0 {
      hasUnreadVariables = true
    }
    scope.overrides = [play["vars"]].compactMap(\.self) + listed
    let written = pattern.oneOrMore.map(\.value).joined(separator: ",")
    (scope.hosts, scope.lacksHosts) = context.hosts(
      matching: context.variables(of: scope).substituting(written, for: controlPlane.min() ?? "")
        ?? "")
    guard let first = scope.hosts.names.first else { return }
    if controlPlane.contains(first) { playVariables += scope.overrides }
    read(tasks: play["pre_tasks"], scope)
    for role in play["roles"]?.children ?? [] {
      // Any key that is not a keyword is a parameter of the role.
      let hasParameters = role.entries.contains {
        !["role", "name", "tags", "when", "vars", "become"].contains($0.key.text)
      }
      var own = narrowing(scope, by: role)
      if hasParameters { own.parameters.append(role) }
      read(role: (role["role"] ?? role["name"] ?? role).text, own)
    }
    for key in ["tasks", "post_tasks"] { read(tasks: play[key], scope) }
  }

  /// Applies the `vars` and the `when` of a role or task.
  private func narrowing(_ outer: PlayScope, by item: DataNode) -> PlayScope {
    var scope = outer
    scope.parameters += [item["vars"]].compactMap(\.self)
    guard let when = item["when"] else { return scope }
    let variables = context.variables(of: scope)
    for node in when.kind == .sequence ? when.children : [when] where context.spend() {
      scope.conditions.append(PlayScope.Condition(node, variables: variables))
    }
    return scope
  }

  private func read(role name: String, from tasks: String = "main", _ outer: PlayScope) {
    guard !name.isEmpty, let playbook = outer.directories.last,
      let directory = files.directory(ofRole: name, besides: playbook)
    else {
      hasUnreadConfig = true
      return
    }
    var scope = outer
    scope.directories.insert(directory, at: 0)
    scope.defaults += [files.root("defaults", ofRole: directory)].compactMap(\.self)
    scope.overrides += [files.root("vars", ofRole: directory)].compactMap(\.self)
    read(tasks: files.root("tasks", named: tasks, ofRole: directory), scope)
  }

  private func read(tasks list: DataNode?, _ outer: PlayScope) {
    // A list that includes itself, as a retry does, has nothing new the second time.
    guard let list, let start = list.item(0)?.span, !outer.enclosingLists.contains(start) else {
      return
    }
    guard outer.enclosingLists.count < PlaybookLimit.maxDepth else {
      tooDeep = tooDeep ?? start
      return
    }
    var outer = outer
    outer.enclosingLists.append(start)
    for task in files.tasks(in: list) {
      guard limit == nil else { return }
      place = task.node.span
      if context.spend() { read(task, narrowing(outer, by: task.node)) }
    }
  }

  private func read(_ task: PlaybookFiles.Task, _ scope: PlayScope) {
    let arguments = task.arguments
    func included(from kind: String) -> DataNode? {
      files.find((arguments["file"] ?? arguments).text, in: kind, of: scope.directories)
        .flatMap { files.root($0.path) }
    }
    switch task.action {
    case .block: read(tasks: arguments, scope)
    case .setFact: context.define(arguments, in: scope)
    case .includeVariables:
      guard let root = included(from: "vars"), root.kind == .mapping else {
        hasUnreadVariables = true
        return
      }
      context.define(root, in: scope)
    case .includeRole:
      read(
        role: arguments["name"]?.text ?? "", from: arguments["tasks_from"]?.text ?? "main", scope)
    case .includeTasks:
      let tasks = included(from: "tasks")
      if tasks == nil { hasUnreadVariables = true }
      read(tasks: tasks, scope)
    case .transfersHolderConfig: hasUnreadConfig = true
    case .startsControlPlane(let command):
      if task.node["delegate_to"] == nil { starts.append((command, scope)) }
    case .template: readTemplates(of: task, scope)
    case .text(let node, let name): add(node.tree.file, node, named: name, scope)
    }
  }

  /// Adds the template of a task, or each one that a loop lists.
  private func readTemplates(of task: PlaybookFiles.Task, _ scope: PlayScope) {
    guard let source = task.argument("src") else { return }
    let items = (task.node["loop"] ?? task.node["with_items"])?.children ?? []
    let names = (items.isEmpty ? [nil] : items.map(TemplateValue.node)).map { item in
      var variables = context.variables(of: scope)
      variables.locals["item"] = .some(item)
      // A name that differs between hosts is left to the check of loose templates.
      let hosts = scope.hosts.names.prefix(1) + scope.hosts.names.suffix(1)
      let all = hosts.map { variables.substituting(source, for: $0) ?? source }.uniqued
      return all.count == 1 ? all[0] : source
    }
    for name in names where context.spend() {
      guard let file = files.find(name, in: "templates", of: scope.directories) else { continue }
      if file.name.hasSubstring(".service"),
        let command = ControlPlaneCommand(text: file.text(file.span))
      {
        starts.append((command, scope))
      }
      // The scan itself reads a file that needs no rendering.
      guard TemplateScan.isName(file.name) || file.bytes.contains("{{") else { continue }
      let isServerConfig = writesServerConfig(task, scope)
      guard isServerConfig || files.mayConcernAPI(file) else { continue }

      let written = TemplateScan.isName(file.name) ? PathName.stem(file.name) : file.name
      let isMainConfig = task.argument("dest") == HAProxyConfig.mainPath
      add(
        file, nil, named: isMainConfig ? HAProxyConfig.mainPath : written, scope,
        isServerConfig: isServerConfig)
    }
  }

  private func writesServerConfig(_ task: PlaybookFiles.Task, _ scope: PlayScope) -> Bool {
    guard let written = task.argument("dest"), let host = scope.hosts.names.first else {
      return false
    }
    let path = context.variables(of: scope).substituting(written, for: host) ?? written
    return ["k3s", "rke2"].contains { path.hasPrefix("/etc/rancher/\($0)/config.yaml") }
  }

  private func add(
    _ file: SourceFile, _ node: DataNode?, named name: String, _ scope: PlayScope,
    isServerConfig: Bool = false
  ) {
    let span = node?.span ?? file.span
    let identity = TaskIdentity(span, in: scope, factCount: context.factCount)
    guard knownSteps.insert(identity).inserted else { return }
    steps.append(
      Step(
        name: name, file: file, node: node, scope: scope, context: context,
        variables: context.variables(of: scope), writesServerConfig: isServerConfig))
  }
}
