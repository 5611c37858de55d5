# Hosts for kubespray: ansible-playbook -i inventory.yaml -b cluster.yml
all:
  hosts:
    master-1:
      ansible_host: 192.0.2.1  # replace: address of master-1
      ip: 192.0.2.1  # replace: address of master-1
      node_labels:
        topology.kubernetes.io/zone: a
    master-2:
      ansible_host: 192.0.2.2  # replace: address of master-2
      ip: 192.0.2.2  # replace: address of master-2
      node_labels:
        topology.kubernetes.io/zone: b
    master-3:
      ansible_host: 192.0.2.3  # replace: address of master-3
      ip: 192.0.2.3  # replace: address of master-3
      node_labels:
        topology.kubernetes.io/zone: c
    etcd-1:
      ansible_host: 198.51.100.1  # replace: address of etcd-1
      ip: 198.51.100.1  # replace: address of etcd-1
      etcd_member_name: etcd-1
      node_labels:
        topology.kubernetes.io/zone: a
    etcd-2:
      ansible_host: 198.51.100.2  # replace: address of etcd-2
      ip: 198.51.100.2  # replace: address of etcd-2
      etcd_member_name: etcd-2
      node_labels:
        topology.kubernetes.io/zone: b
    etcd-3:
      ansible_host: 198.51.100.3  # replace: address of etcd-3
      ip: 198.51.100.3  # replace: address of etcd-3
      etcd_member_name: etcd-3
      node_labels:
        topology.kubernetes.io/zone: c
    etcd-4:
      ansible_host: 198.51.100.4  # replace: address of etcd-4
      ip: 198.51.100.4  # replace: address of etcd-4
      etcd_member_name: etcd-4
      node_labels:
        topology.kubernetes.io/zone: d
    etcd-5:
      ansible_host: 198.51.100.5  # replace: address of etcd-5
      ip: 198.51.100.5  # replace: address of etcd-5
      etcd_member_name: etcd-5
      node_labels:
        topology.kubernetes.io/zone: e
  children:
    kube_control_plane:
      hosts:
        master-1:
        master-2:
        master-3:
    etcd:
      hosts:
        etcd-1:
        etcd-2:
        etcd-3:
        etcd-4:
        etcd-5:
    kube_node:
      # List the workers here, and add their addresses above.
      hosts: {}
    k8s_cluster:
      children:
        kube_control_plane:
        kube_node:
