"""A cluster in kubeadm's layout, behind a pair of load balancers, with sshd on every machine."""

import json
import subprocess
import time

from balancers import BalancerPair
from cluster import ENDPOINT, Cluster, request
from hosts import Host, write_manifests
from sandbox import Machine, SetupError, wait_for


class KubeadmCluster(Cluster):
    machine_type = Host

    def __init__(self) -> None:
        super().__init__(lists_all_members=False)
        version = json.loads(self.api("GET", "/version", seconds=10) or "{}")["gitVersion"]
        self.create("/api/v1/namespaces/kube-system/configmaps", {
            "metadata": {"name": "kubeadm-config"}, "data": {"ClusterConfiguration": "\n".join([
                "apiVersion: kubeadm.k8s.io/v1beta4", "kind: ClusterConfiguration", f"kubernetesVersion: {version}",
                f"controlPlaneEndpoint: {ENDPOINT}:6443", "etcd:", "  local:", "    dataDir: /var/lib/etcd", ""])}})
        self.balancers.wait_for_backends()

    def ssh_options(self) -> tuple[str, str]:
        return "--ssh", ",".join(machine.name for machine in [*self.nodes, *self.balancers.hosts])

    def start_balancer(self) -> None:
        self.balancers = BalancerPair(self.backends)

    def static_pods(self, node: Machine) -> dict[str, list[str]]:
        """kubeadm lists the members up to the one that joins, although the first three start together here."""
        pods, members = self.flags(node), self.nodes[:self.nodes.index(node) + 1]
        pods["etcd"] = [flag for flag in pods["etcd"] if not flag.startswith("--initial-cluster=")]
        pods["etcd"].append("--initial-cluster=" + ",".join(f"{n.name}=http://{n.address}:2380" for n in members))
        if len(members) > 1:
            pods["etcd"].append("--initial-cluster-state=existing")
        return pods

    def register(self, node: Machine) -> None:
        write_manifests(node, self.static_pods(node))
        super().register(node)

    def change_members(self, *arguments: str) -> None:
        """Retries, because etcd rejects a change until its members have been connected for 5 s."""
        command = ["etcdctl", f"--endpoints=http://{self.nodes[0].address}:2379", "member", *arguments]
        if not wait_for(lambda: subprocess.run(command, capture_output=True, check=False).returncode == 0, 30):
            raise SetupError(f"{' '.join(command)} failed")

    def join(self, node: Host) -> None:
        """Adds a control-plane node, as `kubeadm join --control-plane` does."""
        self.change_members("add", node.name, f"--peer-urls=http://{node.address}:2380")
        self.nodes.append(node)
        for program, flags in self.static_pods(node).items():
            node.start(program, *flags)
        if not wait_for(lambda: self.probe(node, "kube-apiserver"), 180):
            raise SetupError(f"the API server on {node.name} did not become ready")
        self.register(node)

    def remove(self, node: Machine) -> None:
        """Removes a control-plane node. Its API server's identity lease stays, as it does for an hour in any cluster."""
        self.change_members("remove", f"{int(self.etcd_status(node)['header']['member_id']):x}")
        node.power_off()
        self.nodes.remove(node)
        pods = [f"/api/v1/namespaces/kube-system/pods/{program}-{node.name}" for program in self.flags(node)]
        for path in [*pods, f"/api/v1/nodes/{node.name}"]:
            self.delete(path)
        # After this time, the node's leases have expired, and other nodes lead the controllers.
        time.sleep(30)
        self.wait_for_service()

    def delete(self, path: str) -> None:
        address = self.nodes[0].address
        if not wait_for(lambda: request(address, 6443, "DELETE", path, {"gracePeriodSeconds": 0}, 15), 60):
            raise SetupError(f"could not delete {path}")
