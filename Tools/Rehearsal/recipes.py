"""Runs the files in examples/recipes against a real control plane."""

import re
import shlex
import subprocess
from pathlib import Path

from building import start
from cluster import Cluster
from commands import WrongAnswer, report
from gate import ask, haplan, stop
from layouts import DEDICATED
from sandbox import WORK, environment, workstation

RECIPES = Path(__file__).resolve().parents[2] / "examples" / "recipes"


def expect(*command: str, text: str = "") -> str:
    return workstation(shlex.join(command), RECIPES, text)


def check_manifests() -> None:
    """The ServiceAccount must be allowed every request, and its gauges must fit the alert rules."""
    expect("kubectl", "apply", "-f", "rbac.yaml", "-f", "cronjob.yaml")
    expect("kubectl", "create", "namespace", "openshift-etcd")
    expect("kubectl", "apply", "-f", "rbac-openshift.yaml")
    token = expect("kubectl", "create", "token", "haplan", "-n", "kube-system").strip()
    account = ("--kubeconfig", f"{WORK}/account.conf")
    workstation("cp admin.conf account.conf; export KUBECONFIG=account.conf; "
                f"kubectl config set-credentials account --token={token}; "
                "kubectl config set-context --current --user=account")
    status = haplan("status", "-o", "prometheus", *account)
    # The play tests this yes.
    answer = ask("m1", *account)
    if status.returncode or status.stderr or answer.reason != "safe" or answer.notices:
        raise WrongAnswer(f"with the roles, status exited with {status.returncode}: {status.stderr}{answer.notices}")
    expect("promtool", "check", "metrics", text=status.stdout)
    expect("promtool", "check", "rules", "alerts.yaml")
    expect("promtool", "test", "rules", str(Path(__file__).with_name("alerts-test.yaml")))
    for gauge in re.findall(r"haplan_\w+", (RECIPES / "alerts.yaml").read_text()):
        if gauge + "{" not in status.stdout:
            raise WrongAnswer(f"status does not report {gauge}")
    report("applied the roles and the CronJob; promtool accepts the gauges and the rules")


def play(cluster: Cluster, *options: str) -> tuple[int, list[str]]:
    """Runs the play on m1 and m2, and returns its status and the rebooted nodes.

    The reboot task is skipped. The node is power-cycled while the play waits for its boot ID.
    """
    settings = environment() | {"PYTHONUNBUFFERED": "1", "ANSIBLE_REMOTE_TEMP": str(WORK)}
    process = subprocess.Popen(
        ["ansible-playbook", "-i", "m1,m2", "--connection=local", "--skip-tags=reboot", *options, "reboot.yaml"],
        env=settings, cwd=RECIPES, text=True, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT)
    assert process.stdout
    rebooted: list[str] = []
    for line in process.stdout:
        if line.startswith(("fatal", "ERROR")):
            report(line[:100])
        if line.startswith("TASK [Wait for a new boot ID]"):
            node = cluster.nodes[len(rebooted)]
            stop(cluster, node)
            node.power_on()
            rebooted.append(node.name)
    return process.wait(), rebooted


def run_all() -> bool:
    cluster = start(DEDICATED)
    check_manifests()
    if play(cluster) != (0, ["m1", "m2"]):
        raise WrongAnswer("the play did not reboot both nodes")
    cluster.wait_until_ready()
    expect("kubectl", "cordon", "m3")
    status, rebooted = play(cluster, "-e", "drain_wait=20s")
    cordoned = expect("kubectl", "get", "nodes", "--field-selector=spec.unschedulable=true", "-o", "name")
    report(f"with m3 cordoned: status {status}, rebooted {rebooted}, cordoned {cordoned.split()}")
    return status == 2 and not rebooted and cordoned.split() == ["node/m3"]
