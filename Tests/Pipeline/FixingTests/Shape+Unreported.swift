extension Shape {
  /// Returns whether the fault is not expected to be reported in this format.
  func isNotReported(_ fault: FlagFault) -> Bool {
    let adds = fault.lines.contains { $0.before == nil }
    switch self {
    // A new flag is added to the unit, after the variable.
    case .unitEnvironment, .environmentLine: return adds
    // Environment variables alone do not show which flags are set.
    case .etcdEnvironment: return adds
    // These tools set the API server's certificates themselves.
    case .kubeadmMap, .kubeadmFlow, .kubeadmEntries, .kubeadmBlocks, .kubeadmJSON,
      .masterConfiguration, .capiMap, .capiEntries, .kind, .kubeone, .kubesprayArguments, .talos:
      return fault.rule == "etcd-client-cert-incomplete"
    // These also set the certificates, and their election timeout suits any heartbeat interval.
    case .k3s, .k3sFlow, .rke, .k0sctl, .kubesprayFields, .kubekey:
      return fault.rule == "etcd-client-cert-incomplete"
        || adds && fault.rule == "etcd-election-heartbeat-ratio"
    // So does RKE2's election timeout.
    case .capiRKE2: return adds && fault.rule == "etcd-election-heartbeat-ratio"
    default: return false
    }
  }
}
