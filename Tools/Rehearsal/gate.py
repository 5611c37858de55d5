"""Asks `can-drain`, and judges its answers. An error is no refusal, and every yes is tested."""

import json
import shlex
import subprocess
import time
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from cluster import Cluster
from commands import WrongAnswer, report, wait_for
from machine import Machine
from sandbox import attempt

RECOVERY_SECONDS = 45
STATUSES = {"yes": 0, "no": 1, "unknown": 2}


@dataclass
class Answer:
    # The reason code; "error" if kubectl could not read the cluster.
    reason: str
    notices: str
    # The codes of the checks that a yes does not cover.
    unchecked: set[str]


def haplan(*arguments: str) -> subprocess.CompletedProcess[str]:
    return attempt(shlex.join(["haplan", *arguments]))


def ask(machine: str, *options: str, since: float | None = None) -> Answer:
    asked = time.monotonic()
    result = haplan("can-drain", machine, "-o", "json", *options)
    if result.returncode == 2 and not result.stdout and "kubectl" in result.stderr:
        answer: dict[str, Any] = {"reason": "error", "message": " ".join(result.stderr.split())}
    else:
        try:
            answer = json.loads(result.stdout)
        except ValueError:
            answer = {}
        if STATUSES.get(answer.get("answer", "")) != result.returncode:
            raise WrongAnswer(f"can-drain exited with status {result.returncode}: {result.stderr[-300:]}")
    start = asked if since is None else since
    report(f"{asked - start:3.0f}-{time.monotonic() - start:3.0f} s  [{answer['reason']}] {answer['message'][:200]}")
    return Answer(answer["reason"], result.stderr, {entry["code"] for entry in answer.get("unchecked", [])})


def stop(cluster: Cluster, machine: Machine) -> None:
    """Tests a yes."""
    machine.power_off()
    if not wait_for(cluster.write, RECOVERY_SECONDS):
        raise WrongAnswer(f"powered off {machine.name}: no write passed")
    report(f"powered off {machine.name}: a write passed")


def judge(cluster: Cluster, machine: Machine, answers: list[Answer], reasons: set[str]) -> None:
    """Requires that any yes is true, and that some refusal has one of the reasons."""
    if any(answer.reason == "safe" for answer in answers):
        stop(cluster, machine)
    if not any(answer.reason in reasons for answer in answers):
        raise WrongAnswer(f"no answer had the reason {' or '.join(sorted(reasons))}")


def expect_refusal(cluster: Cluster, machine: Machine, reasons: set[str], *options: str) -> None:
    """Asks again after a failed request, which can follow any fault."""
    answers = [ask(machine.name, *options)]
    while len(answers) < 5 and answers[-1].reason in ("error", "requests"):
        answers.append(ask(machine.name, *options))
    judge(cluster, machine, answers, reasons)


def expect_yes(cluster: Cluster, machine: Machine, answer: Answer | None = None,
               drain: Callable[[], object] = lambda: None) -> None:
    if (answer or ask(machine.name)).reason != "safe":
        raise WrongAnswer(f"expected a yes for {machine.name}")
    drain()
    stop(cluster, machine)
