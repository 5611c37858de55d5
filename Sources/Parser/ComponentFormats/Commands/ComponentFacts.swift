package import ClusterModel
internal import FormatSupport
package import Syntax

/// Derives node and cluster facts from a component's flags, for manifests, units and scripts alike.
package enum ComponentFacts {
  /// Returns the node fragment for a command and its config files, or `nil` for a secondary
  /// scheduler.
  package static func part(of command: CommandLayers) -> ClusterFragment? {
    guard command.isPrimaryComponent else { return nil }
    var part = ClusterFragment(
      format: command.own.format, anchor: command.own.anchor, isWhole: false)
    add(command, to: &part)
    part.stated.marks = command.facts.takeMarks()
    return part
  }

  /// Returns the node fragment for flag sets, of which later ones override earlier ones.
  package static func part(of layers: [FlagSet], file: SourceFile) -> ClusterFragment {
    let format = layers.last?.format ?? .commandLine
    let anchor = layers.last?.anchor ?? Span(file.id, 0, 0)
    var part = ClusterFragment(format: format, anchor: anchor, isWhole: false)
    add(layers, to: &part, files: [file])
    return part
  }

  /// Adds a command and its config files to a node fragment.
  static func add(_ command: CommandLayers, to part: inout ClusterFragment) {
    let file = command.facts.file
    add(command.sets, to: &part, files: [file] + command.files)
    part.includedFiles += command.files.map(\.id).filter { $0 != file.id }
    part.missingFacts += command.missingFacts
    part.stated.keyRings += command.keyRings
  }

  private static func add(
    _ layers: [FlagSet], to part: inout ClusterFragment, files: [SourceFile]
  ) {
    guard let top = layers.last else { return }
    part.flagSets += layers
    let isIncomplete = layers.lazy.map(\.absence).first { $0 != .isDefault }
    let set = FlagSet(
      component: top.component, machines: top.machines, flags: layers.flatMap(\.flags),
      absence: isIncomplete ?? .isDefault, style: top.style, anchor: top.anchor, format: top.format)
    switch set.component {
    case .apiServer: addAPIServer(set, to: &part)
    case .controllerManager, .scheduler: addLocalAPIConnection(set, to: &part)
    case .etcd: addEtcd(set, to: &part, files: files)
    }
  }

  private static func addAPIServer(_ set: FlagSet, to part: inout ClusterFragment) {
    // OpenShift's operator lists every member (cluster-kube-apiserver-operator, etcdendpoints).
    if let own = set.flag("openshift-config") { part.endpointPolicy = Located(.all, own.entrySpan) }
    for name in ["advertise-address", "bind-address"] {
      guard let text = located(set.flag(name)), HostEntry.isSpecific(text.value) else { continue }
      part.machineHint = part.machineHint ?? text
    }
  }

  /// Records a connection to the local API server if `--master` is a loopback address.
  private static func addLocalAPIConnection(_ set: FlagSet, to part: inout ClusterFragment) {
    guard let text = located(set.flag("master")),
      let host = host(of: text.value), HostName.isLoopback(host.inLowercase)
    else { return }
    part.connections[set.component] = Located(.local, text.span)
  }

  private static func addEtcd(_ set: FlagSet, to part: inout ClusterFragment, files: [SourceFile]) {
    part.etcdAnchor = part.etcdAnchor ?? set.anchor
    let own = localMember(set, files)
    let flag = set.flag(InitialCluster.flag)
    let file = flag.flatMap { flag in files.first { $0.id == flag.valueSpan.file } }
    let initial = flag.flatMap { InitialCluster($0, in: file) }
    let ownEntry = initial?.entries.first { $0.name.value == own.name?.value }
    let otherPeerURLs = (ownEntry?.urls ?? []) + urls(set, ["listen-peer-urls"], files)
    part.machineHint = part.machineHint ?? hint(of: own, otherPeerURLs: otherPeerURLs)

    guard let initial else {
      // The number of members can be known even if their addresses are not.
      let open = flag.map { file?.text($0.valueSpan).split(separator: ",") ?? [] } ?? []
      let isList =
        Set(open).count > 1 && open.allSatisfy { $0.hasSubstring("=") && $0.hasSubstring("://") }
      part.members += isList ? open.map { _ in MemberFact(at: set.anchor) } : [own]
      if isList, set.flag("initial-cluster-state")?.text != "existing" {
        part.memberList = .complete(set.anchor)
      }
      return
    }
    // A repeated name is one member with several URLs.
    var members = initial.entries.map { MemberFact(name: $0.name, peers: $0.urls, at: $0.span) }
    let index = members.firstIndex { member in
      if let name = own.name { return member.name?.value == name.value }
      return member.peerURLs.contains { url in own.peerURLs.contains { $0.value == url.value } }
    }
    if let index {
      members[index].clientURLs = own.clientURLs
      members[index].listenURLs = own.listenURLs
    } else {
      // etcd would fail to start. The rule for that needs both names, so nothing is dropped here.
      if members.isEmpty { members.append(own) }
    }
    part.members += members
    // kubeadm lists only the members that had joined so far, and a list of one is the default.
    let state = set.flag("initial-cluster-state")
    // An environment file does not show every flag, but it is where the state would be set.
    let isDefault = set.absence == .isDefault || set.format == .environmentFile
    let isNew = state.map { $0.text == "new" } ?? isDefault
    // A member that is missing from the list cannot start with it.
    let isOwn = index != nil || own.name == nil
    if members.count >= 2, isNew, isOwn { part.memberList = .complete(initial.span) }
  }

  /// Returns the member that this command line runs.
  private static func localMember(_ set: FlagSet, _ files: [SourceFile]) -> MemberFact {
    var member = MemberFact(
      name: located(set.flag("name")),
      peers: urls(set, ["initial-advertise-peer-urls", "listen-peer-urls"], files),
      clients: urls(set, ["advertise-client-urls", "listen-client-urls"], files), at: set.anchor)
    member.listenURLs = urls(set, ["listen-client-urls"], files).filter { url in
      host(of: url.value).map(HostEntry.isSpecific) ?? false
    }
    return member
  }

  /// Returns the URLs of the first flag that has a specific (non-wildcard) address.
  private static func urls(
    _ set: FlagSet, _ names: [String], _ files: [SourceFile]
  ) -> [Located<String>] {
    for name in names {
      let all = set.flag(name).flatMap { flag in
        flag.list(in: files.first { $0.id == flag.valueSpan.file })
      }
      let useful = (all ?? []).filter { url in
        host(of: url.value).map { IPAddress.parse($0)?.isUnspecified != true } ?? false
      }
      if !useful.isEmpty { return useful }
    }
    return []
  }

  /// Returns the host that most of the member's URLs use, or else the member's name. The majority
  /// decides because one URL may have been copied from another member's config. A tie goes to the peer
  /// URL, because members can share a client address.
  private static func hint(of member: MemberFact, otherPeerURLs: [Located<String>]) -> Located<
    String
  >? {
    func hosts(of urls: [Located<String>]) -> [Located<String>] {
      urls.compactMap { url in
        host(of: url.value).flatMap { HostEntry.isSpecific($0) ? place(of: $0, in: url) : nil }
      }
    }
    let all = hosts(of: member.clientURLs + member.peerURLs + member.listenURLs + otherPeerURLs)
    let peerHosts = hosts(of: member.peerURLs).map(\.value)

    func rank(_ host: Located<String>) -> (votes: Int, peer: Int) {
      (all.count { $0.value == host.value }, peerHosts.contains(host.value) ? 1 : 0)
    }
    return all.max { rank($0) < rank($1) } ?? member.name
  }

  /// Returns the host with its exact span if the URL appears verbatim, or else with the URL's span.
  private static func place(of host: String, in url: Located<String>) -> Located<String> {
    let text = url.value
    guard url.span.range.count == text.utf8.count, let range = text.rangeOfSubstring(host) else {
      return Located(host, url.span)
    }
    let start = Int(url.span.start) + text[..<range.lowerBound].utf8.count
    return Located(host, Span(url.span.file, start, start + host.utf8.count))
  }

  private static func located(_ flag: Flag?) -> Located<String>? {
    guard let flag, let text = flag.text, !text.isEmpty, !flag.isBare else { return nil }
    return Located(text, flag.valueSpan)
  }

  private static func host(of text: String) -> String? {
    text.hasSubstring("://") ? EndpointURL.parse(text)?.host : HostPort.parse(text)?.host
  }
}
