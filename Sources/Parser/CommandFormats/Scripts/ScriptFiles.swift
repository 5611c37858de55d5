internal import FormatSupport
internal import Syntax

/// The files that a script's units and commands can read: those that the script writes, and sibling
/// files that it mentions.
final class ScriptFiles: Companions {
  private struct FileKey: Hashable {
    let host: String?
    let path: String
  }

  private let script: SourceFile
  private let beside: FormatInput
  private var embedded: EmbeddedFiles
  private var files: [WrittenFile] = []
  /// Indices into `files`, keyed by host and base name.
  private var fileIndicesByKey: [FileKey: [Int]] = [:]
  private var sourceFileCache: [Int: SourceFile?] = [:]
  private var isMentioned: [String: Bool] = [:]
  /// The host whose files are looked up.
  var host: String?

  init(_ written: [WrittenFile], in script: SourceFile, beside: FormatInput) {
    self.script = script
    self.beside = beside
    embedded = EmbeddedFiles(of: script, formats: beside.formats)
    var places: [FileKey: Int] = [:]
    for file in written {
      guard let path = file.path else { continue }
      let place = FileKey(host: file.host, path: path)
      guard let index = places[place] else {
        places[place] = files.count
        fileIndicesByKey[FileKey(host: file.host, path: PathName.base(path)), default: []].append(
          files.count)
        files.append(file)
        continue
      }
      if file.isAppended, !files[index].places.isEmpty, !file.places.isEmpty {
        files[index].places += file.places
      } else {
        files[index] = file
      }
    }
  }

  /// The spans of the files that have been looked up.
  var read: Set<Span> { Set(sourceFileCache.keys.flatMap { files[$0].places }) }

  /// Returns whether the script writes a k3s or RKE2 config on the current host.
  func writesConfig(_ program: String) -> Bool {
    files.contains {
      $0.host == host && $0.path?.hasSubstring("rancher/\(program)/config.yaml") == true
    }
  }

  /// Returns whether a written file names a server for k3s or RKE2 to join, or might do so because
  /// its content is unknown.
  func mayJoin(_ program: String) -> Bool {
    files.indices.contains { index in
      guard files[index].host == host, let path = files[index].path else { return false }
      if path.hasSubstring("rancher/\(program)/config.yaml") {
        return text(of: index).map { ByteSearch.contains("server:", in: $0.bytes) } != false
      }
      return ["default/", "sysconfig/", "system/"].contains { path.hasSubstring($0 + program) }
        && text(of: index).map { ByteSearch.contains("_URL", in: $0.bytes) } != false
    }
  }

  func file(_ path: String) -> SourceFile? {
    let name = PathName.base(path)
    let own = fileIndicesByKey[FileKey(host: host, path: name)] ?? []
    if let index = own.last(where: { path.hasSuffix(files[$0].path ?? "") }) ?? own.last {
      return text(of: index)
    }
    if PathName.isPage(script.name) { return nil }
    let isNamed =
      isMentioned[name]
      ?? (script.name == "user-data" || script.text(script.span).hasSubstring(name))
    isMentioned[name] = isNamed
    return isNamed ? beside.companion(path) : nil
  }

  func files(inDirectory directory: String, ending: String) -> [SourceFile] {
    fileIndicesByKey.filter { $0.key.host == host && $0.key.path.hasSuffix(ending) }.flatMap(
      \.value
    )
    .filter { PathName.directory(of: files[$0].path ?? "").map(directory.hasSuffix) == true }
    .compactMap(text)
  }

  /// Returns the file's content, or `nil` if it is unknown.
  private func text(of index: Int) -> SourceFile? {
    if let file = sourceFileCache[index] { return file }
    let item = files[index]
    var text = item.places.isEmpty ? nil : embedded.file(of: item)
    if text == nil, let source = item.source, !source.hasSubstring(":") {
      let directory = PathName.directory(of: script.path).map { $0 + "/" } ?? ""
      text = beside.companion(directory + source)
    }
    sourceFileCache[index] = .some(text)
    return text
  }
}
