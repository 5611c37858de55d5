apiVersion: haplan.dev/v1alpha1
kind: Cluster
metadata: {name: ledger}
spec:
  etcd:
    topology: external
    members:
      - {name: etcd-1, peerURL: "https://10.40.1.10:2380", clientURL: "https://10.40.1.10:2379"}
      - {name: etcd-2, peerURL: "https://10.40.2.10:2380", clientURL: "https://10.40.2.10:2379"}
      - {name: etcd-4, peerURL: "https://10.40.4.10:2380", clientURL: "https://10.40.4.10:2379"}
