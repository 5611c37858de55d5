"""A healthy cluster in which m4 has replaced m3, and still names m3 in --initial-cluster."""

import json
import re

from gate import WrongAnswer, ask, expect_yes, haplan
from hosts import Host
from kubeadm import KubeadmCluster


def check_has_no_error(cluster: KubeadmCluster, *options: str) -> bool:
    result = haplan(cluster, "check", "live:", "-o", "json", *options)
    print(f"  {' '.join(['check live:', *options])}: status {result.returncode}", flush=True)
    if result.returncode not in (0, 1):
        raise WrongAnswer(result.stderr[-300:])
    errors = [finding for finding in json.loads(result.stdout)["findings"] if finding["severity"] == "error"]
    for error in errors:
        print(f"    [{error['rule']}] {error['message'][:150]}")
    return not errors


def status_is_healthy(cluster: KubeadmCluster) -> bool:
    result = haplan(cluster, "status")
    output = result.stdout + result.stderr
    agrees = result.returncode == 0 and not re.search(r"\bm3\s+is\s+not\s+responding", output)
    print(f"  status: status {result.returncode}", flush=True)
    for line in output.splitlines()[:1 if agrees else None]:
        print(f"    {line}")
    return agrees


def scenario() -> bool:
    cluster = KubeadmCluster()
    m1, m2, m3 = cluster.nodes
    m4 = Host("m4", "198.18.0.4")
    cluster.join(m4)
    cluster.balancers.configure([m1, m2, m4])
    cluster.balancers.reload()
    cluster.remove(m3)
    ssh = cluster.ssh_options()
    results = [
        check_has_no_error(cluster),
        check_has_no_error(cluster, *ssh),
        status_is_healthy(cluster),
        # The API alone cannot show that etcd has dropped m3.
        ask(cluster, "m1").reason in ("safe", "member-list"),
    ]
    expect_yes(cluster, m1, ask(cluster, "m1", *ssh))
    return all(results)
