"""Builds a cluster from a generated README, swaps machines for blank ones, and follows the printed repair."""

import json
import re
import time
from collections.abc import Callable
from typing import Any

from building import PLAN, Server, build, link_admin_kubeconfig, wait_until_ready, workstation
from growing import EXEC
from recovering import KUBECTL, Shell, check_data
from sandbox import WORK, run

STACKED = (3, "--emit kubeadm,nginx,keepalived")
UNITS = (3, "--emit systemd,keepalived")
EXTERNAL = (5, "--emit kubeadm,haproxy,keepalived --topology external")


def replace(old: Server, others: list[Server]) -> Server:
    """Returns a machine with the same name and address, and nothing on its disk."""
    old.power_off()
    run("ip", "link", "delete", old.link)
    (WORK / f"{old.name}-etc").rename(WORK / f"{old.name}-etc.lost")
    for prefix in [[], *(server.enter for server in others)]:
        run(*prefix, "ip", "neighbor", "flush", "to", old.address)
    return Server(old.name, old.address)


def restore_files(instructions: str, server: Server) -> None:
    """Does the manual part of a step: it installs the files that the step names, and no others."""
    own = PLAN / server.name
    for names in re.findall(r"Restore this machine's own (.*?) from your", instructions):
        for directory, name in re.findall(r"(/etc\S*)/([\w.*-]+)", names):
            server.output(f"install -D -m 644 -t {directory} {own}/{name}")
        if "etcd unit" in names:
            server.output(f"install -D -m 644 -t /etc/systemd/system {own}/etcd.service")
        if "certificates" in names:
            server.output(f"mkdir -p /etc/kubernetes && cp -r {own}/pki /etc/kubernetes/")
    if "The README from `haplan plan` has the commands" in instructions:
        pattern = rf"On {server.name}:\n\n```sh\n(kubeadm init phase certs apiserver .*?)^install"
        server.output("set -e\n" + re.findall(pattern, (PLAN / "README.md").read_text(), re.MULTILINE | re.DOTALL)[0])
        link_admin_kubeconfig(server)


def edit_backends(script: str, servers: dict[str, Server]) -> None:
    """Does the manual part of a backend step, on the machines that it names and that are up."""
    for verb, backend, sites in re.findall(r"# (add|remove) backend (\S+) \w+ the config of (.*)", script):
        edit = "s/^#//" if verb == "add" else "s/^/#/"
        for kind, name in re.findall(r"(nginx|haproxy) on (\w+)", sites):
            if f"# {name} is down" not in script:
                config = "/etc/nginx/nginx.conf" if kind == "nginx" else "/etc/haproxy/haproxy.cfg"
                servers[name].output(f"grep -q {backend} {config} && sed -i '/{backend}/{edit}' {config}")
                print(f"    edited {config} on {name}", flush=True)


def follow_runbook(runbook: dict[str, Any], servers: dict[str, Server]) -> None:
    """Runs the commands and the verification of each step."""
    setup = "\n".join([EXEC, *runbook["environment"], "confirm() { :; }"])
    for step in runbook["steps"]:
        print(f"  {step['title']}", flush=True)
        script = "\n".join(step["run"])
        for name, instructions in re.findall(r"# Prepare (\w+)\. (.*)", script):
            restore_files(instructions, servers[name])
        edit_backends(script, servers)
        workstation(f"{setup}\n{script}")
        for check in step["verify"]:
            # A check that expects a member to be down exits with a failure.
            if check.get("run") and " except " not in check["expect"]:
                workstation(f"{setup}\ncheck() {{\n{check['run']}\n}}\nagain check")


def follow_procedure(steps: list[dict[str, Any]], servers: dict[str, Server]) -> None:
    shells = {name: Shell(server) for name, server in servers.items()}
    join = ""
    for step in steps:
        print(f"  {step['title']}", flush=True)
        script = "\n".join(step["run"])
        if not step["machines"]:
            workstation(script)
        for name in step["machines"]:
            note = step.get("note") or ""
            restore_files(note, servers[name])
            if "Set JOIN" in note:
                shells[name].run(f"JOIN='{join}'")
            join = "".join(re.findall(r"^kubeadm join .*", shells[name].run(script), re.MULTILINE)) or join


def scenario(layout: tuple[int, str], file: str, count: int) -> Callable[[], bool]:
    """Returns a scenario that loses `count` of the machines to which the plan gives `file`."""
    def rehearse() -> bool:
        servers = {server.name: server for server in build(*layout)}
        servers["m1"].output(f"{KUBECTL} create configmap before --from-literal=state=kept")
        names = [name for name in servers if (PLAN / name / file).exists()]
        for name in names[:count]:
            servers[name] = replace(servers[name], [server for server in servers.values() if server.name != name])
        # Let the VIP move, and etcd notice the loss.
        time.sleep(20)
        flags = f"--dead {','.join(names[:count])}{' --recover' if count > 1 else ''}"
        report = json.loads(workstation(f"haplan migrate plan {flags} -o json"))
        if report["steps"]:
            follow_runbook(report, servers)
            last_check = report["steps"][-1]["verify"][-1]["run"]
        else:
            follow_procedure(report["procedure"]["steps"][:-1], servers)
            last_check = report["procedure"]["steps"][-1]["run"][0]
        for name in names[:count]:
            servers[name].power_off()
            servers[name].power_on()
            wait_until_ready(list(servers.values()))
        # The kubelets report their pods every 10 s.
        time.sleep(12)
        print("  " + workstation(last_check).strip().replace("\n", "\n  "), flush=True)
        servers[names[-1]].power_off()
        check_data(servers["m1"], f"after a reboot of the new machines, and without {names[-1]}")
        return True
    return rehearse
