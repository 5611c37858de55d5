internal import ClusterAssembly
internal import ClusterModel
internal import FormatRegistry
internal import FormatSupport
internal import InputLoading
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

  /// Finds the templates among the inputs that no cluster uses, and renders those of load balancers.
  ///
  /// - Parameters:
  ///   - isUnrendered: Whether every input is a template, in which case no rule checks their documents.
  ///   - cache: The cache to which the renderings are added.
  init(
    _ inputs: [FileReading], besides assembled: ClusterModels, isUnrendered: Bool,
    cache: FileCache
  ) {
    // Examples, docs and backups are never deployed.
    let scanned = inputs.filter { input in
      let isExampleOrDocs = input.limit <= .sample
      return input.origin != .named && !isExampleOrDocs && input.backup == nil
    }
    // A file with documents is checked as part of a model, unless every input is a template.
    let uncheckedInputs = scanned.filter { $0.documents.isEmpty || isUnrendered }
    let balancerTemplates = uncheckedInputs.flatMap(Self.loadBalancerTemplates)
    // These are the units, manifests and config files that set a component's flags.
    let componentTemplates = scanned.filter { input in
      input.skipRule == .template && input.unrendered.contains { $0.part.startsComponent }
    }
    guard !balancerTemplates.isEmpty || !componentTemplates.isEmpty else { return }

    let inventories = Self.inventories(among: inputs)
    for input in componentTemplates {
      let template = UncheckedTemplate(
        path: input.file.path, line: nil, isPartlyChecked: false, isInvalid: false)
      unchecked.append((template, inventory: Self.nearest(to: input.file, among: inventories)))
    }

    // A template from which a load balancer was already read is checked with its cluster. `source`
    // maps a location in a rendering back to its template.
    let files = cache.files
    let balancers = isUnrendered ? [] : inputs.flatMap(\.documents).flatMap(\.part.balancers)
    let usedSpans = Self.spans(of: balancers).map(files.source)
    let unusedTemplates = balancerTemplates.filter { !usedSpans.contains(where: $0.span.overlaps) }

    let endpoints = assembled.clusters.compactMap(\.endpoint)
    let context = RenderingContext(
      variableFiles: Self.variableFiles(among: scanned, inventories: inventories),
      endpoints: Set(endpoints.map { HostName.addressKey($0.value) }),
      proxyPaths: Self.proxyPaths(of: balancers, files: files),
      management: Self.sharedManagement(of: assembled.clusters))

    // Each template takes its variables from the nearest inventory. Sorting keeps the IDs of the
    // renderings the same in every run.
    let templatesByInventory = Dictionary(grouping: unusedTemplates) { template in
      Self.nearest(to: template.file, among: inventories)
    }
    let groups = templatesByInventory.sorted { $0.value[0].span < $1.value[0].span }
    for (inventory, templates) in groups {
      render(templates, inventory: inventory, context: context, cache: cache)
    }
  }

  /// The facts about the rest of the scan with which load balancer templates are read.
  private struct RenderingContext {
    /// The files that may define a template's variables.
    let variableFiles: [SourceFile]
    /// The addresses of the clusters' API endpoints.
    let endpoints: Set<String>
    /// The paths of the HAProxy and nginx configs that were read.
    let proxyPaths: [String]
    /// The tool that manages every cluster of the scan, and so whichever one a template belongs to.
    let management: Management?
  }

  private static func sharedManagement(of clusters: [Cluster]) -> Management? {
    Set(clusters.map(\.managingTool)).count == 1 ? clusters[0].stated.management : nil
  }

  /// Renders the templates that share an inventory, and records each as a model, as unchecked, or as both.
  private mutating func render(
    _ templates: [LooseTemplate], inventory: FileID?, context: RenderingContext, cache: FileCache
  ) {
    let inventoryFile = inventory.flatMap { cache.files[$0] }
    let results = cache.withCompanions(of: nil) { companions in
      // Without an inventory, variables are looked up from the location of the first template.
      let input = FormatInput(inventoryFile ?? templates[0].file, companions: companions)
      let reader = LooseTemplateReader(
        input, isInventory: inventory != nil, variableFiles: context.variableFiles)
      return reader.read(templates, endpoints: context.endpoints, proxies: context.proxyPaths)
    }

    for template in results.compactMap(\.unchecked) { unchecked.append((template, inventory)) }

    // The cache has the renderings by now, which is where the facts are located.
    let files = cache.files
    for result in results where !result.parts.isEmpty {
      let file = result.template.file
      checked.insert(file.id)
      let model = Cluster(merging: result.parts, name: file.name) { files[$0] }
      var stated = model.stated
      stated.management = stated.management ?? context.management
      models.append(model.with(stated: stated))
    }
  }

  /// Returns the load balancer configs that a file would produce. `LooseTemplate` recognizes them by their
  /// content: the whole file if it is a template, or else the texts that its Ansible tasks write.
  private static func loadBalancerTemplates(in input: FileReading) -> [LooseTemplate] {
    let isTemplate =
      input.skipRule == .template || TemplateScan.isName(input.file.name)
      || PathClassifier.isInTemplateDirectory(input.file.path)
    return LooseTemplate.all(in: input.file, isTemplate: isTemplate)
  }

  /// Returns the Ansible inventories, including those without a known control-plane group.
  private static func inventories(among inputs: [FileReading]) -> [SourceFile] {
    let withCluster = inputs.filter { $0.documents.first?.part.format == .ansibleInventory }
    return withCluster.map(\.file) + UngroupedInventory.all(in: inputs).map(\.file)
  }

  /// Returns the files that may define variables: YAML files, group_vars, host_vars and inventories.
  private static func variableFiles(among inputs: [FileReading], inventories: [SourceFile])
    -> [SourceFile]
  {
    let candidates = inputs.map(\.file).filter { file in
      PathName.isYAML(file.name) || file.path.hasSubstring("_vars/")
    }
    return (candidates + inventories).uniqued(by: \.id)
  }

  /// Returns the locations of the load balancers, and of their VRRP instances and VIPs.
  private static func spans(of balancers: [LoadBalancerFact]) -> [Span] {
    var spans: [Span] = []
    for balancer in balancers {
      spans.append(balancer.span)
      spans += balancer.vrrp.map(\.name.span)
      if let vip = balancer.vip { spans.append(vip.span) }
    }
    return spans
  }

  /// Returns the paths of the files that configure HAProxy or nginx.
  private static func proxyPaths(of balancers: [LoadBalancerFact], files: [SourceFile]) -> [String]
  {
    let proxies = balancers.filter { [.haproxy, .nginx].contains($0.kind) }
    return proxies.compactMap { files[$0.span.file]?.path }
  }

  /// Returns the first inventory of those that share the most directories with a file.
  private static func nearest(to file: SourceFile, among inventories: [SourceFile]) -> FileID? {
    let fileComponents = file.path.split(separator: "/")
    func sharedDepth(_ inventory: SourceFile) -> Int {
      var depth = 0
      for (own, other) in zip(fileComponents, inventory.path.split(separator: "/")) {
        guard own == other else { break }
        depth += 1
      }
      return depth
    }

    // `min` returns the first of equal elements, and the order puts the deepest match first.
    return inventories.min { sharedDepth($0) > sharedDepth($1) }?.id
  }
}
