internal import ClusterStateFormats
internal import FormatSupport
internal import Syntax

/// One Kubernetes object in kubectl's JSON output, kept as text.
struct LiveObject {
  let bytes: [UInt8]

  /// Splits a response into the items of its list, or its single object. Returns `nil` if it is truncated.
  ///
  /// This scans bytes instead of parsing, because a list of all nodes can exceed the parser's limits.
  static func split(_ response: [UInt8]) -> [LiveObject]? {
    guard let first = response.firstIndex(where: { $0 > 0x20 }) else { return [] }
    guard response[first] == UInt8(ascii: "{") else { return nil }
    var items: [LiveObject]?
    var (depth, start, place) = (0, 0, first)
    var isInItems = false
    while place < response.count {
      switch response[place] {
      case UInt8(ascii: "\""):
        if depth == 1 { isInItems = response[place...].starts(with: "\"items\"".utf8) }
        if isInItems, items == nil { items = [] }
        let end = response.withUnsafeBufferPointer { RawBytes(bytes: $0).endOfString(at: place) }
        guard let end else { return nil }
        place = end - 1
      case UInt8(ascii: "{"), UInt8(ascii: "["):
        depth += 1
        if depth == 3 { start = place }
      case UInt8(ascii: "}"), UInt8(ascii: "]"):
        depth -= 1
        if depth == 2, isInItems {
          items?.append(LiveObject(bytes: Array(response[start...place])))
        }
        if depth == 0 { return items ?? [LiveObject(bytes: Array(response[first...place]))] }
      default: break
      }
      place += 1
    }
    return nil
  }

  /// The fields that decide which further requests are needed.
  struct Fields {
    var kind = ""
    /// The kind, namespace and name.
    var identity: [String] = []
    /// The name and addresses of a node.
    var hosts: [String] = []
    /// The node that a pod runs on, or the host that holds a lease.
    var machine: String?
    /// The kubelet version of a node.
    var version: String?
    var renewTime: String?
    /// The hosts in an API server pod's `--etcd-servers`, other than loopback.
    var etcdHosts: [String] = []
    /// The address of the API server that answered a request for `/api`.
    var serverAddress: String?
  }

  /// Parses the object.
  var fields: Fields {
    let file = SourceFile(id: FileID(0), path: "object.json", bytes: bytes)
    guard let root = JSONParser.parse(file).documents.first?.root else { return Fields() }
    let (metadata, spec) = (root["metadata"], root["spec"])
    let name = metadata?["name"]?.text ?? ""
    var fields = Fields(kind: root["kind"]?.text ?? "")
    fields.identity = [fields.kind, metadata?["namespace"]?.text ?? "", name]
    switch fields.kind {
    case "Node":
      let addresses = root["status"]?["addresses"]?.children ?? []
      fields.hosts = [name] + addresses.compactMap { $0["address"]?.text }
      fields.version = root["status"]?["nodeInfo"]?["kubeletVersion"]?.text
    case "Lease":
      fields.machine = metadata.flatMap(PresenceFormat.identityHost)
      fields.renewTime = spec?["renewTime"]?.text
    case "Pod":
      fields.machine = spec?["nodeName"]?.text
      let words = (spec?["containers"]?.children ?? []).flatMap { container in
        ["command", "args"].flatMap { container[$0]?.children ?? [] }
      }.flatMap { $0.text.split(whereSeparator: \.isWhitespace) }
      let flags: [Substring] = words.filter { $0.hasPrefix("--etcd-servers") }
      let values: [Substring] = flags.flatMap { $0.split(whereSeparator: "=,;#".contains) }
      fields.etcdHosts = values.filter { $0.hasSubstring("://") }
        .compactMap { EndpointURL.parse(String($0)) }.filter { !$0.isLoopback }.map(\.host)
    case "APIVersions":
      let address = root["serverAddressByClientCIDRs"]?.children.first?["serverAddress"]?.text
      fields.serverAddress = address.flatMap { HostPort.parse($0)?.host }
    default: break
    }
    return fields
  }
}
