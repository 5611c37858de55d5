"""Runs the commands of `migrate --recover` on a cluster that kubeadm built, after two of its three nodes are lost."""

import json
import os
import re
import subprocess
import sys
import time
from pathlib import Path
from typing import Any

from balancers import BalancerPair
from cluster import ENDPOINT
from gate import WrongAnswer
from hosts import Host, write
from sandbox import WORK, SetupError, run, wait_for

KUBELET = str(Path(__file__).resolve().with_name("kubelet.py"))
# The preflight checks require a container runtime, and pull images.
NO_PREFLIGHT = "--skip-phases=preflight"
SKIP_JOIN_PREFLIGHT = f'kubeadm() {{ [ "$1" != join ] || set -- "$@" {NO_PREFLIGHT}; command kubeadm "$@"; }}'
KUBECTL = "kubectl --kubeconfig=/etc/kubernetes/admin.conf --request-timeout=10s"
ETCDCTL = ("etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/etc/kubernetes/pki/etcd/ca.crt "
           "--cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key")


class Node(Host):
    """A host with its own /var/lib and a kubelet, on which kubeadm can run."""

    def __init__(self, name: str, address: str) -> None:
        super().__init__(name, address)
        self.environment = {"PATH": os.environ["PATH"], "HOME": "/var/lib/root"}
        # kubeadm advertises the address of the default route's interface. The bridge forwards nothing.
        run(*self.enter, "sh", "-ec", "mount -t tmpfs tmpfs /var/lib; ip route add default via 198.18.0.254")
        self.start("env", "HOME=/var/lib/root", sys.executable, KUBELET, address, f"{WORK}/{name}-")

    def call(self, command: str) -> subprocess.CompletedProcess[str]:
        """Runs a command in a new shell, which has none of the procedure's variables."""
        return subprocess.run([*self.enter, "sh", "-c", command], env=self.environment,
                              stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)

    def output(self, command: str) -> str:
        result = self.call(command)
        if result.returncode:
            raise SetupError(f"{self.name}: {command}: {result.stderr[-600:]}")
        return result.stdout


class Shell:
    """A root shell that stays open, so that variables and functions carry over between steps."""

    def __init__(self, node: Node) -> None:
        self.name = node.name
        self.process = subprocess.Popen([*node.enter, "bash"], env=node.environment, stdin=subprocess.PIPE,
                                        text=True, bufsize=1)

    def run(self, script: str) -> str:
        """Returns the output of a script, which must succeed."""
        file, output, status = (WORK / f"step.{suffix}" for suffix in ("sh", "output", "status"))
        file.write_text(f"{script}\n")
        status.write_text("")
        print(f". {file} </dev/null >{output} 2>&1; echo $? >{status}", file=self.process.stdin)
        wait_for(lambda: status.read_text() or self.process.poll() is not None, 360)
        if status.read_text() != "0\n":
            raise WrongAnswer(f"failed on {self.name}:\n{script}\n{output.read_text()[-1500:]}")
        return output.read_text()


def join_command(output: str) -> str | None:
    match = re.search(r"^kubeadm join .*", output, re.MULTILINE)
    return f"{match[0].strip()} {NO_PREFLIGHT}" if match else None


def create_cluster() -> list[Node]:
    nodes = [Node(f"m{n}", f"198.18.0.{n}") for n in (1, 2, 3)]
    first = nodes[0]
    balancers = BalancerPair(list(nodes))
    # An explicit version prevents a lookup, and the image tag selects the flags that this etcd accepts.
    write(first, "kubeadm.yaml", json.dumps({
        "apiVersion": "kubeadm.k8s.io/v1beta4", "kind": "ClusterConfiguration",
        "kubernetesVersion": first.output("kubeadm version -o short").strip(),
        "controlPlaneEndpoint": f"{ENDPOINT}:6443", "encryptionAlgorithm": "ECDSA-P256",
        "etcd": {"local": {"imageTag": first.output("etcd --version").split()[2]}}}))
    first.output(f"kubeadm init --config=/etc/kubeadm.yaml {NO_PREFLIGHT},addon")
    key = first.output("kubeadm init phase upload-certs --upload-certs --config=/etc/kubeadm.yaml").split()[-1]
    join = join_command(first.output(f"kubeadm token create --certificate-key {key} --print-join-command"))
    for node in nodes[1:]:
        node.output(str(join))
    balancers.wait_for_backends()
    if not wait_for(lambda: is_healthy(nodes), 60):
        raise SetupError("kubeadm did not build a healthy cluster")
    return nodes


def is_healthy(nodes: list[Node]) -> bool:
    """Returns whether every node has a healthy voting member, a ready API server and a Node object."""
    members = json.loads(nodes[0].call(f"{ETCDCTL} member list -w json").stdout or "{}").get("members", [])
    voters = sorted(member.get("name", "") for member in members if not member.get("isLearner"))
    return len(members) == len(nodes) and voters == [node.name for node in nodes] and all(
        node.call(f"{ETCDCTL} endpoint health && {KUBECTL} --server=https://{node.address}:6443 get --raw=/readyz "
                  f"&& {KUBECTL} get node {node.name}").returncode == 0 for node in nodes)


def check_data(node: Node, label: str) -> None:
    """Requires that the API serves the object from before the failure, and accepts a write, through the VIP."""
    read = f"{KUBECTL} get configmap before -o jsonpath={{.data.state}}"
    if not wait_for(lambda: node.call(read).stdout == "kept", 30):
        raise WrongAnswer(f"{label}: the API does not serve the ConfigMap from before the failure")
    if not wait_for(lambda: node.call(f"{KUBECTL} create configmap after-$(date +%s)").returncode == 0, 30):
        raise WrongAnswer(f"{label}: the API accepts no write")
    print(f"  {label}: the ConfigMap is intact, and a write passed", flush=True)


def plan(inputs: dict[str, str]) -> list[dict[str, Any]]:
    for name, text in inputs.items():
        (WORK / name).write_text(text)
    result = subprocess.run(
        [os.environ["HAPLAN"], "migrate", "--merge", *inputs, "--tool", "kubeadm", "--dead", "m2,m3", "--recover",
         "-o", "json"], cwd=WORK, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
    try:
        return list(json.loads(result.stdout)["procedure"]["steps"])
    except (ValueError, LookupError, TypeError):
        raise WrongAnswer(f"migrate printed no procedure: {(result.stdout + result.stderr)[:1000]}") from None


def follow(steps: list[dict[str, Any]], nodes: list[Node]) -> None:
    """Runs the scripts verbatim. The manual steps need no action: the nodes are off, and kubelet.py has no cache."""
    shells: dict[str, Shell] = {}
    join = None
    for step in steps:
        start = time.monotonic()
        for node in (node for node in nodes if node.name in step["machines"]):
            rejoins = not node.is_on
            if rejoins:
                check_data(nodes[0], f"before {node.name} joins")
                # The node boots with its old disk, which is the harder case for the reset.
                node.power_on()
                time.sleep(10)
            if node.name not in shells:
                shells[node.name] = Shell(node)
            if rejoins:
                if not join:
                    raise WrongAnswer("no step printed a join command")
                shells[node.name].run(f"JOIN='{join}'\n{SKIP_JOIN_PREFLIGHT}")
            for script in step["run"]:
                output = shells[node.name].run(script)
                join = join or join_command(output)
        print(f"  {time.monotonic() - start:3.0f} s  [{', '.join(step['machines']) or 'manual'}] {step['title']}",
              flush=True)


def scenario() -> bool:
    nodes = create_cluster()
    m1 = nodes[0]
    m1.output(f"{KUBECTL} create configmap before --from-literal=state=kept")
    inputs = {"nodes.yaml": m1.output(f"{KUBECTL} get nodes -o yaml"),
              "members.json": m1.output(f"{ETCDCTL} member list -w json")}
    for node in nodes[1:]:
        node.power_off()
    status = f"{ETCDCTL} endpoint status -w json"
    if not wait_for(lambda: "no leader" in m1.call(status).stdout, 30):
        raise SetupError("etcd on m1 still reports a leader")
    print("  powered off m2 and m3: etcd has no leader", flush=True)
    follow(plan({**inputs, "status.json": m1.output(status)}), nodes)
    if not wait_for(lambda: is_healthy(nodes), 60):
        raise WrongAnswer("the cluster did not end with three healthy members")
    check_data(m1, "with three healthy members")
    return True
