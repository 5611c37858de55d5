"""Injects faults into a real control plane, and compares haplan's answers with what happens."""

import json
import os
import subprocess
import sys
import time
import traceback
from concurrent.futures import ThreadPoolExecutor
from typing import Callable

import sandbox
import webhooks
from cluster import Cluster, request
from sandbox import WORK, Machine, SetupError, wait_for

ASKING_SECONDS = 40
RECOVERY_SECONDS = 45


def haplan(cluster: Cluster, *arguments: str) -> subprocess.CompletedProcess[str]:
    environment = {"PATH": os.environ["PATH"], "HOME": str(WORK), "KUBECONFIG": cluster.kubeconfig}
    return subprocess.run([os.environ["HAPLAN"], *arguments], capture_output=True, text=True,
                          env=environment, cwd=WORK, stdin=subprocess.DEVNULL)


def can_drain(cluster: Cluster, since: float) -> bool:
    asked = time.monotonic() - since
    result = haplan(cluster, "can-drain", "m1")
    answer = " ".join((result.stdout or result.stderr).split())
    print(f"  {asked:3.0f}-{time.monotonic() - since:3.0f} s  {answer[:160]}", flush=True)
    return result.returncode == 0


def survives_drain(cluster: Cluster) -> bool:
    cluster.nodes[0].power_off()
    passed = wait_for(cluster.write, RECOVERY_SECONDS)
    print(f"  powered off m1: {'a write passed' if passed else 'no write passed'}")
    return passed


def healthy() -> bool:
    """With no fault, the answer must be yes, and true."""
    cluster = Cluster(lists_all_members=False)
    return can_drain(cluster, time.monotonic()) and survives_drain(cluster)


def gate(inject: Callable[[Cluster], None]) -> Callable[[], bool]:
    """Returns a scenario that keeps asking after a fault, and tests the first yes."""
    def scenario() -> bool:
        cluster = Cluster(lists_all_members=False)
        inject(cluster)
        start = time.monotonic()
        while time.monotonic() - start < ASKING_SECONDS:
            if can_drain(cluster, start):
                return survives_drain(cluster)
        return True
    return scenario


def lag(cluster: Cluster) -> None:
    """Writes faster than m3 can receive, until its member is more than 5 MB behind."""
    m1, _, m3 = cluster.nodes
    status = cluster.etcd_status(m3)
    if status["leader"] == status["header"]["member_id"]:
        target = {"targetID": cluster.etcd_status(m1)["header"]["member_id"]}
        request(m3.address, 2379, "POST", "/v3/maintenance/transfer-leadership", target, 10)
    m3.throttle("1mbit")
    if sum(cluster.put(m1, 200_000) for _ in range(60)) < 30:
        raise SetupError("etcd rejected the write load")


def fill(cluster: Cluster) -> None:
    def has_alarm() -> bool:
        cluster.put(cluster.nodes[0], 1_000_000)
        return "NOSPACE" in str(cluster.etcd_status(cluster.nodes[0]).get("errors"))
    while cluster.put(cluster.nodes[0], 1_000_000):
        pass
    if not wait_for(has_alarm, 60):
        raise SetupError("etcd raised no NOSPACE alarm")


def blind_window() -> bool:
    """Measures how long a frozen member stays invisible when API servers list all members."""
    cluster = Cluster(lists_all_members=True)
    cluster.nodes[2].freeze("etcd")
    start = time.monotonic()
    yeses: list[float] = []

    def ask() -> None:
        if can_drain(cluster, start):
            yeses.append(time.monotonic() - start)

    # Requests that reach the frozen member hang, so no question waits for the one before it.
    with ThreadPoolExecutor(16) as pool:
        while time.monotonic() - start < 60:
            pool.submit(ask)
            time.sleep(3)
    print(f"  {len(yeses)} false yeses" + (f", the last {max(yeses):.0f} s after the fault" if yeses else ""))
    return not can_drain(cluster, start)


def table_row(choose: Callable[[Cluster], Machine]) -> Callable[[], bool]:
    """Returns a scenario that compares the loss of one machine with the table's prediction."""
    def scenario() -> bool:
        cluster = Cluster(lists_all_members=False)
        (WORK / "cluster.yaml").write_text(json.dumps({
            "apiVersion": "haplan.dev/v1alpha1", "kind": "Cluster", "metadata": {"name": "rehearsal"},
            "spec": {"controlPlane": {"nodes": [{"name": n.name, "address": n.address} for n in cluster.nodes]},
                     "etcd": "stacked", "loadBalancers": [{"name": "lb", "kind": "haproxy"}]}}))
        table = json.loads(haplan(cluster, "table", "-o", "json", "cluster.yaml").stdout)
        services = {service["name"]: service for service in table["clusters"][0]["services"]}
        victim = choose(cluster)
        victim.power_off()
        # A renewal that was in flight at the power cut must not count.
        wait_for(cluster.scheduler_lease, RECOVERY_SECONDS)
        before = cluster.scheduler_lease().get("renewTime")
        probes = {"api-write": cluster.write,
                  "scheduling": lambda: cluster.scheduler_lease().get("renewTime", before) != before}
        agrees = True
        for name, probe in probes.items():
            predicted = f"machine:{victim.name}" not in services[name]["singlePointsOfFailure"]
            observed = wait_for(probe, RECOVERY_SECONDS)
            words = ["up" if state else "down" for state in (predicted, observed)]
            print(f"  without {victim.name}, {name}: predicted {words[0]}, observed {words[1]}")
            agrees = agrees and predicted == observed
        return agrees
    return scenario


def scheduler_leader(cluster: Cluster) -> Machine:
    holder = cluster.scheduler_lease()["holderIdentity"]
    return next(node for node in cluster.nodes if holder.startswith(f"{node.name}_"))


SCENARIOS: dict[str, Callable[[], bool]] = {
    "healthy": healthy,
    "power-loss": gate(lambda cluster: cluster.nodes[2].power_off()),
    "frozen-member": gate(lambda cluster: cluster.nodes[2].freeze("etcd")),
    "lagging-member": gate(lag),
    "nospace": gate(fill),
    "blind-window": blind_window,
    "table-node": table_row(scheduler_leader),
    "table-load-balancer": table_row(lambda cluster: cluster.balancer),
    "webhooks": webhooks.matching,
}


def run_isolated(name: str) -> int:
    try:
        sandbox.prepare()
        return 0 if SCENARIOS[name]() else 1
    except SetupError as error:
        print(f"  {error}")
        for log in sorted(WORK.glob("m1-*.log")):
            print(f"  {log.name}: {log.read_text(errors='replace')[-300:].strip()}")
        return 2
    except Exception:
        traceback.print_exc()
        return 2


def main(names: list[str]) -> int:
    if names[:1] == ["--isolated"] and os.getpid() == 1:
        return run_isolated(names[1])
    if unknown := [name for name in names if name not in SCENARIOS]:
        print(f"unknown scenario {unknown[0]}; choose from {', '.join(SCENARIOS)}", file=sys.stderr)
        return 2
    statuses = []
    for name in names or SCENARIOS:
        print(name, flush=True)
        status = subprocess.run([*sandbox.ISOLATE, sys.executable, __file__, "--isolated", name]).returncode
        print(f"  {['as predicted', 'NOT as predicted'][status] if status in (0, 1) else 'could not run'}")
        statuses.append(status)
    return 1 if 1 in statuses else 2 if any(statuses) else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
