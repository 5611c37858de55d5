internal import ClusterModel
package import FormatSupport
internal import ProvisioningFormats
package import Syntax

/// Another tool that a document belongs to, whatever its keys resemble. The raw value is the evidence.
package enum DocumentOwner: String {
  case playbook = "it is a list of Ansible plays"
  case inventory = "it is an Ansible inventory"
  case ansibleDirectory = "it is in one of Ansible's directories"
  case play = "an Ansible play loads it as variables"
  case chart = "it has the values of a Helm chart"
  case clusterctl = "it has clusterctl's variables"
  case compose = "it is a Compose file"
  case certificateRequest = "it is a cfssl certificate request"
  case object = "it is another tool's object"

  private static let playKeys = ["roles", "tasks", "pre_tasks", "post_tasks", "gather_facts"]
  /// The keys that configure a chart's pods, and that no control plane has.
  private static let chartKeys = [
    "nameOverride", "fullnameOverride", "imagePullSecrets", "podAnnotations", "serviceAccount",
    "tolerations", "nodeSelector",
  ]

  /// Whether the document has variables for Ansible, which may be the only list of the machines.
  package var holdsAnsibleVariables: Bool { self == .ansibleDirectory || self == .play }

  /// Returns the owner that a document's own structure shows.
  package init?(of root: DataNode) {
    let sections = [root] + root.entries.map(\.value)
    if root.children.contains(where: Self.isPlay) {
      self = .playbook
    } else if Self.isCertificateRequest(root) {
      self = .certificateRequest
    } else if let kind = root["kind"]?.text, !Self.mayDescribeCluster(kind: kind) {
      self = .object
    } else if sections.contains(where: Self.configuresPods) {
      self = .chart
    } else {
      return nil
    }
  }

  private static func isPlay(_ item: DataNode) -> Bool {
    item["hosts"] != nil && playKeys.contains { item[$0] != nil }
  }

  private static func configuresPods(_ section: DataNode) -> Bool {
    section["image"]?["repository"] != nil || chartKeys.count { section[$0] != nil } > 1
  }

  private static func isCertificateRequest(_ root: DataNode) -> Bool {
    guard root["CN"] != nil else { return root["key"]?["algo"] != nil && root["hosts"] != nil }
    return ["key", "hosts", "names"].contains { root[$0] != nil }
  }

  /// Returns the owner that a file's place in the repository, its name or its top level shows.
  package init?(ofFile input: FormatInput) {
    let directory = PathName.directory(of: input.file.path) ?? "."
    let ancestors = Array(PathName.ancestorDirectories(from: directory).prefix(3))
    if Self.isInAnsibleDirectory(input, ancestors: ancestors) {
      self = .ansibleDirectory
    } else if input.isLoadedByPlay {
      self = .play
    } else if !input.isNamedCluster, Self.isInChart(input, ancestors: ancestors) {
      self = .chart
    } else if PathName.stem(input.file.name) == "clusterctl" {
      self = .clusterctl
    } else if input.documents.documents.first?.root["all"]?["children"]?.kind == .mapping {
      self = .inventory
    } else if input.file.name.hasPrefix("docker-compose"), input.outline.has(key: "services") {
      self = .compose
    } else {
      return nil
    }
  }

  /// Returns whether a file is in a directory of Ansible variables or tasks. `ancestors` starts with the
  /// file's own directory.
  private static func isInAnsibleDirectory(_ input: FormatInput, ancestors: [String]) -> Bool {
    zip(ancestors, ancestors.dropFirst()).contains { directory, parent in
      switch PathName.base(directory) {
      case "group_vars", "host_vars": return true
      case "vars", "defaults", "tasks":
        // These names are common, so they count only in `roles/NAME`, or beside `tasks` or `roles`.
        if PathName.directory(of: parent).map(PathName.base) == "roles" { return true }
        let siblings = input.companionNames(inDirectory: parent).directories
        return siblings.contains("tasks") || siblings.contains("roles")
      default: return false
      }
    }
  }

  /// Returns whether a file is beside a `Chart.yaml`, or in a chart's `ci` or `values` directory.
  private static func isInChart(_ input: FormatInput, ancestors: [String]) -> Bool {
    let isInValuesDirectory = ["ci", "values"].contains(PathName.base(ancestors[0]))
    return ancestors.prefix(isInValuesDirectory ? 2 : 1).contains { directory in
      input.peek(directory == "." ? "Chart.yaml" : "\(directory)/Chart.yaml") != nil
    }
  }

  /// Returns whether an object of this kind, such as `ControlPlane`, may be a description.
  static func mayDescribeCluster(kind: String) -> Bool {
    // The `kind` of a spec's load balancers may have lost its indentation.
    if kind.isEmpty || LoadBalancer.Kind(rawValue: kind) != nil { return true }
    return kind != "Deployment" && KeyTerms(kind)?.hasOnly(.layout) == true
  }
}
