internal import Syntax

/// The hosts, conditions and variables that a play passes down to its roles and tasks.
struct PlayScope {
  /// A `when` condition, which is evaluated only if a step or a variable depends on it.
  final class Condition {
    let node: DataNode
    let variables: PlainVariables
    var results: [String: Bool?] = [:]

    init(_ node: DataNode, variables: PlainVariables) {
      (self.node, self.variables) = (node, variables)
    }
  }

  var hosts: GroupHosts
  /// Whether hosts other than workers were left out of `hosts`.
  var lacksHosts = false
  /// The directories of the enclosing roles and of the playbook, innermost first.
  var directories: [String]
  /// The variables that override the inventory's, lowest precedence first.
  var overrides: [DataNode] = []
  /// The parameters of roles and the variables of tasks, which outrank a role's `vars/main.yml`.
  var parameters: [DataNode] = []
  var defaults: [DataNode] = []
  var conditions: [Condition] = []
  /// The first task of each enclosing list of tasks.
  var enclosingLists: [Span] = []
}

/// Identifies a task together with everything that its result depends on.
struct TaskIdentity: Hashable {
  private let hosts: ObjectIdentifier
  private let places: [Span]
  private let factCount: Int

  init(_ task: Span, in scope: PlayScope, factCount: Int = 0) {
    hosts = ObjectIdentifier(scope.hosts)
    places =
      [task]
      + [scope.overrides, scope.parameters, scope.defaults, scope.conditions.map(\.node)].joined()
      .map(\.span)
    self.factCount = factCount
  }
}

/// Resolves the hosts, variables and conditions of plays against an inventory.
final class PlayContext {
  /// A variable that `set_fact` or `include_vars` defines.
  private struct Fact {
    let variable: InventoryVariable
    let scope: PlayScope
    let order: Int
  }

  /// The most conditions that can be waiting for each other's variables.
  private static let maxNesting = 8

  private let inventory: Inventory
  private let inventoryVariable: (String, String) -> InventoryVariable?
  private let controlPlane: Set<String>
  private let workers: Set<String>
  private lazy var everyHost = GroupHosts(inventory.groups.flatMap(\.hosts).map(\.value).uniqued)
  private var groups: [String: GroupHosts] = [:]
  private var patterns: [String: (hosts: GroupHosts, lacksHosts: Bool)] = [:]
  private var facts: [String: [Fact]] = [:]
  private var factTasks: Set<TaskIdentity> = []
  private var nesting = 0
  /// The tasks, conditions and facts that have been looked at.
  private(set) var work = 0

  /// Returns whether only the inventory could define a variable. That is unknown until all plays are read.
  var isUndefined: (String) -> Bool = { _ in false }

  var factCount: Int { factTasks.count }

  init(
    _ inventory: Inventory, controlPlane: Set<String>, workers: Set<String>,
    variable: @escaping (String, String) -> InventoryVariable?
  ) {
    (self.inventory, self.controlPlane, self.workers) = (inventory, controlPlane, workers)
    inventoryVariable = variable
  }

  /// Counts one unit of work, and returns whether it is within the limit.
  func spend() -> Bool {
    work += 1
    return work <= PlaybookLimit.maxTasks
  }

  private func hosts(ofGroup name: String) -> GroupHosts? {
    if name == "all" { return everyHost }
    if groups[name] == nil { groups[name] = inventory.groupHosts(name) }
    return groups[name]
  }

  /// Returns the hosts of a pattern such as `a:b`, `a,!b`, `a[0]` or `a[1:]`: the control-plane nodes
  /// first, and the workers last.
  func hosts(matching pattern: String) -> (hosts: GroupHosts, lacksHosts: Bool) {
    if let known = patterns[pattern] { return known }
    var all: [String] = []
    for term in pattern.replacing(":]", with: "-]").split(whereSeparator: ",: ".contains) {
      let name = String(term.drop { "!&".contains($0) }.prefix { $0 != "[" })
      var hosts = hosts(ofGroup: name)?.names ?? (everyHost.contains(name) ? [name] : [])
      if let index = Int(term.drop { $0 != "[" }.dropFirst().prefix(while: \.isNumber)) {
        hosts = Array(hosts.dropFirst(index).prefix(term.hasSuffix("-]") ? hosts.count : 1))
      }
      let own = Set(hosts)
      switch term.first {
      case "!": all.removeAll(where: own.contains)
      case "&": all = all.filter(own.contains)
      default: all = (all + hosts).uniqued
      }
    }
    let others = all.filter { !controlPlane.contains($0) }
    let needed = all.filter(controlPlane.contains) + others.filter { !workers.contains($0) }
    let kept = (needed + others.filter(workers.contains)).prefix(PlaybookLimit.maxHosts)
    let result = (GroupHosts(Array(kept)), needed.count > PlaybookLimit.maxHosts)
    patterns[pattern] = result
    return result
  }

  /// Returns whether the conditions of a scope hold on a host, or `nil` if one of them is unknown.
  func runs(_ scope: PlayScope, on host: String) -> Bool? {
    scope.conditions.map { holds($0, on: host) }.allTrue
  }

  private func holds(_ condition: PlayScope.Condition, on host: String) -> Bool? {
    if let known = condition.results[host] { return known }
    guard nesting < Self.maxNesting, spend() else { return nil }
    nesting += 1
    let result = condition.variables.holds(condition.node.text[...], for: host)
    nesting -= 1
    condition.results[host] = .some(result)
    return result
  }

  /// Records variables that override all others from now on, on the hosts of the scope.
  func define(_ mapping: DataNode, in scope: PlayScope) {
    guard factTasks.insert(TaskIdentity(mapping.span, in: scope)).inserted else { return }
    for (key, value) in mapping.entries where spend() {
      let variable = InventoryVariable(name: key.text, nameSpan: key.span, value: .node(value))
      facts[key.text, default: []].append(Fact(variable: variable, scope: scope, order: factCount))
    }
  }

  /// Returns the variables of a scope: role defaults, then the inventory's, the play's, and the facts
  /// that have been set so far.
  func variables(of scope: PlayScope) -> PlainVariables {
    let (overrides, defaults, count) = (
      scope.overrides + scope.parameters, scope.defaults, factCount
    )
    var variables = PlainVariables(hosts: { [weak self] in self?.hosts(ofGroup: $0) }) {
      [weak self] name, host in
      let declared =
        InventoryVariable.last(name, in: overrides) ?? self?.inventoryVariable(name, host)
        ?? InventoryVariable.last(name, in: defaults)
      return self?.fact(name, of: host, upTo: count, replacing: declared)
    }
    variables.isUndefined = { [weak self] in self?.isUndefined($0) == true }
    return variables
  }

  /// Returns the last fact of a name that is set on a host. If its task may not run, the value is
  /// known only if nothing else defines it.
  private func fact(
    _ name: String, of host: String, upTo count: Int, replacing declared: InventoryVariable?
  ) -> InventoryVariable? {
    let all = facts[name] ?? []
    // Facts are in order, so a binary search skips those that are set later.
    var (end, later) = (0, all.count)
    while end < later {
      let middle = (end + later) / 2
      if all[middle].order <= count { end = middle + 1 } else { later = middle }
    }
    for fact in all[..<end].reversed() {
      guard spend() else { break }
      guard fact.scope.hosts.contains(host) else { continue }
      guard let isSet = runs(fact.scope, on: host) else {
        return all.count == 1 && declared == nil ? fact.variable : nil
      }
      if isSet { return fact.variable }
    }
    return declared
  }
}
