internal import ClusterModel
package import FormatSupport
internal import Syntax

/// An inventory's variables files: `group_vars/NAME` with an optional `.yml`, `.yaml` or `.json`
/// extension, or a directory of such files (parsing/dataloader.py, `find_vars_files`).
package final class VariableFiles {
  /// The file extensions, in the order in which Ansible tries them.
  private static let fileExtensions = ["", ".yml", ".yaml", ".json"]
  /// The maximum directory depth within `group_vars/NAME`.
  private static let maxDepth = 8

  private let input: FormatInput
  /// The directories that Ansible reads variables from: the inventory's, and the playbook directory
  /// above an inventory directory.
  let searchDirectories: [String]
  /// The directories in which playbooks are looked for, each together with its `playbooks` directory.
  private(set) lazy var playbookHomes =
    searchDirectories + PlaybookFiles.otherHomes(ofInventory: input, besides: searchDirectories)
  private var documentCache: [String: [DataNode]] = [:]
  /// The files that were read.
  private(set) var texts: [FileID: SourceFile] = [:]
  private var directoryExistsCache: [String: Bool] = [:]
  private(set) var problems: [InputProblem] = []
  private(set) var missingFacts: [MissingFact] = []
  /// A notice for each file that sets a variable twice.
  private(set) var notices: [String] = []
  /// Whether no variables file has been read.
  var isEmpty: Bool { texts.isEmpty }

  /// Every document that was read.
  var documents: [DataNode] { documentCache.keys.sorted().flatMap { documentCache[$0] ?? [] } }

  /// Whether the inventory mentions Kubernetes, or was passed explicitly and
  /// mentions no other product.
  var mayBeForKubernetes: Bool {
    let text = input.file.text(input.file.span).inLowercase
    return ["kubernetes", "kubeadm", "k8s", "k3s", "rke2"].contains(where: text.hasSubstring)
      || input.isNamed
        && !["spark", "hadoop", "jenkins", "sql", "swarm"].contains(where: text.hasSubstring)
  }

  /// Whether a nearby README mentions Kubernetes, or a nearby playbook or role installs a control
  /// plane.
  private(set) lazy var isBesideInstaller: Bool = {
    let isInReadme = searchDirectories.contains { home in
      let page = input.peek(home == "." ? "README.md" : "\(home)/README.md")
      let heading = page.map { Array($0.bytes.prefix(400)) } ?? []
      let text = String(decoding: heading, as: UTF8.self).inLowercase
      return ["kubernetes", "k8s", "k3s", "kubeadm"].contains(where: text.hasSubstring)
    }
    if isInReadme { return true }
    let plays = searchDirectories.map { $0 == "." ? "playbooks" : "\($0)/playbooks" }
    return (playbookHomes + plays).contains { home in
      let base = home == "." ? "" : "\(home)/"
      let directories = input.companionNames(inDirectory: home).directories.map { base + $0 }
      let roles = input.companionNames(inDirectory: "\(base)roles").directories
        .map { "\(base)roles/\($0)/tasks" }
      let own = directories + directories.map { "\($0)/tasks" }
      return ([home] + roles + own).contains { directory in
        let names = input.companionNames(inDirectory: directory).files
        let plays = names.filter { $0.hasSuffix(".yml") || $0.hasSuffix(".yaml") }
        return plays.contains { name in
          let text = input.peek(directory == "." ? name : "\(directory)/\(name)")?.bytes ?? []
          return Self.installerMarkers.contains { ByteSearch.contains($0, in: text) }
        }
      }
    }
  }()

  private static let installerMarkers: [StaticString] = [
    "kubeadm", "kube-apiserver", "k3s server", "get.k3s.io", "get.rke2.io",
  ]

  package init(_ input: FormatInput) {
    self.input = input
    let above = PathName.ancestorDirectories(from: PathName.directory(of: input.file.path) ?? ".")
    let own = above.prefix(2).lastIndex {
      PathName.base($0).hasPrefix("inventor") || PathName.base($0) == "hosts"
    }
    searchDirectories = [above[0]] + (own.map { above[($0 + 1)...].prefix(1) } ?? [])
  }

  /// Returns the variable documents of a group or host, from lowest to highest precedence.
  func variables(in kind: String, of name: String) -> [DataNode] {
    variables(in: kind, ofAll: [name])
  }

  /// Returns the documents of several groups, from lowest to highest precedence: all those beside the
  /// inventory, then all those beside the playbook.
  func variables(in kind: String, ofAll names: [String]) -> [DataNode] {
    let playbooks = searchDirectories.suffix(1).map { $0 == "." ? "playbooks" : "\($0)/playbooks" }
    return (playbookHomes + playbooks).flatMap { home -> [DataNode] in
      let directory = home == "." ? kind : "\(home)/\(kind)"
      guard exists(directory) else { return [] }
      return names.filter { !$0.hasSubstring("/") }.flatMap { name -> [DataNode] in
        let base = "\(directory)/\(name)"
        if let nodes = documentCache[base] { return nodes }
        let nodes = files(base).compactMap(read)
        documentCache[base] = nodes
        return nodes
      }
    }
  }

  private func exists(_ directory: String) -> Bool {
    if let answer = directoryExistsCache[directory] { return answer }
    let entries = input.companionNames(inDirectory: directory)
    let answer = !entries.files.isEmpty || !entries.directories.isEmpty
    directoryExistsCache[directory] = answer
    return answer
  }

  /// Returns the files for the first extension that exists, preferring a directory to a file.
  private func files(_ base: String) -> [SourceFile] {
    for ending in Self.fileExtensions {
      let path = base + ending
      let inside = filesBelow(path, depth: 0)
      if !inside.isEmpty { return inside }
      if let file = input.companion(path) { return [file] }
    }
    return []
  }

  private func filesBelow(_ path: String, depth: Int) -> [SourceFile] {
    guard depth < Self.maxDepth else {
      let message = "\(path) was not read, because it is \(Self.maxDepth) directories deep"
      missingFacts.append(
        MissingFact(about: "cluster", fact: "variables", message: message, span: input.file.span))
      return []
    }
    let names = input.companionNames(inDirectory: path)
    let entries = names.files.map { ($0, false) } + names.directories.map { ($0, true) }
    return entries.sorted { ByteSearch.isOrdered($0.0, $1.0) }.flatMap { name, isDirectory in
      guard !name.hasPrefix("."), !name.hasSuffix("~") else { return [SourceFile]() }
      if isDirectory {
        return name.hasSubstring(".") ? [] : filesBelow("\(path)/\(name)", depth: depth + 1)
      }
      let ending = name.lastIndex(of: ".").map { String(name[$0...]) } ?? ""
      guard Self.fileExtensions.contains(ending) else { return [] }
      return input.companion("\(path)/\(name)").map { [$0] } ?? []
    }
  }

  private func read(_ file: SourceFile) -> DataNode? {
    texts[file.id] = file
    if let header = Encryption.header(in: file.bytes) {
      missingFacts.append(
        MissingFact(
          about: "cluster", fact: "variables", topic: .encryptedVariables,
          message: "\(file.path) is encrypted",
          span: file.span(header)))
      return nil
    }
    let parsed = FormatInput(parsing: file).documents
    let root = parsed.documents.first.map(\.root).flatMap { $0.kind == .mapping ? $0 : nil }
    problems += parsed.problems.filter { $0.duplicateKey == nil }
    if let notice = Self.notice(ofRepeated: parsed.problems, in: file) { notices.append(notice) }
    return root
  }

  /// Returns the notice for the duplicate keys among these problems. Ansible only warns about them.
  static func notice(ofRepeated problems: [InputProblem], in file: SourceFile) -> String? {
    let keys = problems.compactMap(\.duplicateKey).uniqued.map { "`\($0.prefix(60))`" }
    guard !keys.isEmpty else { return nil }
    return "\(file.path) sets \(Words.few(keys)) twice; Ansible and haplan use the last value"
  }
}
