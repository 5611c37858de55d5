internal import ClusterModel
internal import ComponentFormats
package import FormatSupport
internal import Syntax

/// OpenShift's `install-config.yaml`, and HostedCluster objects of HyperShift.
package enum OpenShiftFormat: Format {
  /// The API group of hosted control planes.
  package static let group = "hypershift.openshift.io/"

  package static let signature: Signature = .any(.key("baseDomain"), .words([group]))

  package static func detect(_ input: FormatInput) -> Detection {
    // Other programs have a `baseDomain` too, so a scan needs the installer's file name or another of its keys.
    let isExpected = input.isNamed || input.file.name.hasSubstring("install-config")
    let installerKeys = ["metadata", "platform", "pullSecret", "compute", "networking"]
    let isOurs = input.outline.contains { document in
      let isInstallConfig =
        document.apiVersion == "v1" && document.kind.isEmpty && document.has("baseDomain")
        && (isExpected || installerKeys.contains(where: document.has))
      return isInstallConfig
        || (document.kind == "HostedCluster" && document.apiVersion.hasPrefix(group))
    }
    return isOurs ? .certain : .none
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    ReadResult(input, detect: .certain, keys: .openShift) { document, facts in
      let version = document["apiVersion"]?.text ?? ""
      if version == "v1", document["kind"] == nil, document["baseDomain"] != nil {
        return [InstallConfigReader.read(document, facts: facts)]
      }
      let isHosted = version.hasPrefix(group) && document["kind"]?.text == "HostedCluster"
      return isHosted ? [hostedCluster(document, facts: facts)] : nil
    }
  }

  /// Reads a HostedCluster, whose control plane runs as pods in a management cluster.
  private static func hostedCluster(_ document: DataNode, facts: FactReader) -> ClusterFragment {
    let place = document["kind"]?.valueSpan ?? document.span
    var part = ClusterFragment(format: .openShift, anchor: place, isWhole: true)
    part.name = facts.fact(document["metadata"]?["name"], "metadata.name")
    part.stated.managedProvider = Located("HostedCluster", place)
    let spec = facts.mapping(document["spec"], "spec")
    let policy = facts.fact(spec?["controllerAvailabilityPolicy"], "controllerAvailabilityPolicy")
    let copies =
      switch policy?.value {
      case "HighlyAvailable": " (3 replicas per component)"
      case "SingleReplica": " (1 replica per component)"
      default: ""
      }
    facts.addMissingFact(
      .machines,
      "the control plane runs as pods\(copies) in a management cluster whose machines "
        + "are not in the input", policy?.span ?? place)
    return part
  }
}

/// Reads the machine counts, zones and API endpoint in an `install-config.yaml`
/// (installer pkg/types/installconfig.go).
struct InstallConfigReader {
  /// The platforms on which the installer creates a cloud load balancer.
  private static let cloudPlatforms: Set<String> = [
    "aws", "azure", "gcp", "ibmcloud", "powervs", "alibabacloud",
  ]
  /// Platforms on which each control-plane machine runs keepalived and haproxy
  /// (machine-config-operator templates/common/on-prem).
  private static let onPremisesPlatforms: Set<String> = [
    "baremetal", "vsphere", "openstack", "nutanix", "ovirt", "powervc",
  ]

  private let document: DataNode
  private let facts: FactReader
  private var part: ClusterFragment

  static func read(_ document: DataNode, facts: FactReader) -> ClusterFragment {
    let entry = document.entry("controlPlane")
    let anchor = entry?.key.span ?? document.entry("baseDomain")?.key.span ?? document.span
    var part = ClusterFragment(format: .openShift, anchor: anchor, isWhole: true)
    part.name = facts.fact(document["metadata"]?["name"], "metadata.name")
    part.stated.levels = ["zone"]
    part.setStacked(at: anchor)
    part.etcdAnchor = anchor
    // The API server operator lists every etcd member, with the local one first
    // (cluster-kube-apiserver-operator pkg/operator/configobservation/etcdendpoints).
    part.endpointPolicy = Located(.all, anchor)
    var reader = InstallConfigReader(document: document, facts: facts, part: part)
    reader.addDefaults()
    reader.readMachines()
    reader.readAPIEndpoint()
    reader.readWorkers()
    return reader.part
  }

  private mutating func readMachines() {
    guard let pool = facts.mapping(document["controlPlane"], "controlPlane") else { return }
    let name = facts.fact(pool["name"], "controlPlane.name")?.value ?? "master"
    guard let replicas = facts.number(pool["replicas"], "controlPlane.replicas"),
      part.setNodes(replicas, "controlPlane.replicas", named: name, from: 0, facts)
    else { return }
    part.spread(over: zones(of: pool))
    if let fencing = pool.entry("fencing"), !fencing.value.isNull {
      part.stated.fencing = fencing.key.span
      facts.addMissingFact(
        "fencing", "the surviving node continues only after it has fenced the other node",
        fencing.key.span)
    }
    readArbiter()
  }

  /// Adds the arbiter nodes, which run an etcd member but no other control-plane component.
  private mutating func readArbiter() {
    guard let pool = facts.mapping(document["arbiter"], "arbiter"),
      let replicas = facts.number(pool["replicas"], "arbiter.replicas"),
      (1...MachineLimit.most).contains(replicas.value)
    else { return }
    let name = facts.fact(pool["name"], "arbiter.name")?.value ?? "arbiter"
    for number in 0..<replicas.value {
      var node = NodeFact(name: "\(name)-\(number)", span: replicas.span)
      node.components = [.etcd]
      part.nodes.append(node)
    }
  }

  /// Returns the pool's zones, or else the platform's default. Machines are assigned round-robin.
  private func zones(of pool: DataNode) -> [FailureDomain] {
    let own = pool["platform"].entries.map { $0.value["zones"] }
    let standard = document["platform"].entries.map {
      $0.value["defaultMachinePlatform"]?["zones"]
    }
    return (own + standard).lazy.map(facts.zones).first { !$0.isEmpty } ?? []
  }

  private mutating func readAPIEndpoint() {
    if let name = part.name, let domain = facts.fact(document["baseDomain"], "baseDomain") {
      part.endpoint = Located(
        "api.\(name.value).\(domain.value):\(StandardPort.apiServer)", name.span)
    }
    for platform in document["platform"].entries {
      let kind = platform.key.text
      if Self.cloudPlatforms.contains(kind) {
        part.balancers = [LoadBalancerFact(.cloud, "api-load-balancer", at: platform.key.span)]
        part.stated.balancersStatedAt = platform.key.span
      } else if Self.onPremisesPlatforms.contains(kind) {
        addVIP(of: platform.value, kind: platform.key)
      }
    }
  }

  private mutating func addVIP(of platform: DataNode, kind: DataNode) {
    // The file does not describe a user-managed load balancer.
    if let type = platform["loadBalancer"]?["type"], type.text == "UserManaged" {
      part.stated.externalBalancer = type.span
      return
    }
    let list = platform["apiVIPs"]
    let first = list?.kind == .sequence ? list?.item(0) : list
    let vip = facts.fact(first ?? platform["apiVIP"] ?? platform["api_vip"], "apiVIPs")
    // On OpenStack, the installer picks an address from the machine network.
    guard vip != nil || ["openstack", "powervc"].contains(kind.text) else { return }
    // keepalived probes the API through the node's own HAProxy (machine-config-operator, on-prem templates).
    part.addHolders(of: vip, .keepalived, release: .released, at: vip?.span ?? kind.span)
  }

  private mutating func readWorkers() {
    let pools = facts.items(document["compute"], "compute") ?? []
    part.stated.workers =
      pools.enumerated().map { index, pool in
        facts.number(pool["replicas"], "compute[\(index)].replicas")
      }.sum
  }

  /// Adds the flags that OpenShift's operators set on the components.
  private mutating func addDefaults() {
    let directory = "/etc/kubernetes/static-pod-resources"
    // cluster-kube-apiserver-operator bindata/assets/config/defaultconfig.yaml.
    part.addDerived(
      .apiServer,
      [
        ("etcd-cafile", "\(directory)/configmaps/etcd-serving-ca/ca-bundle.crt"),
        ("etcd-certfile", "\(directory)/secrets/etcd-client/tls.crt"),
        ("etcd-keyfile", "\(directory)/secrets/etcd-client/tls.key"),
      ])
    part.addDerived(.controllerManager, [("leader-elect", "true")])
    part.addDerived(.scheduler, [("leader-elect", "true")])

    if let platform = document["platform"].entries.first(where: {
      ["azure", "ibmcloud"].contains($0.key.text)
    }) {
      part.addDerived(
        .etcd, Installer.openShiftOnSlowDisks.flags, at: platform.key.span,
        absence: .isUnknown("OpenShift sets additional flags"))
    }
  }
}
