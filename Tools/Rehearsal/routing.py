"""Paths to the API that do not reach every API server, whatever the config files suggest."""

import json

from building import start
from cluster import Cluster, holds_vip, start_pod, stop_pod
from commands import WrongAnswer, report, require, wait_for
from gate import RECOVERY_SECONDS, ask, expect_refusal, expect_yes, haplan
from layouts import DEDICATED, WITHOUT_PROXY
from machine import Machine
from sandbox import VIP, WORK

CONFIG = "etc/haproxy/haproxy.cfg"
RUNTIME_API = """python3 -c 'import socket, sys
connection = socket.socket(socket.AF_UNIX)
connection.connect("/run/haproxy.socket")
connection.sendall(sys.stdin.buffer.read())
print(connection.makefile().read())'"""


def add_runtime_api(machine: Machine) -> None:
    if (config := machine.files / CONFIG).exists():
        setting = "stats socket /run/haproxy.socket level admin"
        config.write_text(config.read_text().replace("\nglobal\n", f"\nglobal\n    {setting}\n"))


def wait_for_backends(cluster: Cluster, **states: str) -> None:
    """Waits until each running HAProxy has exactly these backends, in states such as UP or MAINT."""
    def running(host: Machine) -> dict[str, str]:
        lines = host.call(RUNTIME_API, "show stat kube-apiserver 4 -1\n").stdout.splitlines()[1:]
        return {row[1]: row[17] for row in (line.split(",") for line in lines if line)}

    require(lambda: all(running(host) == states for host in cluster.balancers), 60, f"the backends are not {states}")
    require(lambda: all(cluster.write() for _ in range(6)), 60, "the VIP does not serve")


def run_with_only_m1(cluster: Cluster) -> None:
    """Reloads HAProxy without m2 and m3, and keeps the complete config as haproxy.cfg.all."""
    for host in cluster.balancers:
        host.output(f"sed -i.all '/server m[23] /d' /{CONFIG}; systemctl reload haproxy")
    wait_for_backends(cluster, m1="UP")


def one_backend() -> bool:
    """A load balancer that routes only to m1 must rule out m1, and not m2."""
    cluster = start(DEDICATED, add_runtime_api)
    run_with_only_m1(cluster)
    expect_refusal(cluster, cluster["m1"], {"load-balancer"})
    expect_yes(cluster, cluster["m2"])
    return True


def backends_in_maintenance() -> bool:
    """m1 may go only once HAProxy routes to another API server, whatever haproxy.cfg lists."""
    cluster = start(DEDICATED, add_runtime_api)
    m1, ssh = cluster["m1"], cluster.ssh_options

    report("m2 and m3 are in maintenance")
    for host in cluster.balancers:
        host.output(RUNTIME_API, "set server kube-apiserver/m2 state maint; set server kube-apiserver/m3 state maint\n")
    wait_for_backends(cluster, m1="UP", m2="MAINT", m3="MAINT")
    expect_refusal(cluster, m1, {"load-balancer"}, *ssh)

    report("haproxy.cfg lists all three, but the running config has only m1")
    run_with_only_m1(cluster)
    for host in cluster.balancers:
        host.output(f"mv /{CONFIG}.all /{CONFIG}")
    expect_refusal(cluster, m1, {"load-balancer"}, *ssh)

    report("HAProxy is reloaded")
    for host in cluster.balancers:
        host.output("systemctl reload haproxy")
    wait_for_backends(cluster, m1="UP", m2="UP", m3="UP")
    expect_yes(cluster, m1, ask("m1", *ssh))
    return True


def stopped_standby() -> bool:
    """The VIP's holder may go only while both keepalived and HAProxy run on the standby."""
    cluster = start(DEDICATED, add_runtime_api)
    (holder, standby), ssh = cluster.balancers, cluster.ssh_options
    require(lambda: holds_vip(holder), 60, f"{holder.name} does not hold the VIP")
    # The outage is certain only if the input shows that these are the only holders of the VIP.
    reasons = {"outage", "incomplete-input"}
    for unit in ("keepalived", "haproxy"):
        report(f"{unit} is stopped on {standby.name}")
        standby.output(f"systemctl stop {unit}")
        expect_refusal(cluster, holder, reasons, *ssh)
        standby.output(f"systemctl start {unit}")
    report(f"both run on {standby.name}")
    wait_for_backends(cluster, m1="UP", m2="UP", m3="UP")
    answer = ask(holder.name, *ssh)
    expect_yes(cluster, holder, answer)
    if "load-balancer" in answer.unchecked:
        raise WrongAnswer("the yes lists the load balancer as not checked")
    return True


def predicts_writes(*failures: str) -> bool:
    result = haplan("what-if", "holders.json", "-o", "json", *(f"--fail={failure}" for failure in failures))
    services = json.loads(result.stdout)["clusters"][0]["services"]
    return bool(next(service for service in services if service["name"] == "api-write")["status"] == "works")


def vip_without_proxy() -> bool:
    """Such a VIP needs one machine that can hold it and whose own API server works. Here, m3 cannot hold it."""
    cluster = start(WITHOUT_PROXY)
    m1, m2, m3 = cluster.nodes
    m3.output("systemctl disable --now keepalived; rm /etc/keepalived/keepalived.conf")
    (WORK / "holders.json").write_text(json.dumps({
        "apiVersion": "haplan.dev/v1alpha1", "kind": "Cluster", "metadata": {"name": "lab"},
        "spec": {"controlPlane": {"endpoint": f"{VIP}:6443",
                                  "nodes": [{"name": node.name, "address": node.address} for node in cluster.nodes]},
                 "etcd": "stacked",
                 "loadBalancers": [{"name": f"vip-{node.name}", "kind": "keepalived", "node": node.name, "vip": VIP}
                                   for node in (m1, m2)]}}))
    require(lambda: holds_vip(m1), 60, "m1 does not hold the VIP")
    approves_healthy = ask("m1", *cluster.ssh_options).reason == "safe"
    stop_pod(m2, "kube-apiserver")
    require(lambda: not m2.succeeds("pgrep -x kube-apiserver"), 120, "the API server on m2 did not stop")
    report("the API server on m2 is stopped")
    approves_broken = ask("m1", *cluster.ssh_options).reason == "safe"
    m1.power_off()
    require(lambda: cluster.write(node=m3), RECOVERY_SECONDS, "m3 accepts no write of its own")
    results = [approves_healthy, not approves_broken]
    for failures, seconds in ((["node=m1", "api-server=m2"], 30), (["node=m1"], 120)):
        predicted, observed = predicts_writes(*failures), wait_for(cluster.write, seconds)
        report(f"{' plus '.join(failures)}: predicted {'up' if predicted else 'down'}, "
               f"observed {'up' if observed else 'down'}")
        results.append(predicted == observed)
        if len(failures) > 1:
            start_pod(m2, "kube-apiserver")
    return all(results)
