internal import ClusterModel
internal import Syntax

/// systemd units that run a control-plane component, with their drop-ins and environment files.
package enum SystemdUnitFormat: Format {
  package static func detect(_ input: FormatInput) -> Detection {
    guard !input.outline.hasObjects,
      input.contains("xecStart") || input.contains("xecstart") || input.contains("[Container]"),
      hasSection(input.file),
      ComponentNames.appear(in: input.file.bytes) || K3sCommand.appears(in: input.file.bytes),
      !input.isPage, !input.looksLikeScript
    else { return .none }
    return .certain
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

/// The component names that indicate that a text may be relevant.
enum ComponentNames {
  private static let all: [StaticString] = [
    "kube-apiserver", "kube-controller-manager", "kube-scheduler", "etcd", "hyperkube",
  ]

  static func appear(in bytes: [UInt8]) -> Bool { all.contains(where: bytes.contains) }
}
