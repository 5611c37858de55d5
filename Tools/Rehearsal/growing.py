"""Runs the runbook that takes a cluster from one kubeadm node to three behind a VIP."""

import json
import re
import time
from collections.abc import Callable
from typing import Any

from building import KUBECONFIG, Server, wait_until_ready, workstation
from cluster import ENDPOINT
from gate import WrongAnswer
from recovering import KUBECTL, check_data, is_healthy
from sandbox import WORK, wait_for

# kubelet.py cannot run `kubectl exec`, so the command runs on the pod's node.
EXEC = """kubectl() {
  if [ "$3" = exec ]; then (node=${4#etcd-}; shift 5; ssh -n "$node" sudo "$@"); else command kubectl "$@"; fi
}"""


def join_worker(node: Server, worker: Server) -> None:
    worker.output(node.output("kubeadm token create --print-join-command"))
    node.output(f"{KUBECTL} wait --for=create node/{worker.name} --timeout=60s")


def follow(runbook: dict[str, Any], nodes: list[Server]) -> None:
    """Runs the commands and checks of each step. The manual work is to install the generated config."""
    setup = "\n".join([EXEC, *runbook["environment"], "confirm() { :; }"])
    for step in runbook["steps"]:
        start, script = time.monotonic(), "\n".join(step["run"])
        if step["action"] == "add-load-balancer":
            workstation(re.findall(r"`(haplan plan .*)`", script)[0])
            node = next(node for node in nodes if node.name == step["machine"])
            installs = re.findall(r"^install .*", (WORK / "lb/README.md").read_text(), re.MULTILINE)
            node.output(" && ".join([f"cd {WORK}/lb/{node.name}", *installs]))
        checks = [check["run"] for check in step["verify"] if check.get("run")]
        workstation("\n".join([setup, script, *checks]))
        print(f"  {time.monotonic() - start:3.0f} s  {step['title']}", flush=True)


def fill_in(spec: str, new_nodes: list[Server]) -> str:
    """Makes the edits that `improve` asks for: the addresses, and keepalived in place of kube-vip."""
    for node in new_nodes:
        spec = re.sub(rf"( +)- name: {node.name}\n", rf"\g<0>\1  address: {node.address}\n", spec, count=1)
    return spec.replace("192.0.2.10", ENDPOINT).replace("kube-vip", "keepalived")


def scenario(init_options: str) -> Callable[[], bool]:
    def run() -> bool:
        nodes = [Server(f"m{n}", f"198.18.0.{n}") for n in (1, 2, 3)]
        old_worker, new_worker = (Server(f"w{n}", f"198.18.0.2{n}") for n in (1, 2))
        m1, m2, _ = nodes
        m1.output(f"kubeadm init --kubernetes-version $(kubeadm version -o short) {init_options}")
        m1.output(f"{KUBECTL} create configmap before --from-literal=state=kept")
        join_worker(m1, old_worker)
        KUBECONFIG.write_text(m1.output("cat /etc/kubernetes/admin.conf"))
        if "haplan migrate live: new.yaml" not in workstation("haplan improve live:"):
            raise WrongAnswer("improve does not lead to the runbook")
        (WORK / "new.yaml").write_text(fill_in(workstation("haplan improve live: -o yaml"), nodes[1:]))
        follow(json.loads(workstation("haplan migrate live: new.yaml -o json")), nodes)
        if not wait_for(lambda: is_healthy(list(nodes)), 60):
            raise WrongAnswer("the cluster did not end with three healthy members")
        for node in nodes[1:]:
            node.power_off()
            node.power_on()
            wait_until_ready(nodes)
        # The kubelets report their pods every 10 s.
        time.sleep(12)
        workstation("haplan diff new.yaml live:")
        m1.power_off()
        check_data(m2, "without m1")
        join_worker(m2, new_worker)
        old_worker.output("kubectl --kubeconfig=/etc/kubernetes/kubelet.conf --request-timeout=20s get node w1")
        workstation(f"kubectl -n kube-system get configmap kube-proxy -o yaml | grep {ENDPOINT}:6443")
        print("  without m1: a worker joined, and the old worker and the administrator reach the API", flush=True)
        return True
    return run
