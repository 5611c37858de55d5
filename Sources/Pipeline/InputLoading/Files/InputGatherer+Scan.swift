internal import ClusterAssembly
internal import ClusterModel
internal import CommandFormats
internal import FormatRegistry
internal import FormatSupport
internal import ProjectConfig
internal import SpecFormats
internal import Syntax
internal import SystemCalls

/// The recursive scan of a directory, and the rules for what it skips.
extension InputGatherer {
  /// The maximum depth of a scan.
  static let maxDepth = 64
  /// The most entries of one ignored directory that are searched for config.
  private static let maxIgnoredFilesRead = 500
  /// The directories that never contain cluster config.
  private static let skippedDirectories: Set<String> = [
    ".git", ".build", "node_modules", ".history", ".terraform", ".terragrunt-cache", ".venv",
    ".tox",
  ]

  /// Scans a directory recursively. `copy` is set if the whole directory is a backup, and `isInProject` if it
  /// is part of a project for a tool such as Pulumi.
  mutating func scan(
    _ directory: String, root: String, depth: Int, ignores: GitIgnores, copy: Copy? = nil,
    isInProject: Bool = false
  ) {
    guard var entries = entries(of: directory, depth: depth) else { return }
    if depth > 0, isLinkedWorktree(directory, entries) { return }
    if depth > 0, Self.isVirtualenv(entries) { return skipVirtualenv(directory) }
    if isKubespray(directory, entries) {
      skipInstallerSources(of: directory, in: &entries)
    }

    var ignores = ignores
    ignores.enter(directory, entries: entries, in: tree)

    let configuration = finder.configuration(inDirectory: directory)
    let prefix =
      switch directory {
      case ".": ""
      case "/": "/"
      default: directory + "/"
      }
    let kinds = entries.map { entry in
      entry.kind ?? tree.kind(of: prefix + entry.name, followingLinks: false)
    }
    let names = entries.map(\.name)
    let isInProject = isInProject || SourceCodeDetector.isProject(directory, names: names)
    let backups = BackupDetector(directory: directory, names: names, kinds: kinds)
    for (entry, kind) in zip(entries, kinds) {
      let name = entry.name
      let path = prefix + name
      if kind == .file, isSkippedCode(name, at: path, isInProject: isInProject) { continue }
      if !overridesExclude, let configuration,
        configuration.excludes(finder.absolute(path), isDirectory: entry.kind == .directory)
      {
        continue
      }
      let copy = backups.marker(
        for: name, at: path, isDirectory: kind == .directory, inherited: copy)
      switch kind {
      case .directory:
        if Self.isAlwaysSkipped(name, in: directory)
          || isGitIgnored(path, isDirectory: true, ignores)
        {
          continue
        }
        // Test data describes no real machines, so it is reported but not read.
        if PathClassifier.isTestData(name, in: directory) {
          var budget = Int.max
          if copy == nil, containsConfig(path, budget: &budget) { list.testData.append(path) }
          continue
        }
        scan(
          path, root: root, depth: depth + 1, ignores: ignores,
          copy: copy
            ?? (PathClassifier.isArchive(name) ? Copy(path: path, isCopyIfNameInUse: true) : nil),
          isInProject: isInProject)
      case .file: visit(path, name, root: root, ignores, copy)
      case .link where tree.kind(of: path) == .file:
        visit(path, name, root: root, ignores, copy, isLink: true)
      case .link
      where tree.kind(of: path) == nil && copy == nil && ConfigFileHeuristics.isName(name):
        list.unreadableInScan.append((path, "is a broken symlink"))
      default: continue
      }
    }
  }

  /// Returns the entries of a directory, or records why it cannot be scanned.
  private mutating func entries(of directory: String, depth: Int) -> [System.Entry]? {
    guard depth < Self.maxDepth else {
      list.unreadableInScan.append((directory, "is more than \(Self.maxDepth) directories deep"))
      return nil
    }
    do throws(System.Failure) {
      return try tree.list(directory)
    } catch {
      list.unreadable.append((directory, error.message))
      return nil
    }
  }

  /// Returns whether a directory is a linked git worktree, which holds another branch of the same
  /// repository.
  private func isLinkedWorktree(_ directory: String, _ entries: [System.Entry]) -> Bool {
    guard entries.contains(where: { $0.name == ".git" && $0.kind == .file }),
      let text = try? tree.read("\(directory)/.git", limit: 4096)
    else { return false }

    // A submodule of a worktree is further down, in `.git/worktrees/NAME/modules/`.
    let components = String(decoding: text, as: UTF8.self).split(separator: "/")
    return components.dropLast().last == "worktrees"
  }

  private static func isVirtualenv(_ entries: [System.Entry]) -> Bool {
    entries.contains { $0.name == "pyvenv.cfg" }
  }

  /// Adds a notice if the virtualenv was created in a directory that also holds the user's config.
  private mutating func skipVirtualenv(_ directory: String) {
    var budget = Self.maxIgnoredFilesRead
    guard containsConfig(directory, budget: &budget) else { return }
    list.notices.append(
      "skipped \(directory): it is a Python virtualenv; pass the path explicitly to check it")
  }

  /// Returns a directory's entries, without those that Python manages if it is a virtualenv.
  private static func withoutPythonPackages(_ entries: [System.Entry]) -> [System.Entry] {
    guard isVirtualenv(entries) else { return entries }

    let installed = ["pyvenv.cfg", "bin", "include", "lib", "lib64", "share", "Lib", "Scripts"]
    return entries.filter { !installed.contains($0.name) }
  }

  /// Returns whether a directory is a copy of kubespray. Release 2.28 renamed the role with its defaults.
  private func isKubespray(_ directory: String, _ entries: [System.Entry]) -> Bool {
    guard entries.contains(where: { $0.name == "cluster.yml" }) else { return false }
    return ["kubespray-defaults", "kubespray_defaults"].contains { role in
      tree.kind(of: "\(directory)/roles/\(role)") == .directory
    }
  }

  /// Removes the directories that hold a vendored kubespray's own code and samples. Its inventories stay.
  private mutating func skipInstallerSources(of directory: String, in entries: inout [System.Entry])
  {
    let names = entries.map(\.name).filter(["contrib", "docs", "roles"].contains).sorted()
    entries.removeAll { names.contains($0.name) }
    list.installerSources += names.map { directory == "." ? $0 : "\(directory)/\($0)" }
  }

  /// Returns whether a subdirectory is skipped without a notice.
  private static func isAlwaysSkipped(_ name: String, in directory: String) -> Bool {
    // These hold Kubernetes' vendored Go sources and Vagrant's disks.
    ["vendor/k8s.io", ".vagrant/machines"].contains("\(PathName.base(directory))/\(name)")
      || skippedDirectories.contains(name) || PathClassifier.isKubeadmBackup(name)
  }

  /// Returns whether a file is source code or a related file that cannot affect a cluster.
  private func isSkippedCode(_ name: String, at path: String, isInProject: Bool) -> Bool {
    guard SourceCodeDetector.isName(name) else { return false }
    // A certificate or a Vagrantfile is listed so that it can be named as unused.
    if name.hasSuffix(".crt") || name == "Vagrantfile" || isServerList(path) { return false }

    guard SourceCodeDetector.mayDeploy(name, isInProject: isInProject),
      let bytes = try? tree.read(path, limit: 1 << 20)
    else { return true }
    return !SettingMention.mayOccur(in: TextEncoding.utf8(bytes))
  }

  private func isServerList(_ path: String) -> Bool {
    guard [".csv", ".tsv"].contains(where: path.inLowercase.hasSuffix),
      let bytes = try? tree.read(path, limit: 1 << 22)
    else { return false }
    return ServerTableFormat.isSpreadsheet(
      SourceFile(id: FileID(0), path: path, bytes: TextEncoding.utf8(bytes)))
  }

  private mutating func visit(
    _ path: String, _ name: String, root: String, _ ignores: GitIgnores, _ copy: Copy?,
    isLink: Bool = false
  ) {
    guard !ConfigurationFinder.isName(name), name != ".gitignore",
      !(isLink && SourceCodeDetector.isName(name)), !isGitIgnored(path, isDirectory: false, ignores)
    else { return }
    guard !seen.contains(path) else { return }
    do throws(System.Failure) {
      let text = try InputText.read(path, in: tree)
      let bytes = TextEncoding.utf8(text.bytes)
      let isBinary = ByteSearch.firstIndex(of: 0, in: bytes).map { $0 < 4096 } ?? false
      if copy == nil, let reason = ConfigFileHeuristics.reason(path, bytes, isBinary: isBinary) {
        list.unreadableInScan.append((path, reason))
      }
      let isCode =
        !SourceCodeDetector.isProgram(name) && SourceCodeDetector.isSourceCode(name, bytes)
      if isBinary || isCode { return }
      if bytes.count > ScriptLimit.maxWords,
        ScriptLimit.isExceeded(
          by: FormatInput(SourceFile(id: FileID(0), path: path, bytes: bytes)))
      {
        throw System.Failure(message: ScriptLimit.reason)
      }
      addFile(path, .scanned(directory: root), text, copy: copy, isLink: isLink)
    } catch {
      if copy == nil { list.unreadableInScan.append((path, error.message)) }
    }
  }

  /// Returns whether .gitignore excludes a path. Users often keep real config out of git, so
  /// skipping config adds a notice.
  private mutating func isGitIgnored(_ path: String, isDirectory: Bool, _ ignores: GitIgnores)
    -> Bool
  {
    guard ignores.ignores(path, isDirectory: isDirectory) else { return false }
    // An ignored directory may be a huge cache.
    var budget = Self.maxIgnoredFilesRead
    let name = PathName.base(path)
    let isBackup = !isDirectory && name.hasSubstring(".") && PathClassifier.isCertainBackup(name)
    if !isBackup, containsConfig(path, budget: &budget) {
      list.notices.append(Self.notice(ofIgnored: path))
    }
    return true
  }

  static func notice(ofIgnored path: String) -> String {
    "skipped \(path): listed in .gitignore; pass the path explicitly to check it"
  }

  /// Returns whether a file, or any file in a directory, is clearly control-plane config.
  private func containsConfig(_ path: String, depth: Int = 0, budget: inout Int) -> Bool {
    budget -= 1
    if let entries = try? tree.list(path) {
      return depth < 8
        && Self.withoutPythonPackages(entries).contains { entry in
          budget > 0
            && (entry.kind == .directory && !Self.isAlwaysSkipped(entry.name, in: path)
              || entry.kind == .file && !PathClassifier.isCertainBackup(entry.name))
            && containsConfig("\(path)/\(entry.name)", depth: depth + 1, budget: &budget)
        }
    }
    guard !SourceCodeDetector.isName(PathName.base(path)) else { return false }
    guard let bytes = try? tree.read(path, limit: 1 << 20) else { return false }
    return ConfigFileHeuristics.isClearlyConfig(SourceFile(id: FileID(0), path: path, bytes: bytes))
  }
}
