"""Defines the container image, and writes it as an OCI archive without a container engine.

The image has no base image: the other programs and their libraries are copied from this system.
Usage: write_image.py HAPLAN KUBECTL VERSION ARCHITECTURE ARCHIVE
"""

import gzip
import hashlib
import io
import json
import os
import re
import shutil
import subprocess
import sys
import tarfile
import time
from pathlib import Path, PurePosixPath
from typing import Any, Union

import elf

TOP = Path(__file__).resolve().parents[2]
# busybox is the shell. The others serve `diff --rev`, `--ssh`, `--from-command` and house rules.
PROGRAMS = ["busybox", "git", "ssh", "etcdctl", "jq"]
CERTIFICATES = "/etc/ssl/certs/ca-certificates.crt"
# runAsNonRoot requires a numeric user.
USER, HOME = 65532, "/home/haplan"
# The entry point runs haplan (`docker run haplan check .`), or a shell if a CI job starts one.
ENTRY_POINT = b'#!/bin/sh\ncase "${1:-}" in sh | /*) exec "$@" ;; *) exec haplan "$@" ;; esac\n'

# Maps each path to a file's content, or to the target of a symbolic link.
Files = dict[str, Union[bytes, str]]


def output(*command: str) -> str:
    return subprocess.run(command, capture_output=True, text=True).stdout


def libraries(program: str) -> list[str]:
    return re.findall(r"(/\S+) \(0x", output("ldd", program))


def package_records(paths: list[str]) -> Files:
    """Returns the license of each Debian package that owns a path, and its status for image scanners."""
    if not shutil.which("dpkg-query"):
        return {}
    # dpkg knows a file under either /lib or /usr/lib.
    plain = [os.path.realpath(path).removeprefix("/usr") for path in paths]
    owners = output("dpkg-query", "--search", *plain, *(f"/usr{path}" for path in plain))
    files: Files = {}
    for package in set(re.findall(r"^(\S+): /", owners, re.MULTILINE)):
        name = package.split(":")[0]
        files[f"/var/lib/dpkg/status.d/{name}"] = output("dpkg-query", "--status", package).encode()
        if (notice := Path("/usr/share/doc", name, "copyright")).exists():
            files[str(notice)] = notice.read_bytes()
    shared = [*Path("/usr/share/common-licenses").glob("*"), Path("/etc/os-release")]
    return files | {str(path): path.read_bytes() for path in shared}


def contents(haplan: str, kubectl: str) -> Files:
    programs = {name: shutil.which(name) for name in PROGRAMS}
    if missing := [name for name, path in programs.items() if not path]:
        sys.exit(f"the image requires {', '.join(missing)}; run `bin/install-needs image`")
    sources = {f"/usr/bin/{name}": path for name, path in programs.items()}
    sources |= {"/usr/local/bin/haplan": haplan, "/usr/local/bin/kubectl": kubectl}
    sources |= {library: library for program in sources.values() for library in libraries(program)}
    sources[CERTIFICATES] = CERTIFICATES
    return {
        **{f"/bin/{applet}": "/usr/bin/busybox" for applet in output("busybox", "--list").split()},
        **{path: Path(source).read_bytes() for path, source in sources.items()},
        **package_records([source for source in sources.values() if source not in (haplan, kubectl)]),
        **{f"/usr/share/doc/haplan/{name}": (TOP / name).read_bytes() for name in ("COPYRIGHT", "LICENSE")},
        "/haplan": "/usr/local/bin/haplan",
        "/usr/bin/env": "busybox",
        "/usr/local/bin/kubectl-haplan": "haplan",
        "/usr/local/bin/enter": ENTRY_POINT,
        "/etc/passwd": f"root:x:0:0::/:/bin/sh\nhaplan:x:{USER}:{USER}::{HOME}:/bin/sh\n".encode(),
        "/etc/group": f"root:x:0:\nhaplan:x:{USER}:\n".encode(),
        # A repository that is mounted into the container belongs to another user.
        "/etc/gitconfig": b"[safe]\n\tdirectory = /src\n",
    }


def archive(files: Files, directories: tuple[str, ...] = ()) -> bytes:
    """Returns a tar file that depends only on the arguments and on SOURCE_DATE_EPOCH."""
    parents = {str(parent) for path in [*files, *directories] for parent in PurePosixPath(path).parents}
    result = io.BytesIO()
    with tarfile.open(fileobj=result, mode="w") as tar:
        for path in sorted({*files, *directories, *parents} - {"/", "."}):
            entry, content = tarfile.TarInfo(path.lstrip("/")), files.get(path)
            entry.mtime, entry.mode = int(os.environ["SOURCE_DATE_EPOCH"]), 0o755
            if isinstance(content, bytes):
                entry.size = len(content)
                entry.mode = 0o755 if content.startswith((b"\x7fELF", b"#!")) else 0o644
            elif content:
                entry.type, entry.linkname = tarfile.SYMTYPE, content
            else:
                entry.type, entry.mode = tarfile.DIRTYPE, 0o1777 if path == "/tmp" else 0o755
                entry.uid = entry.gid = USER if path in (HOME, "/src") else 0
            tar.addfile(entry, io.BytesIO(content) if entry.isfile() else None)
    return result.getvalue()


def write(haplan: str, kubectl: str, version: str, architecture: str, destination: str) -> None:
    if not os.path.isfile(kubectl) or elf.machine(Path(kubectl).read_bytes()) != architecture:
        sys.exit(f"KUBECTL must be the path of a kubectl binary for linux/{architecture}: {kubectl}")
    layout: Files = {}

    def blob(kind: str, content: bytes) -> dict[str, Any]:
        digest = hashlib.sha256(content).hexdigest()
        layout[f"blobs/sha256/{digest}"] = content
        return {"mediaType": f"application/vnd.oci.image.{kind}", "digest": f"sha256:{digest}", "size": len(content)}

    def encoded(value: Any) -> bytes:
        return json.dumps(value).encode()

    def path(descriptor: dict[str, Any]) -> str:
        return "blobs/" + descriptor["digest"].replace(":", "/")

    root = archive(contents(haplan, kubectl), ("/tmp", "/src", HOME))
    layer = blob("layer.v1.tar+gzip", gzip.compress(root, compresslevel=6, mtime=0))
    platform = {"os": "linux", "architecture": architecture}
    created = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(int(os.environ["SOURCE_DATE_EPOCH"])))
    config = blob("config.v1+json", encoded({
        **platform, "created": created, "history": [{"created": created, "created_by": "bin/release"}],
        "rootfs": {"type": "layers", "diff_ids": [f"sha256:{hashlib.sha256(root).hexdigest()}"]},
        "config": {"User": f"{USER}:{USER}", "Env": ["PATH=/usr/local/bin:/usr/bin:/bin", f"HOME={HOME}"],
                   "WorkingDir": "/src", "Entrypoint": ["/usr/local/bin/enter"], "Cmd": ["check", "."]}}))
    manifest = blob("manifest.v1+json", encoded({
        "schemaVersion": 2, "mediaType": "application/vnd.oci.image.manifest.v1+json",
        "config": config, "layers": [layer]}))
    names = {"org.opencontainers.image.ref.name": version,
             "io.containerd.image.name": f"docker.io/library/haplan:{version}"}
    layout["index.json"] = encoded(
        {"schemaVersion": 2, "manifests": [{**manifest, "platform": platform, "annotations": names}]})
    layout["oci-layout"] = encoded({"imageLayoutVersion": "1.0.0"})
    # `docker load` reads this file instead of the index.
    layout["manifest.json"] = encoded(
        [{"Config": path(config), "RepoTags": [f"haplan:{version}"], "Layers": [path(layer)]}])
    Path(destination).write_bytes(archive(layout))


if __name__ == "__main__":
    write(*sys.argv[1:])
