"""Measures how long writes fail after the loss of an etcd member, and compares that with `what-if`."""

import time
from concurrent.futures import ThreadPoolExecutor

from building import start
from cluster import Cluster, start_pod, stop_pod
from commands import report, require
from failover import predict
from layouts import CUSTOM, EXTERNAL

WATCH_SECONDS = 45
ATTEMPT_SECONDS = 2


def wait_until_steady(cluster: Cluster) -> None:
    cluster.wait_until_ready()
    require(lambda: all(cluster.write(ATTEMPT_SECONDS) for _ in range(30)), 120, "writes fail without a fault")


def last_failure(cluster: Cluster, label: str) -> float:
    """Writes through the VIP, each time on a new connection. Returns the time until the start of the last failure."""
    began, attempts = time.monotonic(), {}
    with ThreadPoolExecutor(16) as pool:
        while (now := time.monotonic() - began) < WATCH_SECONDS:
            attempts[now] = pool.submit(cluster.write, ATTEMPT_SECONDS)
            time.sleep(0.2)
    failures = [at for at, attempt in attempts.items() if not attempt.result()]
    last = max(failures, default=0)
    report(f"{label}: {len(failures)} of {len(attempts)} writes failed, the last after {last:.1f} s")
    return last


def external_member() -> bool:
    """The API servers keep using a member without power until their connections time out."""
    cluster, results = start(EXTERNAL), []
    for victim in cluster.members:
        limit = predict(victim.name)["atMostSeconds"]
        wait_until_steady(cluster)
        victim.power_off()
        results.append(0 < last_failure(cluster, f"without {victim.name}") <= limit)
        victim.power_on()
    return all(results)


def member_behind_nginx() -> bool:
    """nginx keeps routing to an API server that has lost its member."""
    cluster, results = start(CUSTOM), []
    for victim in cluster.nodes:
        is_unbounded = predict(f"etcd-member={victim.name}").get("unbounded", False)
        wait_until_steady(cluster)
        stop_pod(victim, "etcd")
        results.append(last_failure(cluster, f"without etcd on {victim.name}") > WATCH_SECONDS - 3 and is_unbounded)
        start_pod(victim, "etcd")
    return all(results)
