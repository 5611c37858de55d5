internal import ClusterAssembly
internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// The places that the readers have accounted for, against which the mentions of deciding settings are checked.
struct MentionLedger {
  /// By file: the flags that a cluster uses, or that assembly has a reason to leave out.
  private var usedFlags: [FileID: [(name: String, span: Span)]] = [:]
  /// By file: the flags of templates and of fragments that are part of no cluster.
  private var unusedFlags: [FileID: [(name: String, span: Span)]] = [:]
  /// The keys that their own program ignores. A rule reports each of them.
  private var ignoredKeys: [Span] = []
  /// The `apiVersion` of each patch that its program skips.
  private var ignoredPatches: [Span] = []
  /// The names of the Ansible variables that a reader has resolved for each host.
  private var resolvedVariables: Set<String> = []
  private var inventories: Set<FileID> = []
  private let files: [SourceFile]

  init(clusters: [Cluster], readings: [FileReading], exclusions: [Exclusion], files: [SourceFile]) {
    self.files = files
    let parts = readings.flatMap { $0.documents + $0.unrendered }.map(\.part)
    let setAside = exclusions.filter { ![.template, .unused].contains($0.disposition.rule) }
    usedFlags = places(
      of: clusters.flatMap(\.flagSets) + parts.flatMap(\.stated.patchedFlags)
        + setAside.flatMap(\.documents).flatMap(\.part.flagSets))
    unusedFlags = places(of: parts.flatMap(\.flagSets))

    for part in parts {
      resolvedVariables.formUnion(part.stated.resolvedVariables)
      if part.format == .ansibleInventory { inventories.insert(part.anchor.file) }
      for mark in part.stated.marks {
        switch mark.kind {
        case .ignoredPatch: ignoredPatches.append(mark.span)
        case .ignoredKey, .ignoredSetting, .keyOfOtherVersion, .overruledFlag,
          .scriptBreak, .commandBreak, .misspelledFlag, .refusedArgument:
          ignoredKeys.append(files.source(of: mark.span))
        default: break
        }
      }
    }
  }

  /// Returns the places of the deciding flags. A rendered flag is in its template and in its variable.
  private func places(of sets: [FlagSet]) -> [FileID: [(name: String, span: Span)]] {
    let flags = sets.flatMap(\.flags).filter { DecidingSetting(rawValue: $0.name) != nil }
    let places = flags.flatMap { flag in
      let variable = files[flag.valueSpan.file]?.origin?.definition(of: flag.valueSpan)
      let spans = [flag.nameSpan, flag.valueSpan].map(files.source) + [variable].compactMap(\.self)
      return spans.map { (name: flag.name, span: $0) }
    }
    return Dictionary(grouping: places, by: \.span.file)
  }

  /// Returns whether a mention has become a fact, or is known to have no effect.
  func accounts(for mention: SettingMention) -> Bool {
    let file = mention.span.file
    let isIgnored = ignoredKeys.contains { key in
      key.file == file && mention.enclosingLines.contains { $0.contains(Int(key.start)) }
    }
    return isIgnored || isInIgnoredPatch(mention) || isResolvedVariable(mention)
      || has(mention, among: usedFlags)
  }

  /// Returns whether a mention's line repeats the one that a cluster has its value from.
  func repeatsFact(_ mention: SettingMention, of cluster: Cluster) -> Bool {
    guard let text = line(at: mention.span) else { return false }
    return cluster.flagSets.contains { set in
      let flag = set.flag(mention.setting.flag)
      return mention.components == [set.component]
        && flag.flatMap { line(at: files.source(of: $0.nameSpan)) } == text
    }
  }

  /// Returns the line with a flag, if it has the value too.
  private func line(at span: Span) -> String? {
    guard let file = files[span.file] else { return nil }
    let lines = LineMap(file.bytes)
    let range = lines.range(ofLine: lines.position(of: Int(span.start)).line)
    let text = String(decoding: file.bytes[range].drop(while: \.isBlank), as: UTF8.self)
    return text.hasPrefix("--") && text.contains("=") ? text : nil
  }

  private func isInIgnoredPatch(_ mention: SettingMention) -> Bool {
    // The outermost key is the list of patches, and the next one starts the mention's own.
    guard let start = mention.enclosingLines.dropLast().last?.lowerBound else { return false }
    return ignoredPatches.contains {
      $0.file == mention.span.file && start <= $0.start && $0.start < mention.span.start
    }
  }

  /// Returns whether a reader has made a fact of a mention, although no cluster may use it.
  func hasUnusedFact(for mention: SettingMention) -> Bool { has(mention, among: unusedFlags) }

  private func has(_ mention: SettingMention, among flags: [FileID: [(name: String, span: Span)]])
    -> Bool
  {
    flags[mention.span.file, default: []].contains {
      $0.name == mention.setting.flag && $0.span.range.overlaps(mention.enclosingLines[0])
    }
  }

  /// Returns whether a mention is a variable that no control-plane host sees, or that another one overrides.
  private func isResolvedVariable(_ mention: SettingMention) -> Bool {
    guard let file = files[mention.span.file],
      inventories.contains(file.id) || file.path.hasSubstring("_vars/")
    else { return false }

    let keys = mention.enclosingLines.map {
      String(
        decoding: file.bytes[$0].drop(while: \.isBlank).prefix(while: \.isNamePart), as: UTF8.self)
    }
    return (keys + [mention.name]).contains(where: resolvedVariables.contains)
  }
}
