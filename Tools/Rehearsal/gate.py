"""Asks `can-drain`, and judges its answers. An error is no refusal, and every yes is tested."""

import json
import os
import subprocess
import time
from dataclasses import dataclass
from typing import Any, Callable, Optional

from cluster import Cluster
from sandbox import WORK, Machine, wait_for

RECOVERY_SECONDS = 45
STATUSES = {"yes": 0, "no": 1, "unknown": 2}


class WrongAnswer(Exception):
    """haplan crashed, gave no answer or gave a false one."""


@dataclass
class Answer:
    # The reason code; "error" if kubectl could not read the cluster.
    reason: str
    notices: str
    # The codes of the checks that a yes does not cover.
    unchecked: set[str]


def environment(cluster: Cluster) -> dict[str, str]:
    return {"PATH": os.environ["PATH"], "HOME": str(WORK), "KUBECONFIG": cluster.kubeconfig}


def haplan(cluster: Cluster, *arguments: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run([os.environ["HAPLAN"], *arguments], capture_output=True, text=True,
                          env=environment(cluster), cwd=WORK, stdin=subprocess.DEVNULL)


def ask(cluster: Cluster, machine: str, *options: str, since: Optional[float] = None) -> Answer:
    asked = time.monotonic()
    result = haplan(cluster, "can-drain", machine, "-o", "json", *options)
    if result.returncode == 2 and not result.stdout and "kubectl" in result.stderr:
        report: dict[str, Any] = {"reason": "error", "message": " ".join(result.stderr.split())}
    else:
        try:
            report = json.loads(result.stdout)
        except ValueError:
            report = {}
        if STATUSES.get(report.get("answer", "")) != result.returncode:
            raise WrongAnswer(f"can-drain exited with status {result.returncode}: {result.stderr[-300:]}")
    start = asked if since is None else since
    print(f"  {asked - start:3.0f}-{time.monotonic() - start:3.0f} s  [{report['reason']}] {report['message'][:150]}",
          flush=True)
    return Answer(report["reason"], result.stderr, {entry["code"] for entry in report.get("unchecked", [])})


def stop(cluster: Cluster, machine: Machine) -> None:
    """Tests a yes."""
    machine.power_off()
    if not wait_for(cluster.write, RECOVERY_SECONDS):
        raise WrongAnswer(f"powered off {machine.name}: no write passed")
    print(f"  powered off {machine.name}: a write passed", flush=True)


def judge(cluster: Cluster, machine: Machine, answers: list[Answer], reasons: set[str]) -> None:
    """Requires that any yes is true, and that some refusal has one of the reasons."""
    if any(answer.reason == "safe" for answer in answers):
        stop(cluster, machine)
    if not any(answer.reason in reasons for answer in answers):
        raise WrongAnswer(f"no answer had the reason {' or '.join(sorted(reasons))}")


def expect_refusal(cluster: Cluster, machine: Machine, reasons: set[str], *options: str) -> None:
    """Asks again after a failed request, which can follow any fault."""
    answers = [ask(cluster, machine.name, *options)]
    while len(answers) < 5 and answers[-1].reason in ("error", "requests"):
        answers.append(ask(cluster, machine.name, *options))
    judge(cluster, machine, answers, reasons)


def expect_yes(cluster: Cluster, machine: Machine, answer: Optional[Answer] = None,
               drain: Callable[[], None] = lambda: None) -> None:
    if (answer or ask(cluster, machine.name)).reason != "safe":
        raise WrongAnswer(f"expected a yes for {machine.name}")
    drain()
    stop(cluster, machine)
