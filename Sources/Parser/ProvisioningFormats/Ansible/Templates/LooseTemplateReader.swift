package import ClusterModel
package import FormatSupport
package import Syntax

/// Renders the loose templates near one inventory with the values that are known.
package final class LooseTemplateReader {
  /// A template that is about the Kubernetes API.
  package struct Result {
    package let template: LooseTemplate
    /// The config of each host; empty if the template cannot be checked.
    package let parts: [ClusterFragment]
    package let unchecked: UncheckedTemplate?
  }

  private typealias Rendered = (host: String, config: RenderedConfig)
  private static let apiWords: [StaticString] = ["6443", "apiserver", "kube_api", "k8s_api"]

  private let input: FormatInput
  private let inventory: Inventory
  private let variables: InventoryVariables
  private let files: PlaybookFiles
  private let steps: [Playbooks.Step]
  /// The YAML files and inventories of the scan, any of which may override a role's variable.
  private let variableFiles: [SourceFile]
  private var filesWithoutComments: [FileID: SourceFile] = [:]
  private var sharedVariables: [[String]: InventoryVariable?] = [:]
  private var remainingBytes = PlaybookLimit.maxRenderedBytes

  /// `input` is the inventory, or any nearby file if there is none.
  package init(_ input: FormatInput, isInventory: Bool, variableFiles: [SourceFile]) {
    let sources = VariableFiles(input)
    self.input = input
    self.variableFiles = variableFiles
    inventory = (isInventory ? InventoryDirectory.read(input.file) : nil) ?? Inventory()
    variables = InventoryVariables(inventory, files: sources)
    files = PlaybookFiles(input, homes: isInventory ? sources.playbookHomes : [])
    let context = PlayContext(inventory, controlPlane: [], workers: []) { [variables] in
      variables.variable($0, of: $1)
    }
    let playbooks = Playbooks(files, context: context, controlPlane: [])
    steps = playbooks.limit == nil ? playbooks.steps : []
  }

  /// Returns the templates that are about the API. keepalived also serves other purposes, so its config
  /// must mention the API, hold one of the `endpoints`, or accompany a proxy. `proxies` are the paths
  /// of the proxy configs that have been read already.
  package func read(_ templates: [LooseTemplate], endpoints: Set<String>, proxies: [String])
    -> [Result]
  {
    var proxies = proxies
    let ordered = templates.filter { !$0.isKeepalived } + templates.filter(\.isKeepalived)
    return ordered.compactMap { template in
      let targets = targets(of: template)
      guard !targets.isEmpty else { return nil }
      let rendered = render(template, for: targets)
      let facts = rendered.flatMap(\.config.balancers)
      let text = Array(template.file.bytes[template.span.range])
      let mentionsAPI = Self.apiWords.contains(where: text.contains)
      if template.isKeepalived {
        let vips = rendered.flatMap { $0.config.balancers.flatMap($0.config.vips) }.map(\.value)
        let isForOtherAddress =
          !vips.isEmpty && endpoints.contains { IPAddress.parse($0) != nil }
        let accompaniesProxy = proxies.contains {
          PathName.directory(of: $0) == PathName.directory(of: template.file.path)
            || text.contains("haproxy") || text.contains("nginx")
        }
        guard
          mentionsAPI || !endpoints.isDisjoint(with: vips) || accompaniesProxy && !isForOtherAddress
        else { return nil }
      } else {
        guard !facts.isEmpty || mentionsAPI && !rendered.contains(where: \.config.isNodeLocal)
        else { return nil }
        proxies.append(template.file.path)
      }
      let isCheckable = !facts.isEmpty && rendered.allSatisfy(\.config.isCheckable)
      let gap = rendered.firstResult(\.config.unchecked)
      guard !isCheckable else {
        return Result(
          template: template, parts: rendered.compactMap { $0.config.part(on: $0.host) },
          unchecked: gap)
      }
      let line =
        gap?.line ?? LineMap(template.file.bytes).position(of: Int(template.span.start)).line
      return Result(
        template: template, parts: [],
        unchecked: UncheckedTemplate(
          path: template.file.path, line: line, isPartlyChecked: false, isInvalid: false))
    }
  }

  /// Returns the hosts that get a template, or any host if no task is found. A task that is known not
  /// to run has none.
  private func targets(of template: LooseTemplate) -> [(host: String, variables: PlainVariables)] {
    let own = steps.filter { $0.span == template.span }
    guard own.isEmpty else {
      return own.flatMap { step in step.hosts.map { (host: $0, variables: step.variables) } }
        .uniqued(by: \.host)
    }
    let role = template.role
    let known = PlainVariables(
      hosts: inventory.groupHosts,
      variable: { [self] name, host in
        host == PlainVariables.anyHost
          ? shared(name, role: role) : variables.variable(name, of: host)
      })
    return [(PlainVariables.anyHost, known)]
  }

  /// Removes a file's comments only once, and only if it mentions a variable of interest.
  private func withoutComments(_ file: SourceFile) -> SourceFile {
    let text = filesWithoutComments[file.id] ?? file.withoutComments
    filesWithoutComments[file.id] = text
    return text
  }

  /// Returns a variable that has one definition, not counting the role's default.
  private func shared(_ name: String, role: String) -> InventoryVariable? {
    if let known = sharedVariables[[role, name]] { return known }
    func definition(in root: DataNode?) -> InventoryVariable? {
      root.flatMap { InventoryVariable.last(name, in: [$0]) }
    }
    let standard = definition(in: files.root("defaults", ofRole: role))
    let others = variableFiles.filter { file in
      file.id != standard?.nameSpan.file && PlaybookFiles.mayDefine(name, in: file)
    }.map(withoutComments).filter { PlaybookFiles.mayDefine(name, in: $0) }
    func unambiguousDefinition() -> InventoryVariable? {
      switch others.count {
      case 0: standard
      case 1: definition(in: files.root(others[0].path))
      default: nil
      }
    }
    let found = variables.variable(name, of: PlainVariables.anyHost) ?? unambiguousDefinition()
    sharedVariables[[role, name]] = .some(found)
    return found
  }

  /// Returns the config of each host, or none if a limit is reached.
  private func render(
    _ template: LooseTemplate, for targets: [(host: String, variables: PlainVariables)]
  ) -> [Rendered] {
    guard template.span.range.count <= PlaybookLimit.maxTemplateBytes, remainingBytes > 0 else {
      return []
    }
    let parsed = JinjaTemplate(template.text)
    let isMainConfig =
      steps.contains { $0.span == template.span && $0.name == HAProxyConfig.mainPath }
      || files.installsAsMainConfig(template.file, role: template.role)
    var configs: [Rendered] = []
    for (host, variables) in targets {
      let rendering = TemplateRendering(
        parsed, variables: variables, host: host, budget: remainingBytes)
      remainingBytes -= rendering.cost
      guard remainingBytes >= 0, let id = input.add(rendering.origin, of: template.file) else {
        return []
      }
      let file = SourceFile(
        id: id, path: isMainConfig ? HAProxyConfig.mainPath : template.name,
        bytes: rendering.origin.text.bytes)
      configs.append(
        (
          host,
          RenderedConfig(
            rendering, as: file, of: template.file, isServer: false, formats: input.formats)
        ))
    }
    return configs
  }
}
