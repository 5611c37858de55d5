internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// An entry that looks like a part of a spec but is invalid, such as `count: many`. It is ignored,
/// and may get a warning.
struct RejectedEntry {
  /// The key, with its value or with the one item of it that is invalid.
  let entry: DescriptionReader.Entry
  /// The spec keys from the top level down to the entry, such as `["etcd", "backup", "every"]`. The
  /// last one is spelled correctly even if the entry's key is not.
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

    // A block may span many lines, and an empty value has no text, so those are reported at the
    // key.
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

  /// Whether the value is a mapping whose keys all name something other than this control plane.
  private var listsOtherProducts: Bool {
    entry.value.kind == .mapping
      && entry.value.entries.allSatisfy { Section(key: $0.key.text) == .foreign }
  }

  /// Returns whether ignoring this invalid entry could change the verdict, so that the user needs a warning.
  ///
  /// If the file follows the spec's notation, an invalid entry is a mistake. In a free-form file, a key
  /// such as `sources` may be the user's own, and have the name of a spec key only by chance.
  func deservesWarning(fileFollowsSpec: Bool) -> Bool {
    if isHarmless { return false }
    let hasValue = entry.value.isNonEmptyScalar || entry.value.count > 0
    guard hasValue else { return false }

    // The cluster's name and its managing tool do not affect which failures it survives.
    let section = path[0]
    if section == "name" || section == "managedBy" { return false }
    if fileFollowsSpec { return true }

    // In a free-form file, warn only if the entry was probably meant for haplan.
    switch section {
    case "profile", "assumptions", "webhooks", "dependencies":
      return !listsOtherProducts
    case "requirements":
      // `requirements: {availability: high}` uses a key of the spec, but `requirements: [helm]` does not.
      let isKeyInsideSection = path.count > 1
      return isKeyInsideSection
    default:
      return false
    }
  }
}
