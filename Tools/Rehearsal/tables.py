"""Compares the loss of one machine with the prediction of `table`."""

import json
from collections.abc import Callable

from building import start
from cluster import Cluster
from commands import report, require, wait_for
from gate import RECOVERY_SECONDS, haplan
from layouts import DEDICATED
from machine import Machine
from sandbox import WORK


def scheduler_leader(cluster: Cluster) -> Machine:
    return cluster[cluster.scheduler_lease()["holderIdentity"].partition("_")[0]]


def scenario(choose: Callable[[Cluster], Machine]) -> Callable[[], bool]:
    """Returns a scenario for a cluster whose only load balancer is m4."""
    def rehearse() -> bool:
        cluster = start(DEDICATED)
        cluster["m5"].power_off()
        require(cluster.write, 60, "m4 does not serve the VIP")
        (WORK / "cluster.yaml").write_text(json.dumps({
            "apiVersion": "haplan.dev/v1alpha1", "kind": "Cluster", "metadata": {"name": "rehearsal"},
            "spec": {"controlPlane": {"nodes": [{"name": n.name, "address": n.address} for n in cluster.nodes]},
                     "etcd": "stacked", "loadBalancers": [{"name": "m4", "kind": "haproxy"}]}}))
        table = json.loads(haplan("table", "-o", "json", "cluster.yaml").stdout)
        services = {service["name"]: service for service in table["clusters"][0]["services"]}
        victim = choose(cluster)
        victim.power_off()
        # A renewal that was in flight at the power cut must not count.
        wait_for(cluster.scheduler_lease, RECOVERY_SECONDS)
        before = cluster.scheduler_lease().get("renewTime")
        probes: dict[str, Callable[[], bool]] = {
            "api-write": cluster.write,
            "scheduling": lambda: cluster.scheduler_lease().get("renewTime", before) != before}
        agrees = True
        for name, probe in probes.items():
            predicted = f"machine:{victim.name}" not in services[name]["singlePointsOfFailure"]
            observed = wait_for(probe, RECOVERY_SECONDS)
            words = ["up" if state else "down" for state in (predicted, observed)]
            report(f"without {victim.name}, {name}: predicted {words[0]}, observed {words[1]}")
            agrees = agrees and predicted == observed
        return agrees
    return rehearse
