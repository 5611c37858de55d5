"""Compares haplan's webhook matching with one real API server, on generated webhooks."""

import base64
import http.client
import json
import os
import random
import re
import ssl
import subprocess
from functools import partial
from typing import Any

from commands import SetupError, wait_for
from machine import boot
from sandbox import WORK

TOKEN = base64.b16encode(os.urandom(16)).decode()
COUNT = 120
OWN = "policy"
MARKER_LABELS = {"marker": "yes"}
LABELS = {"default": {}, "kube-system": {"tier": "system"}, "kube-node-lease": {"exempt": "yes"},
          OWN: {"tier": "addon", "exempt": "yes"}}
CONFIGURATIONS = "/apis/admissionregistration.k8s.io/v1/{}webhookconfigurations"
POD = {"containers": [{"name": "c", "image": "pause"}]}
Call = tuple[str, str, dict[str, Any]]


def lease(namespace: str) -> Call:
    return ("PATCH", f"/apis/coordination.k8s.io/v1/namespaces/{namespace}/leases/probe",
            {"spec": {"holderIdentity": "other"}})


def pod(namespace: str) -> Call:
    return "POST", f"/api/v1/namespaces/{namespace}/pods", {"metadata": {"name": "new"}, "spec": POD}


# The requests behind each value of `blocks`. A webhook blocks the group if it rejects any of them.
BLOCKS: dict[str, list[Call]] = {
    "leases": [lease("kube-system")],
    "heartbeats": [lease("kube-node-lease")],
    "own-pods": [pod(OWN), ("POST", f"/api/v1/namespaces/{OWN}/pods/probe/binding",
                            {"metadata": {"name": "probe"}, "target": {"name": "m1"}})],
    "system-pods": [pod("kube-system"), ("POST", "/api/v1/nodes", {"metadata": {"name": "new"}})],
    "node-updates": [("PATCH", "/api/v1/nodes/probe", {"spec": {"unschedulable": True}})],
}


def generate(number: int, draw: random.Random) -> dict[str, Any]:
    """Returns a fail-closed configuration whose Service does not exist."""
    def rule() -> dict[str, Any]:
        return {
            "operations": draw.choice([["*"], ["*"], ["CREATE"], ["UPDATE"], ["CREATE", "UPDATE"], ["DELETE"]]),
            "apiGroups": draw.choice([["*"], ["*"], [""], ["coordination.k8s.io"], ["", "apps"]]),
            "apiVersions": draw.choice([["*"], ["*"], ["v1"], ["v1"], ["v2"]]),
            "resources": draw.choice([["*"], ["*/*"], ["pods"], ["pods/*"], ["pods/binding"], ["*/binding"],
                                      ["*/status"], ["leases"], ["leases/*"], ["nodes"], ["nodes", "leases"]]),
            "scope": draw.choice(["*", "*", "Namespaced", "Cluster"])}

    def term() -> dict[str, Any]:
        key, values = draw.choice([("kubernetes.io/metadata.name", list(LABELS)),
                                   ("tier", ["system", "addon"]), ("exempt", ["yes", "no"])])
        operator = draw.choice(["In", "NotIn", "NotIn", "Exists", "DoesNotExist"])
        listed = {"values": draw.sample(values, draw.randint(1, 2))} if operator.endswith("In") else {}
        return {"key": key, "operator": operator, **listed}

    selector: dict[str, Any] = {"matchExpressions": [term() for _ in range(draw.choice([0, 0, 1, 1, 2]))]}
    if draw.random() < 0.15:
        selector["matchLabels"] = draw.choice([{"tier": "system"}, {"exempt": "yes"}])
    return {
        "apiVersion": "admissionregistration.k8s.io/v1", "metadata": {"name": f"w{number}"},
        "kind": f"{draw.choice(['Validating', 'Mutating'])}WebhookConfiguration",
        "webhooks": [{
            "name": f"w{number}.rehearsal.invalid", "admissionReviewVersions": ["v1"], "sideEffects": "None",
            "clientConfig": {"service": {"namespace": OWN, "name": f"w{number}"}},
            "namespaceSelector": selector,
            # The marker has the label, and no other object has.
            "objectSelector": draw.choice([{}, {}, {}, {}, {"matchLabels": MARKER_LABELS}, {"matchExpressions": [
                {"key": "skip", "operator": "DoesNotExist"}]}]),
            "rules": [rule() for _ in range(draw.randint(1, 3))] + [
                # No request of the control plane matches this rule. It shows when the webhook is active.
                {"operations": ["CREATE"], "apiGroups": ["node.k8s.io"], "apiVersions": ["v1"],
                 "resources": ["runtimeclasses"]}]}]}


class Server:
    """One etcd member and one API server."""

    def __init__(self) -> None:
        node, = boot("m1")
        node.write("/root/tokens", f"{TOKEN},rehearsal,rehearsal,system:masters\n")
        node.output("openssl genrsa -out sa.key; systemd-run /opt/etcd/etcd --data-dir=/var/lib/etcd")
        # With aggregator routing, the API server looks for a Service in its own cache, and never asks DNS.
        node.output(
            "systemd-run /opt/kubernetes/kube-apiserver --etcd-servers=http://127.0.0.1:2379 --cert-dir=/root/certs "
            "--token-auth-file=/root/tokens --authorization-mode=RBAC --enable-aggregator-routing=true "
            "--service-account-issuer=https://rehearsal.invalid --service-account-key-file=/root/sa.key "
            "--service-account-signing-key-file=/root/sa.key --disable-admission-plugins=ServiceAccount")
        if not wait_for(lambda: node.succeeds("curl -skf https://127.0.0.1:6443/readyz"), 90):
            raise SetupError("the API server did not become ready")
        context = ssl.create_default_context(cadata=node.output("cat certs/apiserver.crt"))
        self.connection = http.client.HTTPSConnection(node.address, 6443, timeout=20, context=context)
        self.expect("POST", "/api/v1/namespaces", {"metadata": {"name": OWN}})
        for name, labels in LABELS.items():
            if not wait_for(partial(self.has_namespace, name), 20):
                raise SetupError(f"namespace {name} is missing")
            self.expect("PATCH", f"/api/v1/namespaces/{name}", {"metadata": {"labels": labels}})
            self.expect("POST", f"/apis/coordination.k8s.io/v1/namespaces/{name}/leases",
                        {"metadata": {"name": "probe"}})
        self.expect("POST", f"/api/v1/namespaces/{OWN}/pods", {"metadata": {"name": "probe"}, "spec": POD})
        self.expect("POST", "/api/v1/nodes", {"metadata": {"name": "probe"}})

    def send(self, method: str, path: str, body: Any = None) -> tuple[int, str]:
        self.connection.request(method, path, None if body is None else json.dumps(body), {
            "Authorization": f"Bearer {TOKEN}",
            "Content-Type": f"application/{'merge-patch+' if method == 'PATCH' else ''}json"})
        response = self.connection.getresponse()
        return response.status, response.read().decode()

    def has_namespace(self, name: str) -> bool:
        return self.send("GET", f"/api/v1/namespaces/{name}")[0] == 200

    def expect(self, method: str, path: str, body: Any = None) -> str:
        status, text = self.send(method, path, body)
        if status >= 300:
            raise SetupError(f"{method} {path}: {text[:300]}")
        return text

    def rejects(self, call: Call) -> bool:
        """Returns whether a webhook rejects a dry run of the request."""
        status, text = self.send(call[0], f"{call[1]}?dryRun=All", call[2])
        if status >= 300 and "failed calling webhook" not in text:
            raise SetupError(f"{call[0]} {call[1]}: {text[:300]}")
        return status >= 300

    def observe(self, configuration: dict[str, Any]) -> tuple[dict[str, Any], set[str]]:
        """Installs a webhook, and returns the stored object and the groups of requests that it blocks."""
        marker: Call = ("POST", "/apis/node.k8s.io/v1/runtimeclasses",
                        {"metadata": {"name": "m", "labels": MARKER_LABELS}, "handler": "m"})
        path = CONFIGURATIONS.format(configuration["kind"].removesuffix("WebhookConfiguration").lower())

        def await_marker(is_rejected: bool) -> None:
            if not wait_for(lambda: any(self.rejects(marker) == is_rejected for _ in range(20)), 20):
                raise SetupError("the API server did not apply a webhook change")

        stored = json.loads(self.expect("POST", path, configuration))
        await_marker(True)
        blocked = {name for name, calls in BLOCKS.items() if any(self.rejects(call) for call in calls)}
        self.expect("DELETE", f"{path}/{configuration['metadata']['name']}")
        await_marker(False)
        return stored, blocked


def predict(objects: list[dict[str, Any]]) -> dict[str, set[str]]:
    """Returns the `blocks` that `haplan convert` writes for each webhook."""
    (WORK / "webhooks.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))
    result = subprocess.run([os.environ["HAPLAN"], "convert", "webhooks.json"], capture_output=True, text=True,
                            cwd=WORK, stdin=subprocess.DEVNULL, check=False)
    if result.returncode:
        raise SetupError(f"haplan convert: {result.stderr.strip()}")
    entries = re.findall(r"- name: (w\d+)\n\s+blocks:\n((?:\s+- [a-z-]+\n)+)", result.stdout)
    return {name: set(blocks.split()) & set(BLOCKS) for name, blocks in entries}


def matching() -> bool:
    """For each webhook and group of requests, haplan must predict whether the API server rejects it."""
    server, draw = Server(), random.Random(1)
    namespaces = [json.loads(server.expect("GET", f"/api/v1/namespaces/{name}")) for name in LABELS]
    observed = [server.observe(generate(number, draw)) for number in range(COUNT)]
    predicted = predict(namespaces + [stored for stored, _ in observed])
    differences = 0
    for stored, blocked in observed:
        expected = predicted.get(stored["metadata"]["name"], set())
        # With an opt-out selector, haplan leaves open whether the webhook's own pods have the label.
        if "matchExpressions" in stored["webhooks"][0]["objectSelector"]:
            blocked.discard("own-pods")
        differences += len(expected ^ blocked)
        if expected != blocked:
            print(f"  predicted {sorted(expected)}, observed {sorted(blocked)}: {json.dumps(stored['webhooks'])}")
    rejected = sum(len(blocked) for _, blocked in observed)
    print(f"  {COUNT * len(BLOCKS)} combinations, {rejected} rejected by the API server, {differences} differences")
    return differences == 0 and rejected > 0
