internal import ClusterModel
internal import Syntax

/// Decides which tool manages the cluster, and how it has set up each machine.
extension ClusterBuilder {
  /// Returns the manager. The user's word comes first, then the running version, then the most specific tool.
  func findManagement() -> Management? {
    func rank(_ sign: Management) -> (Int, Int) {
      (
        [.declaration, .version].firstIndex(of: sign.evidence) ?? 2,
        ManagingTool.allCases.firstIndex(of: sign.tool) ?? 0
      )
    }
    let signs = documents.flatMap { document in
      document.part.signsOfManagement.map { (sign: $0, file: document.part.anchor.file) }
    }
    guard var best = signs.min(by: { rank($0.sign) < rank($1.sign) }) else { return nil }
    best.sign.fileName = file(best.file).map { PathName.base($0.path) }
    return best.sign
  }

  /// The setups, by machine.
  var machineSetups: [String: MachineSetup] {
    var setups: [String: MachineSetup] = [:]
    for document in documents {
      for (name, setup) in document.part.stated.setups {
        let isOwn = name == MachineSetup.unnamed && !document.part.isWhole
        let machine = isOwn ? node(of: document) ?? name : name
        setups[machine, default: MachineSetup()].merge(setup)
      }
    }
    return setups
  }
}

extension ClusterFragment {
  private static let builds: [(suffix: String, tool: ManagingTool)] = [
    ("+k3s", .k3s), ("-k3s", .k3s), ("rke2", .rke2), ("k0s", .k0s),
  ]

  fileprivate var signsOfManagement: [Management] {
    let built = Self.builds.first { kubernetesVersion?.value.hasSubstring($0.suffix) == true }
    let shown: [ManagingTool?] = [
      stated.distribution?.value, stated.presence.learnerPromoter,
      (stated.installer ?? format.traits.installer)?.tool,
      missingFacts.contains { $0.topic == .dqlite } ? .microK8s : nil,
      format.has(.managesEtcd) ? .other : nil,
    ]
    return [stated.management, built.map { Management($0.tool, evidence: .version) }].compactMap(
      \.self)
      + shown.compactMap(\.self).map { Management($0, evidence: isLive ? .output : .config) }
      + certificateOwners.map { Management($0, evidence: .certificatePaths) }
  }

  /// Hand-written units borrow the installers' paths, so only pods count.
  private var certificateOwners: [ManagingTool] {
    guard format.has(.describesPods) else { return [] }
    return flagSets.flatMap { flags in
      ["trusted-ca-file", "etcd-cafile", "client-ca-file"].compactMap {
        flags.flag($0)?.text.flatMap(ManagingTool.init(certificatePath:))
      }
    }
  }
}
