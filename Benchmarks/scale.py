#!/usr/bin/env python3
"""scale.py NAME SIZE: writes one of the large inputs to standard output.

The benchmarks use ten times the sizes in INPUTS. Besides the dumps, these are:

  wide-table  `kubectl get nodes,pods -A` as a table, for 4,000 workers
  page        a Markdown page with 20,000 code blocks
  generated   13 MB of generated code
  script      a shell script with 250,000 lines, which must be rejected
  node-table, host-list, server-page
              20,000 or more control-plane machines, which must be rejected
  comments    a spec with 10,000 suppression comments
  inventory   an Ansible inventory with 90,000 hosts
  empty-rows  three servers and a million empty rows, as Excel saves them
  repeated-spec
              300 KB of one spec without `---`, which must be rejected
"""
import json, sys
from typing import Iterator

TIME = "2026-01-05T10:00:00Z"
DIGEST = "sha256:" + "5e" * 32
COMPONENTS = ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"]
SERVERS = "".join(
    f"ssh 10.0.0.{n} 'curl -sfL https://get.k3s.io | sh -s - server --node-ip 10.0.0.{n} "
    + ("--cluster-init'\n" if n == 1 else "--server https://10.0.0.1:6443'\n") for n in (1, 2, 3))


def address(n):
    return f"10.{1 + n // 62500}.{n // 250 % 250}.{1 + n % 250}"


def node(name, ip, zone, labels):
    resources = {"cpu": "16", "ephemeral-storage": "203070420Ki", "memory": "65838012Ki", "pods": "110"}
    conditions = [
        {"lastHeartbeatTime": TIME, "lastTransitionTime": TIME, "message": f"kubelet reports {kind}",
         "reason": f"Kubelet{kind}", "status": str(kind == "Ready"), "type": kind}
        for kind in ("NetworkUnavailable", "MemoryPressure", "DiskPressure", "PIDPressure", "Ready")]
    images = [{"names": [f"registry.example/team/service-{n}@{DIGEST}", f"registry.example/team/service-{n}:2.0"],
               "sizeBytes": 80000000 + n} for n in range(30)]
    labels = {"kubernetes.io/arch": "amd64", "kubernetes.io/hostname": name, "kubernetes.io/os": "linux",
              "topology.kubernetes.io/zone": zone, **labels}
    return {"apiVersion": "v1", "kind": "Node",
            "metadata": {"creationTimestamp": TIME, "labels": labels, "name": name},
            "spec": {"podCIDR": "172.16.0.0/24"},
            "status": {"addresses": [{"address": ip, "type": "InternalIP"}], "allocatable": resources,
                       "capacity": resources, "conditions": conditions, "images": images,
                       "nodeInfo": {"kubeletVersion": "v1.34.1", "osImage": "Debian GNU/Linux 13"}}}


def pod(name, namespace, host, program, flags=()):
    probe = {"failureThreshold": 3, "httpGet": {"path": "/ready", "port": 9000}, "periodSeconds": 5}
    mounts = [{"mountPath": f"/etc/app/{n}", "name": f"config-{n}", "readOnly": True} for n in range(4)]
    image = f"registry.example/{program}:" + ("3.6.4" if program == "etcd" else "v1.34.1")
    container = {"command": [program, *flags], "image": image, "livenessProbe": probe, "name": program,
                 "env": [{"name": f"OPTION_{n}", "value": "enabled"} for n in range(14)],
                 "readinessProbe": probe, "volumeMounts": mounts}
    volumes = [{"configMap": {"defaultMode": 420, "name": f"config-{n}"}, "name": f"config-{n}"} for n in range(4)]
    conditions = [{"lastTransitionTime": TIME, "status": "True", "type": kind}
                  for kind in ("Initialized", "Ready", "ContainersReady", "PodScheduled")]
    status = {"image": image, "imageID": f"{image}@{DIGEST}", "name": program, "ready": True, "volumeMounts": mounts}
    return {"apiVersion": "v1", "kind": "Pod",
            "metadata": {"creationTimestamp": TIME, "labels": {"app": program}, "name": name, "namespace": namespace},
            "spec": {"containers": [container], "nodeName": host, "volumes": volumes},
            "status": {"conditions": conditions, "containerStatuses": [status], "phase": "Running"}}


def yaml_lines(value):
    """Yields a mapping or list in kubectl's block style."""
    if isinstance(value, list):
        for item in value:
            lines = yaml_lines(item) if isinstance(item, dict) else [json.dumps(item)]
            yield from (("  " if n else "- ") + line for n, line in enumerate(lines))
        return
    for key, item in value.items():
        if isinstance(item, (dict, list)):
            yield f"{key}:"
            yield from (("  " if isinstance(item, dict) else "") + line for line in yaml_lines(item))
        else:
            yield f"{key}: " + (item if isinstance(item, str) and item[:1].islower() or key == "kind" else json.dumps(item))


def items(workers, render):
    for n in (1, 2, 3):
        yield render(node(f"cp{n}", f"10.0.0.{n}", f"z{n}", {"node-role.kubernetes.io/control-plane": ""}))
    worker, app = render(node("@host", "@ip", "z1", {})), render(pod("@name", "apps", "@host", "service"))
    for n in range(workers):
        yield worker.replace("@host", f"w{n}").replace("@ip", address(n))
    for n in range(workers * 30):
        yield app.replace("@name", f"service-{n}").replace("@host", f"w{n // 30}")
    for n in (1, 2, 3):
        peer, client = f"http://10.0.0.{n}:2380", f"http://10.0.0.{n}:2379"
        flags = {"kube-apiserver": [f"--etcd-servers={client}"],
                 "etcd": [f"--name=cp{n}", f"--initial-advertise-peer-urls={peer}", f"--listen-peer-urls={peer}",
                          f"--advertise-client-urls={client}", f"--listen-client-urls={client}"]}
        for program in COMPONENTS:
            yield render(pod(f"{program}-cp{n}", "kube-system", f"cp{n}", program,
                             flags.get(program, ["--leader-elect=true"])))


def dump_json(workers):
    yield '{\n    "apiVersion": "v1",\n    "items": ['
    render = lambda item: ("\n" + json.dumps(item, indent=4)).replace("\n", "\n" + 8 * " ")
    for n, item in enumerate(items(workers, render)):
        yield ("," if n else "") + item
    yield '\n    ],\n    "kind": "List"\n}\n'


def dump_yaml(workers):
    yield "apiVersion: v1\nitems:\n"
    yield from items(workers, lambda item: "\n".join(yaml_lines([item])) + "\n")
    yield "kind: List\n"


def row(*cells):
    return "".join(f"{cell:<16}" if n != 1 else f"{cell:<36}" for n, cell in enumerate(cells)).rstrip() + "\n"


def node_table(control_plane, workers=0):
    yield row("NAME", "STATUS", "ROLES", "AGE", "VERSION", "INTERNAL-IP")
    for n in range(control_plane + workers):
        name, role = (f"cp{n}", "control-plane") if n < control_plane else (f"w{n}", "<none>")
        yield row(name, "Ready", role, "40d", "v1.34.1", address(n))


def wide_table(workers):
    yield from node_table(3, workers)
    yield "\n" + row("NAMESPACE", "NAME", "READY", "STATUS", "RESTARTS", "AGE", "NODE")
    for n in range(workers * 30):
        yield row("apps", f"service-{n}", "1/1", "Running", "0", "40d", f"w{3 + n // 30}")
    for n in range(3):
        yield from (row("kube-system", f"{program}-cp{n}", "1/1", "Running", "0", "40d", f"cp{n}")
                    for program in COMPONENTS)


def host_list(size):
    yield "hostname,ip,role\n"
    yield from (f"cp{n},{address(n)},control-plane\n" for n in range(size))


def script(size):
    yield "#!/bin/sh\n" + SERVERS
    yield from (f'cp "$SOURCE/{n}" /opt/data/{n} || echo "copy {n} failed"\n' for n in range(size))


def page(size):
    yield from (f"## Check {n}\n\n```sh\nkubectl logs -n kube-system etcd-cp{n}\n```\n\n" for n in range(size))
    yield f"```sh\n{SERVERS}```\n"


def server_page(size):
    yield "```sh\nk3s server\n```\n" * size


def generated_code(size):
    yield '"""\nThis file was generated by the KCL auto-gen tool. DO NOT EDIT.\n"""\n'
    yield from (f'schema Type{n}:\n    r"""\n    Type{n} is read by kube-apiserver and stored in etcd.\n'
                f'    """\n    name?: str\n\n' for n in range(size))


def comments(size: int) -> Iterator[str]:
    yield "name: shop\ncontrolPlane: {count: 2}\netcd: stacked\n"
    yield "# haplan: ignore[etcd-two-members]\n" * size


def inventory(size: int) -> Iterator[str]:
    yield "[kube_control_plane]\nm1\n[etcd]\nm1\n[others]\n"
    yield from (f"n{n}\n" for n in range(size))


def empty_rows(size: int) -> Iterator[str]:
    yield from host_list(3)
    yield ",,\r\n" * size


def repeated_spec(size: int) -> Iterator[str]:
    yield ("apiVersion: haplan.dev/v1alpha1\nkind: Cluster\nmetadata: {name: shop}\n"
           "spec:\n  controlPlane: {count: 3}\n  etcd: stacked\n") * size


# name: (generator, file name, size at 1x, smallest factor that haplan rejects)
INPUTS = {
    "dump-json": (dump_json, "dump.json", 50, None),
    "dump-yaml": (dump_yaml, "dump.yaml", 50, None),
    "dump-stdin": (dump_json, "-", 500, None),
    "wide-table": (wide_table, "dump.txt", 400, None),
    "page": (page, "guide.md", 2000, None),
    "script": (script, "install.sh", 25000, 10),
    "node-table": (node_table, "nodes.txt", 2000, 1),
    "host-list": (host_list, "hosts.csv", 2000, 1),
    "server-page": (server_page, "guide.md", 10000, 1),
    "generated": (generated_code, "models.kcl", 12000, None),
    "comments": (comments, "cluster.yaml", 1000, None),
    "inventory": (inventory, "hosts.ini", 9000, None),
    "empty-rows": (empty_rows, "servers.csv", 100000, None),
    "repeated-spec": (repeated_spec, "cluster.yaml", 260, 1),
}

if __name__ == "__main__":
    if len(sys.argv) != 3 or sys.argv[1] not in INPUTS:
        sys.exit(f"{__doc__}\nNames: {', '.join(INPUTS)}")
    sys.stdout.writelines(INPUTS[sys.argv[1]][0](int(sys.argv[2])))
