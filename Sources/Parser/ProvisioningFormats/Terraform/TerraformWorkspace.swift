internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// The Terraform files of a run, read as Terraform reads them: each directory once, as one module,
/// and a module that another one calls only through its callers.
struct TerraformWorkspace: Sendable {
  /// The result for each input that belongs to a module.
  private(set) var results: [FileID: ReadResult] = [:]
  /// For each input that has a result, the other files that contributed to it.
  private(set) var contributors: [FileID: Set<FileID>] = [:]
  /// The directories whose configuration gives a number of control-plane machines.
  private(set) var directoriesWithNodeCount: Set<String> = []

  /// Reads the modules that `inputs` belong to; `companions` provides their remaining files.
  init(inputs: [SourceFile], companions: (any Companions)?) {
    let own = inputs.filter { TerraformModule.FileKind(name: $0.name) != nil }.map(
      \.withoutComments)
    guard !own.isEmpty else { return }
    let loader = TerraformLoader(inputs: own, besides: inputs, companions: companions)
    let modules = loader.directories.compactMap(loader.module)
    let called = Set(
      modules.flatMap { module in
        module.body.all("module").compactMap(module.directory).filter { $0 != module.directory }
      })
    let states = Dictionary(
      grouping: inputs.filter { file in
        [".json", ".tfstate"].contains(where: file.name.hasSuffix)
          && TerraformState.isCandidate(FormatInput(parsing: file))
      }, by: TerraformLoader.directory)
    for file in own { results[file.id] = ReadResult() }
    for module in modules {
      let isRoot = !called.contains(module.directory)
      add(
        module, inputs: loader.inputs(in: module.directory), states: states[module.directory] ?? [],
        isRoot: isRoot, loader: loader)
    }
  }

  /// Reads one text by itself, such as standard input or `kube.tf.example`.
  init(alone file: SourceFile) {
    let module = TerraformModule(
      directory: TerraformLoader.directory(of: file), files: [file], words: TerraformWords([file]))
    add(module, inputs: [file], isRoot: true, loader: TerraformLoader(inputs: [], companions: nil))
  }

  /// The files of one module that are among the inputs. Only those can have a result.
  private struct ModuleInputs {
    let files: [SourceFile]
    let first: SourceFile
    let ids: Set<FileID>

    init?(_ files: [SourceFile]) {
      guard let first = files.first else { return nil }
      (self.files, self.first, ids) = (files, first, Set(files.map(\.id)))
    }

    /// Returns the file that states a fact, or the first input if that file was not passed.
    func owner(of span: Span?) -> FileID {
      span.flatMap { ids.contains($0.file) ? $0.file : nil } ?? first.id
    }
  }

  /// Reads a module, and records its clusters, load balancers and problems under the inputs that state them.
  /// `states` has the Terraform states in its directory.
  private mutating func add(
    _ module: TerraformModule, inputs: [SourceFile], states: [SourceFile] = [], isRoot: Bool,
    loader: TerraformLoader
  ) {
    guard let inputs = ModuleInputs(inputs) else { return }
    let facts = FactReader(FormatInput(parsing: inputs.first), isRunnable: false)
    let root = TerraformRoot(module, inputs: inputs.ids, facts: facts, loader: loader)

    var found = ReadResult(parts: isRoot ? root.clusters() : [])
    if states.contains(where: { Self.state($0, outranks: found.parts) }) {
      noteOutrankedCounts(of: found.parts, in: inputs)
      found.parts = []
    }
    if found.parts.contains(where: { $0.nodesStatedAt != nil }) {
      directoriesWithNodeCount.insert(module.directory)
    }
    if module.words.mayHaveBalancer { found.addBalancers(of: root.resources(isRoot: isRoot)) }

    record(found.parts, in: inputs, filesRead: root.filesRead)
    let syntaxErrors = relevantSyntaxErrors(of: module, in: inputs, besides: found.parts)
    record(found.problems + facts.problems + syntaxErrors, in: inputs)
  }

  private mutating func noteOutrankedCounts(of parts: [ClusterFragment], in inputs: ModuleInputs) {
    for part in parts where inputs.ids.contains(part.anchor.file) {
      results[part.anchor.file]?.isRecognized = true
      results[part.anchor.file]?.notes = [
        "ignored this count, because the Terraform state beside it lists the machines"
      ]
    }
  }

  /// Adds each part to the result of its file, and records the other `filesRead` as contributors.
  private mutating func record(
    _ parts: [ClusterFragment], in inputs: ModuleInputs, filesRead: Set<FileID>
  ) {
    for part in parts {
      results[inputs.owner(of: part.anchor), default: ReadResult()].merge(ReadResult(parts: [part]))
    }

    // One owner is enough to account for the other files, and keeps the work linear.
    let owners = Set(parts.map { inputs.owner(of: $0.anchor) })
    if let owner = inputs.files.first(where: { owners.contains($0.id) }) {
      contributors[owner.id] = filesRead.subtracting(owners)
    }
  }

  private mutating func record(_ problems: [InputProblem], in inputs: ModuleInputs) {
    for problem in problems {
      let owner = inputs.owner(of: problem.span)
      results[owner, default: ReadResult()].problems.append(problem)
      results[owner]?.isRecognized = true
    }
  }

  /// Returns the syntax errors of the files that have a load balancer, or that may hide a fact. The `parts`
  /// must have been recorded.
  private func relevantSyntaxErrors(
    of module: TerraformModule, in inputs: ModuleInputs, besides parts: [ClusterFragment]
  ) -> [InputProblem] {
    let balancerFiles = Set(parts.flatMap(\.balancers).map(\.span.file))
    return inputs.files
      .filter { balancerFiles.contains($0.id) || unparsedTextMayHaveFacts($0, of: module) }
      .flatMap { module.problems[$0.id] ?? [] }
  }

  /// Returns whether a state describes the clusters better than their configuration. The output of
  /// `terraform show` was saved for that purpose, whereas a state file outranks only defaults.
  private static func state(_ file: SourceFile, outranks parts: [ClusterFragment]) -> Bool {
    guard !parts.isEmpty,
      file.bytes.contains("\"root_module\"") || parts.allSatisfy(\.hasDefaultCount)
    else { return false }
    return TerraformState.read(FormatInput(parsing: file)).parts.count(where: \.isWhole)
      >= parts.count
  }

  /// Returns whether the part of a file that could not be parsed may describe the control plane.
  private func unparsedTextMayHaveFacts(_ file: SourceFile, of module: TerraformModule) -> Bool {
    guard module.problems[file.id]?.isEmpty == false else { return false }
    let words = TerraformWords([file])
    if module.truncated.contains(file.id) { return words.mayHaveMachines || words.mayHaveBalancer }
    let hasFacts = results[file.id]?.parts.isEmpty == false
    return !hasFacts && words.mayHaveBalancer && file.bytes.contains("6443")
  }
}

/// Loads each directory at most once, and only if it may describe a control plane.
final class TerraformLoader {
  /// The directories of the inputs, in order.
  let directories: [String]
  private let inputsByDirectory: [String: [SourceFile]]
  private let companions: (any Companions)?
  private var modules: [String: TerraformModule?] = [:]
  private let otherInputs: [SourceFile]
  /// The addresses in the inventories of the run that mention Kubernetes.
  private lazy var inventoryAddresses = Set(
    otherInputs.filter { $0.bytes.contains("ansible_host") }.map(\.withoutComments).filter {
      TerraformWords.namesKubernetes([$0])
    }
    .flatMap(Self.addresses))

  init(inputs: [SourceFile], besides others: [SourceFile] = [], companions: (any Companions)?) {
    otherInputs = others
    directories = inputs.map(Self.directory).uniqued
    inputsByDirectory = Dictionary(grouping: inputs, by: Self.directory)
    self.companions = companions
  }

  static func directory(of file: SourceFile) -> String {
    PathName.normalized(PathName.directory(of: file.path) ?? ".")
  }

  /// Returns the words of a file that have the form of an IPv4 address.
  private static func addresses(in file: SourceFile) -> [ArraySlice<UInt8>] {
    let dot = UInt8(ascii: ".")
    return file.bytes.split { $0 != dot && !$0.isDigit }.filter { $0.count { $0 == dot } == 3 }
  }

  func file(at path: String) -> SourceFile? { companions?.file(path) }

  func inputs(in directory: String) -> [SourceFile] { inputsByDirectory[directory] ?? [] }

  /// Returns the values that samples such as `terraform.tfvars.example` give the variables, as they are written.
  func sampleValues(in directory: String) -> [String: String] {
    let samples = (companions?.names(inDirectory: directory).files ?? [])
      .filter { $0.hasSubstring("tfvars") && TerraformModule.FileKind(name: $0) == nil }
      .compactMap { companions?.file(PathName.normalized("\(directory)/\($0)")) }
    let values = samples.flatMap { file in
      HCLFile(file).body.attributes.map { ($0.name.value, file.text($0.value.span)) }
    }
    return Dictionary(values) { first, _ in first }
  }

  /// Returns whether a root module has OpenTofu's own files, or was initialized with it.
  func usesOpenTofu(in directory: String) -> Bool {
    if inputs(in: directory).contains(where: { $0.name.hasSuffix(".tofu") }) { return true }
    let lock = companions?.file(PathName.normalized("\(directory)/.terraform.lock.hcl"))
    return lock?.bytes.contains("registry.opentofu.org") == true
  }

  func module(in directory: String) -> TerraformModule? {
    if let known = modules[directory] { return known }
    let own = inputs(in: directory)
    let names = Set(own.map(\.name))
    let others = (companions?.names(inDirectory: directory).files ?? [])
      .filter { !names.contains($0) && TerraformModule.FileKind(name: $0) != nil }
      .compactMap { companions?.file(directory == "." ? $0 : "\(directory)/\($0)") }
    let files = (own + others).sorted { ByteSearch.isOrdered($0.name, $1.name) }
    var words = TerraformWords(files)
    let isRelevant =
      words.mayHaveBalancer || words.callsLocalModule
      || words.mayHaveMachines || companions?.usesShortcuts == false
    // A module that only creates the machines need not mention what Ansible installs on them.
    if isRelevant, !words.isAboutKubernetes {
      words.isAboutKubernetes = files.flatMap(Self.addresses).contains {
        inventoryAddresses.contains($0)
      }
    }
    let module =
      isRelevant ? TerraformModule(directory: directory, files: files, words: words) : nil
    modules[directory] = module
    return module
  }
}

/// The keywords in a set of Terraform files that decide how names are interpreted.
struct TerraformWords {
  private(set) var mayHaveMachines = false
  private(set) var mayHaveBalancer = false
  private(set) var callsLocalModule = false
  /// Whether `master` means a Kubernetes machine.
  fileprivate(set) var isAboutKubernetes = false
  /// The distribution that the files install. Its kubelets know every API server, and it manages etcd itself.
  private(set) var distribution: ManagingTool?
  private(set) var usesAzure = false
  /// Whether the bpg/proxmox provider is used.
  private(set) var usesProxmox = false
  /// Whether `server` means a control-plane node, as it does in k3s and RKE2.
  private(set) var callsNodesServers = false

  static let balancerTypes: Signature = .any(
    "aws_lb", "aws_elb", "aws_alb", "azurerm_lb", "google_compute_", "hcloud_load_balancer",
    "digitalocean_loadbalancer", "openstack_lb_")

  /// k3s and RKE2 call a control-plane node a server.
  private static let roles: Signature = .any(
    RoleWords.signature(from: .ambiguous), "k3s_type", "server_", "k3s-server", "rke2-server")

  /// The parts of the types of managed databases, whose `master` is not a machine of the control plane.
  static let databaseTypes: [StaticString] = ["_db_", "_rds_", "_sql_"]

  init(_ files: [SourceFile]) {
    func has(_ words: StaticString...) -> Bool {
      words.contains { word in files.contains { $0.bytes.contains(word) } }
    }
    mayHaveMachines = files.contains { Self.roles.appears(in: $0.bytes) }
    mayHaveBalancer = files.contains {
      Self.balancerTypes.appears(in: $0.bytes) && $0.bytes.contains("resource")
    }
    callsLocalModule = has("\"./", "\"..") && has("module")
    isAboutKubernetes = Self.namesKubernetes(files)
    (usesAzure, usesProxmox) = (has("azurerm"), has("proxmox_virtual_environment", "bpg/proxmox"))
    let hasK3s = has("k3s")
    let hasServers = hasK3s || has("rke2")
    distribution = has("rke2") ? .rke2 : hasK3s ? .k3s : has("talos") ? .talos : nil
    // Alone, `server_count` may count all machines, because cloud providers call every VM a server.
    let countsAgentsSeparately = has("agent_", "worker_count", "worker_node")
    var installsOnlyServers: Bool { has("cluster-init") && !has("agent", "worker", "K3S_URL") }
    callsNodesServers = hasServers && (countsAgentsSeparately || installsOnlyServers)
  }

  /// Returns whether any of the files mentions Kubernetes or one of its distributions.
  static func namesKubernetes(_ files: [SourceFile]) -> Bool {
    let words: [StaticString] = ["kube", "Kube", "KUBE", "k8s", "k3s", "rke2", "talos", "Talos"]
    return words.contains { word in files.contains { $0.bytes.contains(word) } }
  }
}
