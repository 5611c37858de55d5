import ClusterModel
package import FaultTolerance
internal import Syntax

/// Finds the part of a change of topology that resolves each finding.
package struct ChangeAttribution {
  /// The changes that one finding needs.
  package struct Share {
    /// The changes to the cluster, without guessed placements.
    package fileprivate(set) var changes: [TopologyChange] = []
    /// The changes as imperatives. A change that several findings need has the same step in each.
    package fileprivate(set) var steps: [String] = []
    /// The finding's failure-domain type, if the changes are about another one and resolve it in passing.
    fileprivate(set) var incidentalLevel: String?
    /// The sentence about the machines that the option has to place, which only one finding gets.
    package fileprivate(set) var guess: String?
    /// The opposite change, if that would resolve the finding as well.
    package fileprivate(set) var alternative: String?
  }

  private let improvement: Improvement
  private let option: Improvement.Option
  /// For each part of the option, the cluster with all other parts. It is empty if there is only one part.
  private let without: [ClusterView?]
  private let before: ClusterView
  private let after: ClusterView

  /// Returns a share for each finding, which is empty if the option does not resolve it. `view` supplies
  /// the profile and the files.
  package static func shares(
    of option: Improvement.Option, in improvement: Improvement, for findings: [Finding],
    like view: ClusterView
  ) -> [Share] {
    var shares = findings.map { _ in Share() }
    for stage in improvement.stages(of: option) {
      ChangeAttribution(stage.improvement, stage.option, like: view).add(to: &shares, for: findings)
    }
    return shares
  }

  private init(_ improvement: Improvement, _ option: Improvement.Option, like view: ClusterView) {
    self.improvement = improvement
    self.option = option
    let clusters = option.parts.count > 1 ? improvement.clusters(omittingEachPartOf: option) : []
    without = clusters.map { $0.map(view.showing) }
    before = view.showing(improvement.original)
    after = view.showing(option.cluster)
  }

  private func add(to shares: inout [Share], for findings: [Finding]) {
    var owners = findings.indices.filter {
      !after.hasFault(of: findings[$0]) && before.hasFault(of: findings[$0])
    }
    // The first of several stages may resolve nothing by itself.
    if owners.isEmpty { owners = findings.indices.filter { findings[$0].callsForOtherTopology } }
    let wording = ImprovementWording(improvement, option)
    let guessed = wording.guessedPlacements
    let needs = owners.map { changes(resolving: findings[$0]).filter { !guessed.contains($0) } }

    // The findings that need the least come first, so that the others can repeat their steps.
    var earlier: [Share] = []
    for (index, changes) in zip(owners, needs).sorted(by: { $0.1.count < $1.1.count }) {
      let included = earlier.filter { $0.changes.allSatisfy(changes.contains) }
      let rest = changes.filter { change in !included.contains { $0.changes.contains(change) } }
      let steps = included.flatMap(\.steps) + wording.clauses(of: rest)
      earlier.append(Share(changes: changes, steps: steps.uniqued))

      shares[index].changes += changes
      shares[index].steps = (shares[index].steps + steps).uniqued
      addIncidentalLevel(to: &shares[index], of: findings[index])
      if findings[index].rule == EtcdEvenMemberCount.about.name {
        shares[index].alternative = EtcdEvenMemberCount.alternative(
          toChanging: before.cluster.etcd, into: after.cluster.etcd)
      }
    }

    guard let host = Self.host(among: owners.map { findings[$0] }).map({ owners[$0] }) else {
      return
    }

    // A table omits notes.
    let shown = owners.filter { findings[$0].severity > .note || $0 == host }
    let printed = Set(shown.flatMap { shares[$0].changes } + guessed)
    let unclaimed = option.parts.joined().filter { !printed.contains($0) }
    shares[host].changes += unclaimed
    shares[host].steps = (shares[host].steps + wording.clauses(of: unclaimed)).uniqued
    shares[host].guess = wording.guessedMachines.map {
      "the input has no \(wording.level) for \($0), so the fix has a guess for you to confirm"
    }
  }

  /// A machine that changes its zone also changes its rack, which a finding about racks has to say.
  private func addIncidentalLevel(to share: inout Share, of finding: Finding) {
    let level = finding.risk.type
    guard level != improvement.level, improvement.original.levels.contains(level),
      let change = share.changes.first(where: { $0.requiresWork && $0.target != nil })
    else { return }

    let machine = change.action == "add" ? "new machine" : "moved machine"
    share.incidentalLevel = level
    share.steps.append("give each \(machine) its own \(DomainType(level).noun)")
  }

  /// Returns the changes without which a finding would remain, or all of them if no single part is needed.
  private func changes(resolving finding: Finding) -> [TopologyChange] {
    if finding.category == .etcdEndpoints, option.changes.contains(.listMembers) {
      return [.listMembers]
    }

    // A requirement is not proven until every machine has a failure domain.
    let needsPlaces = finding.rule == Catalog.unmetRequirement.name
    let needed = zip(option.parts, without).filter { part, rest in
      needsPlaces && part.contains { !$0.requiresWork } || rest?.hasFault(of: finding) != false
    }
    return needed.isEmpty ? option.changes : needed.flatMap(\.0)
  }

  /// Returns the index of the finding that gets whatever no single one needs: preferably one about
  /// failure domains.
  private static func host(among findings: [Finding]) -> Int? {
    let shown = findings.indices.filter { findings[$0].severity > .note }
    return shown.first { findings[$0].category == .failureDomain }
      ?? shown.first { findings[$0].callsForOtherTopology } ?? shown.first ?? findings.indices.first
  }
}

extension ClusterView {
  /// Returns a view of a changed version of the cluster.
  func showing(_ changed: Cluster) -> ClusterView {
    ClusterView(
      cluster: changed, assessment: Assessment(changed), profile: profile, files: files,
      namedFiles: namedFiles, offersAdvice: false)
  }

  /// Returns whether the finding's rule reports the same kind of risk in this cluster.
  func hasFault(of finding: Finding) -> Bool {
    Catalog.rule(named: finding.rule).map(violations)?
      .contains { $0.risk.type == finding.risk.type } ?? false
  }
}
