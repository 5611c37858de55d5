internal import ClusterModel
internal import Syntax
internal import SystemCalls

/// Reads a running cluster, `live:` or `live:CONTEXT`, into the same text as a saved `kubectl get -o json`.
///
/// Requests select the control plane's own objects, so the number of workers rarely matters to `status`
/// and `can-drain`.
struct LiveCluster {
  private typealias Entry = (object: LiveObject, fields: LiveObject.Fields)

  private let kubectl: Kubectl
  /// The objects of the control plane, each once.
  private var entries: [Entry] = []
  /// Nodes that were picked from the rest. They stay out of the list, which would otherwise count the workers.
  private var workers: [Entry] = []
  private var sample: [LiveObject] = []
  /// The webhook configurations, with the namespaces and endpoints that they need.
  private var webhooks: [LiveObject] = []
  private var failures: [(request: LiveRequest, error: String)] = []
  /// The indices of the failures of requests about webhooks.
  private var webhookFailures = 0..<0

  /// More node names than this are not fetched one by one.
  private static let maxNamedNodes = 64

  /// Queries the cluster. The result has the name of the context, and `notices` name the requests that failed.
  static func read(
    _ context: String, _ options: LiveOptions
  ) throws(System.Failure) -> (context: String, bytes: [UInt8], notices: [String]) {
    var cluster = LiveCluster(kubectl: Kubectl(context: context, options: options))
    let title = context.isEmpty ? cluster.kubectl.currentContext : context
    // The snapshot comes after the watch, so that it includes a cordon set in the meantime.
    let watch = options.watch.map {
      LeaseWatch($0, kubectl: cluster.kubectl, options: options, hasKubeconfig: !title.isEmpty)
    }
    for (request, error) in watch?.failures ?? [] { cluster.record(error, of: request) }
    try cluster.readControlPlane()
    cluster.readNamedNodes(asked: options.machines)
    cluster.readDistribution()
    // A drain decision must not depend on requests whose failure is not recorded.
    let maintenanceNotices = cluster.readEvidence(includesMaintenance: options.machines.isEmpty)
    cluster.readOtherNodes(includingWorkers: options.listsWorkers && options.machines.isEmpty)
    cluster.readWebhooks()
    // The summary names the missing evidence about clients.
    let notices = cluster.failures.filter {
      if case .clients = $0.request.role { false } else { true }
    }.map { "could not read \($0.request.subject): \($0.error)" }
    let name = title.isEmpty ? "in-cluster" : title
    return (name, cluster.text(watch: watch?.result), (notices + maintenanceNotices).uniqued)
  }

  private mutating func readControlPlane() throws(System.Failure) {
    let requests = LiveRequest.all.filter { if case .always = $0.condition { true } else { false } }
    let responses = kubectl.get(requests)
    if case .failure(let failure)? = responses.first { throw failure }
    add(zip(requests, responses).flatMap { objects(in: $1, to: $0) })
  }

  /// Fetches the nodes that pods and leases name, whatever their labels, and those named on the command line.
  private mutating func readNamedNodes(asked: [String]) {
    func isMissing(_ name: String) -> Bool { !hasNode(name) && !name.hasPrefix("-") }
    let hosts = Array(
      entries.compactMap(\.fields.machine).uniqued.filter(isMissing).prefix(Self.maxNamedNodes))
    let names = hosts + asked.filter { isMissing($0) && !hosts.contains($0) }
    let needsSample = !entries.contains { $0.fields.kind == "Node" }
    let requests = names.map(LiveRequest.node) + (needsSample ? [.sampleNode] : [])
    for (index, response) in kubectl.get(requests).enumerated() {
      let found = objects(in: response, to: requests[index])
      if index < hosts.count {
        add(found)
      } else if index < names.count {
        workers += found.map { ($0, $0.fields) }
      } else {
        sample = found
      }
    }
    if entries.contains(where: { $0.fields.kind == "Node" }) { sample = [] }
  }

  private mutating func readDistribution() {
    let seen = entries.map(\.object) + sample
    func isSeen(_ mark: StaticString) -> Bool {
      seen.contains { ByteSearch.contains(mark, in: $0.bytes) }
    }
    let requests = LiveRequest.all.filter { request in
      switch request.condition {
      case .always: false
      case .ifSeen(let mark): isSeen(mark)
      case .unlessSeen(let marks): !marks.contains(where: isSeen)
      }
    }
    add(zip(requests, kubectl.get(requests)).flatMap { objects(in: $1, to: $0) })
  }

  /// Reads the other pods on control-plane nodes, etcd's size and the certificates. Returns notices about failed maintenance
  /// requests. A role may leave those out, and the summary then says what was not checked.
  private mutating func readEvidence(includesMaintenance: Bool) -> [String] {
    let requests = LiveRequest.evidence(besides: entries.map(\.object)).filter {
      includesMaintenance || !$0.isMaintenance
    }
    var notices: [String] = []
    for (request, response) in zip(requests, kubectl.get(requests)) {
      if request.isMaintenance, case .failure(let failure) = response {
        let isExpected = ["forbidden", "(notfound)"].contains(
          where: failure.message.inLowercase.hasSubstring)
        if !isExpected { notices.append("could not read \(request.subject): \(failure.message)") }
      } else {
        add(objects(in: response, to: request))
      }
    }
    return notices
  }

  /// Looks among the workers for the hosts in `--etcd-servers` that are not control-plane nodes. With
  /// `includingWorkers`, it keeps other workers too, starting with one of each kubelet version.
  private mutating func readOtherNodes(includingWorkers: Bool) {
    let hosts = entries.flatMap(\.fields.etcdHosts).uniqued.filter { !hasNode($0) }
    guard !hosts.isEmpty || includingWorkers && sample.isEmpty else { return }
    let request = hosts.isEmpty ? LiveRequest.workers : .remainingNodes
    let others: [Entry] = objects(in: kubectl.get([request])[0], to: request).map {
      ($0, $0.fields)
    }
    .filter { !$1.hosts.prefix(1).contains(where: hasNode) }
    let wanted = HostTable(hosts)
    let members = others.filter { $1.hosts.contains(where: wanted.contains) }
    let examples = (others.uniqued(by: \.fields.version) + others).uniqued(by: \.fields.identity)
    workers += (members + examples.prefix(includingWorkers ? Self.maxNamedNodes : 0)).uniqued(
      by: \.fields.identity)
  }

  /// Reads the webhooks. Their endpoints and nodes are read only if they may block the control plane.
  private mutating func readWebhooks() {
    let earlierFailures = failures.count
    defer { webhookFailures = earlierFailures..<failures.count }
    webhooks = objects(in: kubectl.get([.webhooks])[0], to: .webhooks)
    let registrations = webhooks.flatMap(\.clusterObjects.webhooks)
    let services = LiveRequest.services(of: registrations)
    let requests =
      services.map(LiveRequest.endpoints)
      + [LiveRequest.namespaces(of: registrations)].compactMap(\.self)
    let responses = kubectl.get(requests)
    let details = zip(requests, responses).flatMap { objects(in: $1, to: $0) }
    webhooks += details
    readServices(zip(services, responses).filter { (try? $1.get())?.isEmpty == true }.map(\.0))
    let names = details.flatMap { $0.clusterObjects.endpoints.values.joined() }
      .compactMap(\.machine).uniqued.filter { !hasNode($0) && !$0.hasPrefix("-") }
    let nodes = names.prefix(Self.maxNamedNodes).map(LiveRequest.node)
    let found = zip(nodes, kubectl.get(nodes)).flatMap { objects(in: $1, to: $0) }
    workers += found.map { ($0, $0.fields) }
  }

  /// Reads the Services that have no EndpointSlice. Unless one is an ExternalName, its webhook is down.
  private mutating func readServices(_ services: [ServiceName]) {
    let requests = services.map(LiveRequest.service)
    for (index, response) in kubectl.get(requests).enumerated() {
      webhooks += objects(in: response, to: requests[index])
      if case .success = response { webhooks.append(LiveObject(emptySliceOf: services[index])) }
    }
  }

  private func hasNode(_ host: String) -> Bool {
    HostTable((entries + workers).flatMap(\.fields.hosts)).contains(host)
  }

  private mutating func add(_ objects: [LiveObject]) {
    entries = (entries + objects.map { ($0, $0.fields) }).uniqued(by: \.fields.identity)
  }

  /// Returns the objects of a response, or records its failure.
  private mutating func objects(in response: Kubectl.Response, to request: LiveRequest)
    -> [LiveObject]
  {
    switch response {
    case .success(let objects): return objects
    case .failure(let failure):
      record(failure.message, of: request)
      return []
    }
  }

  /// Records a failure, unless it only shows that an object or a custom resource type does not exist.
  /// kubectl reports a built-in type as unknown if discovery failed.
  private mutating func record(_ error: String, of request: LiveRequest) {
    let isAbsent =
      error.hasSubstring("(NotFound)")
      || error.hasSubstring("doesn't have a resource type") && request.resource.hasSubstring(".")
    if !isAbsent { failures.append((request, error)) }
  }

  private func text(watch: LiveQuery.Watch?) -> [UInt8] {
    func list(_ kind: String, _ items: [[UInt8]]) -> [UInt8] {
      guard !items.isEmpty else { return [] }
      return Array("{\n\"apiVersion\": \"v1\",\n\"kind\": \"\(kind)\",\n\"items\": [\n".utf8)
        + items.joined(separator: ",\n".utf8) + "\n]\n}\n".utf8
    }
    let items = entries.map(\.object.bytes)
    let isEmpty = items.isEmpty && sample.isEmpty && workers.isEmpty
    return list("NodeList", sample.map(\.bytes))
      + list("List", isEmpty ? [] : items + [record(watch: watch).render()])
      + workers.flatMap { $0.object.bytes + [0x0A] }
      + list("List", isEmpty ? [] : webhooks.map(\.bytes))
  }

  /// Returns the `LiveQuery` object, which `PresenceFormat` reads back.
  private func record(watch: LiveQuery.Watch?) -> JSONValue {
    var (failed, omitted): ([JSONValue], [JSONValue]) = ([], [])
    for (index, (request, error)) in failures.enumerated() {
      let isForbidden = error.inLowercase.hasSubstring("forbidden")
      let (affects, isOmitted): ([FailureClass], Bool) =
        switch request.role {
        case .topology(let classes), .health(let classes): (classes, false)
        case .optional: ([], isForbidden)
        case .clients: ([], true)
        }
      let remedy =
        isForbidden ? "grant \(request.permission)" : "retry when `\(request.command)` works"
      let failure: JSONValue = [
        "subject": .text(request.subject), "remedy": .text(remedy),
        "affects": .texts(affects.map(\.name)),
        "concernsWebhooks": .boolean(webhookFailures.contains(index)),
      ]
      if isOmitted { omitted.append(failure) } else { failed.append(failure) }
    }
    let watched: JSONValue? = watch.map {
      [
        "renewed": .texts($0.renewed.sorted()), "isComplete": .boolean($0.isComplete),
        "isCutShort": .boolean($0.isCutShort), "renewedNodes": .texts($0.renewedNodes.sorted()),
        "silentNodes": .texts($0.silentNodes.sorted()),
        "nodesWithoutLease": .texts($0.nodesWithoutLease.sorted()), "reached": .texts($0.reached),
        "hungReads": .number("\($0.hungReads)"),
      ]
    }
    return [
      "kind": .text(LiveQuery.kind), "failures": .list(failed), "omissions": .list(omitted),
      "watch": watched, "kubeconfigServers": .texts(kubectl.allServers),
    ]
  }
}
