# Makes kured ask before each reboot: kubectl -n kube-system patch daemonset kured --patch-file kured-patch.yaml
# Checked against kured's source, but not run.
#
# kured splits the command into words without a shell, and runs it in the host's mount namespace and the pod's
# network. So each host needs haplan, kubectl, and a kubeconfig whose server is an IP address other than
# 127.0.0.1: the host's resolver may be unreachable from the pod. Use kured's privileged DaemonSet, because the
# unprivileged variant cannot run the command.
# kured reads any status but 0 as "no reboot required", and runs the command every minute for its metric.
spec:
  template:
    spec:
      containers:
      - name: kured
        env:
        - name: KURED_REBOOT_SENTINEL_COMMAND
          value: >-
            /bin/sh -c 'test -f /var/run/reboot-required &&
            PATH=/usr/local/bin:/usr/bin:/bin haplan can-drain "$KURED_NODE_ID" --kubeconfig /etc/haplan/kubeconfig'
