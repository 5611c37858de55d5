"""Machines that `--ssh` can read: each has a real sshd, and its own /etc, /proc and PID namespace."""

import json
import os
import shutil
import signal
import subprocess
import sys
from pathlib import Path

from sandbox import WORK, Machine, SetupError, run, wait_for

SSH = WORK / "ssh"
SUDO = str(Path(__file__).resolve().with_name("sudo.py"))
# sshd cannot drop privileges in a user namespace, so it runs as this ordinary user.
USER_ID = 1000


def write(machine: Machine, path: str, text: str) -> None:
    """Writes a file in the machine's own /etc."""
    file = WORK / f"{machine.name}-etc" / path
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(text)


def write_manifests(machine: Machine, pods: dict[str, list[str]]) -> None:
    for program, flags in pods.items():
        write(machine, f"kubernetes/manifests/{program}.yaml", json.dumps({
            "apiVersion": "v1", "kind": "Pod", "metadata": {"name": program},
            "spec": {"containers": [{"name": program, "command": [program, *flags]}]}}, indent=2))


def install_commands() -> None:
    """Puts an `ssh` that can log in to the hosts on the PATH, and a `sudo` for its sessions."""
    SSH.mkdir()
    run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", f"{SSH}/key")
    (SSH / "known_hosts").write_text("* " + (SSH / "key.pub").read_text())
    (SSH / "config").write_text(
        f"User operator\nPort 2222\nIdentityFile {SSH}/key\nUserKnownHostsFile {SSH}/known_hosts\n")
    commands = {"ssh": f"{shutil.which('ssh')} -F {SSH}/config", "sudo": f'"{sys.executable}" -S "{SUDO}"'}
    for name, command in commands.items():
        (SSH / name).write_text(f'#!/bin/sh\nexec {command} "$@"\n')
        (SSH / name).chmod(0o755)
    os.environ["PATH"] = f"{SSH}:{os.environ['PATH']}"


class Host(Machine):
    """A machine on which an SSH session can become root, and sees only that machine's processes."""

    def __init__(self, name: str, address: str) -> None:
        super().__init__(name, address, "-mpf", "--mount-proc")
        self.enter += ["-m", f"--pid=/proc/{self.holder_pid}/ns/pid_for_children"]
        if not SSH.exists():
            install_commands()
        with open(SSH / "config", "a") as config:
            config.write(f"Host {name}\n  HostName {address}\n")
        write(self, "hosts", f"127.0.0.1 localhost\n{address} {name}\n")
        write(self, "passwd", f"root:x:0:0::/:/bin/sh\noperator:x:{USER_ID}:{USER_ID}::/:/bin/sh\n")
        write(self, "sshd_config", f"ListenAddress {address}:2222\nHostKey {SSH}/key\nPidFile none\n"
              f"AuthorizedKeysFile {SSH}/key.pub\nStrictModes no\nSetEnv PATH={os.environ['PATH']}\n")
        etc = WORK / f"{name}-etc"
        if Path("/etc/alternatives").is_dir():
            shutil.copytree("/etc/alternatives", etc / "alternatives", symlinks=True)
        run(*self.enter, "sh", "-ec", f"mount --bind {etc} /etc; mount -t tmpfs tmpfs /lib/systemd")
        self.start(sys.executable, SUDO)
        self.start("unshare", f"--map-user={USER_ID}", f"--map-group={USER_ID}",
                   str(shutil.which("sshd")), "-De", "-f", "/etc/sshd_config")
        login = ["ssh", "-n", name, "sudo -n true"]
        if not wait_for(lambda: subprocess.run(login, capture_output=True, check=False).returncode == 0, 30):
            raise SetupError(f"cannot log in to {name}")

    def send_signal(self, program: str, number: signal.Signals) -> None:
        """nsenter forks to enter a PID namespace, so the program is its child."""
        parent = self.processes[program]
        if parent.poll() is None:
            for child in Path(f"/proc/{parent.pid}/task/{parent.pid}/children").read_text().split():
                os.kill(int(child), number)
