internal import ClusterModel
package import FormatSupport
internal import Syntax

/// The `kube-vip manifest` command, which prints the static pod or DaemonSet for a control-plane VIP.
package enum KubeVIPCommandFormat: Format {
  package static let signature: Signature = .all("--controlplane", "kube-vip")

  package static func detect(_ input: FormatInput) -> Detection {
    input.looksLikeScript || ["sh", "bash", "txt", ""].contains(input.fileExtension)
      ? .possible : .none
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    let commands = ShellScript(MappedText(input.file)).commands
    let balancers = commands.compactMap { balancer($0, in: input) }.uniqued(by: \.vip?.value)
    guard let first = balancers.first else { return ReadResult() }
    var part = ClusterFragment(format: .kubeVIP, anchor: first.span, isWhole: false)
    part.balancers = balancers
    return ReadResult(parts: [part])
  }

  private static func balancer(_ command: ShellCommand, in input: FormatInput) -> LoadBalancerFact?
  {
    let words = command.words.map { Located($0.text.string, $0.span) }
    func has(_ flag: String) -> Bool {
      words.contains { [flag, "\(flag)=true"].contains($0.value) }
    }
    guard let index = words.dropLast().firstIndex(where: { $0.value == "manifest" }),
      ["pod", "daemonset"].contains(words[index + 1].value), has("--controlplane"),
      let vip = words.value(of: "--address") ?? words.value(of: "--vip"), !vip.value.isEmpty,
      !Placeholder.isUnknown(vip.value)
    else { return nil }
    let place = words[index + 1].span
    var fact = LoadBalancerFact(.kubeVIP, "kube-vip", at: place)
    fact.vip = vip
    var settings = KubeVIPFact(span: place)
    // In ARP mode, kube-vip elects a leader even without the flag.
    settings.electsLeader = .defaulted(has("--leaderElection") || has("--arp") && !has("--bgp"))
    let method = words.value(of: "--lbForwardingMethod")?.value.inLowercase ?? ""
    settings.forwardsToOtherNodes = .defaulted(
      has("--enableLoadBalancer") && KubeVIPFact.forwardingMethods.contains(method))
    if has("--services"), !has("--lbClassOnly") {
      settings.servicesSetting = words.first { $0.value.hasPrefix("--services") }?.span
    }
    settings.usesBGP = .defaulted(has("--bgp"))
    settings.usesRoutingTable = .defaulted(has("--table"))
    // The printed manifest does not mount the CA, so its path alone proves nothing.
    let hasCA: Bool? = words.value(of: "--controlPlaneHealthCheckCAPath") == nil ? false : nil
    let port = words.value(of: "--port").flatMap { Int($0.value) }
    settings.routeCheck = words.value(of: "--controlPlaneHealthCheckAddress").map {
      KubeVIPRouteCheck.check(of: $0, apiPort: port, hasCA: hasCA)
    }
    // Without --inCluster, the manifest mounts admin.conf and maps `kubernetes` to 127.0.0.1.
    settings.leaseServer = Located(has("--inCluster") ? .service : .ownNode, place)
    if words[index + 1].value == "pod", !has("--inCluster") {
      settings.kubeconfig =
        words.value(of: "--k8sConfigPath") ?? Located("/etc/kubernetes/admin.conf", place)
    }
    // The command also reads the environment, and its release is unknown.
    if !maySelectMode(command.words[index...], in: input) {
      settings.fault = .init(.noModeFlag, at: place, isCertain: false)
    }
    fact.kubeVIP = settings
    if words[index + 1].value == "daemonset" {
      fact.placement =
        has("--taint") ? .controlPlane(at: place) : NodeSelection(terms: [[]], span: place)
    }
    return fact
  }

  /// Returns whether the script has a mode's flag or variable anywhere, or an argument may expand to one.
  private static func maySelectMode(_ words: ArraySlice<Word>, in input: FormatInput) -> Bool {
    let script = input.file.text(input.file.span)
    let isMentioned = KubeVIPStartup.modes.contains {
      script.hasSubstring($0.flag) || script.hasSubstring($0.variable)
    }
    let hasUnknownFlag = zip(words, words.dropFirst()).contains { previous, word in
      let isValue = ["--interface", "--address", "--vip"].contains(previous.text.string)
      return !isValue && !word.text.string.hasPrefix("--")
        && (!word.isKnown || Placeholder.isUnknown(word.text.string))
    }
    return isMentioned || hasUnknownFlag
  }
}

extension NodeSelection {
  /// Reads the `nodeSelector` and the required node affinity of a pod's spec, which both apply.
  init(podSpec spec: DataNode) {
    let selector = spec.entry("nodeSelector")
    let labels = selector?.value.entries.map {
      Requirement(
        key: $0.key.text, operation: Placeholder.isUnknown($0.value.text) ? "" : "In",
        values: [$0.value.text])
    }
    let affinity = spec["affinity"]?["nodeAffinity"]?[
      "requiredDuringSchedulingIgnoredDuringExecution"]
    let alternatives = affinity?.entry("nodeSelectorTerms")
    let terms = alternatives?.value.children.map { term in
      (term["matchExpressions"]?.children ?? []).map {
        Requirement(
          key: $0["key"]?.text ?? "", operation: $0["operator"]?.text ?? "",
          values: ($0["values"]?.children ?? []).map(\.text))
      } + (term["matchFields"] == nil ? [] : [Requirement(key: "", operation: "")])
    }
    self.init(
      terms: (terms ?? [[]]).map { $0 + (labels ?? []) },
      span: (selector ?? alternatives ?? spec.entry("containers"))?.key.span ?? spec.span)
  }
}
