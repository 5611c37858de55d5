internal import ClusterAssembly
internal import ClusterModel
internal import Discovery
internal import FormatRegistry
internal import FormatSupport
internal import ProvisioningFormats
internal import Syntax

/// The templates of a scan that are part of no cluster. Those of load balancers get findings, but add no
/// redundancy, and those of components are listed as not checked.
struct RemainingTemplates: Sendable {
  /// A model for each template that the rules can check.
  private(set) var models: [Cluster] = []
  /// The files of the `models`.
  private(set) var checked: Set<FileID> = []
  /// The templates that cannot be checked in full, each with the nearest inventory.
  private(set) var unchecked: [(template: UncheckedTemplate, inventory: FileID?)] = []

  /// Adds the renderings to `cache`. With `isUnrendered`, no rule checks the documents of the inputs.
  init(
    _ inputs: [FileReading], besides assembled: ClusterModels, isUnrendered: Bool,
    cache: FileCache
  ) {
    let scanned = inputs.filter { $0.origin != .named && $0.limit > .sample && $0.backup == nil }
    let found = scanned.filter { $0.documents.isEmpty || isUnrendered }.flatMap { input in
      let isTemplate =
        input.skipRule == .template || TemplateScan.isName(input.file.name)
        || PathClassifier.isInTemplateDirectory(input.file.path)
      return LooseTemplate.all(in: input.file, isTemplate: isTemplate)
    }
    let units = scanned.filter { input in
      input.skipRule == .template && input.unrendered.contains { $0.part.startsComponent }
    }
    guard !found.isEmpty || !units.isEmpty else { return }
    let files = cache.files
    let facts = isUnrendered ? [] : inputs.flatMap(\.documents).flatMap(\.part.balancers)
    let used = facts.flatMap {
      [$0.span] + $0.vrrp.map(\.name.span) + [$0.vip?.span].compactMap(\.self)
    }
    .map(files.source)
    let proxies = facts.filter { [.haproxy, .nginx].contains($0.kind) }.compactMap {
      files[$0.span.file]?.path
    }
    let endpoints = Set(
      assembled.clusters.compactMap(\.endpoint).map { HostName.addressKey($0.value) })
    let inventories =
      inputs.filter { $0.documents.first?.part.format == .ansibleInventory }.map(\.file)
      + UngroupedInventory.all(in: inputs).map(\.file)
    unchecked = units.map {
      (
        UncheckedTemplate(path: $0.file.path, line: nil, isPartlyChecked: false, isInvalid: false),
        Self.nearest(to: $0.file, among: inventories)
      )
    }
    let variableFiles =
      (scanned.map(\.file).filter { PathName.isYAML($0.name) || $0.path.hasSubstring("_vars/") }
      + inventories).uniqued(by: \.id)
    let remaining = found.filter { !used.contains(where: $0.span.overlaps) }
    let groups = Dictionary(grouping: remaining) { Self.nearest(to: $0.file, among: inventories) }
    for (id, templates) in groups.sorted(by: { $0.value[0].span < $1.value[0].span }) {
      let results = cache.withCompanions(of: nil) { companions in
        let input = FormatInput(
          id.flatMap { files[$0] } ?? templates[0].file, companions: companions)
        return LooseTemplateReader(input, isInventory: id != nil, variableFiles: variableFiles)
          .read(templates, endpoints: endpoints, proxies: proxies)
      }
      unchecked += results.compactMap(\.unchecked).map { ($0, id) }
      for result in results where !result.parts.isEmpty {
        let file = result.template.file
        checked.insert(file.id)
        models.append(
          Cluster(merging: result.parts, name: file.name) { [all = cache.files] in all[$0] })
      }
    }
  }

  /// Returns the first inventory of those that share the most directories with a file.
  private static func nearest(to file: SourceFile, among inventories: [SourceFile]) -> FileID? {
    func sharedDepth(_ other: SourceFile) -> Int {
      zip(file.path.split(separator: "/"), other.path.split(separator: "/")).prefix { $0 == $1 }
        .count { _ in true }
    }
    return inventories.min { sharedDepth($0) > sharedDepth($1) }?.id
  }
}
