# shellcheck shell=sh
# Keeps the full output of builds and test runs in a log, and shows only progress and failures.

# Usage: logged LOG FILTER COMMAND... Writes the command's output to the log and to the filter.
# Returns the command's exit status, which travels on descriptor 3 because sh has no pipefail.
logged() (
  log=$1
  filter=$2
  shift 2
  set +e
  exec 4>&1
  status=$({ { "$@" </dev/null 2>&1 3>&- 4>&-; echo $? >&3; } | tee "$log" | "$filter" >&4; } 3>&1)
  exit "${status:-2}"
)

# Prints the name of each module that the log on standard input reports as compiled.
show_modules() {
  shown=" "
  while read -r step action module _; do
    # The native build system prints `[1/9] Compiling Rules`, and Swift Build `[11/100] Rules 1 / 9`.
    case "$step $action $module" in
      "["*"] Compiling "*) ;;
      "["*"] "*-*" "*) continue ;;
      "["*"] "*" "[0-9]*) module=$action ;;
      *) continue ;;
    esac
    case $shown in *" $module "*) continue ;; esac
    shown="$shown$module "
    echo "  $step $module" >&2
  done
}

# Usage: compiler_warnings LOG... Prints the warnings in these build logs, and fails if there is none.
# A warning inside a macro has a line number, but no file name.
compiler_warnings() {
  grep -ahs ':[0-9][0-9]*: .*warning: ' "$@" | sort -u | grep -a .
}

# Usage: reject_warnings LOG... Fails if a build had a warning. The compiler's own option for that would
# change the build's flags, and so compile everything again.
reject_warnings() {
  compiler_warnings "$@" >&2 || return 0
  echo "CI treats these compiler warnings as errors" >&2

  # The next build has to compile these files again, or it would pass without a fix.
  cat "$@" 2>/dev/null | grep -ao '/[^:]*\.swift:[0-9]' | sed 's/:[0-9]$//' | sort -u | tr '\n' '\0' | xargs -0 touch -c
  return 2
}

# Usage: swift_build LOG OPTION... Builds, and prints the compiler's messages if the build fails.
# With HAPLAN_STRICT, a warning fails it too.
swift_build() (
  log=$1
  shift
  if ! logged "$log" show_modules swift build "$@"; then
    grep -av '^\[[0-9]*/[0-9]*\] ' "$log" >&2
    exit 2
  fi
  if [ -n "${HAPLAN_STRICT:-}" ]; then
    reject_warnings "$log"
  elif compiler_warnings "$log" >/dev/null; then
    echo "compiler warnings are in $log" >&2
  fi
)

# Copies Swift Testing's output without the tests that started, passed or were skipped, and reports
# progress on standard error. Every other line is kept, so that no failure or crash can be hidden.
# `swift test --quiet` would also drop those tests from the log, where the summary needs them.
show_failures() {
  started=0
  # An unfinished "started" event. It spans several lines if an argument of the test does.
  pending=""
  while IFS= read -r line || [ -n "$line" ]; do
    case $line in
      "◇ Test "* | "◇ Suite "* | "✘ "*)
        printf %s "$pending"
        pending=""
        ;;
    esac
    case $pending$line in
      "◇ Test "*" started." | "◇ Suite "*" started.")
        pending=""
        # Concurrent tests all report their results at the end, so only the starts show progress.
        started=$((started + 1))
        [ $((started % ${progress_step:-500})) != 0 ] || echo "  $started tests and cases started" >&2
        ;;
      "◇ Test "*) pending="$pending$line
" ;;
      "✔ Test "* | "✔ Suite "* | "➜ Test "* | "➜ Suite "*) ;;
      "↳ Testing Library Version: "* | "↳ Target Platform: "* | "["*"] Planning build") ;;
      "Another instance of SwiftPM "*"this will be ignored"*) ;;
      *) printf '%s\n' "$line" ;;
    esac
  done
  printf %s "$pending"
}

# Usage: swift_test LOG OPTION... Runs tests that are already built.
swift_test() (
  log=$1
  shift
  # On macOS, Swift Testing would otherwise use other symbols than show_failures expects.
  export SWT_SF_SYMBOLS_ENABLED=0
  set -- swift test --skip-build --disable-xctest "$@"
  # A shard names a file for the CPU time of each suite.
  [ -z "${suite_times:-}" ] || set -- Tools/time-suites "$suite_times" "$@"
  logged "$log" show_failures "$@" && exit
  status=$?
  echo "the tests failed${HAPLAN_SLICE:+ with --slice ${HAPLAN_SLICE%/*}}; the full log is in $log"
  exit $status
)

# Usage: summarize_tests LOG... Prints one line about the skipped tests of runs that passed, and the total.
# Swift Build runs each test target separately, so one log may have several results.
summarize_tests() {
  awk -v sampled="$([ -n "${HAPLAN_SLOW_TESTS:-}" ] || echo yes)" -v slice="${HAPLAN_SLICE:-}" '
    /^✔ Test run with / { total += $5 }
    /^➜ Test / { skipped++ }
    /^➜ .* skipped: "requires / {
      sub(/.* skipped: "requires /, ""); sub(/"$/, "")
      if (!seen[$0]++) missing = missing (missing ? ", " : "") $0
    }
    function tests(count) { return count + 0 (count == 1 ? " test" : " tests") }
    END {
      line = "skipped " tests(skipped) (missing ? " (missing: " missing ")" : "")
      if (sampled) print line ", the command tests and most cases of each law; bin/test --all runs them"
      else if (skipped) print line
      sub("/", " of ", slice)
      print "passed: " tests(total - skipped) (slice ? ", with slice " slice " of each law" : "")
    }' "$@"
}

# Installs the programs that the tests use, and prints the installers' output only if that fails.
install_test_programs() {
  logged .build/install.log show_packages bin/install-needs test && return
  cat .build/install.log >&2
  return 2
}

# Prints the lines in which bin/install-needs names a package.
show_packages() {
  grep -a --line-buffered -e '^installing' -e '^could not install' -e ' is not available$' >&2
}
