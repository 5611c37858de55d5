"""Two load balancer hosts, each with HAProxy and keepalived, that share a VIP."""

import signal
import socket
import subprocess

from cluster import ENDPOINT, haproxy_config
from hosts import Host, write
from sandbox import WORK, Machine, SetupError, wait_for


class Balancer(Host):
    def __init__(self, name: str, address: str, peer: str, priority: int) -> None:
        super().__init__(name, address)
        self.runtime_socket = f"{WORK}/{name}-haproxy.socket"
        write(self, "keepalived/keepalived.conf", "\n".join([
            "vrrp_instance api {", "  state BACKUP", "  interface eth0", "  virtual_router_id 51",
            f"  priority {priority}", "  advert_int 1", f"  unicast_src_ip {address}",
            "  unicast_peer {", f"    {peer}", "  }", "  virtual_ipaddress {", f"    {ENDPOINT}/24", "  }", "}", ""]))

    def start_haproxy(self) -> None:
        self.start("haproxy", "-W", "-db", "-f", "/etc/haproxy/haproxy.cfg")
        if not wait_for(self.backend_states, 30):
            raise SetupError(f"HAProxy did not start on {self.name}")

    def start_keepalived(self) -> None:
        self.start("keepalived", "--vrrp", "--dont-fork", "--log-console", "--no-syslog",
                   f"--pid={WORK}/{self.name}-keepalived.pid", f"--vrrp_pid={WORK}/{self.name}-vrrp.pid")
        if not wait_for(lambda: "BACKUP STATE" in (WORK / f"{self.name}-keepalived.log").read_text(), 30):
            raise SetupError(f"keepalived did not start on {self.name}")

    def holds_vip(self) -> bool:
        return bool(subprocess.check_output([*self.enter, "ip", "-o", "addr", "show", "to", ENDPOINT]))

    def command(self, line: str) -> str:
        """Sends a command to HAProxy's runtime API. The response is empty if HAProxy is not running."""
        with socket.socket(socket.AF_UNIX) as connection:
            connection.settimeout(5)
            try:
                connection.connect(self.runtime_socket)
                connection.sendall(f"{line}\n".encode())
                return connection.makefile().read()
            except OSError:
                return ""

    def backend_states(self) -> dict[str, str]:
        """Returns the status of each server in the running config, such as UP or MAINT."""
        rows = [line.split(",") for line in self.command("show stat api 4 -1").splitlines()[1:] if line]
        return {row[1]: row[17] for row in rows}


class BalancerPair:
    """lb1 holds the VIP whenever its keepalived runs. keepalived does not track HAProxy."""

    def __init__(self, backends: list[Machine]) -> None:
        first, second = "198.18.0.11", "198.18.0.12"
        self.hosts = [Balancer("lb1", first, second, 101), Balancer("lb2", second, first, 100)]
        self.configure(backends)
        for host in self.hosts:
            host.start_haproxy()
            host.start_keepalived()
        if not wait_for(lambda: [host.holds_vip() for host in self.hosts] == [True, False], 30):
            raise SetupError("lb1 did not become the only holder of the VIP")

    def configure(self, backends: list[Machine]) -> None:
        """Writes haproxy.cfg on both hosts, without a reload."""
        self.backends = list(backends)
        for host in self.hosts:
            write(host, "haproxy/haproxy.cfg", haproxy_config(backends, f"stats socket {host.runtime_socket} level admin"))

    def reload(self) -> None:
        for host in self.hosts:
            host.send_signal("haproxy", signal.SIGUSR2)
        self.wait_for_backends()

    def wait_for_backends(self, **states: str) -> None:
        """Waits until both hosts run with the configured backends, which must be UP unless `states` names them."""
        expected = {backend.name: "UP" for backend in self.backends} | states
        if not wait_for(lambda: all(host.backend_states() == expected for host in self.hosts), 60):
            raise SetupError(f"expected the backends {expected}, found {[host.backend_states() for host in self.hosts]}")
