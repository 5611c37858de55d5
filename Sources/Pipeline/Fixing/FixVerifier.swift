package import CheckPipeline
package import InputLoading
internal import Reports
package import Rules
internal import Syntax

/// Tries the fixes that findings offer, and turns those that `Fixer` rejects into help.
package struct FixVerifier {
  /// The most batches to try. Fixes need separate ones only if they edit the same place.
  private static let maxBatches = 16
  /// The most fixes to try in one file. A trial takes time for each pair of them.
  private static let maxFixesPerFile = 500

  private typealias Offer = (finding: Finding, fix: Finding.FixEdits)
  private typealias KeyedProposal = (key: Key, proposal: Proposal)

  private let list: InputList
  private let reading: Reading
  private let options: Options

  /// Identifies a fix in any reading of the same texts, although their file IDs may differ.
  private struct Key: Hashable {
    let path: String
    let range: Range<Int>
    let finding: FindingIdentity
    let title: String
  }

  package init(_ list: InputList, reading: Reading, options: Options) {
    self.list = list
    self.reading = reading
    self.options = options
  }

  /// Returns the findings with only the fixes that `Fixer` accepts. A planned fix has been applied already.
  package func verified(_ findings: [Finding]) -> [Finding] {
    var findings = findings
    Contradictions.withdraw(from: &findings)

    // Clusters that share a line have the same fix, which one trial verifies for all of them.
    let offers = findings.flatMap { finding in
      finding.untriedFixes.map { (finding: finding, fix: $0) }
    }.uniqued(by: \.fix.edits)
    if offers.isEmpty { return findings }

    let objections = objectionsByEdits(to: offers)
    if objections.isEmpty { return findings }

    return findings.map { finding in
      var result = finding
      for fix in finding.untriedFixes {
        switch objections[fix.edits] {
        case .rejected(let remark): result.withdraw(fix, remark: remark)
        case .replaced(let other): result.fixes = result.fixes.map { $0 == fix ? other : $0 }
        case nil: break
        }
      }
      return result
    }
  }

  /// Returns a fix as `Fixer` would apply it without any other, as an editor does; `nil` if it would not.
  package func verified(_ fix: Finding.FixEdits, for finding: Finding) -> Finding.FixEdits? {
    switch objections(to: [(finding, fix)]).values.first {
    case .rejected: nil
    case .replaced(let other): other
    case nil: fix
    }
  }

  // MARK: Trials

  /// Returns the objection to each fix that is not offered as it is, by its edits. A reason is a whole remark.
  private func objectionsByEdits(to offers: [Offer]) -> [[TextEdit]: Fixer.Objection] {
    var byEdits: [[TextEdit]: Fixer.Objection] = [:]
    var tried: [Offer] = []
    for offersInFile in offers.grouped(by: \.finding.span.file) {
      tried += offersInFile.prefix(Self.maxFixesPerFile)
      for (_, fix) in offersInFile.dropFirst(Self.maxFixesPerFile) {
        byEdits[fix.edits] = .rejected(
          reason:
            "not verified: the file has more than \(Self.maxFixesPerFile) fixes; `check --diff` tries them all"
        )
      }
    }

    let objections = objections(to: tried)
    for (finding, fix) in tried {
      var objection = objections[key(of: fix, for: finding, in: reading)]
      if case .rejected(let reason) = objection {
        objection = .rejected(reason: "not fixed automatically: \(reason)")
      }
      byEdits[fix.edits] = objection
    }
    return byEdits
  }

  private func objections(to offers: [Offer]) -> [Key: Fixer.Objection] {
    var (state, pending) = narrowed(to: offers) ?? whole(with: offers)
    var byKey: [Key: Fixer.Objection] = [:]

    for _ in 0..<Self.maxBatches where !pending.isEmpty {
      let batch = Self.removeBatch(from: &pending, in: state)
      let objections = Fixer.objections(to: batch.map(\.proposal), in: state)
      for (key, proposal) in batch {
        byKey[key] = objections[proposal.identity].map { located($0, from: state) }
      }
    }
    for (key, _) in pending {
      byKey[key] = .rejected(reason: "too many other fixes edit the same place")
    }
    return byKey
  }

  /// Returns an objection with the file IDs of `reading`, instead of those of a narrower state.
  private func located(_ objection: Fixer.Objection, from state: FixState) -> Fixer.Objection {
    guard case .replaced(var fix) = objection else { return objection }

    fix.edits = fix.edits.map { edit in
      let file =
        reading.files.first { $0.path == state.path(edit.span.file) && $0.origin == nil }?.id
        ?? edit.span.file
      return TextEdit(Span(file, Int(edit.span.start), Int(edit.span.end)), edit.replacement)
    }
    return .replaced(by: fix)
  }

  /// Removes and returns proposals that do not overlap, with at most one for each finding.
  private static func removeBatch(from pending: inout [KeyedProposal], in state: FixState)
    -> [KeyedProposal]
  {
    var batch: [KeyedProposal] = []
    var rest: [KeyedProposal] = []
    var edits = EditSet()
    var seenFindings: Set<Key> = []
    for entry in pending {
      let finding = Key(
        path: entry.key.path, range: entry.key.range, finding: entry.key.finding, title: "")
      let isAlternative = !seenFindings.insert(finding).inserted
      if !isAlternative, state.add(entry.proposal.edits, to: &edits) {
        batch.append(entry)
      } else {
        rest.append(entry)
      }
    }
    pending = rest
    return batch
  }

  private func whole(with offers: [Offer])
    -> (FixState, [KeyedProposal])
  {
    let state = FixState(list, options: options, reading: reading)
    return (state, offers.map { keyedProposal(of: $1, for: $0, in: state) })
  }

  /// Reads only the files that the fixes can affect, which saves time in a large repository. Returns `nil` if that
  /// leaves out few files, or if the rules then offer other fixes.
  private func narrowed(to offers: [Offer])
    -> (FixState, [KeyedProposal])?
  {
    guard options.usesShortcuts else { return nil }

    let files = offers.flatMap { [$0.span.file] + $1.edits.map(\.span.file) }
      .uniqued.flatMap(LinkedFiles(in: reading).all(leadingTo:))
    let unaffected = Set(list.inputs.map(\.file.path)).subtracting(paths(affectedBy: Set(files)))
    guard unaffected.count > list.inputs.count / 2 else { return nil }

    let state = FixState(list.without(unaffected), options: options)
    let candidates = state.report.findings.flatMap { finding in
      finding.fixes.map { keyedProposal(of: $0, for: finding, in: state) }
    }
    let proposals = Dictionary(candidates) { first, _ in first }
    let found = offers.compactMap { finding, fix -> KeyedProposal? in
      let key = key(of: fix, for: finding, in: reading)
      return proposals[key].map { (key, $0) }
    }
    return found.count == offers.count ? (state, found) : nil
  }

  /// Returns the paths of some files, and of all files of the clusters that use one of them.
  private func paths(affectedBy files: Set<FileID>) -> [String] {
    let filesOfCluster = reading.filesWithCompanions()
    let ofClusters = reading.models.map(filesOfCluster).filter { !files.isDisjoint(with: $0) }
    return files.union(ofClusters.joined()).compactMap { reading.file($0)?.path }
  }

  private func keyedProposal(of fix: Finding.FixEdits, for finding: Finding, in state: FixState)
    -> KeyedProposal
  {
    let proposal = Proposal(resolving: [finding], by: fix, in: state.path(finding.span.file))
    return (key(of: fix, for: finding, in: state.reading), proposal)
  }

  private func key(of fix: Finding.FixEdits, for finding: Finding, in reading: Reading) -> Key {
    Key(
      path: reading.file(finding.span.file)?.path ?? "", range: finding.span.range,
      finding: finding.identity, title: fix.title)
  }
}

extension Finding {
  /// The fixes with edits that the recommended command has not applied in memory.
  fileprivate var untriedFixes: [FixEdits] {
    fixes.filter { $0.safety != .suggestion && !$0.edits.isEmpty && $0.edits != plannedFix?.edits }
  }

  /// Removes a fix. `--fix` tries only the first one, so the others go with that, and the help takes its place.
  fileprivate mutating func withdraw(_ fix: FixEdits, remark: String) {
    guard fix == fixes.first else { return fixes.removeAll { $0 == fix } }

    fixes = []
    if checklist != nil { return notes.append(remark) }
    if plannedFix == nil { help = "\(fix.title) (\(remark))" }
  }
}
