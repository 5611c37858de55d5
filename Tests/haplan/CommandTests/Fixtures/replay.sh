# Replays a migration on real etcd: shell functions stub ssh and systemctl, and everything else is
# run as haplan prints it. Usage: replay.sh FOLDER (with start.sh, steps.sh); exits 0 on success.
set -u
cd "$1"
lab=$PWD

# Starts the member that the file configures, as systemd would.
launch() {
  (
    set -a
    . "$1"
    ETCD_DATA_DIR="$lab/$ETCD_NAME.data"
    exec etcd >>"$lab/$ETCD_NAME.log" 2>&1
  ) &
  launched=$lab/$(sed -n 's/^ETCD_NAME=//p' "$1")
  echo $! >"$launched.pid"
  echo "$1" >"$launched.config"
}

# Restarts the members that have exited by themselves, as systemd does while a runbook waits. etcd exits if it
# joins before the leader has set the cluster version, which can take four seconds after a start or a restore.
sleep() {
  command sleep "$@"
  for record in "$lab"/*.config; do
    [ -e "${record%.config}.pid" ] || continue
    kill -0 "$(cat "${record%.config}.pid")" 2>/dev/null || launch "$(cat "$record")"
  done
}

# Stops a member by PID.
halt() {
  kill "-$1" "$(cat "$lab/$2.pid")" 2>/dev/null
  wait "$(cat "$lab/$2.pid")" 2>/dev/null
  rm -f "$lab/$2.pid"
}

ssh() {
  case "$*" in
  *"sudo tee"*) cat >"$lab/$target.env" ;;
  *"systemctl restart etcd"*) launch "$lab/$target.env" ;;
  *"systemctl disable --now etcd"*) halt TERM "$target" ;;
  *"mv /var/lib/etcd"*) rm -rf "$lab/$target.data" ;;
  esac
}

# The last check of a repair queries the Kubernetes API, which a replay does not have.
haplan() { :; }

finish() {
  touch "$lab/stop"
  [ -z "${writer:-}" ] || wait "$writer"
  for file in "$lab"/*.pid; do
    [ -e "$file" ] && halt KILL "$(basename "$file" .pid)"
  done
}
trap finish EXIT

fail() {
  tail -n 2 "$lab"/*.log
  echo "FAILED: $*"
  exit 1
}

# serves URL: waits until a member is healthy.
serves() {
  for try in $(seq 600); do
    ETCDCTL_API=3 ETCDCTL_ENDPOINTS=$1 etcdctl endpoint health >/dev/null 2>&1 && return
    sleep 0.2
  done
  fail "no member serves at $1"
}

# expect VOTERS LEARNERS: retries, because the member list can lag.
expect() {
  for try in $(seq 240); do
    list=$(etcdctl member list) || fail "no list"
    counts="$(echo "$list" | grep -c ', false$') $(echo "$list" | grep -c ', true$')"
    [ "$counts" = "$1 $2" ] && return
    sleep 0.5
  done
  fail "$counts voters and learners, not $1 $2"
}

# Writes until stopped. Even on a busy machine, a write that takes eight seconds means that quorum was
# lost. A removed member is not a quorum loss, so the next member is tried.
write() {
  number=0
  while [ ! -e "$lab/stop" ]; do
    number=$((number + 1))
    done=
    for url in $1; do
      if ETCDCTL_ENDPOINTS=$url etcdctl put "key-$number" value --command-timeout=8s >/dev/null 2>&1; then
        done=yes
        break
      fi
    done
    [ -n "$done" ] && echo ok || echo "lost $number"
  done >>"$lab/writes"
}

. ./start.sh
. ./steps.sh
touch "$lab/stop"
wait "$writer"
writer=
echo "writes: $(grep -c ok "$lab/writes")"
grep lost "$lab/writes" && fail "a write saw no quorum"
echo replayed
