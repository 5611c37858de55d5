internal import Syntax

/// The output of `HostScript` on one host. The host is not trusted, so its paths and their number are checked.
package struct HostReport {
  private static let maxFiles = 256

  /// The machine's own host name.
  package let hostName: String
  /// The name under which Ansible printed the output, if it did.
  package private(set) var inventoryName: String?
  /// The files by absolute path, in the order in which they were sent.
  package private(set) var files: [(path: String, bytes: [UInt8])] = []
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
      let line = text[range].last == 0x0D ? text[range].dropLast() : text[range]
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

  private init(hostName: String, inventoryName: String?) {
    self.hostName = hostName
    self.inventoryName = inventoryName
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
    case "silent": silentEndpoint = value
    case "end": hasEnded = true
    default: break
    }
  }
}
