import Foundation
import Syntax
import TestSupport
import Testing

@testable import ProvisioningFormats

/// Renders random templates with haplan and with Ansible's own Jinja2 environment.
@Suite struct JinjaComparisonTests {
  private static let variables = """
    role: MASTER
    rank: 150
    zero: 0
    quoted: "7"
    flag: yes
    word: "no"
    letter: y
    padded: " a "
    release: 1.30
    names: [a, b, c]
    server: {port: 6443, name: "{{ role }}-1"}
    alias: "{{ rank }}"
    sum: "{{ rank + 1 }}"
    top: "{{ rank > 100 }}"
    """
  private static let atoms =
    ("role rank zero quoted flag word letter padded release names[0] names[-1] names|first alias sum top "
    + "server.port server['name'] absent 'master' 'MASTER' '7' '' 0 7 150 -3 true False").split(
      separator: " ")
  private static let script = """
    import json, sys, yaml
    from ansible import template
    from ansible.parsing.dataloader import DataLoader
    from ansible.plugins import loader
    getattr(loader, "init_plugin_loader", lambda: None)()
    trust = getattr(template, "trust_as_template", str)
    def trusted(value):
        if isinstance(value, dict):
            return {key: trusted(item) for key, item in value.items()}
        return trust(value) if isinstance(value, str) else value
    variables, *texts = json.load(open(sys.argv[1]))
    templar = template.Templar(DataLoader(), variables=trusted(yaml.safe_load(variables)))
    def render(text):
        try:
            return templar.template(trust(text))
        except Exception:
            return None
    json.dump([render(text) for text in texts], open(sys.argv[1], "w"))
    """

  private func expression(_ random: inout SeededRandom, depth: Int) -> String {
    guard depth > 0 else { return String(random.pick(Self.atoms)) }
    let parts = (0..<3).map { _ in
      let depth = random.below(depth)
      let inner = expression(&random, depth: depth)
      return random.oneIn(2) ? "(\(inner))" : inner
    }
    let (first, second, third) = (parts[0], parts[1], parts[2])
    let logic = random.pick(["==", "!=", "and", "or"])
    let arithmetic = random.pick(["+", "-", "*", "//", "%", "<", ">="])
    let number = random.pick(["rank", "-7", "4", "quoted|int"])
    let filter = random.pick(["int", "bool", "string", "trim", "mandatory"])
    return random.pick([
      "\(first) \(logic) \(second)", "\(first) \(arithmetic) \(number)",
      "-23 \(arithmetic) \(number)",
      "not \(first)", "\(first) if \(second) else \(third)", "\(first) | \(filter)",
      "\(first) | default(\(second))", "\(first) | d(\(second), true)", "\(first) is defined",
      "\(first) | ternary(\(second), \(third))", "\(first) not in [\(second), \(third)]",
    ])
  }

  private func template(seed: Int) -> String {
    var random = SeededRandom(UInt64(seed))
    let code = expression(&random, depth: 1 + seed % 3)
    let (left, right) = (random.pick(["{%", "{%-"]), random.pick(["%}", "%}", "-%}", "+%}"]))
    let body = random.pick([
      "{{ \(code) }}", "{{- \(code) -}}", "{# note #}\n{% set rank = \(code) %}\n{{ rank }}",
      "a \(left) if \(code) \(right)\n  b\n  \(left) else %}\nc{% endif \(right)",
      "{% for n in names \(right)\n {{ n }}{{ loop.index * 2 }} {{ \(code) }}\n\(left) endfor %}",
    ])
    return "start\n\(body)\nend"
  }

  /// Returns the text of each template, or `nil` if Ansible rejects it.
  private func renderWithAnsible(_ templates: [String]) throws -> [String?] {
    let directory = try TemporaryDirectory()
    let file = try directory.write("texts", JSONEncoder().encode([Self.variables] + templates))
    let python = "python3 -c \"$@\" || /usr/bin/python3 -c \"$@\""
    let result = try ChildProcess(["/bin/sh", "-c", python, "sh", Self.script, file.path]).run()
    try #require(result.status == 0, "\(result.output)")
    return try JSONDecoder().decode([String?].self, from: Data(contentsOf: file))
  }

  @Test(.slow, .requires("ansible-inventory"))
  func `a rendering is equal to Ansible's, or unknown`() throws {
    func file(_ text: String) -> SourceFile {
      SourceFile(id: FileID(0), path: "a", bytes: Array(text.utf8))
    }
    let root = try #require(YAMLParser.parse(file(Self.variables)).documents.first?.root)
    let variables = PlainVariables(
      hosts: { _ in nil },
      variable: { name, _ in
        root[name].map { InventoryVariable(name: name, nameSpan: $0.span, value: .node($0)) }
      },
      isUndefined: { _ in true })
    let templates = (1...1000).map(template)
    var known = 0
    for (text, expected) in zip(templates, try renderWithAnsible(templates)) {
      let rendering = TemplateRendering(
        JinjaTemplate(MappedText(file(text))), variables: variables, host: "m1", budget: 1 << 20)
      guard let expected, rendering.origin.uncertain.isEmpty, rendering.unknownBlock == nil else {
        continue
      }
      known += 1
      #expect(rendering.origin.text.string == expected, "\(text)")
    }
    print("Jinja comparison: \(known) of \(templates.count) known")
    #expect(known >= 500)
  }
}
