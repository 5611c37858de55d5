package import ClusterModel
internal import ComponentFormats
internal import FormatSupport
internal import InstallerFormats
internal import SpecFormats
package import Syntax

/// Edits flags in place, preserving the file's style and all other text. Each function returns
/// `nil` if the file cannot express the change. The caller verifies the edits by reading the file
/// again.
package enum FlagEditing {
  /// Returns edits that change a flag's value, or add the flag after the last one.
  package static func set(
    _ name: String, to value: String, in set: FlagSet, file: SourceFile
  ) -> [TextEdit]? {
    guard hasNoControlCharacters(value), set.style != .derived else { return nil }
    let text = EditedText(file)
    guard let flag = set.flag(name) else { return add(name, value, to: set, text) }
    guard let old = flag.text else { return nil }
    if flag.isBare {
      return value == old ? [] : valuelessFlagEdits(flag, value)
    }
    if set.format == .haplan, let edits = SpecValueEdits(flag: flag, text: text).set(to: value) {
      return edits
    }
    guard file.text(flag.valueSpan) == old || flag.valueSpan.range.isEmpty else { return nil }
    switch set.style {
    case .commandLine, .argumentFile, .environment:
      return ShellText.isSafe(value) ? [TextEdit(flag.valueSpan, value)] : nil
    case .argumentList where hasOneText(flag), .assignmentList where hasOneText(flag):
      return ListEdits(set: set, text: text).replaceItem(flag, value)
    case .argumentList, .assignmentList, .nameValueList, .variableList,
      .mapping(stringsOnly: true):
      return replaceScalar(flag, value, of: set, mustBeText: true, text)
    case .mapping(stringsOnly: false), .namedFields:
      return replaceScalar(flag, value, of: set, mustBeText: false, text)
    case .configurationFields:
      let isText = name != LeaderElection.electFlag
      return replaceScalar(flag, value, of: set, mustBeText: isText, text)
    case .derived: return nil
    }
  }

  /// Returns edits that remove a set of flags together, so that no continuation backslash is left
  /// dangling.
  package static func remove(
    _ names: Set<String>, from set: FlagSet, file: SourceFile
  ) -> [TextEdit]? {
    let flags = set.flags.filter { names.contains($0.name) && $0.nameSpan.file == file.id }
    guard !flags.isEmpty else { return [] }
    let text = EditedText(file)
    switch set.style {
    case .derived, .namedFields: return nil
    case .commandLine, .argumentFile: return CommandLineEdits(set: set, text: text).remove(flags)
    case .argumentList, .assignmentList, .nameValueList, .variableList:
      return ListEdits(set: set, text: text).remove(flags)
    case .mapping, .configurationFields: return MappingEdits(set: set, text: text).remove(flags)
    case .environment: return EnvironmentEdits(set: set, text: text).remove(flags)
    }
  }

  /// Returns whether the name and value are one string rather than two list items.
  private static func hasOneText(_ flag: Flag) -> Bool {
    flag.nameSpan.end + 1 == flag.valueSpan.start
  }

  private static func add(
    _ name: String, _ value: String, to set: FlagSet, _ text: EditedText
  ) -> [TextEdit]? {
    if set.format == .haplan, let edits = NewTimingEdits(set: set, text: text).add(name, value) {
      return edits
    }
    return switch set.style {
    case .derived: nil
    case .namedFields(let names): FieldEdits(set: set, names: names, text: text).add(name, value)
    case .commandLine, .argumentFile: CommandLineEdits(set: set, text: text).add(name, value)
    case .argumentList, .assignmentList, .nameValueList, .variableList:
      ListEdits(set: set, text: text).add(name, value)
    case .mapping(let isText):
      MappingEdits(set: set, text: text).add(
        set.format == .kops ? KopsFields.field(of: name) : name, value, mustBeText: isText)
    case .configurationFields:
      ComponentConfigReader.field(of: name).flatMap {
        let isText = name != LeaderElection.electFlag
        return MappingEdits(set: set, text: text).add($0, value, mustBeText: isText)
      }
    case .environment: EnvironmentEdits(set: set, text: text).add(name, value)
    }
  }

  /// `--leader-elect` becomes `--leader-elect=false`.
  private static func valuelessFlagEdits(_ flag: Flag, _ value: String) -> [TextEdit]? {
    guard ShellText.isSafe(value), !value.hasSubstring(",") else { return nil }
    let end = Int(flag.nameSpan.end)
    return [TextEdit(Span(flag.nameSpan.file, end, end), "=\(value)")]
  }

  /// Replaces a value that is a scalar of its own, keeping any quotes.
  private static func replaceScalar(
    _ flag: Flag, _ value: String, of set: FlagSet, mustBeText: Bool, _ text: EditedText
  ) -> [TextEdit]? {
    let range = flag.valueSpan.range
    if let quote = text.quote(around: range) {
      return ScalarText.needsNoEscaping(value, in: quote) ? [TextEdit(flag.valueSpan, value)] : nil
    }
    // A comma in the old plain value proves that it is not in a flow collection.
    let isBlock =
      !text.isJSON
      && (text.file.text(flag.valueSpan).hasSubstring(",") || text.isBlockMapping(set))
    let written = ScalarText.write(value, mustBeText: mustBeText, isFlow: !isBlock, quote: nil)
    let needsBlank = range.isEmpty && text.bytes[safe: range.lowerBound - 1] == UInt8(ascii: ":")
    return [TextEdit(flag.valueSpan, needsBlank ? " \(written)" : written)]
  }

  /// Returns whether the value is free of control characters.
  private static func hasNoControlCharacters(_ value: String) -> Bool {
    value.unicodeScalars.allSatisfy { $0.value >= 0x20 && !(0x7F..<0xA0).contains($0.value) }
  }
}
