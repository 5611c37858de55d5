internal import ClusterModel
internal import Syntax

/// What a component's command line and the files and variables that its program reads make
/// together: flag sets laid over one another, the later over the earlier.
struct CommandLayers {
  private(set) var sets: [FlagSet]
  /// The flags of the command line alone.
  let own: FlagSet
  /// The files that were read for it, beside its own.
  private(set) var files: [SourceFile] = []
  /// Files that the program reads and that were not given.
  private(set) var gaps: [Gap] = []
  /// An API server's keys that the others have to have, where their files are given.
  private(set) var keyRings: [KeyRing] = []
  /// Whether it runs the cluster's own component, not a second scheduler beside that.
  private(set) var isOfCluster = true
  let facts: FactReader

  /// - Parameter environment: what variables of the program give it.
  init(_ set: FlagSet, environment: FlagSet? = nil, facts: FactReader) {
    own = set
    sets = [set]
    self.facts = facts
    switch set.component {
    case .etcd: addEtcd(environment)
    case .scheduler: addScheduler()
    case .apiServer, .controllerManager:
      // OpenShift's operators put most settings into a file, the endpoints of etcd too.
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

  /// An AuthenticationConfiguration that shuts out who asks without a name, which no flag beside it may say.
  private mutating func addAnonymousAccess() {
    guard let file = own.flag("authentication-config")?.text.flatMap(facts.input.environmentFile),
      let setting = FormatInput(file).documents.documents.lazy
        .compactMap({ $0.root["anonymous"]?["enabled"] }).first, setting.bool() == false
    else { return }
    let flag = Flag("anonymous-auth", .text("false"), at: setting.valueSpan)
    sets.insert(
      FlagSet(
        component: .apiServer, machines: own.machines, flags: [flag], style: .configurationFields,
        anchor: own.anchor, format: own.format), at: 0)
    files.append(file)
  }

  /// `--master` counts before the kubeconfig's address.
  private mutating func addKubeconfig() {
    let path = own.flag("kubeconfig")?.text ?? files.lazy.compactMap(Kubeconfig.path).first
    guard own.flag("master") == nil, let file = path.flatMap(facts.input.environmentFile),
      let layer = Kubeconfig.layer(of: file, for: own, facts)
    else { return }
    sets.insert(layer, at: 0)
    files.append(file)
  }

  /// A configuration file silences flags and variables; without one, variables give what no flag
  /// does (etcd server/etcdmain/config.go `parse`, pkg/flags `SetFlagsFromEnv`).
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
    addGap("etcd reads its configuration only from \(path)", file: path)
  }

  /// Flags of leader election count before the file (cmd/kube-scheduler/app/options
  /// `ApplyLeaderElectionTo`).
  private mutating func addScheduler() {
    // The flag went with 1.23.
    let version = own.version.flatMap { KubernetesVersion.parse($0.value) }
    if let name = own.flag("scheduler-name")?.text,
      version.map({ $0 < KubernetesVersion(major: 1, minor: 23, patch: nil) }) ?? true
    {
      isOfCluster = name == "default-scheduler"
    }
    guard let path = own.flag("config")?.text else { return }
    if let file = facts.input.environmentFile(path),
      let root = ComponentConfigFormat.document(in: file)
    {
      let reader = ComponentConfigReader(facts: FactReader(FormatInput(file), isRunnable: true))
      isOfCluster = ComponentConfigReader.isOfCluster(root)
      sets.insert(reader.read(root), at: 0)
      facts.takeOver(reader.facts)
      files = [file]
    } else {
      addGap("kube-scheduler's leader election may be configured in \(path)", file: path)
    }
  }

  private mutating func addGap(_ message: String, file: String) {
    gaps.append(
      Gap(
        about: "cluster", fact: "flags", message: "\(message); add that file to the input",
        span: own.anchor, file: file))
  }
}
