extension ValueTable {
  /// The tables as text, one block each. The first line of a block cites its upstream source.
  static let text = """
    # pkg/kubeapiserver/authorizer/modes/modes.go.
    kube-apiserver: authorization-mode
    -: ABAC AlwaysAllow AlwaysDeny Node RBAC Webhook

    # pkg/kubeapiserver/options/plugins.go and apiserver pkg/server/plugins.go.
    kube-apiserver: admission-control disable-admission-plugins enable-admission-plugins
    -: AlwaysAdmit AlwaysDeny AlwaysPullImages CertificateApproval CertificateSigning
    -: CertificateSubjectRestriction ClusterTrustBundleAttest DefaultIngressClass
    -: DefaultStorageClass DefaultTolerationSeconds DenyServiceExternalIPs EventRateLimit
    -: ExtendedResourceToleration ImagePolicyWebhook LimitPodHardAntiAffinityTopology LimitRanger
    -: MutatingAdmissionWebhook NamespaceAutoProvision NamespaceExists NamespaceLifecycle
    -: NodeRestriction OwnerReferencesPermissionEnforcement PersistentVolumeClaimResize
    -: PodNodeSelector PodSecurity PodTolerationRestriction Priority ResourceQuota RuntimeClass
    -: ServiceAccount StorageObjectInUseProtection TaintNodesByCondition
    -: ValidatingAdmissionPolicy ValidatingAdmissionWebhook
    1.32-: MutatingAdmissionPolicy
    1.33-: PodTopologyLabels
    1.35-: NodeDeclaredFeatureValidator
    1.36-: JobValidation PodGroupProtection PodGroupWorkloadExists PodResizeValidator
    -1.14: Initializers
    -1.20: PodPreset
    -1.21: DenyEscalatingExec DenyExecOnPrivileged
    -1.25: PodSecurityPolicy
    -1.30: SecurityContextDeny
    -1.31: PersistentVolumeLabel

    # The groups and versions of k8s.io/api, 1.20 to 1.37, by their names in requests.
    kube-apiserver: runtime-config
    -: admission.k8s.io/v1 admission.k8s.io/v1beta1 admissionregistration.k8s.io/v1
    -: admissionregistration.k8s.io/v1beta1 apps/v1 apps/v1beta1 apps/v1beta2
    -: authentication.k8s.io/v1 authentication.k8s.io/v1beta1 authorization.k8s.io/v1
    -: authorization.k8s.io/v1beta1 autoscaling/v1 batch/v1 batch/v1beta1 certificates.k8s.io/v1
    -: certificates.k8s.io/v1beta1 coordination.k8s.io/v1 coordination.k8s.io/v1beta1
    -: apiextensions.k8s.io/v1 apiextensions.k8s.io/v1beta1 apiregistration.k8s.io/v1
    -: apiregistration.k8s.io/v1beta1
    -: discovery.k8s.io/v1beta1 events.k8s.io/v1 events.k8s.io/v1beta1 extensions/v1beta1
    -: flowcontrol.apiserver.k8s.io/v1beta1 imagepolicy.k8s.io/v1alpha1
    -: internal.apiserver.k8s.io/v1alpha1 networking.k8s.io/v1 networking.k8s.io/v1beta1
    -: node.k8s.io/v1 node.k8s.io/v1alpha1 node.k8s.io/v1beta1 policy/v1beta1
    -: rbac.authorization.k8s.io/v1 rbac.authorization.k8s.io/v1alpha1
    -: rbac.authorization.k8s.io/v1beta1 scheduling.k8s.io/v1 scheduling.k8s.io/v1beta1
    -: storage.k8s.io/v1 storage.k8s.io/v1alpha1 storage.k8s.io/v1beta1
    1.21-: discovery.k8s.io/v1 policy/v1
    1.23-: autoscaling/v2 flowcontrol.apiserver.k8s.io/v1beta2
    1.26-: admissionregistration.k8s.io/v1alpha1 authentication.k8s.io/v1alpha1
    1.26-: flowcontrol.apiserver.k8s.io/v1beta3
    1.27-: certificates.k8s.io/v1alpha1
    1.29-: flowcontrol.apiserver.k8s.io/v1
    1.31-: resource.k8s.io/v1alpha3
    1.32-: coordination.k8s.io/v1alpha2 resource.k8s.io/v1beta1
    1.33-: resource.k8s.io/v1beta2
    1.34-: resource.k8s.io/v1
    1.35-: storagemigration.k8s.io/v1beta1
    1.37-: lifecycle.k8s.io/v1alpha1 scheduling.k8s.io/v1alpha3 storagemigration.k8s.io/v1
    -1.19: auditregistration.k8s.io/v1alpha1
    -1.20: settings.k8s.io/v1alpha1
    -1.21: batch/v2alpha1 discovery.k8s.io/v1alpha1
    -1.29: flowcontrol.apiserver.k8s.io/v1alpha1
    -1.36: autoscaling/v2beta1 autoscaling/v2beta2 scheduling.k8s.io/v1alpha1
    1.25-1.34: networking.k8s.io/v1alpha1
    1.26-1.27: resource.k8s.io/v1alpha1
    1.27-1.31: resource.k8s.io/v1alpha2
    1.30-1.35: storagemigration.k8s.io/v1alpha1
    1.31-1.32: coordination.k8s.io/v1alpha1
    1.36-1.37: scheduling.k8s.io/v1alpha2

    # cmd/kube-controller-manager/names/controller_names.go, with the names up to 1.27, which still count.
    kube-controller-manager: controllers
    -: * attachdetach bootstrapsigner cloud-node-lifecycle clusterrole-aggregation cronjob
    -: csrapproving csrcleaner csrsigning daemonset deployment disruption endpoint endpointslice
    -: endpointslicemirroring ephemeral-volume garbagecollector horizontalpodautoscaling job
    -: legacy-service-account-token-cleaner namespace nodeipam nodelifecycle persistentvolume-binder
    -: persistentvolume-expander podgc pv-protection pvc-protection replicaset replicationcontroller
    -: resource-claim-controller resourcequota root-ca-cert-publisher route service serviceaccount
    -: serviceaccount-token statefulset storage-version-gc tokencleaner ttl ttl-after-finished
    1.27-: bootstrap-signer-controller certificatesigningrequest-approving-controller
    1.27-: certificatesigningrequest-cleaner-controller certificatesigningrequest-signing-controller
    1.27-: cloud-node-lifecycle-controller clusterrole-aggregation-controller cronjob-controller
    1.27-: daemonset-controller deployment-controller disruption-controller endpoints-controller
    1.27-: endpointslice-controller endpointslice-mirroring-controller ephemeral-volume-controller
    1.27-: garbage-collector-controller horizontal-pod-autoscaler-controller job-controller
    1.27-: legacy-serviceaccount-token-cleaner-controller namespace-controller node-ipam-controller
    1.27-: node-lifecycle-controller node-route-controller persistentvolume-attach-detach-controller
    1.27-: persistentvolume-binder-controller persistentvolume-expander-controller
    1.27-: persistentvolume-protection-controller persistentvolumeclaim-protection-controller
    1.27-: pod-garbage-collector-controller replicaset-controller replicationcontroller-controller
    1.27-: resourceclaim-controller resourcequota-controller
    1.27-: root-ca-certificate-publisher-controller service-cidr-controller service-lb-controller
    1.27-: serviceaccount-controller serviceaccount-token-controller statefulset-controller
    1.27-: storageversion-garbage-collector-controller token-cleaner-controller
    1.27-: ttl-after-finished-controller ttl-controller validatingadmissionpolicy-status-controller
    1.33-: device-taint-eviction-controller
    1.32-: kube-apiserver-serving-clustertrustbundle-publisher-controller selinux-warning-controller
    1.32-: volumeattributesclass-protection-controller
    1.34-: podcertificaterequest-cleaner-controller
    1.35-: podcheckpoint-controller podgroup-protection-controller
    1.35-: resourcepoolstatusrequest-controller
    1.30-: storage-version-migrator-controller
    1.29-: taint-eviction-controller

    # k8s.io/cloud-provider plugins.go, 0.24 to 0.36.
    kube-apiserver kube-controller-manager kubelet: cloud-provider
    -: external
    -1.26: openstack
    -1.27: aws
    -1.30: azure vsphere
    -1.32: gce

    # component-base cli/flag/ciphersuites_flag.go.
    kube-apiserver kube-controller-manager kube-scheduler: tls-min-version
    -: VersionTLS10 VersionTLS11 VersionTLS12 VersionTLS13

    # Go crypto/tls cipher_suites.go, and two older names that the programs keep.
    kube-apiserver kube-controller-manager kube-scheduler etcd: tls-cipher-suites cipher-suites
    -: TLS_AES_128_GCM_SHA256 TLS_AES_256_GCM_SHA384 TLS_CHACHA20_POLY1305_SHA256
    -: TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA256
    -: TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256 TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA
    -: TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384 TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305
    -: TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256 TLS_ECDHE_ECDSA_WITH_RC4_128_SHA
    -: TLS_ECDHE_RSA_WITH_3DES_EDE_CBC_SHA TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA
    -: TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA256 TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256
    -: TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384
    -: TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305 TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256
    -: TLS_ECDHE_RSA_WITH_RC4_128_SHA TLS_RSA_WITH_3DES_EDE_CBC_SHA TLS_RSA_WITH_AES_128_CBC_SHA
    -: TLS_RSA_WITH_AES_128_CBC_SHA256 TLS_RSA_WITH_AES_128_GCM_SHA256
    -: TLS_RSA_WITH_AES_256_CBC_SHA TLS_RSA_WITH_AES_256_GCM_SHA384 TLS_RSA_WITH_RC4_128_SHA

    # apiserver pkg/server/options/audit.go.
    kube-apiserver: audit-log-mode audit-webhook-mode
    -: batch blocking blocking-strict

    # apiserver pkg/server/options/etcd.go.
    kube-apiserver: storage-media-type
    -: application/json application/vnd.kubernetes.protobuf application/yaml

    # apiserver pkg/server/options/etcd.go.
    kube-apiserver: storage-backend
    -: etcd3
    -1.13: etcd2

    # component-base logs/api/v1/options.go.
    kube-apiserver kube-controller-manager kube-scheduler: logging-format
    -: json text

    # cmd/kubeadm/app/features/features.go.
    kubeadm: featureGates
    -1.37: PublicKeysECDSA
    -1.24: IPv6DualStack
    1.22-: RootlessControlPlane
    1.23-1.26: UnversionedKubeletConfigMap
    1.27-1.33: EtcdLearnerMode
    1.28-1.31: UpgradeAddonsBeforeControlPlane
    1.30-1.35: WaitForAllControlPlaneComponents
    1.31-1.36: ControlPlaneKubeletLocalMode
    1.32-1.37: NodeLocalCRISocket

    # etcd server/embed/config.go Validate.
    etcd: auto-compaction-mode
    -: periodic revision

    # etcd server/embed/config_logging.go.
    etcd: logger
    -: zap
    -3.5: capnslog

    # etcd client/pkg/tlsutil/versions.go.
    etcd: tls-max-version tls-min-version
    -: TLS1.2 TLS1.3
    """
}
