import ClusterModel
import Syntax

/// A one-line notation for a fragment, `FORMAT[/MACHINE] CLAUSE; CLAUSE…`. The line also serves as
/// the text of the fragment's file.
///
///     nodes m1=10.0.0.1@a m2     members e1=10.0.0.1 e2     `all` before either: the list is complete
///     member on each node        etcd stacked               live
///     version v1.35.1            endpoint lb:6443           datastore postgres
///     kube-apiserver --etcd-servers=https://10.0.0.1:2379
struct FragmentLine {
  let file: SourceFile
  private(set) var part: ClusterFragment

  init(_ text: String, number: Int) throws {
    file = SourceFile(id: FileID(UInt32(number)), path: "part-\(number + 1)", text: text)
    let head = text.prefix { $0 != " " }.split(separator: "/")
    guard let name = head.first, let format = FormatName(rawValue: String(name)) else {
      throw Unreadable(text: text)
    }
    part = ClusterFragment(
      format: format, anchor: Span(file.id, 0, name.utf8.count),
      isWhole: format.traits.scope == .hosts || format == .kubeadm)
    if head.count > 1 { part.explicitMachine = located(head[1]) }
    for clause in text.drop(while: { $0 != " " }).split(separator: "; ") {
      try read(clause.split(separator: " ")[...])
    }
  }

  struct Unreadable: Error {
    let text: String
  }

  private mutating func read(_ words: ArraySlice<Substring>) throws {
    guard let first = words.first else { return }
    let rest = words.dropFirst()
    switch first {
    case "all":
      try read(rest)
      if rest.first == "nodes" {
        part.nodesStatedAt = located(first).span
      } else {
        part.memberList = .complete(located(first).span)
      }
    case "nodes": part.nodes = rest.map(node)
    case "members": part.members = rest.map(member)
    case "member": part.memberList = .onEachNode
    case "live": part.isLive = true
    case "etcd" where rest.first == "stacked": part.topology = located(first).map { _ in .stacked }
    case "etcd" where rest.first == "external":
      part.topology = located(first).map { _ in .external }
    case "version": part.kubernetesVersion = rest.first.map(located)
    case "endpoint": part.endpoint = rest.first.map(located)
    case "datastore": part.stated.otherDatastore = rest.first.map(located)
    default:
      guard let component = Component(rawValue: String(first)) else {
        throw Unreadable(text: String(first))
      }
      part.flagSets.append(
        FlagSet(
          component: component, machines: .all, flags: rest.map(flag), absence: .isDefault,
          style: .commandLine, anchor: located(first).span, format: part.format))
    }
  }

  /// Parses `m1=10.0.0.1@a`. The address and the zone are optional.
  private func node(_ word: Substring) -> NodeFact {
    let halves = word.split(separator: "@")
    let names = halves[0].split(separator: "=")
    var fact = NodeFact(name: String(names[0]), span: located(names[0]).span)
    fact.address = names.count > 1 ? located(names[1]) : nil
    if halves.count > 1 {
      let zone = located(halves[1])
      fact.domains = [FailureDomain(level: "zone", names: [zone.value], span: zone.span)]
    }
    return fact
  }

  private func member(_ word: Substring) -> MemberFact {
    let names = word.split(separator: "=")
    var fact = MemberFact(span: located(word).span)
    fact.name = located(names[0])
    if names.count > 1 { fact.clientURLs = [located(names[1]).map { "https://\($0):2379" }] }
    if part.isLive { fact.id = "\(names[0])" }
    return fact
  }

  private func flag(_ word: Substring) -> Flag {
    let name = word.drop { $0 == "-" }.prefix { $0 != "=" }
    let value = word.drop { $0 != "=" }.dropFirst()
    return Flag(
      name: String(name), value: .text(String(value)), nameSpan: located(name).span,
      valueSpan: located(value).span, entrySpan: located(word).span)
  }

  private func located(_ word: Substring) -> Located<String> {
    let start = word.base.utf8.distance(from: word.base.startIndex, to: word.startIndex)
    return Located(String(word), Span(file.id, start, start + word.utf8.count))
  }
}
