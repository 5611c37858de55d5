internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Reads the nodes in topf's `topf.yaml`, with the patches that topf applies to them.
struct TopfReader {
  let facts: FactReader

  private static let fileName = "topf.yaml"
  /// Symbolic links can make a directory contain itself.
  private static let maxPatchDepth = 4

  /// Returns whether a file is topf's config. Under another name, it must have topf's form throughout,
  /// because a description may use the same keys.
  static func isConfig(_ input: FormatInput) -> Bool {
    guard input.outline.has(key: "clusterEndpoint"), !input.hasObjects else { return false }
    if input.file.name.hasSubstring("topf") { return true }

    guard let root = input.documents.documents.first?.root, let nodes = root["nodes"]?.children
    else { return false }
    let namesTalos = ["talosVersion", "schematicId", "patchesDir"].contains { root[$0] != nil }
    return namesTalos && nodes.allSatisfy { $0["host"] != nil && $0["role"] != nil }
  }

  func read(_ document: DataNode) -> ClusterFragment {
    let anchor = document.entry("nodes")?.key.span ?? document.span
    var part = ClusterFragment(format: .talos, anchor: anchor, isWhole: true)
    part.name = facts.label(document["clusterName"], "clusterName")
    part.endpoint = TalosEndpoint.read(document["clusterEndpoint"], "clusterEndpoint", facts: facts)
    part.kubernetesVersion = facts.fact(document["kubernetesVersion"], "kubernetesVersion")
    TalosDocument.mark(version: document.located("talosVersion"), facts)
    TalosCluster.setStacked(at: anchor, access: .unknown, &part)

    let (nodes, areAllRead) = nodes(in: document["nodes"], listedIn: &part)
    if let provider = document.located("nodesProvider") {
      part.stated.isPartialView = true
      part.missingFacts.append(
        MissingFact(
          unevaluated: .nodeCount, "`nodesProvider` may add nodes",
          at: provider.span,
          evaluation: rendering))
    } else if areAllRead, !nodes.isEmpty {
      part.nodesStatedAt = anchor
    }

    add(nodes, patchedBy: document.located("patchesDir")?.value ?? ".", to: &part)
    return part
  }

  /// Returns the control-plane nodes, and whether each entry has a known name and role.
  private func nodes(in list: DataNode?, listedIn part: inout ClusterFragment) -> ([NodeFact], Bool)
  {
    var nodes: [NodeFact] = []
    var areAllRead = true
    for (index, item) in (facts.items(list, "nodes") ?? []).enumerated() {
      guard let host = facts.fact(item["host"], "nodes[\(index)].host"),
        let role = facts.fact(item["role"], "nodes[\(index)].role")
      else {
        areAllRead = false
        continue
      }

      switch role.value {
      case "worker": part.stated.workerNames.insert(host.value)
      case "control-plane":
        var node = NodeFact(name: host.value, span: host.span)
        node.address = facts.fact(item["ip"], "nodes[\(index)].ip")
        nodes.append(node)

        var entry = HostFact(list: "nodes", span: host.span)
        entry.name = host
        entry.addresses = node.addresses
        part.stated.hosts.append(entry)
      default:
        facts.report(
          "topf expects the role control-plane or worker, not `\(role.value.prefix(60))`", role.span
        )
        areAllRead = false
      }
    }
    return (nodes, areAllRead)
  }

  /// Adds the nodes with the patches for all nodes, for their role and for themselves (pkg/config/patches.go). Those
  /// of the workers are recorded as companions too, so that they are not reported as unused.
  private func add(_ nodes: [NodeFact], patchedBy directory: String, to part: inout ClusterFragment)
  {
    func files(in names: [String]) -> [SourceFile] {
      let found = names.flatMap {
        self.files(below: PathName.normalized("\(facts.input.directory)\(directory)/\($0)"))
      }
      facts.input.note(companions: Set(found.map(\.id)))
      return found
    }
    _ = files(in: ["worker"] + part.stated.workerNames.sorted().map { "node/\($0)" })

    let shared = files(in: ["all", "control-plane"]).map { TalosPatch($0) }
    let own = nodes.map { files(in: ["node/\($0.name)"]).map { TalosPatch($0) } }
    let patches = shared + own.joined()
    facts.add(patches.flatMap(\.syntaxErrors))
    part.account(for: patches.filter(\.matters), evaluation: rendering)
    part.add(zip(nodes, own).map { ($0, TalosConfig(applying: shared + $1)) })
  }

  private func files(below directory: String, depth: Int = 0) -> [SourceFile] {
    let entries = facts.input.companionNames(inDirectory: directory)
    let own = entries.files.filter { PathName.isYAML($0) || $0.hasSuffix(".tpl") }
      .compactMap { facts.input.peek("\(directory)/\($0)") }
    guard depth < Self.maxPatchDepth else { return own }
    return own
      + entries.directories.flatMap { files(below: "\(directory)/\($0)", depth: depth + 1) }
  }

  /// `topf render` writes one machine config for each node. They have the cluster's CA keys, so they
  /// must not land in the repository.
  private var rendering: MissingFact.Evaluation {
    let path = facts.file.path
    let option = path == Self.fileName ? "" : " --topfconfig \(ShellWord.quoted(path))"
    return .command(
      "out=$(mktemp -d) && topf render\(option) -o \"$out\" && haplan check --merge \"$out\"/*.yaml; rm -rf \"$out\""
    )
  }
}
