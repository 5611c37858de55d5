# shellcheck shell=sh
# Locates build products by asking SwiftPM, because each build system has its own layout.
# The functions run in the package's directory.

# Usage: products_directory OPTION... Prints the directory for the products of `swift build OPTION...`.
products_directory() {
  swift build "$@" --show-bin-path </dev/null
}

# Prints the options of the build that bin/haplan and bin/test share. If `swift build` has made a debug
# build, they update that one, because it is incremental. Otherwise they use the quickest first build.
shared_build_options() {
  [ ! -d "$(products_directory -c debug)" ] || return 0
  echo -c release -Xswiftc -Onone -Xswiftc -enable-testing -Xswiftc -no-emit-module-separately-wmo \
    -debug-info-format none --scratch-path .build/quick
}
