"""A stand-in for systemd, with the part of systemctl(1) that the README and kubeadm use.

Without arguments, this program keeps a host's started units running. With arguments, it is systemctl.
"""

import re
import socket
import subprocess
import sys
import time
from pathlib import Path

# Each host has its own /etc. A file here starts the unit of its name, and a change restarts it.
STARTED = Path("/etc/started")
ENABLED = Path("/etc/enabled")
# The commands of Debian's units, with their runtime files on the host's own disk.
PACKAGED = {
    "haproxy": ["haproxy", "-db", "-f", "/etc/haproxy/haproxy.cfg"],
    "nginx": ["nginx", "-e", "stderr", "-g", "daemon off; master_process off; pid /var/lib/nginx.pid;"],
    "keepalived": ["keepalived", "--vrrp", "--dont-fork", "--log-console", "--no-syslog",
                   "--pid=/var/lib/keepalived.pid", "--vrrp_pid=/var/lib/vrrp.pid"],
}


def command(unit: str) -> list[str]:
    if unit in PACKAGED:
        return PACKAGED[unit]
    text = re.sub(r"^#.*\n", "", Path(f"/etc/systemd/system/{unit}.service").read_text(), flags=re.MULTILINE)
    words = text.replace("\\\n", " ").split("ExecStart=")[1].splitlines()[0].split()
    return [Path(words[0]).name, *words[1:]]


def supervise() -> None:
    for directory in (STARTED, ENABLED):
        directory.mkdir(exist_ok=True)
    # Only enabled units start at boot.
    for file in [*STARTED.iterdir(), *Path("/var/lib").glob("*.pid")]:
        file.unlink()
    for file in ENABLED.iterdir():
        (STARTED / file.name).touch()
    running: dict[str, tuple[int, subprocess.Popen[bytes]]] = {}
    while True:
        wanted = {file.name: file.stat().st_mtime_ns for file in STARTED.iterdir()}
        for unit, (stamp, process) in list(running.items()):
            if wanted.get(unit) != stamp or process.poll() is not None:
                process.terminate()
                process.wait()
                del running[unit]
        for unit in wanted.keys() - running.keys():
            with open(f"/run/{socket.gethostname()}-{unit}.log", "ab") as log:
                running[unit] = wanted[unit], subprocess.Popen(
                    ["setpriv", "--pdeathsig", "KILL", *command(unit)], stdout=log, stderr=log)
        time.sleep(0.5)


def systemctl(arguments: list[str]) -> None:
    verb, *units = (word for word in arguments if not word.startswith("-"))
    if verb == "show":
        # The generated units have no other property that a runbook asks for.
        print(f"/etc/systemd/system/{units[-1]}.service" if "FragmentPath" in units else "")
        return
    # kubelet.py always runs, and rereads its config by itself.
    for unit in (unit for unit in units if unit != "kubelet"):
        command(unit)
        if verb in ("reload", "is-active") and not (STARTED / unit).exists():
            sys.exit(f"{unit}.service is not active")
        if verb == "enable":
            (ENABLED / unit).touch()
        if verb in ("start", "restart", "reload") or verb == "enable" and "--now" in arguments:
            (STARTED / unit).touch()
        if verb == "disable":
            (ENABLED / unit).unlink(missing_ok=True)
        if verb == "stop" or verb == "disable" and "--now" in arguments:
            (STARTED / unit).unlink(missing_ok=True)


if __name__ == "__main__":
    if sys.argv[1:]:
        systemctl(sys.argv[1:])
    else:
        supervise()
