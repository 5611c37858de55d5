internal import ClusterAssembly
internal import ClusterModel
internal import Settings
internal import Syntax

/// Finds the line that most likely defines the holder of a cluster's API address, in files that haplan does not
/// evaluate: templates, variables and Services. It compares words, so the result is a pointer and proves nothing.
struct EndpointHolders {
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

  init(files: [SourceFile], clusters: [Cluster]) {
    self.files = files
    hasOneMultiNodeCluster = clusters.count { $0.controlPlaneNodes.count > 1 } == 1
  }

  /// Returns the holder for a cluster whose own files have no load balancer.
  mutating func holder(of cluster: Cluster) -> ClusterSite.Holder? {
    let declared = cluster.stated.declaration?.balancers?.value ?? []
    let shared = cluster.balancers.filter { $0.kind != .nodeLocal }
    guard cluster.formats != [.haplan], cluster.controlPlaneNodes.count > 1,
      cluster.endpointNode == nil,
      shared.allSatisfy({ balancer in declared.contains { $0.span == balancer.span } })
    else { return nil }

    let address =
      (declared.compactMap(\.vip)
      + [cluster.stated.endpointAddress, cluster.endpoint].compactMap(\.self))
      .map { HostName.addressKey($0.value) }.first { IPAddress.parse($0) != nil }
    // Without an address, a VIP could belong to any of several clusters.
    guard address != nil || hasOneMultiNodeCluster else { return nil }

    let nodeAddresses = Set(cluster.nodes.flatMap(\.addresses).map(\.value))
    let fitting = candidates.filter { candidate in
      let own = candidate.holder.address
      return address.map { $0 == own } ?? !nodeAddresses.contains(own)
    }
    let anchor = files[cluster.anchor.file]?.path ?? ""
    func rank(_ candidate: Candidate) -> (Int, Int) {
      (candidate.selectsAPIServers ? 1 : 0, PathName.common([anchor, candidate.file.path]).count)
    }
    return fitting.max { rank($0) < rank($1) }?.holder
  }

  private static func candidates(in files: [SourceFile]) -> [Candidate] {
    var variables: [Substring: Set<String>] = [:]
    return files.flatMap { file in
      candidates(in: file) { name in
        if variables[name] == nil, variables.count < maxVariables {
          variables[name] = addresses(ofVariable: name, in: files)
        }
        return variables[name].flatMap { $0.count == 1 ? $0.first : nil }
      }
    }
  }

  /// Returns the candidates in a file. `resolve` gives the address of a variable that a Service uses.
  private static func candidates(in file: SourceFile, resolve: (Substring) -> String?)
    -> [Candidate]
  {
    let markers: [StaticString] = ["vip", "VIP", "irtual", "floating_ip", "LoadBalancer"]
    guard file.origin == nil, markers.contains(where: { ByteSearch.contains($0, in: file.bytes) }),
      !PathName.isPage(file.path), !ConfigurationFinder.isName(file.name),
      !PathClassifier.isSample(file.path, below: ".")
    else { return [] }

    let lines = Self.lines(of: file)
    var found: [Candidate] = []
    for document in lines.indices.split(whereSeparator: { lines[$0].hasPrefix("---") }) {
      let isService = document.contains { lines[$0].hasSubstring("type: loadbalancer") }
      let selectsAPIServers =
        isService && document.contains { lines[$0].hasSubstring(": kube-apiserver") }
      if isService, !selectsAPIServers { continue }

      for index in document {
        let line = lines[index]
        let variable = line.drop { $0 != "$" }
        let isUsedByService = isService && serviceWords.contains(where: line.hasSubstring)
        let value =
          isUsedByService && variable.hasPrefix("${")
          ? resolve(key(of: String(variable))) : address(in: line)
        let before = lines[max(document.startIndex, index - contextLines)..<index]
        guard let address = value,
          isService ? isUsedByService : definesVIP(line, after: before, in: file)
        else { continue }

        let holder = ClusterSite.Holder(address: address, place: "\(file.path):\(index + 1)")
        found.append(Candidate(holder: holder, file: file, selectsAPIServers: selectsAPIServers))
      }
    }
    return found
  }

  private static func lines(of file: SourceFile) -> [String] {
    file.withoutComments.bytes.split(
      separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false
    )
    .map { String(decoding: $0.prefix(maxLineBytes), as: UTF8.self).inLowercase }
  }

  /// Returns the addresses that the files assign to a variable.
  private static func addresses(ofVariable name: Substring, in files: [SourceFile]) -> Set<String> {
    let spellings = [name.uppercased(), String(name)]
    let mentioning = files.filter { file in
      spellings.contains { ByteSearch.firstIndex(of: $0, in: file.bytes, from: 0) != nil }
    }
    return Set(mentioning.flatMap(lines).filter { key(of: $0) == name }.compactMap(address(in:)))
  }

  /// Returns the first word of a line.
  private static func key(of line: String) -> Substring {
    line.split { !$0.isLetter && !$0.isNumber && $0 != "_" }.first {
      $0.contains(where: \.isLetter)
    } ?? ""
  }

  /// Returns whether a line has the value of a VIP: its own key says so, or that key is generic and the lines
  /// before it or the file's name do.
  private static func definesVIP(
    _ line: String, after before: ArraySlice<String>, in file: SourceFile
  ) -> Bool {
    let key = Self.key(of: line)
    let context =
      ["", "ip", "name", "address", "value"].contains(key)
      ? ([file.name.inLowercase] + before + [line]).joined(separator: " ") : String(key)
    return vipWords.contains(where: context.hasSubstring)
      && !otherUses.contains(where: context.hasSubstring)
  }

  /// Returns the only IPv4 address on a line.
  private static func address(in line: String) -> String? {
    let addresses = line.split { !$0.isNumber && $0 != "." }.map(String.init).filter { word in
      IPAddress.parse(word).map { !$0.isLoopback && !$0.isUnspecified } == true
    }
    return addresses.count == 1 ? addresses[0] : nil
  }
}
