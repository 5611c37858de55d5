#!/bin/sh
# Turns a new Debian tree into a machine that is prepared for kubeadm. This runs in a chroot.
# Usage: install.sh PAUSE_IMAGE
set -eu

# A step that says to install one of these finds it in apt's cache.
apt-get update -qq
apt-get install -qq -y --download-only --no-install-recommends haproxy keepalived nginx libnginx-mod-stream etcd-client
: >/etc/resolv.conf
rm -f /etc/ssh/ssh_host_*

mkdir -p /var/lib/containerd /var/lib/kubelet /etc/containerd /etc/cni/net.d /etc/kubernetes/manifests \
  /usr/lib/systemd/system/kubelet.service.d
cat >/usr/lib/systemd/system/kubelet.service <<'END'
[Unit]
StartLimitIntervalSec=0
[Service]
ExecStart=/usr/bin/kubelet
Restart=always
RestartSec=10
[Install]
WantedBy=multi-user.target
END
cat >/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf <<'END'
[Service]
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
EnvironmentFile=-/etc/default/kubelet
ExecStart=
ExecStart=/usr/bin/kubelet --bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf \
  --kubeconfig=/etc/kubernetes/kubelet.conf --config=/var/lib/kubelet/config.yaml \
  $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS
END
echo net.ipv4.ip_forward=1 >/etc/sysctl.d/kubernetes.conf

# No pod may be exempt from the host's OOM killer.
cat >/etc/containerd/config.toml <<END
version = 2
[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "$1"
  restrict_oom_score_adj = true
  disable_hugetlb_controller = true
  cni.bin_dir = "/usr/lib/cni"
[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
  runtime_type = "io.containerd.runc.v2"
  options.SystemdCgroup = true
END
cat >/etc/cni/net.d/10-local.conflist <<'END'
{"cniVersion": "0.4.0", "name": "local",
 "plugins": [{"type": "ptp", "ipam": {"type": "host-local", "subnet": "10.244.0.0/24"}}]}
END

# These units would act on the kernel or the console, which belong to the host.
for unit in systemd-binfmt.service proc-sys-fs-binfmt_misc.automount proc-sys-fs-binfmt_misc.mount \
  systemd-modules-load.service modprobe@.service systemd-pstore.service systemd-random-seed.service \
  console-getty.service getty-static.service sys-kernel-debug.mount sys-kernel-tracing.mount sys-kernel-config.mount \
  sys-fs-fuse-connections.mount dev-hugepages.mount systemd-journald-audit.socket apt-daily.timer \
  apt-daily-upgrade.timer e2scrub_all.timer e2scrub_reap.service fstrim.timer; do
  ln -sf /dev/null "/etc/systemd/system/$unit"
done
printf '[Journal]\nReadKMsg=no\nAudit=\n' >/etc/systemd/journald.conf
