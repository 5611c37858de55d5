package import ClusterModel
package import FormatSupport
package import Syntax

/// Kubelet settings matter because a kubelet that fails to start runs no control-plane static pods.
extension ClusterFragment {
  private static let kubeletFiles = [
    "/var/lib/kubelet/kubeadm-flags.env", "/etc/systemd/system/kubelet.service",
    "/etc/systemd/system/kubelet.service.d/10-kubeadm.conf", "/etc/default/kubelet",
    "/etc/sysconfig/kubelet",
  ]

  /// Marks the kubelet flags in the files next to a node's static pod manifests.
  package mutating func markKubelet(besides input: FormatInput) {
    guard format == .staticPod, flagSets.contains(where: { $0.component == .apiServer }) else {
      return
    }
    for file in Self.kubeletFiles.compactMap(input.environmentFile) {
      let facts = FactReader(FormatInput(parsing: file), isRunnable: true)
      let text = MappedText(file)
      for line in text.bytes.split(separator: 0x0A) where line.first != UInt8(ascii: "#") {
        for word in line.split(whereSeparator: { $0.isWhitespace || "\"'=".utf8.contains($0) })
        where word.starts(with: "--".utf8) {
          let place = word.startIndex..<word.endIndex
          let name = FlagName.normalize(text.string(place))
          facts.mark(Located(name, text.span(of: place)), .kubeletFlag(value: nil))
        }
      }
      stated.marks += facts.takeMarks()
    }
  }
}

extension FactReader {
  /// Marks kubelet flags given as a mapping, a list of names and values, or `name=value` strings.
  package func markKubelet(flags node: DataNode?) {
    guard let node else { return }
    for (name, value) in node.entries where name.kind == .scalar {
      markKubelet(flag: name.text, value.text, at: name.valueSpan)
    }
    for item in node.children {
      if let name = item["name"] {
        markKubelet(flag: name.text, item["value"]?.text, at: name.valueSpan)
      } else if item.kind == .scalar {
        let name = item.text.prefix { $0 != "=" }
        if let blank = name.firstIndex(of: " "), !ValueConstraint.containsPlaceholder(item.text) {
          report(
            "the kubelet rejects a flag and value separated by a space; write "
              + "`\(name[..<blank])=\(name[blank...].dropFirst())`",
            item.valueSpan)
          continue
        }
        markKubelet(
          flag: String(name), String(item.text.dropFirst(name.count + 1)), at: item.valueSpan)
      }
    }
  }

  /// The fields of a KubeletConfiguration (k8s.io/kubelet config/v1beta1, 1.37).
  private static let fields = FieldTypes(
    """
    bool: enableServer rotateCertificates serverTLSBootstrap enableDebuggingHandlers
    bool: enableContentionProfiling cgroupsPerQOS singleProcessOOMKill runOnce cpuCFSQuota
    bool: serializeImagePulls mergeDefaultEvictionSettings enableControllerAttachDetach
    bool: protectKernelDefaults makeIPTablesUtilChains failSwapOn kernelMemcgNotification
    bool: enableSystemLogHandler enableSystemLogQuery enableProfilingHandler enableDebugFlagsHandler
    bool: seccompDefault registerNode localStorageCapacityIsolation failCgroupV1
    int: port readOnlyPort registryPullQPS registryBurst eventRecordQPS eventBurst healthzPort
    int: oomScoreAdj nodeLeaseDurationSeconds imageGCHighThresholdPercent imageGCLowThresholdPercent
    int: maxPods podPidsLimit nodeStatusMaxImages maxOpenFiles kubeAPIQPS kubeAPIBurst
    int: maxParallelImagePulls evictionMaxPodGracePeriod podsPerCore iptablesMasqueradeBit
    int: iptablesDropBit containerLogMaxFiles containerLogMaxWorkers
    duration: syncFrequency fileCheckFrequency httpCheckFrequency streamingConnectionIdleTimeout
    duration: nodeStatusUpdateFrequency nodeStatusReportFrequency imageMinimumGCAge imageMaximumGCAge
    duration: volumeStatsAggPeriod cpuManagerReconcilePeriod runtimeRequestTimeout cpuCFSQuotaPeriod
    duration: evictionPressureTransitionPeriod containerLogMonitorInterval shutdownGracePeriod
    duration: shutdownGracePeriodCriticalPods
    list: tlsCipherSuites clusterDNS enforceNodeAllocatable allowedUnsafeSysctls
    list: shutdownGracePeriodByPodPriority reservedMemory registerWithTaints
    list: preloadedImagesVerificationAllowlist tlsCurvePreferences
    map: authentication authorization cpuManagerPolicyOptions topologyManagerPolicyOptions
    map: staticPodURLHeader qosReserved featureGates memorySwap evictionHard evictionSoft
    map: evictionSoftGracePeriod evictionMinimumReclaim systemReserved kubeReserved logging
    any: apiVersion kind metadata defaultPodSysctls crashLoopBackOff tracing memoryThrottlingFactor
    any: userNamespaces
    text: staticPodPath podLogsDir staticPodURL address tlsCertFile
    text: tlsPrivateKeyFile tlsMinVersion imagePullCredentialsVerificationPolicy healthzBindAddress
    text: clusterDomain volumePluginDir providerID kubeletCgroups systemCgroups cgroupRoot
    text: cgroupDriver cpuManagerPolicy memoryManagerPolicy topologyManagerPolicy
    text: topologyManagerScope hairpinMode podCIDR resolvConf contentType containerLogMaxSize
    text: configMapAndSecretChangeDetectionStrategy reservedSystemCPUs showHiddenMetricsForVersion
    text: systemReservedCgroup kubeReservedCgroup memoryReservationPolicy
    text: containerRuntimeEndpoint imageServiceEndpoint
    """)

  /// Marks the KubeletConfiguration fields that are ignored or that prevent the kubelet from
  /// starting.
  package func markKubelet(configuration node: DataNode) {
    let names = Self.fields.names
    for (key, value) in node.entries where key.kind == .scalar {
      if names.contains(key.text) {
        if let form = Self.fields.fault(in: value, of: key.text) {
          let place = value.kind == .scalar ? value : key
          mark(Located(place.text, place.valueSpan), .refusedValue(.form(form)))
        }
        continue
      }
      // Mark only likely typos, because a later release may add fields.
      guard let field = names.first(where: { Spelling.isWithin(2, $0, key.text) }) else {
        continue
      }
      mark(Located(key.text, key.valueSpan), .ignoredKey(meant: [field]))
    }
    let texts = ["evictionHard", "evictionSoft", "systemReserved", "kubeReserved"]
    for (_, value) in texts.compactMap({ node[$0] }).flatMap(\.entries)
    where value.int() != nil && !value.isString {
      mark(Located(value.text, value.valueSpan), .refusedValue(.form(.text)))
    }
    let periods = ["shutdownGracePeriod", "shutdownGracePeriodCriticalPods"].map { node[$0] }
    let times = periods.map { $0.flatMap { GoDuration.parse($0.text) } }
    if let part = periods[1], let whole = times[0], let time = times[1], time > whole {
      mark(Located(part.text, part.valueSpan), .refusedValue(.form(.shorterPeriod)))
    }
    markKubelet(gates: node["featureGates"])
  }

  /// Marks the feature gates of a KubeletConfiguration.
  package func markKubelet(gates node: DataNode?) {
    for (name, value) in node.entries where name.kind == .scalar {
      mark(Located("\(name.text)=\(value.text)", name.valueSpan), .kubeletGate)
    }
  }

  private func markKubelet(flag name: String, _ value: String?, at place: Span) {
    let name = FlagName.normalize(name)
    let value = value.flatMap { Placeholder.isUnknown($0) ? nil : $0 }
    mark(Located(name, place), .kubeletFlag(value: value))
    guard name == "feature-gates", let value else { return }
    for gate in value.split(separator: ",") { mark(Located(String(gate), place), .kubeletGate) }
  }
}
