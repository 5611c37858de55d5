# Helpers for running haplan's repairs on real etcd, on top of replay.sh. Each member stands for a
# machine, whose paths are mapped into the lab directory.
# shellcheck shell=bash disable=SC2034,SC2154 # replay.sh and the test share writer, lab, base and target.
true &
writer=$!
export ETCDCTL_API=3
touch "$lab/writes"

client() { echo "http://127.0.0.1:$((base + $1 * 2))"; }
peer() { echo "http://127.0.0.1:$((base + $1 * 2 + 1))"; }
on() {
  url=$(client "$1")
  shift
  ETCDCTL_ENDPOINTS=$url etcdctl "$@"
}

# start SIZE [SETTING]: starts a cluster, describes it in input/, and writes some keys.
start() {
  size=$1
  all=$(for n in $(seq "$size"); do echo "e$n=$(peer "$n")"; done | paste -sd,)
  endpoints=$(for n in $(seq "$size"); do client "$n"; done | paste -sd,)
  for n in $(seq "$size"); do
    printf '%s\n' "ETCD_NAME=e$n" "ETCD_INITIAL_CLUSTER=$all" "${2:-}" \
      ETCD_{LISTEN,INITIAL_ADVERTISE}_PEER_URLS="$(peer "$n")" \
      ETCD_{LISTEN,ADVERTISE}_CLIENT_URLS="$(client "$n")" >"e$n.env"
    launch "e$n.env"
  done
  for n in $(seq "$size"); do serves "$(client "$n")"; done
  for n in $(seq 10); do on 1 put "key-$n" value >/dev/null; done
  mkdir input
  on 1 member list >input/members.txt
}

keys() { on "$1" get key --prefix --keys-only --consistency=s | grep .; }

# Saves what the members report now.
collect() {
  ETCDCTL_ENDPOINTS=$endpoints etcdctl endpoint status --command-timeout=2s >input/status.txt 2>&1
}

# leaderless N: waits until a member has noticed that quorum is lost.
leaderless() {
  for _ in $(seq 600); do
    on "$1" endpoint status 2>&1 | grep -q 'no leader' && return
    sleep 0.2
  done
  fail "e$1 still has a leader"
}

systemctl() {
  case "$*" in
  "stop etcd") [ ! -e "$lab/$target.pid" ] || halt TERM "$target" ;;
  "start etcd") launch "$lab/$target.env" ;;
  "cat etcd") cat "$lab/$target.env" ;;
  "show -p EnvironmentFiles etcd") echo "EnvironmentFiles=$lab/$target.env (ignore_errors=yes)" ;;
  esac
}

pgrep() { cat "$lab/$target.pid" 2>/dev/null; }

# stops REASON ARGUMENTS: pastes every step for e1 regardless of errors, which must leave its data alone.
stops() {
  reason=$1
  shift
  before=$(ls -di e1.data* e1.data/member; cat e1.pid)
  (
    trap - EXIT
    fail() { :; }
    ONLY=e1 repair "$@"
  ) >stopped 2>&1
  grep -q "STOP: $reason" stopped || fail "$(cat stopped)"
  [ "$(ls -di e1.data* e1.data/member; cat e1.pid)" = "$before" ] || fail 'the data was touched'
  keys 1 | cmp - kept || fail 'e1 lacks keys'
}

# Runs the members from the units in plan/ from now on, with addresses and paths mapped into the lab.
# shellcheck disable=SC2329 # The runbook calls the stand-ins.
use_units() {
  mkdir input
  size=3
  for n in 1 2 3; do
    unit=$(find plan -name etcd.service | sort | sed -n "${n}p")
    names+=(-e "s/\b$(sed -n 's/.*--name=\([^ ]*\).*/\1/p' "$unit")\b/e$n/g")
    host=$(sed -n 's|.*--initial-advertise-peer-urls=https://\(.*\):2380.*|\1|p' "$unit")
    urls+=(-e "s|https://$host:2379|$(client "$n")|g" -e "s|https://$host:2380|$(peer "$n")|g")
    mkdir "input/e$n"
    cp "$unit" "input/e$n/"
  done
  for n in 1 2 3; do
    sed -i -E "${urls[@]}" "${names[@]}" -e '/^#|-file=|-cert-auth|metrics/d' \
      -e "s|(listen-client-urls=)[^ ]*|\1$(client "$n")|; s|(listen-peer-urls=)[^ ]*|\1$(peer "$n")|" \
      -e "s|/var/lib/etcd|$lab/e$n.data|; s|^Restart=|\n&|" "input/e$n/etcd.service"
    ! grep -q https: "input/e$n/etcd.service" || fail 'an address is not on loopback'
  done
  launch() {
    # shellcheck disable=SC2046 # Each flag is a word.
    etcd $(grep -o -e '--[a-z-]*=[^ ]*' "input/$1/etcd.service") >>"$1.log" 2>&1 &
    echo $! >"$1.pid"
  }
  sudo() { "$@"; }
  systemctl() { [ "$1" != show ] || echo "input/$target/etcd.service"; }
  ssh() {
    case "$*" in
    *"sudo sh -e") eval "$(cat)" ;;
    *"systemctl restart etcd") launch "$target" ;;
    *"sudo mv $lab/"*) eval "${*: -1}" ;;
    esac
  }
  for n in 1 2 3; do launch "e$n"; done
  for n in 1 2 3; do serves "$(client "$n")"; done
  on 1 put key value >/dev/null
}

# enter MACHINE: switches to the variables of that machine's own shell.
enter() {
  [ -z "${entered:-}" ] ||
    printf 'export ETCDCTL_ENDPOINTS=%q CHECKED=%q\n' "${ETCDCTL_ENDPOINTS:-}" "${CHECKED:-}" >"$entered.shell"
  target=$1
  entered=$1
  CHECKED=
  # shellcheck source=/dev/null
  [ ! -e "$1.shell" ] || . "./$1.shell"
}

# repair ARGUMENTS: runs every command that `haplan migrate` prints.
repair() {
  "$HAPLAN" migrate input "$@" -o json >repair.json || fail "migrate: $(cat repair.json)"
  python3 - "$lab" >repair-steps.sh <<'PYTHON'
import json, os, shlex, sys
report = json.load(open("repair.json"))
for line in report["environment"]:
    print(line)
for step in report["steps"]:
    for run in step["run"]:
        print(f"target={shlex.quote(step['target'])}\n{run}\n[ -z \"$STEP\" ] || fail {shlex.quote(step['title'])}")
for step in report.get("procedure", {}).get("steps", []):
    for machine in step["machines"]:
        if os.environ.get("ONLY", machine) != machine:
            continue
        for run in step["run"]:
            run = run.replace("/var/lib/etcd", f"{sys.argv[1]}/{machine}.data")
            run = run.replace("/etc/default/etcd", f"{sys.argv[1]}/{machine}.env")
            print(f"enter {shlex.quote(machine)}\n{{\n{run}\n}} || fail {shlex.quote(step['title'])}")
PYTHON
  # shellcheck source=/dev/null
  . ./repair-steps.sh
}

# Fails unless the cluster has its original size, accepts writes, and every member has the saved keys.
verify() {
  export ETCDCTL_ENDPOINTS
  ETCDCTL_ENDPOINTS=$(client 1)
  expect "$size" 0
  for n in $(seq "$size"); do
    serves "$(client "$n")"
    on "$n" put written value >/dev/null || fail "e$n accepts no write"
    keys "$n" | cmp - kept || fail "e$n lacks keys"
  done
}
