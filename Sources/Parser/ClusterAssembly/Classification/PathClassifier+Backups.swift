internal import Syntax

/// The names of backups, archives, examples and test data.
extension PathClassifier {
  /// Backup suffixes. They follow a `.`, `-`, `_` or space, at the end of a name or before its
  /// extension.
  private static let backupSuffixes: Set<String> = [
    "bak", "backup", "old", "orig", "original", "save", "saved", "sav", "prev", "previous", "copy",
    "bkp", "bck", "bckp", "bk", "tmp", "rpmnew", "rpmsave", "rpmorig",
    "dpkg", "dpkg-new", "ucf", "ucf-new", "pacnew", "pacsave", "pacorig", "disabled", "off", "swp",
    "rej", "example", "sample", "dist", "default", "broken", "deprecated", "retired", "replaced",
    "unused",
  ]
  /// The word "copy" as localized file managers write it.
  private static let localizedCopyWords: Set<String> = [
    "copy", "kopie", "kopia", "kopi", "kopio", "kopya", "copie", "copia", "c\u{F3}pia",
    "m\u{E1}solat", "копия", "копія", "副本", "拷贝", "コピー", "のコピー", "사본", "복사본",
  ]
  static let separators = Array("\(separatorBytes)")
  private static let separatorBytes: StaticString = ".-_ "

  /// Returns whether a name can only be a backup: it has lost its extension, or a file manager
  /// generated it. By contrast, `prod-backup.yaml` may describe another cluster.
  package static func isCertainBackup(_ name: String) -> Bool {
    let ending = name.fields(at: ".").last.map(String.init) ?? ""
    let words = name.inLowercase.split { " .()_".contains($0) }.map(String.init)
    return !["yaml", "yml", "json", "ini", "toml", "cfg", "conf", "service"].contains(ending)
      || name.hasSubstring("(") || !localizedCopyWords.isDisjoint(with: words)
  }

  /// Suffixes that mark a file or directory as disabled.
  private static let disabledSuffixes: Set<String> = [
    "off", "disabled", "inactive", "old", "bak", "unused", "retired", "removed", "replaced",
    "broken",
  ]

  /// Returns whether a name marks a file or directory as disabled regardless of its siblings, such
  /// as `manifests.off` or `etcd.service.disabled`. The kubelet skips dotfiles in `manifests`, but
  /// loads every other file.
  package static func isDisabled(_ name: String, in directory: String, isDirectory: Bool) -> Bool {
    if name.hasPrefix(".") { return !isDirectory }
    let words = name.inLowercase.words(separatedBy: separatorBytes)
    return words.count > 1 && words.last.map(disabledSuffixes.contains) ?? false
      && (isDirectory || isCertainBackup(name) && !directory.hasSuffix("manifests"))
  }

  /// The prefixes of the directories in which kubeadm keeps old manifests.
  private static let kubeadmBackupPrefixes = [
    "kubeadm-backup-", "kubeadm-upgraded-", "kubeadm-upgrade-dryrun",
  ]

  /// Returns whether a file is a copy of one of its siblings. Any suffix after a sibling's full
  /// name marks a copy. Other copies are recognized by known backup words.
  package static func isBackup(_ name: String, among names: Set<String>) -> Bool {
    if let original = original(of: name), names.contains(original) { return true }
    // kOps stores the completed spec next to the user's `config`.
    if name == "cluster-completed.spec" || name == "cluster.spec" {
      return names.contains("config")
    }
    let dot = name.offset(ofLast: ".") ?? name.utf8.count
    return separatorOffsets(in: name).contains { place in
      let (head, tail) = (name.slice(to: place), name.slice(from: place + 1))
      let isOriginal =
        names.contains(head) && head.dropFirst().hasSubstring(".")
        && !companionExtensions.contains(tail) && !TemplateScan.isName(name)
      return isOriginal
        // `old-haproxy.cfg`, `2026-01-31-haproxy.cfg`
        || names.contains(tail) && removingBackupSuffixes("x-\(head)"[...]) == "x"
        || place < dot && names.contains(head + name.slice(from: dot))
          && isOfTwo(name.slice(from: place, to: dot)[...])
    }
  }

  /// Returns the byte offsets of the separators after the first character.
  private static func separatorOffsets(in name: String) -> [Int] {
    var name = name
    return name.withUTF8 { bytes in
      separatorBytes.withUTF8Buffer { separators in
        bytes.indices.dropFirst().filter { separators.contains(bytes[$0]) }
      }
    }
  }

  /// Returns the name among `names` that a file's name extends, as `hosts-v1.ini` extends `hosts.ini`.
  static func original(ofVariant name: String, among names: Set<String>) -> String? {
    guard let dot = name.offset(ofLast: ".") else { return nil }
    return separatorOffsets(in: name).filter { $0 < dot }
      .map { name.slice(to: $0) + name.slice(from: dot) }.first(where: names.contains)
  }

  /// The extensions of companion files, such as `k3s.service.env`, which are not backups.
  private static let companionExtensions: Set<String> = ["env", "conf", "yaml", "yml", "json"]

  /// Returns whether a suffix marks a conflict copy from a file sync tool or `git mergetool`, or an
  /// earlier state (`before`).
  private static func isOfTwo(_ text: Substring) -> Bool {
    let words = text.split { "_.".contains($0) }
    return text.inLowercase.hasSubstring("conflict")
      || text.dropFirst().inLowercase.hasPrefix("before")
      || words.count == 2 && ["BASE", "LOCAL", "REMOTE"].contains(words[0])
        && words[1].allSatisfy(\.isNumber)
  }

  /// Returns the name that an archived file had while it was in use.
  package static func nameInUse(_ name: String) -> String {
    let name = original(of: name) ?? name
    let dot = name.lastIndex(of: ".") ?? name.endIndex
    var stem = name[..<dot]
    while stem.count > 1, let last = stem.last, last.isNumber || separators.contains(last) {
      stem.removeLast()
    }
    return String(stem + name[dot...])
  }

  /// Returns the name of the original file, or `nil` if `name` does not look like a copy.
  package static func original(of name: String) -> String? {
    var text = name[...]
    while text.utf8.last?.isOne(of: "~#") == true { text = text.dropLast() }
    for mark in ["#", ".#", "._cfg0000_"] where text.utf8.starts(with: mark.utf8) {
      text = text.dropFirst(mark.count)
    }
    // `Copy of hosts.ini`, `Copia de hosts.ini`, `Копия hosts.ini`
    let words = text.fields(at: " ")
    if words.count > 1, localizedCopyWords.contains(words[0].inLowercase) {
      let isOf = words.count > 2 && ["of", "von", "de", "di", "van", "av", "af"].contains(words[1])
      text = text[words[isOf ? 2 : 1].startIndex...]
    }
    text = removingBackupSuffixes(text)
    // `haproxy.bak.cfg`, `haproxy (1).cfg`, `haproxy-2024-01-31.cfg`
    if let dot = text.lastIndex(of: "."), dot > text.startIndex {
      text = removingBackupSuffixes(text[..<dot]) + text[dot...]
    }
    return text.isEmpty || text == name ? nil : String(text)
  }

  /// Returns a directory name without dates and markers: `old` for `_old`, and `backup` for
  /// `backup-2026-01-31`.
  static func removingDatesAndMarkers(_ directory: String) -> String {
    let name = (original(of: directory) ?? directory).inLowercase
    return String(name.drop(while: separators.contains))
  }

  /// Splits the name of a periodic snapshot into its series and a date that sorts chronologically.
  /// Examples are `etc-2026-01-31`, `2026-01-31-outage.txt`, and rsnapshot's rotations, whose
  /// newest is `daily.0`.
  package static func snapshotSeriesAndDate(_ name: String) -> (series: String, date: String)? {
    let steps = name.fields(at: ".")
    if steps.count == 2, let round = rotationIntervals.firstIndex(of: steps[0]),
      let age = Int(steps[1])
    {
      return ("", "\(round)\(9999 - age)")
    }
    guard name.utf8.count(where: { (0x30...0x39).contains($0) }) >= 6 else { return nil }
    for start in name.indices where name[start...].hasPrefix("20") {
      if start > name.startIndex, name[name.index(before: start)].isNumber { continue }
      let date = name[start...].prefix { $0.isNumber || dateTimeSeparators.contains($0) }
      let digits = date.filter(\.isNumber)
      // `ip-10-20-30-11` is not a date.
      guard [4, 6, 8, 12, 14].contains(date.prefix(while: \.isNumber).count), digits.count >= 6,
        let month = Int(digits.dropFirst(4).prefix(2)), (1...12).contains(month)
      else { continue }
      return ("\(name[..<start])*\(name[date.endIndex...])", digits)
    }
    return nil
  }

  private static let rotationIntervals: [Substring] = [
    "yearly", "monthly", "weekly", "daily", "hourly",
  ]
  /// The separators within a date and time.
  private static let dateTimeSeparators: Set<Character> = ["-", "_", ".", ":", "@", "T", "+", "Z"]

  /// Returns whether a name contains a date in this century.
  static func isDated(_ name: String) -> Bool { snapshotSeriesAndDate(name) != nil }

  /// The names of directories that contain outdated files.
  private static let outdatedDirectoryNames: Set<String> = [
    "backup", "backups", "bak", "old", "orig", "archive", "archived", "attic", "trash", "obsolete",
    "legacy", "previous", "prev", "deprecated", "retired", "unused", "old-config", "decommissioned",
    "graveyard", "removed", "history", "incident", "incidents", "postmortems",
  ]
  /// The names of directories whose files are ignored if files of the same names are in use.
  private static let archiveDirectoryNames: Set<String> = [
    "saved", "drafts", "snapshot", "snapshots", "tickets", "cache", "build", "dist", "tmp",
  ]
  private static let outdatedWords: Set<Substring> = [
    "old", "archive", "archived", "obsolete", "unused", "decommissioned", "trash", "disabled",
    "inactive", "delete", "deleted",
  ]
  /// The names of directories that contain examples or documentation.
  private static let exampleDirectoryNames: Set<String> = [
    "example", "examples", "sample", "samples", "template", "templates", "skeleton", "boilerplate",
    "docs", "tutorial", "tutorials", "workshop", "slides",
  ]

  /// Returns whether a directory is named like a collection of examples or documentation.
  static func isExampleDirectory(_ directory: String) -> Bool {
    exampleDirectoryNames.contains(removingDatesAndMarkers(directory))
  }

  /// Whether a file is in a directory of examples or docs below the scanned directory.
  package static func isInGuide(_ path: String, below root: String) -> Bool {
    path.dropFirst(root == "." ? 0 : root.count).fields(at: "/").dropLast()
      .contains { isExampleDirectory(String($0)) }
  }

  /// Returns whether a directory contains test data, given its name and its parent.
  package static func isTestData(_ name: String, in directory: String) -> Bool {
    testDirectoryNames.contains(name)
      || name == "test" && PathName.directory(of: directory).map(PathName.base) == "roles"
      || ["test", "spec"].contains(PathName.base(directory))
        && ["resources", "data", "support"].contains(name)
  }

  private static let testDirectoryNames: Set<String> = [
    "testdata", "fixtures", "__fixtures__", "__tests__", "__mocks__", "tests", "molecule",
  ]

  /// Returns whether a directory is named like an archive, regardless of the files in use.
  static func isOutdatedDirectory(_ name: String) -> Bool {
    outdatedDirectoryNames.contains(removingDatesAndMarkers(name)) || isDecommissioned(name)
  }

  /// Returns whether a directory name marks even a separate cluster as decommissioned. A cluster in
  /// `legacy` may still be running.
  static func isDecommissioned(_ name: String) -> Bool {
    name.inLowercase.split(whereSeparator: separators.contains).contains(
      where: outdatedWords.contains)
  }

  /// Returns whether a directory's files are ignored if files of the same names are in use.
  package static func isArchive(_ name: String) -> Bool {
    let isYear = name.count == 4 && name.hasPrefix("20") && Int(name) != nil
    if isYear || isDated(name) || isDecommissioned(name) { return true }

    let plain = removingDatesAndMarkers(name)
    return [exampleDirectoryNames, archiveDirectoryNames, outdatedDirectoryNames].contains {
      $0.contains(plain)
    }
  }

  /// The words that mark examples, vendored code and local virtual machines.
  private static let sampleWords: Set<String> = [
    "example", "examples", "sample", "samples", "vendor", "third_party", "contrib",
    "ansible_collections",
    ".vagrant",
  ]

  /// Returns whether a file's path below `root` marks it as an example or as vendored. Such a file
  /// is used only as a fallback. Every copy of kubespray includes an inventory for localhost.
  package static func isSample(_ path: String, below root: String) -> Bool {
    let steps = path.dropFirst(root == "." ? 0 : root.utf8.count).inLowercase
      .words(separatedBy: "/")
    // `inventory-sample.yml`, `hosts.ini.example`
    let words = steps.last?.words(separatedBy: separatorBytes) ?? []
    return steps.dropLast().contains(where: sampleWords.contains)
      || (words.prefix(1) + words.suffix(2)).contains(where: sampleWords.contains)
      || steps.suffix(3) == ["inventory", "local", "hosts.ini"]
  }

  /// Returns whether a directory contains only backups that kubeadm made.
  package static func isKubeadmBackup(_ name: String) -> Bool {
    kubeadmBackupPrefixes.contains { name.hasPrefix($0) }
  }

  private static func removingBackupSuffixes(_ name: Substring) -> Substring {
    var name = name
    while let shorter = removingBackupSuffix(name) ?? withoutNumber(name) ?? withoutDate(name) {
      name = shorter
    }
    return name
  }

  /// Removes a suffix such as `.bak`, `-old2` or `_copy`.
  private static func removingBackupSuffix(_ name: Substring) -> Substring? {
    // `.old2`, ` copy 2`, `_BACKUP_4711`
    var word = name
    while word.utf8.last?.isDigit == true { word.removeLast() }
    if word.endIndex < name.endIndex, let last = word.last, " _".contains(last) {
      word.removeLast()
    }
    // `.dpkg-new` contains two separators.
    let last = word.utf8.lastIndex { $0.isOne(of: separatorBytes) }
    guard let last else { return nil }
    let secondLast = word.utf8[..<last].lastIndex { $0.isOne(of: separatorBytes) }
    let place = [last, secondLast].compactMap(\.self).first { place in
      let mark = word[word.index(after: place)...].inLowercase
      return backupSuffixes.contains(mark) || localizedCopyWords.contains(mark)
    }
    guard let place else { return nil }
    let stem = name[..<place]
    // ` - Copy`
    return [" -", " –", " —"].contains(where: stem.hasSuffix)
      ? stem.dropLast(2) : stem
  }

  /// Removes a suffix such as ` (1)` or ` (another copy)`.
  private static func withoutNumber(_ name: Substring) -> Substring? {
    guard name.utf8.last == UInt8(ascii: ")"), let open = name.lastIndex(of: "("),
      open > name.startIndex
    else {
      return nil
    }
    let words = name[name.index(after: open)...].dropLast()
    guard !words.isEmpty,
      words.allSatisfy(\.isNumber) || removingBackupSuffix(" \(words)"[...]) != nil
    else {
      return nil
    }
    let rest = name[..<open]
    return rest.hasSuffix(" ") ? rest.dropLast() : rest
  }

  /// Removes a trailing date and optional time, with the separator before it.
  private static func withoutDate(_ name: Substring) -> Substring? {
    guard name.hasSubstring("20") else { return nil }
    let tail = name.reversed().prefix { $0.isNumber || dateTimeSeparators.contains($0) }.count
    var date = name.suffix(tail)
    while date.count >= 6 {
      let before = name[..<date.startIndex]
      // `31.12.2025`
      let endsWithYear = date.count == 10 && date.suffix(4).hasPrefix("20")
      if date.hasPrefix("20") && date.filter(\.isNumber).count >= 6 || endsWithYear,
        let last = before.last, separators.contains(last)
      {
        return before.dropLast()
      }
      date = date.dropFirst()
    }
    return nil
  }
}
