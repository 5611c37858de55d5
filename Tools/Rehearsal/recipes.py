"""Runs the files in examples/recipes against a real control plane."""

import os
import re
import subprocess
from pathlib import Path

from cluster import Cluster, kubeconfig
from gate import WrongAnswer, ask, environment, haplan, stop
from sandbox import WORK, SetupError, wait_for

RECIPES = Path(__file__).resolve().parents[2] / "examples" / "recipes"


def expect(cluster: Cluster, *command: str, text: str = "") -> str:
    result = subprocess.run(command, input=text, capture_output=True, text=True, env=environment(cluster), cwd=RECIPES)
    if result.returncode:
        raise WrongAnswer(f"{' '.join(command)}: {(result.stdout + result.stderr).strip()[-400:]}")
    return result.stdout


def check_manifests(cluster: Cluster) -> None:
    """The ServiceAccount must be allowed every request, and its gauges must fit the alert rules."""
    expect(cluster, "kubectl", "apply", "-f", "rbac.yaml", "-f", "cronjob.yaml")
    expect(cluster, "kubectl", "create", "namespace", "openshift-etcd")
    expect(cluster, "kubectl", "apply", "-f", "rbac-openshift.yaml")
    token = expect(cluster, "kubectl", "create", "token", "haplan", "-n", "kube-system").strip()
    account = ("--kubeconfig", kubeconfig("account", cluster.balancer.address, token))
    status = haplan(cluster, "status", "-o", "prometheus", *account)
    # The play tests this yes.
    answer = ask(cluster, "m1", *account)
    if status.returncode or status.stderr or answer.reason != "safe" or answer.notices:
        raise WrongAnswer(f"with the roles, status exited with {status.returncode}: {status.stderr}{answer.notices}")
    expect(cluster, "promtool", "check", "metrics", text=status.stdout)
    expect(cluster, "promtool", "check", "rules", "alerts.yaml")
    expect(cluster, "promtool", "test", "rules", str(Path(__file__).with_name("alerts-test.yaml")))
    for gauge in re.findall(r"haplan_\w+", (RECIPES / "alerts.yaml").read_text()):
        if gauge + "{" not in status.stdout:
            raise WrongAnswer(f"status does not report {gauge}")
    print("  applied the roles and the CronJob; promtool accepts the gauges and the rules", flush=True)


def play(cluster: Cluster, *options: str) -> tuple[int, list[str]]:
    """Runs the play on m1 and m2, and returns its status and the rebooted nodes.

    The reboot task is skipped. The node is power-cycled while the play waits for its boot ID.
    """
    settings = environment(cluster) | {"LC_ALL": "C.UTF-8", "PYTHONUNBUFFERED": "1", "ANSIBLE_REMOTE_TEMP": str(WORK)}
    settings["PATH"] = f"{WORK}/bin:{settings['PATH']}"
    process = subprocess.Popen(
        ["ansible-playbook", "-i", "m1,m2", "--connection=local", "--skip-tags=reboot", *options, "reboot.yaml"],
        env=settings, cwd=RECIPES, text=True, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    rebooted: list[str] = []
    for line in process.stdout:
        if line.startswith(("fatal", "ERROR")):
            print(f"  {line.strip()[:100]}", flush=True)
        if line.startswith("TASK [Wait for a new boot ID]"):
            node = cluster.nodes[len(rebooted)]
            stop(cluster, node)
            node.power_on()
            rebooted.append(node.name)
            # The node reports in before its control plane is up, so the next question must wait.
            cluster.patch(f"/api/v1/nodes/{node.name}/status", {"status": {"nodeInfo": {"bootID": "second"}}})
    return process.wait(), rebooted


def run_all() -> bool:
    cluster = Cluster(lists_all_members=False)
    check_manifests(cluster)
    (WORK / "bin").mkdir()
    (WORK / "bin" / "haplan").symlink_to(os.environ["HAPLAN"])
    if play(cluster) != (0, ["m1", "m2"]):
        raise WrongAnswer("the play did not reboot both nodes")
    if not wait_for(lambda: cluster.probe(cluster.nodes[1], "kube-apiserver"), 120):
        raise SetupError("m2 did not come back")
    cluster.patch("/api/v1/nodes/m3", {"spec": {"unschedulable": True}})
    status, rebooted = play(cluster, "-e", "drain_wait=20s")
    cordoned = expect(cluster, "kubectl", "get", "nodes", "--field-selector=spec.unschedulable=true", "-o", "name")
    print(f"  with m3 cordoned: status {status}, rebooted {rebooted}, cordoned {cordoned.split()}")
    return status == 2 and not rebooted and cordoned.split() == ["node/m3"]
