internal import ClusterModel
internal import Syntax

/// Pod manifests of control-plane components: static pods, and pods as the API server dumps them,
/// alone or in lists. Each component that a pod runs is a part of one machine.
package enum StaticPodFormat: Format {
  package static func claim(_ input: FormatInput) -> Claim {
    let isPod = input.outline.has(kind: "Pod", of: "v1")
    let isList = ["List", "PodList"].contains { input.outline.has(kind: $0, of: "v1") }
    let isTold =
      isPod || isList || input.outline.contains(where: isBare)
    guard isTold, input.contains("container"), ComponentNames.appear(in: input.file.bytes)
    else { return .none }
    let isCertain =
      (isPod || isList) && Component.allCases.contains { input.hasListItem($0.program) }
    return isCertain && !input.looksLikeScript ? .certain : .possible
  }

  /// An object that a tool kept without its kind.
  private static func isBare(_ document: FileOutline.Document) -> Bool {
    document.kind.isEmpty && document.has("spec") && document.has("metadata")
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    var result = ReadResult(
      input, claim: claim(input), isRunnable: true, splitsLists: true,
      documents: StaticPodReader.read)
    if !result.parts.isEmpty {
      let place = result.parts[0].anchor
      result.parts[0].stated.marks += copies(of: input).map {
        TextMark(kind: .manifestCopy, span: place, text: $0, isInRunnable: true)
      }
    }
    if !result.parts.isEmpty, input.contains("kube-proxy:") {
      let objects = input.documents.documents.flatMap { $0.root.objects }
      result.parts[0].stated.versions += objects.compactMap(proxyVersion)
    }
    return result
  }

  /// Pods beside a manifest that are called after it: the kubelet runs what stands in its folder, whatever
  /// the ending (kubernetes pkg/kubelet/config/file.go, extractFromDir).
  private static func copies(of input: FormatInput) -> [String] {
    guard let folder = PathName.folder(of: input.file.path), folder.hasSuffix("manifests") else {
      return []
    }
    let name = input.file.name
    return input.companionNames(inFolder: folder).files.filter { other in
      guard other != name, !other.hasPrefix("."), other.utf8.count > name.utf8.count,
        other.contains(PathName.stem(name)), let file = input.companion("\(folder)/\(other)")
      else { return false }
      return input.with(file).outline.has(kind: "Pod", of: "v1")
    }
  }

  /// That of kube-proxy, which runs on every machine, in its pod or what makes its pods.
  private static func proxyVersion(_ object: DataNode) -> RunningVersion? {
    let spec = object["spec"]?["template"]?["spec"] ?? object["spec"]
    return (spec?["containers"]?.children ?? []).lazy.compactMap { container in
      ContainerReader.version(in: container.located("image"), of: "kube-proxy")
    }.first.map { RunningVersion(.kubeProxy, of: "", $0) }
  }

}

/// Reads pods that run components.
enum StaticPodReader {
  private static let keys = Keywords("the kubelet", " and ignores it", usual: "command args")
  private static let ofPods = Keywords(
    "the kubelet", " and ignores it", usual: "containers initContainers ephemeralContainers")

  /// The part of the machine that a pod stands on; `nil` where it runs no component. Some tools keep
  /// objects without their kind and version.
  static func read(_ pod: DataNode, _ facts: FactReader) -> [ClusterPart]? {
    guard isText(pod["apiVersion"], "v1"), isText(pod["kind"], "Pod") else { return nil }
    var part: ClusterPart?
    var faults: [InputProblem] = []
    let containers = pod["spec"].flatMap { ofPods.value(of: "containers", in: $0) }
    for container in containers?.children ?? [] {
      // What is wrong with other containers is nobody's problem here.
      let own = FactReader(facts.input, isRunnable: true)
      let reader = ContainerReader(container: container, facts: own)
      guard var set = reader.read() else {
        if Component(rawValue: container["name"]?.text ?? "") != nil {
          faults += own.problems + keys.problems(inKeysOf: container)
        }
        continue
      }
      // A file that ends in the middle of a command, before what every container has
      if container["name"] == nil, container["image"] == nil,
        let last = set.flags.last?.entrySpan, Int(last.end) == facts.input.file.bytes.count,
        let rest = RunningCommand.cutOff(set)
      {
        set = rest
        facts.report("the file appears to be truncated here", last)
      }
      let layers = CommandLayers(set, environment: reader.environment(besides: set), facts: own)
      guard layers.isOfCluster else { continue }
      var current = part ?? ClusterPart(format: .staticPod, anchor: set.anchor, isWhole: false)
      ComponentFacts.add(layers, to: &current)
      own.give(to: &current)
      facts.add(own.problems)
      part = current
    }
    if part != nil { facts.add(ofPods.problems(inKeysOf: pod["spec"])) }
    guard var part else {
      facts.add(faults)
      return faults.isEmpty ? nil : []
    }
    let name = pod["metadata"]?["name"]?.text ?? ""
    if part.roles == [Component.scheduler.program], name.hasSuffix("-scheduler"),
      !name.contains(Component.scheduler.program)
    {
      return facts.leaveOut("this is an additional scheduler, not the default one")
    }
    // The machine that a live pod stands on. A manifest does not say: its flags do.
    part.machineHint = facts.fact(pod["status"]?["hostIP"], "hostIP") ?? part.machineHint
    part.machineStated = facts.fact(pod["spec"]?["nodeName"], "nodeName")
    let isReady = pod["status"]?["conditions"]?.children.contains {
      $0["type"]?.text == "Ready" && $0["status"]?.text == "True"
    }
    if isReady == true { part.flagSets = part.flagSets.map(\.running) }
    return [part]
  }

  /// Whether a field says this, or is not there.
  private static func isText(_ node: DataNode?, _ text: String) -> Bool {
    node.map { $0.isNull || $0.textEquals(text) } ?? true
  }
}
