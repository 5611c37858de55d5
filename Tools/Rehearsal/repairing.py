"""Loses machines for good, and follows the printed repair."""

import base64
from collections.abc import Callable

from building import start
from cluster import SECRET, Cluster
from commands import WrongAnswer, report, require
from following import Operator
from layouts import CUSTOM, ENCRYPTION_CONFIG, PATCHES, STACKED, Layout
from machine import Machine


def labels(cluster: Cluster, node: Machine) -> dict[str, str]:
    return dict(cluster.get(f"/api/v1/nodes/{node.name}").get("metadata", {}).get("labels", {}))


def repair(cluster: Cluster, lost: list[Machine], inputs: str, keeps_disks: bool = False) -> Operator:
    """Swaps machines for blank ones and repairs the cluster. It must then survive the loss of an old machine.

    With `keeps_disks`, a machine stays off until a step needs it, and then has its old data.
    """
    for node in cluster.nodes:
        cluster.api("PATCH", f"/api/v1/nodes/{node.name}", {"metadata": {"labels": {"team": node.name}}})
    before = [labels(cluster, node) for node in cluster.nodes]
    for machine in lost:
        machine.power_off()
    survivor = next(member for member in reversed(cluster.members) if member not in lost)
    recovers = len(lost) > 1
    if recovers:
        require(lambda: "no leader" in str(cluster.etcd(survivor, "maintenance/status")), 60, "etcd has a leader")
    else:
        cluster.check_data(f"without {lost[0].name}")
    for machine in [] if keeps_disks else lost:
        machine.replace()
    operator = Operator(cluster)
    names = ",".join(machine.name for machine in lost)
    operator.migrate(f"{inputs} --dead {names}{' --recover' if recovers else ''}")
    cluster.wait_until_ready()
    if (after := [labels(cluster, node) for node in cluster.nodes]) != before:
        raise WrongAnswer(f"the labels changed from {before} to {after}")
    for machine in lost:
        machine.power_off()
        machine.power_on()
        cluster.wait_until_ready()
    peers = cluster.members if lost[0] in cluster.members else cluster.nodes
    old = next(machine for machine in peers if machine not in lost)
    old.power_off()
    cluster.check_data(f"after a reboot of {names}, and without {old.name}")
    return operator


def scenario(layout: Layout, choose: Callable[[Cluster], list[Machine]]) -> Callable[[], bool]:
    """Returns a scenario that repairs the loss of the chosen machines, with the plan as the input."""
    def rehearse() -> bool:
        cluster = start(layout)
        repair(cluster, choose(cluster), "plan")
        return True
    return rehearse


def custom_node() -> bool:
    """The replacement must get its settings and files back, and so read the encrypted Secret."""
    cluster = start(CUSTOM)
    lost = cluster["m2"]
    key = base64.b64encode(b"/registry/secrets/default/before").decode()
    stored = base64.b64decode(cluster.etcd(lost, "kv/range", {"key": key})["kvs"][0]["value"])
    require(lambda: stored.startswith(b"k8s:enc:") and SECRET.encode() not in stored, 0, "the Secret is not encrypted")
    operator = repair(cluster, [lost], "plan")
    if operator.stops != [f"restore {ENCRYPTION_CONFIG}", f"restore {PATCHES}"]:
        raise WrongAnswer(f"the join stopped for {operator.stops}")
    lost.output("systemctl is-active nginx; systemctl is-active keepalived")
    lost.output("grep -q 'patched: rehearsal' /etc/kubernetes/manifests/kube-scheduler.yaml")
    lost.output("grep -q unix:///run/containerd /var/lib/kubelet/kubeadm-flags.env")
    report("the Secret is encrypted, and m2 has its port, its CRI socket, its patch and its load balancer")
    return True


def stacked_quorum(keeps_disks: bool) -> Callable[[], bool]:
    """Returns a scenario that recovers from what `--ssh` finds on the survivor, which shows no labels."""
    def rehearse() -> bool:
        cluster = start(STACKED)
        operator = repair(cluster, cluster.nodes[:2], "--ssh m3", keeps_disks)
        if not any(reason.startswith("install etcdutl") for reason in operator.stops):
            raise WrongAnswer("the recovery accepted etcdctl 3.4")
        return True
    return rehearse
