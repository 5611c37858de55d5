"""The clusters that the scenarios plan with haplan, and then build."""

import base64
import json
import os
import re
from collections.abc import Callable
from dataclasses import dataclass

from machine import Machine
from sandbox import WORK

PLAN = WORK / "plan"
ENCRYPTION_CONFIG = "/etc/kubernetes/enc/secrets.yaml"
PATCHES = "/etc/kubernetes/patches"
CUSTOM_PORT = 6444


@dataclass(frozen=True)
class Layout:
    name: str
    count: int
    # The options of `haplan plan`.
    options: str
    api_port: int = 6443
    # The operator's own changes to the plan and the machines, before the first step.
    customize: Callable[[list[Machine]], None] = lambda machines: None


def customize(machines: list[Machine]) -> None:
    """Adds the settings that a replacement has to keep: encrypted Secrets, a port, a CRI socket and a patch."""
    key = {"name": "first", "secret": base64.b64encode(os.urandom(32)).decode()}
    for machine in machines:
        machine.write(ENCRYPTION_CONFIG, json.dumps({
            "apiVersion": "apiserver.config.k8s.io/v1", "kind": "EncryptionConfiguration",
            "resources": [{"resources": ["secrets"], "providers": [{"aescbc": {"keys": [key]}}]}]}))
        machine.write(f"{PATCHES}/kube-scheduler.yaml", "metadata: {annotations: {patched: rehearsal}}\n")
        own = PLAN / machine.name
        for file in own.iterdir():
            file.write_text(re.sub(r"\b6443\b", str(CUSTOM_PORT), file.read_text()))
        config = (own / "kubeadm.yaml").read_text()
        config = config.replace("nodeRegistration:\n", f"patches: {{directory: {PATCHES}}}\nnodeRegistration:\n"
                                "  criSocket: unix:///run/containerd/containerd.sock\n")
        config = config.replace("controllerManager:\n", """apiServer:
  extraArgs: [{name: encryption-provider-config, value: /enc/secrets.yaml}]
  extraVolumes: [{name: enc, hostPath: /etc/kubernetes/enc, mountPath: /enc, readOnly: true}]
controllerManager:
""")
        (own / "kubeadm.yaml").write_text(config)


STACKED = Layout("stacked", 3, "--emit kubeadm,haproxy,keepalived")
QUICK_FAILOVER = Layout("quick-failover", 3, f"{STACKED.options} --failover 10s")
LISTED_MEMBERS = Layout("listed-members", 3, f"{STACKED.options} --etcd-endpoints all --failover 32s")
EXTERNAL = Layout("external", 5, "--emit kubeadm,haproxy,keepalived --topology external")
# m4 and m5 are the load balancers.
DEDICATED = Layout("dedicated", 5, "--emit kubeadm,haproxy,keepalived --load-balancers 2")
CUSTOM = Layout("custom", 3, "--emit kubeadm,nginx,keepalived", CUSTOM_PORT, customize)
WITHOUT_PROXY = Layout("without-proxy", 3, "--emit kubeadm,keepalived")
UNITS = Layout("units", 3, "--emit systemd,keepalived")
