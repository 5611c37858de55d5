"""Builds clusters by following the README that `plan --emit` writes, and powers off each machine in turn."""

import json
import os
import re
import shutil
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path

import runtime
from cluster import ENDPOINT
from gate import WrongAnswer
from hosts import write
from recovering import KUBECTL, Node, check_data
from sandbox import WORK, SetupError, wait_for

SYSTEMD = str(Path(__file__).resolve().with_name("systemd.py"))
PLAN = WORK / "plan"
KUBECONFIG = WORK / "admin.conf"


class Server(Node):
    """A machine with the prerequisites that the steps list, and nothing else."""

    def __init__(self, name: str, address: str) -> None:
        if not (WORK / "bin").exists():
            install_commands()
        super().__init__(name, address)
        # A user namespace has only one user.
        self.output("for user in haproxy nobody; do echo $user:x:0:0::/:/bin/sh; done >>/etc/passwd")
        write(self, "group", "root:x:0:\nhaproxy:x:0:\nnogroup:x:0:\n")
        write(self, "nginx/modules-enabled/stream.conf", "load_module /usr/lib/nginx/modules/ngx_stream_module.so;\n")
        self.output("echo 1 >/proc/sys/net/ipv4/ip_forward")
        self.start("systemctl")


def install_commands() -> None:
    """Puts systemctl, scp and kubeadm on the PATH, and starts the container runtime."""
    runtime.serve()
    commands = {
        "systemctl": f'exec "{sys.executable}" -S "{SYSTEMD}" "$@"',
        "scp": f'home={WORK}/home/${{3%%:*}}; mkdir -p "$home" && cp "$1" "$2" "$home/${{3#*:}}"',
        # A scenario cannot choose its kernel, and Debian 12's etcd is older than kubeadm accepts.
        "kubeadm": "IGNORED=--ignore-preflight-errors=SystemVerification,ExternalEtcdVersion\n"
                   'case "$1 $2" in *\\ phase) ;; init* | join*) set -- "$@" $IGNORED ;; esac\n'
                   f'exec {shutil.which("kubeadm")} "$@"',
    }
    (WORK / "bin").mkdir()
    (WORK / "bin/haplan").symlink_to(os.environ["HAPLAN"])
    for name, script in commands.items():
        (WORK / "bin" / name).write_text(f"#!/bin/sh\n{script}\n")
        (WORK / "bin" / name).chmod(0o755)
    os.environ["PATH"] = f"{WORK}/bin:{os.environ['PATH']}"


def workstation(script: str, directory: Path = WORK) -> str:
    """Returns the output of a script, which must succeed."""
    result = subprocess.run(["sh", "-ec", script], cwd=directory, stdin=subprocess.DEVNULL, capture_output=True,
                            env={"PATH": os.environ["PATH"], "HOME": str(WORK), "KUBECONFIG": str(KUBECONFIG)},
                            text=True, check=False)
    if result.returncode:
        raise WrongAnswer(f"failed:\n{script}\n{(result.stdout + result.stderr)[-1500:]}")
    return result.stdout


def fill_in_credentials(output: str) -> None:
    """Copies the values of a printed join command into the join configs, as the README asks."""
    if found := re.search(r"^kubeadm join \S+ --token (\S+) \S+ (\S+) .*--certificate-key (\S+)", output, re.MULTILINE):
        for file in WORK.glob("home/*/*/kubeadm.yaml"):
            text = file.read_text()
            for name, value in zip(("join token", "CA certificate hash", "certificate key"), found.groups(), strict=True):
                text = re.sub(rf"\S+  # replace: {name}", f'"{value}"', text)
            file.write_text(text)


def link_admin_kubeconfig(server: Server) -> None:
    """The checks use admin.conf, but a control plane under systemd has only super-admin.conf."""
    if (PLAN / server.name / "kube-apiserver.service").exists():
        server.output("ln -s super-admin.conf /etc/kubernetes/admin.conf")


def build(count: int, options: str) -> list[Server]:
    """Plans for a list of servers, and runs every command in the README."""
    servers = [Server(f"m{n}", f"198.18.0.{n}") for n in range(1, count + 1)]
    (WORK / "servers.json").write_text(json.dumps({
        "name": "lab", "vip": ENDPOINT, "servers": [{"name": s.name, "ip": s.address} for s in servers]}))
    workstation(f"haplan plan servers.json {options} --kubernetes-version $(kubeadm version -o short) --output-folder plan")
    if "systemd" in options:
        # kubeadm creates the CAs on the workstation, and needs a default route. No machine has this address.
        workstation("ip route add default via 198.18.0.253")
    steps = re.findall(r"^On ([^\n]*):\n\n```sh\n(.*?)```", (PLAN / "README.md").read_text(), re.MULTILINE | re.DOTALL)
    for place, script in steps[:-1]:
        if place == "your workstation":
            workstation(script, PLAN)
        for server in (server for server in servers if server.name in re.findall(r"\w+", place)):
            if "clusterrolebinding" in script:
                wait_for(lambda: servers[0].call(f"curl -skf -m 3 https://{ENDPOINT}:6443/readyz").returncode == 0, 120)
            fill_in_credentials(server.output(f"set -e; cd {WORK}/home/{server.address}/{server.name}\n{script}"))
    for server in servers:
        link_admin_kubeconfig(server)
    KUBECONFIG.write_text(servers[0].output("cat /etc/kubernetes/admin.conf"))
    wait_until_ready(servers)
    # The kubelets report their pods every 10 s.
    time.sleep(12)
    print("  " + workstation(steps[-1][1], PLAN).strip().replace("\n", "\n  "), flush=True)
    return servers


def wait_until_ready(servers: list[Server]) -> None:
    """Waits for every API server and etcd member."""
    probes = {"kubernetes/admin.conf": "https://127.0.0.1:6443/readyz",
              "systemd/system/etcd.service": "http://127.0.0.1:2381/health"}
    script = " && ".join(f"{{ [ ! -e /etc/{file} ] || curl -skf -m 3 {url}; }}" for file, url in probes.items())
    if not wait_for(lambda: all(server.call(script).returncode == 0 for server in servers), 180):
        raise SetupError("the control plane did not become ready")


def scenario(count: int, options: str) -> Callable[[], bool]:
    def run() -> bool:
        servers = build(count, options)
        servers[0].output(f"{KUBECTL} create configmap before --from-literal=state=kept")
        for victim in servers:
            victim.power_off()
            check_data(next(server for server in servers if server.is_on), f"without {victim.name}")
            victim.power_on()
            wait_until_ready(servers)
        return True
    return run
