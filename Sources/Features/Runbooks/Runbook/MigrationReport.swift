/// The result of `migrate`: a runbook, or the reason that no safe order exists.
package struct MigrationReport: Sendable {
  /// The state of etcd and the API servers at one point in the migration.
  package struct Figures: Sendable, Hashable {
    package let voters: Int
    package let learners: Int
    package let quorum: Int
    /// The number of additional voting members that can fail. Negative if there is no quorum.
    package let tolerates: Int
    /// For each failure-domain type, the number of domains that etcd can lose.
    package let survives: [Survived]
    /// The number of API servers that list a live voting member, or `nil` if none are described.
    package let apiServers: Int?
  }

  /// The number of failure domains of one type that etcd can lose.
  package struct Survived: Sendable, Hashable {
    package let level: String
    package let count: Int
  }

  /// A command and its expected result.
  package struct Check: Sendable, Hashable {
    /// The command, or `nil` for a manual check.
    package let run: String?
    package let expect: String

    package init(_ run: String?, expect: String) {
      self.run = run
      self.expect = expect
    }
  }

  /// The type of a step. The raw values appear in the JSON output.
  package enum Action: String, Sendable, CaseIterable {
    case snapshot, freeze
    case addLearner = "add-learner"
    case startMember = "start-member"
    case promote
    case removeMember = "remove-member"
    case moveLeader = "move-leader"
    case setEtcdServers = "set-etcd-servers"
    case restartAPIServer = "restart-api-server"
    case addAPIServer = "add-api-server"
    case removeAPIServer = "remove-api-server"
    case drainBackend = "drain-backend"
    case addBackend = "add-backend"
    case removeBackend = "remove-backend"
    case issueCertificates = "issue-certificates"
    case resetNode = "reset-node"
    case updateInventory = "update-inventory"
    case unfreeze
    case provision
    case addLoadBalancer = "add-load-balancer"
    case removeLoadBalancer = "remove-load-balancer"
    case changeConfig = "change-config"
  }

  /// A runbook step with its commands, checks and recovery instructions.
  package struct Step: Sendable {
    package let action: Action
    package let target: String
    /// The name of the target in text, if that differs from `target`.
    package var label: String?
    /// The title, if the action and the target do not say enough.
    package var title: String?
    package let before: Figures
    package let after: Figures
    /// The failure domains of the target, as in `rack r2`, if the step depends on them.
    package var place: String?
    /// The node that runs the target, if that is a load balancer without a machine of its own.
    package var machine: String?
    /// The other actions that the step's command performs besides `action`.
    package var includes: [Action] = []
    /// The number of voting members that can fail at the worst moment of the step.
    package var toleratesDuringStep = 0
    package var duringNote = ""
    package var precheck: [Check] = []
    /// The shell commands, in order. Output formats show them as a `script`.
    package var run: [String] = []
    package var waitUntil = ""
    /// The maximum wait, such as `10m`.
    package var timeout = ""
    package var verify: [Check] = []
    package var ifItFails = ""
    package var undo: [String] = []
    package var isPointOfNoReturn = false
    /// The typical duration, such as `1 to 10 min`, which shows how long a risky state lasts.
    package var typicalDuration = ""
    /// The intermediate states that the step's command passes through.
    package var intermediateStates: [Figures] = []
    /// Whether the step ends in or passes through one of the migration's riskiest states.
    package var isHighestRisk = false

    /// Returns the lines to paste for the step with this number. A command runs only if those
    /// before it succeeded, and no other step is unfinished.
    package func script(number: Int) -> [String] {
      if run.allSatisfy(Shell.isComment) { return run }
      return Shell.chained(["begin_step \(number)"] + run + ["end_step || step_failed"])
    }

    package init(_ action: Action, _ target: String, before: Figures, after: Figures) {
      self.action = action
      self.target = target
      self.before = before
      self.after = after
      toleratesDuringStep = min(before.tolerates, after.tolerates)
    }
  }

  /// The answer to a request for a migration or a repair.
  package enum Outcome: Sendable {
    /// The steps in a safe order. There are none if nothing has to change.
    case runbook([Step])
    /// The installer's own repair.
    case procedure(RepairScript)
    /// There is no safe order. `smallestChange` would make one possible.
    case refusal(reason: String, smallestChange: String?)
  }

  package var outcome = Outcome.runbook([])
  package var name = ""
  /// The goal of a repair as an imperative; `nil` for a migration.
  package var purpose: String?
  /// The sentences to read before starting a repair.
  package var warnings: [String] = []
  /// A summary of the current topology, such as `1 voting member (stacked)`.
  package var from = ""
  package var to = ""
  /// The change to each machine, such as `move etcd-3 from zone a to zone c`.
  package var changes: [String] = []
  /// The differences between the two sides that no step covers, as imperatives.
  package var remainingWork: [String] = []
  /// Whether haplan chose the target, and so made up the names of what is new.
  package var hasPlaceholderNames = false
  /// The tool that manages the cluster, such as `kubeadm`, or `nil` if it is managed manually.
  package var tool: String?
  /// The evidence for `tool`; `nil` if the tool is unknown, and plain etcd is assumed.
  package var toolEvidence: String?
  /// The shell commands to run once before the first check.
  package var environment: [String] = []
  package var goNoGo: [Check] = []
  /// Whether the steps need a shared endpoint that no input shows.
  var joinsWithoutEndpoint = false
  /// Whether the steps set up kube-vip, which no test has run.
  var addsKubeVIP = false
  package var freeze: [String] = []
  package var abortConditions = ""
  package var afterwards: [String] = []
  /// Notes on how the inputs were interpreted.
  package var notices: [String] = []
  package var unknowns: [String] = []
  /// Whether every order was evaluated.
  package var isProven = true
  /// The number of the step to resume at, or `nil` if no live state was given.
  package var resumeAt: Int?
  /// A sentence that describes the live state.
  package var liveSummary: String?

  /// The steps of a runbook.
  package var steps: [Step] { if case .runbook(let steps) = outcome { steps } else { [] } }
  /// The script of a procedure.
  package var script: RepairScript? {
    if case .procedure(let script) = outcome { script } else { nil }
  }
  /// The reason for a refusal.
  package var reason: String? { if case .refusal(let reason, _) = outcome { reason } else { nil } }
  /// The change that would lift a refusal.
  package var smallestChange: String? {
    if case .refusal(_, let change) = outcome { change } else { nil }
  }
  /// Whether there is a safe order.
  package var isFeasible: Bool { reason == nil }
}
