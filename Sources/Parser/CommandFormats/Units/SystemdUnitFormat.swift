internal import ClusterModel
package import FormatSupport
internal import Syntax

/// systemd units that run a control-plane component, with their drop-ins and environment files.
package enum SystemdUnitFormat: Format {
  package static let signature: Signature = .all(
    .any(.words(["execstart"], ignoringCase: true), "[Container]"), .servers)
  package static let traits: [ReaderTrait] = [.neverEmbedded]

  package static func detect(_ input: FormatInput) -> Detection {
    !input.hasObjects && !input.isPage && !input.looksLikeScript && hasSection(input.file)
      ? .certain : .none
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    var result = ReadResult()
    if isDropIn(input) {
      let isRead = input.file.path.hasSuffix(".conf")
      result.notes.append(
        isRead
          ? "read together with its unit" : "systemd ignores drop-ins that do not end in `.conf`")
      return result
    }
    var reader = UnitReader(input)
    result.parts = reader.read(MappedText(input.file))
    result.isRecognized = !result.parts.isEmpty || !reader.problems.isEmpty
    if result.isRecognized {
      result.problems = reader.problems
      result.template = input.template
    }
    return result
  }

  /// Whether the file is a drop-in, like `kube-apiserver.service.d/10-flags.conf`, whose unit exists.
  private static func isDropIn(_ input: FormatInput) -> Bool {
    let pieces = input.file.path.split(separator: "/", omittingEmptySubsequences: false)
    guard pieces.count >= 2, pieces[pieces.count - 2].hasSuffix(".service.d") else { return false }
    let unit = pieces.dropLast(2) + [pieces[pieces.count - 2].dropLast(2)]
    return UnitPath(unit.joined(separator: "/")).places.contains { input.companion($0) != nil }
  }

  static func hasSection(_ file: SourceFile) -> Bool {
    file.bytes.contains("[Service]") || file.bytes.contains("[Unit]")
      || file.bytes.contains("[service]") || file.bytes.contains("[Container]")
  }
}
