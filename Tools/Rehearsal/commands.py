"""Runs commands, waits for conditions, and names the two ways in which a scenario can fail."""

import subprocess
import time
from collections.abc import Callable
from pathlib import Path


class SetupError(Exception):
    """The scenario could not be run, which says nothing about haplan."""


class WrongAnswer(Exception):
    """haplan crashed, gave no answer or gave a false one, or a command that it printed failed."""


def run(*command: str | Path) -> str:
    """Returns the output of a command, which must succeed."""
    result = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
    if result.returncode:
        words = " ".join(map(str, command))
        raise SetupError(f"{words[:200]}: {(result.stderr or result.stdout).strip()[-800:]}")
    return result.stdout


def wait_for(condition: Callable[[], object], seconds: float, interval: float = 0.5) -> bool:
    """Returns whether the condition became true in time."""
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            return False
        time.sleep(interval)
    return True


def require(condition: Callable[[], object], seconds: float, failure: str) -> None:
    """Waits for a condition that the scenario cannot go on without."""
    if not wait_for(condition, seconds):
        raise SetupError(failure)


def report(text: str) -> None:
    print("  " + text.strip().replace("\n", "\n  "), flush=True)
