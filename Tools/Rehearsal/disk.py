"""Builds the disk that every machine starts from, and the control plane's images, from Debian and conda-forge."""

import hashlib
import io
import json
import re
import shutil
import tarfile
from collections.abc import Callable
from pathlib import Path

from commands import SetupError, run

HERE = Path(__file__).resolve().parent
CACHE = HERE.parents[1] / ".build/rehearsal"
# The newest release whose kubeadm configures etcd 3.5. Neither Debian nor conda-forge has etcd 3.6.
KUBERNETES_VERSION = "1.33.4"
KUBERNETES = CACHE / f"kubernetes-{KUBERNETES_VERSION}"
ETCD = CACHE / "etcd"
PROMETHEUS = CACHE / "prometheus"
BASE = CACHE / "base"
ARCHIVES = CACHE / "archives"
# containerd's directory with the images in it.
IMAGE_STORE = CACHE / "image-store"
PACKAGES = ("systemd,systemd-sysv,dbus,containerd,runc,containernetworking-plugins,openssh-server,openssh-client,sudo,"
            "iproute2,iptables,kmod,procps,curl,ca-certificates,conntrack,ethtool,psmisc,openssl,python3")


def once(directory: Path, build: Callable[[], None]) -> None:
    """Builds a directory of the cache, unless an earlier run has finished it."""
    marker = directory.with_name(f"{directory.name}.done")
    if not marker.exists():
        print(f"building {directory}", flush=True)
        shutil.rmtree(directory, ignore_errors=True)
        build()
        marker.touch()


def mirror() -> str:
    """Returns the Debian mirror that this host uses."""
    own = run("apt-get", "indextargets", "--format", "$(REPO_URI)", "Label: Debian").split()
    return own[0] if own else "http://deb.debian.org/debian"


def install_kubernetes() -> None:
    if not shutil.which("micromamba"):
        raise SetupError("micromamba is required to install Kubernetes from conda-forge")
    run("micromamba", "create", "-q", "-y", "-p", KUBERNETES, "--override-channels", "-c", "conda-forge",
        *(f"kubernetes-{part}={KUBERNETES_VERSION}" for part in ("server", "node", "client")))


def unpack(target: Path, release: str, *packages: str) -> None:
    """Unpacks Debian packages without installing them, with package lists of its own."""
    apt = target / "apt"
    for directory in ("lists/partial", "archives/partial", "parts"):
        (apt / directory).mkdir(parents=True)
    (apt / "sources.list").write_text(
        f"deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] {mirror()} {release} main\n")
    options = [f"-oDir::Etc::sourcelist={apt}/sources.list", f"-oDir::Etc::sourceparts={apt}/parts",
               f"-oDir::State::lists={apt}/lists", f"-oDir::Cache={apt}"]
    run("apt-get", *options, "update")
    run("env", "-C", apt, "apt-get", *options, "download", *packages)
    for package in apt.glob("*.deb"):
        run("dpkg", "-x", package, target)
    shutil.rmtree(apt)


def image_names() -> dict[str, str]:
    """Returns the images that kubeadm expects, by their short names."""
    names = run("unshare", "-n", KUBERNETES / "bin/kubeadm", "config", "images", "list",
                "--kubernetes-version", KUBERNETES_VERSION).split()
    return {name.rpartition("/")[2].partition(":")[0]: name for name in names}


def install_base() -> None:
    # debootstrap mounts /proc and /sys in the tree. The namespace releases them, even after an interrupt.
    run("unshare", "-m", "debootstrap", "--variant=minbase", f"--include={PACKAGES}", "bookworm", BASE, mirror())
    run("chroot", BASE, "sh", "-c", (HERE / "node/install.sh").read_text(), "install.sh", image_names()["pause"])
    for program in ("kubeadm", "kubelet", "kubectl"):
        shutil.copy(KUBERNETES / "bin" / program, BASE / "usr/bin")
    # These are not on the PATH until a step says to install them.
    shutil.copytree(ETCD / "usr/bin", BASE / "opt/etcd")
    (BASE / "opt/kubernetes").mkdir()
    for program in ("kube-apiserver", "kube-controller-manager", "kube-scheduler"):
        shutil.copy(KUBERNETES / "bin" / program, BASE / "opt/kubernetes")


def write_image(name: str, programs: dict[str, Path], entry_point: list[str], archive: Path) -> None:
    """Writes an image with one layer, which has the programs and the C library. Like upstream's, it has no shell."""
    buffer = io.BytesIO()
    with tarfile.open(fileobj=buffer, mode="w", dereference=True) as layer:
        for directory in ("tmp", "etc"):
            layer.add(BASE / directory, directory, recursive=False)
        for program, source in programs.items():
            layer.add(source, f"usr/local/bin/{program}")
        for library in ("libc.so.6", "libresolv.so.2", "libpthread.so.0", "libdl.so.2"):
            layer.add(BASE / "lib/x86_64-linux-gnu" / library, f"lib/x86_64-linux-gnu/{library}")
        layer.add(BASE / "lib/x86_64-linux-gnu/ld-linux-x86-64.so.2", "lib64/ld-linux-x86-64.so.2")
    config = {"architecture": "amd64", "os": "linux",
              "config": {"Entrypoint": entry_point, "Env": ["PATH=/usr/local/bin"]},
              "rootfs": {"type": "layers", "diff_ids": [f"sha256:{hashlib.sha256(buffer.getvalue()).hexdigest()}"]}}
    manifest = [{"Config": "config.json", "RepoTags": [name], "Layers": ["layer.tar"]}]
    files = {"manifest.json": json.dumps(manifest).encode(), "config.json": json.dumps(config).encode(),
             "layer.tar": buffer.getvalue()}
    with tarfile.open(archive, "w") as image:
        for path, content in files.items():
            entry = tarfile.TarInfo(path)
            entry.size = len(content)
            image.addfile(entry, io.BytesIO(content))


def write_images() -> None:
    ARCHIVES.mkdir()
    pause = ARCHIVES / "pause"
    run("gcc", "-Os", "-static", HERE / "node/pause.c", "-o", pause)
    for short_name, name in image_names().items():
        # kube-proxy and CoreDNS are placeholders that only sleep.
        sleeps = short_name in ("pause", "coredns", "kube-proxy")
        if sleeps:
            programs = {short_name: pause}
        elif short_name == "etcd":
            programs = {program.name: program for program in (ETCD / "usr/bin").iterdir()}
        else:
            programs = {short_name: KUBERNETES / "bin" / short_name}
        write_image(name, programs, [short_name] if sleeps else [], ARCHIVES / f"{short_name}.tar")


def install() -> None:
    """Builds everything but the image store, which takes a running machine."""
    CACHE.mkdir(parents=True, exist_ok=True)
    once(KUBERNETES, install_kubernetes)
    # Debian 12's etcd is older than kubeadm accepts.
    once(ETCD, lambda: unpack(ETCD, "sid", "etcd-server", "etcd-client"))
    once(PROMETHEUS, lambda: unpack(PROMETHEUS, "bookworm", "prometheus"))
    once(BASE, install_base)
    once(ARCHIVES, write_images)


def versions() -> str:
    status = (BASE / "var/lib/dpkg/status").read_text()
    packages = re.findall(r"^Package: (systemd|containerd)\n(?:.+\n)*?Version: (\d[\d.]*)", status, re.MULTILINE)
    etcd = run(ETCD / "usr/bin/etcd", "--version").split()[2]
    return ", ".join([f"Kubernetes {KUBERNETES_VERSION}", f"etcd {etcd}", *(" ".join(pair) for pair in packages)])
