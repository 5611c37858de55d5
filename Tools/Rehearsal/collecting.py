"""Collects evidence through a real sshd on each machine, from a cluster whose etcd is a unit on TLS."""

import base64
import json
import os
import shutil
import signal
import ssl
import subprocess
import urllib.request
from typing import Any

from cluster import ETCD_QUOTA, Cluster
from hosts import Host, write, write_manifests
from sandbox import WORK, Machine, run, wait_for

PKI = WORK / "pki"
HOSTS = "m1,m2,m3,lb"


def issue(name: str, days: int) -> None:
    """Writes NAME.crt and NAME.key. The CA signs every other certificate, for all addresses of the cluster."""
    addresses = ",".join(f"IP:{address}" for address in ["127.0.0.1", *(f"198.18.0.{n}" for n in (1, 2, 3, 10))])
    signing = [] if name == "ca" else [
        "-CA", f"{PKI}/ca.crt", "-CAkey", f"{PKI}/ca.key", "-addext", f"subjectAltName={addresses}",
        "-addext", "basicConstraints=CA:FALSE"]
    run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-days", str(days),
        "-subj", f"/CN={name}", "-keyout", f"{PKI}/{name}.key", "-out", f"{PKI}/{name}.crt", *signing)


class UnitCluster(Cluster):
    """kubespray's layout: etcd has no pods, and every API server lists all members."""

    machine_type = Host

    def __init__(self) -> None:
        PKI.mkdir()
        for name, days in {"ca": 3650, "etcd": 365, "m1": 365, "m2": 5, "m3": 365}.items():
            issue(name, days)
        super().__init__(lists_all_members=True, backends=2)

    def flags(self, node: Machine) -> dict[str, list[str]]:
        flags = {program: [flag.replace("http://", "https://") for flag in own]
                 for program, own in super().flags(node).items()}
        for prefix in ("", "peer-"):
            flags["etcd"] += [f"--{prefix}cert-file={PKI}/etcd.crt", f"--{prefix}key-file={PKI}/etcd.key",
                              f"--{prefix}trusted-ca-file={PKI}/ca.crt", f"--{prefix}client-cert-auth=true"]
        flags["kube-apiserver"] += [
            f"--etcd-cafile={PKI}/ca.crt", f"--etcd-certfile={PKI}/etcd.crt", f"--etcd-keyfile={PKI}/etcd.key",
            f"--tls-cert-file={PKI}/{node.name}.crt", f"--tls-private-key-file={PKI}/{node.name}.key"]
        return flags

    def static_pods(self, node: Machine) -> dict[str, list[str]]:
        return {program: flags for program, flags in self.flags(node).items() if program != "etcd"}

    def start_balancer(self) -> None:
        super().start_balancer()
        write(self.balancer, "haproxy/haproxy.cfg", (WORK / "haproxy.cfg").read_text())

    def probe(self, node: Machine, program: str) -> bool:
        return program == "etcd" or super().probe(node, program)

    def register(self, node: Machine) -> None:
        flags = " ".join(self.flags(node)["etcd"])
        write(node, "systemd/system/etcd.service", f"[Service]\nExecStart=/usr/bin/etcd {flags}\n")
        write_manifests(node, self.static_pods(node))
        super().register(node)

    def etcd(self, path: str, body: dict[str, str]) -> dict[str, Any]:
        context = ssl.create_default_context(cafile=PKI / "ca.crt")
        context.load_cert_chain(PKI / "etcd.crt", PKI / "etcd.key")
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=context))
        return json.load(opener.open(f"https://{self.nodes[0].address}:2379/v3/{path}", json.dumps(body).encode(), 30))

    def fill(self, share: float) -> None:
        value = base64.b64encode(os.urandom(1 << 19)).decode()
        while int(self.etcd("maintenance/status", {})["dbSize"]) < share * ETCD_QUOTA:
            self.etcd("kv/put", {"key": base64.b64encode(b"/filler").decode(), "value": value})


def scenario() -> bool:
    cluster = UnitCluster()
    # m3 has no working etcdctl, so the script has to use etcd's HTTP gateway there.
    run(*cluster.nodes[2].enter, "mount", "--bind", "/bin/false", str(shutil.which("etcdctl")))

    def expect(command: str, status: int, *texts: str) -> bool:
        result = subprocess.run([os.environ["HAPLAN"], *command.split(), "--isolated"], capture_output=True, text=True,
                                env={**os.environ, "KUBECONFIG": cluster.kubeconfig, "COLUMNS": "400"})
        output = result.stdout + result.stderr
        agrees = result.returncode == status and all(text in output for text in texts)
        print(f"  haplan {command}: status {result.returncode}", flush=True)
        for line in output.splitlines():
            if not agrees or any(text in line for text in texts):
                print(f"    {line}")
        return agrees

    cluster.fill(0.9)
    results = [
        expect(f"check live: --ssh {HOSTS} --fail-on warning", 1,
               "certificate apiserver on m2 expires", "[etcd-quota-near]", "[lb-backend-missing]"),
        expect("check live: --ssh m3 --fail-on warning", 1, "m3:/etcdctl/endpoint-status"),
        expect("can-drain m1", 2, "cannot tell"),
        expect(f"can-drain m1 --ssh {HOSTS}", 0, "yes: "),
    ]
    cluster.nodes[2].send_signal("etcd", signal.SIGKILL)
    results.append(expect(f"can-drain m1 --ssh {HOSTS}", 1, "no: "))
    cluster.nodes[0].power_off()
    writes = wait_for(cluster.write, 20)
    print(f"  without m1 and m3's member, writes {'pass' if writes else 'fail'}")
    return all(results) and not writes
