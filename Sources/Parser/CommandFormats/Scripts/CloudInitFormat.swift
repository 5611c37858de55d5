internal import ClusterModel
package import FormatSupport
internal import Syntax

/// First-boot configuration: files to write and commands to run. Covers cloud-init's
/// `#cloud-config` (cloudinit/config/cc_write_files.py, cc_runcmd.py), as well as Butane and
/// Ansible's `copy`, which write files the same way.
package enum CloudInitFormat: Format {
  /// A playbook that writes files or runs `kubeadm init`.
  private static let playbook: Signature = .any(
    .all("content: |", "dest:"), "block: |", .all("kubeadm init", "-address"))

  package static let signature: Signature = .any(
    "#cloud-config", .all(.key("variant"), .key("systemd", "storage")), playbook)
  package static let traits: [ReaderTrait] = [.neverEmbedded]

  package static func detect(_ input: FormatInput) -> Detection {
    // Other formats extract the configs that are embedded in documentation, scripts and Terraform.
    if input.isPage || input.isShellScript || ["tf", "tofu"].contains(input.fileExtension) {
      return .none
    }
    let hasCloudInitKey = ["runcmd", "write_files", "autoinstall", "k3s"].contains(
      where: input.outline.has(key:))
    let isButane =
      input.outline.has(key: "variant")
      && ["systemd", "storage"].contains(where: input.outline.has(key:))
    let isCloudConfig = hasCloudInitKey && input.contains("#cloud-config")
    let isPlaybook = ["yml", "yaml"].contains(input.fileExtension) && input.matches(playbook)
    return isCloudConfig || isButane || isPlaybook ? .possible : .none
  }

  /// Returns the files that the document writes, at any depth.
  private static func files(in node: DataNode, of input: FormatInput) -> [WrittenFile] {
    let content =
      node["content"] ?? node["contents"]?["inline"] ?? node["contents"] ?? node["block"]
    guard let content, content.kind == .scalar else {
      return (node.entries.map(\.value) + node.items).flatMap { files(in: $0, of: input) }
    }
    let path = (node["path"] ?? node["dest"] ?? node["name"])?.text
    guard node["encoding"] == nil, content.isVerbatim,
      let first = content.mappedText.places.first
    else { return [WrittenFile(path: path, places: [])] }
    // Include the first line's indentation, so that all lines are indented alike.
    let bytes = input.file.bytes
    var start = Int(first.start)
    while start > 0, bytes[start - 1] == 0x20 { start -= 1 }
    return [
      WrittenFile(
        path: path, places: [Span(input.file.id, start, Int(content.valueSpan.end))],
        text: content.mappedText)
    ]
  }

  /// Returns a playbook's `kubeadm init` commands that have a literal address, as is common in
  /// labs.
  private static func kubeadmInitCommands(in node: DataNode) -> [DataNode] {
    let own = node.entries.map(\.value).filter {
      $0.kind == .scalar && $0.text.hasPrefix("kubeadm init") && $0.text.hasSubstring("-address")
        && !$0.text.hasSubstring("{{")
    }
    return own + (node.entries.map(\.value) + node.items).flatMap(kubeadmInitCommands)
  }

  /// Returns the k3s install command that a unit runs, with the unit's environment variables. The
  /// unit may fetch the installer itself, or run one of `files` that is downloaded from get.k3s.io.
  private static func k3sInstallCommand(
    in unit: DataNode, besides files: some Sequence<DataNode>
  ) -> MappedText {
    var command = MappedText(anchor: unit.span)
    guard let text = unit["contents"]?.mappedText else { return command }
    let address = "get.k3s.io"
    let fetched = files.filter {
      $0["contents"]?["remote"]?["url"]?.text.hasSubstring(address) == true
    }
    let names = [address] + fetched.compactMap { $0["path"]?.text }
    let lines = text.bytes.lines().map { (range: $0, words: text.string($0)) }
    let start = lines.first { line in
      line.words.hasPrefix("ExecStart=") && names.contains(where: line.words.hasSubstring)
    }
    guard let start else { return command }
    command.append("curl https://\(address) | ".utf8, from: text.span(of: start.range))
    for line in lines where line.words.hasPrefix("Environment=") {
      let setting = line.words.dropFirst(12).split(separator: "=", maxSplits: 1)
      guard setting.count == 2 else { continue }
      let (name, value) = (setting[0].filter { $0 != "\"" }, setting[1].filter { $0 != "\"" })
      command.append("\(name)=\"\(value)\" ".utf8, from: text.span(of: line.range))
    }
    let shell = start.words.split(separator: "|").dropFirst().last?.filter { !"\"'".contains($0) }
    command.append("\(shell ?? "sh -")\n".utf8, from: text.span(of: start.range))
    return command
  }

  /// Returns the commands that run at first boot, as one shell script.
  private static func bootCommands(in root: DataNode) -> MappedText {
    var commands = MappedText(anchor: root.span)
    let started = ["bootcmd", "runcmd"].flatMap { root[$0]?.children ?? [] }
    for item in started + kubeadmInitCommands(in: root) {
      for word in item.kind == .sequence ? Array(item.items) : [item] where word.kind == .scalar {
        // A list holds the words of a command, and the last word may be a shell script.
        let isScript = word.text.hasSubstring(" ") && !word.text.hasPrefix("-")
        let mark = isScript ? "\n" : " "
        commands.append(mark.utf8, from: word.span)
        commands.append(word.mappedText)
      }
      commands.append("\n".utf8, from: item.span)
    }
    for unit in root["systemd"]?["units"]?.children ?? [] where unit["enabled"]?.bool() == true {
      guard let name = unit["name"] else { continue }
      commands.append("systemctl enable ".utf8, from: name.span)
      commands.append(name.mappedText)
      commands.append("\n".utf8, from: name.span)
      commands.append(
        k3sInstallCommand(in: unit, besides: root["storage"]?["files"]?.children ?? []))
    }
    // Kairos passes these arguments to k3s.
    if let arguments = root["k3s"]?.entry("args") {
      commands.append("k3s server".utf8, from: arguments.key.span)
      for word in arguments.value.children where word.kind == .scalar {
        commands.append(" ".utf8, from: word.span)
        commands.append(word.mappedText)
      }
      commands.append("\n".utf8, from: arguments.key.span)
    }
    return commands
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    var result = ReadResult()
    let bytes = input.file.bytes
    let isOurs = Signature.servers.appears(in: bytes)
    if isOurs || input.contains("kubeadm"), !input.documents.problems.isEmpty {
      result.isRecognized = true
      result.addSyntaxProblems(of: input, detect: .possible, documents: [])
      // Ansible only warns about duplicate keys, and uses the last one.
      let isPlay = input.documents.documents.first?.root.kind == .sequence
      if isPlay { result.problems.removeAll { !$0.related.isEmpty } }
      result.isRecognized = !isPlay || !result.problems.isEmpty
    }
    guard let document = input.documents.documents.first?.root else { return result }
    // Ubuntu's autoinstall config nests the cloud-config under `user-data`.
    let installer = document["autoinstall"]
    let root = installer?["user-data"] ?? document
    let commands = bootCommands(in: root)
    let hostFile = root["storage"]?["files"]?.children.first {
      $0["path"]?.text == "/etc/hostname"
    }?["contents"]?["inline"]
    let name = [root["hostname"], root["fqdn"], installer?["identity"]?["hostname"], hostFile]
      .firstResult { $0?.located }
    if let rejection = ScriptLimit.rejection(of: [commands], in: input.file) { return rejection }
    var reader = ScriptReader(input, on: name)
    reader.readScript(commands, isPage: false, besides: files(in: root, of: input))
    (result.problems, result.template) = (result.problems + reader.problems, reader.template)
    // Ansible's `command` module treats a line break as a space.
    let breaks = document.kind == .sequence || input.hasTemplateLines ? [] : reader.breaks
    let unparsed = reader.documents.unparsedManifests
    result.parts = reader.allParts(isPage: false)
    result.add(breaks: breaks, unparsedManifests: unparsed)
    for index in result.parts.indices {
      if !result.parts[index].isWhole, result.parts[index].machineHint == nil {
        result.parts[index].machineHint = name
      }
      // Ansible renders the `{{ }}` expressions in the files that a playbook writes.
      guard document.kind == .sequence else { continue }
      result.parts[index].stated.marks.removeAll {
        $0.kind == .placeholder && $0.text.hasSubstring("{{")
      }
    }
    result.isRecognized =
      result.isRecognized || !result.parts.isEmpty || !result.problems.isEmpty
    return result
  }
}
