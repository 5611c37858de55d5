"""Three stacked control-plane nodes behind HAProxy. Only the kubelets are simulated."""

import base64
import http.client
import json
import os
import ssl
import threading
import time
from typing import Any, Optional

from sandbox import WORK, Machine, SetupError, wait_for

TOKEN = base64.b16encode(os.urandom(16)).decode()
TLS = ssl._create_unverified_context()
ETCD_QUOTA = 64 << 20
# The address that clients use: the load balancer's own, or a VIP.
ENDPOINT = "198.18.0.10"


def request(host: str, port: int, method: str, path: str, body: Any = None,
            seconds: float = 3) -> Optional[bytes]:
    """Returns the body of a successful response, or None."""
    connection = (http.client.HTTPSConnection(host, port, timeout=seconds, context=TLS)
                  if port == 6443 else http.client.HTTPConnection(host, port, timeout=seconds))
    headers = {"Content-Type": f"application/{'merge-patch+' if method == 'PATCH' else ''}json"}
    if port == 6443:
        headers["Authorization"] = f"Bearer {TOKEN}"
    try:
        connection.request(method, path, None if body is None else json.dumps(body), headers)
        response = connection.getresponse()
        return response.read() if response.status < 300 else None
    except (OSError, http.client.HTTPException):
        return None
    finally:
        connection.close()


def kubeconfig(name: str, host: str, token: str = TOKEN) -> str:
    path = WORK / f"{name}.kubeconfig"
    path.write_text(json.dumps({
        "apiVersion": "v1", "kind": "Config", "current-context": "rehearsal",
        "clusters": [{"name": "c", "cluster": {
            "server": f"https://{host}:6443", "insecure-skip-tls-verify": True}}],
        "users": [{"name": "u", "user": {"token": token}}],
        "contexts": [{"name": "rehearsal", "context": {"cluster": "c", "user": "u"}}]}))
    return str(path)


def write_credentials() -> None:
    """Writes the token file and the service account key of the API servers."""
    (WORK / "tokens").write_text(f"{TOKEN},rehearsal,rehearsal,system:masters\n")
    # A P-256 private key in SEC 1 form is a fixed frame around a random number.
    key = bytes.fromhex("3031020101042001") + os.urandom(31) + bytes.fromhex("a00a06082a8648ce3d030107")
    label = "EC PRIVATE KEY-----"
    (WORK / "sa.key").write_text(f"-----BEGIN {label}\n{base64.encodebytes(key).decode()}-----END {label}\n")


def haproxy_config(backends: list[Machine], *global_settings: str) -> str:
    return "\n".join([
        "global", "  maxconn 200", *(f"  {setting}" for setting in global_settings),
        "listen api", "  bind :6443", "  mode tcp",
        "  timeout connect 2s", "  timeout check 2s", "  timeout client 1h", "  timeout server 1h",
        "  option httpchk GET /readyz",
        "  default-server check check-ssl verify none inter 2s fall 3 on-marked-down shutdown-sessions",
        *(f"  server {n.name} {n.address}:6443" for n in backends), ""])


class Cluster:
    machine_type: type[Machine] = Machine

    def __init__(self, lists_all_members: bool, backends: int = 3) -> None:
        self.nodes = [self.machine_type(f"m{n}", f"198.18.0.{n}") for n in (1, 2, 3)]
        self.lists_all_members, self.backends = lists_all_members, self.nodes[:backends]
        self.kubeconfig = kubeconfig("admin", ENDPOINT)
        write_credentials()
        self.start_balancer()
        for programs in (["etcd", "kube-apiserver"], ["kube-scheduler", "kube-controller-manager"]):
            for node in self.nodes:
                for program in programs:
                    node.start(program, *self.flags(node)[program])
            if not wait_for(lambda: all(self.probe(n, "kube-apiserver") for n in self.nodes), 180):
                raise SetupError("the API servers did not become ready")
        if not wait_for(lambda: self.write() and self.scheduler_lease().get("holderIdentity"), 90):
            raise SetupError("no scheduler became the leader")
        for node in self.nodes:
            self.register(node)
        self.wait_for_service()

    def wait_for_service(self) -> None:
        """The `kubernetes` Service can take several reconciliations to add or drop an API server."""
        endpoints = "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices/kubernetes"
        if not wait_for(lambda: (self.api("GET", endpoints) or b"").count(b'"ready":true') == len(self.nodes), 60):
            raise SetupError("the kubernetes Service does not match the API servers")

    def flags(self, node: Machine) -> dict[str, list[str]]:
        own, local = f"http://{node.address}", "http://127.0.0.1:2379"
        members = ",".join(f"http://{n.address}:2379" for n in self.nodes)
        elector = [f"--kubeconfig={kubeconfig(node.name, node.address)}", "--secure-port=0"]
        return {
            "etcd": [
                f"--name={node.name}", f"--data-dir={WORK}/{node.name}", "--pre-vote=true",
                f"--listen-client-urls={own}:2379,{local}", f"--advertise-client-urls={own}:2379",
                f"--listen-peer-urls={own}:2380", f"--initial-advertise-peer-urls={own}:2380",
                "--initial-cluster=" + ",".join(f"{n.name}=http://{n.address}:2380" for n in self.nodes),
                f"--quota-backend-bytes={ETCD_QUOTA}"],
            "kube-apiserver": [
                f"--etcd-servers={members if self.lists_all_members else local}",
                f"--advertise-address={node.address}", f"--cert-dir={WORK}/{node.name}-certs",
                f"--token-auth-file={WORK}/tokens", "--authorization-mode=RBAC",
                "--service-account-issuer=https://rehearsal.invalid",
                f"--service-account-key-file={WORK}/sa.key",
                f"--service-account-signing-key-file={WORK}/sa.key",
                "--disable-admission-plugins=ServiceAccount",
                # The API server then calls a webhook's endpoints directly, and never asks DNS.
                "--enable-aggregator-routing=true"],
            "kube-scheduler": elector,
            "kube-controller-manager": elector + ["--controllers=serviceaccount-controller"],
        }

    def static_pods(self, node: Machine) -> dict[str, list[str]]:
        """Returns the flags that the node's manifests and mirror pods show."""
        return self.flags(node)

    def start_balancer(self) -> None:
        self.balancer = self.machine_type("lb", ENDPOINT)
        (WORK / "haproxy.cfg").write_text(haproxy_config(self.backends))
        self.balancer.start("haproxy", "-db", "-f", str(WORK / "haproxy.cfg"))

    def api(self, method: str, path: str, body: Any = None, seconds: float = 3) -> Optional[bytes]:
        return request(ENDPOINT, 6443, method, path, body, seconds)

    def write(self) -> bool:
        """Returns whether a write through the load balancer succeeds."""
        patch = {"metadata": {"annotations": {"rehearsal": str(time.time())}}}
        return self.api("PATCH", "/api/v1/namespaces/default", patch) is not None

    def scheduler_lease(self) -> dict[str, Any]:
        """Reads the lease from an API server directly, so that it works without the load balancer."""
        node = next(n for n in self.nodes if n.is_on)
        body = request(node.address, 6443, "GET",
                       "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/kube-scheduler")
        return json.loads(body)["spec"] if body else {}

    def put(self, node: Machine, size: int) -> bool:
        """Writes `size` bytes to etcd through the member on a node."""
        body = {"key": base64.b64encode(b"/filler").decode(), "value": base64.b64encode(os.urandom(size)).decode()}
        return request(node.address, 2379, "POST", "/v3/kv/put", body, 10) is not None

    def etcd_status(self, node: Machine) -> dict[str, Any]:
        return json.loads(request(node.address, 2379, "POST", "/v3/maintenance/status", {}, 10) or "{}")

    def probe(self, node: Machine, program: str) -> bool:
        """Runs kubeadm's readiness probe. A linearizable read takes the place of etcd's /readyz."""
        if program == "etcd":
            return request(node.address, 2379, "POST", "/v3/kv/range", {"key": "AA=="}, 15) is not None
        return request(node.address, 6443, "GET", "/readyz", seconds=15) is not None

    def create(self, path: str, body: dict[str, Any], status: Optional[dict[str, Any]] = None) -> None:
        own = f"{path}/{body['metadata']['name']}"
        if not wait_for(lambda: (self.api("POST", path, body, 10) or self.api("GET", own))
                        and (not status or self.api("PATCH", f"{own}/status", {"status": status}, 10)), 60):
            raise SetupError(f"could not create {own}")

    def patch(self, path: str, body: dict[str, Any]) -> None:
        if not wait_for(lambda: self.api("PATCH", path, body, 10), 90):
            raise SetupError(f"could not update {path}")

    def register(self, node: Machine) -> None:
        """Creates the Node and its mirror pods, as a kubelet does. The Node stays Ready forever."""
        ready = {"conditions": [{"type": "Ready", "status": "True"}]}
        labels = {"node-role.kubernetes.io/control-plane": "", "kubernetes.io/hostname": node.name}
        self.create("/api/v1/nodes", {"metadata": {"name": node.name, "labels": labels}},
                    {**ready, "addresses": [{"type": "InternalIP", "address": node.address}]})
        for program, flags in self.static_pods(node).items():
            self.create("/api/v1/namespaces/kube-system/pods", {
                "metadata": {"name": f"{program}-{node.name}",
                             "labels": {"component": program, "tier": "control-plane"},
                             "annotations": {"kubernetes.io/config.mirror": "rehearsal"}},
                "spec": {"nodeName": node.name, "hostNetwork": True, "containers": [
                    {"name": program, "image": f"registry.k8s.io/{program}", "command": [program, *flags]}]},
            }, {**ready, "phase": "Running", "hostIP": node.address, "podIP": node.address})
        for program in ("etcd", "kube-apiserver"):
            threading.Thread(target=self.report_readiness, args=(node, program), daemon=True).start()

    def report_readiness(self, node: Machine, program: str) -> None:
        """Probes every second, and reports a pod as not ready after 3 failures in a row."""
        failures, reported = 0, True
        while True:
            failures = 0 if not node.is_on or self.probe(node, program) else failures + 1
            if node.is_on and reported != (failures < 3):
                status = {"status": {"conditions": [{"type": "Ready", "status": str(failures < 3)}]}}
                if self.api("PATCH", f"/api/v1/namespaces/kube-system/pods/{program}-{node.name}/status", status):
                    reported = failures < 3
            time.sleep(1)
