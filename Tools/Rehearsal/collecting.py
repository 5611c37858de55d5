"""Collects evidence with `--ssh` from a cluster with external etcd, whose members have no pods."""

from building import start
from commands import report, wait_for
from draining import ETCD_QUOTA
from gate import haplan
from layouts import EXTERNAL
from machine import Machine

# Signs the API server's certificate again, for five days.
SHORTEN_CERTIFICATE = """cd /etc/kubernetes/pki
openssl x509 -x509toreq -in apiserver.crt -key apiserver.key -copy_extensions copy -out short.csr
openssl x509 -req -in short.csr -copy_extensions copy -CA ca.crt -CAkey ca.key -days 5 -out short.crt
mv short.crt apiserver.crt"""


def lower_quota(machine: Machine) -> None:
    if (unit := machine.files / "etc/systemd/system/etcd.service").exists():
        unit.write_text(unit.read_text().replace("--name=", f"--quota-backend-bytes={ETCD_QUOTA} --name="))


def expect(command: str, status: int, *texts: str) -> bool:
    result = haplan(*command.split(), "--isolated")
    output = result.stdout + result.stderr
    agrees = result.returncode == status and all(text in output for text in texts)
    lines = [line for line in output.splitlines() if not agrees or any(text in line for text in texts)]
    report("\n  ".join([f"haplan {command}: status {result.returncode}", *lines]))
    return agrees


def scenario() -> bool:
    cluster = start(EXTERNAL, lower_quota)
    _, m2, m3, m4, m5 = cluster.machines
    ssh = " ".join(cluster.ssh_options)
    m2.output(SHORTEN_CERTIFICATE)
    m2.output("sed -i.all '/server m1 /d' /etc/haproxy/haproxy.cfg")
    # Without etcdctl, the script has to use etcd's HTTP gateway.
    m5.output("rm /usr/local/bin/etcdctl")
    while int(cluster.etcd(m3, "maintenance/status")["dbSize"]) < 0.9 * ETCD_QUOTA:
        cluster.put(m3, 1 << 19)
    results = [
        expect(f"check live: {ssh} --fail-on warning", 1,
               "certificate apiserver on m2 expires", "[etcd-quota-near]", "[lb-backend-missing]"),
        expect("check live: --ssh m5 --fail-on warning", 1, "m5:/etcdctl/endpoint-status"),
    ]
    m2.output("mv /etc/haproxy/haproxy.cfg.all /etc/haproxy/haproxy.cfg")
    results += [expect("can-drain m1", 2, "cannot tell"), expect(f"can-drain m3 {ssh}", 0, "yes: ")]
    m4.output("systemctl stop etcd")
    results.append(expect(f"can-drain m3 {ssh}", 1, "no: "))
    m3.power_off()
    writes = wait_for(cluster.write, 20)
    report(f"without m3 and the member on m4, writes {'pass' if writes else 'fail'}")
    return all(results) and not writes
