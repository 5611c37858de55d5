"""The namespaces of one scenario. They hold a bridge without a route out, and serve as the operator's workstation."""

import os
import shutil
import subprocess
import sys
from pathlib import Path

import cgroups
from commands import WrongAnswer, run
from disk import CACHE, KUBERNETES, PROMETHEUS

# When its parent dies, the kernel kills process 1 of the new PID namespace, and with it every machine. The mounts
# and the links go with the namespaces.
ISOLATE = ["setpriv", "--pdeathsig", "KILL", "unshare", "-nmpf", "--mount-proc", "--kill-child"]
WORK = Path("/run/work")
KUBECONFIG = WORK / "admin.conf"
ADDRESSES = {f"m{n}": f"198.18.0.{n}" for n in range(1, 8)} | {f"w{n}": f"198.18.0.2{n}" for n in (1, 2)}
VIP = "198.18.0.10"
# kubeadm needs a default route. No machine has this address.
GATEWAY = "198.18.0.253"
HOSTS = "127.0.0.1 localhost\n" + "".join(f"{address} {name}\n" for name, address in ADDRESSES.items())


def disks() -> Path:
    """Returns the directory for this scenario's disks."""
    return Path(os.environ["REHEARSAL_DISKS"])


def parent_cgroups() -> list[Path]:
    """Returns the cgroups under which this scenario's machines run."""
    return [Path(path) for path in os.environ["REHEARSAL_CGROUPS"].split(":")]


def isolate(parents: list[Path], command: list[str]) -> int:
    """Runs a command in new namespaces, and removes its cgroups and disks however it ends."""
    name = f"haplan-rehearsal-{os.getpid()}"
    process = None
    try:
        groups = cgroups.create(parents, name)
        if cgroups.IS_UNIFIED:
            cgroups.enable_controllers(groups[0])
        (CACHE / name).mkdir()
        settings = {"REHEARSAL_DISKS": str(CACHE / name), "REHEARSAL_CGROUPS": ":".join(map(str, groups))}
        process = subprocess.Popen([*ISOLATE, sys.executable, *command], env=os.environ | settings,
                                   stdin=subprocess.DEVNULL, start_new_session=True)
        return process.wait()
    finally:
        if process:
            process.kill()
            process.wait()
        for parent in parents:
            cgroups.remove(parent / name)
        shutil.rmtree(CACHE / name, ignore_errors=True)


def prepare() -> None:
    """Creates the bridge and the workstation. This must run under ISOLATE."""
    run("mount", "-t", "tmpfs", "tmpfs", "/run")
    for directory in (".ssh", "bin", "tmp"):
        (WORK / directory).mkdir(parents=True)
    # ssh finds its keys through /etc/passwd.
    for name, text in {"passwd": f"root:x:0:0::{WORK}:/bin/sh\n", "hosts": HOSTS, "resolv.conf": ""}.items():
        (WORK / "tmp" / name).write_text(text)
        if Path("/etc", name).exists():
            run("mount", "--bind", WORK / "tmp" / name, f"/etc/{name}")
    # The printed commands run as root, and must not change the host's files.
    for writable in (CACHE, Path("/tmp")):
        run("mount", "--bind", writable, writable)
    run("mount", "-o", "remount,bind,ro", "/")
    run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", WORK / ".ssh/id_ed25519")
    (WORK / ".ssh/config").write_text("StrictHostKeyChecking accept-new\nLogLevel ERROR\nConnectTimeout 8\n"
                                      "KexAlgorithms curve25519-sha256\n")
    for program in (KUBERNETES / "bin/kubectl", KUBERNETES / "bin/kubeadm", PROMETHEUS / "usr/bin/promtool"):
        (WORK / "bin" / program.name).symlink_to(program)
    (WORK / "bin/haplan").symlink_to(os.environ["HAPLAN"])
    # The first call mounts /run/netns, which machines that boot together must not race to do.
    run("ip", "netns", "add", "unused")
    run("ip", "link", "set", "lo", "up")
    run("ip", "link", "add", "name", "br0", "address", "02:00:00:00:00:fe", "up", "type", "bridge")
    run("ip", "addr", "add", "198.18.0.254/24", "dev", "br0")
    run("ip", "route", "add", "default", "via", GATEWAY)


def environment() -> dict[str, str]:
    """Returns the variables of the workstation's shell."""
    return {"PATH": f"{WORK}/bin:{os.environ['PATH']}", "HOME": str(WORK),
            "KUBECONFIG": str(KUBECONFIG), "COLUMNS": "400", "LC_ALL": "C.UTF-8"}


def attempt(script: str, directory: Path = WORK, text: str = "") -> subprocess.CompletedProcess[str]:
    """Runs a script on the workstation, with `text` as its input."""
    return subprocess.run(["sh", "-ec", script], cwd=directory, input=text, capture_output=True, text=True,
                          env=environment(), check=False)


def workstation(script: str, directory: Path = WORK, text: str = "") -> str:
    """Returns the output of a script, which must succeed."""
    result = attempt(script, directory, text)
    if result.returncode:
        raise WrongAnswer(f"failed:\n{script}\n{(result.stdout + result.stderr)[-1500:]}")
    return result.stdout
