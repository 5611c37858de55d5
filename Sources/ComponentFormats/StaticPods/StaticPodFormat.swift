internal import ClusterModel
package import FormatSupport
internal import Syntax

/// The Pod manifests of control-plane components: static pods and `kubectl get pods` output. Each
/// pod yields a node-scoped fragment.
package enum StaticPodFormat: Format {
  package static let signature: Signature = .all("container", .components, .key("kind", "spec"))

  package static func detect(_ input: FormatInput) -> Detection {
    let isPod = input.outline.has(kind: "Pod", of: "v1")
    let isList = ["List", "PodList"].contains { input.outline.has(kind: $0, of: "v1") }
    let mayContainPods =
      isPod || isList || input.outline.contains(where: isObjectWithoutKind)
    guard mayContainPods else { return .none }
    let isCertain =
      (isPod || isList) && Component.allCases.contains { input.hasListItem($0.program) }
    return isCertain && !input.looksLikeScript ? .certain : .possible
  }

  /// Whether the document is an object that a tool saved without its `kind`.
  private static func isObjectWithoutKind(_ document: FileOutline.Document) -> Bool {
    document.kind.isEmpty && document.has("spec") && document.has("metadata")
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    var result = ReadResult(
      input, detect: detect(input), isRunnable: true, splitsLists: true,
      documents: StaticPodReader.read)
    if !result.parts.isEmpty {
      let place = result.parts[0].anchor
      result.parts[0].stated.marks += backupCopies(of: input).map {
        TextMark(kind: .manifestCopy, span: place, text: $0, isInUnitOrManifest: true)
      }
    }
    if !result.parts.isEmpty, input.contains("kube-proxy:") {
      let objects = input.documents.documents.flatMap { $0.root.objects }
      result.parts[0].stated.versions += objects.compactMap(proxyVersion)
    }
    return result
  }

  /// Returns the names of backup copies next to a manifest. The kubelet runs them too, regardless
  /// of their extension (pkg/kubelet/config/file.go, extractFromDir).
  private static func backupCopies(of input: FormatInput) -> [String] {
    guard let directory = PathName.directory(of: input.file.path), directory.hasSuffix("manifests")
    else {
      return []
    }
    let name = input.file.name
    return input.companionNames(inDirectory: directory).files.filter { other in
      guard other != name, !other.hasPrefix("."), other.utf8.count > name.utf8.count,
        other.hasSubstring(PathName.stem(name)), let file = input.companion("\(directory)/\(other)")
      else { return false }
      return input.with(file).outline.has(kind: "Pod", of: "v1")
    }
  }

  /// Returns the kube-proxy version from a Pod or a pod template.
  private static func proxyVersion(_ object: DataNode) -> RunningVersion? {
    let spec = object["spec"]?["template"]?["spec"] ?? object["spec"]
    return (spec?["containers"]?.children ?? []).firstResult { container in
      ContainerReader.version(in: container.located("image"), of: "kube-proxy")
    }.map { RunningVersion(.kubeProxy, of: "", $0) }
  }

}

/// Reads pods that run control-plane components.
enum StaticPodReader {
  private static let keys = Keywords("the kubelet", " and ignores it", usual: "command args")
  private static let podKeywords = Keywords(
    "the kubelet", " and ignores it", usual: "containers initContainers ephemeralContainers")

  /// Returns the fragment for the pod's node, or `nil` if the pod runs no component. `kind` and
  /// `apiVersion` are optional because some tools omit them.
  static func read(_ pod: DataNode, _ facts: FactReader) -> [ClusterFragment]? {
    guard isAbsentOrEqual(pod["apiVersion"], "v1"), isAbsentOrEqual(pod["kind"], "Pod"),
      !HostedControlPlane.isWorkload(pod)
    else {
      return nil
    }
    var part: ClusterFragment?
    var faults: [InputProblem] = []
    let containers = pod["spec"].flatMap { podKeywords.value(of: "containers", in: $0) }
    for container in containers?.children ?? [] {
      // Use a separate reader so that problems in unrelated containers are not reported.
      let own = FactReader(facts.input, isRunnable: true)
      let reader = ContainerReader(container: container, facts: own)
      guard var set = reader.read() else {
        if Component(rawValue: container["name"]?.text ?? "") != nil {
          faults += own.problems + keys.problems(inKeysOf: container)
        }
        continue
      }
      // A file that ends inside the command, before `name` and `image`, is truncated.
      if container["name"] == nil, container["image"] == nil,
        let last = set.flags.last?.entrySpan, Int(last.end) == facts.input.file.bytes.count,
        let rest = TruncatedCommand.reliableFlags(of: set)
      {
        set = rest
        facts.report("the file appears to be truncated here", last)
      }
      let layers = CommandLayers(set, environment: reader.environment(besides: set), facts: own)
      guard layers.isPrimaryComponent else { continue }
      var current = part ?? ClusterFragment(format: .staticPod, anchor: set.anchor, isWhole: false)
      ComponentFacts.add(layers, to: &current)
      if set.component == .etcd, let directory = set.flag("data-dir")?.text,
        let path = hostPath(of: directory, in: container, pod: pod)
      {
        current.stated.ownSetup.dataDirectory = path
      }
      for mount in container["volumeMounts"]?.children ?? [] {
        guard let path = mount.known("mountPath")?.value else { continue }
        current.stated.ownSetup.hostPaths[path] = hostPath(of: path, in: container, pod: pod)
      }
      own.moveMarksAndMissingFacts(to: &current)
      facts.add(own.problems)
      part = current
    }
    if part != nil { facts.add(podKeywords.problems(inKeysOf: pod["spec"])) }
    guard var part else {
      facts.add(faults)
      return faults.isEmpty ? nil : []
    }
    let name = pod["metadata"]?["name"]?.text ?? ""
    if part.roles == [Component.scheduler.program], name.hasSuffix("-scheduler"),
      !name.hasSubstring(Component.scheduler.program)
    {
      return facts.skipDocument("this is an additional scheduler, not the default one")
    }
    // Only a running pod names its node. For a manifest, the node is inferred from the flags.
    part.machineHint = facts.fact(pod["status"]?["hostIP"], "hostIP") ?? part.machineHint
    part.explicitMachine = facts.fact(pod["spec"]?["nodeName"], "nodeName")
    let isReady = pod["status"]?["conditions"]?.children.contains {
      $0["type"]?.text == "Ready" && $0["status"]?.text == "True"
    }
    if isReady == true { part.flagSets = part.flagSets.map(\.running) }
    return [part]
  }

  /// Returns the path on the host that the innermost mount gives a path in a container.
  private static func hostPath(of path: String, in container: DataNode, pod: DataNode) -> String? {
    let components = path.words(separatedBy: "/")
    func directory(_ mount: DataNode) -> [String] {
      (mount["mountPath"]?.text ?? "").words(separatedBy: "/")
    }
    let mount = container["volumeMounts"]?.children.filter {
      components.starts(with: directory($0))
    }
    .max { directory($0).count < directory($1).count }
    guard let mount,
      let volume = pod["spec"]?["volumes"]?.children.first(where: {
        $0["name"]?.text == mount["name"]?.text
      }),
      let root = volume["hostPath"]?.known("path")?.value
    else { return nil }
    let rest =
      [mount["subPath"]?.text].compactMap(\.self) + components.dropFirst(directory(mount).count)
    return ([root] + rest).joined(separator: "/")
  }

  /// Whether a field is absent or equal to `text`.
  private static func isAbsentOrEqual(_ node: DataNode?, _ text: String) -> Bool {
    node.map { $0.isNull || $0.textEquals(text) } ?? true
  }
}
