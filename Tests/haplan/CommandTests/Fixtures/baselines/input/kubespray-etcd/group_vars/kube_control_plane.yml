# As slow as kubespray's "large deployments" page has it, but the lease was left behind.
kube_controller_manager_leader_elect_renew_deadline: 20s
