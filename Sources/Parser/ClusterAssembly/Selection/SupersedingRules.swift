internal import ClusterModel
internal import Syntax

/// A document that better sources of the same cluster replace. Documents are given by index.
struct Supersession {
  let document: Int
  /// The better sources, nearest first. There is at least one.
  let replacements: [Int]
  let rule: AssemblyRule
}

/// Rules that drop a weak source if a better one describes the same cluster.
enum SupersedingRules {
  typealias Rule = @Sendable ([Document]) -> [Supersession]

  /// Each rule sees the documents that the rules before it kept, so no two replace each other.
  static let all: [Rule] = [
    markers, repeatedMarkers, terraformCounts, generatedConfigs, generatedFiles, scriptLists,
    repeatedCommands, repeatedAttempts, leftovers, HelperScripts.supersessions,
  ]

  /// A marker shows only that a control plane exists, so any other description of one replaces it.
  private static func markers(_ documents: [Document]) -> [Supersession] {
    supersede(in: documents, .marker, weak: \.isMarker) {
      !$0.isLoadBalancerOnly && $0.part.provenance.limit != .sample
    }
  }

  /// One marker per cluster name is enough, except that each Terraform root keeps its own.
  private static func repeatedMarkers(_ documents: [Document]) -> [Supersession] {
    var keptByName: [String?: [Int]] = [:]
    return documents.indices.filter { documents[$0].isMarker }.compactMap { index in
      let name = documents[index].part.name?.value
      let first = keptByName[name]?.first {
        !documents[$0].isOtherTerraformRoot(than: documents[index])
      }
      guard let first else {
        keptByName[name, default: []].append(index)
        return nil
      }
      return Supersession(document: index, replacements: [first], rule: .marker)
    }
  }

  /// Terraform creates machines on which another tool installs Kubernetes, and that tool's config
  /// describes them better. kind and Cluster API create their own machines.
  private static func terraformCounts(_ documents: [Document]) -> [Supersession] {
    // A spec without nodes takes them from its sources, so it does not replace those.
    let sourcesOfNodes = documents.filter { $0.part.nodes.isEmpty }.flatMap { spec in
      spec.part.sources.map { $0.path(besides: spec.path) + "/" }
    }
    return supersede(
      in: documents, .terraformCount,
      weak: {
        $0.part.format == .terraform && $0.part.isWhole && $0.part.identities.isEmpty
          && !sourcesOfNodes.contains(where: ($0.path + "/").hasPrefix)
      },
      by: {
        $0.describesMachines && $0.part.provenance.limit != .documentation
          && !$0.part.format.has(.createsMachines)
      })
  }

  /// A script's `MASTERS=(…)` may be partial or out of date.
  private static func scriptLists(_ documents: [Document]) -> [Supersession] {
    supersede(in: documents, .scriptCopy, weak: \.isScriptList) { !$0.part.nodes.isEmpty }
  }

  /// A script writes a kubeadm config that also exists as a file, with the same addresses.
  private static func generatedConfigs(_ documents: [Document]) -> [Supersession] {
    func addresses(_ index: Int) -> [String]? {
      let part = documents[index].part
      guard part.format == .kubeadm, part.isWhole, let endpoint = part.endpoint else { return nil }
      return [endpoint.value] + part.nodes.flatMap(\.addresses).map(\.value).sorted()
    }
    let scripts = documents.indices.filter { documents[$0].isScript && documents[$0].root != nil }
    guard !scripts.isEmpty else { return [] }
    let files = Dictionary(
      grouping: documents.indices.filter { !documents[$0].isScript && !documents[$0].isPage },
      by: addresses)
    return scripts.compactMap { index in
      addresses(index).flatMap { files[$0] }.map {
        Supersession(document: index, replacements: $0, rule: .scriptCopy)
      }
    }
  }

  /// A script writes files into the repository, and those are there too. It does not run them.
  private static func generatedFiles(_ documents: [Document]) -> [Supersession] {
    documents.indices.compactMap { index in
      let script = documents[index]
      guard script.root != nil, let target = script.part.provenance.writtenPath,
        !target.hasPrefix("/"), !target.hasSubstring("etc/"), !script.part.roles.isEmpty
      else { return nil }
      let files = documents.indices.filter {
        documents[$0].part.provenance.writtenPath == nil && documents[$0].root == script.root
          && documents[$0].part.roles == script.part.roles
          && name(PathName.base(documents[$0].path), matches: PathName.base(target))
      }
      return files.isEmpty
        ? nil : Supersession(document: index, replacements: files, rule: .scriptCopy)
    }
  }

  /// Returns whether a file name is what a name with shell variables can expand to.
  private static func name(_ name: String, matches pattern: String) -> Bool {
    guard let first = pattern.firstIndex(of: "$"), let last = pattern.lastIndex(of: "$") else {
      return name == pattern
    }
    let rest = pattern[last...].dropFirst()
    let end =
      rest.hasPrefix("{")
      ? rest.drop { $0 != "}" }.dropFirst() : rest.drop { $0.isLetter || $0.isNumber || $0 == "_" }
    return name.hasPrefix(pattern[..<first]) && name.hasSuffix(end)
  }

  /// A page, a script and a unit of one machine that have the same command are one component.
  private static func repeatedCommands(_ documents: [Document]) -> [Supersession] {
    func rank(_ index: Int) -> Int {
      if documents[index].isPage { return 0 }
      return documents[index].isScript ? 1 : 2
    }
    guard documents.indices.contains(where: { rank($0) < 2 }) else { return [] }
    let commands = documents.indices.filter {
      let part = documents[$0].part
      return !part.isWhole && !part.isLive && part.flagSets.contains { !$0.flags.isEmpty }
    }
    let groups = Dictionary(grouping: commands) { commandKey(documents[$0]) }.values
    return groups.flatMap { group -> [Supersession] in
      // A file that repeats a command starts it on several machines.
      guard Set(group.map { documents[$0].file }).count == group.count,
        let best = group.max(by: { rank($0) < rank($1) })
      else { return [] }
      return group.filter { rank($0) < rank(best) }.map {
        Supersession(document: $0, replacements: [best], rule: .repeatedCommand)
      }
    }.sorted { $0.document < $1.document }
  }

  /// Transcripts in which one host runs the same installer are attempts on one machine. The last counts.
  private static func repeatedAttempts(_ documents: [Document]) -> [Supersession] {
    let attempts = documents.indices.filter { index in
      let part = documents[index].part
      return part.format == .commandLine && !part.isWhole && part.machineHint != nil
        && part.roles.count > 1
        && PathClassifier.isPlainText(documents[index].path)
    }
    let byMachine = Dictionary(grouping: attempts) {
      [documents[$0].directory, documents[$0].part.machineHint?.value]
    }
    return byMachine.values.flatMap { group in
      group.dropLast().map {
        Supersession(document: $0, replacements: Array(group.suffix(1)), rule: .repeatedCommand)
      }
    }.sorted { $0.document < $1.document }
  }

  /// A scanned config of one machine lies beside a complete host list that lacks its address. It is
  /// left over if the list's installer writes that config itself, or if the address is in another
  /// network. Otherwise the list may have missed a node, which is a conflict.
  private static func leftovers(_ documents: [Document]) -> [Supersession] {
    if documents.allSatisfy(\.part.isWhole) { return [] }
    let lists = documents.indices.filter { index in
      let part = documents[index].part
      return part.isWhole && part.nodesStatedAt != nil && !part.nodes.isEmpty
        && part.nodes.allSatisfy { $0.addresses.contains { IPAddress.parse($0.value) != nil } }
    }
    guard !lists.isEmpty, lists.count < documents.count else { return [] }
    let byDirectory = Dictionary(grouping: lists) { documents[$0].directory }
    return documents.indices.compactMap { index in
      let (document, part) = (documents[index], documents[index].part)
      guard document.root != nil, !part.isWhole, !part.isLive, part.explicitMachine == nil,
        part.roles.contains(Component.apiServer.program), let host = part.machineHint?.value,
        IPAddress.parse(host) != nil, let beside = byDirectory[document.directory]
      else { return nil }
      let mayBelong = beside.contains { other in
        let list = documents[other].part
        let isNear = list.nodes.flatMap(\.addresses).contains {
          HostName.areInSameSubnet($0.value, host)
        }
        let isListed = ([host] + document.ownAddresses.map(\.value)).contains(
          where: HostTable(list.nodes.flatMap(\.hosts)).contains)
        return documents[other].file == document.file || isListed
          || list.format != part.format && isNear
      }
      return mayBelong ? nil : Supersession(document: index, replacements: beside, rule: .leftover)
    }
  }

  /// Returns a key that is equal for documents with the same flags for the same machine.
  private static func commandKey(_ document: Document) -> [String] {
    let flags = document.part.flagSets.flatMap { set in
      set.flags.map { "\(set.component.program) \($0.name)=\($0.text ?? "")" }
    }
    // `m1.sh` and `m2.service` in one directory are two machines.
    let number = PathName.stem(document.path).filter(\.isNumber)
    let machine = MachineDirectories.machineDirectory(of: document).path
    return [machine, number, document.machine ?? ""] + flags.sorted()
  }

  /// Supersedes each weak document by the related documents that are better.
  private static func supersede(
    in documents: [Document], _ rule: AssemblyRule, weak isWeak: (Document) -> Bool,
    by isBetter: (Document) -> Bool
  ) -> [Supersession] {
    let weak = documents.indices.filter { isWeak(documents[$0]) }
    guard !weak.isEmpty else { return [] }
    let better = documents.indices.filter { !isWeak(documents[$0]) && isBetter(documents[$0]) }
    let neighborhood = Neighborhood(better.map { documents[$0] })
    return weak.compactMap { index in
      let related = neighborhood.relatedIndices(
        to: [documents[index]], in: documents[index].directory)
      let replacements = related.map { better[$0] }.filter {
        !documents[$0].isOtherTerraformRoot(than: documents[index])
      }
      guard !replacements.isEmpty else { return nil }
      return Supersession(document: index, replacements: replacements, rule: rule)
    }
  }
}

extension Document {
  /// Returns whether both are Terraform config in different directories. Each root creates machines of its own,
  /// so one says nothing about the other's. A saved plan or state can lie anywhere.
  fileprivate func isOtherTerraformRoot(than other: Document) -> Bool {
    isTerraformConfig && other.isTerraformConfig && directory != other.directory
  }

  private var isTerraformConfig: Bool {
    part.format == .terraform
      && [".tf", ".tofu", ".tfvars", ".tf.json", ".tfvars.json"].contains(where: path.hasSuffix)
  }
}
