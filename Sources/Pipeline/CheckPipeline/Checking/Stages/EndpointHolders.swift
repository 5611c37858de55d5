internal import ClusterAssembly
package import ClusterModel
internal import ProjectConfig
package import Syntax

/// Finds the line that most likely defines the holder of a cluster's API address, in files that haplan does not
/// evaluate: templates, variables and Services. It compares words, so the result is a pointer and proves nothing.
package struct EndpointHolders {
  /// A line that has an IPv4 address, and reads like the definition of a VIP.
  private struct Candidate {
    let holder: ClusterSite.Holder
    let file: SourceFile
    /// Whether it is in a Service that selects the API servers.
    let selectsAPIServers: Bool
  }

  private static let vipWords = ["vip", "virtual_ip", "virtualip", "floating_ip"]
  private static let serviceWords = ["lbipam", "loadbalancerip", "load-balancer-ip"]
  /// The words that show a VIP to be for applications.
  private static let otherUses = [
    "ingress", "metallb", "range", "pool", "svc", "service", "traefik",
  ]
  /// The number of lines before an address in which a key or a `kind` may say what it is.
  private static let contextLines = 2
  private static let maxLineBytes = 500
  /// Each variable takes a search of all files, and few repositories have more than one API Service.
  private static let maxVariables = 8

  private let files: [SourceFile]
  /// Whether only one cluster has several nodes, and so any use for a VIP.
  private let hasOneMultiNodeCluster: Bool
  /// The files are searched only once a cluster needs it.
  private lazy var candidates = Self.candidates(in: files)

  package init(files: [SourceFile], clusters: [Cluster]) {
    self.files = files
    hasOneMultiNodeCluster = clusters.count { $0.controlPlaneNodes.count > 1 } == 1
  }

  /// Returns the line that most likely defines the VIP of a cluster whose own files have no load balancer.
  package mutating func holder(of cluster: Cluster) -> ClusterSite.Holder? {
    guard Self.needsHolder(cluster) else { return nil }

    let apiAddress = Self.apiAddress(of: cluster)
    // Without an address, a VIP could belong to any of several clusters.
    guard apiAddress != nil || hasOneMultiNodeCluster else { return nil }

    let nodeAddresses = Set(cluster.nodes.flatMap(\.addresses).map(\.value))
    let matches = candidates.filter { candidate in
      if let apiAddress { return candidate.holder.address == apiAddress }
      // Any address may be the VIP, unless a node has it.
      return !nodeAddresses.contains(candidate.holder.address)
    }

    // Prefer a Service that selects the API servers, then a file about one of the nodes, and then the closest file.
    let clusterPath = files[cluster.anchor.file]?.path ?? ""
    let nodeWords = nodeAddresses.union(cluster.controlPlaneNodes.map(\.name))
    let ranks = matches.map { candidate in
      let words = (candidate.file.name + " " + candidate.file.text(candidate.file.span)).split {
        !$0.isLetter && !$0.isNumber && !"-_.".contains($0)
      }
      let namesNode =
        words.contains { nodeWords.contains(String($0)) }
        || nodeWords.contains(PathName.stem(candidate.file.path))
      return [
        candidate.selectsAPIServers ? 1 : 0, namesNode ? 1 : 0,
        PathName.common([clusterPath, candidate.file.path]).count,
      ]
    }
    let best = zip(matches, ranks).filter { _, rank in
      !ranks.contains(where: rank.lexicographicallyPrecedes)
    }.map(\.0)

    // Equally close files with different addresses belong to several clusters.
    let isAmbiguous =
      Set(best.map(\.file.id)).count > 1 && Set(best.map(\.holder.address)).count > 1
    return isAmbiguous ? nil : best.first?.holder
  }

  /// Returns whether a cluster has a use for a VIP, but none of its own files configures one.
  private static func needsHolder(_ cluster: Cluster) -> Bool {
    // A spec states its load balancers itself.
    let isOnlySpec = cluster.formats == [.haplan]
    let endpointIsNodeAddress = cluster.endpointNode != nil
    guard !isOnlySpec, cluster.controlPlaneNodes.count > 1, !endpointIsNodeAddress else {
      return false
    }

    // A load balancer that only `.haplan.yaml` declares may still be configured in some other file.
    let declaredBalancers = cluster.stated.declaration?.balancers?.value ?? []
    let sharedBalancers = cluster.balancers.filter { $0.kind != .nodeLocal }
    return sharedBalancers.allSatisfy { balancer in
      declaredBalancers.contains { $0.span == balancer.span }
    }
  }

  /// Returns the IP address of a cluster's API: a declared VIP, or else the endpoint. A DNS name does
  /// not count.
  private static func apiAddress(of cluster: Cluster) -> String? {
    let declaredBalancers = cluster.stated.declaration?.balancers?.value ?? []
    let declaredVIPs = declaredBalancers.compactMap(\.vip)
    let endpoints = [cluster.stated.endpointAddress, cluster.endpoint].compactMap(\.self)
    let hosts = (declaredVIPs + endpoints).map { HostName.addressKey($0.value) }
    return hosts.first { IPAddress.parse($0) != nil }
  }

  /// Returns the lines in all files that may define a VIP.
  private static func candidates(in files: [SourceFile]) -> [Candidate] {
    var addressesByVariable: [Substring: Set<String>] = [:]
    func resolveVariable(_ name: Substring) -> String? {
      if addressesByVariable[name] == nil, addressesByVariable.count < maxVariables {
        addressesByVariable[name] = addresses(ofVariable: name, in: files)
      }
      // If the files assign several addresses, it is unknown which one applies.
      guard let addresses = addressesByVariable[name], addresses.count == 1 else { return nil }
      return addresses.first
    }

    return files.flatMap { candidates(in: $0, resolveVariable: resolveVariable) }
  }

  /// Returns the lines in a file that may define a VIP.
  ///
  /// - Parameter resolveVariable: Returns the address of a variable that a Service uses, if it is known.
  private static func candidates(in file: SourceFile, resolveVariable: (Substring) -> String?)
    -> [Candidate]
  {
    guard mayDefineVIP(file), hasDefiningWord(file) else { return [] }

    let lines = Self.lines(of: file)
    // Each YAML document is a range of line indices.
    let documents = lines.indices.split { lines[$0].hasPrefix("---") }
    var found: [Candidate] = []
    for document in documents {
      let isService = document.contains { lines[$0].hasSubstring("type: loadbalancer") }
      let selectsAPIServers =
        isService && document.contains { lines[$0].hasSubstring(": kube-apiserver") }
      // Any other Service holds the address of an application.
      if isService, !selectsAPIServers { continue }

      for index in document {
        let contextStart = max(document.startIndex, index - contextLines)
        let address =
          if isService {
            serviceAddress(in: lines[index], resolveVariable: resolveVariable)
          } else {
            vipAddress(in: lines[index], after: lines[contextStart..<index], in: file)
          }
        guard let address else { continue }

        let holder = ClusterSite.Holder(address: address, place: "\(file.path):\(index + 1)")
        found.append(Candidate(holder: holder, file: file, selectsAPIServers: selectsAPIServers))
      }
    }
    return found
  }

  /// Returns whether a file mentions a VIP or a load balancer, and is one that the user deploys.
  private static func mayDefineVIP(_ file: SourceFile) -> Bool {
    // haplan renders these files itself, so the user has no such line to look at.
    let isRenderedTemplate = file.origin != nil
    if isRenderedTemplate { return false }

    // "irtual" matches both `virtual` and `Virtual`.
    let markers: [StaticString] = ["vip", "VIP", "irtual", "floating_ip", "LoadBalancer"]
    guard markers.contains(where: { ByteSearch.contains($0, in: file.bytes) }) else { return false }

    // Docs, `.haplan.yaml` and examples are not deployed.
    return !PathName.isPage(file.path) && !ConfigurationFinder.isName(file.name)
      && !PathClassifier.isSample(file.path, below: ".")
  }

  /// Returns whether a file has a word that a definition needs. A CRD about virtual hosts or Services has none.
  private static func hasDefiningWord(_ file: SourceFile) -> Bool {
    // The words are ASCII, and `String.lowercased()` is slow on a large file that is not all ASCII.
    let content = file.bytes.withUnsafeBufferPointer(String.init(lowercasingASCII:))
    let text = file.name.inLowercase + " " + content
    return vipWords.contains(where: text.hasSubstring) || text.hasSubstring(": kube-apiserver")
  }

  /// Returns the address that a line of a Service requests, either literally or as a `${variable}`.
  private static func serviceAddress(in line: String, resolveVariable: (Substring) -> String?)
    -> String?
  {
    guard serviceWords.contains(where: line.hasSubstring) else { return nil }

    let reference = line.drop { $0 != "$" }
    guard reference.hasPrefix("${") else { return address(in: line) }
    return resolveVariable(key(of: String(reference)))
  }

  /// Returns the lines of a file in lowercase, without comments, and cut off at `maxLineBytes`.
  private static func lines(of file: SourceFile) -> [String] {
    // Empty lines are kept, so that an index gives the line number.
    let lines = file.withoutComments.bytes.split(
      separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
    return lines.map { String(decoding: $0.prefix(maxLineBytes), as: UTF8.self).inLowercase }
  }

  /// Returns the addresses that the files assign to a variable.
  private static func addresses(ofVariable name: Substring, in files: [SourceFile]) -> Set<String> {
    // The name comes from a lowercased line, so a file may spell it in uppercase.
    let spellings = [name.uppercased(), String(name)]
    let filesWithName = files.filter { file in
      spellings.contains { ByteSearch.firstIndex(of: $0, in: file.bytes, from: 0) != nil }
    }

    let assignments = filesWithName.flatMap(lines).filter { key(of: $0) == name }
    return Set(assignments.compactMap(address(in:)))
  }

  /// Returns the first word of a line that has a letter, such as `api_vip` for `- api_vip: 10.0.0.9`.
  private static func key(of line: String) -> Substring {
    let words = line.split { !$0.isLetter && !$0.isNumber && $0 != "_" }
    return words.first { $0.contains(where: \.isLetter) } ?? ""
  }

  /// Returns the address on a line, if the words around it suggest that it is the VIP of the API.
  private static func vipAddress(
    in line: String, after precedingLines: ArraySlice<String>, in file: SourceFile
  ) -> String? {
    // This rules out most lines without splitting them into words.
    let isNearVIPWord = (precedingLines + [line, file.name.inLowercase]).contains { text in
      vipWords.contains(where: text.hasSubstring)
    }
    guard isNearVIPWord, let address = address(in: line) else { return nil }

    // A generic key says nothing about the address, so the file's name and the nearby lines decide.
    let key = Self.key(of: line)
    let isGenericKey = ["", "ip", "name", "address", "value"].contains(key)
    let context =
      if isGenericKey {
        ([file.name.inLowercase] + precedingLines + [line]).joined(separator: " ")
      } else {
        String(key)
      }

    guard vipWords.contains(where: context.hasSubstring) else { return nil }
    let isForApplications = otherUses.contains(where: context.hasSubstring)
    return isForApplications ? nil : address
  }

  /// Returns the IPv4 address on a line, or `nil` unless there is exactly one. Loopback addresses and
  /// `0.0.0.0` do not count.
  private static func address(in line: String) -> String? {
    let numericWords = line.split { !$0.isNumber && $0 != "." }.map(String.init)
    let addresses = numericWords.filter { word in
      guard let address = IPAddress.parse(word) else { return false }
      return !address.isLoopback && !address.isUnspecified
    }
    return addresses.count == 1 ? addresses[0] : nil
  }
}
