"""Measures how long new connections through the VIP fail after a power cut, and compares that with `what-if`."""

import json
import shutil
import socket
import time
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from pathlib import Path

from cluster import ENDPOINT, request
from gate import WrongAnswer, haplan
from kubeadm import KubeadmCluster
from sandbox import WORK, Machine, SetupError, wait_for

STEP_SECONDS = 0.1
# This is below TCP's first retransmission and HAProxy's connect timeout, so no retry hides a failure.
ATTEMPT_SECONDS = 0.9
# The failover is over once every attempt has succeeded for this long.
QUIET_SECONDS = 4
# Only every third attempt reaches a given API server, so the last failure can precede the failover by three steps.
SAMPLING_SECONDS = 3 * STEP_SECONDS
# The times of the power cuts, as fractions of the interval between two health checks or adverts.
PHASES = (0.15, 0.5, 0.85)
CHECK_SECONDS, ADVERT_SECONDS = 2, 1
ETH_P_ALL, ETHERTYPE_IP, IPPROTO_VRRP, TCP_SYN = 3, b"\x08\x00", 112, 2


def is_advert(packet: bytes) -> bool:
    return packet[9] == IPPROTO_VRRP


def is_health_check(packet: bytes) -> bool:
    """While no client is active, HAProxy opens connections only for its health checks."""
    return packet[9] == socket.IPPROTO_TCP and packet[(packet[0] & 15) * 4 + 13] == TCP_SYN


def wait_for_packet(link: str, sender: Machine, matches: Callable[[bytes], bool]) -> None:
    """Returns as soon as a matching IP packet from the sender crosses the link."""
    deadline = time.monotonic() + 10
    with socket.socket(socket.AF_PACKET, socket.SOCK_RAW) as tap:
        tap.bind((link, ETH_P_ALL))
        tap.settimeout(10)
        while time.monotonic() < deadline:
            frame = tap.recv(128)
            packet = frame[14:]
            if frame[12:14] == ETHERTYPE_IP and packet[12:16] == socket.inet_aton(sender.address) and matches(packet):
                return
    raise SetupError(f"{sender.name} sent no health check or advert")


def attempt() -> bool:
    """Opens a new connection. /version does not read etcd, so a leader election does not count."""
    return request(ENDPOINT, 6443, "GET", "/version", seconds=ATTEMPT_SECONDS) is not None


def measure(victim: Machine) -> float:
    """Cuts the power, and returns the time until the start of the last failed attempt."""
    victim.power_off()
    fault, last = time.monotonic(), 0.0
    attempts: dict[float, Future[bool]] = {}
    with ThreadPoolExecutor(32) as pool:
        while (now := time.monotonic() - fault) < last + ATTEMPT_SECONDS + QUIET_SECONDS:
            if now > 60:
                raise WrongAnswer(f"connections still fail 60 s after the loss of {victim.name}")
            attempts[now] = pool.submit(attempt)
            time.sleep(STEP_SECONDS)
            failures = [start for start, result in attempts.items() if result.done() and not result.result()]
            last = max(failures, default=0)
    return last


def wait_until_healthy(cluster: KubeadmCluster) -> None:
    pair = cluster.balancers
    if not wait_for(lambda: all(cluster.probe(node, "kube-apiserver") for node in cluster.nodes)
                    and [host.holds_vip() for host in pair.hosts] == [True, False], 180):
        raise SetupError("the API servers or the VIP did not come back")
    pair.wait_for_backends()
    if not wait_for(lambda: all(attempt() for _ in range(9)), 30):
        raise SetupError("connections fail without a fault")


def write_inputs(cluster: KubeadmCluster) -> Path:
    """Collects the load balancers' config files, the nodes and kubeadm's config."""
    directory = WORK / "inputs"
    for host in cluster.balancers.hosts:
        (directory / host.name).mkdir(parents=True)
        for file in ("haproxy/haproxy.cfg", "keepalived/keepalived.conf"):
            shutil.copy(WORK / f"{host.name}-etc" / file, directory / host.name)
    nodes = cluster.api("GET", "/api/v1/nodes", seconds=10)
    config = cluster.api("GET", "/api/v1/namespaces/kube-system/configmaps/kubeadm-config", seconds=10)
    if not nodes or not config:
        raise SetupError("could not read the nodes and kubeadm-config")
    (directory / "nodes.json").write_bytes(nodes)
    (directory / "kubeadm.yaml").write_text(json.loads(config)["data"]["ClusterConfiguration"])
    return directory


def predict(cluster: KubeadmCluster, inputs: Path, victim: Machine) -> tuple[float, float]:
    result = haplan(cluster, "what-if", str(inputs), "--fail", victim.name, "-o", "json")
    try:
        errors = json.loads(result.stdout)["clusters"][0]["clientErrors"]
        return errors["atLeastSeconds"], errors["atMostSeconds"]
    except (ValueError, LookupError, TypeError):
        raise WrongAnswer(f"what-if printed no clientErrors {result.stderr[-300:]}".strip()) from None


def compare(cluster: KubeadmCluster, victim: Machine, event: str, matches: Callable[[bytes], bool],
            interval: float) -> bool:
    """Powers the victim off once per phase of an event that the VIP holder repeats at an interval."""
    inputs, measurements = write_inputs(cluster), []
    for phase in PHASES:
        if not victim.is_on:
            victim.power_on()
        wait_until_healthy(cluster)
        wait_for_packet(victim.link, cluster.balancers.hosts[0], matches)
        time.sleep(phase * interval)
        measurements.append(measure(victim))
        print(f"  powered off {victim.name} {phase * interval:.2f} s after {event}: "
              f"connections failed for {measurements[-1]:.2f} s", flush=True)
    least, most = predict(cluster, inputs, victim)
    print(f"  predicted {least:g} to {most:g} s", flush=True)
    return all(least - SAMPLING_SECONDS <= seconds <= most for seconds in measurements)


def api_server() -> bool:
    """HAProxy routes to a dead API server until enough health checks have timed out."""
    cluster = KubeadmCluster()
    return compare(cluster, cluster.nodes[1], "a health check", is_health_check, CHECK_SECONDS)


def vip_holder() -> bool:
    """The VIP is unreachable until the standby's master-down timer expires."""
    cluster = KubeadmCluster()
    return compare(cluster, cluster.balancers.hosts[0], "an advert", is_advert, ADVERT_SECONDS)
