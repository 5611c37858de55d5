package import ClusterModel
package import FormatSupport
internal import Syntax

/// A component's flag sets from its command line, config files and environment variables. Later
/// sets override earlier ones.
package struct CommandLayers {
  private(set) var sets: [FlagSet]
  /// The flags of the command line alone.
  let own: FlagSet
  /// The config files that were read in addition to the one that holds the command.
  private(set) var files: [SourceFile] = []
  /// The files that the component reads but that are not in the input.
  private(set) var missingFacts: [MissingFact] = []
  /// The keys that all API servers must share, if the key files are in the input.
  private(set) var keyRings: [KeyRing] = []
  /// Whether this is the cluster's own component rather than a secondary scheduler.
  private(set) var isPrimaryComponent = true
  let facts: FactReader

  /// Creates the layers for a command line. `environment` holds the flags set by environment
  /// variables.
  package init(_ set: FlagSet, environment: FlagSet? = nil, facts: FactReader) {
    own = set
    sets = [set]
    self.facts = facts
    switch set.component {
    case .etcd: addEtcd(environment)
    case .scheduler: addScheduler()
    case .apiServer, .controllerManager:
      // OpenShift's operators put most settings into a file, including the etcd endpoints.
      if let path = set.flag("openshift-config")?.text {
        sets = [set.withAbsence(.isUnknown("more flags are set in \(path)"))]
      }
    }
    if set.component == .apiServer {
      addAnonymousAccess()
      keyRings = [
        EncryptionConfig.keys(of: set, facts.input), TokenKeys.keys(of: set, facts.input),
      ]
      .compactMap(\.self)
    }
    if set.component.electsLeader { addKubeconfig() }
  }

  /// Adds `anonymous-auth=false` if the AuthenticationConfiguration disables anonymous auth. The
  /// flag itself cannot be combined with that setting.
  private mutating func addAnonymousAccess() {
    guard let file = own.flag("authentication-config")?.text.flatMap(facts.input.environmentFile),
      let setting = FormatInput(parsing: file).documents.documents.firstResult({
        $0.root["anonymous"]?["enabled"]
      }), setting.bool() == false
    else { return }
    let flag = Flag("anonymous-auth", .text("false"), at: setting.valueSpan)
    sets.insert(
      FlagSet(
        component: .apiServer, machines: own.machines, flags: [flag], style: .configurationFields,
        anchor: own.anchor, format: own.format), at: 0)
    files.append(file)
  }

  /// Adds the kubeconfig's server address, unless `--master` overrides it.
  private mutating func addKubeconfig() {
    let path = own.flag("kubeconfig")?.text ?? files.firstResult(Kubeconfig.path)
    guard own.flag("master") == nil, let file = path.flatMap(facts.input.environmentFile),
      let layer = Kubeconfig.layer(of: file, for: own, facts)
    else { return }
    sets.insert(layer, at: 0)
    files.append(file)
  }

  /// Adds etcd's layers. With a config file, etcd ignores flags and environment variables. Without
  /// one, flags override variables (server/etcdmain/config.go `parse`, pkg/flags
  /// `SetFlagsFromEnv`).
  private mutating func addEtcd(_ environment: FlagSet?) {
    let name = "config-file"
    guard let flag = own.flag(name) ?? environment?.flag(name) else {
      sets = [environment, own].compactMap { $0 }
      return
    }
    let path = flag.text ?? "its --\(name)"
    for other in own.flags + (environment?.flags ?? []) where other.name != name {
      facts.mark(Located(other.name, other.entrySpan), .overruledFlag)
    }
    if let file = flag.text.flatMap(facts.input.environmentFile),
      let layers = EtcdConfigFormat.layers(of: file, facts: facts)
    {
      sets = layers
      files = [file]
      return
    }
    let only = FlagSet(
      component: .etcd, machines: own.machines, flags: [flag],
      absence: .isUnknown("etcd reads its configuration only from \(path)"), style: own.style,
      anchor: own.anchor, format: own.format)
    sets = [only]
    addMissingFact("etcd reads its configuration only from \(path)", file: path)
  }

  /// Adds the scheduler's config file. Leader election flags override it
  /// (cmd/kube-scheduler/app/options `ApplyLeaderElectionTo`).
  private mutating func addScheduler() {
    // The flag was removed in 1.23.
    let version = own.version.flatMap { KubernetesVersion.parse($0.value) }
    if let name = own.flag("scheduler-name")?.text,
      version.map({ $0 < KubernetesVersion(major: 1, minor: 23, patch: nil) }) ?? true
    {
      isPrimaryComponent = name == "default-scheduler"
    }
    guard let path = own.flag("config")?.text else { return }
    if let file = facts.input.environmentFile(path),
      let root = file.document(ofKind: ComponentConfigReader.scheduler)
    {
      let reader = ComponentConfigReader(
        facts: FactReader(FormatInput(parsing: file), isRunnable: true))
      isPrimaryComponent = ComponentConfigReader.isPrimaryComponent(root)
      sets.insert(reader.read(root), at: 0)
      facts.copyMarks(reader.facts)
      files = [file]
    } else {
      addMissingFact("kube-scheduler's leader election may be configured in \(path)", file: path)
    }
  }

  private mutating func addMissingFact(_ message: String, file: String) {
    missingFacts.append(
      MissingFact(
        about: "cluster", fact: "flags", message: "\(message); add that file to the input",
        span: own.anchor, file: file))
  }
}
