"""A running cluster, as a client sees it. Nothing here uses haplan."""

import base64
import http.client
import json
import os
import re
import ssl
import time
from functools import cached_property, partial
from typing import Any

from commands import WrongAnswer, report, require, wait_for
from machine import Machine
from sandbox import KUBECONFIG, VIP, WORK

MANIFESTS = "etc/kubernetes/manifests"
LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases"
SECRET = "kept-in-a-secret"


def request(host: str, port: int, context: ssl.SSLContext, method: str, path: str, body: Any = None,
            seconds: float = 3) -> bytes | None:
    """Returns the body of a successful response on a new connection, or None."""
    connection = http.client.HTTPSConnection(host, port, timeout=seconds, context=context)
    headers = {"Content-Type": f"application/{'merge-patch+' if method == 'PATCH' else ''}json"}
    try:
        connection.request(method, path, None if body is None else json.dumps(body), headers)
        response = connection.getresponse()
        return response.read() if response.status < 300 else None
    except (OSError, http.client.HTTPException):
        return None
    finally:
        connection.close()


def client_context(authority: str, certificate_and_key: str) -> ssl.SSLContext:
    context = ssl.create_default_context(cadata=authority)
    (WORK / "client.pem").write_text(certificate_and_key)
    context.load_cert_chain(WORK / "client.pem")
    return context


class Cluster:
    def __init__(self, machines: list[Machine], api_port: int = 6443) -> None:
        """Copies the administrator's kubeconfig from the first machine, which must be on."""
        self.machines = machines
        self.api_port = api_port
        self.nodes = self.having("kube-apiserver")
        self.members = self.having("etcd")
        self.balancers = [machine for machine in machines if machine.succeeds("test -s /etc/keepalived/*.conf")]
        # A control plane under systemd has only super-admin.conf.
        KUBECONFIG.write_text(machines[0].output("cd /etc/kubernetes; cat admin.conf || cat super-admin.conf"))
        authority, *own = (base64.b64decode(data).decode()
                           for data in re.findall(r"-data: (\S+)", KUBECONFIG.read_text()))
        self.context = client_context(authority, "".join(own))
        self.port = int(re.findall(r"server: .*:(\d+)", KUBECONFIG.read_text())[0])

    def __getitem__(self, name: str) -> Machine:
        return next(machine for machine in self.machines if machine.name == name)

    def having(self, component: str) -> list[Machine]:
        return [machine for machine in self.machines if machine.succeeds(
            f"test -e /{MANIFESTS}/{component}.yaml || test -e /etc/systemd/system/{component}.service")]

    @property
    def ssh_options(self) -> tuple[str, str]:
        return "--ssh", ",".join(machine.name for machine in self.machines)

    def api(self, method: str, path: str, body: Any = None, seconds: float = 3,
            node: Machine | None = None) -> bytes | None:
        """Sends a request through the VIP, or directly to a node."""
        host, port = (node.address, self.api_port) if node else (VIP, self.port)
        return request(host, port, self.context, method, path, body, seconds)

    def get(self, path: str, node: Machine | None = None) -> dict[str, Any]:
        return dict(json.loads(self.api("GET", path, node=node) or "{}"))

    def write(self, seconds: float = 3, node: Machine | None = None) -> bool:
        """Returns whether a write succeeds."""
        patch = {"metadata": {"annotations": {"rehearsal": str(time.time())}}}
        return self.api("PATCH", "/api/v1/namespaces/default", patch, seconds, node) is not None

    def scheduler_lease(self) -> dict[str, Any]:
        """Reads the lease from an API server directly, so that it works without the load balancer."""
        node = next(node for node in self.nodes if node.is_on)
        return dict(self.get(f"{LEASES}/kube-scheduler", node).get("spec", {}))

    @cached_property
    def etcd_context(self) -> ssl.SSLContext:
        member = next(member for member in self.members if member.is_on)
        return client_context(member.output("cat /etc/kubernetes/pki/etcd/ca.crt"),
                              member.output("cd /etc/kubernetes/pki/etcd; cat server.crt server.key"))

    def etcd(self, member: Machine, path: str, body: dict[str, str] | None = None) -> dict[str, Any]:
        """Calls etcd's HTTP gateway. The result is empty if the call fails."""
        response = request(member.address, 2379, self.etcd_context, "POST", f"/v3/{path}", body or {}, 10)
        return dict(json.loads(response or "{}"))

    def put(self, member: Machine, size: int) -> bool:
        """Writes `size` bytes to etcd."""
        body = {"key": base64.b64encode(b"/filler").decode(), "value": base64.b64encode(os.urandom(size)).decode()}
        return bool(self.etcd(member, "kv/put", body))

    def member_list(self) -> list[dict[str, Any]]:
        answers = (self.etcd(member, "cluster/member/list") for member in self.members if member.is_on)
        return list(next((answer["members"] for answer in answers if answer), []))

    def is_serving(self) -> bool:
        """Returns whether every member votes, and every API server is ready and in the `kubernetes` Service."""
        endpoints = self.get("/apis/discovery.k8s.io/v1/namespaces/default/endpointslices/kubernetes")
        return (len(endpoints.get("endpoints") or []) == len(self.nodes)
                and [member.get("isLearner", False) for member in self.member_list()] == [False] * len(self.members)
                and all(self.etcd(member, "kv/range", {"key": "AA=="}) for member in self.members)
                and all(self.api("GET", "/readyz", node=node) for node in self.nodes))

    def has_reported(self, node: Machine) -> bool:
        """Returns whether a kubelet has reported this boot, with all of its static pods running and ready."""
        boot_id, *manifests = node.output(f"cat /proc/sys/kernel/random/boot_id; ls /{MANIFESTS}").split()
        if not manifests:
            return True
        status = self.get(f"/api/v1/nodes/{node.name}").get("status", {})
        pods = self.get(f"/api/v1/pods?labelSelector=tier=control-plane&fieldSelector=spec.nodeName={node.name}")
        ready = {container.get("containerID", "").removeprefix("containerd://") for pod in pods.get("items", [])
                 for container in pod["status"].get("containerStatuses", []) if container["ready"]}
        running = node.output("ctr -n k8s.io tasks list -q").split()
        return (status.get("nodeInfo", {}).get("bootID") == boot_id and len(ready & set(running)) == len(manifests)
                and any(c["type"] == "Ready" and c["status"] == "True" for c in status["conditions"]))

    def wait_until_ready(self) -> None:
        require(self.is_serving, 300, "the control plane did not become ready")
        for node in self.nodes:
            require(partial(self.has_reported, node), 240, f"the kubelet on {node.name} did not report its pods")
        before = self.scheduler_lease().get("renewTime")
        require(lambda: self.scheduler_lease().get("renewTime", before) != before, 90, "no scheduler is the leader")
        require(lambda: all(self.write() for _ in range(6)), 60, "writes fail without a fault")

    def store_data(self, node: Machine | None = None) -> None:
        """Creates the Secret that `check_data` reads."""
        secret = {"metadata": {"name": "before"}, "stringData": {"state": SECRET}}
        path = "/api/v1/namespaces/default/secrets"
        require(lambda: self.api("POST", path, secret, node=node) or self.get(f"{path}/before", node), 60,
                "could not create a Secret")

    def serves_secret(self, node: Machine | None) -> bool:
        secret = self.get("/api/v1/namespaces/default/secrets/before", node)
        return bool(secret.get("data") == {"state": base64.b64encode(SECRET.encode()).decode()})

    def check_data(self, label: str) -> None:
        """Requires that the VIP and every API server that is on serve the old Secret, and that a write passes."""
        for node in [None, *(node for node in self.nodes if node.is_on)]:
            if not wait_for(partial(self.serves_secret, node), 90):
                raise WrongAnswer(f"{label}: {node.name if node else 'the VIP'} does not serve the old Secret")
        if not wait_for(self.write, 45):
            raise WrongAnswer(f"{label}: the API accepts no write")
        report(f"{label}: the Secret is intact, and a write passed")


def add_flag(machine: Machine, component: str, flag: str) -> None:
    """Sets a flag in the manifest of a machine that is off."""
    manifest = machine.files / MANIFESTS / f"{component}.yaml"
    if manifest.exists():
        others = re.sub(rf" +- {flag.partition('=')[0]}=.*\n", "", manifest.read_text())
        manifest.write_text(others.replace(f"    - {component}\n", f"    - {component}\n    - {flag}\n"))


def stop_pod(node: Machine, component: str) -> None:
    node.output(f"mv /{MANIFESTS}/{component}.yaml /root/")


def start_pod(node: Machine, component: str) -> None:
    node.output(f"mv /root/{component}.yaml /{MANIFESTS}/")


def holds_vip(machine: Machine) -> bool:
    return machine.is_on and bool(machine.output(f"ip -o address show to {VIP}"))
