# This member
name: 'e3'
data-dir: /var/lib/etcd
listen-peer-urls: https://10.40.0.3:2380
listen-client-urls: https://10.40.0.3:2379,https://127.0.0.1:2379
advertise-client-urls: https://10.40.0.3:2379
initial-advertise-peer-urls: https://10.40.0.3:2380

# All of them
initial-cluster: e1=https://10.40.0.1:2380,e2=https://10.40.0.22:2380,e3=https://10.40.0.3:2380
initial-cluster-state: 'new'
initial-cluster-token: prod

# Milliseconds
heartbeat-interval: 100
election-timeout: 1000
# strict-reconfig-check: false

client-transport-security:
  cert-file: /etc/etcd/pki/server.crt
  key-file: /etc/etcd/pki/server.key
  client-cert-auth: true
  trusted-ca-file: /etc/etcd/pki/ca.crt
peer-transport-security:
  cert-file: /etc/etcd/pki/peer.crt
  key-file: /etc/etcd/pki/peer.key
  client-cert-auth: true
  trusted-ca-file: /etc/etcd/pki/ca.crt
