internal import CheckPipeline
internal import InputLoading
internal import ProjectConfig
internal import Syntax

/// The supported files in the editor's root directory. A document is checked together with them, as
/// `check` would do in that directory.
struct Workspace {
  private let root: String
  private var list = InputList()

  init(root: String) {
    self.root = root
    refresh()
  }

  /// The first file, or `nil` if there is none.
  var first: SourceFile? { list.inputs.first?.file }

  /// Scans the directory again.
  mutating func refresh() {
    var options = Options()
    options.allowsEmpty = true
    options.paths = [root]
    let gathered = Reading.gather(options)
    let known = Reading.read(gathered, options: options).recognizedPaths
    list = InputList()
    list.inputs = gathered.inputs.filter { known.contains($0.file.path) }
  }

  /// Returns the inputs, with `texts` replacing the contents on disk, and the ID of `document`
  /// among them. Without a workspace, the document is the only input.
  static func inputs(
    _ workspace: Workspace?, with document: String, texts: [String: [UInt8]]
  ) -> (list: InputList, id: FileID) {
    var inputs = workspace?.list.inputs ?? []
    // A `.haplan.yaml` is not an input.
    if !ConfigurationFinder.isName(PathName.base(document)),
      !inputs.contains(where: { $0.file.path == document })
    {
      let directory = PathName.directory(of: document) ?? "/"
      var finder = ConfigurationFinder(.nearest)
      let file = SourceFile(id: FileID(0), path: document, bytes: [])
      inputs.append(
        .init(
          file: file, origin: .scanned(directory: workspace?.root(above: document) ?? directory),
          configuration: finder.configuration(inDirectory: directory)))
    }
    var list = InputList()
    list.inputs = inputs.enumerated().map { index, input in
      InputList.Input(
        file: SourceFile(
          id: FileID(UInt32(index)), path: input.file.path,
          bytes: texts[input.file.path] ?? input.file.bytes,
          sourceMap: texts[input.file.path] == nil ? input.file.sourceMap : nil),
        origin: input.origin, copy: input.copy, configuration: input.configuration)
    }
    let index = list.inputs.firstIndex { $0.file.path == document } ?? list.inputs.count
    return (list, FileID(UInt32(index)))
  }

  /// Returns the root directory if it contains the path.
  private func root(above path: String) -> String? { path.hasPrefix("\(root)/") ? root : nil }
}
