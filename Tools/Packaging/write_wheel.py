"""Writes a wheel that installs the binary as a script. Usage: write_wheel.py HAPLAN VERSION SYSTEM DIRECTORY"""

import base64
import hashlib
import os
import platform
import stat
import sys
import time
import zipfile
from pathlib import Path

import elf

TOP = Path(__file__).resolve().parents[2]
# Zip files cannot hold a date before 1980.
EARLIEST_TIME = 315532800


def platforms(program: bytes, system: str) -> list[str]:
    """Returns the platform tags. Only a static binary is independent of the system's C library."""
    if system == "darwin":
        # Package.swift requires macOS 15.
        return [f"macosx_15_0_{platform.machine()}"]

    names = ["manylinux2014", "manylinux_2_17", "musllinux_1_1"] if elf.is_static(program) else ["linux"]
    return [f"{name}_{platform.machine()}" for name in names]


def metadata(version: str) -> str:
    home = os.environ.get("HOMEPAGE")
    return "\n".join([
        "Metadata-Version: 2.1", "Name: haplan", f"Version: {version}",
        "Summary: Fault-tolerance checker for Kubernetes control planes", "License: Apache-2.0",
        *([f"Project-URL: Homepage, {home}"] if home else []),
        "Requires-Python: >=3.6", "Description-Content-Type: text/markdown", "",
        (TOP / "README.md").read_text(encoding="utf-8")])


def record_line(name: str, content: bytes) -> str:
    digest = base64.urlsafe_b64encode(hashlib.sha256(content).digest()).rstrip(b"=").decode()
    return f"{name},sha256={digest},{len(content)}\n"


def write(haplan: str, version: str, system: str, directory: str) -> None:
    program = Path(haplan).read_bytes()
    tags = platforms(program, system)
    script, info = f"haplan-{version}.data/scripts/haplan", f"haplan-{version}.dist-info"
    files = {
        "kubectl_haplan.py": (TOP / "Tools/Packaging/kubectl_haplan.py").read_bytes(),
        script: program,
        f"{info}/METADATA": metadata(version).encode(),
        f"{info}/WHEEL": "\n".join([
            "Wheel-Version: 1.0", "Generator: haplan", "Root-Is-Purelib: false",
            *(f"Tag: py3-none-{tag}" for tag in tags), ""]).encode(),
        f"{info}/entry_points.txt": b"[console_scripts]\nkubectl-haplan = kubectl_haplan:main\n",
        **{f"{info}/licenses/{name}": (TOP / name).read_bytes() for name in ("COPYRIGHT", "LICENSE")},
    }
    record = "".join(record_line(*file) for file in files.items()) + f"{info}/RECORD,,\n"
    files[f"{info}/RECORD"] = record.encode()
    date = time.gmtime(max(EARLIEST_TIME, int(os.environ["SOURCE_DATE_EPOCH"])))[:6]
    with zipfile.ZipFile(Path(directory, f"haplan-{version}-py3-none-{'.'.join(tags)}.whl"), "w") as wheel:
        for name, content in files.items():
            entry = zipfile.ZipInfo(name, date)
            entry.external_attr = (stat.S_IFREG | (0o755 if name == script else 0o644)) << 16
            wheel.writestr(entry, content, zipfile.ZIP_DEFLATED)


if __name__ == "__main__":
    write(*sys.argv[1:])
