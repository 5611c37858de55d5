package import ClusterModel
internal import FormatSupport
internal import Syntax

/// The output of `HostScript` on one host. The host is not trusted, so its paths and their number are checked.
package struct HostReport {
  private static let maxFiles = 256
  /// The directory under which the script sends etcd's answers.
  private static let answerDirectory = "/etcdctl/"

  /// The machine's own host name.
  package let hostName: String
  /// The name under which Ansible printed the output, if it did.
  package private(set) var inventoryName: String?
  /// The files by absolute path, in the order in which they were sent.
  package private(set) var files: [(path: String, bytes: [UInt8])] = []
  /// The processes and addresses of the machine.
  package private(set) var state = HostState()
  /// The URL of the machine's etcd member, if it could not be queried.
  package private(set) var silentEndpoint: String?
  /// The reason why the files are incomplete and must not be used, or `nil` if they are complete.
  package var fault: String? { firstFault ?? (hasEnded ? nil : "sent truncated output") }

  private var firstFault: String?
  private var hasEnded = false

  /// Returns the reports in a text. Lines that the script did not print, such as login banners, are skipped.
  package static func all(in text: [UInt8]) -> [HostReport] {
    guard ByteSearch.contains("#haplan host ", in: text) else { return [] }
    var reports: [HostReport] = []
    var heading: String?
    for range in text.lines() {
      let line = withoutColors(text[range].last == 0x0D ? text[range].dropLast() : text[range])
      let open = reports.indices.last.flatMap { reports[$0].hasEnded ? nil : $0 }
      if line.first == UInt8(ascii: "|") {
        if let open { reports[open].append(line.dropFirst()) }
        continue
      }
      let words = String(decoding: line.prefix(1024), as: UTF8.self)
        .split(separator: " ", maxSplits: 2).map(String.init)
      guard words.count > 1 else { continue }
      let value = words.dropFirst(2).joined()
      if words[1] == "|" {
        heading = words[0]
      } else if words[0] == "#haplan", words[1] == "host" {
        reports.append(HostReport(hostName: value, inventoryName: heading))
        heading = nil
      } else if words[0] == "#haplan", let open {
        reports[open].read(words[1], value)
      }
    }
    return reports
  }

  /// Returns a line without the escape sequences in which Ansible wraps colored output.
  private static func withoutColors(_ line: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
    let reset = "\u{1B}[0m".utf8
    guard line.first == 0x1B, line.suffix(reset.count).elementsEqual(reset) else { return line }
    return line.dropLast(reset.count).drop { $0 != UInt8(ascii: "m") }.dropFirst()
  }

  /// Returns whether two reports come from one machine. Clones can share a host name, but not
  /// their addresses.
  package func isFromSameMachine(as other: HostReport) -> Bool {
    func config(_ report: HostReport) -> [[UInt8]] {
      report.files.filter { !$0.path.hasPrefix(Self.answerDirectory) }.map(\.bytes)
    }
    return hostName == other.hostName && state.addresses == other.state.addresses
      && (!state.addresses.isEmpty || hostName != "localhost") && config(self) == config(other)
  }

  /// The ID of the etcd cluster that the machine's member is in, and the names and hosts of its members.
  package var etcdCluster: (id: String, members: [[String]])? {
    guard let list = files.first(where: { $0.path == Self.answerDirectory + "member-list" }),
      let root = JSONParser.parse(SourceFile(id: FileID(0), path: list.path, bytes: list.bytes))
        .documents.first?.root, let id = root["header"]?["cluster_id"]?.text
    else { return nil }
    let members = (root["members"]?.children ?? []).map { member in
      [member["name"]?.text].compactMap(\.self)
        + (member["peerURLs"]?.texts ?? []).compactMap { EndpointURL.parse($0.value)?.host }
    }
    return (EtcdMembersReader.hexadecimal(id), members)
  }

  private mutating func append(_ line: ArraySlice<UInt8>) {
    guard firstFault == nil, let last = files.indices.last else { return }
    files[last].bytes += line
    files[last].bytes.append(0x0A)
  }

  private mutating func read(_ keyword: String, _ value: String) {
    guard firstFault == nil else { return }
    switch keyword {
    case "file" where files.count == Self.maxFiles:
      firstFault = "sent more than \(Self.maxFiles) files"
    case "file" where !value.hasPrefix("/") || value.split(separator: "/").contains(".."):
      firstFault = "sent a file whose path is not absolute"
    case "file": files.append((value, []))
    case "denied":
      firstFault = "cannot read \(value); log in as root, or allow sudo without a password"
    case "running", "stopped":
      if let program = FormatName(rawValue: value) {
        state.isRunning[program] = keyword == "running"
      }
    case "address":
      if let address = IPAddress.parse(value) {
        state.addresses.insert(HostName.key(address.description))
      }
    case "unterminated": if let last = files.indices.last { _ = files[last].bytes.popLast() }
    case "silent": silentEndpoint = value
    case "end": hasEnded = true
    default: break
    }
  }
}
