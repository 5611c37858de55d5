internal import ClusterModel
package import FormatSupport
internal import Syntax

/// Tables that cluster tools print, alone or several in one file:
/// - `kubectl get nodes` and `kubectl get pods`, including `-o wide`, `--show-labels`, `-L
///   topology.kubernetes.io/zone` and `--no-headers`
/// - `kubectl get endpoints kubernetes`, `kubectl get leases` and `talosctl get members`
/// - Cluster API control planes and machines, including `clusterctl describe cluster`
/// - `kops validate cluster`, `kops get ig` and `k3d node list`
/// - `crictl ps` and `docker ps` on a single node
package enum NodeTableFormat: Format {
  private static let pods: Signature = .any("kube-apiserver-", "etcd-")
  private static let headings: Signature = .any(
    .all("STATUS", .any("ROLE", "RESTARTS")), .all("ENDPOINTS", "kubernetes"),
    .all("HOLDER", .words(["\(identityLeasePrefix)"])), "MACHINE TYPE", "kindest/node", "k3d-",
    .all(pods, .any("CONTAINER", "POD ID", "NODE", .all("MESSAGE", .any("Healthy", "Unhealthy")))),
    "API SERVER AVAILABLE", "PROVIDERID", "MACHINETYPE",
    .all("UP-TO-DATE", .any("NODE NAME", "INITIALIZED")),
    .all("ControlPlane - ", .test { $0.isSavedOutput }), .all("NODE", "COMPONENT"),
    .all("TAINTS", "node-role.kubernetes.io/"))
  private static let rows: Signature = .any(
    .all("Ready ", "control-plane"), .all(pods, .any("Running", "pod/", "k8s_")),
    .all("kubernetes ", ":6443"))
  private static let talosMembers = Signature.words(["\(talosMembersResourceType)"])
  package static let signature: Signature = .any(headings, rows, talosMembers)
  package static let traits: [ReaderTrait] = [.longOutput]

  package static func detect(_ input: FormatInput) -> Detection {
    let isObject = input.outline.contains { $0.has("node") && $0.has("metadata") }
    if isObject, input.matches(talosMembers) { return .possible }
    let isTable =
      input.matches(headings) || !input.isPage && !input.hasObjects && input.matches(rows)
    return isTable && !input.looksLikeJSON && !input.looksLikeScript ? .possible : .none
  }

  /// The resource type in `talosctl get members -o yaml`.
  private static let talosMembersResourceType: StaticString = "Members.cluster.talos.dev"

  /// The name prefix of API server identity leases.
  private static let identityLeasePrefix: StaticString = "apiserver-"

  /// The headings that identify a supported table.
  private static let identifyingHeadings: Set<String> = [
    "ROLES", "RESTARTS", "ENDPOINTS", "HOLDER", "MACHINE TYPE", "POD", "POD ID", "NAMES", "NODE",
    "TAINTS", "API SERVER AVAILABLE", "PROVIDERID", "MESSAGE", "ROLE", "NODE NAME",
    "INITIALIZED",
  ]

  package static func read(_ input: FormatInput) -> ReadResult {
    var tables = TextTable.tables(
      in: input.file,
      wanted: { headings in
        let isList =
          headings.contains("NAME") && !Set(["ROLE", "ROLES"]).isDisjoint(with: headings)
        return isList
          ? TextTable.isPrinted(headings, in: input)
          : !identifyingHeadings.isDisjoint(with: headings)
      },
      implied: { input.isPage ? nil : headings(above: $0) })
    if input.contains(talosMembersResourceType) {
      let specs = input.documents.documents.compactMap { $0.root["spec"] }
      let rows = specs.map { spec in
        ["HOSTNAME": spec.located("hostname"), "MACHINE TYPE": spec.located("machineType")]
          .compactMapValues(\.self)
      }
      tables = [TextTable(headings: ["MACHINE TYPE"], rows: rows)]
    }
    return ReadResult(parts: groupedIntoSnapshots(tables).flatMap { parts(of: $0, in: input) })
  }

  /// Groups the tables into snapshots. A table that repeats nodes or components starts a new one.
  private static func groupedIntoSnapshots(_ tables: [TextTable]) -> [[TextTable]] {
    var snapshots: [[TextTable]] = []
    var told: Set<String> = []
    for table in tables {
      let areNodes = !Set(["ROLES", "TAINTS"]).isDisjoint(with: table.headings)
      var tells: Set<String> = areNodes ? ["node"] : []
      if table.headings.contains("RESTARTS") {
        tells.formUnion(table.rows.compactMap { ComponentPod($0)?.component.program })
      }
      if snapshots.isEmpty || !told.isDisjoint(with: tells) {
        snapshots.append([])
        told = []
      }
      told.formUnion(tells)
      snapshots[snapshots.count - 1].append(table)
    }
    return snapshots
  }

  private static func parts(of tables: [TextTable], in input: FormatInput) -> [ClusterFragment] {
    func rows(_ headings: String...) -> [TextTable.Row] {
      tables.filter { !Set(headings).isDisjoint(with: $0.headings) }.flatMap(\.rows)
    }
    let members = installerNodes(
      rows("MACHINE TYPE", "ROLE", "NAMES").filter { $0["TAINTS"] == nil })
    let nodes =
      latest(rows("ROLES", "TAINTS").enumerated().compactMap { node($1, number: $0 + 1) }) + members
      + clusterctlTreeNodes(rows("MESSAGE"))
      + machines(
        rows("PROVIDERID", "NODE NAME"),
        ofControlPlanes: rows("API SERVER AVAILABLE", "INITIALIZED"))
    let podRows = rows("RESTARTS", "POD", "POD ID", "NAMES", "NODE")
    let pods = podRows.compactMap(ComponentPod.init)
    let isPart = tables.contains {
      ($0.hasInferredHeader || $0.isCut) && !Set(["ROLES", "ROLE"]).isDisjoint(with: $0.headings)
    }
    var part = ClusterFragment.nodes(nodes, isList: !isPart)
    if !members.isEmpty, let first = part?.nodes.first {
      // Talos and kOps run etcd on every control-plane machine.
      part?.topology = Located(.stacked, first.span)
      part?.memberList = .onEachNode
    }
    let components = rows("MESSAGE").compactMap { row in
      row["NAME"].map { ($0, row["STATUS"]?.value == "Healthy" ? nil : row["MESSAGE"]?.value) }
    }
    let serving = rows("ENDPOINTS").filter { $0["NAME"]?.value.hasPrefix("kubernetes") == true }
      .compactMap { $0["ENDPOINTS"] }.flatMap(addresses)
    let leaseHolders = rows("HOLDER").compactMap { $0["NAME"] }
      .filter { $0.value.hasPrefix("\(identityLeasePrefix)") }.map { Located("", $0.span) }
    var running = ComponentPod.add(pods, to: part)
    running?.addVIPHolders(podRows)
    // RKE2 has static pods as kubeadm does, but names its add-ons after itself.
    if podRows.contains(where: { $0["NAME"]?.value.hasPrefix("rke2-") == true }) {
      running?.stated.management = Management(.rke2, evidence: .output)
    }
    // If control-plane pods name their nodes, the remaining nodes are workers.
    if nodes.isEmpty, running?.nodes.count ?? 0 > 1 {
      let all = Set(podRows.compactMap { $0["NODE"]?.value })
      running?.stated.workerNames = all.subtracting(pods.map(\.machine.value))
    }
    return [
      running, Self.statuses(components), .serving(serving.isEmpty ? leaseHolders : serving),
    ].compactMap(\.self)
  }

  /// Returns the latest record of each node, because `--watch` prints a line per change.
  private static func latest(_ nodes: [NodeRecord]) -> [NodeRecord] {
    let latest = Dictionary(nodes.map { ($0.name.value, $0) }) { $1 }
    return nodes.map(\.name.value).uniqued.compactMap { latest[$0] }
  }

  /// Infers the missing header for a row of nodes, pods or API server endpoints.
  private static func headings(above cells: [String]) -> [String]? {
    if cells.count == 3, cells[0] == "kubernetes", cells[1].hasSubstring(":6443") {
      return ["NAME", "ENDPOINTS", "AGE"]
    }
    if cells.count == 1, cells[0].hasPrefix("pod/") { return ["POD"] }
    // `docker ps | grep etcd` and `crictl ps | grep etcd`
    if cells[0].count > 11, cells[0].allSatisfy(\.isHexDigit) {
      let names = Component.allCases.map { $0.program + "-" }
      return cells.map { cell in
        if cell.hasPrefix("k8s_") { return "NAMES" }
        return names.contains(where: cell.hasPrefix) ? "POD" : ""
      }
    }
    if cells.count >= 5, cells[1].hasPrefix("Ready") || cells[1].hasPrefix("NotReady"),
      cells[4].hasPrefix("v")
    {
      return ["NAME", "STATUS", "ROLES", "AGE", "VERSION", "INTERNAL-IP", "EXTERNAL-IP"]
    }
    let pod = ["NAME", "READY", "STATUS", "RESTARTS", "AGE", "IP", "NODE"]
    for (place, headings) in [pod, ["NAMESPACE"] + pod].enumerated() {
      guard cells.count >= place + 5, cells[place + 1].hasSubstring("/"),
        cells[place + 1].utf8.allSatisfy({ $0.isDigit || $0 == UInt8(ascii: "/") }),
        Component.allCases.contains(where: { cells[place].hasPrefix($0.program + "-") })
      else { continue }
      return headings
    }
    return nil
  }

  /// Returns the addresses in `10.0.0.1:6443,10.0.0.2:6443 + 1 more...`, with an empty string for
  /// each omitted one.
  static func addresses(_ cell: Located<String>) -> [Located<String>] {
    let named = cell.pieces.compactMap { piece -> Located<String>? in
      let text = piece.value.prefix { $0 != " " }
      guard let host = HostPort.parse(String(text))?.host, IPAddress.parse(host) != nil else {
        return nil
      }
      let start = Int(piece.span.start)
      return Located(host, Span(cell.span.file, start, start + text.utf8.count))
    }
    let words = cell.value.split(separator: " ")
    guard words.last?.hasPrefix("more") == true,
      let rest = words.dropLast().last.flatMap({ Int($0) }),
      (1...maxReplicas).contains(rest), !named.isEmpty
    else { return named }
    return named + Array(repeating: Located("", cell.span), count: rest)
  }

  /// Returns the node in a row, or `nil` if the row is not one. `number` tells redacted names apart.
  package static func node(_ row: TextTable.Row, number: Int = 0) -> NodeRecord? {
    // A stray line between tables, such as `10:05`, is not a node.
    guard let name = row["NAME"], row.count > 1 else { return nil }
    let bare = name.map { name in
      let name = name.drop { "# ".contains($0) }
      return String(name.hasPrefix("node/") ? name.dropFirst(5) : name)
    }
    var record = NodeRecord(name: RedactedName.madeUnique(bare, row: number))
    for role in ((row["ROLES"] ?? row["ROLE"])?.value ?? "").split(separator: ",") {
      record.add(role: String(role), at: name.span)
    }
    for taint in (row["TAINTS"]?.value ?? "").split(separator: ",")
    where taint.hasPrefix(NodeRecord.rolePrefix) {
      record.add(role: String(taint.dropFirst(NodeRecord.rolePrefix.count)), at: name.span)
    }
    record.kubelet = row["VERSION"]
    record.system = row["OS-IMAGE"]
    let states = (row["STATUS"]?.value ?? "").split(separator: ",")
    record.isReady = states.contains("Ready")
    if states.contains("SchedulingDisabled") { record.outage = .cordoned }
    if states.contains("NotReady") || states.contains("Unknown") {
      record.outage = .notReady(since: nil)
    }
    record.addresses = ["INTERNAL-IP", "EXTERNAL-IP"].compactMap { row[$0] }
    for (heading, level) in [("REGION", "region"), ("ZONE", "zone")] {
      guard let place = row[heading] else { continue }
      record.domains.append(FailureDomain(level: level, names: [place.value], span: place.span))
    }
    if let labels = row["LABELS"] {
      for label in labels.value.split(separator: ",") {
        record.read(label: labels.map { _ in String(label) })
      }
    }
    return record
  }
}

/// Tables that list control-plane machines without node roles.
extension NodeTableFormat {
  /// The largest plausible number of control-plane replicas.
  package static let maxReplicas = 100

  /// Returns a node for each replica in `kubectl get kubeadmcontrolplane`, v1beta1 or v1beta2. The
  /// table does not say which replicas are not ready, so the last ones are marked.
  static func replicas(_ row: TextTable.Row) -> [NodeRecord] {
    func number(_ heading: String) -> Int? {
      row[heading].flatMap { Int($0.value) }.flatMap { (0...maxReplicas).contains($0) ? $0 : nil }
    }
    guard let name = row["NAME"],
      let count = number("REPLICAS") ?? number("CURRENT") ?? number("DESIRED"), count > 0
    else { return [] }
    let ready = [number("READY"), number("AVAILABLE"), number("UNAVAILABLE").map { count - $0 }]
      .compactMap(\.self).min()
    return (1...count).map { number in
      var record = NodeRecord(name: name.map { "\($0)-\(number)" })
      record.isControlPlane = true
      record.isReady = number <= ready ?? 0
      if number > ready ?? count { record.outage = .notReady(since: nil) }
      return record
    }
  }

  /// Returns the machines in the tree of `clusterctl describe cluster`, which collapses similar
  /// ones into `3 Machines...` (Cluster API cmd/clusterctl/cmd/describe_cluster.go).
  static func clusterctlTreeNodes(_ rows: [TextTable.Row]) -> [NodeRecord] {
    var isBelow = false
    return rows.flatMap { row -> [NodeRecord] in
      let words = (row["NAME"]?.value ?? "").split { " ├└─│".contains($0) }
      guard let name = row["NAME"], let last = words.last else { return [] }
      let count = last == "Machines..." ? words.first.flatMap { Int($0) } : nil
      guard count != nil || last.hasPrefix("Machine/") else {
        if last.hasSubstring("/") || last == "Workers" { isBelow = words[0] == "ControlPlane" }
        return []
      }
      let isDown =
        row["READY"]?.value == "False" || row.values.contains { $0.value == "Ready: False" }
      return (0..<min(max(count ?? 1, 0), maxReplicas)).map { number in
        let own = count == nil ? String(last.dropFirst(8)) : "machine-\(number + 1)"
        var record = NodeRecord(name: name.map { _ in own })
        record.isControlPlane = isBelow
        record.isReady = row["READY"]?.value == "True"
        if isDown { record.outage = .notReady(since: nil) }
        return record
      }
    }
  }

  /// Returns the nodes in an installer's table. `kops validate cluster` lists instance groups and
  /// then nodes, and `kops get ig` only groups. `talosctl get members` repeats all nodes for each
  /// queried one.
  static func installerNodes(_ rows: [TextTable.Row]) -> [NodeRecord] {
    let nodes = rows.filter { $0["READY"] != nil }
    return (nodes.isEmpty ? rows : nodes).flatMap { row -> [NodeRecord] in
      let isOfKind = row["IMAGE"]?.value.hasPrefix("kindest/node") == true
      guard let name = row["HOSTNAME"] ?? row["NAME"] ?? row["NAMES"],
        let told = row["MACHINE TYPE"] ?? row["ROLE"] ?? (isOfKind ? name : nil)
      else { return [] }
      let role = told.value.inLowercase
      let count = row["MIN"].flatMap { Int($0.value) } ?? 1
      return (0..<min(max(count, 0), maxReplicas)).map { number in
        var record = NodeRecord(name: count == 1 ? name : name.map { "\($0)-\(number + 1)" })
        record.isControlPlane =
          ["controlplane", "master", "server"].contains(role) || role.hasSubstring("control-plane")
        record.system = row["OPERATING SYSTEM"]
        // k3d prints `exited`, and Docker prints `Exited (0) 2 hours ago`.
        let isStopped = row["STATUS"]?.value.inLowercase.hasPrefix("exited") == true
        record.isReady = row["READY"]?.value == "True"
        if isStopped || row["READY"]?.value == "False" { record.outage = .notReady(since: nil) }
        return record
      }
    }.uniqued(by: \.name.value)
  }

  /// Returns the zone in `aws:///ZONE/INSTANCE` or `gce://PROJECT/ZONE/NAME`. Other providers omit it.
  private static func zone(inProviderID id: String) -> String? {
    let steps = id.split(separator: "/")
    let hasZone =
      steps.first == "aws:" && steps.count == 3 || steps.first == "gce:" && steps.count == 4
    return hasZone ? String(steps[steps.count - 2]) : nil
  }

  /// Returns the Machines, and the replicas of each control plane whose own Machines are not listed. Cluster API names
  /// a Machine after its control plane.
  static func machines(_ rows: [TextTable.Row], ofControlPlanes planes: [TextTable.Row])
    -> [NodeRecord]
  {
    func owns(_ plane: TextTable.Row, _ row: TextTable.Row) -> Bool {
      guard let owner = plane["NAME"]?.value, let name = row["NAME"]?.value else { return false }
      return name.hasPrefix(owner + "-") && !name.dropFirst(owner.count + 1).contains("-")
    }

    let listed = rows.compactMap { row in
      var record = machine(row)
      if planes.contains(where: { owns($0, row) }) { record?.isControlPlane = true }
      return record
    }
    return planes.filter { plane in !rows.contains { owns(plane, $0) } }.flatMap(replicas) + listed
  }

  /// Reads a row of `kubectl get machines`, and infers the control-plane role from the name.
  static func machine(_ row: TextTable.Row) -> NodeRecord? {
    guard let name = row["NAME"] else { return nil }
    var record = NodeRecord(name: row["NODENAME"] ?? row["NODE NAME"] ?? name)
    let suffix = name.value.trimmingPrefix(row["CLUSTER"]?.value ?? "")
    record.isControlPlane =
      ["control-plane", "master"].contains(where: name.value.hasSubstring)
      || ["-cp-", "-controlplane-"].contains(where: String(suffix).hasSubstring)
    if let id = row["PROVIDERID"], let zone = zone(inProviderID: id.value) {
      record.domains = [FailureDomain(level: "zone", names: [zone], span: id.span)]
    }
    let isRunning = row["PHASE"].map { $0.value == "Running" } ?? true
    let isUnready = ["READY", "AVAILABLE"].contains {
      ["False", "Unknown"].contains(row[$0]?.value)
    }
    record.isReady = row["READY"]?.value == "True"
    if !isRunning || isUnready { record.outage = .notReady(since: nil) }
    return record
  }

  /// Reads `kubectl get componentstatuses`. Its `etcd-N` rows come in any order and are not members, so only the
  /// address in the message of an unhealthy one counts.
  static func statuses(_ rows: [(name: Located<String>, error: String?)]) -> ClusterFragment? {
    // If the command was repeated, the last result wins.
    let latest = rows.reversed().filter { $0.name.value.hasPrefix("etcd-") }.uniqued(
      by: \.name.value)
    guard let first = latest.last else { return nil }
    var part = ClusterFragment.live(.nodeDump, at: first.name.span)
    let outages = latest.reversed().compactMap { name, error -> Outage? in
      let words = (error ?? "").split { " \"\\".contains($0) }
      guard
        let url = words.first(where: { $0.hasPrefix("http") }).flatMap({
          EndpointURL.parse(String($0))
        }), !url.isLoopback
      else { return nil }
      return Outage(.etcdMember, url.host, .silent, at: name.span)
    }
    part.stated.outages = outages.isEmpty ? nil : outages
    return part
  }
}
