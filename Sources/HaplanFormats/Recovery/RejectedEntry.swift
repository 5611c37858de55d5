internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// An entry that was meant for the spec's reader, which cannot use it.
struct RejectedEntry {
  /// The key, with its value or with the one item of it that is invalid.
  let entry: DescriptionReader.Entry
  /// The spec keys that lead to the entry, ending in the one that it has or was meant to have.
  let path: [String]
  let hint: TextMark.Hint?

  var isRequirement: Bool { path[0] == "requirements" }

  /// The mark that reports the entry, at its value if only that is wrong.
  var mark: TextMark {
    let (key, value) = entry
    var concern = TextMark.Concern(
      hint: hint, isAboutMachines: ClusterSpecReader.machineKeys.contains(path[0]))
    concern.isRequirement = isRequirement
    concern.value = value.tree.file.text(value.valueSpan)

    let hasCorrectKey = path.last == key.text
    let isAtValue = hasCorrectKey && value.style != .block && !value.isNull

    // The name is the key as written, after at most two parents: `etcd.backup.evry`.
    let parents = path.dropLast().suffix(2)
    let name = (parents + [key.text]).map { String($0.prefix(60)) }
    return TextMark(
      kind: .unreadKey(concern), span: isAtValue ? value.valueSpan : key.span,
      text: name.joined(separator: "."), isInUnitOrManifest: false)
  }

  func covers(_ span: Span) -> Bool {
    entry.key.span.contains(span) || entry.value.span.contains(span)
  }

  /// Whether the entry is about a topic that cannot change the verdict, such as workers or backups. The
  /// backup interval, `every`, is an exception, because it decides the `dataLoss` requirement.
  var isHarmless: Bool {
    path.last != "every" && path.contains(where: HarmlessKeys.contains(word:))
  }

  private var listsOtherProducts: Bool {
    entry.value.kind == .mapping
      && entry.value.entries.allSatisfy { Section(key: $0.key.text) == .foreign }
  }

  /// Returns whether the entry could change the verdict, and so deserves a warning. Unless the file follows
  /// the spec's notation (`inSpec`), most keys may only share their name with a spec key.
  func matters(inSpec: Bool) -> Bool {
    if isHarmless { return false }
    let hasValue = entry.value.isNonEmptyScalar || entry.value.count > 0
    guard hasValue else { return false }

    return switch path[0] {
    case "name", "managedBy": false
    case "profile", "assumptions", "webhooks", "dependencies": inSpec || !listsOtherProducts
    case "requirements": inSpec || path.count > 1
    default: inSpec
    }
  }
}
