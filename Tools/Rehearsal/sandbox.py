"""Machines as network namespaces on one bridge, with no route to the outside."""

import signal
import subprocess
import time
from pathlib import Path
from typing import Callable

# The command prefix that isolates a scenario. When its parent dies, the kernel kills process 1 of
# the new PID namespace, and with it every server; the tmpfs and the links go with the namespaces.
ISOLATE = "setpriv --pdeathsig KILL unshare -Urnmpf --mount-proc --kill-child".split()
WORK = Path("/run")


class SetupError(Exception):
    """The scenario could not be run, which says nothing about haplan."""


def run(*command: str) -> None:
    result = subprocess.run(command, capture_output=True, text=True)
    if result.returncode:
        raise SetupError(f"{' '.join(command)}: {result.stderr.strip()}")


def wait_for(condition: Callable[[], object], seconds: float) -> bool:
    """Returns whether the condition became true in time."""
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            return False
        time.sleep(0.3)
    return True


def prepare() -> None:
    """Creates the bridge and the working directory. This must run under ISOLATE."""
    run("mount", "-t", "tmpfs", "tmpfs", str(WORK))
    run("ip", "link", "set", "lo", "up")
    run("ip", "link", "add", "name", "br0", "up", "type", "bridge")
    run("ip", "addr", "add", "198.18.0.254/24", "dev", "br0")


class Machine:
    """A host with its own name, address and processes."""

    def __init__(self, name: str, address: str, *unshare_options: str) -> None:
        self.name, self.address, self.is_on = name, address, True
        self.processes: dict[str, subprocess.Popen[bytes]] = {}
        self.arguments: dict[str, tuple[str, ...]] = {}
        self.link = f"to-{name}"
        # In a PID namespace, this shell is process 1, and `wait` reaps the orphans.
        holder = subprocess.Popen(
            ["unshare", "-nu", *unshare_options, "sh", "-c", f"hostname {name}; echo; sleep infinity & wait"],
            stdout=subprocess.PIPE)
        assert holder.stdout
        holder.stdout.readline()
        self.holder_pid = holder.pid
        self.enter = ["nsenter", "-t", str(holder.pid), "-n", "-u"]
        run("ip", "link", "add", "name", self.link, "master", "br0", "up",
            "type", "veth", "peer", "name", "eth0", "netns", str(holder.pid))
        run(*self.enter, "sh", "-ec",
            f"ip link set lo up; ip addr add {address}/24 dev eth0; ip link set eth0 up")

    def start(self, program: str, *arguments: str) -> None:
        self.arguments[program] = arguments
        with open(WORK / f"{self.name}-{Path(program).name}.log", "wb") as log:
            self.processes[program] = subprocess.Popen(
                [*self.enter, program, *arguments], stdout=log, stderr=log)

    def send_signal(self, program: str, number: signal.Signals) -> None:
        self.processes[program].send_signal(number)

    def stop(self, program: str) -> None:
        """Stops a program. It stays stopped after `power_on`."""
        self.send_signal(program, signal.SIGTERM)
        self.processes.pop(program).wait()
        del self.arguments[program]

    def power_off(self) -> None:
        """Cuts the link first: killing a process alone would reset its connections."""
        self.is_on = False
        run("ip", "link", "set", self.link, "nomaster")
        for program in self.processes:
            self.send_signal(program, signal.SIGKILL)

    def power_on(self) -> None:
        run("ip", "link", "set", self.link, "master", "br0")
        for program, arguments in list(self.arguments.items()):
            self.processes[program].wait()
            self.start(program, *arguments)
        self.is_on = True

    def freeze(self, program: str) -> None:
        self.send_signal(program, signal.SIGSTOP)

    def throttle(self, rate: str) -> None:
        """Limits the traffic to this machine."""
        run("tc", "qdisc", "add", "dev", self.link, "root", "tbf",
            "rate", rate, "burst", "16kb", "latency", "400ms")
