# Slower timings from kubespray's "large deployments" page, but the lease was not updated.
kube_controller_manager_leader_elect_renew_deadline: 20s
