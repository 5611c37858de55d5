"""Runs the release image as a pod would: as its own user, with only a service account's credentials."""

import json
import os
import re
import time
from collections.abc import Callable
from pathlib import Path

import elf
import write_image
from building import start
from cluster import Cluster
from commands import SetupError, WrongAnswer, report
from container import Container
from disk import KUBERNETES
from gate import stop
from layouts import DEDICATED
from machine import Machine
from recipes import RECIPES, expect
from sandbox import WORK


def build() -> Container:
    haplan, archive = Path(os.environ["HAPLAN"]), WORK / "image.tar"
    os.environ.setdefault("SOURCE_DATE_EPOCH", "0")
    architecture = elf.machine(haplan.read_bytes())
    if not architecture:
        raise SetupError(f"{haplan} is not an ELF binary")
    write_image.write(str(haplan), str(KUBERNETES / "bin/kubectl"), "rehearsal", architecture, str(archive))
    return Container.from_image(archive, WORK / "image")


class Pod:
    """The image with the volume and the variables that a kubelet adds. m2 stands in for the Service's address."""

    def __init__(self, container: Container, cluster: Cluster) -> None:
        self.container, self.server, self.volume = container, cluster.nodes[1], WORK / "account"
        self.volume.mkdir()
        (self.volume / "namespace").write_text("kube-system")
        (self.volume / "token").write_text(
            expect("kubectl", "create", "token", "haplan", "-n", "kube-system").strip())
        (self.volume / "ca.crt").write_text(self.server.output("cat /etc/kubernetes/pki/ca.crt"))

    def run(self, arguments: list[str]) -> tuple[int, str]:
        """Returns the exit status and the output."""
        result = self.container.run(
            *arguments, mounts={"/var/run/secrets/kubernetes.io/serviceaccount": self.volume}, has_network=True,
            environment={"KUBERNETES_SERVICE_HOST": self.server.address, "KUBERNETES_SERVICE_PORT": "6443"})
        output = result.stdout + result.stderr
        first_line = output.strip().partition("\n")[0]
        report(f"{' '.join(arguments)}: status {result.returncode}, {first_line[:110]}")
        return result.returncode, output

    def expect(self, arguments: list[str], status: int, text: str, attempts: int = 1) -> None:
        """Runs the command again only if haplan could not read the cluster, and so gave no answer."""
        for _ in range(attempts):
            actual, output = self.run(arguments)
            if actual != 2 or "could not read" not in output:
                break
        if actual != status or text not in output:
            raise WrongAnswer(f"expected status {status} and {text!r}:\n{output}")


def scenario(edit: Callable[[Machine], None] = lambda machine: None) -> Callable[[], bool]:
    """Returns a scenario that runs the commands of the CronJob and the upgrade Plan before and after a power loss."""
    def run_recipes() -> bool:
        container = build()
        cluster = start(DEDICATED, edit)
        expect("kubectl", "apply", "-f", "rbac.yaml", "-f", "cronjob.yaml")
        job = json.loads(expect("kubectl", "get", "cronjob", "haplan", "-n", "kube-system", "-o",
                                "jsonpath={.spec.jobTemplate.spec.template.spec.containers[0].args}"))
        plan = re.findall(r"args: \[(.*)\]", (RECIPES / "upgrade-plan.yaml").read_text())[0]
        pod = Pod(container, cluster)
        pod.expect(["sh", "-c", "id -u; kubectl auth whoami"], 0, "system:serviceaccount:kube-system:haplan")
        pod.expect(job, 0, "in-cluster")
        pod.expect(["can-drain", "m1"], 0, "yes:")
        pod.expect(plan.replace("$(SYSTEM_UPGRADE_NODE_NAME)", "m1").split(", "), 0, "yes:")
        stop(cluster, cluster.nodes[0])
        # An API server that lists every member fails some requests until its connections to the dead one time out.
        pod.expect(["can-drain", "m3"], 1, "no:", attempts=5)
        # `status` does not watch the leases, and the kubernetes Service keeps a dead API server for up to 25 s.
        time.sleep(25)
        pod.expect(job, 1, "m1")
        return True
    return run_recipes
