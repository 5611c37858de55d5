all:
  hosts:
    master[1:3]: {}
  children:
    kube_control_plane:
      hosts:
        master[1:3]:
    etcd:
      hosts:
        etcd[1:2]:
    kube_node:
      hosts:
        worker[01:12]:
    k8s_cluster:
      children:
        kube_control_plane:
        kube_node:
