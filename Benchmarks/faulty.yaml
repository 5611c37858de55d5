# A description with ten faults, whose fix needs changes to the machines and to the flags.
name: billing
kubernetesVersion: v1.32.4
control_plane:
  - {name: cp1, ip: 10.7.1.1, zone: east}
  - {name: cp2, ip: 10.7.1.2, zone: west}
  - {name: cp3, ip: 10.7.1.3, zone: west}
etcd:
  mode: external
  flags: [--heartbeat-interval=400, --election-timeout=1200]
  members:
    - {name: db1, ip: 10.7.2.1, zone: east}
    - {name: db2, ip: 10.7.2.2, zone: north}
    - {name: db3, ip: 10.7.2.3, zone: west}
    - {name: db4, ip: 10.7.2.4, zone: west}
load_balancers: [{name: edge1, ip: 10.7.0.1, zone: west}]
endpoint: 10.7.0.1:6443
api_server:
  flags:
    - --etcd-servers=https://10.7.2.3:2380,https://10.7.2.4:2379,https://10.7.2.8:2379
    - --apiserver-count=5
controller_manager: {flags: [--leader-elect=false]}
scheduler: {flags: [--leader-elect-lease-duration=8s]}
requirements: {survive: [1 zone]}
