"""Runs the release image as a pod would: as its own user, with only a service account's credentials."""

import json
import os
import re
import shutil
import time
from pathlib import Path
from typing import Callable

import elf
import write_image
from cluster import Cluster
from container import Container
from gate import WrongAnswer, stop
from recipes import RECIPES, expect
from sandbox import WORK


def build() -> Container:
    haplan, archive = Path(os.environ["HAPLAN"]), WORK / "image.tar"
    os.environ.setdefault("SOURCE_DATE_EPOCH", "0")
    write_image.write(str(haplan), shutil.which("kubectl"), "rehearsal", elf.machine(haplan.read_bytes()), str(archive))
    return Container.from_image(archive, WORK / "image")


class Pod:
    """The image with the volume and the variables that a kubelet adds. m2 stands in for the Service's address."""

    def __init__(self, container: Container, cluster: Cluster) -> None:
        self.container, self.server, self.volume = container, cluster.nodes[1], WORK / "account"
        self.volume.mkdir()
        (self.volume / "namespace").write_text("kube-system")
        (self.volume / "token").write_text(
            expect(cluster, "kubectl", "create", "token", "haplan", "-n", "kube-system").strip())
        shutil.copy(WORK / f"{self.server.name}-certs/apiserver.crt", self.volume / "ca.crt")

    def expect(self, arguments: list[str], status: int, text: str) -> None:
        result = self.container.run(
            *arguments, mounts={"/var/run/secrets/kubernetes.io/serviceaccount": self.volume}, has_network=True,
            environment={"KUBERNETES_SERVICE_HOST": self.server.address, "KUBERNETES_SERVICE_PORT": "6443"})
        output = result.stdout + result.stderr
        first_line = output.strip().partition("\n")[0]
        print(f"  {' '.join(arguments)}: status {result.returncode}, {first_line[:110]}", flush=True)
        if result.returncode != status or text not in output:
            raise WrongAnswer(f"expected status {status} and {text!r}:\n{output}")


def scenario(lists_all_members: bool) -> Callable[[], bool]:
    """Returns a scenario that runs the commands of the CronJob and the upgrade Plan before and after a power loss."""
    def run_recipes() -> bool:
        container = build()
        cluster = Cluster(lists_all_members)
        expect(cluster, "kubectl", "apply", "-f", "rbac.yaml", "-f", "cronjob.yaml")
        job = json.loads(expect(cluster, "kubectl", "get", "cronjob", "haplan", "-n", "kube-system", "-o",
                                "jsonpath={.spec.jobTemplate.spec.template.spec.containers[0].args}"))
        plan = re.search(r"args: \[(.*)\]", (RECIPES / "upgrade-plan.yaml").read_text())[1]
        pod = Pod(container, cluster)
        pod.expect(["sh", "-c", "id -u; kubectl auth whoami"], 0, "system:serviceaccount:kube-system:haplan")
        pod.expect(job, 0, "in-cluster")
        pod.expect(["can-drain", "m1"], 0, "yes:")
        pod.expect(plan.replace("$(SYSTEM_UPGRADE_NODE_NAME)", "m1").split(", "), 0, "yes:")
        stop(cluster, cluster.nodes[0])
        pod.expect(["can-drain", "m3"], 1, "no:")
        # `status` does not watch the leases, and the kubernetes Service keeps a dead API server for up to 25 s.
        time.sleep(25)
        pod.expect(job, 1, "m1")
        return True
    return run_recipes
