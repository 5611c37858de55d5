# shellcheck shell=bash
# Runs built tests in several processes. The caller sets `scratch` to a directory for the logs, and `options` to
# the options of the build.
# Each shard uses `swift test`, because the test executables differ between build systems and platforms.
# shellcheck disable=SC2154
shards=()

# Usage: start_shard NAME OPTION... Tests run one at a time, so that each suite's time is its own.
# The results are printed at the end, so that the failures of two shards do not interleave.
start_shard() {
  local name=$1 log="$scratch/$1.log"
  shift
  : >"$log"
  rm -f "$scratch/$name.passed"

  (
    status=0
    export progress_step=2000 suite_times="$scratch/$name.cpu"
    results=$(swift_test "$log" --ignore-lock --no-parallel "${options[@]}" "$@") || status=$?
    [ -z "$results" ] || printf '%s\n' "$results"
    # A runner that exits early with status 0 has not run every test.
    if ! grep -aq 'Test run with' "$log"; then
      echo "the test run did not finish; see $log"
      exit 1
    fi
    [ "$status" != 0 ] || : >"$scratch/$name.passed"
  ) &
  shards+=("$name")
  wait_for_start "$!" "$log"
}

# Usage: wait_for_start PID LOG. Waits until the shard runs its tests, or has exited. Before that, SwiftPM
# locks the build database even with --skip-build, and another shard could fail with "database is locked".
wait_for_start() {
  while kill -0 "$1" 2>/dev/null && ! grep -aq 'Test run started' "$2"; do sleep 0.2; done
}

# Many command tests wait for a server or a timeout, so there are more shards than cores.
start_command_shards() {
  local letters
  for letters in A-D E-L M-R S '^A-S'; do
    start_shard "commands-$letters" --filter "^CommandTests\.[$letters]"
  done
}

# Fails if any shard does. A shard records its success in a file, because bash discards the exit status of a
# finished job once a later command gets the same process ID. The tests start enough processes for that.
wait_for_shards() {
  local status=0 name
  wait

  for name in "${shards[@]}"; do
    [ ! -e "$scratch/$name.passed" ] || continue
    echo "shard $name failed" >&2
    status=1
  done
  return $status
}
