internal import CheckPipeline
internal import ClusterAssembly
internal import ClusterModel
internal import FaultTolerance
internal import FormatSupport
internal import Syntax

/// The files that a change touches, and whose effect `diff` cannot see.
struct UncomparedFiles {
  /// Their paths, relative to the sides.
  let paths: [String]

  init(_ changed: ChangedFiles, from base: RevisionDiff.Side, to head: RevisionDiff.Side) {
    let unseen = Set([base, head].flatMap { $0.unseenPaths.map($0.relativePath) })

    // An inventory is compared, so it counts only if a group that no cluster uses has changed.
    let (old, new) = (base.uncheckedGroups, head.uncheckedGroups)
    let inventories = old.symmetricDifference(new).map(\.path)

    let changedPaths = unseen.union(inventories).filter(changed.contains)
    paths = changedPaths.map(head.displayPath).sorted(by: ByteSearch.isOrdered)
  }

  /// Returns whether a file may create machines in ways that haplan does not evaluate.
  static func isProgram(_ path: String) -> Bool {
    [
      ".tf", ".tfvars", ".tfvars.json", ".tpl", ".tftpl", ".j2", ".sh", ".bash", ".env",
      "Vagrantfile",
    ].contains(where: path.hasSuffix)
  }
}

extension Cluster {
  /// The doubts about parts of the input that only another tool can evaluate.
  var unevaluatedFacts: [Doubt] {
    Assessment(self).doubtsInFiles.filter {
      if case .missingFact(let fact) = $0.kind { fact.evaluation != nil } else { false }
    }
  }
}

/// An inventory group that may be a control plane, as both sides can have it.
private struct GroupOfHosts: Hashable {
  let path: Substring
  let name: String
  let hosts: Set<String>
}

extension RevisionDiff.Side {
  /// The paths of the files that may decide what is deployed, and that no figure rests on.
  fileprivate var unseenPaths: [String] {
    reading.unchecked.map(\.path) + setAsidePaths + unappliedPatchPaths + chartValuesPaths
      + reading.models.flatMap(unevaluatedPaths)
  }

  /// The paths of the files that haplan recognized and then set aside, apart from samples, backups and documentation.
  private var setAsidePaths: [String] {
    // Examples stand for the real config if there is no other.
    let hasOnlyExamples = reading.describedClusters.allSatisfy {
      reading.examples.contains($0.mainFile)
    }
    let excluded = reading.exclusions.filter {
      $0.isRealConfig || hasOnlyExamples && $0.disposition.rule.setsAsideRealConfig
    }
    let skipped = reading.inputs.filter { input in
      // A Vagrantfile may create the machines of any cluster, even if it does not mention Kubernetes.
      let mayCreateMachines = input.file.name == "Vagrantfile" && !reading.describedClusters.isEmpty
      let isSkipped =
        input.skipRule != nil || input.skipCause == .partialConfig || mayCreateMachines
      return isSkipped && !input.limit.isIllustration && input.backup == nil
    }

    // Another file may have read one of these after all, as an inventory does with its templates.
    let usedFiles = Set(reading.models.flatMap(files))
    let setAside = (excluded.map(\.file) + skipped.map(\.file.id)).filter {
      !usedFiles.contains($0)
    }
    return setAside.compactMap { reading.file($0)?.path }
  }

  /// The paths of the patches beside a Talos machine config. They are read with it only to see if it has their values.
  private var unappliedPatchPaths: [String] {
    let machineConfigs = reading.inputs.filter { input in
      input.documents.contains { $0.part.format == .talos && !$0.part.isWhole }
    }
    let nearbyFiles = Set(machineConfigs.flatMap(\.readWith))
    return reading.inputs.filter { nearbyFiles.contains($0.file.id) && $0.unsupportedReason != nil }
      .map(\.file.path)
  }

  /// The paths of the values of the charts whose templates hold control-plane config.
  private var chartValuesPaths: [String] {
    let templates = reading.inputs.filter { $0.isRecognized || $0.nearMiss != nil }.filter(
      \.mayBeDeployed)
    let charts = reading.files.filter { $0.name == "Chart.yaml" }.map {
      String($0.path.dropLast($0.name.count))
    }
    return charts.filter { chart in
      templates.contains { $0.file.path.hasPrefix(chart + "templates/") }
    }
    .flatMap { chart in
      reading.files.map(\.path).filter {
        $0.hasPrefix(chart) && $0.dropFirst(chart.count).hasSubstring("values")
      }
    }
  }

  /// Returns the paths of the files that may give facts which a cluster lacks, or which `.haplan.yaml` stands in for.
  func unevaluatedPaths(of cluster: Cluster) -> [String] {
    let places = cluster.unevaluatedFacts.compactMap { reading.file($0.span.file)?.path }
    // Any file next to an overlay may be one of its patches.
    let patches = cluster.hasMissingFact(on: .overlay) ? paths(beside: places) : []

    let declaration = cluster.stated.declaration
    let lacksFacts =
      !cluster.isControlPlaneComplete || declaration?.machines != nil
      || declaration?.balancers != nil
    guard lacksFacts else { return places + patches }

    let unread = Set(reading.inputs.filter(\.documents.isEmpty).map(\.file.path))
    let programs = paths(beside: cluster.files.compactMap { reading.file($0)?.path }).filter {
      path in
      unread.contains(path) && UncomparedFiles.isProgram(path)
    }
    return places + patches + programs
  }

  /// Returns the inputs in the directories of these paths, or below them.
  private func paths(beside paths: [String]) -> [String] {
    let directories = Set(paths.map { PathName.directory(of: $0).map { $0 + "/" } ?? "" })
    return reading.files.map(\.path).filter { directories.contains(where: $0.hasPrefix) }
  }

  fileprivate var uncheckedGroups: Set<GroupOfHosts> {
    var groups: Set<GroupOfHosts> = []
    func add(_ name: String, hosts: [String], at span: Span) {
      guard let file = reading.file(span.file) else { return }
      groups.insert(GroupOfHosts(path: relativePath(of: file), name: name, hosts: Set(hosts)))
    }

    for cluster in reading.models {
      for group in cluster.stated.uncheckedGroups {
        add(group.name.value, hosts: group.hosts, at: group.name.span)
      }
      for rival in Assessment(cluster).doubtsInFiles.compactMap(\.rival) {
        if case .group(let name, let hosts) = rival.source {
          add(name, hosts: hosts, at: rival.span)
        }
      }
    }
    return groups
  }
}
