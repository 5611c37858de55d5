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

    let isAtValue = path.last == key.text && value.style != .block && !value.isNull
    let name = (path.dropLast().suffix(2) + [key.text]).map { String($0.prefix(60)) }
    return TextMark(
      kind: .unreadKey(concern), span: isAtValue ? value.valueSpan : key.span,
      text: name.joined(separator: "."), isInUnitOrManifest: false)
  }

  func covers(_ span: Span) -> Bool {
    entry.key.span.contains(span) || entry.value.span.contains(span)
  }

  /// Whether the entry is about workers or backups, of which only the interval can decide a requirement.
  var isHarmless: Bool {
    path.last != "every" && path.contains(where: HarmlessKeys.contains(word:))
  }

  private var listsOtherProducts: Bool {
    entry.value.kind == .mapping
      && entry.value.entries.allSatisfy { Section(key: $0.key.text) == .foreign }
  }

  /// Returns whether the entry could change the verdict. Outside a spec, most keys may mean something else.
  func matters(inSpec: Bool) -> Bool {
    guard !isHarmless, entry.value.isNonEmptyScalar || entry.value.count > 0 else { return false }
    return switch path[0] {
    case "name", "managedBy": false
    case "profile", "assumptions", "webhooks", "dependencies": inSpec || !listsOtherProducts
    case "requirements": inSpec || path.count > 1
    default: inSpec
    }
  }
}
