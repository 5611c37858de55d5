package import ClusterModel
internal import Syntax

// An unread setting and a statement in `.haplan.yaml` both take the place of what the documents say.

extension [Document] {
  /// Returns the documents with these settings unknown, and with the datastore that `.haplan.yaml` declares.
  func adding(_ mentioned: [UnreadSetting]) -> [Document] {
    let declared = firstResult(\.part.stated.declaration?.datastore)
    if mentioned.isEmpty, declared == nil { return self }

    // A role that can start embedded etcd too leaves the choice to the variables, which were read.
    let isEmbedded =
      declared.map { $0.value == "etcd" }
      ?? (mentioned.contains { $0.setting == .clusterInit }
        || contains { $0.part.format == .haplan && $0.locatesEtcd })
    let unread = mentioned.filter {
      $0.setting != .clusterInit && !(isEmbedded && $0.setting == .datastore)
    }
    let otherDatastore = declared?.span ?? unread.first { $0.setting == .datastore }?.span

    return enumerated().map { index, document in
      document.changed { part in
        if index == 0 { part.stated.unreadSettings = unread }
        if isEmbedded {
          part.confirmEmbeddedEtcd()
        } else if let otherDatastore, document.locatesEtcd {
          part.replaceDatastore(with: declared, at: otherDatastore)
        }
      }
    }
  }
}

extension ClusterFragment {
  fileprivate mutating func confirmEmbeddedEtcd() {
    stated.guesses.removeAll { $0.value == .embeddedEtcd }
  }

  /// Removes the embedded etcd that a k3s server has for lack of a datastore.
  mutating func removeEmbeddedEtcd() {
    confirmEmbeddedEtcd()
    topology = nil
    memberList = .partial
    flagSets.removeAll { $0.component == .etcd && $0.style == .derived }
  }

  /// Replaces the default datastore with another one, which is unknown if it has no name.
  fileprivate mutating func replaceDatastore(with name: Located<String>?, at span: Span) {
    removeEmbeddedEtcd()
    members = []
    etcdHosts = []
    endpointPolicy = nil
    stated.otherDatastore = name
    stated.guesses.removeAll { $0.value == .localDatastore }
    if case .lacks? = stated.start?.value { stated.start = nil }

    let flag = DecidingSetting.etcdServers.flag
    flagSets = flagSets.map { set in set.keepingFlags { $0.name != flag } }
    flagSets.append(
      FlagSet(
        .apiServer, unknown: [(flag, "the datastore endpoint determines this", span)],
        format: format))
  }
}

extension ClusterBuilder {
  /// Returns the timings that a component gets from a flag whose value is unknown, such as `${LEASE}`.
  func unknownTimings(in invocations: [Invocation]) -> [UnreadSetting] {
    // A flag with two values and a misspelled key have findings that raise their own doubts.
    lazy var reported =
      conflicts.flatMap { [$0.first.span, $0.second.span] }
      + documents.flatMap(\.part.stated.unreadKeys).map(\.name.span)

    var unknown: [UnreadSetting] = []
    for invocation in invocations where invocation.component != .apiServer {
      for setting in DecidingSetting.flags(of: invocation.component) {
        guard let (flag, layer) = invocation.flag(setting.flag), flag.text == nil,
          !overridingLayers.contains(layer),
          !reported.contains(where: flag.entrySpan.overlaps),
          let source = file(flag.valueSpan.file), source.origin == nil,
          source.text(flag.valueSpan) != Flag.Value.unstatedText
        else { continue }
        unknown.append(
          UnreadSetting(setting, of: invocation.component, at: flag.valueSpan, in: source))
      }
    }
    return unknown.uniqued
  }

  /// Puts the unread and the declared flags on top of those of every machine.
  mutating func addOverridingFlags() {
    let unread = documents.flatMap(\.part.stated.unreadSettings)
    let unknown = unread.filter { !$0.setting.selectsDatastore }.grouped(by: \.component).map {
      settings in
      FlagSet(
        settings[0].component,
        unknown: settings.map { ($0.setting.flag, "\($0.place) sets it", $0.span) }, format: .haplan
      )
    }
    let overriding = unknown + (declaration?.flags ?? [])
    overridingLayers = flagSets.count..<flagSets.count + overriding.count
    flagSets += overriding
  }
}

extension FlagSet {
  fileprivate convenience init(
    _ component: Component, unknown: [(name: String, reason: String, span: Span)],
    format: FormatName
  ) {
    let flags = unknown.map { name, reason, span in
      Flag(name: name, value: .unknown(reason), nameSpan: span, valueSpan: span, entrySpan: span)
    }
    self.init(
      component: component, flags: flags, style: .derived, anchor: unknown[0].span, format: format)
  }
}

extension Flag.Value {
  /// The text that `convert` writes for a value that no file gives. Unlike a variable, it is no cause for a doubt.
  package static let unstatedText = "<unknown>"
}
