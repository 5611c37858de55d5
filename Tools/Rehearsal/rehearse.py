"""Injects faults into a real control plane, and compares haplan's answers with what happens."""

import json
import os
import subprocess
import sys
import time
import traceback
from concurrent.futures import ThreadPoolExecutor
from typing import Callable

import building
import collecting
import failover
import growing
import image
import recipes
import recovering
import repairing
import replacing
import routing
import sandbox
import webhooks
import workers
import writing
from cluster import Cluster, request
from gate import RECOVERY_SECONDS, Answer, WrongAnswer, ask, expect_refusal, expect_yes, haplan, judge
from sandbox import WORK, Machine, SetupError, wait_for

ASKING_SECONDS = 30
# The reasons that a fault of etcd can give.
ETCD_REASONS = {"outage", "already-down", "component-health"}


def healthy() -> bool:
    """With no fault, the answer must be yes, and true."""
    cluster = Cluster(lists_all_members=False)
    expect_yes(cluster, cluster.nodes[0])
    return True


def gate(inject: Callable[[Cluster], None], lists_all_members: bool = False) -> Callable[[], bool]:
    """Returns a scenario that keeps asking after a fault, and tests any yes."""
    def scenario() -> bool:
        cluster = Cluster(lists_all_members)
        inject(cluster)
        start = time.monotonic()
        # Requests can hang after a fault, so no question waits for the one before it.
        with ThreadPoolExecutor(3) as pool:
            questions = []
            for _ in range(3):
                questions.append(pool.submit(ask, cluster, "m1", since=start))
                time.sleep(3)
            answers: list[Answer] = [question.result() for question in questions]
        while time.monotonic() - start < (ASKING_SECONDS if any(a.reason in ETCD_REASONS for a in answers) else 150):
            answers.append(ask(cluster, "m1", since=start))
        judge(cluster, cluster.nodes[0], answers, ETCD_REASONS)
        return True
    return scenario


def recovery() -> bool:
    """--wait must refuse while m3 is off, and say yes once it is back."""
    cluster = Cluster(lists_all_members=False)
    m1, _, m3 = cluster.nodes
    m3.power_off()
    expect_refusal(cluster, m1, ETCD_REASONS)
    with ThreadPoolExecutor(1) as pool:
        waiting = pool.submit(ask, cluster, "m1", "--wait", "4m")
        time.sleep(15)
        if waiting.done():
            raise WrongAnswer("--wait ended while m3 was off")
        m3.power_on()
        print("  powered on m3", flush=True)
        answer = waiting.result()
    if "retrying" not in answer.notices:
        raise WrongAnswer("--wait did not retry")
    expect_yes(cluster, m1, answer)
    return True


def one_backend() -> bool:
    """A load balancer that routes only to m1 must rule out m1, and not m2."""
    cluster = Cluster(lists_all_members=False, backends=1)
    expect_refusal(cluster, cluster.nodes[0], {"load-balancer"})
    expect_yes(cluster, cluster.nodes[1])
    return True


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
    "frozen-listed-member": gate(lambda cluster: cluster.nodes[2].freeze("etcd"), lists_all_members=True),
    "recovery": recovery,
    "one-backend": one_backend,
    "worker-webhook": workers.webhook_on_workers,
    "recipes": recipes.run_all,
    "image": image.scenario(lists_all_members=False),
    "image-listed-members": image.scenario(lists_all_members=True),
    "ssh": collecting.scenario,
    "backends-in-maintenance": routing.backends_in_maintenance,
    "stopped-standby": routing.stopped_standby,
    "replaced-node": replacing.scenario,
    "kubeadm-recovery": recovering.scenario,
    "kubeadm-grow": growing.scenario(""),
    "kubeadm-move-endpoint": growing.scenario("--control-plane-endpoint 198.18.0.1:6443"),
    "plan-on-nodes": building.scenario(3, "--emit kubeadm,haproxy,keepalived"),
    "plan-external": building.scenario(7, "--emit kubeadm,nginx,keepalived --topology external --load-balancers 2"),
    "repair-stacked-node": repairing.scenario(repairing.STACKED, "kubeadm.yaml", 1),
    "repair-stacked-quorum": repairing.scenario(repairing.STACKED, "kubeadm.yaml", 2),
    "repair-systemd-node": repairing.scenario(repairing.UNITS, "etcd.service", 1),
    "repair-systemd-quorum": repairing.scenario(repairing.UNITS, "etcd.service", 2),
    "repair-external-member": repairing.scenario(repairing.EXTERNAL, "etcd.service", 1),
    "repair-external-quorum": repairing.scenario(repairing.EXTERNAL, "etcd.service", 2),
    "repair-external-node": repairing.scenario(repairing.EXTERNAL, "kubeadm.yaml", 1),
    "failover-api-server": failover.api_server,
    "failover-vip-holder": failover.vip_holder,
    "failover-external-member": writing.external_member,
    "failover-nginx": writing.member_behind_nginx,
    "table-node": table_row(scheduler_leader),
    "table-load-balancer": table_row(lambda cluster: cluster.balancer),
    "webhooks": webhooks.matching,
}


def run_isolated(name: str) -> int:
    try:
        sandbox.prepare()
        return 0 if SCENARIOS[name]() else 1
    except WrongAnswer as error:
        print(f"  {error}")
        return 1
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
        print(f"{name} (load {os.getloadavg()[0]:.0f})", flush=True)
        status = subprocess.run([*sandbox.ISOLATE, sys.executable, __file__, "--isolated", name]).returncode
        print(f"  {['as predicted', 'NOT as predicted'][status] if status in (0, 1) else 'could not run'}")
        statuses.append(status)
    return 1 if 1 in statuses else 2 if any(statuses) else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
