internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Reads single values: counts, topologies, names and addresses.
extension DescriptionReader {
  /// Reads a Boolean, a number or a string under a known key, and returns whether it was understood.
  mutating func readScalar(_ entry: Entry, _ keyTerms: KeyTerms, _ scope: Scope) -> Bool {
    guard scope.machine == nil else { return false }

    if let isOn = entry.value.boolean {
      // YAML reads the name in `zone: y` as a Boolean.
      let isDomainName = keyTerms.level != nil && entry.value.text.count <= 2
      if !isDomainName { return readSwitch(entry, isOn: isOn, keyTerms: keyTerms, scope) }
    }
    if let number = entry.value.number, !keyTerms.has(.version) {
      return readNumber(number, entry, keyTerms, scope)
    }

    // A placeholder such as `TODO` is not a known value.
    guard let text = facts.known(entry.value, entry.key.text) else { return false }
    return readString(text, of: entry, keyTerms: keyTerms, scope)
  }

  /// Reads `keepalived: true`, `enabled: true` or `external_etcd: false`.
  private mutating func readSwitch(_ entry: Entry, isOn: Bool, keyTerms: KeyTerms, _ scope: Scope)
    -> Bool
  {
    if keyTerms.terms.count == 1, let kind = keyTerms.balancerKinds.first, scope.role == .balancers
    {
      if isOn {
        readBalancerKinds(keyTerms, at: entry.key.span, scope)
        return true
      }
      // `keepalived: false` adds nothing, whereas `managed: false` may matter.
      if kind != .cloud {
        result.inert.append(entry.value.span)
        return true
      }
    }

    if keyTerms.terms == [.enabled] {
      // The mapping that holds `enabled` has been read with its value.
      if isOn { result.inert.append(entry.value.span) }
      return isOn
    }

    // `no` is a word for a count, but it negates the key in `no_external_etcd: true`.
    guard !keyTerms.has(.count) else { return false }
    return readTopology(isOn, entry, keyTerms, scope)
  }

  /// Reads a string as the first of these that fits: failure domains, the managing tool, a keyword,
  /// the Kubernetes version, the cluster's name, or hosts.
  private mutating func readString(
    _ text: Located<String>, of entry: Entry, keyTerms: KeyTerms, _ scope: Scope
  ) -> Bool {
    let key = entry.key.text.inLowercase
    if let level = keyTerms.level, keyTerms.hasOnly(.domain(level)) {
      let isPlural = key.hasSuffix("s")
      if level == "zone" || isPlural { return readDomains(entry, level: level, scope) }
    }

    let mayNameTool = keyTerms.hasOnly(.layout) && key != "cluster"
    if mayNameTool, readDistribution(text) { return true }
    if readWord(text, keyTerms, scope) { return true }

    if Self.isKubernetesVersionKey(keyTerms, in: scope) {
      guard KubernetesVersion.parse(text.value)?.major == 1 else { return false }
      result.versions.append(text)
      return true
    }
    if Self.isClusterNameKey(key, terms: keyTerms, in: scope) {
      result.names.append(text)
      return true
    }
    return readHosts(text, of: entry, keyTerms: keyTerms, scope)
  }

  /// Returns whether a key is `version` or `kubernetes`, and not the version of a part such as etcd.
  private static func isKubernetesVersionKey(_ terms: KeyTerms, in scope: Scope) -> Bool {
    guard terms.has(.version) || terms.terms == [.kubernetes] else { return false }
    return terms.hasOnly(.version) && [nil, .controlPlane].contains(scope.terms.subject)
  }

  /// Returns whether a lowercase key is `name` or `cluster`, and not the name of a part or a machine.
  private static func isClusterNameKey(_ key: String, terms: KeyTerms, in scope: Scope) -> Bool {
    let isAboutPart =
      scope.terms.subject != nil || scope.terms.has(.machines) || scope.terms.has(.vip)
    guard !isAboutPart, terms.hasOnly(.name) else { return false }
    return terms.has(.name) || key == "cluster"
  }

  /// Reads a string that has several hosts, an address, or the name of one machine.
  private mutating func readHosts(
    _ text: Located<String>, of entry: Entry, keyTerms: KeyTerms, _ scope: Scope
  ) -> Bool {
    if Self.listsSeveralHosts(text.value) { return readHostList(entry, keyTerms, scope) }
    if readAddress(text.withoutCredentials, keyTerms, scope) { return true }
    if readBalancerName(text, keyTerms, scope) { return true }

    let isSingleHost =
      switch scope.role {
      case .members: HostReference(text).host != nil
      case .balancers: entry.key.text.inLowercase.hasSuffix("host") && KeyTerms(text.value) == nil
      case .nodes, nil: false
      }
    guard isSingleHost else { return false }
    return readHostList(entry, keyTerms, scope)
  }

  /// Returns whether a string is a list. Without commas, every word must look like a host: `m1 m2 m3`.
  private static func listsSeveralHosts(_ text: String) -> Bool {
    if text.hasSubstring(",") { return true }
    let words = text.split(whereSeparator: \.isWhitespace)
    return words.count > 1
      && words.allSatisfy { word in word.contains { $0.isNumber || $0 == "." } }
  }

  /// Reads a number of failure domains or machines, or the port of the load balancer.
  private mutating func readNumber(_ number: Int, _ entry: Entry, _ own: KeyTerms, _ scope: Scope)
    -> Bool
  {
    if let level = own.level { return readDomainCount(number, entry, own, level: level, scope) }
    if own.terms == [.port], scope.role == .balancers, (1...65535).contains(number) {
      result.balancer.port = Located(number, entry.value.span)
      return true
    }
    let isCount = own.hasOnly { term in
      switch term {
      case .count, .machines, .topology, .balancer: true
      default: false
      }
    }
    guard isCount, own.subject != nil || own.has(.count) || own.has(.machines) else { return false }
    if scope.terms.subject == .worker {
      result.workers = Located(max(0, number), entry.value.span)
      return true
    }
    let isGuess =
      scope.terms.subject == nil && (scope.terms.has(.machines) || scope.domains.isEmpty)
    guard let role = scope.role ?? (isGuess ? .nodes : nil) else { return false }
    if own.topology != nil { _ = readTopology(true, entry, own, scope) }
    readBalancerKinds(own, at: entry.key.span, scope)
    let machines = counted(number, entry.value, origin: .count(entry.value), scope.domains)
    add(machines, as: role, entry, isPart: !scope.domains.isEmpty, isGuess: isGuess)
    return true
  }

  /// Reads `external_etcd: true`, `stacked: false` or `etcd_on_masters: true`.
  mutating func readTopology(_ isOn: Bool, _ entry: Entry, _ own: KeyTerms, _ scope: Scope)
    -> Bool
  {
    let subjects = scope.terms.subjects
    let isAboutEtcd = subjects.last == .component(.etcd)
    let isOnNodes = own.subjects.contains(.controlPlane) && subjects.contains(.component(.etcd))
    let isPlain = entry.key.text.inLowercase.hasSubstring("stacked")
    guard let topology = own.topology ?? (isOnNodes ? .stacked : nil),
      isAboutEtcd || isOnNodes || isPlain
    else { return false }
    let other: EtcdCluster.Topology = topology == .stacked ? .external : .stacked
    result.topologies.append(Located(isOn ? topology : other, entry.key.span))
    return true
  }

  /// Reads a value that is itself a word: a topology, an endpoint policy or a kind of load balancer.
  private mutating func readWord(_ text: Located<String>, _ own: KeyTerms, _ scope: Scope) -> Bool {
    let subject = scope.terms.subject
    if subject == .component(.etcd), own.hasOnly(.endpoint, .machines), own.subject != nil,
      own.terms.count > 1, let policy = EndpointPolicy(rawValue: text.value)
    {
      result.endpointPolicy = Located(policy, text.span)
      return true
    }
    guard own.hasOnly(.layout, .vip, .role, .domain("site")) else { return false }
    if subject == .loadBalancer || scope.terms.has(.vip) {
      let kinds = Self.balancerKinds(in: text)
      result.balancer.kinds += kinds
      return !kinds.isEmpty
    }
    guard let whole = KeyTerms(phrase: text.value), !whole.has(.witness),
      !whole.has(.topology(.stacked)) || !whole.has(.topology(.external))
    else { return false }
    let isAboutEtcd = (scope.terms + whole).subjects.contains(.component(.etcd))
    let word = text.value.inLowercase
    // `internal` and `local` describe many things besides etcd.
    let isOnNodes = word == "internal" || whole.topology == nil && whole.subject == .controlPlane
    let topology = isAboutEtcd && isOnNodes ? .stacked : whole.topology
    guard let topology,
      isAboutEtcd
        || [nil, .controlPlane].contains(subject) && EtcdCluster.Topology(rawValue: word) != nil
    else { return false }
    result.topologies.append(Located(topology, text.span))
    return true
  }

  /// Reads the endpoint, the VIP or the address of a load balancer.
  private mutating func readAddress(_ text: Located<String>, _ own: KeyTerms, _ scope: Scope)
    -> Bool
  {
    let isAddress = own.hasOnly { term in
      switch term {
      case .address, .endpoint, .vip, .machines, .name, .balancer: true
      default: false
      }
    }
    guard isAddress, let url = EndpointURL.parse(text.value),
      !url.isNamed || url.host.hasSubstring(".") || !EndpointURL.isBareHost(text.value),
      !url.host.hasSubstring("@"), scope.role != .members, scope.terms.subject != .worker
    else { return false }
    readBalancerKinds(own, at: text.span, scope)
    result.networks += [IPNetwork(text.value)].compactMap(\.self)
    if scope.terms.has(.vip) {
      result.balancer.add(text, parsed: url, isVIP: true)
    } else if scope.role == .balancers, !own.has(.endpoint) {
      let host = result.balancer.add(text, parsed: url, isVIP: false)
      if own.has(.machines), !url.isNamed { result.balancer.calledHost = host }
    } else if scope.terms.has(.endpoint) || scope.terms.subject == .component(.apiServer) {
      result.endpoints.append(text)
    } else {
      return false
    }
    return true
  }

  // MARK: Load balancers

  /// Reads `bgp: true` or `mode: bgp` for the VIP.
  mutating func readBGP(_ entry: Entry, _ scope: Scope) -> Bool {
    let key = entry.key.text.inLowercase
    guard
      scope.role == .balancers || scope.terms.has(.vip)
        || key == "bgp" && scope.path.count == 1 && entry.value.boolean != nil,
      entry.value.text.inLowercase == "bgp"
        || key.hasPrefix("bgp") && (entry.value["enabled"] ?? entry.value).boolean != false
    else { return false }
    result.balancer.bgp = entry.value.span
    result.inert.append(entry.value.span)
    return true
  }

  private mutating func readBalancerName(_ text: Located<String>, _ own: KeyTerms, _ scope: Scope)
    -> Bool
  {
    guard scope.role == .balancers, own.terms == [.name], !scope.terms.has(.vip) else {
      return false
    }
    result.balancer.name = text.withoutCredentials
    return true
  }

  /// Reads the kinds that a key names, as `haproxy_hosts` does.
  mutating func readBalancerKinds(_ own: KeyTerms, at span: Span, _ scope: Scope) {
    guard scope.role == .balancers else { return }
    result.balancer.kinds += own.balancerKinds.map { Located($0, span) }
  }

  /// Returns whether a value or a key names a hardware load balancer.
  static func isAppliance(_ text: String) -> Bool {
    ["f5", "bigip", "netscaler", "citrix", "kemp", "avi", "hardware", "appliance"].contains(
      where: Words.normalized(text).hasPrefix) && !text.hasSubstring(".")
  }

  /// Returns the kinds that a value names, as `haproxy + keepalived` does.
  static func balancerKinds(in text: Located<String>) -> [Located<LoadBalancer.Kind>] {
    let kinds =
      LoadBalancer.Kind(rawValue: text.value).map { [$0] }
      ?? (isAppliance(text.value) ? [.other] : nil) ?? KeyTerms(phrase: text.value)?.balancerKinds
      // The rest is a model or a tier, as in `azure-standard`. A host name has a digit or a dot.
      ?? (text.value.contains { $0.isNumber || $0 == "." }
        ? [] : KeyTerms.words(of: text.value).flatMap { KeyTerms($0)?.balancerKinds ?? [] })
    return kinds.map { kind in
      Located(kind == .cloud && !namesManagedService(text.value) ? .other : kind, text.span)
    }
  }

  /// The words that may accompany a cloud or its product in the name of a managed load balancer.
  private static let serviceWords = Set(
    """
    amazon google microsoft oracle oci ibm alibaba hetzner digitalocean ovh scaleway openstack elastic \
    load balancer balancing loadbalancer lb network application classic gateway standard basic \
    premium tcp l layer passthrough internal external public private regional global zonal zone \
    redundant cross multi az ha provider service fully native by the with
    """.split(separator: " ").map(String.init))

  /// Returns whether every word of a value belongs to the name of a managed service. In `customer-managed`
  /// or `aws-vm`, one does not.
  private static func namesManagedService(_ text: String) -> Bool {
    KeyTerms.words(of: text).allSatisfy { word in
      serviceWords.contains(word.inLowercase)
        || KeyTerms(word)?.hasOnly(.balancer(.cloud), .layout) == true
    }
  }

  /// Returns a list of hosts, or `nil` for anything else, such as `backends: [masters]`.
  static func backends(in node: DataNode) -> Located<[Located<String>]>? {
    let hosts = node.texts.map(\.withoutCredentials)
    guard !hosts.isEmpty, hosts.count == node.count,
      hosts.allSatisfy({ KeyTerms($0.value) == nil && EndpointURL.parse($0.value) != nil })
    else { return nil }
    return Located(hosts, node.span)
  }
}
