internal import ClusterModel
internal import FormatSupport
package import Syntax

/// A machine's config file and the drop-ins that override it in name order (`config.yaml.d/*.yaml`
/// and `*.yml`; k3s pkg/configfilearg/parser.go, `dotDFiles`).
package struct K3sLayers {
  /// One config file or drop-in.
  package struct Layer {
    let file: SourceFile
    let document: DataNode

    /// Whether the settings are the arguments of a command.
    let isCommand: Bool

    package init(file: SourceFile, document: DataNode, isCommand: Bool = false) {
      self.isCommand = isCommand
      self.file = file
      self.document = document
    }
  }

  let layers: [Layer]

  var fileIDs: [FileID] { layers.map(\.file.id) }

  package init(layers: [Layer]) {
    self.layers = layers
  }

  static func layers(of document: DataNode, in input: FormatInput) -> K3sLayers {
    K3sLayers(
      layers: sharedConfigs(to: input).compactMap(Layer.init)
        + [Layer(file: input.file, document: document)]
        + dropIns(in: input.file.path + ".d", input))
  }

  /// Returns a shared config such as `common/config.yaml`, if the machine's directory has only
  /// drop-ins.
  private static func sharedConfigs(to input: FormatInput) -> [SourceFile] {
    guard let directory = PathName.directory(of: input.file.path),
      directory.hasSuffix("/config.yaml.d"),
      let machine = PathName.directory(of: directory), let above = PathName.directory(of: machine),
      input.companion("\(machine)/config.yaml") == nil
    else { return [] }
    let files = input.companionNames(inDirectory: above).directories.compactMap {
      input.companion("\(above)/\($0)/config.yaml")
    }
    return files.count == 1 ? files : []
  }

  private static func dropIns(in directory: String, _ input: FormatInput) -> [Layer] {
    let files = [".yaml", ".yml"].flatMap { input.companionsInDirectory(directory, $0) }
    return files.sorted { ByteSearch.isOrdered($0.name, $1.name) }.compactMap(Layer.init)
  }

  /// Returns the layers at the default path. Drop-ins apply even if the main file is missing.
  static func layers(for tool: String, _ input: FormatInput) -> [Layer] {
    let path = "etc/rancher/\(tool)/config.yaml"
    let own = input.environmentFile("/" + path)
    let directories = own.map { [$0.path] } ?? input.ancestorDirectories.map { $0 + path }
    let further = directories.lazy.map { dropIns(in: $0 + ".d", input) }
      .first { !$0.isEmpty }
    // A `config.yaml` may belong to another program.
    let first = own.flatMap(Layer.init).flatMap { K3sKeys.areKnown(in: $0.document) ? $0 : nil }
    return [first].compactMap(\.self) + (further ?? [])
  }

  /// Returns a key's effective entries: the last one that sets it, then any that append to it.
  func entries(_ key: String) -> [(file: SourceFile, key: DataNode, value: DataNode)] {
    var found: [(file: SourceFile, key: DataNode, value: DataNode)] = []
    for layer in layers {
      if let entry = layer.document.entry(key) {
        let isCleared =
          Self.keysClearedByEmptyString.contains(key) && entry.value.isString
          && entry.value.text == ""
        found = isCleared ? [] : [(layer.file, entry.key, entry.value)]
      }
      if let entry = layer.document.entry(key + "+") {
        found.append((layer.file, entry.key, entry.value))
      }
    }
    return found
  }

  /// Returns the effective entry of a single-valued key.
  func entry(_ key: String) -> (file: SourceFile, key: DataNode, value: DataNode)? {
    entries(key).last
  }

  /// Returns the sections of a config that can take flags. A later layer replaces the list of an earlier one, so each
  /// is in the layer that has the effective list, or else in the first.
  func flagSections(of config: InstallerConfig) -> [Located<FlagSection>] {
    config.sections.compactMap { section in
      guard let entry = entry(section.keys[0]),
        let layer = layers.last(where: { $0.file.id == entry.file.id })
      else {
        return layers.first.map { Located(section, $0.document.span) }
      }

      var written = section
      written.keys = [entry.key.text]
      if layer.isCommand {
        (written.form, written.place) = (
          .repeatedArgument, "the server's arguments in \(layer.file.name)"
        )
      }
      return Located(written, layer.document.span)
    }
  }

  func has(_ key: String) -> Bool { entry(key) != nil }

  /// Returns the comma-separated or listed items of a key, or `nil` if any of them is a placeholder.
  func items(_ key: String) -> [Located<String>]? {
    let nodes = entries(key).flatMap { $0.value.kind == .sequence ? $0.value.children : [$0.value] }
    guard nodes.allSatisfy({ $0.kind == .scalar && !ValueConstraint.containsPlaceholder($0.text) })
    else { return nil }
    return nodes.filter { !$0.isNull }.flatMap { node in
      node.text.split { $0 == "," || $0 == " " }.map { Located(String($0), node.span) }
    }
  }

  /// Keys for which an empty string is the same as no value.
  private static let keysClearedByEmptyString: Set<String> = ["datastore-endpoint", "server"]

  /// Returns the value of a boolean key, or `nil` if it is absent or not a boolean. Every key becomes
  /// `--key=value`, so a quoted `"true"` counts too (k3s pkg/configfilearg/parser.go).
  func isOn(_ key: String) -> Bool? {
    entry(key).flatMap { $0.value.bool() ?? GoBool.parse($0.value.text) }
  }

  /// Whether a setting that RKE2 lacks identifies this as a k3s config.
  var hasK3sOnlySetting: Bool {
    let parts = entries("disable").flatMap(\.value.texts).map(\.value)
    return !K3sKeys.k3s.isDisjoint(with: keys + parts)
      || keys.contains { Spelling.isWithin(2, $0, "cluster-init") }
  }

  /// All keys in use, without any `+` suffix.
  var keys: Set<String> {
    Set(layers.flatMap { $0.document.entries.map { K3sKeys.bare($0.key.text) } })
  }
}

extension K3sLayers.Layer {
  /// Returns `nil` if the file is not a YAML mapping.
  init?(_ file: SourceFile) {
    guard let root = YAMLParser.parse(file).documents.first?.root, root.kind == .mapping else {
      return nil
    }
    self.init(file: file, document: root)
  }
}
