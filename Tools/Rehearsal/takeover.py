"""Cuts the power of the node with etcd's leader, and compares the lease takeovers with the limits of `table`."""

import json
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

from building import start
from cluster import LEASES, Cluster, add_flag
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


def wait_for_renewal(cluster: Cluster, lease: str, through: Machine) -> None:
    """Returns just after a renewal, which is the worst time for a power cut."""
    before = lease_field(cluster, lease, "renewTime", through)
    deadline = time.monotonic() + GIVE_UP_SECONDS
    while lease_field(cluster, lease, "renewTime", through) in (before, None):
        if time.monotonic() > deadline:
            raise WrongAnswer(f"nobody renews the lease of {lease}")
        time.sleep(STEP_SECONDS)


def watch(cluster: Cluster, victim: Machine, limit: float) -> tuple[dict[str, float], list[str]]:
    """Powers off a node that leads etcd.

    Returns the seconds until each of its leases had a new holder, and the leases that other nodes lost.
    """
    survivor = next(node for node in cluster.nodes if node is not victim)
    move_etcd_leader(cluster, victim)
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


def scenario(layout: Layout, edit: Callable[[Machine], None] = lambda machine: None, *,
             keeps_healthy_leaders: bool = False) -> Callable[[], bool]:
    """Returns a scenario that powers off the node with the leaders of both etcd and the scheduler.

    With `keeps_healthy_leaders`, it also powers off a node that leads only etcd, and no other leader may exit.
    """
    def rehearse() -> bool:
        cluster = start(layout, edit)
        limits = predict()
        choices = [scheduler_leader] * TRIALS + [node_without_lease] * (TRIALS if keeps_healthy_leaders else 0)

        is_as_predicted = True
        for choose in choices:
            victim = choose(cluster)
            takeovers, exits = watch(cluster, victim, max(limits.values()))
            results = [f"{lease} took over after {seconds:.1f} s" for lease, seconds in sorted(takeovers.items())]
            results += [f"the healthy {lease} exited" for lease in exits] or ["no healthy leader exited"]
            report(f"powered off {victim.name}: {'; '.join(results)}")

            is_late = any(seconds > limits[lease] for lease, seconds in takeovers.items())
            if is_late or keeps_healthy_leaders and exits:
                is_as_predicted = False
        return is_as_predicted
    return rehearse
