"""Builds clusters by following the README that `plan --emit` writes."""

import hashlib
import json
import re
import shutil
import time
from collections.abc import Callable

from cluster import Cluster
from commands import WrongAnswer, report, require, run
from disk import CACHE, KUBERNETES_VERSION
from layouts import PLAN, Layout
from machine import Machine, boot, power_on
from sandbox import ADDRESSES, VIP, WORK, disks, workstation

SAVED = CACHE / "clusters"
APT = "DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-download --no-install-recommends"
# The manual work that an instruction asks for. A machine gets nothing that no instruction names.
PREREQUISITES = {
    r"Install haproxy": f"{APT} haproxy",
    r"Install nginx with its stream module": f"{APT} nginx libnginx-mod-stream",
    r"Install [^.]*keepalived": f"{APT} keepalived",
    r"Install etcd, etcdctl and etcdutl": "ln -sf /opt/etcd/* /usr/local/bin/",
    r"Install the three Kubernetes servers": "ln -sf /opt/kubernetes/* /usr/local/bin/",
    r"Enable the kubelet": "systemctl -q enable kubelet",
}


def install_prerequisites(instructions: str, machine: Machine) -> None:
    for pattern, script in PREREQUISITES.items():
        if re.search(pattern, " ".join(instructions.split())):
            machine.output(script)


def plan(layout: Layout) -> str:
    """Writes the plan, and returns a key that changes with its files, and daily."""
    servers = [{"name": f"m{n}", "ip": ADDRESSES[f"m{n}"], "rack": f"r{(n - 1) % 3 + 1}"}
               for n in range(1, layout.count + 1)]
    (WORK / "servers.json").write_text(json.dumps({"name": "lab", "vip": VIP, "servers": servers}))
    workstation(f"haplan plan servers.json {layout.options} --kubernetes-version {KUBERNETES_VERSION} "
                "--output-dir plan")
    workstation("sed -i 's/  # replace: interface.*//' */keepalived.conf", PLAN)
    files = sorted(file for file in PLAN.rglob("*") if file.is_file())
    return hashlib.sha256(time.strftime("%F").encode() + b"".join(file.read_bytes() for file in files)).hexdigest()


def fill_in_credentials(output: str, machines: list[Machine]) -> None:
    """Copies the values of a printed join command into the join configs, as the README asks."""
    found = re.search(r"^kubeadm join \S+ --token (\S+) \S+ (\S+) .*--certificate-key (\S+)", output, re.MULTILINE)
    if not found:
        return
    for machine in (machine for machine in machines if (PLAN / machine.name / "kubeadm.yaml").exists()):
        file = PLAN / machine.name / "kubeadm.yaml"
        text = file.read_text()
        for name, value in zip(("join token", "CA certificate hash", "certificate key"), found.groups(), strict=True):
            text = re.sub(rf"\S+  # replace: {name}", f'"{value}"', text)
        file.write_text(text)
        machine.write(f"{machine.name}/kubeadm.yaml", text)


def follow_readme(layout: Layout) -> Cluster:
    """Runs every command in the README on blank machines."""
    machines = boot(*(f"m{n}" for n in range(1, layout.count + 1)))
    layout.customize(machines)
    steps = re.findall(r"^## \d+\. (.*?)^On ([^\n]*):\n\n```sh\n(.*?)```", (PLAN / "README.md").read_text(),
                       re.MULTILINE | re.DOTALL)
    for note, place, script in steps[:-1]:
        start = time.monotonic()
        own = [machine for machine in machines if machine.name in re.findall(r"\w+", place)]
        for machine in machines:
            is_node = any((PLAN / machine.name).glob("kube*"))
            if machine in own or is_node and re.search("Prepare every node|three Kubernetes servers", note):
                install_prerequisites(note, machine)
        if "Wait until the endpoint answers" in " ".join(note.split()):
            require(lambda: machines[0].succeeds(f"curl -skf -m 3 https://{VIP}:6443/readyz"), 180, "no VIP came up")
        if place == "your workstation":
            workstation(script, PLAN)
        for machine in own:
            result = machine.call(f"cd {machine.name}\n{script}")
            if result.returncode:
                raise WrongAnswer(f"failed on {machine.name}:\n{script}\n{(result.stdout + result.stderr)[-1500:]}")
            fill_in_credentials(result.stdout, machines)
        report(f"{time.monotonic() - start:3.0f} s  {note.splitlines()[0]}")
    cluster = Cluster(machines, layout.api_port)
    cluster.wait_until_ready()
    report(workstation(steps[-1][2], PLAN))
    cluster.store_data()
    return cluster


def save(cluster: Cluster, layout: Layout, key: str) -> None:
    """Powers a healthy cluster off, and keeps its disks for other scenarios."""
    copy = disks() / "saved"
    for machine in cluster.machines:
        machine.power_off()
    for machine in cluster.machines:
        machine.save_disk(copy / machine.name)
    run("cp", "-a", PLAN, copy)
    SAVED.mkdir(exist_ok=True)
    saved = SAVED / f"{layout.name}-{key}"
    for outdated in set(SAVED.glob(f"{layout.name}-*")) - {saved}:
        shutil.rmtree(outdated)
    if not saved.exists():
        copy.rename(saved)


def start(layout: Layout, edit: Callable[[Machine], None] = lambda machine: None) -> Cluster:
    """Boots the cluster that the README builds. `edit` changes the disk of each machine while it is off."""
    key = plan(layout)
    saved = SAVED / f"{layout.name}-{key}"
    if not saved.exists():
        save(follow_readme(layout), layout, key)
    began = time.monotonic()
    run("cp", "-a", saved / "plan", WORK)
    machines = [Machine(f"m{n}", saved / f"m{n}") for n in range(1, layout.count + 1)]
    for machine in machines:
        edit(machine)
    power_on(machines)
    # A later change of a host key must not go unnoticed.
    workstation("".join(f"ssh -n {machine.name} true; ssh -n {machine.address} true;" for machine in machines))
    cluster = Cluster(machines, layout.api_port)
    cluster.wait_until_ready()
    report(f"{time.monotonic() - began:3.0f} s  booted the {layout.name} cluster")
    return cluster


def scenario(layout: Layout) -> Callable[[], bool]:
    """Returns a scenario that follows the README, and then powers off each machine in turn."""
    def rehearse() -> bool:
        key = plan(layout)
        cluster = follow_readme(layout)
        for victim in cluster.machines:
            victim.power_off()
            cluster.check_data(f"without {victim.name}")
            victim.power_on()
            cluster.wait_until_ready()
        save(cluster, layout, key)
        return True
    return rehearse
