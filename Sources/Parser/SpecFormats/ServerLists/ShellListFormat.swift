internal import ClusterModel
internal import ClusterStateFormats
package import FormatSupport
internal import ProvisioningFormats
internal import Syntax

/// Control-plane nodes listed in an install script's variables: `MASTERS=(10.0.0.1 10.0.0.2 …)`,
/// `MASTER1_IP=10.0.0.1` or `server0="master1:10.0.0.1"`.
package enum ShellListFormat: Format {
  /// The minimum list size. A list of two may hold only the nodes that join the first.
  private static let minListSize = 3

  private static let endings = ["sh", "bash", "env"]
  private static let kubernetes: Signature = .words(
    ["kube", "k8s", "k3s", "rke2", "k0s"], ignoringCase: true)

  package static let signature: Signature = .all(
    kubernetes, .any(pastedNames, .test { endings.contains($0.fileExtension) }),
    RoleWords.signature(from: .ambiguous))

  /// The end of a command that printed such a file.
  private static let pastedNames = Signature.words(
    endings.flatMap { [".\($0)\n", ".\($0)\r", ".\($0) "] })

  package static func detect(_ input: FormatInput) -> Detection {
    endings.contains(input.fileExtension) && input.matches(kubernetes) ? .possible : .none
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    let file = input.file
    var lists: [(name: String, rows: [TextTable.Row])] = []
    /// The name of the array that is still being read.
    var open: String?
    for line in file.lines where line.count < 2000 {
      let mayAssign = file.bytes.firstOffset(in: line) { $0.isOne(of: "=") } != nil
      guard mayAssign || open != nil else { continue }

      var words = file.bytes[line].split { $0.isWhitespace || $0.isOne(of: "\"',;") }[...]
      var isArray = open != nil
      if !isArray {
        let place = words.prefix(3).firstIndex { word in
          word.first?.isNameStart == true
            && word.drop(while: \.isNamePart).first == UInt8(ascii: "=")
        }
        guard let place else { continue }
        let name = words[place].prefix(while: \.isNamePart)
        open = file.text(name.startIndex..<name.endIndex).inLowercase.filter { !$0.isNumber }
        words[place] = words[place][(name.endIndex + 1)...]
        words = words[place...]
        isArray = words[place].first == UInt8(ascii: "(")
      }
      guard let name = open else { continue }
      // In `MASTERS=(ash elm oak)`, every word is a host, with or without a number.
      // A list of controllers more often has programs, such as those of Flux.
      let hasOnlyNames =
        isArray && name.hasSuffix("s") && !name.hasSubstring("controller")
        && file.text(line).contains(/=\([\w\s"'-]+\)/)
      let rows = words.compactMap { row($0, of: name, hasOnlyNames: hasOnlyNames, file) }
      if let list = lists.firstIndex(where: { $0.name == name }) {
        lists[list].rows += rows
      } else if !rows.isEmpty {
        lists.append((name, rows))
      }
      if !isArray || words.contains(where: { $0.contains(UInt8(ascii: ")")) }) { open = nil }
    }
    func best(_ role: String) -> [TextTable.Row] {
      let found = lists.map { list in
        list.rows.filter { $0["ROLES"]?.value == role }
          .uniqued { ($0["INTERNAL-IP"] ?? $0["NAME"])?.value }
      }.filter { $0.count >= minListSize }
      return found.first { $0.allSatisfy { $0["INTERNAL-IP"] != nil } } ?? found.first ?? []
    }
    var nodes = best("control-plane")
    guard !nodes.isEmpty else { return ReadResult() }
    for member in best("etcd") {
      let place = nodes.firstIndex { $0["INTERNAL-IP"]?.value == member["INTERNAL-IP"]?.value }
      guard let place else {
        nodes.append(member)
        continue
      }
      nodes[place]["ROLES"] = nodes[place]["ROLES"]?.map { "\($0),etcd" }
    }
    var part = ClusterFragment.nodes(nodes.compactMap { NodeTableFormat.node($0) }, isList: true)
    part?.stated.outages = nil
    return ReadResult(parts: [part].compactMap(\.self))
  }

  /// Parses `10.0.0.1`, `master1:10.0.0.1` or `[master1]=10.0.0.1`. Returns `nil` if neither the
  /// host name nor the variable name (`master_ips`, `etcd_nodes`) indicates a role.
  private static func row(
    _ word: ArraySlice<UInt8>, of list: String, hasOnlyNames: Bool, _ file: SourceFile
  ) -> TextTable.Row? {
    let pieces = word.split { "()[]=:".utf8.contains($0) }.map { file.located($0.indices) }
    let address = pieces.first { IPAddress.parse($0.value) != nil }
    let name = pieces.first { text in
      text.value.first?.isLetter == true && (hasOnlyNames || text.value.contains(where: \.isNumber))
        && text.value.allSatisfy { $0.isLetter || $0.isNumber || "-.".contains($0) }
    }
    let words = list.split(separator: "_").filter { !["ip", "ips", "host", "hosts"].contains($0) }
    let runsControlPlane =
      InventoryGroups.isControlPlane(words.joined(separator: "_"))
      || address != nil && name.map { InventoryGroups.isControlPlane($0.value) } == true
    guard let label = name ?? address, runsControlPlane || words.first == "etcd" else { return nil }
    var row = [
      "NAME": label, "ROLES": label.map { _ in runsControlPlane ? "control-plane" : "etcd" },
    ]
    row["INTERNAL-IP"] = address
    return row
  }
}
