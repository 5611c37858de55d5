"""Runs programs in a read-only root directory with bubblewrap, which needs neither a daemon nor root."""

import json
import subprocess
from dataclasses import dataclass, field
from pathlib import Path
from typing import Optional


@dataclass
class Container:
    root: Path
    environment: dict[str, str]
    entry_point: list[str] = field(default_factory=list)
    default_arguments: list[str] = field(default_factory=list)
    user: int = 65534
    group: int = 65534
    directory: str = "/src"

    @staticmethod
    def from_image(archive: Path, work: Path) -> "Container":
        """Unpacks an OCI archive with umoci, which verifies its digests, and applies its config."""
        layout, bundle = work / "layout", work / "bundle"
        layout.mkdir(parents=True)
        subprocess.run(["tar", "-xf", archive, "-C", layout], check=True)

        def read(descriptor: dict) -> dict:
            return json.loads((layout / "blobs" / descriptor["digest"].replace(":", "/")).read_text())

        manifest = json.loads((layout / "index.json").read_text())["manifests"][0]
        tag = manifest["annotations"]["org.opencontainers.image.ref.name"]
        subprocess.run(["umoci", "unpack", "--rootless", "--image", f"{layout}:{tag}", bundle], check=True)
        config = read(read(manifest)["config"])["config"]
        user, group = map(int, config["User"].split(":"))
        return Container(bundle / "rootfs", dict(entry.split("=", 1) for entry in config["Env"]),
                         config["Entrypoint"], config["Cmd"], user, group, config["WorkingDir"])

    def run(self, *arguments: str, mounts: dict[str, Path], environment: Optional[dict[str, str]] = None,
            has_network: bool = False) -> subprocess.CompletedProcess[str]:
        """Runs the entry point. `mounts` maps paths in the container to read-only directories."""
        for path in ("/proc", "/dev", *mounts):
            (self.root / path.lstrip("/")).mkdir(parents=True, exist_ok=True)
        command = ["bwrap", "--unshare-all", "--unshare-user", "--die-with-parent", "--cap-drop", "ALL",
                   "--uid", str(self.user), "--gid", str(self.group), "--ro-bind", self.root, "/",
                   "--proc", "/proc", "--dev", "/dev", "--chdir", self.directory, "--clearenv"]
        if (self.root / "tmp").is_dir():
            command += ["--tmpfs", "/tmp"]
        if has_network:
            command.append("--share-net")
        for path, source in mounts.items():
            command += ["--ro-bind", source, path]
        for name, value in (self.environment | (environment or {})).items():
            command += ["--setenv", name, value]
        return subprocess.run([*command, "--", *self.entry_point, *(arguments or self.default_arguments)],
                              stdin=subprocess.DEVNULL, capture_output=True, text=True)
