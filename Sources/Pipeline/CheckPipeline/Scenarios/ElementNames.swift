internal import Algorithms
internal import ClusterModel
internal import FaultTolerance
internal import OutputSupport
internal import Syntax

/// Resolves the names on the command line to the elements that can fail in the clusters of a run.
struct ElementNames {
  /// The maximum number of names in a message.
  private static let maxNamesShown = 12

  let assessments: [Assessment]

  private var machines: MachineNames { MachineNames(assessments.map(\.cluster)) }

  /// Parses comma-separated `class=name` or `class:name` arguments. A bare name has the class
  /// before it, or else `wanted`, or else is looked up in all classes.
  func elements(
    _ words: [String], flag: String, of wanted: FailureClass? = nil
  ) throws(Refusal) -> [Element] {
    var elements: [Element] = []
    for word in words {
      var current = wanted?.name
      for piece in word.split(separator: ",") {
        let text = piece.trimmingBlanks
        let (className, name) = Self.split(text) ?? (current, text)
        current = className
        guard !name.isEmpty, className?.isEmpty != true else {
          throw Refusal("\(flag) expects CLASS=NAME, such as node=master-1, not `\(text)`")
        }
        if let wanted, let className, className != wanted.name {
          throw Refusal("\(flag) expects a \(wanted.name), not `\(className)`")
        }
        let namesakes = namesakes(className, name)
        guard namesakes.isEmpty else {
          elements += namesakes.filter { !elements.contains($0) }
          continue
        }
        let isBare = wanted == nil && Self.split(text) == nil
        let element: Element
        do {
          element = try self.element(className, name, flag)
        } catch {
          // In `zone=a,lb1`, the second name is not a zone.
          guard isBare, let named = try? place(name, flag) else { throw error }
          element = named
        }
        if !elements.contains(element) { elements.append(element) }
      }
    }
    guard !elements.isEmpty || words.isEmpty else {
      throw Refusal("\(flag) expects CLASS=NAME, such as node=master-1")
    }
    return elements
  }

  /// Returns the elements that have one name in different sites or clusters, such as every rack `r1`, or
  /// `cp1.prod.example` and `cp1.test.example` for `cp1`.
  private func namesakes(_ className: String?, _ name: String) -> [Element] {
    let domains = assessments.flatMap(\.cluster.places).filter {
      $0.localName == name && className ?? $0.level == $0.level
    }
    guard domains.isEmpty, className ?? FailureClass.node.name == FailureClass.node.name,
      machines.machine(name) == nil
    else { return domains.map { Element(.domain($0.level), $0.names[0]) }.uniqued }

    return assessments.compactMap {
      MachineNames([$0.cluster]).machine(name).flatMap(element(ofMachine:))
    }
  }

  /// Resolves a name: a zone, a node, an address, `TYPE=NAME`, or any other unique name.
  func place(_ name: String, _ flag: String = "--partition") throws(Refusal) -> Element {
    let places = [FailureClass.domain("zone"), .node]
    if let element = places.map({ Element($0, name) }).first(where: exists) { return element }
    if let machine = machines.exactMachine(name).flatMap(element(ofMachine:)) { return machine }
    if let (className, name) = Self.split(name), let className,
      DomainType.meant(by: className, among: classes) != nil
    {
      return try element(className, name, flag)
    }
    let found = candidates(named: name)
    if found.count == 1, let only = found.first { return only }
    guard found.isEmpty else {
      let choices = found.map { "\($0.failureClass.name)=\(name)" }
      throw Refusal("\(flag): `\(name)` is ambiguous; use \(Words.listed(choices, "or"))")
    }
    if let machine = machines.machine(name).flatMap(element(ofMachine:)) { return machine }
    if flag == "--fail", Int(name) != nil {
      throw Refusal(
        "--fail takes names, not a number of failures; to see every pair of failures, pass --all-pairs. \(ownNames.capitalizedFirst)"
      )
    }
    let suggestion = suggestion(name, classes.flatMap { names(of: FailureClass($0)) })
    throw Refusal(
      "\(flag): no machine, component or failure domain named `\(name)` (\(ownNames))\(suggestion)")
  }

  /// The names of the machines and the failure domains, as in `machines: m1, m2; zones: a, b`.
  private var ownNames: String {
    let levels = assessments.flatMap(\.cluster.levelsWidestFirst).uniqued.map(FailureClass.domain)
    let lists = ([.machine] + levels).filter { !names(of: $0).isEmpty }.map { type in
      "\(Words.plural(of: type)): \(Words.truncated(names(of: type), after: Self.maxNamesShown))"
    }
    return lists.isEmpty ? "the input names no machines" : lists.joined(separator: "; ")
  }

  /// Separates the kinds of component from the other arguments of `--fail`. The user's own names come first.
  func separatingUnnamed(in words: [String]) -> (named: [String], unnamed: [UnnamedFailure]) {
    let levels = assessments.flatMap(\.cluster.levels)
    var unnamed: [UnnamedFailure] = []
    let named = words.compactMap { word -> String? in
      let pieces = word.split(separator: ",")
      let rest = pieces.filter { piece in
        guard let failure = UnnamedFailure(piece.trimmingBlanks, levels: levels),
          !isOwnName(failure.word)
        else { return true }
        unnamed.append(failure)
        return false
      }
      if rest.count == pieces.count { return word }
      return rest.isEmpty ? nil : rest.joined(separator: ",")
    }
    return (named, unnamed)
  }

  private func isOwnName(_ name: String) -> Bool {
    !candidates(named: name).isEmpty || machines.machine(name) != nil
      || exists(Element(.node, name))
  }

  /// Returns the distinct elements with a name. A machine includes the components named after it.
  private func candidates(named name: String) -> [Element] {
    let all = classes.map { Element(FailureClass($0), name) }
      .filter { element in assessments.contains { $0.has(element) } }
    guard all.contains(Element(.machine, name)) else { return all }
    return all.filter { element in
      if case .domain = element.failureClass { true } else { element.failureClass == .machine }
    }
  }

  private func element(
    _ className: String?, _ name: String, _ flag: String
  ) throws(Refusal) -> Element {
    guard let className else { return try place(name, flag) }
    if className == FailureClass.node.name,
      let machine = machines.machine(name).flatMap(element(ofMachine:))
    {
      return machine
    }
    guard !classes.isEmpty else {
      throw Refusal(
        "\(flag): no machines were found; pass --control-planes N to set the number of nodes")
    }
    guard let className = DomainType.meant(by: className, among: classes) else {
      let known = classes.joined(separator: ", ")
      throw Refusal(
        "\(flag): unknown component type or failure domain `\(className)` (available: \(known))"
          + suggestion(className, classes))
    }
    let known = names(of: FailureClass(className))
    guard let element = element(of: FailureClass(className), named: name) else {
      let shown = Words.truncated(known, after: Self.maxNamesShown)
      throw Refusal(
        "\(flag): no \(className) named `\(name)` (available: \(shown))\(suggestion(name, known))"
      )
    }
    return element
  }

  /// Returns the element of a class that has this name, or that is on the machine with this name.
  private func element(of failureClass: FailureClass, named name: String) -> Element? {
    let resolved: String? =
      switch failureClass {
      case .domain: nil
      case .etcdMember: machines.member(name)
      default: machines.machine(name)
      }
    return [name, resolved].compactMap(\.self).map { Element(failureClass, $0) }.first(
      where: exists)
  }

  /// Returns the node of a machine, or its etcd member if only the member is known.
  private func element(ofMachine name: String) -> Element? {
    assessments.firstResult { assessment in
      [Element(.node, name), Element(.etcdMember, name)].first { Self.has(assessment, $0) }
    }
  }

  private func exists(_ element: Element) -> Bool { assessments.contains { Self.has($0, element) } }

  /// Returns whether a cluster has an element. Workers count, although they do not affect the
  /// control plane.
  static func has(_ assessment: Assessment, _ element: Element) -> Bool {
    assessment.has(element)
      || [.node, .machine].contains(element.failureClass)
        && assessment.cluster.stated.workerNames.contains(element.name)
  }

  private var classes: [String] { assessments.flatMap(\.classes).map(\.name).uniqued }

  private func names(of failureClass: FailureClass) -> [String] {
    assessments.flatMap { $0.elements(of: failureClass) }.map(\.name).uniqued
  }

  private func suggestion(_ word: String, _ known: [String]) -> String {
    Spelling.hint(Spelling.nearest(to: word, among: known))
  }

  /// Splits `class=name` or `class:name`, but not an IPv6 address or a URL.
  private static func split(_ text: String) -> (className: String?, name: String)? {
    guard IPAddress.parse(text) == nil, !text.prefix(while: { $0 != "=" }).hasSubstring("://")
    else { return nil }
    return text.firstIndex { $0 == "=" || $0 == ":" }.map {
      (String(text[..<$0]), String(text[text.index(after: $0)...]))
    }
  }
}

extension Substring {
  /// The text without leading or trailing spaces and tabs.
  package var trimmingBlanks: String { String(trimming(while: " \t".contains)) }
}
