apiVersion: haplan.dev/v1alpha1
kind: Cluster
metadata: {name: k3s-snapshots}
spec:
  requirements: {dataLoss: 1d}
