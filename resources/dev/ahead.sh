# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
#
# Lanes that wait for servers leave half of the processors idle. Meanwhile a process of lowest priority builds what the
# sanitizers' lanes need, and those of them that start no servers run beside the others.

readonly lanes_beside="unit-asan unit-tsan fuzz"

# needs_of LANE: preset and targets; no target means all.
needs_of() {
  case $1 in
    unit-asan) echo asan tests_unit tests_contract ;;
    system-asan) echo asan baton ;;
    unit-tsan) echo tsan tests_contract "${rooms_with_threads[@]/#/tst_unit_}" ;;
    fuzz) echo fuzz ;;
    *) echo dev ;;
  esac
}

# build_ahead LANE...: begins with the second; the first one builds for itself.
build_ahead() {
  local lane later=()
  mkdir -p build/lanes
  for lane in "${@:2}"; do
    rm -f "build/lanes/$lane.built"
    [ "$(needs_of "$lane")" = dev ] || later+=("$lane")
  done
  if [ ${#later[@]} -eq 0 ] || ! (need clang); then return 0; fi
  setsid nice -n 19 "$root/dev" ahead "${later[@]}" </dev/null >build/lanes/ahead.log 2>&1 &
  ahead=$!
  trap end_beside EXIT
}

# `./dev ahead LANE...` is for build_ahead alone. Where the kernel shares time between sessions (autogroup), `nice`
# counts only within its own session.
cmd_ahead() {
  local lane
  { echo 19 >/proc/self/autogroup; } 2>/dev/null || true
  for lane in "$@"; do
    # shellcheck disable=SC2046
    (build $(needs_of "$lane")) || true # the lane builds again, and says what is wrong
    touch "build/lanes/$lane.built"
  done
}

# wait_ahead LANE: waits for the build in spare time, if one runs, instead of building the same again.
wait_ahead() {
  while [ -n "${ahead:-}" ] && kill -0 "$ahead" 2>/dev/null && [ ! -e "build/lanes/$1.built" ]; do sleep 1; done
}

# run_beside LANE...: begins with those that may run beside the others, if there are others.
run_beside() {
  local lane mine=()
  for lane in "$@"; do
    rm -f "build/lanes/$lane.result"
    case " $lanes_beside " in *" $lane "*) mine+=("$lane") ;; esac
  done
  if [ ${#mine[@]} -eq 0 ] || [ ${#mine[@]} -eq $# ]; then return 0; fi
  set -m # a process group of its own, to be ended as one
  (
    set +m
    renice -n 5 -p $BASHPID >/dev/null
    [ "$*" != "$lanes_all" ] || has_time=yes
    for lane in "${mine[@]}"; do
      run_lane "$lane" >"build/lanes/$lane.said" 2>&1
      printf '%s\n' "$passed" "$failed" "$skipped" "$seconds" "$why" >"build/lanes/$lane.new"
      mv "build/lanes/$lane.new" "build/lanes/$lane.result"
    done
  ) </dev/null &
  beside_lanes=$!
  set +m
  trap end_beside EXIT
}

# Beside a whole run, tests take half of the processors, so that they slow the first lanes down less. After a long build they take all:
# otherwise the run would end up waiting for them.
tests_at_once() {
  if [ -n "${has_time:-}" ] && [ $SECONDS -lt 1200 ]; then echo $((($(nproc) + 1) / 2)); else nproc; fi
}

# result_from_beside LANE: waits for its result, and sets what run_lane sets; false for one that does not run beside.
result_from_beside() {
  local result=build/lanes/$1.result
  case " ${beside_lanes:+$lanes_beside} " in *" $1 "*) ;; *) return 1 ;; esac
  while [ ! -e "$result" ] && kill -0 "$beside_lanes" 2>/dev/null; do sleep 1; done
  cat "build/lanes/$1.said" >&2
  [ -e "$result" ] || die "lane $1 ended without a result"
  { read -r passed && read -r failed && read -r skipped && read -r seconds && read -r why; } <"$result"
}

end_beside() {
  local group
  for group in ${ahead:-} ${beside_lanes:-}; do kill -- -"$group" 2>/dev/null || true; done
}
