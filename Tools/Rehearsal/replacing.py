"""A healthy cluster in which m6 has replaced m3, and still names m3 in --initial-cluster."""

import json
import re

from building import start
from cluster import Cluster
from commands import WrongAnswer, report
from gate import ask, expect_yes, haplan
from growing import join
from layouts import DEDICATED
from machine import boot
from sandbox import workstation


def check_has_no_error(*options: str) -> bool:
    result = haplan("check", "live:", "-o", "json", *options)
    report(f"{' '.join(['check live:', *options])}: status {result.returncode}")
    if result.returncode not in (0, 1):
        raise WrongAnswer(result.stderr[-300:])
    errors = [finding for finding in json.loads(result.stdout)["findings"] if finding["severity"] == "error"]
    for error in errors:
        report(f"[{error['rule']}] {error['message'][:150]}")
    return not errors


def status_is_healthy() -> bool:
    result = haplan("status")
    output = result.stdout + result.stderr
    report(f"status: status {result.returncode}\n{output}")
    return result.returncode == 0 and not re.search(r"\bm3\s+is\s+not\s+responding", output)


def scenario() -> bool:
    old = start(DEDICATED)
    m1, m3, (m6,) = old["m1"], old["m3"], boot("m6")
    join(m1, m6, is_control_plane=True)
    for host in old.balancers:
        host.output(f"sed -i 's/m3 {m3.address}/m6 {m6.address}/' /etc/haproxy/haproxy.cfg; systemctl reload haproxy")
    m3.output("kubeadm reset -f")
    m3.power_off()
    cluster = Cluster([machine for machine in old.machines if machine is not m3] + [m6])
    cluster.wait_until_ready()
    # The API server's identity lease stays for an hour, but the pods go with the node.
    workstation("kubectl delete node m3; kubectl delete pods -A --field-selector spec.nodeName=m3 --force")
    results = [
        check_has_no_error(),
        check_has_no_error(*cluster.ssh_options),
        status_is_healthy(),
        # The API alone cannot show that etcd has dropped m3.
        ask("m1").reason in ("safe", "member-list"),
    ]
    expect_yes(cluster, m1, ask("m1", *cluster.ssh_options))
    return all(results)
