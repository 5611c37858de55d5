"""Collects evidence through a real sshd on each machine, from a cluster whose etcd is a unit on TLS."""

import base64
import json
import os
import shutil
import ssl
import subprocess
import urllib.request
from pathlib import Path
from typing import Any

from cluster import ETCD_QUOTA, Cluster
from sandbox import WORK, Machine, SetupError, run, wait_for

PKI = WORK / "pki"
HOSTS = "m1,m2,m3,lb"
# sshd cannot drop privileges in a user namespace, so it runs as this ordinary user.
USER_ID = 1000


def issue(name: str, days: int) -> None:
    """Writes NAME.crt and NAME.key. The CA signs every other certificate, for all addresses of the cluster."""
    addresses = ",".join(f"IP:{address}" for address in ["127.0.0.1", *(f"198.18.0.{n}" for n in (1, 2, 3, 10))])
    signing = [] if name == "ca" else [
        "-CA", f"{PKI}/ca.crt", "-CAkey", f"{PKI}/ca.key", "-addext", f"subjectAltName={addresses}",
        "-addext", "basicConstraints=CA:FALSE"]
    run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-days", str(days),
        "-subj", f"/CN={name}", "-keyout", f"{PKI}/{name}.key", "-out", f"{PKI}/{name}.crt", *signing)


def write(machine: Machine, path: str, text: str) -> None:
    """Writes a file in the machine's own /etc."""
    file = WORK / f"{machine.name}-etc" / path
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(text)


class UnitCluster(Cluster):
    """kubespray's layout: etcd has no pods, and every API server lists all members."""

    def __init__(self) -> None:
        PKI.mkdir()
        for name, days in {"ca": 3650, "etcd": 365, "m1": 365, "m2": 5, "m3": 365}.items():
            issue(name, days)
        self.is_registering = False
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
        if self.is_registering:
            del flags["etcd"]
        return flags

    def start_balancer(self) -> None:
        super().start_balancer()
        write(self.balancer, "haproxy/haproxy.cfg", (WORK / "haproxy.cfg").read_text())

    def probe(self, node: Machine, program: str) -> bool:
        return program == "etcd" or super().probe(node, program)

    def register(self, node: Machine) -> None:
        self.is_registering = False
        for program, flags in self.flags(node).items():
            if program == "etcd":
                write(node, "systemd/system/etcd.service", f"[Service]\nExecStart=/usr/bin/etcd {' '.join(flags)}\n")
                continue
            write(node, f"kubernetes/manifests/{program}.yaml", json.dumps({
                "apiVersion": "v1", "kind": "Pod", "metadata": {"name": program},
                "spec": {"containers": [{"name": program, "command": [program, *flags]}]}}, indent=2))
        self.is_registering = True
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


def start_ssh(machines: list[Machine]) -> str:
    """Starts sshd on each machine, with its own /etc. Returns a PATH whose `ssh` can log in to them."""
    home = WORK / "ssh"
    home.mkdir()
    run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", f"{home}/key")
    (home / "known_hosts").write_text("* " + (home / "key.pub").read_text())
    (home / "config").write_text(
        "".join(f"Host {machine.name}\n  HostName {machine.address}\n" for machine in machines)
        + f"Host *\n  User operator\n  Port 2222\n  IdentityFile {home}/key\n  UserKnownHostsFile {home}/known_hosts\n")
    (home / "ssh").write_text(f'#!/bin/sh\nexec {shutil.which("ssh")} -F {home}/config "$@"\n')
    (home / "ssh").chmod(0o755)
    for machine in machines:
        etc = WORK / f"{machine.name}-etc"
        write(machine, "passwd", f"operator:x:{USER_ID}:{USER_ID}::/:/bin/sh\n")
        write(machine, "sshd_config", f"ListenAddress {machine.address}:2222\nHostKey {home}/key\nPidFile none\n"
              f"AuthorizedKeysFile {home}/key.pub\nStrictModes no\nSetEnv PATH={os.environ['PATH']}\n")
        if Path("/etc/alternatives").is_dir():
            shutil.copytree("/etc/alternatives", etc / "alternatives", symlinks=True)
        # m3 has no working etcdctl, so the script has to use etcd's HTTP gateway there.
        hide = f"mount --bind /bin/false {shutil.which('etcdctl')}" if machine.name == "m3" else "true"
        machine.start("unshare", "-m", "sh", "-ec",
                      f"mount --bind {etc} /etc; mount -t tmpfs tmpfs /lib/systemd; {hide}; "
                      f"exec unshare --map-user={USER_ID} --map-group={USER_ID} {shutil.which('sshd')} -De -f /etc/sshd_config")
    for machine in machines:
        if not wait_for(lambda: subprocess.run([home / "ssh", machine.name, "true"], capture_output=True).returncode == 0, 30):
            raise SetupError(f"cannot log in to {machine.name}")
    return f"{home}:{os.environ['PATH']}"


def scenario() -> bool:
    if missing := [program for program in ("ssh", "sshd", "openssl", "curl", "etcdctl") if not shutil.which(program)]:
        raise SetupError(f"{missing[0]} is not on the PATH")
    cluster = UnitCluster()
    path = start_ssh([*cluster.nodes, cluster.balancer])

    def expect(command: str, status: int, *texts: str) -> bool:
        result = subprocess.run([os.environ["HAPLAN"], *command.split(), "--isolated"], capture_output=True, text=True,
                                env={**os.environ, "PATH": path, "KUBECONFIG": cluster.kubeconfig, "COLUMNS": "400"})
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
    cluster.nodes[2].processes["etcd"].kill()
    results.append(expect(f"can-drain m1 --ssh {HOSTS}", 1, "no: "))
    cluster.nodes[0].power_off()
    writes = wait_for(cluster.write, 20)
    print(f"  without m1 and m3's member, writes {'pass' if writes else 'fail'}")
    return all(results) and not writes
