/// A limit on following playbooks. If one is reached, no fact is taken from any playbook.
enum PlaybookLimit {
  case tasks, depth, hosts, templateSize, renderedSize

  /// The most includes, templates, commands and conditions, counted each time that a play has one.
  static let maxTasks = 200_000
  static let maxDepth = 32
  /// The most hosts of one play. Workers come last, and those beyond the limit are skipped.
  static let maxHosts = 256
  static let maxTemplateBytes = 1 << 20
  static let maxRenderedBytes = 16 << 20

  /// The clause that names the limit.
  var reason: String {
    switch self {
    case .tasks: "they have more than 200,000 includes, templates, commands and conditions"
    case .depth: "roles, includes and blocks are nested more than \(Self.maxDepth) deep"
    case .hosts: "a play has more than \(Self.maxHosts) hosts besides its workers"
    case .templateSize: "a template is larger than 1 MiB"
    case .renderedSize: "their templates come to more than 16 MiB when rendered"
    }
  }
}
