internal import ClusterModel
package import FormatSupport
internal import Syntax

/// The output of `kubectl get nodes -o yaml` or `-o json`: a list or a single node, with or without
/// `kind` and `apiVersion`.
package enum NodeDumpFormat: Format {
  package static let signature: Signature = .all(
    .any("addresses", "nodeInfo", "node-role"), .key("kind", "metadata"))

  package static func detect(_ input: FormatInput) -> Detection {
    // A Node with no addresses, no system information and no role was written by hand.
    guard input.matches(signature) else { return .none }

    let isTold = input.outline.contains { document in
      switch document.kind {
      case "NodeList", "Node", "List": document.apiVersion == "v1"
      case "": document.has("metadata") && document.has("status")
      default: false
      }
    }
    guard isTold,
      !input.looksLikeScript
    else { return .none }
    let isCertain =
      input.outline.has(kind: "NodeList") || input.contains("kind: Node\n")
      || input.contains("\"kind\": \"Node\"")
    return isCertain ? .certain : .possible
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    ReadResult(input, detect: detect(input), documents: parts)
  }

  /// Reads a document. A list has all nodes of the cluster, whereas a single node may be one of
  /// many.
  private static func parts(of root: DataNode, _ facts: FactReader) -> [ClusterFragment]? {
    // `jq .items` prints the list alone.
    let items = root.kind == .sequence ? root : root["items"]
    let list = items.flatMap { $0.kind == .sequence ? $0.children : nil }
    let isNodeList = root["kind"]?.text == "NodeList"
    let nodes = (list ?? [root]).filter { isNode($0, isInNodeList: isNodeList) }
    let records = nodes.compactMap { node in
      facts.fact(node["metadata"]?["name"], "metadata.name").map {
        NodeRecord(node, name: $0, domainKeys: facts.input.domainKeys)
      }
    }
    // A hand-written Node, such as an edge device or a test fixture, does not describe a cluster.
    let isTold =
      records.isEmpty || list != nil
      || root["status"]?["conditions"] ?? root["metadata"]?["uid"] != nil
    guard
      isTold || root["status"]?["nodeInfo"]?["kubeletVersion"]?.text.hasPrefix("v") == true
        || facts.input.contains(oneOf: "/control-plane", "/master", "/etcd")
    else { return [] }
    let isCut = root["kind"] == nil && root["apiVersion"] != nil
    guard var part = ClusterFragment.nodes(records, isList: list != nil && !isCut) else {
      return nil
    }
    part.stated.showsLabels = true
    return [part]
  }

  /// Returns whether an object is a node, by its kind or else by `status.nodeInfo`.
  private static func isNode(_ object: DataNode, isInNodeList: Bool) -> Bool {
    guard object["metadata"]?.kind == .mapping else { return false }
    if let kind = object["kind"], !kind.isNull { return kind.textEquals("Node") }
    return isInNodeList || object["status"]?["nodeInfo"] != nil
  }
}
