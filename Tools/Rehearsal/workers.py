"""Two workers that run a fail-closed webhook."""

import base64
import json
from typing import Any

from building import start
from cluster import Cluster, add_flag
from commands import require
from disk import HERE, image_names
from gate import ask, expect_refusal, expect_yes
from growing import join
from layouts import DEDICATED
from machine import boot
from sandbox import WORK, attempt, workstation

LABELS = {"app": "policy"}


def pod() -> dict[str, Any]:
    """Returns a pod that borrows the worker's Python. Its port keeps the replicas on different workers."""
    return {
        "hostNetwork": True, "terminationGracePeriodSeconds": 1,
        "volumes": [{"name": "files", "configMap": {"name": "policy"}},
                    *({"name": name, "hostPath": {"path": f"/{name}"}} for name in ("usr", "lib"))],
        "containers": [{
            "name": "webhook", "image": image_names()["pause"], "command": ["/usr/bin/python3", "webhook.py"],
            "workingDir": "/files", "ports": [{"containerPort": 8443}],
            "readinessProbe": {"tcpSocket": {"port": 8443}, "periodSeconds": 2},
            "volumeMounts": [{"name": name, "mountPath": f"/{name}", "readOnly": True}
                             for name in ("files", "usr", "lib")]}]}


def install(cluster: Cluster) -> None:
    workstation("openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=policy "
                "-addext subjectAltName=DNS:policy.policy.svc -keyout tls.key -out tls.crt\n"
                "kubectl create namespace policy\n"
                "kubectl -n policy create configmap policy --from-file=tls.key,tls.crt "
                f"--from-file='{HERE}/node/webhook.py'\n"
                "kubectl -n policy create service clusterip policy --tcp=443:8443")
    workstation("kubectl -n policy create -f -; kubectl -n policy rollout status deployment/policy --timeout=3m",
                text=json.dumps({
                    "apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "policy"},
                    "spec": {"replicas": 2, "selector": {"matchLabels": LABELS},
                             "template": {"metadata": {"labels": LABELS}, "spec": pod()}}}))
    workstation("kubectl create -f -", text=json.dumps({
        "apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingWebhookConfiguration",
        "metadata": {"name": "policy"}, "webhooks": [{
            "name": "policy.rehearsal.invalid", "admissionReviewVersions": ["v1"], "sideEffects": "None",
            "timeoutSeconds": 2,
            "clientConfig": {"service": {"namespace": "policy", "name": "policy"},
                             "caBundle": base64.b64encode((WORK / "tls.crt").read_bytes()).decode()},
            "objectSelector": {"matchExpressions": [{"key": "skip", "operator": "DoesNotExist"}]},
            "namespaceSelector": {"matchExpressions": [
                {"key": "kubernetes.io/metadata.name", "operator": "NotIn", "values": ["kube-system", "policy"]}]},
            "rules": [{"apiGroups": ["*"], "apiVersions": ["*"], "operations": ["*"], "resources": ["*"]}]}]}))
    require(lambda: cluster.write() and "POST" in attempt("kubectl -n policy logs -l app=policy").stdout, 60,
            "no write passed through the webhook")


def webhook_on_workers() -> bool:
    """w1 may go only while w2 is neither cordoned nor off, although w2 stays Ready for a while."""
    # kube-proxy is a placeholder, so the API servers have to call the webhook's endpoints directly.
    cluster = start(DEDICATED, lambda machine: add_flag(machine, "kube-apiserver", "--enable-aggregator-routing=true"))
    w1, w2 = boot("w1", "w2")
    for worker in (w1, w2):
        join(cluster["m1"], worker)
    install(cluster)
    workstation("kubectl cordon w2")
    expect_refusal(cluster, w1, {"cordons"})
    workstation("kubectl uncordon w2")
    w2.power_off()
    expect_refusal(cluster, w1, {"webhooks"})
    w2.power_on()
    expect_yes(cluster, w1, ask("w1", "--wait", "3m"),
               drain=lambda: workstation("kubectl drain w1 --ignore-daemonsets --timeout=2m"))
    return True
