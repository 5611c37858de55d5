# master-2, zone eu-1b: kubeadm join --config kubeadm.yaml
apiVersion: kubeadm.k8s.io/v1beta4
kind: JoinConfiguration
nodeRegistration:
  name: master-2
discovery:
  bootstrapToken:
    apiServerEndpoint: 203.0.113.254:6443  # replace: VIP of lb-1 and lb-2
    token: abcdef.0123456789abcdef  # replace: output of `kubeadm token create`
    caCertHashes:
      # replace: hash printed by `kubeadm init`
      - sha256:0000000000000000000000000000000000000000000000000000000000000000
controlPlane:
  # replace: key printed by `kubeadm init phase upload-certs --upload-certs`
  certificateKey: "0000000000000000000000000000000000000000000000000000000000000000"
  localAPIEndpoint:
    advertiseAddress: 192.0.2.2  # replace: address of master-2
    bindPort: 6443
