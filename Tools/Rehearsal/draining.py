"""Injects a fault into a control-plane node, and asks whether another may be drained."""

import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

from building import start
from cluster import Cluster, add_flag
from commands import SetupError, WrongAnswer, report, require
from following import Operator
from gate import ask, expect_refusal, expect_yes, judge
from layouts import DEDICATED
from machine import Machine
from sandbox import ADDRESSES

ASKING_SECONDS = 30
ETCD_QUOTA = 64 << 20
# The reasons that a fault of etcd can give.
ETCD_REASONS = {"outage", "already-down", "component-health"}


def list_all_members(machine: Machine) -> None:
    urls = ",".join(f"https://{ADDRESSES[name]}:2379" for name in ("m1", "m2", "m3"))
    add_flag(machine, "kube-apiserver", f"--etcd-servers={urls}")


def healthy() -> bool:
    """With no fault, the answer must be yes, and true."""
    cluster = start(DEDICATED)
    expect_yes(cluster, cluster["m1"])
    return True


def keep_asking(cluster: Cluster) -> None:
    """Asks about m1 for a while after a fault, and tests any yes."""
    began = time.monotonic()
    # Requests can hang after a fault, so no question waits for the one before it.
    with ThreadPoolExecutor(3) as pool:
        questions = []
        for _ in range(3):
            questions.append(pool.submit(ask, "m1", since=began))
            time.sleep(3)
        answers = [question.result() for question in questions]
    while time.monotonic() - began < (ASKING_SECONDS if any(a.reason in ETCD_REASONS for a in answers) else 150):
        answers.append(ask("m1", since=began))
    judge(cluster, cluster["m1"], answers, ETCD_REASONS)


def after(inject: Callable[[Cluster], object],
          edit: Callable[[Machine], None] = lambda machine: None) -> Callable[[], bool]:
    def rehearse() -> bool:
        cluster = start(DEDICATED, edit)
        inject(cluster)
        keep_asking(cluster)
        return True
    return rehearse


def freeze(cluster: Cluster) -> None:
    cluster["m3"].output("kill -STOP $(pgrep -x etcd)")


def lag(cluster: Cluster) -> None:
    """Writes faster than m3 can receive, until its member is more than 5 MB behind."""
    m1, _, m3 = cluster.nodes
    status = cluster.etcd(m3, "maintenance/status")
    if status["leader"] == status["header"]["member_id"]:
        target = cluster.etcd(m1, "maintenance/status")["header"]["member_id"]
        cluster.etcd(m3, "maintenance/transfer-leadership", {"targetID": target})
    m3.throttle("1mbit")
    if sum(cluster.put(m1, 200_000) for _ in range(60)) < 30:
        raise SetupError("etcd rejected the write load")


def no_space() -> bool:
    """A full database must rule out a drain, and the printed steps must end the alarm."""
    cluster = start(DEDICATED, lambda machine: add_flag(machine, "etcd", f"--quota-backend-bytes={ETCD_QUOTA}"))
    m1 = cluster["m1"]
    require(lambda: not all(cluster.put(m1, 1_000_000) for _ in range(100))
            and "NOSPACE" in str(cluster.etcd(m1, "maintenance/status")), 120, "etcd raised no NOSPACE alarm")
    keep_asking(cluster)
    Operator(cluster).migrate(" ".join(cluster.ssh_options))
    cluster.check_data("after the repair")
    return True


def recovery() -> bool:
    """--wait must refuse while m3 is off, and say yes once it is back."""
    cluster = start(DEDICATED)
    m1, _, m3 = cluster.nodes
    m3.power_off()
    expect_refusal(cluster, m1, ETCD_REASONS)
    with ThreadPoolExecutor(1) as pool:
        waiting = pool.submit(ask, "m1", "--wait", "4m")
        time.sleep(15)
        if waiting.done():
            raise WrongAnswer("--wait ended while m3 was off")
        m3.power_on()
        report("powered on m3")
        answer = waiting.result()
    if "retrying" not in answer.notices:
        raise WrongAnswer("--wait did not retry")
    expect_yes(cluster, m1, answer)
    return True
