"""Load balancers whose config files are correct, but do not describe what is running."""

from gate import WrongAnswer, ask, expect_refusal, expect_yes
from kubeadm import KubeadmCluster


def backends_in_maintenance() -> bool:
    """m1 may go only once HAProxy routes to another API server, whatever haproxy.cfg lists."""
    cluster = KubeadmCluster()
    m1, pair, ssh = cluster.nodes[0], cluster.balancers, cluster.ssh_options()

    print("  m2 and m3 are in maintenance", flush=True)
    for host in pair.hosts:
        host.command("set server api/m2 state maint; set server api/m3 state maint")
    pair.wait_for_backends(m2="MAINT", m3="MAINT")
    expect_refusal(cluster, m1, {"load-balancer"}, *ssh)

    print("  haproxy.cfg lists all three, but the running config has only m1", flush=True)
    pair.configure([m1])
    pair.reload()
    pair.configure(cluster.nodes)
    expect_refusal(cluster, m1, {"load-balancer"}, *ssh)

    print("  HAProxy is reloaded", flush=True)
    pair.reload()
    expect_yes(cluster, m1, ask(cluster, "m1", *ssh))
    return True


def stopped_standby() -> bool:
    """lb1 may go only while both keepalived and HAProxy run on lb2."""
    cluster = KubeadmCluster()
    (lb1, lb2), ssh = cluster.balancers.hosts, cluster.ssh_options()
    # Nothing shows that lb1 and lb2 are the only holders of the VIP, so an outage is not certain.
    reasons = {"incomplete-input"}

    print("  keepalived is stopped on lb2", flush=True)
    lb2.stop("keepalived")
    expect_refusal(cluster, lb1, reasons, *ssh)

    print("  HAProxy is stopped on lb2", flush=True)
    lb2.start_keepalived()
    lb2.stop("haproxy")
    expect_refusal(cluster, lb1, reasons, *ssh)

    print("  both run on lb2", flush=True)
    lb2.start_haproxy()
    cluster.balancers.wait_for_backends()
    answer = ask(cluster, "lb1", *ssh)
    expect_yes(cluster, lb1, answer)
    if "load-balancer" in answer.unchecked:
        raise WrongAnswer("the yes lists the load balancer as not checked")
    return True
