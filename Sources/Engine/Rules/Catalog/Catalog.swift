/// The registry of all rules.
package enum Catalog {
  /// All rules, sorted by name.
  package static let rules: [any Rule.Type] = [
    AdvertiseAddressIsVIP.self,
    APIServerAdvertiseAddressDuplicate.self,
    APIServerAdvertiseAddressLoopback.self,
    APIServerCountDeprecated.self,
    APIServerCountMismatch.self,
    APIServerDomainConcentration.self,
    APIServerFleetFlagsDiffer.self,
    APIServerPortClosed.self,
    APIServerSingle.self,
    ArgumentRefused.self,
    CertificateExpired.self,
    CertificateExpiring.self,
    CertificateLacksEndpoint.self,
    ClientOnOneAPIServer.self,
    ComponentDown.self,
    ConfigurationVersionRefused.self,
    ConflictingFacts.self,
    ControlPlaneEmpty.self,
    ControlPlaneEndpointIsANode.self,
    ControlPlaneEndpointIsOneLB.self,
    ControlPlaneEndpointMissing.self,
    ControlPlaneNodePressure.self,
    ControllersOnOneAPIServer.self,
    DependsOnItself.self,
    DescriptionKeyUnread.self,
    DuplicateHostIdentity.self,
    EmbeddedEtcdSetting.self,
    EncryptionKeysDiffer.self,
    EndpointNotInTLSSAN.self,
    EndpointReconcilerMixed.self,
    EndpointReconcilerTypeUnknown.self,
    EtcdAdvertiseClientURLsMissing.self,
    EtcdAutoScalingGroup.self,
    EtcdBootstrapStateWrong.self,
    EtcdClientCertIncomplete.self,
    EtcdCorruptAlarm.self,
    EtcdDomainLosesQuorum.self,
    EtcdDuplicateMemberName.self,
    EtcdDuplicatePeerURL.self,
    EtcdElectionHeartbeatRatio.self,
    EtcdElectionTimeoutRange.self,
    EtcdElectionVsLeaderLease.self,
    EtcdEnvironmentShadowed.self,
    EtcdEvenMemberCount.self,
    EtcdInitialClusterMismatch.self,
    EtcdLearnerCounted.self,
    EtcdLocalAndExternal.self,
    EtcdMultiClusterMembersInconsistent.self,
    EtcdPeerURLClientPort.self,
    EtcdPeerURLNotOwn.self,
    EtcdQuotaDiffers.self,
    EtcdQuotaNear.self,
    EtcdServersDiffer.self,
    EtcdServersIncomplete.self,
    EtcdServersLocalhostNoMember.self,
    EtcdServersMissing.self,
    EtcdServersPeerPort.self,
    EtcdServersSchemeMismatch.self,
    EtcdServersUnknownEndpoint.self,
    EtcdSingleMember.self,
    EtcdSnapshotsFailing.self,
    EtcdSnapshotsOff.self,
    EtcdStaleMember.self,
    EtcdStrictReconfigDisabled.self,
    EtcdTimingMismatch.self,
    EtcdTooManyMembers.self,
    EtcdTwoMembers.self,
    EtcdUnsafeFlags.self,
    ExpiredSuppression.self,
    FailureDomainAmbiguous.self,
    FailureDomainLookalike.self,
    FailureDomainUnset.self,
    FeatureGateRefused.self,
    FlagNotInVersion.self,
    FlagPartnerRefused.self,
    FlagUnknown.self,
    FlagValueInvalid.self,
    KCPMaxSurge.self,
    KeepalivedAddressesDiffer.self,
    KeepalivedAuthDiffers.self,
    KeepalivedPriorityEqual.self,
    KeepalivedRouterIDMismatch.self,
    KeepalivedScriptMissing.self,
    KeepalivedUnicastPeersIncomplete.self,
    KeepalivedWeightIneffective.self,
    KopsInstanceGroupMultiZone.self,
    KubeVIPAdminConfAtInit.self,
    KubeVIPBesideServiceLB.self,
    KubeVIPLeaseRatio.self,
    KubeVIPLeaseThroughVIP.self,
    KubeVIPNotServing.self,
    KubeVIPOnWrongNodes.self,
    KubeadmKeyIgnored.self,
    KubeadmValueRefused.self,
    LBBackendMissing.self,
    LBBackendStale.self,
    LBConnectionsNotClosed.self,
    LBDetectionTime.self,
    LBHealthCheckPlainHTTP.self,
    LBHealthCheckRefused.self,
    LBHealthCheckTCPOnly.self,
    LBHealthCheckWrongPath.self,
    LBIdleTimeoutShort.self,
    LBNoHealthCheck.self,
    LBOnControlPlanePortConflict.self,
    LBOutOfReach.self,
    LBRouteNeverMatches.self,
    LBSingleInstance.self,
    LBTLSTerminating.self,
    LeaderElectDisabled.self,
    LeaderElectDurationsDiffer.self,
    LeaderElectFractionalLease.self,
    LeaderElectIdentitySplit.self,
    LeaderElectLeaseNotGreaterThanRenew.self,
    LeaderElectLockType.self,
    LeaderElectNonpositive.self,
    LeaderElectOverlapPossible.self,
    LeaderElectRenewNotGreaterThanJitteredRetry.self,
    LeaderElectTooFewRenewAttempts.self,
    ManifestCopyRead.self,
    NoClusterChecked.self,
    NodeAddressInSharedConfig.self,
    NodeMonitorGraceShort.self,
    PlaceholderLeft.self,
    RequirementLevelUnknown.self, RequirementUnmet.self,
    RequirementUnproven.self,
    SchedulerConfigFlagConflict.self,
    ServersJoinNobody.self,
    ServiceAccountKeysDiffer.self,
    SettingUnrecognized.self,
    SinglePointOfFailure.self,
    TwoZoneControlPlane.self,
    UnitCommandEndsEarly.self,
    UnitDoubledBackslash.self,
    UnitSettingIgnored.self,
    UnusedSuppression.self,
    VersionSkew.self,
    VIPIgnoresAPIServer.self,
    WebhookBlocksControlPlane.self,
    WebhookOutlastsLease.self,
    WorkersOnOneAPIServer.self,
  ]

  /// The rule that reports a requirement that is not met.
  package static var unmetRequirement: RuleMetadata { RequirementUnmet.about }
  /// The rule for an argument that a component does not accept.
  package static var refusedArgument: RuleMetadata { ArgumentRefused.about }

  /// The rule for a value that has not been filled in.
  package static var placeholder: RuleMetadata { PlaceholderLeft.about }
  /// The rule for a key or a value of a description that was not understood.
  package static var unreadKey: RuleMetadata { DescriptionKeyUnread.about }
  /// The rule for a broken link between the endpoint and the API servers.
  package static var outOfReach: RuleMetadata { LBOutOfReach.about }
  /// The rule that reports a renew deadline which a stall of etcd outlasts.
  package static var stalledLease: RuleMetadata { EtcdElectionVsLeaderLease.about }
  /// The rule that reports a requirement that cannot be checked.
  package static var unprovenRequirement: RuleMetadata { RequirementUnproven.about }

  /// The rules that report a made-up value until the user replaces it. It also leaves requirements unproven.
  package static var rulesOfMadeUpValues: [String] { [placeholder.name, unprovenRequirement.name] }
  /// The rule for the requirements that are unproven for lack of a failure-domain type or failure rates.
  package static var uncheckableRequirement: RuleMetadata { RequirementLevelUnknown.about }

  /// The rules that compare a load balancer's backends with the API servers.
  package static var backendListRules: [RuleMetadata] {
    [LBBackendMissing.about, LBBackendStale.about]
  }

  /// The rules that report a VIP which stays on a machine after the crash of a process.
  package static let crashRules: [any Rule.Type] = [
    VIPIgnoresAPIServer.self, KeepalivedScriptMissing.self, KeepalivedWeightIneffective.self,
  ]

  /// The rules that decide which errors a cluster has at the default severities: those that can report
  /// one, and those that supersede them.
  package static let rulesBehindErrors: [any Rule.Type] = {
    let severe = rules.filter { rule in
      rule.about.grades.contains { [$0.lab, $0.standard, $0.prod].contains(.error) }
    }
    let names = Set(severe.map { $0.about.name })
    return rules.filter {
      names.contains($0.about.name) || !names.isDisjoint(with: $0.about.supersedes)
    }
  }()

  /// Returns the rule with this name, if any.
  package static func rule(named name: String) -> (any Rule.Type)? { byName[name] }

  private static let byName = Dictionary(
    rules.map { ($0.about.name, $0) }, uniquingKeysWith: { first, _ in first })
}
