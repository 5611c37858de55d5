internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Reads single values: counts, topologies, names and addresses.
extension DescriptionReader {
  /// Reads a Boolean, a number or a string under a known key, and returns whether it was understood.
  /// `keyTerms` has the terms of this key alone, and `scope.pathTerms` adds those of the keys above it.
  mutating func readScalar(_ entry: Entry, _ keyTerms: KeyTerms, _ scope: Scope) -> Bool {
    // `MachineItem` reads the values of a single machine.
    guard !scope.isInsideMachine else { return false }

    if let isOn = entry.value.boolean {
      // YAML reads the short names in `zone: y` and `site: no` as Booleans.
      let isDomainName = keyTerms.domainType != nil && entry.value.text.count <= 2
      if !isDomainName { return readSwitch(entry, isOn: isOn, keyTerms: keyTerms, scope) }
    }
    if entry.value.saysNone, readBalancerSwitch(Located(false, entry.value.span), keyTerms, scope) {
      return true
    }
    // A version is read as a string, even if it looks like a number.
    if let number = entry.value.number, !keyTerms.has(.version) {
      return readNumber(number, entry, keyTerms, scope)
    }

    // `facts.known` returns the text, unless it is a placeholder such as `TODO`.
    guard let text = facts.known(entry.value, entry.key.text) else { return false }
    return readString(text, of: entry, keyTerms: keyTerms, scope)
  }

  /// Reads a string as the first of these that fits: failure domains, the managing tool, a keyword,
  /// the Kubernetes version, the cluster's name, or hosts.
  private mutating func readString(
    _ text: Located<String>, of entry: Entry, keyTerms: KeyTerms, _ scope: Scope
  ) -> Bool {
    let key = entry.key.text.inLowercase
    if let level = keyTerms.domainType, keyTerms.hasOnly(.domain(level)) {
      // A single `site` or `location` may be a keyword instead: `etcd: {location: external}`.
      let isPlural = key.hasSuffix("s")
      if level == "zone" || isPlural { return readDomains(entry, level: level, scope) }
    }

    // `type: k3s` names the tool, but `cluster: k3s` names the cluster.
    let mayNameTool = keyTerms.hasOnly(.layout) && key != "cluster"
    if mayNameTool, readDistribution(text) { return true }
    if readKeyword(text, keyTerms, scope) { return true }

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
    return terms.hasOnly(.version) && [nil, .controlPlane].contains(scope.pathTerms.subject)
  }

  /// Returns whether a lowercase key is `name` or `cluster`, and not the name of a part or a machine.
  private static func isClusterNameKey(_ key: String, terms: KeyTerms, in scope: Scope) -> Bool {
    let isAboutPart =
      scope.pathTerms.subject != nil || scope.pathTerms.has(.machines) || scope.pathTerms.has(.vip)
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

    // `etcd: 10.0.0.1` and `lb_host: lb1` are lists of one machine, unlike `lb_host: haproxy`.
    let isSingleHost =
      switch scope.role {
      case .members: HostReference(text).host != nil
      case .balancers: entry.key.text.inLowercase.hasSuffix("host") && !KeyTerms.isKnown(text.value)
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
  private mutating func readNumber(
    _ number: Int, _ entry: Entry, _ keyTerms: KeyTerms, _ scope: Scope
  )
    -> Bool
  {
    if let level = keyTerms.domainType {
      return readDomainCount(number, entry, keyTerms, level: level, scope)
    }
    if keyTerms.terms == [.port], scope.role == .balancers, (1...65535).contains(number) {
      result.balancer.port = Located(number, entry.value.span)
      return true
    }
    return readMachineCount(number, entry, keyTerms, scope)
  }

  /// Reads `masters: 3`, `external_etcd_nodes: 3` or `haproxy_count: 2`.
  private mutating func readMachineCount(
    _ number: Int, _ entry: Entry, _ keyTerms: KeyTerms, _ scope: Scope
  ) -> Bool {
    let hasOnlyCountTerms = keyTerms.hasOnly { term in
      switch term {
      case .count, .machines, .topology, .balancer: true
      default: false
      }
    }
    let namesMachines = keyTerms.subject != nil || keyTerms.has(.count) || keyTerms.has(.machines)
    guard hasOnlyCountTerms, namesMachines else { return false }
    if scope.pathTerms.subject == .worker {
      result.workers = Located(max(0, number), entry.value.span)
      return true
    }

    // Without a role, `nodes: 3` and `replicas: 3` are assumed to count control-plane nodes. Inside a
    // failure domain, a bare `size: 42` could count anything.
    let countsMachines = scope.pathTerms.has(.machines) || scope.domains.isEmpty
    let isRoleGuessed =
      scope.pathTerms.subject == nil && countsMachines
    guard let role = scope.role ?? (isRoleGuessed ? .nodes : nil) else { return false }

    // The key may also name the etcd topology or the kind of load balancer.
    if keyTerms.topology != nil { _ = readTopology(isOn: true, entry, keyTerms, scope) }
    readBalancerKinds(keyTerms, at: entry.key.span, scope)
    let machines = unnamedMachines(number, entry.value, origin: .count(entry.value), scope.domains)
    add(
      machines, as: role, entry, coversOneDomain: !scope.domains.isEmpty,
      isRoleGuessed: isRoleGuessed, scope)
    return true
  }

  /// Reads a keyword: a topology, an endpoint policy or a kind of load balancer.
  private mutating func readKeyword(_ text: Located<String>, _ keyTerms: KeyTerms, _ scope: Scope)
    -> Bool
  {
    let subject = scope.pathTerms.subject
    // `etcd_endpoints: local` is an endpoint policy, whereas `etcd: local` is a topology.
    let hasSubjectAndMore = keyTerms.subject != nil && keyTerms.terms.count > 1
    let isEndpointsKey =
      subject == .component(.etcd) && hasSubjectAndMore && keyTerms.hasOnly(.endpoint, .machines)
    if isEndpointsKey, let policy = EndpointPolicy(rawValue: text.value) {
      result.endpointPolicy = Located(policy, text.span)
      return true
    }

    // The other keywords follow a key such as `etcd`, `type`, `vip_mode` or `location`.
    guard keyTerms.hasOnly(.layout, .vip, .role, .domain("site")) else { return false }
    if subject == .loadBalancer || scope.pathTerms.has(.vip) {
      let kinds = Self.balancerKinds(in: text)
      result.balancer.kinds += kinds
      return !kinds.isEmpty
    }
    guard let topology = Self.topology(namedBy: text.value, in: scope) else { return false }
    result.topologies.append(Located(topology, text.span))
    return true
  }

  /// Returns the etcd topology in a value such as `stacked`, `dedicated etcd` or `on the masters`.
  private static func topology(namedBy value: String, in scope: Scope) -> EtcdCluster.Topology? {
    guard let valueTerms = KeyTerms(phrase: value) else { return nil }
    // Neither topology describes `stacked + external` or `stacked with witness`.
    let namesBoth = valueTerms.has(.topology(.stacked)) && valueTerms.has(.topology(.external))
    if namesBoth || valueTerms.has(.witness) { return nil }

    let word = value.inLowercase
    let isAboutEtcd = (scope.pathTerms + valueTerms).subjects.contains(.component(.etcd))
    if isAboutEtcd {
      let isOnNodes = valueTerms.topology == nil && valueTerms.subject == .controlPlane
      return isOnNodes || word == "internal" ? .stacked : valueTerms.topology
    }

    // A synonym such as `local` describes many things besides etcd, so only the exact name counts.
    let isAboutCluster = [nil, .controlPlane].contains(scope.pathTerms.subject)
    let isExactName = EtcdCluster.Topology(rawValue: word) != nil
    return isAboutCluster && isExactName ? valueTerms.topology : nil
  }

  /// Reads the endpoint, the VIP or the address of a load balancer.
  private mutating func readAddress(_ text: Located<String>, _ keyTerms: KeyTerms, _ scope: Scope)
    -> Bool
  {
    let isAddressKey = keyTerms.hasOnly { term in
      switch term {
      case .address, .endpoint, .vip, .machines, .name, .balancer: true
      default: false
      }
    }
    guard isAddressKey, let url = EndpointURL.parse(text.value) else { return false }
    guard scope.role != .members, scope.pathTerms.subject != .worker else { return false }

    // Neither a plain word, such as `lb1`, nor an email address is a network address.
    let isDNSName = url.isNamed
    let isPlainWord = isDNSName && !url.host.hasSubstring(".") && EndpointURL.isBareHost(text.value)
    guard !isPlainWord, !url.host.hasSubstring("@") else { return false }

    readBalancerKinds(keyTerms, at: text.span, scope)
    if let network = IPNetwork(text.value) { result.networks.append(network) }
    if scope.pathTerms.has(.vip) {
      result.balancer.add(text, parsed: url, isVIP: true)
    } else if scope.role == .balancers, !keyTerms.has(.endpoint) {
      let host = result.balancer.add(text, parsed: url, isVIP: false)
      // `host: 10.0.0.5` may be the load balancer's only machine, rather than a VIP.
      if keyTerms.has(.machines), !isDNSName { result.balancer.calledHost = host }
    } else if scope.pathTerms.has(.endpoint) || scope.pathTerms.subject == .component(.apiServer) {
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
    let isTopLevelSwitch = key == "bgp" && scope.path.count == 1 && entry.value.boolean != nil
    guard scope.role == .balancers || scope.pathTerms.has(.vip) || isTopLevelSwitch else {
      return false
    }

    // A section such as `bgp: {asn: 65000}` enables BGP too, unless it has `enabled: false`.
    let isEnabledByKey =
      key.hasPrefix("bgp") && (entry.value["enabled"] ?? entry.value).boolean != false
    guard isEnabledByKey || entry.value.text.inLowercase == "bgp" else { return false }

    result.balancer.bgp = entry.value.span
    markAsRead(entry.value.span)
    return true
  }

  /// Reads `loadBalancer: {name: lb1}`. A `name` below `vip` is not that of the load balancer.
  private mutating func readBalancerName(
    _ text: Located<String>, _ keyTerms: KeyTerms, _ scope: Scope
  )
    -> Bool
  {
    guard scope.role == .balancers, keyTerms.terms == [.name], !scope.pathTerms.has(.vip) else {
      return false
    }
    result.balancer.name = text.withoutCredentials
    return true
  }

  /// Reads the kinds that a key names, as `haproxy_hosts` does.
  mutating func readBalancerKinds(_ keyTerms: KeyTerms, at span: Span, _ scope: Scope) {
    guard scope.role == .balancers else { return }
    result.balancer.kinds += keyTerms.balancerKinds.map { Located($0, span) }
  }

  /// Returns whether a value or a key names a hardware load balancer.
  static func isAppliance(_ text: String) -> Bool {
    ["f5", "bigip", "netscaler", "citrix", "kemp", "avi", "hardware", "appliance"].contains(
      where: Words.normalized(text).hasPrefix) && !text.hasSubstring(".")
  }

  /// Returns the kinds that a value names, as `haproxy + keepalived` does.
  static func balancerKinds(in text: Located<String>) -> [Located<LoadBalancer.Kind>] {
    mentionedKinds(in: text.value).map { kind in
      // `aws-nlb` is a managed service, but `aws-vm` is a machine that only runs in a cloud.
      let isSelfHosted = kind == .cloud && !namesManagedService(text.value)
      return Located(isSelfHosted ? .other : kind, text.span)
    }
  }

  private static func mentionedKinds(in text: String) -> [LoadBalancer.Kind] {
    if let kind = LoadBalancer.Kind(rawValue: text) { return [kind] }
    if isAppliance(text) { return [.other] }
    if let terms = KeyTerms(phrase: text) { return terms.balancerKinds }

    // An unknown word may be a tier, as in `azure-standard`, but `haproxy-1` is a host.
    let isHostName = text.contains { $0.isNumber || $0 == "." }
    return isHostName ? [] : KeyTerms.words(of: text).flatMap { KeyTerms($0)?.balancerKinds ?? [] }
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
      hosts.allSatisfy({ !KeyTerms.isKnown($0.value) && EndpointURL.parse($0.value) != nil })
    else { return nil }
    return Located(hosts, node.span)
  }
}
