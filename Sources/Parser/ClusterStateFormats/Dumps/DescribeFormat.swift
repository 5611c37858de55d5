internal import ClusterModel
internal import CommandFormats
internal import ComponentFormats
package import FormatSupport
internal import Syntax

/// The output of `kubectl describe` for nodes, control-plane pods, and the `kubernetes` Service and
/// its endpoints.
package enum DescribeFormat: Format {
  package static let signature: Signature = .all(
    "Name:",
    .any(
      "Roles:", .all("Containers:", .components), .all("kubernetes", .any("Endpoints:", "Subsets:"))
    ))
  package static let traits: [ReaderTrait] = [.longOutput]

  package static func detect(_ input: FormatInput) -> Detection {
    input.looksLikeJSON || input.looksLikeScript ? .none : .possible
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    let objects = DescribedObject.all(in: input.file)
    let described = objects.filter { $0["Roles"] != nil }
    let nodes = described.compactMap(node)
    let others = objects.filter { $0["Namespace"] != nil }.flatMap { object in
      pod(object, input.file) + [servers(object)].compactMap(\.self)
    }
    let part = ComponentPod.add(
      described.flatMap(pods), to: ClusterFragment.nodes(nodes, isList: nodes.count > 1))
    return ReadResult(parts: [part].compactMap(\.self) + others)
  }

  /// Returns the API server addresses of the `kubernetes` Service.
  private static func servers(_ object: DescribedObject) -> ClusterFragment? {
    guard object["Name"]?.value == "kubernetes" else { return nil }
    let subsets = object.below("Subsets").first { $0.value.hasPrefix("Addresses:") }
    let serving = [object["Endpoints"], subsets].compactMap(\.self).flatMap { cell in
      NodeTableFormat.addresses(
        cell.map { $0.split(separator: " ").drop { $0 == "Addresses:" }.joined(separator: " ") })
    }
    return .serving(serving)
  }

  private static func node(_ object: DescribedObject) -> NodeRecord? {
    guard let name = object["Name"] else { return nil }
    var record = NodeRecord(name: name)
    for label in object.values("Labels") { record.read(label: label) }
    for role in (object["Roles"]?.value ?? "").split(separator: ",") {
      record.add(role: String(role), at: name.span)
    }
    record.kubelet = object.below("System Info").first { $0.value.hasPrefix("Kubelet Version:") }
      .map { line in line.map { $0.split(separator: " ").last.map(String.init) ?? "" } }
    if object["Unschedulable"]?.value == "true" { record.outage = .cordoned }
    for line in object.below("Conditions") {
      let words = line.value.split(separator: " ")
      guard words.count > 1 else { continue }
      guard words[1] != "True" else {
        record.read(passed: String(words[0]))
        continue
      }
      // The reason follows the timestamps, whose words have three letters.
      let reason = words.dropFirst(2).first { $0.count > 3 && $0.allSatisfy(\.isLetter) }
      record.read(failed: String(words[0]), reason: reason.map(String.init), since: nil)
    }
    record.addresses = object.below("Addresses").compactMap { line in
      let words = line.value.split(separator: " ")
      return words.count == 2 ? line.map { _ in String(words[1]) } : nil
    }
    return record
  }

  /// Returns the control-plane pods that a node lists.
  private static func pods(on node: DescribedObject) -> [ComponentPod] {
    node.below("Non-terminated Pods").compactMap { line in
      let words = line.value.split(separator: " ")
      guard words.count > 1 else { return nil }
      return ComponentPod(
        [
          "NAMESPACE": line.map { _ in String(words[0]) },
          "NAME": line.map { _ in String(words[1]) },
          "NODE": node["Name"],
        ].compactMapValues(\.self))
    }
  }

  /// Returns a node fragment for each container that runs a component.
  private static func pod(_ object: DescribedObject, _ file: SourceFile) -> [ClusterFragment] {
    object.commands.compactMap { image, words in
      guard var part = RunningCommand.part(of: words, in: file) else { return nil }
      part.flagSets = part.flagSets.map { set in
        ContainerReader.version(in: image, of: set.component.program).map { set.of(version: $0) }
          ?? set
      }
      if let node = object["Node"] {
        let halves = node.value.split(separator: "/")
        part.explicitMachine = node.map { _ in String(halves.first ?? "") }
        if halves.count > 1 { part.machineHint = node.map { _ in String(halves[1]) } }
      }
      return part
    }
  }
}

/// One object in `kubectl describe` output: unindented `Key:   value` lines, each optionally
/// followed by more values or an indented block.
struct DescribedObject {
  private struct Entry {
    let key: String
    let value: Located<String>?
    /// The indented lines below the key, trimmed.
    var lines: [(indent: Int, text: Located<String>)] = []
  }

  private var entries: [Entry] = []
  private let file: SourceFile

  /// Returns the objects in a file. Each starts with a `Name:` line.
  static func all(in file: SourceFile) -> [DescribedObject] {
    var objects: [DescribedObject] = []
    for line in file.lines {
      guard let first = line.first(where: { !file.bytes[$0].isWhitespace }) else { continue }
      let last = line.last { !file.bytes[$0].isWhitespace } ?? first
      let text = file.located(first..<(last + 1))
      let indent = first - line.lowerBound
      if indent == 0, text.value.hasPrefix("Name:") { objects.append(DescribedObject(file: file)) }
      if !objects.isEmpty { objects[objects.count - 1].read(text, indent: indent) }
    }
    return objects
  }

  private mutating func read(_ line: Located<String>, indent: Int) {
    let range = line.span.range
    if indent == 0, let colon = file.bytes[range].firstIndex(of: UInt8(ascii: ":")) {
      let value = (colon + 1..<range.upperBound).drop { file.bytes[$0].isWhitespace }
      entries.append(
        Entry(
          key: file.text(range.lowerBound..<colon),
          value: value.isEmpty ? nil : file.located(value)))
    } else if !entries.isEmpty {
      entries[entries.count - 1].lines.append((indent, line))
    }
  }

  /// The value on the key's own line.
  subscript(key: String) -> Located<String>? { entries.first { $0.key == key }?.value }

  /// Returns the value on the key's line and the values below it.
  func values(_ key: String) -> [Located<String>] {
    entries.filter { $0.key == key }.flatMap {
      [$0.value].compactMap(\.self) + $0.lines.map(\.text)
    }
  }

  /// Returns the lines below a key.
  func below(_ key: String) -> [Located<String>] {
    entries.filter { $0.key == key }.flatMap(\.lines).map(\.text)
  }

  /// The image of each container, and the words of its command and arguments.
  var commands: [(image: Located<String>?, words: [Range<Int>])] {
    var commands: [(image: Located<String>?, words: [Range<Int>])] = []
    var image: Located<String>?
    var open: Int?
    for line in entries.filter({ $0.key == "Containers" }).flatMap(\.lines) {
      if let indent = open, line.indent > indent {
        commands[commands.count - 1].words += file.wordRanges(in: line.text.span.range)
        continue
      }
      open = nil
      if line.text.value.hasPrefix("Image:") {
        image = line.text.map { $0.split(separator: " ").last.map(String.init) ?? "" }
      }
      if line.text.value == "Command:" { commands.append((image, [])) }
      if line.text.value == "Command:" || line.text.value == "Args:" && !commands.isEmpty {
        open = line.indent
      }
    }
    return commands.filter { !$0.words.isEmpty }
  }
}
