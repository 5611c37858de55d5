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
    guard let place = result.parts.first?.anchor else { return result }
    result.parts[0].stated.marks += backupCopies(of: input).map {
      TextMark(kind: .manifestCopy, span: place, text: $0, isInUnitOrManifest: true)
    }
    if input.contains("kube-proxy:") {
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
  private static let containerKeywords = Keywords(
    "the kubelet", " and ignores it", usual: "command args")
  private static let podKeywords = Keywords(
    "the kubelet", " and ignores it", usual: "containers initContainers ephemeralContainers")

  /// Returns one fragment for the pod's node, an empty array for a component's pod that is broken or
  /// skipped, or `nil` for an unrelated document.
  static func read(_ pod: DataNode, _ facts: FactReader) -> [ClusterFragment]? {
    // Some tools omit `apiVersion` and `kind`.
    let isPod = isAbsentOrEqual(pod["apiVersion"], "v1") && isAbsentOrEqual(pod["kind"], "Pod")
    guard isPod else { return nil }
    // A component that runs as an ordinary workload belongs to another, hosted cluster.
    if HostedControlPlane.isWorkload(pod) { return nil }

    let containers = readContainers(of: pod, facts: facts)
    guard var fragment = containers.fragment else {
      if let proxy = etcdProxy(in: pod) { return [proxy] }
      let isBrokenComponent = !containers.problems.isEmpty
      facts.add(containers.problems)
      return isBrokenComponent ? [] : nil
    }

    facts.add(podKeywords.problems(inKeysOf: pod["spec"]))
    if isAdditionalScheduler(pod, fragment: fragment) {
      return facts.skipDocument("this is an additional scheduler, not the default one")
    }

    identifyNode(of: pod, in: &fragment, facts: facts)
    // Record that the components were seen running, which proves that they start with these flags.
    if isReady(pod) { fragment.flagSets = fragment.flagSets.map(\.running) }
    return [fragment]
  }

  private static func etcdProxy(in pod: DataNode) -> ClusterFragment? {
    pod["spec"]?["containers"]?.children.firstResult { container in
      let items = ["command", "args"].flatMap { container[$0]?.children ?? [] }.filter {
        $0.kind == .scalar
      }
      return ClusterFragment(
        etcdProxyCommand: items.map { Word($0.mappedText, span: $0.span) }, format: .staticPod)
    }
  }

  /// Records a running pod's node: `nodeName` is definitive, and an address is only a hint. A manifest
  /// has neither field, and keeps the hint from its flags.
  private static func identifyNode(
    of pod: DataNode, in fragment: inout ClusterFragment, facts: FactReader
  ) {
    fragment.machineHint = facts.fact(pod["status"]?["hostIP"], "hostIP") ?? fragment.machineHint
    fragment.explicitMachine = facts.fact(pod["spec"]?["nodeName"], "nodeName")
  }

  /// Returns one fragment for all containers that run a component, and the problems of the containers
  /// that are named after a component but have no readable command.
  private static func readContainers(
    of pod: DataNode, facts: FactReader
  ) -> (fragment: ClusterFragment?, problems: [InputProblem]) {
    var fragment: ClusterFragment?
    var problems: [InputProblem] = []

    let containers = pod["spec"].flatMap { podKeywords.value(of: "containers", in: $0) }
    for container in containers?.children ?? [] {
      // Use a separate reader so that problems in unrelated containers are not reported.
      let containerFacts = FactReader(facts.input, isRunnable: true)
      let reader = ContainerReader(container: container, facts: containerFacts)
      guard var flags = reader.read() else {
        let hasComponentName = Component(rawValue: container["name"]?.text ?? "") != nil
        if hasComponentName {
          problems += containerFacts.problems + containerKeywords.problems(inKeysOf: container)
        }
        continue
      }

      trimIfTruncated(&flags, of: container, facts: facts)
      // Combine the flags with the environment, and skip an additional scheduler.
      let layers = CommandLayers(
        flags, environment: reader.environment(besides: flags), facts: containerFacts)
      guard layers.isPrimaryComponent else { continue }

      var updated =
        fragment ?? ClusterFragment(format: .staticPod, anchor: flags.anchor, isWhole: false)
      ComponentFacts.add(layers, to: &updated)
      addHostPaths(of: container, in: pod, flags: flags, to: &updated)
      containerFacts.moveMarksAndMissingFacts(to: &updated)
      facts.add(containerFacts.problems)
      fragment = updated
    }
    return (fragment, problems)
  }

  /// Reports a file that ends inside the command, and keeps only the flags that are still reliable.
  /// Generated manifests sort their keys, so such a file also lacks `image` and `name`.
  private static func trimIfTruncated(
    _ set: inout FlagSet, of container: DataNode, facts: FactReader
  ) {
    guard container["name"] == nil, container["image"] == nil else { return }
    guard let lastFlagSpan = set.flags.last?.entrySpan else { return }

    let isAtEndOfFile = Int(lastFlagSpan.end) == facts.input.file.bytes.count
    guard isAtEndOfFile, let reliable = TruncatedCommand.reliableFlags(of: set) else { return }

    set = reliable
    facts.report("the file appears to be truncated here", lastFlagSpan)
  }

  /// Records where etcd's data directory and the container's mounts are on the host.
  private static func addHostPaths(
    of container: DataNode, in pod: DataNode, flags: FlagSet, to fragment: inout ClusterFragment
  ) {
    if flags.component == .etcd, let directory = flags.flag("data-dir")?.text,
      let path = hostPath(of: directory, in: container, pod: pod)
    {
      fragment.stated.ownSetup.dataDirectory = path
    }

    for mount in container["volumeMounts"]?.children ?? [] {
      guard let path = mount.known("mountPath")?.value else { continue }
      fragment.stated.ownSetup.hostPaths[path] = hostPath(of: path, in: container, pod: pod)
    }
  }

  /// Whether the pod runs only kube-scheduler, under a name such as `my-scheduler`.
  private static func isAdditionalScheduler(_ pod: DataNode, fragment: ClusterFragment) -> Bool {
    let name = pod["metadata"]?["name"]?.text ?? ""
    let program = Component.scheduler.program
    return fragment.roles == [program] && name.hasSuffix("-scheduler")
      && !name.hasSubstring(program)
  }

  private static func isReady(_ pod: DataNode) -> Bool {
    let conditions = pod["status"]?["conditions"]?.children ?? []
    return conditions.contains { $0["type"]?.text == "Ready" && $0["status"]?.text == "True" }
  }

  /// Translates a path in a container to the host: with /mnt/etcd mounted at /data, /data/member is
  /// /mnt/etcd/member. Returns `nil` if the path is not on a `hostPath` volume.
  private static func hostPath(of path: String, in container: DataNode, pod: DataNode) -> String? {
    func mountSegments(_ mount: DataNode) -> [String] {
      (mount["mountPath"]?.text ?? "").words(separatedBy: "/")
    }

    let segments = path.words(separatedBy: "/")
    let enclosingMounts = container["volumeMounts"]?.children.filter {
      segments.starts(with: mountSegments($0))
    }
    let innermostMount = enclosingMounts?.max { mountSegments($0).count < mountSegments($1).count }
    guard let mount = innermostMount else { return nil }

    let volume = pod["spec"]?["volumes"]?.children.first { $0["name"]?.text == mount["name"]?.text }
    guard let volumePath = volume?["hostPath"]?.known("path")?.value else { return nil }

    let mountSource = [volumePath, mount["subPath"]?.text].compactMap(\.self)
    let segmentsBelowMount = segments.dropFirst(mountSegments(mount).count)
    return (mountSource + segmentsBelowMount).joined(separator: "/")
  }

  /// Whether a field is absent or equal to `text`.
  private static func isAbsentOrEqual(_ node: DataNode?, _ text: String) -> Bool {
    node.map { $0.isNull || $0.textEquals(text) } ?? true
  }
}
