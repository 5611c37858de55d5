internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Reads a server list: an inventory that can also have spare servers and unrelated devices.
extension DescriptionReader {
  /// Records the servers that can take any role and those that are ruled out, and returns the rest:
  /// servers with a role, and pools and witnesses, which cannot be given one later.
  mutating func settingAsideServersWithoutRole(from items: [MachineItem], _ scope: Scope)
    -> [MachineItem]
  {
    let classifier = ServerClassifier(
      items, isPlan: facts.input.serverListUse == .plan, roleOfKey: scope.pathTerms.subject)
    // Once one list exceeds the size limit, no later list of the file is read either.
    if let problem = classifier.limitProblem ?? result.excess {
      result.excess = problem
      result.problems.append(problem)
      return []
    }
    recordRows(of: classifier)

    var kept: [MachineItem] = []
    var ignored: [MachineItem] = []
    for item in items {
      switch classifier.category(of: item) {
      case .kept:
        kept.append(item)
      case .excluded(let reason):
        result.excluded.append((item.machine.label?.value ?? "an unnamed row", reason))
        ignored.append(item)
      case .unassigned:
        result.problems += item.problems
        let hasNameOrHost = item.machine.label != nil
        if hasNameOrHost { result.unassigned += machines(of: item, scope) }
        // `haplan plan` may assign it a role, but `haplan check` ignores it.
        if !classifier.isPlan { ignored.append(item) }
      }
    }

    // These rows are ignored on purpose, so they must not be reported as unread.
    for item in ignored {
      markAsRead(item.span)
      for domain in item.machine.domains { markAsRead(domain.span) }
    }
    if !classifier.isPlan { noteServersWithoutRole(ignored) }
    return kept
  }

  /// Records the list as it is written: its unused columns, and each row that is a single machine.
  private mutating func recordRows(of classifier: ServerClassifier) {
    let items = classifier.items
    result.unusedColumns = (result.unusedColumns + items.flatMap(\.unused)).uniqued(by: \.key.text)

    // A list under a key such as `masters` is not a general inventory.
    guard classifier.roleOfKey == nil else { return }
    for item in items where item.poolSize == nil {
      let isUsable = item.unusableReason(isPlan: classifier.isPlan) == nil
      result.rows.append((item.machine, isUsable))
    }
  }

  /// Records the assumption that the ignored servers run no part of the control plane.
  private mutating func noteServersWithoutRole(_ ignored: [MachineItem]) {
    // Other equipment, such as a switch, needs no such assumption.
    let servers = ignored.filter { $0.equipment == nil }
    let names = servers.compactMap(\.machine.label)
    guard let first = names.first else { return }
    result.guesses.append(Located(.noRole(machines: names.map(\.value)), first.span))
  }
}

/// Classifies the rows of a server list. The meaning of a role depends on the other rows: `server` is
/// a control-plane node beside `agent`, but just a machine if every row has it.
private struct ServerClassifier {
  enum Category {
    /// The row is read like an item of any other list of machines.
    case kept
    /// The server can take any role.
    case unassigned
    case excluded(reason: String)
  }

  let items: [MachineItem]
  /// Whether the list is read for `plan` rather than `check`.
  let isPlan: Bool
  /// The role that a key such as `masters` gives to every row.
  let roleOfKey: Term.Subject?

  private let usableItems: [MachineItem]
  /// Whether a row has a role such as `master`, `etcd` or `agent`.
  private let hasClusterRoles: Bool
  /// Whether a row names a control-plane node unambiguously, as `master` does.
  private let hasExplicitNodes: Bool
  /// Whether a row has no role, or a generic one.
  private let hasPlainServers: Bool

  init(_ items: [MachineItem], isPlan: Bool, roleOfKey: Term.Subject?) {
    self.items = items
    self.isPlan = isPlan
    self.roleOfKey = roleOfKey
    usableItems = items.filter { $0.unusableReason(isPlan: isPlan) == nil }

    let specific = usableItems.filter { !$0.hasGenericRole && !$0.hasUnknownRole }
    hasClusterRoles = specific.contains {
      !$0.controlPlaneRoles.isEmpty || $0.roleText?.inLowercase == "agent"
    }
    hasExplicitNodes = specific.contains { $0.controlPlaneRoles.contains(.nodes) }
    hasPlainServers = usableItems.contains { !$0.statesRole || $0.hasGenericRole }
  }

  /// The problem if there are too many machines for a control plane, or too many rows in all.
  var limitProblem: InputProblem? {
    let candidates = usableItems.filter(mayBeInControlPlane)
    if roleOfKey != .worker, candidates.count > MachineLimit.most {
      return MachineLimit.problem(at: candidates[MachineLimit.most].machine.span)
    }

    guard items.count > HostList.maxHosts else { return nil }
    return InputProblem(
      "the number of servers exceeds the limit of \(HostList.maxHosts)",
      items[HostList.maxHosts].machine.span)
  }

  private func mayBeInControlPlane(_ item: MachineItem) -> Bool {
    guard isPlan else { return !item.controlPlaneRoles.isEmpty }
    // `plan` may pick any server but a worker. A generic `node` is a worker only beside cluster roles.
    return !item.isWorker || (item.hasGenericRole && !hasClusterRoles)
  }

  func category(of item: MachineItem) -> Category {
    if let reason = item.unusableReason(isPlan: isPlan) { return .excluded(reason: reason) }
    if roleOfKey != nil { return .kept }

    if canTakeAnyRole(item) {
      // Only a single, ordinary server can be given a role later.
      let isPool = item.poolSize != nil
      return item.isWitness || isPool ? .kept : .unassigned
    }
    if item.hasUnrelatedRole, let role = item.roleText { return .excluded(reason: role) }
    return .kept
  }

  private func canTakeAnyRole(_ item: MachineItem) -> Bool {
    guard item.statesRole else { return true }

    // Beside `agent`, a `server` is a control-plane node, as in k3s. Beside `master`, it is a spare.
    if hasClusterRoles { return item.hasGenericRole && hasExplicitNodes && !item.isWorker }
    // A server with a role such as `database` is available only if the list has no plain servers.
    return item.hasGenericRole || (item.hasUnrelatedRole && !hasPlainServers)
  }
}

extension MachineItem {
  /// Whether the role is only a word for a machine, such as `server`.
  fileprivate var hasGenericRole: Bool {
    roles.count < 2 && roleText.map(RoleWords.isGeneric) == true
  }

  /// Whether the role, such as `database`, is neither a cluster role nor a misspelling of one.
  fileprivate var hasUnrelatedRole: Bool {
    hasUnknownRole && problems.isEmpty && controlPlaneRoles.isEmpty
  }

  /// Returns the kind of device or the status that rules the row out. `check` keeps a machine with a
  /// status, to report that it is down or ignored.
  fileprivate func unusableReason(isPlan: Bool) -> String? {
    equipment ?? (isPlan ? machine.status?.text.value : nil)
  }
}
