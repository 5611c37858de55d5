"""Cuts the power of a control-plane node, and compares the lease takeovers with the limits of `table`."""

import json
import re
import time
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass

from building import start
from cluster import LEASES, MANIFESTS, Cluster, add_flag
from commands import WrongAnswer, report, require
from layouts import Layout
from machine import Machine
from sandbox import workstation

# The name of each lease, and of its timing in the JSON output of `table`.
TIMINGS = {"kube-scheduler": "schedulerTakeover", "kube-controller-manager": "controllerManagerTakeover"}
TRIALS = 4
STEP_SECONDS = 0.1
GIVE_UP_SECONDS = 90


def slow_etcd(machine: Machine) -> None:
    """Sets the timings that kubespray gives etcd."""
    add_flag(machine, "etcd", "--heartbeat-interval=250")
    add_flag(machine, "etcd", "--election-timeout=5000")


def predict() -> dict[str, float]:
    """Returns the limit for each lease, from the running cluster."""
    table = workstation("kubectl get nodes,pods -n kube-system -o yaml | haplan table -o json -")
    timings = json.loads(table)["clusters"][0]["timings"]
    limits = {lease: float(timings[key]["latestSeconds"]) for lease, key in TIMINGS.items()}
    report(f"predicted at most {limits}")
    return limits


def lease_field(cluster: Cluster, lease: str, field: str, through: Machine) -> str | None:
    """Returns None while the lease cannot be read."""
    value = cluster.get(f"{LEASES}/{lease}", through).get("spec", {}).get(field)
    return None if value is None else str(value)


def holders(cluster: Cluster) -> dict[str, str]:
    """Returns the identity of each leader. It starts with the node's name, and is new after a restart."""
    identities = {lease: lease_field(cluster, lease, "holderIdentity", cluster.nodes[0]) for lease in TIMINGS}
    return {lease: identity for lease, identity in identities.items() if identity}


def is_on(identity: str, node: Machine) -> bool:
    return identity.startswith(f"{node.name}_")


def move_etcd_leader(cluster: Cluster, target: Machine) -> None:
    def is_leader() -> bool:
        status = cluster.etcd(target, "maintenance/status")
        if not status:
            return False
        member_id = status["header"]["member_id"]
        # Only the leader accepts this request.
        for member in cluster.members:
            cluster.etcd(member, "maintenance/transfer-leadership", {"targetID": member_id})
        return bool(status.get("leader") == member_id)

    require(is_leader, 60, f"{target.name} did not become etcd's leader")


def wait_for_connections(cluster: Cluster) -> None:
    """Waits until each API server uses every member that it lists. After a power cut, its clients back off."""
    def is_connected(node: Machine) -> bool:
        listed = node.output(f"grep -e --etcd-servers= /{MANIFESTS}/kube-apiserver.yaml")
        sockets = node.output("ss -Htnp state established | grep kube-apiserver || true")
        # Each resource type has a client, with one connection to each member.
        return len({sockets.count(f" {address} ") for address in re.findall(r"//([\d.:]+)", listed)}) == 1

    require(lambda: all(map(is_connected, cluster.nodes)), 180, "an API server did not reconnect to etcd")


def wait_for_renewal(cluster: Cluster, lease: str, through: Machine) -> None:
    """Returns just after a renewal, which is the worst time for a power cut."""
    before = lease_field(cluster, lease, "renewTime", through)
    deadline = time.monotonic() + GIVE_UP_SECONDS
    while lease_field(cluster, lease, "renewTime", through) in (before, None):
        if time.monotonic() > deadline:
            raise WrongAnswer(f"nobody renews the lease of {lease}")
        time.sleep(STEP_SECONDS)


def watch(cluster: Cluster, victim: Machine, limit: float, *, leads_etcd: bool) -> tuple[dict[str, float], list[str]]:
    """Powers off a node, after making its etcd member the leader or a follower.

    Returns the seconds until each of its leases had a new holder, and the leases that other nodes lost.
    """
    survivor = next(node for node in cluster.nodes if node is not victim)
    wait_for_connections(cluster)
    move_etcd_leader(cluster, victim if leads_etcd else survivor)
    wait_for_renewal(cluster, "kube-scheduler", survivor)
    before = holders(cluster)
    lost = {lease for lease, identity in before.items() if is_on(identity, victim)}

    changes: dict[str, float] = {}
    fault = time.monotonic()
    with ThreadPoolExecutor(1) as pool:
        pool.submit(victim.power_off)
        # A healthy leader that exits is replaced within two limits.
        while (elapsed := time.monotonic() - fault) < 2 * limit or not lost <= changes.keys():
            if elapsed > GIVE_UP_SECONDS:
                raise WrongAnswer(f"no takeover {GIVE_UP_SECONDS} s after the loss of {victim.name}")
            for lease in before.keys() - changes.keys():
                if lease_field(cluster, lease, "holderIdentity", survivor) not in (before[lease], None):
                    changes[lease] = time.monotonic() - fault
            if changes.keys() == before.keys():
                break
            time.sleep(STEP_SECONDS)

    victim.power_on()
    cluster.wait_until_ready()
    return {lease: changes[lease] for lease in lost}, sorted(changes.keys() - lost)


def scheduler_leader(cluster: Cluster) -> Machine:
    identity = holders(cluster)["kube-scheduler"]
    return next(node for node in cluster.nodes if is_on(identity, node))


def node_without_lease(cluster: Cluster) -> Machine:
    identities = holders(cluster).values()
    return next(node for node in cluster.nodes if not any(is_on(identity, node) for identity in identities))


@dataclass(frozen=True)
class Cut:
    """A kind of power cut, which a scenario repeats."""

    choose: Callable[[Cluster], Machine]
    leads_etcd: bool
    # Whether it is a failure if a leader on another node exits.
    keeps_healthy_leaders: bool


BOTH_LEADERS = Cut(scheduler_leader, leads_etcd=True, keeps_healthy_leaders=False)
LOCAL_MEMBER_CUTS = (Cut(scheduler_leader, leads_etcd=True, keeps_healthy_leaders=True),
                     Cut(node_without_lease, leads_etcd=True, keeps_healthy_leaders=True))
# Requests to a lost member hang for 10 s. The planned renew deadline covers that, but not an etcd election as well.
LISTED_MEMBER_CUTS = (BOTH_LEADERS,
                      Cut(scheduler_leader, leads_etcd=False, keeps_healthy_leaders=False),
                      Cut(node_without_lease, leads_etcd=False, keeps_healthy_leaders=True))


def scenario(layout: Layout, edit: Callable[[Machine], None] = lambda machine: None, *,
             cuts: Sequence[Cut] = (BOTH_LEADERS,)) -> Callable[[], bool]:
    """Returns a scenario that repeats each power cut. No takeover may exceed its limit."""
    def rehearse() -> bool:
        cluster = start(layout, edit)
        limits = predict()

        is_as_predicted = True
        for cut in (cut for cut in cuts for _ in range(TRIALS)):
            victim = cut.choose(cluster)
            takeovers, exits = watch(cluster, victim, max(limits.values()), leads_etcd=cut.leads_etcd)
            results = [f"{lease} took over after {seconds:.1f} s" for lease, seconds in sorted(takeovers.items())]
            results += [f"the healthy {lease} exited" for lease in exits] or ["no healthy leader exited"]
            role = "leader" if cut.leads_etcd else "follower"
            report(f"powered off {victim.name} (etcd {role}): {'; '.join(results)}")

            is_late = any(seconds > limits[lease] for lease, seconds in takeovers.items())
            if is_late or cut.keeps_healthy_leaders and exits:
                is_as_predicted = False
        return is_as_predicted
    return rehearse
