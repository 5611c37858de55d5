internal import CheckPipeline
internal import ClusterAssembly
internal import ClusterModel
internal import InputLoading
internal import Reports
internal import Rules
internal import Syntax

/// Compares the config alone, if a side also has output of a running cluster. Such output outranks the config in the
/// model, but shows the cluster before the change is applied, and so could hide any loss.
struct ConfigChanges {
  private let diff: RevisionDiff
  /// The clusters that both sides have config for, by the path of each of their files in the head.
  private var pairsByPath: [String: [(before: Cluster, after: Cluster)]] = [:]

  /// Returns `nil` unless both sides have config, and one has output beside it.
  init?(from base: RevisionDiff.Side, to head: RevisionDiff.Side) {
    let sides = [base, head]
    guard sides.contains(where: { !$0.observedFiles.isEmpty }),
      sides.allSatisfy({ side in side.reading.models.contains(where: side.hasConfig) })
    else { return nil }

    diff = RevisionDiff(base: base.withoutObservations, head: head.withoutObservations)
    for case (_, let before?, let after?) in diff.pairs.pairs {
      for file in after.files.compactMap(diff.head.reading.file) {
        pairsByPath[file.path, default: []].append((before, after))
      }
    }
  }

  /// Returns the changes in the config of a cluster of the head.
  func changes(in cluster: Cluster, of head: RevisionDiff.Side) -> [ClusterChanges] {
    let paths = Set(cluster.files.compactMap { head.reading.file($0)?.path })
    let pairs = paths.sorted().flatMap { pairsByPath[$0] ?? [] }.uniqued {
      ObjectIdentifier($0.after)
    }

    // Several clusters can share a file, so one that has other files, or another name for the same, is not this one.
    let own = pairs.filter {
      paths.isSuperset(of: $0.after.files.compactMap { diff.head.reading.file($0)?.path })
    }
    let namesakes = own.filter { $0.after.identity.own == cluster.identity.own }
    let sharesFile = own.count > 1 && Set(own.map(\.after.anchor.file)).count == 1
    return (sharesFile && !namesakes.isEmpty ? namesakes : own).map {
      diff.changes(from: $0.before, to: $0.after)
    }
  }
}

extension RevisionDiff.Side {
  /// Returns the inputs that show a running cluster, whether they were saved or are collected now.
  static func observedFiles(in reading: Reading) -> Set<FileID> {
    let observed = reading.inputs.filter { input in
      reading.sources[input.file.path] != .local || input.documents.contains(where: \.isObservation)
    }
    return Set(observed.map(\.file.id))
  }

  fileprivate func hasConfig(for cluster: Cluster) -> Bool {
    !observedFiles.isSuperset(of: cluster.files)
  }

  /// Returns whether the side stands for a running cluster, which cannot state requirements and shows other facts
  /// than config does. Saved output beside config does not make it one.
  func isRunning(_ cluster: Cluster) -> Bool {
    if cluster.formats.contains(.haplan) { return false }
    if isCollected(cluster) { return true }
    return !hasConfig(for: cluster) && cluster.formats.contains { $0.has(.showsRunningCluster) }
  }

  /// Returns whether this run queried the cluster or its hosts.
  func isCollected(_ cluster: Cluster) -> Bool {
    cluster.stated.site?.hasHosts == true
      || cluster.files.compactMap(reading.file).contains { reading.sources[$0.path] != .local }
  }

  /// The side as it would be if the observed files were empty.
  fileprivate var withoutObservations: RevisionDiff.Side {
    if observedFiles.isEmpty { return self }

    let blanks = Dictionary(observedFiles.compactMap(reading.file).map { ($0.path, [UInt8]()) }) {
      first, _ in first
    }
    var list = reading.list.with(blanks)
    list.hosts = []

    var side = RevisionDiff.Side(
      Reading.read(list, options: reading.options, texts: blanks), options: options, root: root)
    side.isHistory = isHistory
    side.oldBaseline = oldBaseline
    return side
  }
}
