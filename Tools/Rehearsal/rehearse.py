"""Builds real control planes, injects faults, and compares haplan's answers and steps with what happens."""

import os
import signal
import sys
import time
import traceback
from collections.abc import Callable

import building
import cgroups
import collecting
import disk
import draining
import failover
import growing
import image
import machine
import moving
import recipes
import repairing
import replacing
import routing
import sandbox
import tables
import takeover
import webhooks
import workers
import writing
from commands import SetupError, WrongAnswer, report
from layouts import EXTERNAL, LISTED_MEMBERS, QUICK_FAILOVER, STACKED, UNITS

SCENARIOS: dict[str, Callable[[], bool]] = {
    "plan-on-nodes": building.scenario(STACKED),
    "plan-external": building.scenario(EXTERNAL),
    "kubeadm-grow": growing.scenario(""),
    "kubeadm-move-endpoint": growing.scenario("--control-plane-endpoint 198.18.0.1:6443"),
    "kubeadm-grow-to-vip": growing.scenario("--control-plane-endpoint 198.18.0.1:6443", states_endpoint=False),
    "kubeadm-move-balancer": moving.scenario,
    "repair-stacked-node": repairing.custom_node,
    "repair-stacked-quorum": repairing.stacked_quorum(keeps_disks=False),
    "kubeadm-recovery": repairing.stacked_quorum(keeps_disks=True),
    "repair-external-member": repairing.scenario(EXTERNAL, lambda cluster: cluster.members[:1]),
    "repair-external-quorum": repairing.scenario(EXTERNAL, lambda cluster: cluster.members[:2]),
    "repair-external-node": repairing.scenario(EXTERNAL, lambda cluster: cluster.nodes[:1]),
    "repair-systemd-node": repairing.scenario(UNITS, lambda cluster: cluster.members[:1]),
    "repair-systemd-quorum": repairing.scenario(UNITS, lambda cluster: cluster.members[:2]),
    "healthy": draining.healthy,
    "power-loss": draining.after(lambda cluster: cluster["m3"].power_off()),
    "frozen-member": draining.after(draining.freeze),
    "frozen-listed-member": draining.after(draining.freeze, draining.list_all_members),
    "lagging-member": draining.after(draining.lag),
    "nospace": draining.no_space,
    "recovery": draining.recovery,
    "one-backend": routing.one_backend,
    "backends-in-maintenance": routing.backends_in_maintenance,
    "stopped-standby": routing.stopped_standby,
    "vip-without-proxy": routing.vip_without_proxy,
    "worker-webhook": workers.webhook_on_workers,
    "replaced-node": replacing.scenario,
    "ssh": collecting.scenario,
    "failover-api-server": failover.api_server,
    "failover-vip-holder": failover.vip_holder,
    "failover-external-member": writing.external_member,
    "failover-nginx": writing.member_behind_nginx,
    "takeover-default": takeover.scenario(STACKED),
    "takeover-planned": takeover.scenario(QUICK_FAILOVER, cuts=takeover.LOCAL_MEMBER_CUTS),
    "takeover-listed-members": takeover.scenario(LISTED_MEMBERS, cuts=takeover.LISTED_MEMBER_CUTS),
    "takeover-slow-etcd": takeover.scenario(STACKED, takeover.slow_etcd),
    "table-node": tables.scenario(tables.scheduler_leader),
    "table-load-balancer": tables.scenario(lambda cluster: cluster["m4"]),
    "recipes": recipes.run_all,
    "image": image.scenario(),
    "image-listed-members": image.scenario(draining.list_all_members),
    "webhooks": webhooks.matching,
}
FILL_IMAGE_STORE = "image-store"


def run_isolated(name: str) -> int:
    try:
        sandbox.prepare()
        return 0 if (machine.fill_image_store if name == FILL_IMAGE_STORE else SCENARIOS[name])() else 1
    except WrongAnswer as error:
        report(str(error))
        return 1
    except SetupError as error:
        report(str(error))
        return 2
    except Exception:  # noqa: BLE001 - A crash of the rehearsal must not count as a wrong answer.
        traceback.print_exc()
        return 2


def run_all(names: list[str]) -> int:
    parents = cgroups.parents()
    disk.install()
    if not disk.IMAGE_STORE.exists() and sandbox.isolate(parents, [__file__, "--isolated", FILL_IMAGE_STORE]):
        raise SetupError("could not import the images")
    print(f"{disk.versions()}, cgroup v{2 if cgroups.IS_UNIFIED else 1}", flush=True)
    statuses = []
    for name in names:
        print(f"{name} (load {os.getloadavg()[0]:.0f})", flush=True)
        start = time.monotonic()
        statuses.append(sandbox.isolate(parents, [__file__, "--isolated", name]))
        result = {0: "as predicted", 1: "NOT as predicted"}.get(statuses[-1], "could not run")
        report(f"{result} ({time.monotonic() - start:.0f} s)")
    return 1 if 1 in statuses else 2 if any(statuses) else 0


def interrupt(number: int, _: object) -> None:
    """Unwinds through the cleanup, which a second signal must not cut short."""
    for other in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(other, signal.SIG_IGN)
    sys.exit(128 + number)


def main(names: list[str]) -> int:
    if names[:1] == ["--isolated"] and os.getpid() == 1:
        return run_isolated(names[1])
    if unknown := [name for name in names if name not in SCENARIOS]:
        print(f"unknown scenario {unknown[0]}; choose from {', '.join(SCENARIOS)}", file=sys.stderr)
        return 2
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, interrupt)
    try:
        return run_all(names or list(SCENARIOS))
    except (SetupError, OSError) as error:
        print(f"bin/rehearse: {error}", file=sys.stderr)
        return 2


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
