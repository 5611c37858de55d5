"""Follows the output of `migrate` as an operator would: it pastes the commands, and does what the text asks for."""

import json
import os
import re
import select
import subprocess
import time
from typing import Any

from building import APT, install_prerequisites
from cluster import Cluster
from commands import WrongAnswer, report
from layouts import PLAN
from machine import Machine
from sandbox import WORK, environment, workstation

STEP_SECONDS = 600
CHECK_SECONDS = 120


class Shell:
    """A bash that stays open, so that variables and functions carry over between steps."""

    def __init__(self, machine: Machine | None = None) -> None:
        self.name = machine.name if machine else "the workstation"
        self.process = subprocess.Popen(machine.command("bash") if machine else ["bash"], cwd=WORK, env=environment(),
                                        stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                                        bufsize=0)

    def paste(self, script: str) -> tuple[bool, str]:
        """Returns whether a script succeeded, and its output. The manual work is done, so each prompt gets a yes."""
        assert self.process.stdin and self.process.stdout
        self.process.stdin.write(f"{{\n{script}\n}}; echo \"@status $?\"\n".encode())
        output = ""
        while not (end := re.search(r"@status (\d+)\n", output)):
            is_ready = select.select([self.process.stdout], [], [], STEP_SECONDS)[0]
            chunk = os.read(self.process.stdout.fileno(), 65536) if is_ready else b""
            if not chunk:
                raise WrongAnswer(f"the shell on {self.name} hangs or has exited:\n{script}\n{output[-1500:]}")
            output += chunk.decode(errors="replace")
            if re.search(r"Type yes when [^\n]*: $", output):
                self.process.stdin.write(b"yes\n")
        return end[1] == "0", output[:end.start()]


class Operator:
    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self.shells: dict[str, Shell] = {}
        # The reasons for which a step has stopped, and was then run again.
        self.stops: list[str] = []
        # The files that a step has told the operator to fetch from another node.
        self.shared_files: list[str] = []

    def shell(self, machine: Machine | None) -> Shell:
        name = machine.name if machine else ""
        if name not in self.shells:
            self.shells[name] = Shell(machine)
        return self.shells[name]

    def prepare(self, instructions: str, machine: Machine) -> None:
        """Installs the programs and the machine's own files that a step names, and no others."""
        install_prerequisites(instructions, machine)
        own = f"{PLAN}/{machine.name}"
        for names in re.findall(r"Restore this machine's own (.*?) from your", instructions):
            files = re.findall(r"(/etc\S*)/([\w.*-]+)", names)
            files += [("/etc/systemd/system", "etcd.service")] if "etcd unit" in names else []
            files += [("/etc/kubernetes", "pki")] if "certificates" in names else []
            for directory, name in files:
                workstation(f"scp -qr {own}/{name} {machine.address}:{directory}/")
        if "The README from `haplan plan` has the commands" in instructions:
            pattern = rf"On {machine.name}:\n\n```sh\n(kubeadm init phase certs apiserver .*?)^install"
            workstation(f"scp -qr {own}/pki {machine.address}:/etc/kubernetes/")
            machine.output(re.findall(pattern, (PLAN / "README.md").read_text(), re.MULTILINE | re.DOTALL)[0])
        # These are left out at first, to see that the step stops without them.
        for names in re.findall(r"kubeadm does not copy (.*?), so restore", instructions):
            self.shared_files += re.findall(r"/[^\s,]+", names)

    def react(self, reason: str, machine: Machine) -> bool:
        """Does what a STOP line asks for. Returns false if it is about something else."""
        if reason == "install etcdctl":
            # Debian's package is the obvious choice, and is older than the cluster's etcd.
            machine.output(f"{APT} etcd-client")
        elif reason.startswith("install etcdutl"):
            machine.output("ln -sf /opt/etcd/etcdutl /opt/etcd/etcdctl /usr/local/bin/")
        elif (path := reason.removeprefix("restore ")) in self.shared_files:
            if machine.address in str(self.cluster.member_list()):
                raise WrongAnswer(f"{machine.name} became a member without {path}")
            source = next(node for node in self.cluster.nodes if node.is_on and node.succeeds(f"test -e {path}"))
            workstation(f"ssh -n {source.address} tar -cP {path} | ssh {machine.address} tar -xP")
        else:
            return False
        return True

    def run(self, script: str, place: Machine | None = None, subject: Machine | None = None) -> str:
        """Pastes a step until it passes. `subject` is the machine that it builds."""
        seen: list[str] = []
        while True:
            has_passed, output = self.shell(place).paste(script)
            if has_passed:
                return output
            reason = "".join(re.findall(r"^STOP: (.*)", output, re.MULTILINE)[:1])
            if reason in seen or not subject or not self.react(reason, subject):
                raise WrongAnswer(f"failed on {self.shell(place).name}:\n{script}\n{output[-2000:]}")
            report(f"       STOP: {reason}")
            seen.append(reason)
            self.stops.append(reason)

    def check(self, checks: list[dict[str, Any]]) -> None:
        """Runs checks, and waits for each to pass. One that expects a member to be down exits with a failure."""
        for check in checks:
            script = check.get("run")
            if script and not re.search("except|reachable|only the directory names", check["expect"]):
                deadline = time.monotonic() + CHECK_SECONDS
                while not (result := self.shell(None).paste(script))[0]:
                    if time.monotonic() > deadline:
                        raise WrongAnswer(f"a check keeps failing:\n{script}\n{result[1][-2000:]}")
                    time.sleep(3)
                if script.startswith("haplan"):
                    report(result[1])

    def edit_backends(self, script: str) -> None:
        """Does the manual part of a backend step, on the machines that it names and that are up."""
        for verb, backend, sites in re.findall(r"# (add|remove) backend (\S+) \w+ the config of (.*)", script):
            edit = "s/^#//" if verb == "add" else "s/^/#/"
            for kind, name in re.findall(r"(nginx|haproxy) on (\w+)", sites):
                if f"# {name} is down" not in script:
                    config = "/etc/nginx/nginx.conf" if kind == "nginx" else "/etc/haproxy/haproxy.cfg"
                    self.cluster[name].output(f"grep -q {backend} {config}; sed -i '/{backend}/{edit}' {config}")

    def add_balancer(self, script: str, machine: Machine) -> None:
        """Generates the config with the command that the step names, and installs it as the README says."""
        install_prerequisites(script, machine)
        workstation("rm -rf lb; " + re.findall(r"`(haplan plan .*)`", script)[0])
        workstation("sed -i 's/  # replace: interface.*//' lb/*/*.conf")
        if placeholders := workstation("grep '# replace:' lb/*/*.conf || true"):
            raise WrongAnswer(f"the load balancer's config still has placeholders:\n{placeholders}")
        workstation(f"scp -qr lb/{machine.name} {machine.address}:")
        installs = re.findall(r"^install .*", (WORK / "lb/README.md").read_text(), re.MULTILINE)
        machine.output("\n".join([f"cd {machine.name}", *installs]))

    def follow_runbook(self, runbook: dict[str, Any]) -> None:
        self.run("\n".join(runbook["environment"]))
        self.check(runbook["goNoGo"])
        for step in runbook["steps"]:
            start, script, subject = time.monotonic(), "\n".join(step["run"]), None
            for name, instructions in re.findall(r"# Prepare (\w+)\. (.*)", script):
                subject = self.cluster[name]
                self.prepare(instructions, subject)
            if step["action"] == "add-load-balancer":
                self.add_balancer(script, self.cluster[step["machine"]])
            self.check(step["precheck"])
            self.edit_backends(script)
            self.run(f":\n{script}", subject=subject)
            self.check(step["verify"])
            report(f"{time.monotonic() - start:3.0f} s  {step['title']}")

    def follow_procedure(self, steps: list[dict[str, Any]]) -> None:
        join = ""
        for step in steps:
            start, script, note = time.monotonic(), "\n".join([":", *step["run"]]), step.get("note") or ""
            if "`systemctl restart kubelet`" in note:
                for node in (node for node in self.cluster.nodes if node.is_on):
                    node.output("systemctl try-restart kubelet")
            if script.startswith(":\nhaplan status"):
                self.check([{"run": step["run"][0], "expect": note}])
            elif not step["machines"]:
                self.run(script)
            for machine in map(self.cluster.__getitem__, step["machines"]):
                if not machine.is_on:
                    machine.power_on()
                self.prepare(note, machine)
                if "Set JOIN" in note:
                    self.run(f"JOIN='{join}'", machine)
                output = self.run(script, machine, subject=machine)
                join = "".join(re.findall(r"^kubeadm join .*", output, re.MULTILINE)) or join
            report(f"{time.monotonic() - start:3.0f} s  {step['title']} [{', '.join(step['machines'])}]")

    def migrate(self, arguments: str) -> None:
        """Asks for the steps, and follows them."""
        report(f"haplan migrate {arguments}")
        answer = json.loads(workstation(f"haplan migrate {arguments} -o json || [ $? = 2 ]"))
        for command in re.findall(r"`(ssh-keygen -R [^`]*)`", " ".join(answer.get("warnings", []))):
            workstation(command)
        if answer["steps"]:
            self.follow_runbook(answer)
        else:
            self.follow_procedure(answer["procedure"]["steps"])
