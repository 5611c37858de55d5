internal import ClusterModel
internal import FormatSupport
package import Syntax

/// Reads the command of one container.
package struct ContainerReader {
  let container: DataNode
  let facts: FactReader

  /// Returns the flags of the component that the container runs, or `nil` if it runs none.
  func read() -> FlagSet? {
    guard mentionsComponent else { return nil }
    let variables = variables()
    let items = items()
    let words = items.map { variables.expand($0.word) }
    let found = ComponentCommand.find(in: words, variables: variables.values)
    guard let command = found ?? commandOfImage(words) else { return nil }
    // Fixes can edit a script's flags only if the script appears verbatim in the file.
    let scriptStyle: FlagSet.Style = items.allSatisfy(\.isVerbatim) ? .commandLine : .derived
    let set = command.flagSet(
      style: command.isInScript ? scriptStyle : .argumentList,
      format: .staticPod, facts: facts
    )
    .of(version: Self.version(in: container.located("image"), of: command.component.program))
    if EtcdEnvironment.mayBeSet(in: words) {
      return EtcdEnvironment.withUnknownEnvironment(set, "which the script sets")
    }
    let hasMore = container["envFrom"].map { !$0.isNull } ?? false
    return hasMore ? EtcdEnvironment.withUnknownEnvironment(set, "which the container sets") : set
  }

  /// Returns the version in the image's tag if the image is that of `program` or hyperkube.
  package static func version(in image: Located<String>?, of program: String) -> Located<String>? {
    guard let image else { return nil }
    let parts = (image.value.split(separator: "/").last ?? "").prefix { $0 != "@" }
      .split(separator: ":")
    guard parts.count == 2, [program, "hyperkube"].contains(where: { isImage(parts[0], of: $0) }),
      KubernetesVersion.parse(String(parts[1])) != nil
    else { return nil }
    return image.map { _ in String(parts[1]) }
  }

  /// Returns whether an image name is the program's, with or without an architecture.
  private static func isImage(_ name: Substring, of program: String) -> Bool {
    ["", "-amd64", "-arm64", "-arm", "-ppc64le", "-s390x"].contains { name == program + $0 }
  }

  /// Returns the etcd flags that the container's environment variables set.
  func environment(besides command: FlagSet) -> FlagSet? {
    guard command.component == .etcd else { return nil }
    return EtcdEnvironment.flagSet(
      ofList: container.entry("env"), besides: command, format: .staticPod, facts: facts)
  }

  /// Whether the container mentions a control-plane component. This skips most of a pod dump.
  private var mentionsComponent: Bool {
    let texts = ["command", "args"].compactMap { container[$0] }.flatMap(\.children)
    return (texts + [container["image"]].compactMap(\.self)).contains { node in
      node.withText { text in
        ["kube-", "etcd", "hyperkube"].contains { ByteSearch.contains($0, in: text) }
      }
    }
  }

  /// Returns the container's environment variables. A value may refer to earlier variables.
  private func variables() -> PodExpansion {
    var values: [String: MappedText] = [:]
    var others: Set<String> = []
    for entry in container["env"]?.children ?? [] {
      guard let name = entry["name"]?.text else { continue }
      let value = entry["value"].flatMap { $0.kind == .scalar && !$0.isNull ? $0 : nil }
      let word = value.map {
        PodExpansion(values: values, others: others).expand(Word($0.mappedText, span: $0.span))
      }
      values[name] = word?.isKnown == true ? word?.text : nil
      if values[name] == nil { others.insert(name) } else { others.remove(name) }
    }
    return PodExpansion(values: values, others: others)
  }

  private func items() -> [(word: Word, isVerbatim: Bool)] {
    var items: [(word: Word, isVerbatim: Bool)] = []
    for key in ["command", "args"] {
      for item in facts.items(container[key], key) ?? [] {
        if item.isTemplateExpression {
          items.append((Word(MappedText(facts.file, item.span.range), span: item.span), true))
        } else if item.kind == .scalar, !item.isNull {
          if !item.isString {
            facts.report(
              "the kubelet requires strings in \(key); put `\(item.text)` in quotes", item.span)
          }
          if key == "command", items.isEmpty, Self.isWholeCommand(item.text) {
            facts.report(
              "the kubelet treats this whole string as the executable name; make each "
                + "argument a list item",
              item.span)
            let words = ShellScript(item.mappedText).commands.first?.words ?? []
            items += words.map { ($0, false) }
            continue
          }
          items.append((Word(item.mappedText, span: item.span), item.isVerbatim))
        } else {
          facts.report("\(key) must contain only strings", item.span)
        }
      }
    }
    return items
  }

  /// Whether a single string holds a whole command line, like `kube-scheduler --leader-elect=true`.
  private static func isWholeCommand(_ text: String) -> Bool {
    let words = text.split(separator: " ")
    let name = words.first?.split(separator: "/").last.map(String.init) ?? ""
    return words.count > 1 && words[1].hasPrefix("--") && Component(rawValue: name) != nil
  }

  /// Returns the command implied by the image name if the container specifies only flags.
  private func commandOfImage(_ words: [Word]) -> ComponentCommand? {
    let arguments = words.map(CommandWord.init)
    guard container["command"]?.isNull ?? true, arguments.first?.isFlag ?? false,
      let image = container["image"], image.kind == .scalar,
      let name = image.text.split(separator: "/").last?.split(whereSeparator: {
        $0 == ":" || $0 == "@"
      })
      .first, let component = Component(rawValue: String(name))
    else { return nil }
    return ComponentCommand(component: component, program: image.valueSpan, arguments: arguments)
  }
}
