# master-2, zone eu-1b: kubeadm join --config kubeadm.yaml
apiVersion: kubeadm.k8s.io/v1beta4
kind: JoinConfiguration
nodeRegistration:
  name: master-2
  kubeletExtraArgs:
    - {name: node-labels, value: "topology.kubernetes.io/zone=eu-1b"}
    - {name: node-ip, value: "192.0.2.2"}  # replace: address of master-2
discovery:
  bootstrapToken:
    apiServerEndpoint: 203.0.113.254:6443  # replace: VIP of the load balancers
    token: abcdef.0123456789abcdef  # replace: join token
    caCertHashes:
      - sha256:0000000000000000000000000000000000000000000000000000000000000000  # replace: CA certificate hash
controlPlane:
  certificateKey: "0000000000000000000000000000000000000000000000000000000000000000"  # replace: certificate key
  localAPIEndpoint:
    advertiseAddress: 192.0.2.2  # replace: address of master-2
    bindPort: 6443
