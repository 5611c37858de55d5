internal import ClusterModel
package import FormatSupport
internal import Syntax

/// Compose files. Each service is read as the equivalent `docker run` command.
package enum ComposeFormat: Format {
  package static let signature: Signature = .all(
    .key("services"), .any("rancher/k3s:", "kube-apiserver", "initial-cluster", "INITIAL_CLUSTER"))

  package static func detect(_ input: FormatInput) -> Detection {
    input.outline.has(key: "services") && !input.outline.has(key: "nodes") ? .possible : .none
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    var reader = ScriptReader(input)
    for (name, service) in (input.documents.documents.first?.root["services"]).entries {
      reader.readScript(command(name, service), isPage: false)
    }
    // A single-member etcd probably belongs to an application.
    return ReadResult(parts: reader.allParts(isPage: false).filter { $0.members.count != 1 })
  }

  private static func command(_ name: DataNode, _ service: DataNode) -> MappedText {
    var text = MappedText(anchor: name.span)
    func add(_ head: String, _ value: DataNode) {
      text.append(head.utf8, from: name.span)
      text.append(value.mappedText)
    }
    /// Appends the value as one shell-quoted word.
    func add(_ head: String, quoted value: DataNode) {
      text.append("\(head)'".utf8, from: name.span)
      let value = value.mappedText
      for (byte, place) in zip(value.bytes, value.places) {
        text.append(byte == UInt8(ascii: "'") ? Array(#"'\''"#.utf8) : [byte], from: place)
      }
      text.append("'".utf8, from: name.span)
    }
    add("docker run --name ", name)
    let variables = service["environment"]
    for (key, value) in variables.entries { add(" -e \(key.text)=", quoted: value) }
    for item in variables?.children ?? [] { add(" -e ", quoted: item) }
    for field in ["image", "entrypoint", "command"].compactMap({ service[$0] }) {
      if field.kind == .scalar { add(" ", field) }
      for word in field.items { add(" ", quoted: word) }
    }
    return text
  }
}
