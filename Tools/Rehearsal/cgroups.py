"""The cgroups of one scenario, which are children of the caller's own in every hierarchy."""

import os
from pathlib import Path

from commands import SetupError, run, wait_for

IS_UNIFIED = Path("/sys/fs/cgroup/cgroup.controllers").exists()
# The controllers without which a kubelet does not start on cgroup v2.
CONTROLLERS = ("cpu", "cpuset", "memory", "pids")


def own() -> list[Path]:
    """Returns this process's cgroup in each mounted hierarchy."""
    table = run("findmnt", "--raw", "--noheadings", "--types", "cgroup,cgroup2", "--output", "TARGET,FSTYPE,FS-OPTIONS")
    mounts = [line.split() for line in table.splitlines() if line.startswith("/sys/fs/cgroup")]
    groups = []
    for line in Path("/proc/self/cgroup").read_text().splitlines():
        _, controllers, path = line.split(":", 2)
        for target, kind, options in mounts:
            if controllers.split(",")[0] in options.split(",") if controllers else kind == "cgroup2":
                groups.append(Path(target + path))
    return groups


def enable_controllers(group: Path) -> None:
    """Passes the controllers of a v2 cgroup on to its children."""
    available = (group / "cgroup.controllers").read_text().split()
    if missing := [name for name in CONTROLLERS if name not in available]:
        raise SetupError(f"{group} lacks the controllers {', '.join(missing)}")
    (group / "cgroup.subtree_control").write_text(" ".join(f"+{name}" for name in available))


def parents() -> list[Path]:
    """Returns the cgroups in which this run may create children.

    On v2, only a cgroup without processes can pass its controllers on, so this process moves to a child. It does so
    only if it is alone, because any other cgroup belongs to the host.
    """
    groups = own()
    if not IS_UNIFIED or set(CONTROLLERS) <= set((groups[0] / "cgroup.subtree_control").read_text().split()):
        return groups
    if (groups[0] / "cgroup.procs").read_text().split() != [str(os.getpid())]:
        raise SetupError("on cgroup v2, the rehearsal needs a cgroup of its own; "
                         "start it with `systemd-run --scope -p Delegate=yes bin/rehearse`")
    (groups[0] / "driver").mkdir(exist_ok=True)
    (groups[0] / "driver/cgroup.procs").write_text(str(os.getpid()))
    enable_controllers(groups[0])
    return groups


def create(groups: list[Path], name: str) -> list[Path]:
    """Creates a child of this name in each cgroup."""
    for group in groups:
        child = group / name
        child.mkdir()
        # A v1 cpuset accepts no process until it has processors and memory.
        for file in ("cpuset.cpus", "cpuset.mems"):
            if not IS_UNIFIED and (child / file).exists():
                (child / file).write_text((group / file).read_text())
    return [group / name for group in groups]


def remove(group: Path) -> None:
    """Removes a cgroup and its descendants, once their processes have exited."""
    def is_gone() -> bool:
        try:
            for directory, _, _ in os.walk(group, topdown=False):
                os.rmdir(directory)
        except OSError:
            return False
        return True

    if not wait_for(is_gone, 60):
        raise SetupError(f"could not remove {group}")
