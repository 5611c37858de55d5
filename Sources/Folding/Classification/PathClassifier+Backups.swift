internal import Syntax

/// The names of backups, archives, examples and test data.
extension PathClassifier {
  /// What is put behind a name, or before its ending, behind a `.`, `-`, `_` or blank.
  private static let marks: Set<String> = [
    "bak", "backup", "old", "orig", "original", "save", "saved", "sav", "prev", "previous", "copy",
    "bkp", "bck", "bckp", "bk", "tmp", "rpmnew", "rpmsave", "rpmorig",
    "dpkg", "dpkg-new", "ucf", "ucf-new", "pacnew", "pacsave", "pacorig", "disabled", "off", "swp",
    "rej", "example", "sample", "dist", "default", "broken", "deprecated", "retired", "replaced",
    "unused",
  ]
  /// What file managers call a copy, in the languages that they speak.
  private static let copies: Set<String> = [
    "copy", "kopie", "kopia", "kopi", "kopio", "kopya", "copie", "copia", "c\u{F3}pia",
    "m\u{E1}solat", "копия", "копія", "副本", "拷贝", "コピー", "のコピー", "사본", "복사본",
  ]
  static let separators: Set<Character> = [".", "-", "_", " "]

  /// Whether nobody gives a file of its own such a name: it has lost its ending, or a file manager made it.
  /// `prod-backup.yaml` may be another cluster.
  package static func isCertainBackup(_ name: String) -> Bool {
    let ending = name.fields(at: ".").last.map(String.init) ?? ""
    let words = name.lowercased().split { " .()_".contains($0) }.map(String.init)
    return !["yaml", "yml", "json", "ini", "toml", "cfg", "conf", "service"].contains(ending)
      || name.contains("(") || !copies.isDisjoint(with: words)
  }

  /// What people put behind the name of a file or folder that is to be read no more.
  private static let offWords: Set<Substring> = [
    "off", "disabled", "inactive", "old", "bak", "unused", "retired", "removed", "replaced",
    "broken",
  ]

  /// Whether a name says that nothing reads it any more, whatever stands beside it: `manifests.off`,
  /// `etcd.service.disabled`. Programs skip a file with a dot in front, and the kubelet takes any other.
  package static func isDisabled(_ name: String, in folder: String, isFolder: Bool) -> Bool {
    if name.hasPrefix(".") { return !isFolder }
    let words = name.lowercased().split(whereSeparator: separators.contains)
    return words.count > 1 && words.last.map(offWords.contains) ?? false
      && (isFolder || isCertainBackup(name) && !folder.hasSuffix("manifests"))
  }

  /// Folders that kubeadm keeps old manifests in.
  private static let folders = ["kubeadm-backup-", "kubeadm-upgraded-", "kubeadm-upgrade-dryrun"]

  /// Whether a file is a copy of one of the files beside it. Whatever stands behind the whole name of a
  /// file is about that file; other copies are told by what they are called.
  package static func isBackup(_ name: String, among names: Set<String>) -> Bool {
    if let original = original(of: name), names.contains(original) { return true }
    // What kOps completes stands beside what it was told.
    if name == "cluster-completed.spec" || name == "cluster.spec" {
      return names.contains("config")
    }
    let dot = name.lastIndex(of: ".") ?? name.endIndex
    return name.indices.dropFirst().contains { place in
      guard separators.contains(name[place]) else { return false }
      let (head, tail) = (name[..<place], name[name.index(after: place)...])
      let isWhole =
        head.dropFirst().contains(".") && !parts.contains(String(tail))
        && !TemplateScan.isName(name)
      return isWhole && names.contains(String(head))
        // `old-haproxy.cfg`, `2026-01-31-haproxy.cfg`
        || names.contains(String(tail)) && withoutMarks("x-\(head)"[...]) == "x"
        || place < dot && names.contains(String(head + name[dot...])) && isOfTwo(name[place..<dot])
    }
  }

  /// Whether a file is called after one beside it and something more: `hosts-v1.ini` beside `hosts.ini`.
  static func isVariant(_ name: String, among names: Set<String>) -> Bool {
    guard let dot = name.lastIndex(of: ".") else { return false }
    return name[..<dot].indices.dropFirst().contains {
      separators.contains(name[$0]) && names.contains(String(name[..<$0] + name[dot...]))
    }
  }

  /// Endings of what belongs to a file and is none: `k3s.service.env`.
  private static let parts: Set<String> = ["env", "conf", "yaml", "yml", "json"]

  /// Whether a name says that two versions of the file met: where folders are synchronised, and in
  /// `git mergetool`.
  private static func isOfTwo(_ text: Substring) -> Bool {
    let words = text.split { "_.".contains($0) }
    return text.lowercased().contains("conflict")
      || text.dropFirst().lowercased().hasPrefix("before")
      || words.count == 2 && ["BASE", "LOCAL", "REMOTE"].contains(words[0])
        && words[1].allSatisfy(\.isNumber)
  }

  /// What a file in a folder of old ones is called where it is in use.
  package static func nameInUse(_ name: String) -> String {
    let name = original(of: name) ?? name
    let dot = name.lastIndex(of: ".") ?? name.endIndex
    var stem = name[..<dot]
    while stem.count > 1, let last = stem.last, last.isNumber || separators.contains(last) {
      stem.removeLast()
    }
    return String(stem + name[dot...])
  }

  /// The name of the file that this one would be a copy of; `nil` where it looks like none.
  package static func original(of name: String) -> String? {
    var text = name[...]
    while text.hasSuffix("~") || text.hasSuffix("#") { text = text.dropLast() }
    for mark in ["#", ".#", "._cfg0000_"] where text.hasPrefix(mark) {
      text = text.dropFirst(mark.count)
    }
    // `Copy of hosts.ini`, `Copia de hosts.ini`, `Копия hosts.ini`
    let words = text.fields(at: " ")
    if words.count > 1, copies.contains(words[0].lowercased()) {
      let isOf = words.count > 2 && ["of", "von", "de", "di", "van", "av", "af"].contains(words[1])
      text = text[words[isOf ? 2 : 1].startIndex...]
    }
    text = withoutMarks(text)
    // `haproxy.bak.cfg`, `haproxy (1).cfg`, `haproxy-2024-01-31.cfg`
    if let dot = text.lastIndex(of: "."), dot > text.startIndex {
      text = withoutMarks(text[..<dot]) + text[dot...]
    }
    return text.isEmpty || text == name ? nil : String(text)
  }

  /// What a folder is called without dates and marks: `old` of `_old`, `backup` of `backup-2026-01-31`.
  static func bare(_ folder: String) -> String {
    let name = (original(of: folder) ?? folder).lowercased()
    return String(name.drop(while: separators.contains))
  }

  /// What is saved again and again is called but for its date, and that date, the later the greater:
  /// `etc-2026-01-31`, `2026-01-31-outage.txt`, and the rounds of rsnapshot, whose newest is `daily.0`.
  package static func dated(_ name: String) -> (series: String, date: String)? {
    let steps = name.fields(at: ".")
    if steps.count == 2, let round = rounds.firstIndex(of: steps[0]), let age = Int(steps[1]) {
      return ("", "\(round)\(9999 - age)")
    }
    guard name.utf8.count(where: { (0x30...0x39).contains($0) }) >= 6 else { return nil }
    for start in name.indices where name[start...].hasPrefix("20") {
      if start > name.startIndex, name[name.index(before: start)].isNumber { continue }
      let date = name[start...].prefix { $0.isNumber || timeSigns.contains($0) }
      let digits = date.filter(\.isNumber)
      // `ip-10-20-30-11` is none.
      guard [4, 6, 8, 12, 14].contains(date.prefix(while: \.isNumber).count), digits.count >= 6,
        let month = Int(digits.dropFirst(4).prefix(2)), (1...12).contains(month)
      else { continue }
      return ("\(name[..<start])*\(name[date.endIndex...])", digits)
    }
    return nil
  }

  private static let rounds: [Substring] = ["yearly", "monthly", "weekly", "daily", "hourly"]
  /// What stands between the numbers of a date and a time.
  private static let timeSigns: Set<Character> = ["-", "_", ".", ":", "@", "T", "+", "Z"]

  /// Whether a name has a date of this century in it.
  static func isDated(_ name: String) -> Bool { dated(name) != nil }

  /// Folders whose files are old.
  private static let past: Set<String> = [
    "backup", "backups", "bak", "old", "orig", "archive", "archived", "attic", "trash", "obsolete",
    "legacy", "previous", "prev", "deprecated", "retired", "unused", "old-config", "decommissioned",
    "graveyard", "removed", "history", "incident", "incidents", "postmortems",
  ]
  /// Others whose files count for nothing where files of their names are in use.
  private static let stores: Set<String> = [
    "saved", "drafts", "snapshot", "snapshots", "tickets", "cache", "build", "dist", "tmp",
  ]
  private static let oldWords: Set<Substring> = [
    "old", "archive", "archived", "obsolete", "unused", "decommissioned", "trash", "disabled",
    "inactive", "delete", "deleted",
  ]
  /// Folders whose files show how something is done.
  private static let guides: Set<String> = [
    "example", "examples", "sample", "samples", "template", "templates", "skeleton", "boilerplate",
    "docs", "tutorial", "tutorials", "workshop", "slides",
  ]

  /// Whether a folder is called as one whose files are samples.
  static func isGuide(_ folder: String) -> Bool { guides.contains(bare(folder)) }

  /// Whether a file is in a directory of examples or docs below the scanned directory.
  package static func isInGuide(_ path: String, below root: String) -> Bool {
    path.dropFirst(root == "." ? 0 : root.count).split(separator: "/").dropLast()
      .contains { isGuide(String($0)) }
  }

  /// Whether a folder holds data of a program's tests, by its name and that of the folder that it is in.
  package static func isTestData(_ name: String, in folder: String) -> Bool {
    tests.contains(name)
      || ["test", "spec"].contains(PathName.base(folder))
        && ["resources", "data", "support"].contains(name)
  }

  private static let tests: Set<String> = [
    "testdata", "fixtures", "__fixtures__", "__tests__", "__mocks__", "tests", "molecule",
  ]

  /// Whether a folder is called as one of old files, whatever is in use.
  static func isPast(_ name: String) -> Bool { past.contains(bare(name)) || isPutAway(name) }

  /// Whether even a cluster of its own in it is one that was: `legacy` may still run.
  static func isPutAway(_ name: String) -> Bool {
    name.lowercased().split(whereSeparator: separators.contains).contains(where: oldWords.contains)
  }

  /// Whether the files of a folder count for nothing where files of their names are in use.
  package static func isArchive(_ name: String) -> Bool {
    let isYear = name.count == 4 && name.hasPrefix("20") && Int(name) != nil
    return isYear || isDated(name) || isGuide(name) || stores.contains(bare(name)) || isPast(name)
  }

  /// Folders and names of what others wrote to show how it is done, and of machines on a laptop.
  private static let samples: Set<Substring> = [
    "example", "examples", "sample", "samples", "vendor", "third_party", "ansible_collections",
    ".vagrant",
  ]

  /// Whether a file is a sample, or came with a tool, by its path below the folder that was given: it
  /// counts where nothing else does. Every copy of kubespray has an inventory of its own machine.
  package static func isSample(_ path: String, below root: String) -> Bool {
    let steps = path.dropFirst(root == "." ? 0 : root.utf8.count).lowercased().fields(at: "/")
    // `inventory-sample.yml`, `hosts.ini.example`
    let words = steps.last?.split(whereSeparator: separators.contains) ?? []
    return steps.dropLast().contains(where: samples.contains)
      || (words.prefix(1) + words.suffix(2)).contains(where: samples.contains)
      || steps.suffix(3) == ["inventory", "local", "hosts.ini"]
  }

  /// Whether a folder holds nothing but copies, whatever stands beside it.
  package static func isKubeadmBackup(_ name: String) -> Bool {
    folders.contains { name.hasPrefix($0) }
  }

  private static func withoutMarks(_ name: Substring) -> Substring {
    var name = name
    while let shorter = withoutMark(name) ?? withoutNumber(name) ?? withoutDate(name) {
      name = shorter
    }
    return name
  }

  /// Without `.bak`, `-old2`, `_copy`.
  private static func withoutMark(_ name: Substring) -> Substring? {
    // `.old2`, ` copy 2`, `_BACKUP_4711`
    var word = name
    while word.last?.isNumber == true { word.removeLast() }
    if word.count < name.count, let last = word.last, " _".contains(last) { word.removeLast() }
    // `.dpkg-new` has two.
    let places = word.utf8.indices.reversed().lazy.filter { " ._-".utf8.contains(word.utf8[$0]) }
      .prefix(2)
    let place = places.first { place in
      let mark = word[word.index(after: place)...].lowercased()
      return marks.contains(mark) || copies.contains(mark)
    }
    guard let place else { return nil }
    let bare = name[..<place]
    // ` - Copy`
    return [" -", " –", " —"].contains(where: bare.hasSuffix) ? bare.dropLast(2) : bare
  }

  /// Without ` (1)`, ` (another copy)`.
  private static func withoutNumber(_ name: Substring) -> Substring? {
    guard name.hasSuffix(")"), let open = name.lastIndex(of: "("), open > name.startIndex else {
      return nil
    }
    let words = name[name.index(after: open)...].dropLast()
    guard !words.isEmpty, words.allSatisfy(\.isNumber) || withoutMark(" \(words)"[...]) != nil
    else {
      return nil
    }
    let rest = name[..<open]
    return rest.hasSuffix(" ") ? rest.dropLast() : rest
  }

  /// Without a date of this century behind a separator, and a time behind that.
  private static func withoutDate(_ name: Substring) -> Substring? {
    let tail = name.reversed().prefix { $0.isNumber || timeSigns.contains($0) }.count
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
