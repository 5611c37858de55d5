internal import ClusterFormats
internal import ClusterModel
package import Discovery
internal import FaultTolerance
package import HaplanKit
package import Reporting
internal import Rules
internal import Syntax

/// Applies the changes that `improve` recommends to specs and inventories.
package struct ImprovedSpec {
  private let list: InputList
  private let options: Options
  let reading: Reading
  private let report: ImproveReport

  package init(_ report: ImproveReport, of reading: Reading, _ list: InputList, _ options: Options)
  {
    self.report = report
    self.reading = reading
    self.list = list
    self.options = options
  }

  /// A spec for each cluster, whether or not it changes. The notices name the facts that the specs
  /// lack, and the values that the user must still fill in.
  package var yaml: (bytes: [UInt8], notices: [String]) {
    let converted = Converting(reading)
    var notices: [String] = []
    let documents = report.clusters.map { entry in
      let dropped = converted.droppedFacts(of: entry.assessment.cluster)
      notices += dropped.notices + endpointNotices(entry.improved)
      var bytes = Array((dropped.comments + SpecBuilder(entry.improved).yaml).utf8)
      if entry.fixesStartupFailures {
        bytes =
          startable(["cluster.yaml": bytes], cluster: entry.name) {
            read(spec: $0["cluster.yaml"] ?? [])
          }["cluster.yaml"] ?? bytes
      }
      let result = read(spec: bytes)
      notices += (result.evaluate(result.clusters).first?.rules?.errors ?? []).uniqued.map {
        "\(entry.name): the spec still has error[\($0)]; run `haplan check` on it for the fix"
      }
      return bytes
    }
    return (Array(documents.joined(separator: "---\n".utf8)), notices)
  }

  /// The changes as edits to the user's own files.
  package var edited: TopologyPatch {
    var edits = EditSet()
    var patch = TopologyPatch()
    var started: [String] = []
    var intended: [String: Cluster] = [:]
    for entry in report.clusters {
      guard case .change(let improvement, let best, let next) = entry.answer else { continue }
      let cluster = entry.assessment.cluster
      if let key = cluster.stated.unreadKeys.first(where: { $0.concern?.isAboutMachines == true }) {
        patch.refusals.append(
          "cannot edit the machines of \(cluster.name), because `\(key.name.value)` was not read; run `haplan check`, and fix that warning first"
        )
        continue
      }
      // Either way out of an even member count will do.
      let choices =
        [best] + [improvement.goals.oddMemberCounts == nil ? nil : next].compactMap(\.self)
      var found: (edits: EditSet, option: Improvement.Option)?
      for option in choices where found == nil {
        found = adding(option, of: improvement, entry, to: edits).map { ($0, option) }
      }
      if found == nil, let partial = addingMachines(of: best, improvement, entry, to: edits) {
        edits = partial
        let steps = ImprovementWording(improvement, best).steps
        let rest = steps.filter(\.change.isOfSettings)
        patch.changes.append((entry.name, steps.filter { !$0.change.isOfSettings }.map(\.text)))
        patch.notices +=
          placeholderNotices(cluster, best)
          + rest.map { "\(entry.name): not in the patch: \($0.text)" }
        continue
      }
      guard let found else {
        patch.refusals.append(refusal(cluster, improvement, best))
        continue
      }
      edits = found.edits
      intended[entry.name] = found.option.cluster
      patch.changes.append((entry.name, ImprovementWording(improvement, found.option).clauses))
      patch.notices +=
        placeholderNotices(cluster, found.option) + endpointNotices(found.option.cluster)
      if entry.fixesStartupFailures { started.append(entry.name) }
    }
    var texts = texts(edits)
    for name in started {
      let fixed = startable(texts, cluster: name, read)
      if fixed != texts { patch.notices.append("\(name): the patch also fixes the startup errors") }
      texts = fixed
    }
    let result = texts.isEmpty ? reading : read(texts)
    for cluster in result.clusters where cluster.stated.isDescription {
      guard let planned = intended[cluster.name], planned.placement != cluster.placement else {
        continue
      }
      patch.notices.append(
        "\(cluster.name): the patch also moves other machines, because the file spreads them over a list of failure domains"
      )
    }
    patch.files = texts.keys.sorted().map { path in
      FixResult.Change(
        path: path, before: reading.text(ofInput: path) ?? [], after: texts[path] ?? [])
    }
    return verifying(patch, result: result)
  }

  /// Returns the patch with the clusters that it leaves unresolved, or a refusal if it causes an error.
  private func verifying(_ patch: TopologyPatch, result: Reading) -> TopologyPatch {
    var patch = patch
    let results = Dictionary(grouping: result.evaluate(result.clusters), by: \.cluster.name)
    for entry in report.clusters {
      let after = results[entry.name]?.first
      let known = entry.assessment.rules?.errors ?? []
      if let new = after?.rules?.errors.first(where: { !known.contains($0) }) {
        let reason = "cannot edit \(entry.name), because the patch would cause error[\(new)]"
        return TopologyPatch(refusals: patch.refusals + [reason])
      }
      if after.map(entry.isResolved) != true { patch.unresolved.append(entry.name) }
    }
    return patch
  }

  /// Returns `edits` with those of one option, or `nil` if the input cannot express it.
  private func adding(
    _ option: Improvement.Option, of improvement: Improvement, _ entry: ImproveReport.Entry,
    to edits: EditSet
  ) -> EditSet? {
    let cluster = entry.assessment.cluster
    func verified(_ wanted: [TextEdit]?) -> (edits: EditSet, result: Cluster)? {
      var further = edits
      guard let wanted, further.add(wanted, path: path) else { return nil }
      let after = read(
        entry.fixesStartupFailures
          ? startable(texts(further), cluster: entry.name, read) : texts(further))
      guard let result = after.clusters.first(where: { $0.name == entry.name }),
        after.problems.count <= reading.problems.count, Assessment(result).keeps(improvement.goals)
      else { return nil }
      return (further, result)
    }
    if cluster.formats == [.ansibleInventory] {
      return verified(inventoryEdits(cluster, option))?.edits
    }
    guard cluster.formats == [.haplan] else { return nil }
    let short = verified(machineEdits(cluster, improvement, option))
    if let short, short.result.machineOutline == option.cluster.machineOutline {
      return short.edits
    }
    return (verified(patch(cluster, to: option.cluster)) ?? short)?.edits
  }

  /// Returns `edits` with only the changes to the machines, if the settings cannot be edited.
  private func addingMachines(
    of option: Improvement.Option, _ improvement: Improvement, _ entry: ImproveReport.Entry,
    to edits: EditSet
  ) -> EditSet? {
    let cluster = entry.assessment.cluster
    let wanted =
      cluster.formats == [.haplan]
      ? machineEdits(cluster, improvement, option, isPartial: true)
      : cluster.formats == [.ansibleInventory]
        ? inventoryEdits(cluster, option, isPartial: true) : nil
    var further = edits
    guard option.changes.contains(where: \.isOfSettings), let wanted, !wanted.isEmpty,
      further.add(wanted, path: path)
    else { return nil }
    func counts(_ cluster: Cluster) -> [Int] {
      [cluster.apiServers.count, cluster.etcd.members.count, cluster.balancers.count]
    }
    let after = read(texts(further))
    let result = after.clusters.first { $0.name == entry.name }
    return after.problems.count <= reading.problems.count
      && result.map(counts) == counts(option.cluster) ? further : nil
  }

  private func patch(_ cluster: Cluster, to changed: Cluster) -> [TextEdit]? {
    reading.file(cluster.anchor.file).flatMap {
      SpecPatch.edits(
        from: SpecBuilder(cluster).spec, to: SpecBuilder(changed).spec, in: $0, at: cluster.anchor)
    }
  }

  /// Returns the message that names the changes that the input cannot express.
  private func refusal(_ cluster: Cluster, _ improvement: Improvement, _ option: Improvement.Option)
    -> String
  {
    let steps = ImprovementWording(improvement, option).steps
    let isEditable = cluster.hasEditableFormat
    let settings = steps.filter { $0.change.machine == nil }
    let named = (isEditable && !settings.isEmpty ? settings : steps).map(\.text).uniqued
    let reason = isEditable ? "" : ", which is not a haplan spec or an inventory,"
    return
      "cannot edit \(cluster.name)\(reason) to \(Words.listed(named)); edit it by hand, or use -o yaml to print a spec with the changes"
  }

  // MARK: Notices

  /// Returns a notice if --etcd-servers gains members whose addresses are unknown.
  private func placeholderNotices(_ cluster: Cluster, _ option: Improvement.Option) -> [String] {
    let new = option.cluster.nodes.map(\.name).filter { name in
      !cluster.nodes.contains { $0.name == name }
    }
    guard !new.isEmpty, option.cluster.apiServers.contains(where: \.listsNewMember) else {
      return []
    }
    return ["in --etcd-servers, replace \(Words.listed(new)) with the new machine's address"]
  }

  private func endpointNotices(_ cluster: Cluster) -> [String] {
    guard let endpoint = cluster.sharedEndpoint, endpoint.isPlaceholder else { return [] }
    let balancer =
      endpoint.needsBalancer ? ", and kube-vip with keepalived if you prefer that" : ""
    return ["replace \(endpoint.address.host) with your own shared address\(balancer)"]
  }

  // MARK: Reading the result

  private func path(_ id: FileID) -> String { reading.file(id)?.path ?? "" }

  private func texts(_ edits: EditSet) -> [String: [UInt8]] {
    Dictionary(
      uniqueKeysWithValues: edits.byPath.keys.map {
        ($0, edits.apply(to: reading.text(ofInput: $0) ?? [], path: $0))
      })
  }

  private func read(_ texts: [String: [UInt8]]) -> Reading {
    Reading.read(list.with(texts), options: options, texts: texts)
  }

  private func read(spec bytes: [UInt8]) -> Reading { Reading.read(spec: bytes, like: options) }

  /// Returns the texts with the fixes of `check` for the settings that keep a cluster's components from starting.
  private func startable(
    _ texts: [String: [UInt8]], cluster: String, _ read: ([String: [UInt8]]) -> Reading
  ) -> [String: [UInt8]] {
    var texts = texts
    for _ in 0..<Fixer.maxRounds {
      let reading = read(texts)
      var edits = EditSet()
      for finding in Checking.report(of: reading, options: options).findings
      where finding.cluster == cluster && finding.severity == .error
        && Catalog.rule(named: finding.rule)?.about.stopsComponent == true
      {
        guard let fix = finding.fixes.first(where: { $0.safety != .suggestion }) else { continue }
        _ = edits.add(fix.edits) { reading.file($0)?.path ?? "" }
      }
      if edits.byPath.isEmpty { break }
      for path in edits.byPath.keys {
        texts[path] = edits.apply(to: texts[path] ?? reading.text(ofInput: path) ?? [], path: path)
      }
    }
    return texts
  }
}

extension ImproveReport.Entry {
  /// The cluster with the best changes applied.
  fileprivate var improved: Cluster {
    if case .change(_, let best, _) = answer { best.cluster } else { assessment.cluster }
  }

  /// Returns whether the edited cluster meets the goal.
  fileprivate func isResolved(in after: Assessment) -> Bool {
    switch answer {
    case .kept: after.status(of: .controlPlane) != .down
    case .change(let improvement, _, _):
      after.keeps(improvement.goals)
        && !(improvement.goals.isRequirement
          && after.requirements.contains { $0.status == .notMet })
    case .impossible, .unknown: false
    }
  }

  /// Whether the answer relies on every component starting.
  fileprivate var fixesStartupFailures: Bool {
    guard assessment.onceStarted == nil else { return true }
    guard case .change(_, let best, _) = answer else { return false }
    return best.changes.contains { if case .start = $0 { true } else { false } }
  }
}

extension Cluster {
  /// Whether the cluster comes from a spec, a description or an inventory, which `improve` can edit.
  var hasEditableFormat: Bool { [[.haplan], [.ansibleInventory]].contains(formats) }

  /// The failure domains of the machines, without their names and roles.
  fileprivate var placement: [String] { nodes.flatMap(\.domains).flatMap(\.names).sorted() }

  /// The role and failure domains of every machine, without names, which a count does not keep.
  var machineOutline: [String] {
    func line(_ role: String, _ domains: [FailureDomain], on node: Int?) -> String {
      ([role] + places(domains, on: node).map { "\($0.level)=\($0.names)" }.uniqued.sorted())
        .joined(separator: " ")
    }
    let lines =
      apiServers.map { line("server of \($0.servers.members.count)", [], on: $0.node) }
      + etcd.members.map { line($0.isLearner ? "learner" : "member", $0.domains, on: $0.node) }
      + balancers.map { line($0.kind.rawValue, $0.domains, on: $0.node) }
    return lines.sorted()
  }
}
