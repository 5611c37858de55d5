# shellcheck shell=sh
# Chooses the share of each law's cases that CI runs. Tests/Shared/TestSupport/Slice.swift selects the cases.

# A prime, so that a slice does not follow a pattern in the cases. Raise it if .ci/run takes more than 40 minutes.
slice_count=17

# Prints the slice of the checked-out commit. It depends only on the commit's files, so a new commit message
# does not change it. Outside a Git repository, it is the first slice.
slice_of_commit() {
  tree=$(git rev-parse --verify --quiet 'HEAD^{tree}' 2>/dev/null) || tree=0
  echo $((0x$(printf %.7s "$tree") % slice_count + 1))
}

# Usage: choose_slice [NUMBER]. Exports that slice, or else the commit's, and prints how to replay it.
choose_slice() {
  number=${1:-$(slice_of_commit)}
  if ! seq "$slice_count" | grep -qxF -e "$number"; then
    echo "--slice must be a number from 1 to $slice_count, not $number" >&2
    return 2
  fi

  export HAPLAN_SLICE="$number/$slice_count"
  echo "the laws run slice $number of $slice_count; to replay it, pass --slice $number to bin/test" >&2
}
