internal import ClusterModel
package import FormatSupport
internal import Syntax

/// The Clusterfile format of sealos and sealer.
package enum SealosFormat: Format {
  /// The API groups of sealos and sealer, including sealer's former names.
  static let groups = [
    "apps.sealos.io/", "sealer.io/", "sealer.cloud/", "sealer.aliyun.com/", "zlink.aliyun.com/",
  ]

  package static let signature: Signature = .words(groups)

  package static func detect(_ input: FormatInput) -> Detection {
    guard input.outline.has(anyGroup: groups) else { return .none }
    return input.looksLikeScript ? .possible : .certain
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    var result = ReadResult(input, detect: detect(input), documents: SealosReader.read)
    // The file may also contain kubeadm settings, in kubeadm or sealer documents.
    if result.parts.count == 1 {
      let facts = FactReader(input, isRunnable: false)
      for root in input.documents.documents.map(\.root) {
        let renamed = SealosReader.renamed(root, in: input.file)
        SealosReader.addSettings(
          of: renamed ?? root, to: &result.parts[0], facts: facts, usesGoFieldNames: renamed != nil)
        guard renamed != nil else { continue }
        result.parts[0].flagSets = result.parts[0].flagSets.map(\.readOnlyCopy)
      }
      facts.moveMarksAndMissingFacts(to: &result.parts[0])
      result.problems += facts.problems
    }
    return result
  }
}

/// Reads one sealos or sealer `Cluster`. Both use kubeadm, so etcd is stacked and each API server
/// uses its local member.
struct SealosReader {
  private var part: ClusterFragment
  private var facts: FactReader

  static func read(_ root: DataNode, _ facts: FactReader) -> [ClusterFragment]? {
    guard root.kind == .mapping, let version = root["apiVersion"],
      SealosFormat.groups.contains(where: { version.text.hasPrefix($0) }),
      let kind = root["kind"], kind.kind == .scalar
    else { return nil }
    guard kind.text == "Cluster" else {
      return facts.skipDocument("\(kind.text.prefix(60)) does not define hosts")
    }
    var reader = SealosReader(
      part: ClusterFragment(format: .sealos, anchor: kind.valueSpan, isWhole: true), facts: facts)
    reader.part.name = root["metadata"]?.located("name")
    reader.read(root["spec"])
    return [reader.part]
  }

  private mutating func read(_ node: DataNode?) {
    guard let spec = facts.mapping(node, "spec") else { return }
    part.setStacked(at: part.anchor)
    if spec["hosts"] != nil {
      readHosts(spec)
    } else {
      readGroups(spec)
    }
    // Workers reach the API servers through a node-local IPVS virtual server (lvscare).
    part.balancers.append(LoadBalancerFact(.nodeLocal, "lvscare", at: part.anchor))
  }

  /// Reads `hosts`, whose entries have roles and either addresses or a count.
  private mutating func readHosts(_ spec: DataNode) {
    guard let items = facts.items(spec["hosts"], "spec.hosts"), let field = spec.entry("hosts")
    else { return }
    var list = HostList(field: "spec.hosts")
    var isKnown = true
    for (index, item) in items.enumerated() {
      let name = "spec.hosts[\(index)]"
      guard let group = facts.mapping(item, name) else { continue }
      let roles = (group["roles"] ?? group["role"]).map { $0.texts.map(\.value) } ?? []
      var runsControlPlane = roles.contains { $0.hasPrefix("master") }
      if !runsControlPlane, let typo = roles.first(where: { Spelling.isWithin(2, $0, "master") }) {
        facts.report(
          "sealos does not recognize the role `\(typo)`; did you mean `master`?", group.span)
        runsControlPlane = true
      }
      isKnown = add(group, "ips", name, runsControlPlane: runsControlPlane, to: &list) && isKnown
    }
    finish(list, isKnown ? field.key.span : nil)
  }

  /// Reads `masters` and `nodes`, which have either `ipList` or `count`.
  private mutating func readGroups(_ spec: DataNode) {
    var list = HostList(field: "spec.masters and spec.nodes")
    var isKnown = true
    for (key, runsControlPlane) in [("masters", true), ("nodes", false)] {
      guard let group = facts.mapping(spec[key], "spec.\(key)") else { continue }
      isKnown =
        add(group, "ipList", "spec.\(key)", runsControlPlane: runsControlPlane, to: &list)
        && isKnown
    }
    finish(list, isKnown ? spec.entry("masters")?.key.span : nil)
  }

  private mutating func finish(_ list: HostList, _ place: Span?) {
    guard list.entries.contains(where: \.isControlPlane) else {
      facts.addMissingFact(.nodeCount, "no control-plane hosts are listed", part.anchor)
      return
    }
    list.addNodes(to: &part, facts: facts, statedAt: place)
  }

  /// Adds the machines of one group, and returns whether all of them are known.
  private mutating func add(
    _ group: DataNode, _ key: String, _ name: String, runsControlPlane: Bool,
    to list: inout HostList
  ) -> Bool {
    guard let field = group.entry(key), !field.value.isNull, field.value.count > 0 else {
      return addCount(group, name, runsControlPlane: runsControlPlane, to: &list)
    }
    var isKnown = true
    for (index, item) in (facts.items(field.value, "\(name).\(key)") ?? []).enumerated() {
      guard let text = facts.fact(item, "\(name).\(key)[\(index)]") else {
        isKnown = false
        continue
      }
      var entry = HostEntry(place: text.span)
      // Drop the port, which is for SSH.
      let host = HostPort.parse(text.value)?.host ?? text.value
      entry.add(address: Located(host, text.span))
      entry.isControlPlane = runsControlPlane
      entry.isWorker = !runsControlPlane
      list.append(entry)
    }
    return isKnown
  }

  /// Adds `count` machines. sealer writes the count as a string.
  private mutating func addCount(
    _ group: DataNode, _ name: String, runsControlPlane: Bool, to list: inout HostList
  ) -> Bool {
    guard let text = facts.fact(group["count"], "\(name).count") else { return !runsControlPlane }
    guard let count = Int(text.value), (0...1000).contains(count) else {
      facts.report("\(name).count must be an integer no greater than 1000", text.span)
      return false
    }
    return list.add(Located(count, text.span), named: runsControlPlane ? "master" : "node") {
      entry in
      entry.isControlPlane = runsControlPlane
      entry.isWorker = !runsControlPlane
    }
  }

  /// Converts the Go field names in `sealos gen` output to kubeadm's keys, since sealos accepts
  /// both (encoding/json). Returns `nil` for any other document.
  static func renamed(_ root: DataNode, in file: SourceFile) -> DataNode? {
    let usesGoFieldNames = root.kind == .mapping && root["ControlPlaneEndpoint"] != nil
    guard usesGoFieldNames, root["apiVersion"]?.text.hasPrefix(KubeadmKind.group) == true else {
      return nil
    }
    let source = MappedText(file, root.span.range)
    var text = MappedText(anchor: root.span)
    for line in source.bytes.lines() {
      let start =
        source.bytes[line].firstIndex { $0 != 0x20 && $0 != UInt8(ascii: "-") } ?? line.upperBound
      let capitals = source.bytes[start..<line.upperBound].prefix(while: \.isUppercase)
      // `APIServer` becomes `apiServer`, and `DNS` becomes `dns`.
      let continues =
        capitals.endIndex < line.upperBound && source.bytes[capitals.endIndex].isLetter
      let end = capitals.endIndex - (continues && capitals.count > 1 ? 1 : 0)
      for place in line {
        let byte = source.bytes[place]
        text.append((start..<end).contains(place) ? byte | 0x20 : byte, source.places[place])
      }
      text.append(0x0A, root.span)
    }
    return YAMLParser.parse(text, in: file).documents.first?.root
  }

  /// Applies a sealer `KubeadmConfig` or a kubeadm ClusterConfiguration over the tool's defaults.
  static func addSettings(
    of root: DataNode, to part: inout ClusterFragment, facts: FactReader, usesGoFieldNames: Bool
  ) {
    guard root.kind == .mapping, let version = root["apiVersion"]?.text, let kind = root["kind"]
    else { return }
    var spec = root
    if version.hasPrefix(KubeadmKind.group), kind.text == "ClusterConfiguration" {
      KubeadmClusterReader.applyPatch(
        root, over: &part, facts: facts, usesGoFieldNames: usesGoFieldNames)
    } else if kind.text == "KubeadmConfig", let settings = root["spec"], settings.kind == .mapping,
      SealosFormat.groups.contains(where: version.hasPrefix)
    {
      spec = settings
    } else {
      return
    }
    part.endpoint = part.endpoint ?? spec.known("controlPlaneEndpoint")
    part.kubernetesVersion = part.kubernetesVersion ?? spec.known("kubernetesVersion")
  }
}
