"""A machine made of namespaces. It has its own disk, and runs systemd, containerd and sshd."""

import itertools
import os
import shutil
import signal
import subprocess
import uuid
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import cgroups
import sandbox
from commands import SetupError, run, wait_for
from disk import ARCHIVES, BASE, HERE, IMAGE_STORE

ENVIRONMENT = {"HOME": "/root", "PATH": "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"}
# A process must be in its cgroups before it creates the cgroup namespace.
JOIN_CGROUPS = 'IFS=:; for group in $1; do echo $$ >"$group/cgroup.procs"; done; shift; exec unshare -C "$@"'
BOOTS = itertools.count()


class Machine:
    """A machine that is off until `power_on`."""

    def __init__(self, name: str, saved_disk: Path | None = None) -> None:
        self.name = name
        self.address = sandbox.ADDRESSES[name]
        self.link = f"to-{name}"
        self.disk = sandbox.disks() / name
        self.namespaces: subprocess.Popen[bytes] | None = None
        self.init_pid = 0
        self.format_disk(saved_disk)

    @property
    def is_on(self) -> bool:
        return self.namespaces is not None

    @property
    def files(self) -> Path:
        """The files that differ from the base system. They may be changed only while the machine is off."""
        return self.disk / "upper"

    def format_disk(self, saved_disk: Path | None = None) -> None:
        """Gives the machine a saved disk, or a blank one with a new SSH host key."""
        shutil.rmtree(self.disk, ignore_errors=True)
        if saved_disk:
            run("cp", "-a", saved_disk, self.disk)
        else:
            for directory in ("upper/etc/ssh", "upper/root/.ssh", "kubelet"):
                (self.disk / directory).mkdir(parents=True)
            for name, text in {"hostname": self.name, "machine-id": uuid.uuid4().hex, "hosts": sandbox.HOSTS}.items():
                (self.files / "etc" / name).write_text(text + "\n")
            run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", self.files / "etc/ssh/ssh_host_ed25519_key")
        shutil.copy(sandbox.WORK / ".ssh/id_ed25519.pub", self.files / "root/.ssh/authorized_keys")
        if not IMAGE_STORE.exists():
            (self.disk / "containerd").mkdir()
            return
        # containerd changes only its databases, so the machines can share every other file.
        run("cp", "-al", IMAGE_STORE, self.disk / "containerd")
        for database in IMAGE_STORE.glob("*/*.db"):
            run("cp", "--remove-destination", database, self.disk / "containerd" / database.relative_to(IMAGE_STORE))

    def save_disk(self, directory: Path) -> None:
        """Copies the disk of a machine that is off, without its containers."""
        directory.mkdir(parents=True)
        run("cp", "-a", "--sparse=always", self.files, self.disk / "kubelet", directory)

    def connect(self) -> None:
        """Creates the network namespace. The MAC address is always the same, so no ARP cache goes stale."""
        run("ip", "netns", "add", self.name)
        run("ip", "link", "add", "name", self.link, "master", "br0", "up", "type", "veth",
            "peer", "name", "eth0", "address", f"02:00:00:00:00:{int(self.address.split('.')[3]):02x}",
            "netns", self.name)
        run("nsenter", f"--net=/run/netns/{self.name}", "sh", "-ec",
            f"ip link set lo up; ip addr add {self.address}/24 dev eth0; ip link set eth0 up; "
            f"ip route add default via {sandbox.GATEWAY}")

    def power_on(self) -> None:
        self.connect()
        groups = cgroups.create(sandbox.parent_cgroups(), f"{self.name}-{next(BOOTS)}")
        console = sandbox.WORK / f"{self.name}.console"
        with console.open("wb") as log:
            process = subprocess.Popen(
                ["nsenter", f"--net=/run/netns/{self.name}", "unshare", "-mpuif", "sh", "-ec", JOIN_CGROUPS, "sh",
                 ":".join(map(str, groups)), HERE / "node/boot.sh", self.name, BASE, self.disk],
                stdin=subprocess.DEVNULL, stdout=log, stderr=log)

        def has_booted() -> bool:
            if process.poll() is not None:
                raise SetupError(f"this host refused to boot {self.name}: {console.read_text()[-600:]}")
            children = Path(f"/proc/{process.pid}/task/{process.pid}/children").read_text().split()
            self.init_pid = int(children[0]) if children else 0
            # Until then, a command would see the host's files.
            return (self.init_pid != 0 and Path(f"/proc/{self.init_pid}/comm").read_text() == "systemd\n"
                    and self.succeeds("systemctl -q is-active ssh && systemctl -q is-active containerd"))

        self.namespaces = process
        if not wait_for(has_booted, 90):
            raise SetupError(f"{self.name} did not finish booting: {self.call('systemctl --failed').stdout}")

    def power_off(self) -> None:
        """Cuts the link first: killing the processes alone would reset their connections."""
        if self.namespaces is None:
            return
        run("ip", "link", "set", self.link, "nomaster")
        os.kill(self.init_pid, signal.SIGKILL)
        self.namespaces.wait()
        self.namespaces = None
        run("ip", "link", "delete", self.link)
        run("ip", "netns", "delete", self.name)

    def replace(self) -> None:
        """Swaps the machine for a blank one with the same name and address."""
        self.power_off()
        self.format_disk()
        self.power_on()

    def command(self, *words: str) -> list[str]:
        """Returns the command line that runs a program on the machine's console."""
        if not self.is_on:
            raise SetupError(f"{self.name} is off")
        variables = [f"{name}={value}" for name, value in ENVIRONMENT.items()]
        return ["nsenter", "-t", str(self.init_pid), "-m", "-u", "-i", "-n", "-p", "-C",
                "env", "-i", "-C", "/root", *variables, *words]

    def call(self, script: str, text: str = "") -> subprocess.CompletedProcess[str]:
        """Runs a script as root, with `text` as its input."""
        return subprocess.run(self.command("sh", "-ec", script), input=text, capture_output=True, text=True,
                              check=False)

    def succeeds(self, script: str) -> bool:
        return self.call(script).returncode == 0

    def output(self, script: str, text: str = "") -> str:
        """Returns the output of a script, which must succeed."""
        result = self.call(script, text)
        if result.returncode:
            raise SetupError(f"{self.name}: {script}: {(result.stdout + result.stderr)[-1200:]}")
        return result.stdout

    def write(self, path: str, text: str) -> None:
        self.output(f"mkdir -p $(dirname {path}); cat >{path}", text)

    def throttle(self, rate: str) -> None:
        """Limits the traffic to this machine."""
        run("tc", "qdisc", "add", "dev", self.link, "root", "tbf", "rate", rate, "burst", "16kb", "latency", "400ms")


def power_on(machines: list[Machine]) -> None:
    """Boots machines together, so that no API server gives up on its etcd quorum and has to restart."""
    with ThreadPoolExecutor(len(machines)) as pool:
        list(pool.map(Machine.power_on, machines))


def boot(*names: str) -> list[Machine]:
    """Returns blank machines that are on."""
    machines = [Machine(name) for name in names]
    power_on(machines)
    return machines


def fill_image_store() -> bool:
    """Imports the images once. Every later machine starts with a copy of this store."""
    machine, = boot("m1")
    for archive in ARCHIVES.glob("*.tar"):
        with archive.open("rb") as content:
            subprocess.run(machine.command("ctr", "-n", "k8s.io", "images", "import", "-"), stdin=content,
                           stdout=subprocess.DEVNULL, check=True)
    machine.output("systemctl stop containerd")
    machine.power_off()
    (machine.disk / "containerd").rename(IMAGE_STORE)
    return True
