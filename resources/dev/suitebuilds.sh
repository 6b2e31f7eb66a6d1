# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
#
# The builds that suites need beside the dev preset. They run in the background, on the processor time that earlier suites leave unused.
# shellcheck disable=SC2154 # dev and lanes.sh set the variables

lacks_clang() { [[ $1 =~ (asan|tsan|fuzz)$ ]] && ! command -v clang++-22 >/dev/null; }

# build_for SUITE: builds nothing for a suite that will be skipped.
build_for() {
  local commit
  ! lacks_clang "$1" || return 0
  case $1 in
    system-asan) build asan baton ;;
    unit-asan) build asan tests_unit tests_contract ;;
    unit-tsan) build tsan tests_contract "${rooms_with_threads[@]/#/tst_unit_}" ;;
    fuzz | minimal) build "$1" ;;
    install) [ "$(id -u)" -ne 0 ] || build release ;;
    raft-upgrade) for commit in "${previous_commits[@]}"; do build_release dev "$kept_releases/$commit/baton" "$commit"; done ;;
    debian13 | arm64) [ "$(id -u)" -ne 0 ] || ! command -v mmdebstrap >/dev/null || run_python packages.platforms "$1" ;;
  esac
}

# build_for_suites SUITE...: prints the exit code of each suite's build on a line. Goes on after a failure.
build_for_suites() {
  local suite status
  mkdir -p build/lanes
  for suite in "$@"; do
    status=0
    build_for "$suite" >"build/lanes/$suite.build.log" 2>&1 &
    wait $! || status=$?
    echo $status
  done
}

# start_builds SUITE...: the builds get a process session of their own. Linux divides the processors among sessions first (autogroup),
# so a low priority counts against the servers only if the whole session has it. They end with this script.
start_builds() {
  local at_idle_priority='{ echo 19 >/proc/self/autogroup; chrt --idle --pid 0 $$; } 2>/dev/null; exec "$@"'
  exec {build_results}< <(exec setsid nice -n 19 sh -c "$at_idle_priority" sh "$root/dev" build --for "$@" </dev/null)
  # shellcheck disable=SC2064
  trap "kill -- -$! 2>/dev/null || true" EXIT
}

# await_build SUITE: fails if its build has failed. Call it once for each suite, in the order of start_builds.
await_build() {
  local status='' build_log=build/lanes/$1.build.log
  read -t 0 -u "$build_results" || [ ! -s "$build_log" ] || say "waiting for the build (log: $build_log)"
  read -r -u "$build_results" status || true
  [ "$status" != 0 ] || return 0
  tail -n 60 "$build_log" >&2
  return 1
}

# build_release PRESET PROGRAM COMMIT: builds the program, unless it is there and still starts with this system's libraries, or the clone lacks its commit.
build_release() {
  local preset=$1 program=$2 commit=$3 sources=$root/build/previous
  if "$program" --version >/dev/null 2>&1 || ! git cat-file -e "$commit^{commit}" 2>/dev/null; then return 0; fi
  say "building commit ${commit:0:7} (preset $preset)"
  rm -rf "$sources"
  git clone --quiet --shared --no-checkout . "$sources"
  git -C "$sources" checkout --quiet --detach "$commit"
  # It was written for an older compiler, and does not know where to find this one's C++ library.
  (cd "$sources" && configure "$preset" -DBATON_WERROR=OFF -DCMAKE_BUILD_RPATH="$root/build/dev/lib" \
    && CCACHE_BASEDIR=$sources build "$preset" baton)
  install -D "$sources/build/$preset/bin/baton" "$program"
  rm -rf "$sources"
}
