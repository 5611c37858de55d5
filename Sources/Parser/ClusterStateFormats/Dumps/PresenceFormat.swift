internal import ClusterModel
package import FormatSupport
package import Syntax

/// Objects that show what is running now: API server identity leases, the endpoints of the
/// `kubernetes` Service, control-plane pods and component statuses.
package enum PresenceFormat: Format {
  package static let signature: Signature = .any(
    "renewTime", "EndpointSlice", "subsets", "nodeName", "ComponentStatus", "HaplanLiveQuery")

  package static func detect(_ input: FormatInput) -> Detection {
    let kinds = [
      "List", "Lease", "LeaseList", "EndpointSlice", "EndpointSliceList", "Endpoints",
      "EndpointsList", "Pod", "PodList", "ComponentStatus", "ComponentStatusList",
    ]
    return kinds.contains { input.outline.has(kind: $0) } ? .possible : .none
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    ReadResult(ofObjectsIn: input, part)
  }

  private static func part(of objects: [DataNode]) -> ClusterFragment? {
    let statuses = objects.filter { $0["kind"]?.text == "ComponentStatus" }.compactMap { status in
      status["metadata"]?.located("name").map { name in
        let condition = status["conditions"]?.children.first
        let error =
          condition?["status"]?.text == "True" ? nil : condition?["message"] ?? condition?["error"]
        return (name, error?.text)
      }
    }
    if let part = NodeTableFormat.statuses(statuses) { return part }
    let leases = leases(in: objects)
    let query = objects.first { $0["kind"]?.text == LiveQuery.kind }
    let serving = objects.flatMap { object in
      switch object["kind"]?.text {
      case "EndpointSlice"
      where object["metadata"]?["labels"]?["kubernetes.io/service-name"]?.text == "kubernetes":
        return addresses(of: object)
      case "Endpoints" where object["metadata"]?["name"]?.text == "kubernetes":
        let addresses = (object["subsets"]?.children ?? []).flatMap {
          $0["addresses"]?.children ?? []
        }
        return addresses.compactMap { $0.located("ip") }
      default: return []
      }
    }
    let pods = objects.compactMap(ComponentPod.init)
    let stopped = pods.compactMap(\.outage)
    // The pods of a single node say nothing about the other nodes.
    let told = Set(pods.filter(\.hasStatus).map(\.machine.value)).count > 1 ? pods : []
    guard
      let place = leases.first?.renewTime.span ?? serving.first?.span ?? stopped.first?.span
        ?? told.first?.machine.span ?? query?.span
    else { return nil }
    var part = ClusterFragment.live(.nodeDump, at: place)
    part.stated.serving = serving
    // If other members have a running pod, one without is considered down.
    part.stated.respondingEndpoints = pods.filter { $0.isMember && $0.isRunning }.map(\.machine)
    part.stated.leaseHolders = leases.map { Located($0.host, $0.renewTime.span) }
    part.stated.outages = stopped + ComponentPod.missing(from: pods)
    part.stated.presence.sightings = pods.compactMap(\.sighting)
    part.stated.presence.leases = leases
    part.stated.presence.query = query.map(liveQuery)
    return part
  }

  private static func addresses(of slice: DataNode) -> [Located<String>] {
    (slice["endpoints"]?.children ?? []).flatMap { endpoint -> [Located<String>] in
      guard endpoint["conditions"]?["ready"]?.bool() != false else { return [] }
      return (endpoint["addresses"]?.children ?? []).map { Located($0.text, $0.valueSpan) }
    }
  }

  /// Returns the host of an API server's identity lease; `nil` for any other lease. The label was
  /// `k8s.io/component` in Kubernetes 1.26.
  package static func identityHost(in metadata: DataNode) -> String? {
    let labels = metadata["labels"]
    let isIdentity = ["apiserver.kubernetes.io/identity", "k8s.io/component"].contains {
      labels?[$0]?.text == "kube-apiserver"
    }
    return isIdentity ? labels?["kubernetes.io/hostname"]?.text : nil
  }

  /// Returns the identity leases, or else the leases by which k0s counts its controllers.
  private static func leases(in objects: [DataNode]) -> [IdentityLease] {
    func leases(_ host: (DataNode) -> String?) -> [IdentityLease] {
      objects.compactMap { object in
        guard object["kind"]?.text == "Lease", let host = object["metadata"].flatMap(host),
          let time = object["spec"]?.located("renewTime")
        else { return nil }
        return IdentityLease(host: host, renewTime: time)
      }
    }
    let identities = leases(identityHost)
    guard identities.isEmpty else { return identities }
    return leases { metadata in
      let name = metadata["name"]?.text ?? ""
      return name.hasPrefix("k0s-ctrl-") ? String(name.trimmingPrefix("k0s-ctrl-")) : nil
    }
  }

  /// Reads the record that `LiveCluster` appends to the objects of a running cluster.
  private static func liveQuery(_ object: DataNode) -> LiveQuery {
    func failures(_ key: String) -> [LiveQuery.Failure] {
      (object[key]?.children ?? []).map { failure in
        LiveQuery.Failure(
          subject: failure["subject"]?.text ?? "", remedy: failure["remedy"]?.text ?? "",
          affects: (failure["affects"]?.texts ?? []).map { FailureClass($0.value) },
          concernsWebhooks: failure["concernsWebhooks"]?.bool() ?? false)
      }
    }
    let watch = object["watch"].flatMap { $0.kind == .mapping ? $0 : nil }.map { node in
      func texts(_ key: String) -> [String] { (node[key]?.texts ?? []).map(\.value) }
      var watch = LiveQuery.Watch()
      watch.renewed = Set(texts("renewed"))
      watch.isComplete = node["isComplete"]?.bool() ?? false
      watch.isCutShort = node["isCutShort"]?.bool() ?? false
      watch.renewedNodes = Set(texts("renewedNodes"))
      watch.silentNodes = Set(texts("silentNodes"))
      watch.nodesWithoutLease = Set(texts("nodesWithoutLease"))
      watch.reached = texts("reached")
      watch.hungReads = node["hungReads"]?.int() ?? 0
      return watch
    }
    return LiveQuery(failures: failures("failures"), omissions: failures("omissions"), watch: watch)
  }
}
