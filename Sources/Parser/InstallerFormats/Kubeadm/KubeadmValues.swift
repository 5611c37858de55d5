internal import Algorithms
internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Finds values that kubeadm rejects (cmd/kubeadm/app/apis/kubeadm/validation/validation.go).
struct KubeadmValues {
  private let key: String
  private let type: RefusedValue.Form?
  private let form: RefusedValue.Form?
  private let hasCustomValidation: Bool

  /// Looks up the checks for the values of a key.
  init(key: String) {
    self.key = key
    type = Self.types.type(of: key)
    form = Self.expectedForms[key]
    hasCustomValidation = Self.keysWithCustomValidation.contains(key)
  }

  /// Returns why kubeadm rejects a value, or `nil` if it is valid or not checked.
  private func fault(in node: DataNode) -> RefusedValue? {
    let text = node.located?.value
    guard let form else { return Self.customFault(in: node, text, of: key) }
    if form == .duration, node.int() != nil, !node.isString { return .form(.duration) }
    if form == .port, node.isString, text != nil { return .form(.number) }
    guard let text else { return nil }

    // kubeadm lowercases node names and API server SANs.
    let isLowered = key == "name" || key == "certSANs"
    let value = isLowered ? text.inLowercase : text
    return Self.matchesForm(form, value) ? nil : .form(form)
  }

  private static func customFault(
    in node: DataNode, _ text: String?, of key: String
  ) -> RefusedValue? {
    switch key {
    case "controlPlaneEndpoint":
      return text.flatMap { isHostPort($0) ? nil : .endpoint(hasScheme: $0.hasSubstring("://")) }
    case "apiServerEndpoint":
      return text.flatMap { text in
        isHostPort(text) && HostPort.parse(text)?.port != nil
          ? nil : .endpoint(hasScheme: text.hasSubstring("://"))
      }
    case "taints": return node.kind == .scalar && !node.isNull ? .form(.taint) : nil
    case "advertiseAddress":
      return text.flatMap { text in
        IPAddress.parse(text).map { $0.isLoopback ? .form(.reachable) : nil } ?? .noAddress
      }
    case "endpoints": return node.kind == .sequence && node.children.isEmpty ? .noEndpoints : nil
    default: return nil
    }
  }

  private static let expectedForms: [String: RefusedValue.Form] = [
    "certificatesDir": .absolutePath, "dataDir": .absolutePath, "caFile": .absolutePath,
    "caCertPath": .absolutePath,
    "certFile": .absolutePath, "keyFile": .absolutePath, "podSubnet": .network,
    "serviceSubnet": .serviceNetwork, "certSANs": .subjectName, "serverCertSANs": .subjectName,
    "peerCertSANs": .subjectName, "bindPort": .port, "kubernetesVersion": .version,
    "token": .token, "tlsBootstrapToken": .token, "certificateKey": .key, "ttl": .duration,
    "controlPlaneComponentHealthCheck": .duration, "kubeletHealthCheck": .duration,
    "kubernetesAPICall": .duration, "etcdAPICall": .duration, "tlsBootstrap": .duration,
    "discovery": .duration, "upgradeManifests": .duration,
    "dnsDomain": .domain, "name": .domain, "encryptionAlgorithm": .algorithm,
    "imagePullPolicy": .pullPolicy, "imageRepository": .repository, "usages": .usage,
    "groups": .tokenGroup,
  ]

  /// The expected types of collections and of scalars that have no entry in `expectedForms`.
  private static let types = FieldTypes(
    """
    list: certSANs serverCertSANs peerCertSANs extraVolumes extraEnvs bootstrapTokens skipPhases
    list: ignorePreflightErrors caCertHashes usages groups taints
    map: featureGates controlPlane bootstrapToken timeouts patches
    text: name value clusterName imageTag
    bool: unsafeSkipCAVerification readOnly dryRun imagePullSerial disabled
    duration: certificateValidityPeriod caCertificateValidityPeriod timeoutForControlPlane
    """)

  /// The keys with custom validation in `customFault`.
  private static let keysWithCustomValidation = [
    "controlPlaneEndpoint", "apiServerEndpoint", "advertiseAddress", "endpoints", "taints",
  ]

  /// Returns whether `text` has the form that kubeadm requires, or `true` for a form that is not
  /// checked here.
  private static func matchesForm(_ form: RefusedValue.Form, _ text: String) -> Bool {
    switch form {
    case .version: return isVersion(text)
    case .algorithm: return RefusedValue.algorithms.contains(text)
    case .domain: return isDomain(text)
    case .pullPolicy: return ["", "Always", "IfNotPresent", "Never"].contains(text)
    case .duration: return GoDuration.parse(text) != nil
    case .key: return isCertificateKeyOrRedacted(text)
    case .token: return isBootstrapTokenOrRedacted(text)
    case .repository: return isImageRepository(text)
    case .tokenGroup: return text.hasPrefix("system:bootstrappers:")
    case .usage: return ["signing", "authentication"].contains(text)
    case .absolutePath: return text.hasPrefix("/")
    case .port: return UInt16(text) != nil
    case .subjectName:
      // A certificate can be for a wildcard name.
      return isHost(text.hasPrefix("*.") ? String(text.dropFirst("*.".count)) : text)
    case .network: return isSubnetList(text, isForServices: false)
    case .serviceNetwork: return isSubnetList(text, isForServices: true)
    default: return true
    }
  }

  /// Returns whether `text` is a 32-byte key in hexadecimal, or is so much shorter that it is assumed
  /// to be a redacted secret.
  private static func isCertificateKeyOrRedacted(_ text: String) -> Bool {
    let keyLength = 64
    let isHex = text.allSatisfy(\.isHexDigit)

    // A run of hex digits looks like a truncated key much sooner than other text does.
    let shortestRealAttempt = isHex ? 8 : 48
    if text.count < shortestRealAttempt { return true }
    return isHex && text.count == keyLength
  }

  /// Returns whether `text` is a bootstrap token such as `abcdef.0123456789abcdef`, or is so much
  /// shorter that it is assumed to be a redacted secret.
  private static func isBootstrapTokenOrRedacted(_ text: String) -> Bool {
    let shortestRealAttempt = 18
    if text.count < shortestRealAttempt, !isTruncated(token: text) { return true }

    // k8s.io/cluster-bootstrap token/api BootstrapTokenPattern.
    let idLength = 6
    let secretLength = 16
    let halves = text.fields(at: ".", keepsEmpty: true)
    return halves.map(\.count) == [idLength, secretLength]
      && halves.joined().utf8.allSatisfy { $0.isDigit || $0.isLowercase }
  }

  /// Returns whether `text` is a registry with an optional path, such as `registry.example:5000/k8s`.
  private static func isImageRepository(_ text: String) -> Bool {
    if text.hasSubstring("://") || text.hasSubstring(" ") || text.hasSuffix("/") { return false }

    // The registry may have uppercase letters and a port, but the path must be lowercase and untagged.
    guard let firstSlash = text.firstIndex(of: "/") else { return true }
    let path = text[firstSlash...].dropFirst()
    return path.allSatisfy { !$0.isUppercase && $0 != ":" }
  }

  /// Returns whether `text` is one CIDR, or two of different IP families for a dual-stack cluster.
  private static func isSubnetList(_ text: String, isForServices: Bool) -> Bool {
    let subnets = text.fields(at: ",", keepsEmpty: true)
    let familyCount = subnets.map { $0.hasSubstring(":") }.uniqued.count
    guard familyCount == subnets.count else { return false }

    // The service subnet needs at least 10 addresses and at most 20 host bits.
    let serviceHostBits = 4...20
    return subnets.allSatisfy { subnet in
      guard let hostBits = IPNetwork(String(subnet))?.hostBits else { return false }
      return !isForServices || serviceHostBits.contains(hostBits)
    }
  }

  /// Returns the value or list items that kubeadm rejects, skipping placeholders.
  func faults(in node: DataNode) -> [(DataNode, RefusedValue)] {
    if let type, FieldTypes.fault(in: node, ofType: type) != nil { return [(node, .form(type))] }
    guard form != nil || hasCustomValidation else { return [] }
    func refusal(_ item: DataNode) -> (DataNode, RefusedValue)? {
      fault(in: item).flatMap { Placeholder.isUnknown(item.text) ? nil : (item, $0) }
    }
    if node.kind == .sequence, key != "endpoints" { return node.items.compactMap(refusal) }
    return refusal(node).map { [$0] } ?? []
  }

  /// Whether `token` is a truncated token, such as `9a08jv.` or `9a08jv`, rather than a placeholder.
  private static func isTruncated(token: String) -> Bool {
    let halves = token.fields(at: ".", keepsEmpty: true)
    guard halves.count <= 2, let last = halves.last, halves[0].count == 6 else { return false }
    let isAlone = halves.count == 1
    return last.isEmpty
      || last.contains(where: \.isNumber) && (!isAlone || last.contains(where: \.isLowercase))
  }

  /// Returns the etcd endpoints that lack a scheme or a port, or that contain a space.
  static func faults(inEndpoints node: DataNode) -> [(DataNode, RefusedValue)] {
    node.children.compactMap { item in
      guard let text = item.located?.value, !Placeholder.isUnknown(text) else { return nil }
      guard let scheme = text.rangeOfSubstring("://") else {
        let isAddress = HostPort.parse(text).map { IPAddress.parse($0.host) != nil } ?? false
        return isAddress ? (item, .noScheme) : nil
      }
      if text.hasSubstring(" ") { return (item, .form(.oneURL)) }
      let rest = String(text[scheme.upperBound...])
      let authority = HostPort.parse(rest.slice(to: rest.offset(ofFirst: "/")))
      return authority != nil && authority?.port == nil ? (item, .noPort) : nil
    }
  }

  /// Whether `text` is an IP address or lowercase DNS name, with an optional nonzero port.
  private static func isHostPort(_ text: String) -> Bool {
    // A trailing colon is ignored.
    isHost(HostPort.parse(text)?.host ?? String(text.hasSuffix(":") ? text.dropLast() : text[...]))
  }

  private static func isHost(_ host: String) -> Bool {
    IPAddress.parse(host) != nil || isDomain(host)
  }

  private static func isDomain(_ name: String) -> Bool {
    var name = name
    return name.withUTF8 { bytes in
      bytes.count <= 253
        && bytes.lazy.split(separator: UInt8(ascii: "."), omittingEmptySubsequences: false)
          .allSatisfy(isLabel)
    }
  }

  /// Whether `text` is a release (`v1.34.3`) or a label (`stable-1.34`) that kubeadm accepts
  /// (cmd/kubeadm/app/util/version.go).
  private static func isVersion(_ text: String) -> Bool {
    if text.hasSubstring("://") { return true }
    func numberCount(_ text: ArraySlice<UInt8>) -> Int? {
      let parts = text.split(separator: UInt8(ascii: "."), omittingEmptySubsequences: false)
      let areNumbers = parts.allSatisfy {
        !$0.isEmpty && $0.allSatisfy(\.isDigit) && ($0.count == 1 || $0.first != UInt8(ascii: "0"))
      }
      return areNumbers ? parts.count : nil
    }
    let bucket = ["release/", "ci/"].first(where: text.hasPrefix) ?? ""
    let name = Array(text.utf8).dropFirst(bucket.utf8.count)
    for label in ["stable", "latest"] where name.starts(with: label.utf8) {
      let rest = name.dropFirst(label.utf8.count)
      return rest.isEmpty || rest.first == UInt8(ascii: "-") && numberCount(rest.dropFirst()) != nil
    }
    let release = name.drop { $0 == UInt8(ascii: "v") }.prefix {
      $0 != UInt8(ascii: "-") && $0 != UInt8(ascii: "+")
    }
    // `1.26.0-00` is a Debian package version.
    return numberCount(release) == 3 && !text.hasSuffix("-00")
  }

  private static func isLabel(_ label: Slice<UnsafeBufferPointer<UInt8>>) -> Bool {
    let dash = UInt8(ascii: "-")
    return !label.isEmpty && label.first != dash && label.last != dash
      && label.allSatisfy { $0.isDigit || $0.isLowercase || $0 == dash }
  }
}
