internal import ClusterModel
internal import Syntax

/// A cluster that is described in the user's own words, in YAML or JSON that no other format claims.
package enum DescriptionFormat: Format {
  /// A scan reads only a few files as descriptions, and mentions those that resemble a spec.
  package static let signature: Signature = .any(
    "haplan", .test(hasConventionalName),
    .all(.key("etcd"), .any("stacked", .key("controlPlane", "masters"))))

  package static func detect(_ input: FormatInput) -> Detection {
    input.isPage || input.looksLikeScript || input.file.name.hasSubstring(".tfvars")
      ? .none : .possible
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    var result = ReadResult()
    let header = input.outline.documents.map(\.apiVersion).first { !$0.isEmpty } ?? ""
    let isOurs = header.inLowercase.hasSubstring("haplan")
    // An object with an API group belongs to another tool.
    let isData = ["yaml", "yml", "json"].contains(input.ending) && !header.hasSubstring("/")
    guard input.isNamed || isOurs || isData, !HaplanFormat.hasSpec(input) else { return result }
    let isWanted = input.isNamed || isOurs || hasConventionalName(input)
    guard input.documents.problems.isEmpty else {
      if !input.isNamed, isOurs || isWanted && input.contains("etcd") {
        result.nearMiss = input.documents.problems.first?.message
      }
      return result
    }
    let found = descriptions(in: input)
    guard isWanted else {
      if found.contains(where: { $0.unread.count <= $0.readCount || $0.isPlainSpec }) {
        result.nearMiss =
          "it looks like a cluster spec without `apiVersion: \(ClusterSchema.apiVersion)`; "
          + "add the header, or pass the file by name"
      }
      return result
    }
    if found.isEmpty, isOurs, !input.isNamed {
      result.nearMiss = "its apiVersion is not \(ClusterSchema.apiVersion)"
    }
    for description in found {
      let (cluster, facts) = (DescribedCluster(description), FactReader(input, isRunnable: false))
      let part = cluster.fragment(facts)
      result.isRecognized = true
      result.problems += cluster.problems + facts.problems + FlagListLimit.problems(in: [part])
      // A contradiction leaves the cluster in doubt, so that any summary could be wrong.
      if cluster.problems.isEmpty { result.parts.append(part) }
    }
    return result
  }

  /// Returns whether a `cluster.yaml` only resembles the format that claimed it, so that reading it
  /// as a description keeps more of what it says.
  static func isBetter(_ described: ReadResult, than other: ReadResult) -> Bool {
    guard described.isValid, let own = described.parts.first, own.nodesStatedAt != nil else {
      return false
    }
    guard other.problems.isEmpty else {
      return other.parts.allSatisfy { $0.format == .ansibleInventory }
    }
    guard let part = other.parts.first(where: { $0.nodesStatedAt != nil && !$0.nodes.isEmpty })
    else {
      return true
    }
    // These formats are recognized by little more than a list of hosts with roles.
    guard part.format.has(.listsHosts) || part.format == .rke,
      part.stated.installer == nil
    else { return false }
    let read = Set(other.parts.flatMap(\.flagSets).flatMap(\.flags).map(\.valueSpan))
    return own.flagSets.flatMap(\.flags).contains { !read.contains($0.valueSpan) }
      || own.topology?.value == .external && own.members.count != part.members.count
  }

  static func hasConventionalName(_ input: FormatInput) -> Bool {
    let name = input.file.name
    return name.hasPrefix("cluster.")
      && ["cluster.yaml", "cluster.yml", "cluster.json"].contains(name)
  }

  // MARK: Finding the clusters

  /// The most mappings of one document that are tried as the root of a description.
  private static let maxCandidates = 100

  /// Returns the descriptions of Kubernetes control planes in a file.
  static func descriptions(in input: FormatInput) -> [Description] {
    lazy var namesOtherProduct = Self.namesOtherProduct(input.file)
    func isRecognized(_ description: Description, header: String) -> Bool {
      description.isControlPlane(in: input, header: header, namesOtherProduct: namesOtherProduct)
    }
    let roots = input.documents.documents.map(\.root).flatMap { root in
      root.kind == .mapping
        ? [root] : root.children.prefix(maxCandidates).filter { $0.kind == .mapping }
    }
    return roots.flatMap { root in
      let header = root["apiVersion"]?.text ?? ""
      let whole = description(of: root, input)
      if isRecognized(whole, header: header),
        whole.lists.contains(where: { $0.role == .nodes }) || whole.isPlainSpec
      {
        return [whole]
      }
      // The cluster may be under its own name, or be one of several.
      let candidates = root.entries.flatMap { entry -> [(key: DataNode?, value: DataNode)] in
        guard entry.key.text.inLowercase == "clusters" else { return [(entry.key, entry.value)] }
        return entry.value.children.map { (nil, $0) } + entry.value.entries.map { ($0, $1) }
      }.filter { $0.value.kind == .mapping && !($0.key?.text.hasPrefix("x-") ?? false) }
      let nested = candidates.prefix(maxCandidates).filter {
        $0.key.flatMap { KeyTerms($0.text) } == nil
      }
      .compactMap { key, value -> Description? in
        var own = description(of: value, input)
        own.names += [key?.located].compactMap(\.self)
        return own.lists.contains { $0.role == .nodes && !$0.isGuess } || own.isPlainSpec
          ? own : nil
      }
      if nested.count == 1, root.entries.contains(where: { $0.value == nested[0].root }),
        !nested[0].isPlainSpec
      {
        let joined = description(of: root, entering: nested[0].root, input)
        return isRecognized(joined, header: header) ? [joined] : []
      }
      return (nested.isEmpty ? [whole] : nested).filter { isRecognized($0, header: header) }
    }
  }

  /// Reads one mapping. Its valid sections of a spec are left to the spec's reader.
  private static func description(
    of root: DataNode, entering wrapper: DataNode? = nil, _ input: FormatInput
  ) -> Description {
    let body = root["spec"].flatMap { $0.kind == .mapping ? $0 : nil } ?? root
    var sections: [String: DataNode] = [:]
    if case .object(let spec) = ClusterSchema.spec {
      for key in spec.keys {
        guard let value = body[key.name],
          ShapeCheck.problems(of: value, shape: key.shape, name: "").isEmpty
        else { continue }
        sections[key.name] = value
      }
    }
    func read(leaving sections: [String: DataNode]) -> Description {
      var description = DescriptionReader.read(
        root, body: body, entering: wrapper, skipping: Array(sections.values),
        FactReader(input, isRunnable: false))
      description.specSections = sections
      return description
    }
    if sections["controlPlane"] != nil, sections["etcd"] != nil {
      var rest = read(leaving: sections)
      rest.isPlainSpec = rest.readCount == rest.names.count
      if rest.isPlainSpec { return rest }
    }
    // A count of load balancers may go with a VIP or zones under other keys, and a plain list of
    // failure domains may be their names.
    let isListed = sections["loadBalancers"]?.children.contains { $0.kind == .mapping } == true
    let own =
      ClusterSpecReader.topologyKeys + ["datastore", "failureDomains"]
      + (isListed ? [] : ["loadBalancers"])
    return read(
      leaving: sections.filter { key, value in
        !own.contains(key) || key == "datastore" && !value.text.hasSubstring("etcd")
          || key == "failureDomains"
            && value.texts.allSatisfy { KeyTerms($0.value)?.level != nil || $0.value == "region" }
      })
  }

  /// Products whose config has masters or etcd too.
  private static let otherProducts = """
    redis valkey spark hadoop hdfs hbase flink mesos kafka zookeeper patroni postgres stolon mysql \
    mariadb vitess tidb mongo elasticsearch opensearch milvus apisix seaweedfs jenkins saltstack \
    consul nomad istio linkerd kuma keystone yugabyte
    """.split(separator: " ").map(String.init)

  private static func namesOtherProduct(_ file: SourceFile) -> Bool {
    let text = String(decoding: file.bytes, as: UTF8.self).inLowercase
    return otherProducts.contains(where: text.hasSubstring)
  }
}

extension Description {
  /// Returns whether the statements are recognizably about a Kubernetes control plane.
  fileprivate func isControlPlane(
    in input: FormatInput, header: String, namesOtherProduct: @autoclosure () -> Bool
  ) -> Bool {
    if isPlainSpec { return true }
    let hasNodes = lists.contains { $0.role == .nodes && !$0.isGuess }
    let hasEtcd =
      lists.contains { $0.role == .members } || !topologies.isEmpty || !endpointLists.isEmpty
    if header.inLowercase.hasSubstring("haplan") { return !lists.isEmpty || hasEtcd }
    // Nothing else calls etcd stacked, or has this flag.
    let setsEndpoints = settings.contains { $0.flag.name == "etcd-servers" }
    let isStacked =
      !topologies.isEmpty && input.contains("stacked") && (hasNodes || input.contains("etcd"))
    if isStacked || setsEndpoints && (hasNodes || hasEtcd) { return true }
    // The values of a Helm chart, or another tool's object, are mostly about other things.
    guard unread.count <= 8 + 2 * readCount else { return false }
    let saysControlPlane = input.contains(oneOf: "lane", "LANE") && hasNodes
    // Other systems have a lease too, but no renew deadline.
    let isUnderstood = !unread.contains { $0.kind == .unreadKey(nearest: nil) }
    let hasLeases = settings.contains { setting in
      setting.component?.electsLeader
        ?? (isUnderstood || setting.flag.name == LeaderElection.Timing.renewDeadline.flag)
    }
    let isKubernetes = namesKubernetes || hasLeases || saysControlPlane
    if hasNodes, hasEtcd { return isKubernetes || !namesOtherProduct() }
    guard !namesOtherProduct(), !header.hasSubstring("/") else { return false }
    return hasNodes
      ? namesKubernetes || hasLeases || saysControlPlane && unread.count <= readCount
      : hasEtcd && (hasLeases || namesKubernetes && !lists.isEmpty)
  }
}
