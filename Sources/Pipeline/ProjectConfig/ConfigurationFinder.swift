package import Syntax
package import SystemCalls

/// Finds the `.haplan.yaml` for each input, and reads each such file only once.
package struct ConfigurationFinder {
  /// A config file that is unreadable or invalid.
  package struct Fault: Error {
    package let file: SourceFile
    package let problems: [InputProblem]

    package init(file: SourceFile, problems: [InputProblem]) {
      self.file = file
      self.problems = problems
    }
  }

  /// The accepted file names, in order of precedence.
  package static let fileNames = [".haplan.yaml", ".haplan.yml"]

  /// Returns whether a file name is one of `fileNames`.
  package static func isName(_ name: String) -> Bool { fileNames.contains(name) }
  /// The maximum size of a config file.
  package static let maxBytes = 1 << 20

  private let choice: ConfigurationChoice
  private lazy var currentDirectory = System.currentDirectory
  private var byDirectory: [String: Configuration?] = [:]
  private var explicitConfiguration: Configuration??
  package private(set) var faults: [Fault] = []
  /// A notice for each config file that was ignored, because its directory has another one.
  package private(set) var notices: [String] = []

  private let tree: any FileTree

  package init(_ choice: ConfigurationChoice, in tree: any FileTree = DiskTree()) {
    self.choice = choice
    // The file of `--config` is always the one on disk.
    self.tree = choice == .nearest ? tree : DiskTree()
  }

  /// Returns the config that applies to the inputs in a directory, or `nil` if there is none.
  package mutating func configuration(inDirectory directory: String) -> Configuration? {
    switch choice {
    case .none: return nil
    case .file(let path):
      if let explicitConfiguration { return explicitConfiguration }
      let configuration = load(path, displayPath: path, directory: currentDirectory)
      explicitConfiguration = .some(configuration)
      return configuration
    case .nearest:
      if let known = byDirectory[directory] { return known }
      let found = search(from: absolute(directory))
      byDirectory[directory] = .some(found)
      return found
    }
  }

  /// Returns an absolute path without `.` and `..` segments.
  package mutating func absolute(_ path: String) -> String {
    PathName.absolute(path, in: currentDirectory)
  }

  /// Searches upward as far as the repository root. World-writable parents are skipped, because any
  /// user could have put a config in /tmp.
  private mutating func search(from start: String) -> Configuration? {
    var directory = start
    var passed: [String] = []
    var found: Configuration?
    while true {
      if directory != start, let known = byDirectory[directory] {
        found = known
        break
      }
      passed.append(directory)
      let base = directory == "/" ? "" : directory
      let paths = Self.fileNames.map { "\(base)/\($0)" }.filter { path in
        tree.kind(of: path) == .file
      }
      if let path = paths.first,
        directory == start || !System.isWorldWritable(directory)
      {
        found = load(path, displayPath: displayPath(path), directory: base)
        for other in paths.dropFirst() {
          let (ignored, used) = (displayPath(other), displayPath(path))
          notices.append("ignored \(ignored): \(used) takes precedence; merge the two files")
        }
        break
      }
      guard directory != "/", System.kind(of: "\(base)/.git") == nil,
        let above = PathName.directory(of: directory)
      else { break }
      directory = above
    }
    for directory in passed where directory == start || !System.isWorldWritable(directory) {
      byDirectory[directory] = .some(found)
    }
    return found
  }

  private mutating func displayPath(_ path: String) -> String {
    path.hasPrefix("\(currentDirectory)/")
      ? String(path.dropFirst(currentDirectory.count + 1)) : path
  }

  private mutating func load(_ path: String, displayPath: String, directory: String)
    -> Configuration?
  {
    do throws(System.Failure) {
      let bytes =
        try tree.read(path, limit: Self.maxBytes)
      let file = SourceFile(
        id: FileID(0), path: displayPath, bytes: TextEncoding.utf8(bytes))
      let (configuration, problems) = ConfigurationReader.read(file, directory: directory)
      if !problems.isEmpty { faults.append(Fault(file: file, problems: problems)) }
      return configuration
    } catch {
      let file = SourceFile(id: FileID(0), path: displayPath, bytes: [])
      faults.append(Fault(file: file, problems: [InputProblem(error.message, nil)]))
      return nil
    }
  }
}
