internal import Syntax

/// Resolves conditional lines: `@lb-1 priority 101` applies only on lb-1, and `@^lb-1 priority 100`
/// everywhere else. keepalived compares the first label of the hostname (keepalived.conf(5)).
enum KeepalivedConditions {
  /// Returns the directives that apply to the machine named by a directory in `path`. If no
  /// directory matches a condition, conditional lines are kept and their settings have no value.
  static func resolve(
    _ directives: [BlockConfig.Directive], path: String
  ) -> [BlockConfig.Directive] {
    let names = names(in: directives)
    if names.isEmpty { return directives }
    let directories = path.split(separator: "/").dropLast().map { $0.prefix { $0 != "." } }
    let machine = directories.last { names.contains(String($0)) }
    return resolve(directives, machine.map(String.init))
  }

  private static func condition(_ name: String) -> (machine: String, isNegative: Bool)? {
    guard name.hasPrefix("@") else { return nil }
    let isNegative = name.hasPrefix("@^")
    return (String(name.dropFirst(isNegative ? 2 : 1)), isNegative)
  }

  private static func names(in directives: [BlockConfig.Directive]) -> Set<String> {
    directives.reduce(into: []) { names, directive in
      if let condition = condition(directive.name) { names.insert(condition.machine) }
      if let children = directive.children { names.formUnion(Self.names(in: children)) }
    }
  }

  private static func resolve(
    _ directives: [BlockConfig.Directive], _ machine: String?
  ) -> [BlockConfig.Directive] {
    directives.flatMap { directive -> [BlockConfig.Directive] in
      let children = directive.children.map { resolve($0, machine) }
      func with(_ words: ArraySlice<ConfigWord>) -> BlockConfig.Directive {
        BlockConfig.Directive(words: Array(words), children: children, span: directive.span)
      }
      guard let condition = condition(directive.name) else { return [with(directive.words[...])] }
      let rest = directive.words.dropFirst()
      guard !rest.isEmpty else { return [] }
      guard let machine else { return [directive] + (rest.count > 1 ? [with(rest.prefix(1))] : []) }
      return (condition.machine == machine) != condition.isNegative ? [with(rest)] : []
    }
  }
}
