extension GateTable {
  /// The feature gates of Kubernetes 1.17 to 1.37, grouped by lifetime. Gates removed before 1.23
  /// are included only if `--help` listed them.
  static let lifetimes = """
    -: APIResponseCompression APIServerIdentity AllAlpha AllBeta CPUManagerPolicyAlphaOptions
    -: CPUManagerPolicyBetaOptions CPUManagerPolicyOptions CSIVolumeHealth CustomCPUCFSQuotaPeriod
    -: ExecProbeTimeout GracefulNodeShutdown GracefulNodeShutdownBasedOnPodPriority HPAScaleToZero
    -: KubeletInUserNamespace LocalStorageCapacityIsolationFSQuotaMonitoring LogarithmicScaleDown
    -: MemoryQoS NodeSwap OpenAPIEnums PodAndContainerStatsFromCRI PodDeletionCost ProcMountType
    -: QOSReserved RecoverVolumeExpansionFailure RotateKubeletServerCertificate StorageVersionAPI
    -: StorageVersionHash WinDSR WinOverlay
    1.24-: ContextualLogging MaxUnavailableStatefulSet
    1.25-: ContainerCheckpoint KubeletTracing LoggingAlphaOptions LoggingBetaOptions
    1.25-: MatchLabelKeysInPodTopologySpread NodeInclusionPolicyInPodTopologySpread
    1.25-: SELinuxMountReadWriteOncePod
    1.26-: CrossNamespaceVolumeDataSource DynamicResourceAllocation EventedPLEG
    1.26-: PodSchedulingReadiness TopologyManagerPolicyAlphaOptions TopologyManagerPolicyBetaOptions
    1.26-: TopologyManagerPolicyOptions WindowsHostNetwork
    1.27-: CloudControllerManagerWebhook ClusterTrustBundle InPlacePodVerticalScaling
    1.27-: KubeletPodResourcesDynamicResources KubeletPodResourcesGet MultiCIDRServiceAllocator
    1.27-: NodeLogQuery WatchList
    1.28-: CRDValidationRatcheting JobBackoffLimitPerIndex JobPodReplacementPolicy KMSv1
    1.28-: KubeletCgroupDriverFromCRI PodReadyToStartContainersCondition SchedulerQueueingHints
    1.28-: SeparateCacheWatchRPC StructuredAuthenticationConfiguration
    1.28-: UnknownVersionInteroperabilityProxy UserNamespacesSupport
    1.29-: ClusterTrustBundleProjection DisableNodeKubeProxyVersion ImageMaximumGCAge
    1.29-: KubeletSeparateDiskGC MatchLabelKeysInPodAffinity NFTablesProxyMode
    1.29-: PodLifecycleSleepAction RuntimeClassInImageCriApi SeparateTaintEvictionController
    1.29-: ServiceAccountTokenJTI ServiceAccountTokenNodeBinding
    1.29-: ServiceAccountTokenNodeBindingValidation ServiceAccountTokenPodNodeInfo
    1.29-: TranslateStreamCloseWebsocketRequests VolumeAttributesClass
    1.30-: APIServingWithRoutine CustomResourceFieldSelectors InformerResourceVersion JobManagedBy
    1.30-: JobSuccessPolicy MutatingAdmissionPolicy PortForwardWebsockets RecursiveReadOnlyMounts
    1.30-: RelaxedEnvironmentVariableValidation SELinuxMount StorageNamespaceIndex
    1.30-: StorageVersionMigrator WatchListClient
    1.31-: AllowDNSOnlyNodeCSR AllowInsecureKubeletCertificateSigningRequests
    1.31-: AnonymousAuthConfigurableEndpoints AuthorizeNodeWithSelectors AuthorizeWithSelectors
    1.31-: ConcurrentWatchObjectDecode CoordinatedLeaderElection DisableAllocatorDualWrite
    1.31-: ImageVolume ReloadKubeletServerCertificateFile ResourceHealthStatus
    1.31-: SupplementalGroupsPolicy WatchCacheInitializationPostStartHook
    1.32-: AllowOverwriteTerminationGracePeriodSeconds AllowUnsafeMalformedObjectDeletion
    1.32-: CBORServingAndStorage ClientsAllowCBOR ClientsPreferCBOR ComponentFlagz ComponentStatusz
    1.32-: DRAAdminAccess DRAResourceClaimDeviceStatus ExternalServiceAccountTokenSigner
    1.32-: InPlacePodVerticalScalingExclusiveCPUs KubeletCrashLoopBackOffMax KubeletFineGrainedAuthz
    1.32-: KubeletRegistrationGetOnExistsOnly PodLevelResources PodLifecycleSleepActionAllowZero
    1.32-: PodLogsQuerySplitStreams RemoteRequestHeaderUID SELinuxChangePolicy
    1.32-: SchedulerAsyncPreemption ServiceAccountNodeAudienceRestriction SystemdWatchdog
    1.32-: WindowsCPUAndMemoryAffinity WindowsGracefulNodeShutdown
    1.33-: AggregatedDiscoveryRemoveBetaType AllowParsingUserUIDFromCertAuth ContainerStopSignals
    1.33-: DRADeviceTaints DRAPartitionableDevices DRAPrioritizedList DeclarativeValidation
    1.33-: DeclarativeValidationTakeover DeploymentReplicaSetTerminatingReplicas
    1.33-: DisableCPUQuotaWithExclusiveCPUs GitRepoVolumeDriver HPAConfigurableTolerance
    1.33-: InOrderInformers KubeletEnsureSecretPulledImages KubeletPSI
    1.33-: KubeletServiceAccountTokenForCredentialProviders ListFromCacheSnapshot
    1.33-: MutableCSINodeAllocatableCount PodObservedGenerationTracking PodTopologyLabelsAdmission
    1.33-: PreferSameTrafficDistribution ReduceDefaultCrashLoopBackOffDecay SchedulerPopFromBackoffQ
    1.33-: StorageCapacityScoring StrictIPCIDRValidation
    1.34-: ClearingNominatedNodeNameAfterBinding ContainerRestartRules DRAConsumableCapacity
    1.34-: DRADeviceBindingConditions DRAExtendedResource DRASchedulerFilterTimeout
    1.34-: DetectCacheInconsistency EnvFiles HostnameOverride
    1.34-: InPlacePodVerticalScalingExclusiveMemory KubeletPodResourcesListUseActivePods
    1.34-: MatchLabelKeysInPodTopologySpreadSelectorMerge NominatedNodeNameForExpectation
    1.34-: PodCertificateRequest RelaxedServiceNameValidation SchedulerAsyncAPICalls
    1.34-: SizeBasedListCostEstimate StatefulSetSemanticRevisionComparison
    1.34-: StructuredAuthenticationConfigurationEgressSelector
    1.34-: TokenRequestServiceAccountUIDValidation
    1.35-: AuthorizePodWebsocketUpgradeCreatePermission CRDObservedGenerationTracking
    1.35-: CSIServiceAccountTokenSecrets ChangeContainerStatusOnKubeletRestart
    1.35-: CloudControllerManagerWatchBasedRoutesReconciliation ConstrainedImpersonation
    1.35-: DRADeviceTaintRules GenericWorkload InOrderInformersBatchProcess
    1.35-: InPlacePodLevelResourcesVerticalScaling MutablePVNodeAffinity
    1.35-: MutablePodResourcesForSuspendedJobs MutableSchedulingDirectivesForSuspendedJobs
    1.35-: NodeDeclaredFeatures OpportunisticBatching RestartAllContainersOnContainerExits
    1.35-: StructuredAuthenticationConfigurationJWKSMetrics TaintTolerationComparisonOperators
    1.35-: UserNamespacesHostNetworkSupport VolumeLimitScaling
    1.36-: AllowServiceExternalIPs AtomicFIFO CRIListStreaming ClientsAllowCARotation
    1.36-: ClientsAllowTLSCacheGC ControllerManagerReleaseLeaderElectionLockOnExit
    1.36-: DRAListTypeAttributes DRANodeAllocatableResources
    1.36-: DRAResourceClaimGranularStatusAuthorization DRAResourcePoolStatus
    1.36-: DRAWorkloadResourceClaims DeclarativeValidationBeta ExtendWebSocketsToKubelet
    1.36-: ImageVolumeWithDigest InPlacePodVerticalScalingInitContainers
    1.36-: ManifestBasedAdmissionControlConfig NativeHistograms PLEGOnDemandRelist
    1.36-: PersistentVolumeClaimUnusedSinceTime PodLevelResourceManagers PodsAPI
    1.36-: ReloadKubeletClientCAFile ResourceHealthStatusMessage ServiceCIDRStatusFieldWiping
    1.36-: ShardedListAndWatch StaleControllerConsistencyDaemonSet StaleControllerConsistencyJob
    1.36-: StaleControllerConsistencyReplicaSet StaleControllerConsistencyStatefulSet
    1.36-: TopologyAwareWorkloadScheduling UnlockWhileProcessingFIFO WorkloadWithJob
    1.37-: APIServerWebhookAuthenticationToken AtomicWriteVolumeUserFields CompositePodGroup
    1.37-: ConsistentListFromCacheSkipTimeoutFallback DRADerivedAttributes
    1.37-: DRADeviceCompatibilityGroups DRAFractionalCapacityRange DRAOptionalNodeOperations
    1.37-: DRAPartitionableDevicesType DefaultPodSysctls EmptyDirVolumeMode EtcdRangeStream
    1.37-: EvictionRequestAPI ExcludeAdmissionWebhookVirtualResources GRPCContainerProbeTLS
    1.37-: H2CContainerProbe HPAGeneration HPAOptimizedSelectorStore HugepageAwareEviction
    1.37-: InPlacePodVerticalScalingMemoryBackedVolumes InPlacePodVerticalScalingSchedulerPreemption
    1.37-: InterPodAffinityHostnameFastPath KubeProxyNFTablesLocalhostNodePorts
    1.37-: KubeletAllocatedPodsEndpoint NFTablesNetlink NodeControllerLeaseCircuitBreaker
    1.37-: NodeLifecycleConditions PodGroupPreemptionPolicy PodLevelResourcesFixDefaulting
    1.37-: PodLevelResourcesFixKubeletQOSClass SchedulerPreQueueingHints
    1.37-: StaleControllerConsistencyHPA StatefulSetRecreateStrategy VolumeBindMountOptions
    1.37-: WatchListCompression WebhookRoundTripLoadBalancing
    -1.23: AllowInsecureBackendProxy
    -1.23: BoundServiceAccountTokenVolume
    -1.23: CronJobControllerV2
    -1.23: ServiceAccountIssuerDiscovery
    -1.23: StartupProbe SupportNodePidsLimit SupportPodPidsLimit Sysctls
    -1.24: csiMigrationRBD HugePageStorageMediumSize ImmutableEphemeralVolumes
    -1.24: NamespaceDefaultLabelName RuntimeClass SetHostnameAsFQDN StreamingProxyRedirects
    -1.24: ValidateProxyRedirects WarningHeaders
    -1.25: ConfigurableFSGroupPolicy CSIServiceAccountToken CSIVolumeFSGroupPolicy EndpointSlice
    -1.25: EndpointSliceNodeName EndpointSliceProxying GenericEphemeralVolume
    -1.25: IngressClassNamespacedParams PodDisruptionBudget SelectorIndex
    -1.25: StorageObjectInUseProtection TTLAfterFinished VolumeSubpath WindowsEndpointSliceProxying
    -1.26: CSIMigrationOpenStack CSRDuration DefaultPodTopologySpread DynamicKubeletConfig
    -1.26: IndexedJob NonPreemptingPriority PodAffinityNamespaceSelector PodOverhead
    -1.26: PreferNominatedNode ServiceLBNodePortControl ServiceLoadBalancerClass SuspendJob
    -1.27: CSIInlineVolume CSIMigration CSIMigrationAWS CSIMigrationAzureDisk
    -1.27: ControllerManagerLeaderMigration DaemonSetUpdateSurge EphemeralContainers
    -1.27: ExpandCSIVolumes ExpandInUsePersistentVolumes ExpandPersistentVolumes IdentifyPodOS
    -1.27: LocalStorageCapacityIsolation NetworkPolicyEndPort StatefulSetMinReadySeconds
    -1.28: AdvancedAuditing CSIMigrationGCE CSIStorageCapacity DelegateFSGroupToCSIDriver
    -1.28: DevicePlugins DisableAcceleratorUsageMetrics DryRun EndpointSliceTerminatingCondition
    -1.28: KubeletCredentialProviders MixedProtocolLBService PodSecurity
    -1.28: ServiceInternalTrafficPolicy WindowsHostProcessContainers
    1.24-1.28: NetworkPolicyStatus ServiceIPStaticSubrange
    1.25-1.28: PodHasNetworkCondition UserNamespacesStatelessPodsSupport
    -1.29: CSIMigrationvSphere DownwardAPIHugePages GRPCContainerProbe
    -1.29: JobMutableNodeSchedulingDirectives JobTrackingWithFinalizers OpenAPIV3
    -1.29: ProbeTerminationGracePeriod SeccompDefault TopologyManager
    1.24-1.29: CronJobTimeZone LegacyServiceAccountTokenNoAutoGeneration
    1.25-1.29: MultiCIDRRangeAllocator RetroactiveDefaultStorageClass
    -1.30: CSIMigrationAzureFile ExpandedDNSConfig ExperimentalHostUserNamespaceDefaulting
    -1.30: KubeletPodResources KubeletPodResourcesGetAllocatable ProxyTerminatingEndpoints
    -1.30: RemoveSelfLink
    1.25-1.30: IPTablesOwnershipCleanup
    1.26-1.30: APISelfSubjectReview LegacyServiceAccountTokenTracking MinimizeIPTablesRestore
    1.27-1.30: SecurityContextDeny
    -1.31: APIPriorityAndFairness CustomResourceValidationExpressions InTreePluginAWSUnregister
    -1.31: InTreePluginAzureDiskUnregister InTreePluginAzureFileUnregister InTreePluginGCEUnregister
    -1.31: InTreePluginOpenStackUnregister InTreePluginRBDUnregister InTreePluginvSphereUnregister
    -1.31: JobReadyPods ReadWriteOncePod
    1.25-1.31: CSINodeExpandSecret
    1.26-1.31: ConsistentHTTPGetHandlers
    1.27-1.31: ServiceNodePortStaticSubrange
    1.28-1.31: DefaultHostNetworkHostPortsInPodTemplates SkipReadOnlyValidationGCE
    -1.32: HPAContainerMetrics ServerSideApply ServerSideFieldValidation
    1.24-1.32: MinDomainsInPodTopologySpread NodeOutOfServiceVolumeDetach
    1.25-1.32: KMSv2
    1.26-1.32: ValidatingAdmissionPolicy
    1.27-1.32: CloudDualStackNodeIPs NewVolumeManagerReconstruction StableLoadBalancerNodeSet
    1.28-1.32: KMSv2KDF LegacyServiceAccountTokenCleanUp PodHostIPs
    1.29-1.32: ZeroLimitedNominalConcurrencyShares
    -1.33: APIListChunking AppArmor CPUManager DisableCloudProviders
    -1.33: DisableKubeletCloudCredentialProviders EfficientWatchResumption RemainingItemCount
    -1.33: VolumeCapacityPriority WatchBookmark
    1.25-1.33: JobPodFailurePolicy
    1.26-1.33: AggregatedDiscoveryEndpoint PDBUnhealthyPodEvictionPolicy
    1.27-1.33: AdmissionWebhookMatchConditions
    1.28-1.33: KubeProxyDrainingTerminatingNodes PersistentVolumeLastPhaseTransitionTime
    1.30-1.33: AppArmorFields
    1.25-1.34: PodDisruptionConditions
    1.26-1.34: StatefulSetStartOrdinal
    1.27-1.34: ElasticIndexedJob
    1.28-1.34: DevicePluginCDIDevices
    1.33-1.34: LegacySidecarContainers
    -1.35: SizeMemoryBackedVolumes StatefulSetAutoDeletePVC
    1.26-1.35: ComponentSLIs
    1.28-1.35: CronJobsScheduledAnnotation PodIndexLabel
    1.29-1.35: AllowServiceLBStatusOnNonLB LoadBalancerIPMode UserNamespacesPodSecurityStandards
    1.30-1.35: StrictCostEnforcementForVAP StrictCostEnforcementForWebhooks
    1.34-1.35: ProbeHostPodSecurityStandards
    -1.36: CSIMigrationPortworx HonorPVReclaimPolicy InTreePluginPortworxUnregister MemoryManager
    -1.36: TopologyAwareHints
    1.27-1.36: WatchFromStorageWithoutResourceVersion
    1.29-1.36: StructuredAuthorizationConfiguration
    1.30-1.36: ServiceTrafficDistribution
    1.32-1.36: InPlacePodVerticalScalingAllocatedStatus
    -1.37: APIServerTracing AnyVolumeDataSource
    1.28-1.37: ConsistentListFromCache SidecarContainers
    1.29-1.37: StreamingCollectionEncodingToJSON StreamingCollectionEncodingToProtobuf
    1.30-1.37: OrderedNamespaceDeletion RetryGenerateName
    1.31-1.37: ResilientWatchCacheInitialization
    1.32-1.37: BtreeWatchCache RelaxedDNSSearchValidation
    1.34-1.37: PreventStaticPodAPIReferences
    1.35-1.37: GangScheduling
    1.36-1.37: WorkloadAwarePreemption
    1.24-1.31: CSIMigrationRBD
    1.31-1.32: DRAControlPlaneController
    1.25-: UnauthenticatedHTTP2DOSMitigation
    -1.20: DefaultIngressClass DynamicAuditing ResourceLimitsPriorityFunction TaintBasedEvictions
    -1.21: BlockVolume CSIBlockVolume CSIDriverRegistry CSIMigrationAWSComplete
    -1.21: CSIMigrationAzureDiskComplete CSIMigrationAzureFileComplete CSIMigrationGCEComplete
    -1.21: CSIMigrationOpenStackComplete EvenPodsSpread HyperVContainer
    -1.21: RotateKubeletClientCertificate TokenRequest TokenRequestProjection VolumePVCDataSource
    -1.21: WindowsGMSA WindowsRunAsUserName
    -1.22: BalanceAttachedNodeVolumes CRIContainerLogRotation CSIMigrationvSphereComplete
    -1.22: LegacyNodeRoleBehavior NodeDisruptionExclusion RootCAConfigMap RunAsGroup SCTPSupport
    -1.22: ServiceAppProtocol ServiceNodeExclusion ServiceTopology VolumeSnapshotDataSource
    -1.27: IPv6DualStack
    """

  /// The gates that are locked to one value, and the releases in which they are locked.
  static let locked = """
    true 1.24-: CSIMigrationOpenStack CSIStorageCapacity CSRDuration
    true 1.24-: ControllerManagerLeaderMigration DefaultPodTopologySpread EfficientWatchResumption
    true 1.24-: IndexedJob NonPreemptingPriority PodAffinityNamespaceSelector PodOverhead
    true 1.24-: PreferNominatedNode RemoveSelfLink ServiceLBNodePortControl
    true 1.24-: ServiceLoadBalancerClass SuspendJob
    true 1.25-: CSIInlineVolume CSIMigration CSIMigrationAWS CSIMigrationAzureDisk CSIMigrationGCE
    true 1.25-: DaemonSetUpdateSurge DisableAcceleratorUsageMetrics EphemeralContainers
    true 1.25-: IdentifyPodOS LocalStorageCapacityIsolation NetworkPolicyEndPort PodSecurity
    true 1.25-: StatefulSetMinReadySeconds
    true 1.26-: CPUManager DelegateFSGroupToCSIDriver DevicePlugins DryRun
    true 1.26-: EndpointSliceTerminatingCondition JobTrackingWithFinalizers
    true 1.26-: KubeletCredentialProviders MixedProtocolLBService ServerSideApply
    true 1.26-: ServiceIPStaticSubrange ServiceInternalTrafficPolicy WindowsHostProcessContainers
    true 1.27-: AdvancedAuditing CSIMigrationAzureFile CSIMigrationvSphere CronJobTimeZone
    true 1.27-: DownwardAPIHugePages GRPCContainerProbe JobMutableNodeSchedulingDirectives
    true 1.27-: LegacyServiceAccountTokenNoAutoGeneration OpenAPIV3 SeccompDefault
    true 1.27-: ServerSideFieldValidation TopologyManager
    false 1.28-: ExperimentalHostUserNamespaceDefaulting
    true 1.28-: APISelfSubjectReview ExpandedDNSConfig IPTablesOwnershipCleanup
    true 1.28-: KubeletPodResources KubeletPodResourcesGetAllocatable
    true 1.28-: LegacyServiceAccountTokenTracking MinimizeIPTablesRestore
    true 1.28-: NodeOutOfServiceVolumeDetach ProbeTerminationGracePeriod ProxyTerminatingEndpoints
    true 1.29-: APIListChunking APIPriorityAndFairness CSINodeExpandSecret
    true 1.29-: CustomResourceValidationExpressions JobReadyPods KMSv2 KMSv2KDF ReadWriteOncePod
    true 1.29-: RemainingItemCount ServiceNodePortStaticSubrange
    true 1.30-: AdmissionWebhookMatchConditions AggregatedDiscoveryEndpoint CloudDualStackNodeIPs
    true 1.30-: ConsistentHTTPGetHandlers HPAContainerMetrics LegacyServiceAccountTokenCleanUp
    true 1.30-: MinDomainsInPodTopologySpread NewVolumeManagerReconstruction PodHostIPs
    true 1.30-: PodSchedulingReadiness StableLoadBalancerNodeSet ValidatingAdmissionPolicy
    true 1.30-: ZeroLimitedNominalConcurrencyShares
    true 1.31-: AppArmor AppArmorFields DevicePluginCDIDevices DisableCloudProviders
    true 1.31-: DisableKubeletCloudCredentialProviders ElasticIndexedJob JobPodFailurePolicy
    true 1.31-: KubeProxyDrainingTerminatingNodes LogarithmicScaleDown
    true 1.31-: PDBUnhealthyPodEvictionPolicy PersistentVolumeLastPhaseTransitionTime
    true 1.31-: PodDisruptionConditions StatefulSetStartOrdinal
    false 1.32-: AllowServiceLBStatusOnNonLB
    true 1.32-: ComponentSLIs CronJobsScheduledAnnotation CustomResourceFieldSelectors
    true 1.32-: LoadBalancerIPMode MemoryManager PodIndexLabel RetryGenerateName
    true 1.32-: ServiceAccountTokenJTI ServiceAccountTokenNodeBindingValidation
    true 1.32-: ServiceAccountTokenPodNodeInfo SizeMemoryBackedVolumes StatefulSetAutoDeletePVC
    true 1.32-: StrictCostEnforcementForVAP StrictCostEnforcementForWebhooks
    true 1.32-: StructuredAuthorizationConfiguration
    false 1.33-: WatchFromStorageWithoutResourceVersion
    true 1.33-: AnyVolumeDataSource BtreeWatchCache CPUManagerPolicyOptions
    true 1.33-: CRDValidationRatcheting CSIMigrationPortworx HonorPVReclaimPolicy
    true 1.33-: JobBackoffLimitPerIndex JobSuccessPolicy MatchLabelKeysInPodAffinity
    true 1.33-: NFTablesProxyMode NodeInclusionPolicyInPodTopologySpread RecursiveReadOnlyMounts
    true 1.33-: ServiceAccountTokenNodeBinding ServiceTrafficDistribution SidecarContainers
    true 1.33-: TopologyAwareHints
    true 1.34-: APIServerTracing AnonymousAuthConfigurableEndpoints AuthorizeNodeWithSelectors
    true 1.34-: AuthorizeWithSelectors ConsistentListFromCache JobPodReplacementPolicy
    true 1.34-: KubeletCgroupDriverFromCRI KubeletTracing MultiCIDRServiceAllocator NodeSwap
    true 1.34-: OrderedNamespaceDeletion PodLifecycleSleepAction PodLifecycleSleepActionAllowZero
    true 1.34-: ProbeHostPodSecurityStandards RecoverVolumeExpansionFailure
    true 1.34-: RelaxedDNSSearchValidation RelaxedEnvironmentVariableValidation
    true 1.34-: ResilientWatchCacheInitialization SchedulerQueueingHints
    true 1.34-: SeparateTaintEvictionController StreamingCollectionEncodingToJSON
    true 1.34-: StreamingCollectionEncodingToProtobuf StructuredAuthenticationConfiguration WinDSR
    true 1.34-: WinOverlay
    false 1.35-: AllowOverwriteTerminationGracePeriodSeconds
    true 1.35-: AggregatedDiscoveryRemoveBetaType DisableAllocatorDualWrite
    true 1.35-: DynamicResourceAllocation ExecProbeTimeout ImageMaximumGCAge
    true 1.35-: InPlacePodVerticalScaling JobManagedBy PodObservedGenerationTracking
    true 1.35-: PreferSameTrafficDistribution SupplementalGroupsPolicy SystemdWatchdog
    false 1.36-: GitRepoVolumeDriver SeparateCacheWatchRPC
    true 1.36-: CSIServiceAccountTokenSecrets DRAAdminAccess DeclarativeValidation
    true 1.36-: DisableNodeKubeProxyVersion ExternalServiceAccountTokenSigner ImageVolume
    true 1.36-: InOrderInformers KubeletFineGrainedAuthz KubeletPSI
    true 1.36-: KubeletPodResourcesDynamicResources KubeletPodResourcesGet
    true 1.36-: MutableCSINodeAllocatableCount NodeLogQuery ProcMountType SELinuxChangePolicy
    true 1.36-: SELinuxMountReadWriteOncePod TopologyManagerPolicyOptions UserNamespacesSupport
    true 1.36-: VolumeAttributesClass
    false 1.37-: DeclarativeValidationTakeover
    true 1.37-: DRAPrioritizedList HostnameOverride WatchCacheInitializationPostStartHook
    true 1.17-: WatchBookmark
    true 1.18-: BlockVolume CSIBlockVolume CSIDriverRegistry TaintBasedEvictions VolumePVCDataSource
    true 1.18-: WindowsGMSA WindowsRunAsUserName
    true 1.20-: EvenPodsSpread RotateKubeletClientCertificate RuntimeClass SCTPSupport SelectorIndex
    true 1.20-: ServiceAppProtocol StartupProbe SupportNodePidsLimit SupportPodPidsLimit
    true 1.20-: TokenRequest TokenRequestProjection VolumeSnapshotDataSource
    false 1.21-: LegacyNodeRoleBehavior
    true 1.21-: AllowInsecureBackendProxy CRIContainerLogRotation EndpointSlice
    true 1.21-: EndpointSliceNodeName ImmutableEphemeralVolumes NodeDisruptionExclusion
    true 1.21-: PodDisruptionBudget RootCAConfigMap RunAsGroup ServiceAccountIssuerDiscovery
    true 1.21-: ServiceNodeExclusion Sysctls
    true 1.22-: BoundServiceAccountTokenVolume CSIServiceAccountToken CronJobControllerV2
    true 1.22-: EndpointSliceProxying HugePageStorageMediumSize NamespaceDefaultLabelName
    true 1.22-: SetHostnameAsFQDN WarningHeaders WindowsEndpointSliceProxying
    true 1.23-: CSIVolumeFSGroupPolicy ConfigurableFSGroupPolicy GenericEphemeralVolume
    true 1.23-: IPv6DualStack IngressClassNamespacedParams StorageObjectInUseProtection
    true 1.23-: TTLAfterFinished VolumeSubpath
    """
}
