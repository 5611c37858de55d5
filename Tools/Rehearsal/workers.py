"""Two workers that run a fail-closed webhook. Run as a program, this file is that webhook."""

import base64
import http.server
import json
import socketserver
import ssl
import threading
import time
from datetime import datetime, timezone

from cluster import Cluster
from gate import ask, expect_refusal, expect_yes
from sandbox import WORK, Machine, SetupError, run, wait_for

LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases"
SLICES = "/apis/discovery.k8s.io/v1/namespaces/policy/endpointslices"
CERTIFICATE, KEY = WORK / "webhook.crt", WORK / "webhook.key"


class Allow(http.server.BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        review = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        review["response"] = {"uid": review.pop("request")["uid"], "allowed": True}
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(json.dumps(review).encode())


class Server(socketserver.ThreadingTCPServer):
    allow_reuse_address = True


def serve() -> None:
    server, context = Server(("", 8443), Allow), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(CERTIFICATE, KEY)
    server.socket = context.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
    server.serve_forever()


def join(cluster: Cluster, worker: Machine) -> None:
    """Starts the webhook, and a kubelet that only renews its lease."""
    def renew() -> None:
        while True:
            now = datetime.now(timezone.utc).strftime("%Y-%m-%dT%H:%M:%S.%fZ")
            is_renewed = worker.is_on and cluster.api("PATCH", f"{LEASES}/{worker.name}", {"spec": {"renewTime": now}})
            time.sleep(10 if is_renewed else 1)

    worker.start("python3", __file__)
    cluster.create("/api/v1/nodes", {"metadata": {"name": worker.name}}, {
        "conditions": [{"type": "Ready", "status": "True"}],
        "addresses": [{"type": "InternalIP", "address": worker.address}]})
    cluster.create(LEASES, {"metadata": {"name": worker.name}})
    threading.Thread(target=renew, daemon=True).start()


def publish(cluster: Cluster, workers: list[Machine]) -> None:
    """Lists the webhook's ready pods, as the EndpointSlice controller does."""
    cluster.patch(f"{SLICES}/policy", {"endpoints": [
        {"addresses": [w.address], "nodeName": w.name, "conditions": {"ready": True}} for w in workers]})


def install(cluster: Cluster, workers: list[Machine]) -> None:
    cluster.create("/api/v1/namespaces", {"metadata": {"name": "policy"}})
    cluster.create("/api/v1/namespaces/policy/services", {
        "metadata": {"name": "policy"}, "spec": {"ports": [{"port": 443, "targetPort": 8443}]}})
    cluster.create(SLICES, {
        "metadata": {"name": "policy", "labels": {"kubernetes.io/service-name": "policy"}},
        "addressType": "IPv4", "ports": [{"name": "", "port": 8443}], "endpoints": []})
    publish(cluster, workers)
    cluster.create("/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations", {
        "metadata": {"name": "policy"}, "webhooks": [{
            "name": "policy.rehearsal.invalid", "admissionReviewVersions": ["v1"], "sideEffects": "None",
            "timeoutSeconds": 2,
            "clientConfig": {"service": {"namespace": "policy", "name": "policy"},
                             "caBundle": base64.b64encode(CERTIFICATE.read_bytes()).decode()},
            "objectSelector": {"matchExpressions": [{"key": "skip", "operator": "DoesNotExist"}]},
            "namespaceSelector": {"matchExpressions": [
                {"key": "kubernetes.io/metadata.name", "operator": "NotIn", "values": ["kube-system", "policy"]}]},
            "rules": [{"apiGroups": ["*"], "apiVersions": ["*"], "operations": ["*"], "resources": ["*"]}]}]})
    if not wait_for(lambda: cluster.write() and any("POST" in log.read_text() for log in WORK.glob("w?-*.log")), 60):
        raise SetupError("no write passed through the webhook")


def webhook_on_workers() -> bool:
    """w1 may go only while w2 is neither cordoned nor off, although w2 stays Ready throughout."""
    cluster = Cluster(lists_all_members=False)
    run("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=policy", "-addext",
        "subjectAltName=DNS:policy.policy.svc", "-keyout", str(KEY), "-out", str(CERTIFICATE))
    w1, w2 = Machine("w1", "198.18.0.31"), Machine("w2", "198.18.0.32")
    for worker in (w1, w2):
        join(cluster, worker)
    install(cluster, [w1, w2])
    cluster.patch("/api/v1/nodes/w2", {"spec": {"unschedulable": True}})
    expect_refusal(cluster, w1, {"cordons"})
    cluster.patch("/api/v1/nodes/w2", {"spec": {"unschedulable": False}})
    w2.power_off()
    expect_refusal(cluster, w1, {"webhooks"})
    w2.power_on()
    expect_yes(cluster, w1, ask(cluster, "w1", "--wait", "2m"), drain=lambda: publish(cluster, [w2]))
    return True


if __name__ == "__main__":
    serve()
