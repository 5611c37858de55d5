"""Measures how long new connections through the VIP fail after a power cut, and compares that with `what-if`."""

import json
import socket
import time
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from typing import Any

from building import start
from cluster import Cluster, holds_vip
from commands import SetupError, WrongAnswer, report, require
from layouts import DEDICATED
from machine import Machine
from sandbox import workstation

STEP_SECONDS = 0.1
# This is below TCP's first retransmission and HAProxy's connect timeout, so no retry hides a failure.
ATTEMPT_SECONDS = 0.9
# The failover is over once every attempt has succeeded for this long.
QUIET_SECONDS = 4
# Only every third attempt reaches a given API server, so the last failure can precede the failover by three steps.
SAMPLING_SECONDS = 3 * STEP_SECONDS
# The times of the power cuts, as fractions of the interval between two health checks or adverts.
PHASES = (0.15, 0.5, 0.85)
INTERVAL_SECONDS = 1
ETH_P_ALL, ETHERTYPE_IP, IPPROTO_VRRP, TCP_SYN = 3, b"\x08\x00", 112, 2


def is_advert(packet: bytes) -> bool:
    return packet[9] == IPPROTO_VRRP


def is_health_check(packet: bytes) -> bool:
    """The kubelets keep their connections, so nearly every new one from HAProxy is a health check."""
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


def attempt(cluster: Cluster) -> bool:
    """Opens a new connection. /version does not read etcd, so a leader election does not count."""
    return cluster.api("GET", "/version", seconds=ATTEMPT_SECONDS) is not None


def measure(cluster: Cluster, victim: Machine) -> float:
    """Cuts the power, and returns the time until the start of the last failed attempt."""
    fault, last = time.monotonic(), 0.0
    attempts: dict[float, Future[bool]] = {}
    with ThreadPoolExecutor(32) as pool:
        # The link goes down at once, but the processes take a while to exit.
        pool.submit(victim.power_off)
        while (now := time.monotonic() - fault) < last + ATTEMPT_SECONDS + QUIET_SECONDS:
            if now > 60:
                raise WrongAnswer(f"connections still fail 60 s after the loss of {victim.name}")
            attempts[now] = pool.submit(attempt, cluster)
            time.sleep(STEP_SECONDS)
            failures = [at for at, result in attempts.items() if result.done() and not result.result()]
            last = max(failures, default=0)
    return last


def predict(failure: str) -> dict[str, Any]:
    """Returns the time for which `what-if` expects errors, from the files of the plan."""
    errors = json.loads(workstation(f"haplan what-if plan --fail {failure} -o json"))["clusters"][0]["clientErrors"]
    report(f"predicted {errors}")
    return dict(errors)


def compare(victim_name: str, event: str, matches: Callable[[bytes], bool]) -> bool:
    """Powers a machine off once per phase of an event that the VIP holder repeats."""
    cluster, measurements = start(DEDICATED), []
    victim, (holder, standby) = cluster[victim_name], cluster.balancers
    errors = predict(victim.name)
    for phase in PHASES:
        if not victim.is_on:
            victim.power_on()
            cluster.wait_until_ready()
        require(lambda: holds_vip(holder) and not holds_vip(standby) and all(attempt(cluster) for _ in range(30)), 90,
                "connections fail without a fault")
        wait_for_packet(victim.link, holder, matches)
        time.sleep(phase * INTERVAL_SECONDS)
        measurements.append(measure(cluster, victim))
        report(f"powered off {victim.name} {phase * INTERVAL_SECONDS:.2f} s after {event}: "
               f"connections failed for {measurements[-1]:.2f} s")
    return all(errors["atLeastSeconds"] - SAMPLING_SECONDS <= seconds <= errors["atMostSeconds"]
               for seconds in measurements)


def api_server() -> bool:
    """HAProxy routes to a dead API server until enough health checks have timed out."""
    return compare("m2", "a health check", is_health_check)


def vip_holder() -> bool:
    """The VIP is unreachable until the standby's master-down timer expires."""
    return compare("m4", "an advert", is_advert)
