"""Runs the runbook that replaces a working node, together with the HAProxy and keepalived on it."""

import re

from building import install_prerequisites, start
from cluster import Cluster, holds_vip
from commands import WrongAnswer, report, require
from following import Operator
from layouts import PLAN, STACKED
from machine import Machine, boot
from sandbox import WORK

HAPROXY = "/etc/haproxy/haproxy.cfg"
KEEPALIVED = "/etc/keepalived/keepalived.conf"


class BalancerMover(Operator):
    """Sets up the new load balancer with the config of the one that it replaces."""

    def __init__(self, cluster: Cluster, old: Machine) -> None:
        super().__init__(cluster)
        self.old = old

    def add_balancer(self, script: str, machine: Machine) -> None:
        install_prerequisites(script, machine)
        config = self.old.output(f"cat {KEEPALIVED}")
        config = config.replace(f"unicast_src_ip {self.old.address}", f"unicast_src_ip {machine.address}")
        machine.write(KEEPALIVED, config.replace("unicast_peer {", f"unicast_peer {{\n{self.old.address}") + "\n")
        machine.write(HAPROXY, self.old.output(f"cat {HAPROXY}") + "\n")

        # The backend stays commented out until the runbook adds it.
        for balancer in [*self.cluster.balancers, machine]:
            balancer.output(f"echo '#    server {machine.name} {machine.address}:6443' >>{HAPROXY}")

        if "unicast_peer" in script:
            for peer in self.cluster.balancers:
                peer.output(f"sed -i '/unicast_peer/a {machine.address}' {KEEPALIVED}; systemctl reload keepalived")


def scenario() -> bool:
    m1, m2, m3 = start(STACKED).machines
    m4, = boot("m4")
    spec = (PLAN / "cluster.yaml").read_text().partition("  sources:")[0]
    (WORK / "new.yaml").write_text(re.sub(r"\bm3\b", m4.name, spec).replace(m3.address, m4.address))
    BalancerMover(Cluster([m1, m2, m3, m4]), m3).migrate("plan/cluster.yaml new.yaml")

    m3.power_off()
    cluster = Cluster([m1, m2, m4])
    cluster.wait_until_ready()
    holders = [machine.name for machine in cluster.machines if holds_vip(machine)]
    if len(holders) != 1:
        raise WrongAnswer(f"the VIP must be on one machine, but is on {holders}")

    for machine in (m1, m2):
        machine.output("systemctl stop keepalived")
    require(lambda: holds_vip(m4), 30, "the new load balancer did not take the VIP")
    report("m4 holds the VIP")
    m1.power_off()
    cluster.check_data("without m1")
    return True
