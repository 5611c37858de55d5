internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Reads the Cluster API objects of one file into one fragment per cluster.
struct ClusterAPIReader {
  private let facts: FactReader
  private let objects: ClusterAPIObjects

  /// The same objects, and those of the other files in the directory if a reference needs them.
  private let nearby: ClusterAPIObjects
  /// Whether a kustomization lists the file as a patch, whatever fields its objects have.
  private let isListedPatch: Bool
  private let hasPlainSibling: Bool
  /// The reason why the file is a patch that haplan does not apply, if it is one.
  private let reasonToSkip: String?
  /// The control planes that put each machine in the emptiest failure domain (util/failuredomains, `PickFewest`).
  /// The kind of a managed topology is empty without its ClusterClass, which is usually kubeadm's.
  private static let spreadingKinds = [
    "KubeadmControlPlane", "RKE2ControlPlane", "KThreesControlPlane", "K0sControlPlane", "",
  ]
  /// The most files of a directory that are searched for referenced objects.
  private static let maxNeighbors = 64

  init(_ documents: [DataNode], in input: FormatInput) {
    let own = documents.flatMap(\.objects).compactMap(ClusterAPIObject.init)
    let objects = ClusterAPIObjects(own)
    let isComplete =
      objects.clusters.isEmpty
      ? objects.controlPlanes.isEmpty && objects.classes.isEmpty
      : objects.clusters.allSatisfy { cluster in
        cluster.spec?["infrastructureRef"].map { objects.object(namedBy: $0, in: cluster) != nil }
          ?? true
      }
    let hasTemplates = objects.controlPlanes.allSatisfy { plane in
      plane.machineTemplateReference == nil || objects.machineTemplate(of: plane) != nil
    }
    facts = FactReader(FormatInput(parsing: input.file), isRunnable: false)
    self.objects = objects
    let clusterObjects = objects.clusters + objects.controlPlanes
    let overlay = clusterObjects.isEmpty ? nil : Overlay.containing(input)
    isListedPatch = overlay?.patches.contains(PathName.normalized(input.file.path)) == true
    hasPlainSibling = overlay?.hasPlainSibling(input) == true
    if let overlay, isListedPatch, overlay.isComponent || overlay.unevaluatedPart(input) != nil {
      reasonToSkip = "its overlay is not evaluated"
    } else if overlay?.omits(input.file) == true, clusterObjects.allSatisfy(\.isPatch) {
      reasonToSkip = "the kustomization beside it does not list it"
    } else {
      reasonToSkip = nil
    }
    // A complete file may still have its Machines beside it.
    let label: StaticString =
      isComplete && hasTemplates && !isListedPatch
      ? "cluster.x-k8s.io/control-plane" : "cluster.x-k8s.io"
    nearby = ClusterAPIObjects(
      own + (objects.isEmpty ? [] : Self.objects(beside: input, containing: label)))
  }

  private static func objects(beside input: FormatInput, containing word: StaticString)
    -> [ClusterAPIObject]
  {
    let names = input.companionNames(inDirectory: PathName.directory(of: input.file.path) ?? ".")
      .files
      .filter { $0 != input.file.name && PathName.isYAML($0) }
    guard names.count <= maxNeighbors else { return [] }
    return names.sorted().compactMap { input.peek(input.directory + $0) }
      .filter { $0.bytes.contains(word) }
      .flatMap { YAMLParser.parse($0).documents.flatMap(\.root.objects) }.compactMap(
        ClusterAPIObject.init)
  }

  /// Returns a control plane with the failure domains of a Cluster in another file.
  private func part(ofSeparate plane: ClusterAPIObject) -> ClusterFragment {
    var part = part(ofControlPlane: plane)
    let owners = nearby.clusters.filter {
      nearby.object(namedBy: $0.spec?["controlPlaneRef"], in: $0)?.place == plane.place
    }
    if owners.count == 1 {
      var placed = part
      readInfrastructure(of: owners[0], into: &placed)
      part.nodes = placed.nodes
    }
    noteUnreadPlacement(of: plane, in: owners.first, into: &part)
    return part
  }

  /// The fragments, and the problems found in the objects.
  var result: ReadResult {
    let planes = objects.clusters.map(controlPlane)
    let used = Set(planes.compactMap { $0?.place })
    var result = ReadResult()
    result.isRecognized = !objects.isEmpty
    if let reasonToSkip {
      result.notes = ["ignored this patch, because \(reasonToSkip)"]
      return result
    }
    result.parts =
      zip(objects.clusters, planes).map { part(of: $0, $1) }
      + objects.controlPlanes.filter { !used.contains($0.place) }.map(part(ofSeparate:))
    for index in result.parts.indices { result.parts[index].keepsBase = hasPlainSibling }
    // A patch of the infrastructure object may give the overlay its own endpoint.
    for index in result.parts.indices
    where result.parts[index].isPatch && result.parts[index].endpoint == nil
      && nearby.infrastructures.count == 1
    {
      let object = nearby.infrastructures[0]
      result.parts[index].endpoint = ClusterAPIInfrastructure.endpoint(
        of: object.spec, facts: facts)
      if object.node.span.file != facts.file.id {
        result.parts[index].includedFiles.append(object.node.span.file)
      }
    }
    if result.parts.isEmpty, result.isRecognized {
      result.notes.append("these Cluster API objects do not define a control plane")
    }
    if objects.clusters.isEmpty { result.parts += objects.classes.compactMap(part(ofClass:)) }
    result.problems = facts.problems
    return result
  }

  /// The location of the first node count, if the name and the count of every cluster are placeholders. A GitOps
  /// tool may substitute only the name, so that alone makes no template.
  var countOfTemplate: Span? {
    let counts =
      objects.controlPlanes.map { (name: $0.rawName, count: $0.spec?["replicas"]) }
      + objects.clusters.compactMap { cluster in
        cluster.spec?["topology"].map {
          (name: cluster.rawName, count: $0["controlPlane"]?["replicas"])
        }
      }
    let areAllOpen = counts.allSatisfy { name, count in
      Placeholder.isUnknown(name) && count.map { Placeholder.isUnknown($0.text) } == true
    }
    return areAllOpen ? counts.first?.count?.span : nil
  }

  /// Returns the control plane that a Cluster refers to, or else the only one in the file.
  private func controlPlane(of cluster: ClusterAPIObject) -> ClusterAPIObject? {
    let reference = cluster.spec?["controlPlaneRef"]
    if let named = objects.object(namedBy: reference, in: cluster), named.isControlPlane {
      return named
    }
    guard objects.clusters.count == 1, objects.controlPlanes.count == 1,
      reference?["name"].map(\.isNull) ?? true, cluster.spec?["topology"] == nil
    else { return nil }
    return objects.controlPlanes.first
  }

  private func part(of cluster: ClusterAPIObject, _ plane: ClusterAPIObject?) -> ClusterFragment {
    var part = ClusterFragment(format: .clusterAPI, anchor: cluster.place, isWhole: true)
    part.name = facts.fact(cluster.node["metadata"]?["name"], "metadata.name")
    if objects.isAmbiguous(cluster) {
      let namespace = cluster.namespace.isEmpty ? "default" : cluster.namespace
      part.name = part.name?.map { "\(namespace)/\($0)" }
    }
    part.identities = cluster.identity + (plane?.identity ?? [])
    part.isPatch = isListedPatch || cluster.isPatch
    part.stated.levels = ["zone"]
    let spec = facts.mapping(cluster.node["spec"], "spec")
    for key in ["controlPlaneRef", "infrastructureRef"] {
      guard let kind = spec?[key]?["kind"]?.text, let name = spec?[key]?["name"]?.text else {
        continue
      }
      part.refersTo += ClusterAPIObject.identity(
        kind, name, namespace: cluster.namespace(of: spec?[key]?["namespace"]))
    }
    part.endpoint = ClusterAPIInfrastructure.endpoint(of: spec, facts: facts)
    if let plane {
      ControlPlaneReader.read(plane, into: &part, facts: facts)
    } else {
      readTopology(of: cluster, into: &part)
    }
    readInfrastructure(of: cluster, into: &part)
    if let plane { noteUnreadPlacement(of: plane, in: cluster, into: &part) }
    readWorkers(of: cluster, into: &part)
    facts.moveMarksAndMissingFacts(to: &part)
    return part
  }

  /// Returns the fragment for a control plane whose Cluster is not in this file, such as a template
  /// or a patch.
  private func part(ofControlPlane plane: ClusterAPIObject) -> ClusterFragment {
    var part = ClusterFragment(format: .clusterAPI, anchor: plane.place, isWhole: true)
    let label = plane.node["metadata"]?["labels"]?["cluster.x-k8s.io/cluster-name"]
    part.name =
      facts.fact(label, "cluster.x-k8s.io/cluster-name")
      ?? facts.fact(plane.node["metadata"]?["name"], "metadata.name")
    part.identities = plane.identity
    part.isPatch = isListedPatch || plane.isPatch
    part.stated.levels = ["zone"]
    ControlPlaneReader.read(plane, into: &part, facts: facts)
    facts.moveMarksAndMissingFacts(to: &part)
    return part
  }

  private func readInfrastructure(of cluster: ClusterAPIObject, into part: inout ClusterFragment) {
    var places = [cluster.node["status"]]
    let reference = cluster.spec?["infrastructureRef"]
    if let object = nearby.object(namedBy: reference, in: cluster), object.isInfrastructure {
      if object.node.span.file != part.anchor.file {
        part.includedFiles.append(object.node.span.file)
      }
      part.identities += object.identity
      ClusterAPIInfrastructure.read(object, into: &part, facts: facts)
      places += [object.node["status"], object.spec]
    }
    readMachines(of: cluster, into: &part)
    guard
      let domains = places.lazy.map(ClusterAPIInfrastructure.domains).first(where: { !$0.isEmpty })
    else { return }
    let isOpen =
      domains.count > 1 && !part.nodes.isEmpty && part.nodes.allSatisfy(\.domains.isEmpty)
    let kind = part.machineGroups.first { $0.role == .controlPlane }?.kind ?? ""
    guard !isOpen || Self.spreadingKinds.contains(kind) else {
      let message =
        "the zones, because \(kind) need not spread its machines; add its Machines to the input"
      return part.missingFacts.append(
        MissingFact(
          about: "cluster", topic: .failureDomains, message: message, span: domains[0].span))
    }
    if isOpen { part.stated.guesses.append(Located(.evenSpread(level: "zone"), domains[0].span)) }
    part.spread(over: domains)
  }

  /// Reports a provider's own way to place the machines, unless they have failure domains.
  private func noteUnreadPlacement(
    of plane: ClusterAPIObject, in cluster: ClusterAPIObject?, into part: inout ClusterFragment
  ) {
    guard part.nodes.count > 1, part.nodes.allSatisfy(\.domains.isEmpty) else { return }

    let machine = nearby.machineTemplate(of: plane)?.spec?["template"]?["spec"]
    let infrastructure = cluster.flatMap {
      nearby.object(namedBy: $0.spec?["infrastructureRef"], in: $0)
    }
    if let fact = ClusterAPIInfrastructure.unreadPlacement(
      machine: machine, cluster: infrastructure?.spec)
    {
      part.missingFacts.append(fact)
    }
  }

  /// Replaces the nodes generated from `replicas` with the actual Machines, if all are present.
  private func readMachines(of cluster: ClusterAPIObject, into part: inout ClusterFragment) {
    let own = objects.machines(of: cluster)
    let machines = own.isEmpty ? nearby.machines(of: cluster) : own
    guard !machines.isEmpty, part.nodes.isEmpty || part.nodes.count == machines.count else {
      return
    }
    part.includedFiles += machines.map(\.place.file).uniqued.filter { $0 != part.anchor.file }
    part.nodes = machines.compactMap { machine in
      guard let name = facts.fact(machine.node["metadata"]?["name"], "metadata.name") else {
        return nil
      }
      var node = NodeFact(name: name.value, span: name.span)
      if let domain = facts.fact(
        machine.spec?["failureDomain"], "failureDomain", topic: .failureDomains)
      {
        node.domains = [.zone(domain)]
      }
      return node
    }
  }

  // MARK: Topologies

  /// Reads the control plane of a managed topology, with the settings of its ClusterClass template
  /// if the file has it.
  private func readTopology(of cluster: ClusterAPIObject, into part: inout ClusterFragment) {
    guard let entry = cluster.spec?.entry("topology"),
      let topology = facts.mapping(entry.value, "topology")
    else { return }
    let plane = facts.mapping(topology["controlPlane"], "topology.controlPlane")
    let name = topology["classRef"]?["name"] ?? topology["class"]
    let namespace = topology["classRef"]?["namespace"] ?? topology["classNamespace"]
    let definition = name.flatMap {
      objects.object("ClusterClass", $0.text, namespace: namespace, from: cluster)
    }
    part.kubernetesVersion = facts.fact(
      topology["version"], "topology.version", topic: .distributionVersion)
    if let hosted = definition.flatMap({ hostedReader(of: $0, at: entry.key.span) }) {
      return hosted.readHosted(into: &part)
    }

    let template = definition.flatMap(template)
    let reader = reader(of: template, entry.key.span, base: facts.nameOrDefault(cluster.node))
    let spec = template?.spec?["template"]?["spec"]
    if let definition, template != nil {
      reader.readSettings(spec, into: &part)
      definition.unsetPatchedTimings(in: &part)
    } else {
      let scope = namespace.flatMap { $0.isNonEmptyScalar ? "\($0.text)/" : nil } ?? ""
      facts.addMissingFact(
        "\(scope)ClusterClass/\(name?.text ?? "")",
        "ClusterClass `\(name?.text.prefix(60) ?? "")` is not in the input, so the "
          + "control plane's configuration is unknown", name?.valueSpan ?? reader.place)
    }
    reader.readReplicas(plane?["replicas"], into: &part)
    reader.readRollout(spec, into: &part)
    reader.readFiles(spec, into: &part)
  }

  private func reader(
    of template: ClusterAPIObject?, _ place: Span, base: String
  ) -> ControlPlaneReader {
    ControlPlaneReader(
      facts: facts, place: place, base: base,
      kind: template.map { String($0.kind.dropLast("Template".count)) } ?? "",
      listsArguments: template?.listsArguments ?? true)
  }

  /// Returns a reader if a ClusterClass has a hosted control plane. The kind shows that, even without the template.
  private func hostedReader(of definition: ClusterAPIObject, at place: Span) -> ControlPlaneReader?
  {
    let templateKind = definition.controlPlaneTemplateReference?["kind"]?.text
    guard let kind = ClusterAPIObject.hostedKinds.first(where: { $0 + "Template" == templateKind })
    else { return nil }
    return ControlPlaneReader(
      facts: facts, place: place, base: "", kind: kind, listsArguments: true)
  }

  /// Returns the control-plane template of a ClusterClass.
  private func template(of definition: ClusterAPIObject) -> ClusterAPIObject? {
    let reference = definition.controlPlaneTemplateReference
    let template =
      objects.object(namedBy: reference, in: definition)
      ?? nearby.object(namedBy: reference, in: definition)
    return template?.kind.hasSuffix("ControlPlaneTemplate") == true ? template : nil
  }

  /// Returns a ClusterClass's control-plane settings, for Clusters that are defined in other files.
  private func part(ofClass definition: ClusterAPIObject) -> ClusterFragment? {
    var part = ClusterFragment(format: .clusterAPI, anchor: definition.place, isWhole: false)
    part.identities = definition.identity
    if let hosted = hostedReader(of: definition, at: definition.place) {
      hosted.readHosted(into: &part)
    } else {
      guard let template = template(of: definition) else { return nil }
      if template.place.file != facts.file.id { part.includedFiles.append(template.place.file) }
      reader(of: template, template.place, base: template.rawName)
        .readSettings(template.spec?["template"]?["spec"], into: &part)
      definition.unsetPatchedTimings(in: &part)
    }
    facts.moveMarksAndMissingFacts(to: &part)
    return part
  }

  // MARK: Workers

  /// Reads MachineDeployments and MachinePools. The worker count is set only if every size is
  /// known.
  private func readWorkers(of cluster: ClusterAPIObject, into part: inout ClusterFragment) {
    var sizes = objects.workers(of: cluster).map { readWorkers($0, into: &part) }
    let classes = cluster.spec?["topology"]?["workers"]
    for key in ["machineDeployments", "machinePools"] {
      sizes += (classes?[key]?.children ?? []).map {
        facts.number($0["replicas"], "topology.workers.\(key).replicas")
      }
    }
    part.stated.workers = sizes.sum
  }

  private func readWorkers(
    _ object: ClusterAPIObject, into part: inout ClusterFragment
  ) -> Located<Int>? {
    let size = facts.number(object.spec?["replicas"], "\(object.kind).replicas")
    guard let name = object.node["metadata"]?.located("name") else { return size }
    var group = MachineGroup(
      name: name, role: .workers, format: .clusterAPI, kind: object.kind, span: object.place)
    group.size = size
    let machine = object.spec?["template"]?["spec"]
    if let domain = facts.fact(
      machine?["failureDomain"], "\(object.kind).failureDomain", topic: .failureDomains)
    {
      group.places = [.zone(domain)]
    }
    part.machineGroups.append(group)
    if let version = machine?.located("version") {
      part.stated.versions.append(RunningVersion(.kubelet, of: name.value, version))
    }
    return size
  }
}
