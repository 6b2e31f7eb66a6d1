# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
#
# `./dev test`: the lanes, one function each, and the table at the end. A lane sets `passed`, `failed`, `skipped`, and
# `why` when it could not run. Only three things may keep a lane from running: a package that cannot be had, missing
# rights to make network namespaces, and a clone that lacks the commit to upgrade from.

lanes_quick="lint unit contract compat qml packages"
lanes_default="$lanes_quick core-mariadb core-mysql97 core-console"
# These build Baton themselves, on another platform.
lanes_elsewhere="debian13 arm64 docker kubernetes"
# These do not use the dev build. They come last, so that their own builds can run beside the others.
lanes_own_build="system-asan unit-asan unit-tsan fuzz install image $lanes_elsewhere"
# The core-* lanes are subsets of these.
lanes_full="$lanes_quick system-mariadb system-mysql97 system-mysql84 system-mysql8020 system-mysql57 system-mariadb118 system-mariadb105 minimal chaos year simulation drains checker raft-upgrade sandbox compat-mariadb compat-mysql97 fleet fleet-mysql97 publishing console web manual production $lanes_own_build"
# Run only when named: a MySQL 5.6 that is had only as a stranger's package; a server that speaks as its neighbours do.
lanes_all="$lanes_default${lanes_full#"$lanes_quick"} system-mysql56 system-mysql80"
readonly cannot_be_had=69
# The releases that raft-upgrade upgrades from, and where their programs are kept between runs. The benchmarks compare with the last one.
readonly previous_commits=(13cf6ad55e2b31f4f5abb12dd44dec065d531b28 65679c3eb52c20a0c0cf0f5883351752855f0b52
  ffcc284ee18ecd3c1499fc460d3d0ea63894971a)
readonly kept_releases=${XDG_CACHE_HOME:-$HOME/.cache}/baton/releases

cmd_test() {
  local wanted=() chosen=$lanes_default require=no is_full=no lane
  local -A hashes=() # of the sources, for the suites whose pass is recorded
  while (($#)); do
    case $1 in
      --quick) chosen=$lanes_quick; shift ;;
      --full) chosen=$lanes_full is_full=yes; shift ;;
      --lane) [ $# -ge 2 ] || die "--lane needs a name: $lanes_all"; wanted+=("$2"); shift 2 ;;
      --lane=*) wanted+=("${1#*=}"); shift ;;
      --sanitize) [ $# -ge 2 ] || die "--sanitize needs address or thread"; wanted+=("$(lanes_of_sanitizer "$2")"); shift 2 ;;
      --sanitize=*) wanted+=("$(lanes_of_sanitizer "${1#*=}")"); shift ;;
      --require) [ "${2:-}" = all ] || die "--require knows only 'all'"; require=all; shift 2 ;;
      --require=all) require=all; shift ;;
      Tst*) run_class "$1"; return ;;
      --list) list_lanes; return ;;
      *) die "test does not know '$1'; see ./dev help" ;;
    esac
  done
  if [ ${#wanted[@]} -gt 0 ]; then
    chosen=${wanted[*]}
  elif [ $is_full = yes ]; then
    chosen=$(suites_to_do "$chosen")
    [ -n "$chosen" ] || { echo "All suites have passed on these sources; see $passed_table."; return; }
  fi
  for lane in $chosen; do
    case " $lanes_all " in *" $lane "*) ;; *) die "there is no lane '$lane': $lanes_all" ;; esac
    [[ $is_full = no || " $lanes_full " != *" $lane "* ]] || hashes[$lane]=$(sources_hash "$lane")
  done
  are_all_among "$chosen" "$lanes_elsewhere" || prepare_lanes "$chosen"
  case " $chosen " in *' debian13 '* | *' arm64 '*) [ "$(id -u)" -ne 0 ] || (need root demo) || true ;; esac
  are_all_among "$chosen" "$lanes_own_build" || build dev
  seconds_to_build=$SECONDS
  mkdir -p build/lanes
  # shellcheck disable=SC2086
  start_builds $chosen
  keep_files_in_memory
  run_lanes "$chosen" $require
}

list_lanes() {
  local lane
  list_suites "$lanes_full"
  for lane in $lanes_all; do
    [[ " $lanes_full " == *" $lane "* ]] || printf '%-18s %s\n' "$lane" 'not in the full run'
  done
}

# run_class TstName: the unit or contract tests of that name, in every room that has such a class.
run_class() {
  local file binary binaries=() status=0
  while read -r file; do
    binaries+=("$(binary_of "$file")")
    [ -n "${binaries[-1]}" ] || die "$file is in no baton_add_test() of its folder"
  done < <(grep -rlE "BATON_TEST(_IN_VIRTUAL_TIME)?\($1\)" tests --include='*.cpp' | sort)
  [ ${#binaries[@]} -gt 0 ] || die "there is no test class $1"
  need build console
  build dev "${binaries[@]}"
  for binary in "${binaries[@]}"; do
    say "$1 in $binary"
    QT_QPA_PLATFORM=offscreen BATON_TEST_CLASS=$1 "$(bin_of dev)/$binary" || status=1
  done
  return $status
}

# binary_of FILE: the test binary that lists it, of those that its folder makes.
binary_of() {
  awk -F '[ ()]+' -v source="${1##*/}" '
    $1 == "baton_add_test" { room = $2; gsub("/", "_", room) }
    room { for (i = 1; i <= NF; i++) if ($i == source) { print "tst_" room; exit } }' "${1%/*}/CMakeLists.txt"
}

lanes_of_sanitizer() {
  case $1 in
    address) echo system-asan unit-asan ;;
    thread) echo unit-tsan ;;
    *) echo "sanitizer-$1" ;;
  esac
}

# are_all_among 'LANE...' 'LANE...'
are_all_among() {
  local lane
  for lane in $1; do
    [[ " $2 " == *" $lane "* ]] || return 1
  done
}

# Packages for the chosen lanes, all before the first build.
prepare_lanes() {
  local groups=(build console demo)
  case " $1 " in *' lint '*) groups+=(lint tidy) ;; esac
  case " $1 " in *' lint '* | *' unit'*) groups+=(node) ;; esac
  case " $1 " in *' web '*) groups+=(browser) ;; esac
  case " $1 " in *'console '* | *' qml '*) groups+=(screen) ;; esac
  case " $1 " in *' console '*) groups+=(desktop) ;; esac
  case " $1 " in *' packages '* | *' install '* | *' production '*) groups+=(package) ;; esac
  case " $1 " in *' chaos '*) groups+=(pointing firewall) ;; esac
  case " $1 " in *' system-asan '* | *' system-mariadb '*) groups+=(backup) ;; esac
  case " $1 " in *' publishing '*) groups+=(paging ansible distance) ;; esac
  case " $1 " in *' system-mysql56 '*) groups+=(node) ;; esac
  case " $1 " in *'asan '* | *'tsan '* | *' fuzz '*) (need "${groups[@]}" clang) && return ;; esac
  need "${groups[@]}"
}

# On a disk, servers and backends wait for it during a fifth of a lane. Tests kill processes, never the machine, so files in memory
# last long enough. A container's /dev/shm is often too small, or forbids running hook scripts. A folder that the caller names is used.
keep_files_in_memory() {
  local memory=/dev/shm needed_kib=$((4 * 1024 * 1024))
  [ -z "${TMPDIR:-}${BATON_SANDBOX_DIR:-}" ] && [ -w $memory ] || return 0
  [ "$(df --output=avail $memory | tail -n 1)" -ge $needed_kib ] || return 0
  [ "$(awk '$1 == "MemAvailable:" { print $2 }' /proc/meminfo)" -ge $((2 * needed_kib)) ] || return 0
  [[ $(findmnt -no OPTIONS --target $memory) != *noexec* ]] || return 0
  export TMPDIR=$memory BATON_SANDBOX_DIR=$memory/baton-sandbox-$UID
}

# run_lane LANE: sets passed, failed, skipped, seconds, and why if it could not run.
run_lane() {
  local begin=$SECONDS log=$root/build/lanes/$1.log
  passed=0 failed=0 skipped=0 why=''
  rm -f "$log"
  if ! await_build "$1"; then
    echo "case the build, see build/lanes/$1.build.log: FAILED" >"$log"
    failed=1
  elif lacks_clang "$1"; then
    why='clang cannot be had'
  else
    "lane_${1//-/_}" || true
  fi
  seconds=$((SECONDS - begin))
}

run_lanes() {
  local lane require=$2 total_passed=0 total_failed=0 total_skipped=0
  local rows=() logs=() names=() all_late=() all_skipped=() late state passed failed skipped why seconds
  for lane in $1; do
    logs+=("build/lanes/$lane.log")
    say "[${#logs[@]}/$(wc -w <<<"$1")] lane $lane (log: ${logs[-1]})"
    run_lane "$lane"
    mapfile -t late < <(sed -n "s/^passed only alone: /LATE    $lane: /p" "build/lanes/$lane.log" 2>/dev/null)
    all_late+=("${late[@]}")
    mapfile -t -O ${#all_skipped[@]} all_skipped < <(sed -nE "s/^(skipped|[0-9]+: SKIP   :) /SKIPPED $lane: /p; s/^[0-9]+: N\/A +: /N\/A     $lane: /p" "build/lanes/$lane.log" 2>/dev/null)
    state=passed
    if [ -n "$why" ]; then
      state=skipped
      skipped=$((skipped + 1))
    elif [ "$failed" -eq 0 ] && [ "$passed" -eq 0 ] && [ ${#late[@]} -eq 0 ]; then
      failed=1 why='no test ran'
    fi
    if [ "$require" = all ] && [ $skipped -gt 0 ]; then
      failed=$((failed + skipped)) why="skipped, though all is required${why:+: $why}" skipped=0
    fi
    if [ "$failed" -gt 0 ]; then
      state=failed
      mapfile -t -O ${#names[@]} names < <(names_of_failed "$lane")
    fi
    case ${hashes[$lane]:+$state} in
      passed) record_pass "$lane" "${hashes[$lane]}" "$seconds" ;;
      failed) forget_pass "$lane" ;;
    esac
    say "lane $lane: $state ($passed passed, ${#late[@]} late, $failed failed, $skipped skipped)${why:+: $why}"
    [ -z "${GITHUB_ACTIONS:-}" ] || [ "$skipped" -eq 0 ] || echo "::warning title=Skipped in $lane::${why:-$skipped tests}"
    rows+=("$(printf '%-17s %-8s %7d %5d %7d %8d %7ss  %s' "$lane" $state "$passed" ${#late[@]} "$failed" "$skipped" "$seconds" "$why")")
    total_passed=$((total_passed + passed)) total_failed=$((total_failed + failed)) total_skipped=$((total_skipped + skipped))
  done
  printf '\n%-17s %-8s %7s %5s %7s %8s %8s  %s\n' LANE STATE PASSED LATE FAILED SKIPPED TIME WHY
  printf '%s\n' "${rows[@]}"
  printf '\n'
  [ ${#all_skipped[@]} -eq 0 ] || printf '%s\n' "${all_skipped[@]}" ''
  # Passed only when repeated alone: named, and not counted as passed, because a scenario that is often late hides something.
  [ ${#all_late[@]} -eq 0 ] || printf '%s\n' "${all_late[@]}" ''
  [ ${#names[@]} -eq 0 ] || printf '%s\n' "${names[@]}" ''
  printf '%d tests, %d executions, %d late; %d s, of which %d s for packages and the build\n' "$("$python" -I tests/harness/counts.py "${logs[@]}")" \
    $((total_passed + total_failed + ${#all_late[@]})) ${#all_late[@]} $SECONDS "$seconds_to_build"
  echo "$total_passed passed, $total_failed failed$([ $total_skipped -eq 0 ] || echo ", $total_skipped skipped")"
  [ "$total_failed" -eq 0 ]
}

# names_of_failed LANE: a line for each test that failed, or where to look when its log names none.
names_of_failed() {
  local log=build/lanes/$1.log names
  names=$("$python" tests/harness/failures.py "$log")
  sed "s/^/FAILED  $1: /" <<<"${names:-${why:+$why; }see $log}"
}

lane_lint() { counted env PYTHONPATH="$root/tests" PYTHONDONTWRITEBYTECODE=1 "$python" -u -m lint --self-test; }
lane_unit() { ctest_lane dev unit; }
# On SQLite, and on a server of each other engine that can be had; the sanitizer lanes below stay on SQLite.
lane_contract() {
  local beside=(env PYTHONPATH="$root/tests" PYTHONDONTWRITEBYTECODE=1 "$python" -m sandbox beside --baton "$(bin_of dev)/baton" --)
  ctest_lane dev contract
}
lane_compat() { ctest_lane dev compat; }
lane_compat_mariadb() { compat_on mariadb; }
lane_compat_mysql97() { compat_on mysql97; }
lane_unit_asan() { ctest_lane asan 'unit|contract'; }
# Rooms whose tests start no thread (model, decisions, config, mysql, client, app) have nothing to race. The whole service on servers
# in memory (service) takes minutes there, and what Qt's own libraries do with shared texts looks like races.
readonly rooms_with_threads=(api background cli core discovery ha plans publishing recovery steps store usecases wiring)
lane_unit_tsan() { only="^(contract|unit/($(IFS='|' && echo "${rooms_with_threads[*]}")))(/|\$)" ctest_lane tsan 'unit|contract'; }
lane_qml() { ctest_lane dev qml; }
lane_sandbox() { python_lane sandbox.selftest; }
lane_core_mariadb() { python_lane system --core --flavor mariadb; }
lane_core_mysql97() { python_lane system --core --flavor mysql97; }
lane_core_console() { python_lane console --core; }
lane_minimal() { python_lane packages.minimal; }
lane_fleet() { python_lane system --fleet --flavor mariadb; }
lane_fleet_mysql97() { python_lane system --fleet --flavor mysql97; }
lane_publishing() { python_lane system --publishing; }
lane_system_mariadb() { python_lane system --flavor mariadb; }
lane_system_mariadb105() { python_lane system --flavor mariadb105; }
lane_system_mariadb118() { python_lane system --flavor mariadb118; }
lane_system_mysql97() { python_lane system --flavor mysql97; }
lane_system_mysql84() { python_lane system --flavor mysql84; }
lane_system_mysql80() { python_lane system --flavor mysql80; }
lane_system_mysql8020() { python_lane system --flavor mysql8020; }
lane_system_mysql57() { python_lane system --flavor mysql57; }
lane_system_mysql56() { python_lane system --flavor mysql56; }
# All that system-mariadb leaves out, and more: a service under AddressSanitizer is hardly slower where servers are what takes the time.
lane_system_asan() { sanitized_system_lane asan; }
lane_console() { python_lane console; }
lane_web() { python_lane web; }
lane_manual() { python_lane manual; }
# What is in the packages does not depend on how it was optimised.
lane_packages() { counted packages_of dev; }
lane_install() { install_lane; }
lane_production() {
  if [ ! -w "$(findmnt -nt cgroup2 -o TARGET | head -n 1)" ]; then
    why='hosts with systemd need root and a writable cgroup v2'
    return
  fi
  (pack dev) >&2 || return
  BATON_PACKAGES=$root/build/packages/dev platform_lane production.layout ansible
}
lane_image() { platform_lane packages.image image; }
lane_debian13() { platform_lane packages.platforms.Debian13 demo; }
lane_arm64() { platform_lane packages.platforms.Arm64 demo; }
lane_docker() { container_lane packages.compose; }
lane_kubernetes() { container_lane packages.kubernetes kubernetes; }
lane_raft_upgrade() {
  local commit programs=()
  for commit in "${previous_commits[@]}"; do
    if [ ! -x "$kept_releases/$commit/baton" ]; then
      why="this clone lacks commit ${commit:0:7}: git fetch --unshallow"
      return
    fi
    programs+=("$kept_releases/$commit/baton")
  done
  python_lane system --previous "${programs[@]}"
}
lane_chaos() {
  if ! unshare --user --map-root-user --net true 2>/dev/null && ! unshare --net true 2>/dev/null; then
    why='network namespaces cannot be made here: needs root, or unprivileged user namespaces'
    return
  fi
  python_lane system --chaos
}

# The driver is tested first. Two short runs follow, the same each time: with one Baton node, and with three.
lane_year() {
  local before=0 left_out=0
  python_lane year.selftest
  [ "$failed" -eq 0 ] || return 0
  before=$passed
  python_lane year --seed 42 --acts 14 --seconds 120 --shorten 0
  if [ "$failed" -eq 0 ]; then
    before=$((before + passed)) left_out=$skipped skipped=0
    python_lane year --raft --seed 40 --shorten 0 --replay 'kill-with-master; wipe 1; hang-leader; return; yield 1; blackout'
  fi
  passed=$((passed + before)) skipped=$((skipped + left_out))
}

drain_large_fleet() {
  BATON_DRAIN_CLUSTERS=100 BATON_TEST_CLASS=TstDrainedFleet QTEST_FUNCTION_TIMEOUT=7200000 "$(bin_of dev)/tst_unit_service" \
    | sed -E 's/^Totals: ([0-9]+ passed, [0-9]+ failed).*/\1/; /^\*\*\*/d'
}
lane_drains() { counted drain_large_fleet; }

lane_simulation() {
  counted env PYTHONPATH="$root/tests" PYTHONDONTWRITEBYTECODE=1 "$python" -u -m year.inmemory --seed 1 --acts 9600 \
    --tests "$(bin_of dev)/tst_unit_simulation"
}

check_large_bounds() {
  BATON_CHECKER_BOUNDS="2 3 1,3 2 1,2 2 2,2 2 1 switchover,3 1 2 switchover,3 2 1 across,3 2 1 strict across,3 2 1 keeps-relay-logs,3 2 1 starts-off,2 3 1 short-runs" \
    BATON_CHECKER_SAFEGUARDS=1 BATON_TEST_CLASS=TstChecker QTEST_FUNCTION_TIMEOUT=7200000 "$(bin_of dev)/tst_unit_durability" \
    | sed -E 's/^Totals: ([0-9]+ passed, [0-9]+ failed).*/\1/; /^\*\*\*/d'
}
lane_checker() { counted check_large_bounds; }

# sanitized PRESET COMMAND...: with what the sanitizers of that preset are told, for it and whatever it starts.
sanitized() {
  local preset=$1 through=()
  shift
  # ThreadSanitizer of older GCCs cannot live with the address randomisation of newer kernels.
  [ "$preset" != tsan ] || ! setarch -R true 2>/dev/null || through=(setarch -R)
  env QTEST_DISABLE_STACK_DUMP=1 ASAN_OPTIONS="detect_leaks=1" LSAN_OPTIONS="suppressions=$root/resources/dev/lsan.supp:print_suppressions=0" \
    UBSAN_OPTIONS="print_stacktrace=1:halt_on_error=1" TSAN_OPTIONS="suppressions=$root/resources/dev/tsan.supp:exitcode=66" \
    "${through[@]}" "$@"
}

# ctest_lane PRESET LABELS (with `only`, a pattern of test names): counts Qt Test's own lines; a binary that dies counts as one
# failure. Runs through the caller's `beside` command, if it has one.
ctest_lane() {
  local preset=$1 labels=$2 status=0 through=("${beside[@]}")
  sanitized "$preset" "${through[@]}" ctest --test-dir "build/$preset" -L "^($labels)\$" ${only:+-R "$only"} -V -j "$(nproc)" 2>&1 \
    | tee "$log" | grep -aE --line-buffered '^ *[0-9]+/[0-9]+ Test ' >&2 || status=$?
  passed=$(grep -cE '^[0-9]+: (PASS   : .*|case .*: passed$)' "$log" || true)
  passed=$((passed - $(grep -cE '^[0-9]+: PASS   : .*::(init|cleanup)TestCase\(\)' "$log" || true)))
  failed=$(grep -cE '^[0-9]+: (FAIL!  |XPASS  |case .*: FAILED)' "$log" || true)
  sed -i -E 's/^([0-9]+): SKIP   (:.* does not apply: )/\1: N\/A    \2/' "$log" # see BATON_ONLY_IF
  skipped=$(grep -cE '^[0-9]+: SKIP   ' "$log" || true)
  grep -E '^[0-9]+: SKIP   ' "$log" >&2 || true
  [ $status -eq 0 ] || [ "$failed" -gt 0 ] || failed=1
  [ "$failed" -eq 0 ] || grep -vE '^[0-9]+: PASS   ' "$log" | tail -n 120 >&2
}

# counted COMMAND...: runs it, shows what it says, and takes the counts from its last line.
counted() {
  local status=0 last
  "$@" 2>&1 | tee -a "$log" >&2 || status=$?
  if [ $status -eq $cannot_be_had ]; then
    why=$(tail -n 1 "$log")
    return 0
  fi
  last=$(tail -n 1 "$log")
  if [[ $last =~ ^([0-9]+)\ passed,\ ([0-9]+)\ failed(,\ ([0-9]+)\ skipped)?$ ]]; then
    passed=${BASH_REMATCH[1]} failed=${BASH_REMATCH[2]} skipped=${BASH_REMATCH[4]:-0}
  elif [[ $last =~ ^(OK|FAILED)( \(.*\))?$ ]]; then
    count_unittest "$last"
  fi
  [ $status -eq 0 ] || [ "$failed" -gt 0 ] || failed=1
}

# Python's own test runner ends with `OK (skipped=1)` or `FAILED (failures=1, errors=2)`, after `Ran N tests in …`.
count_unittest() {
  local kind
  passed=$(sed -nE 's/^Ran ([0-9]+) tests? in .*/\1/p' "$log" | tail -n 1)
  for kind in failures errors skipped; do
    [[ $1 =~ $kind=([0-9]+) ]] || continue
    passed=$((passed - BASH_REMATCH[1]))
    if [ $kind = skipped ]; then skipped=${BASH_REMATCH[1]}; else failed=$((failed + BASH_REMATCH[1])); fi
  done
}

# The same cases with their backend on a server of this flavour.
compat_on() {
  counted env PYTHONDONTWRITEBYTECODE=1 PYTHONUNBUFFERED=1 "$python" tests/compat/run.py --backend "$1" --baton "$(bin_of dev)/baton"
}

python_lane() {
  local package=$1
  shift
  run_python_lane dev "$package" "$@"
}

# A service under a sanitizer; `-k` chooses scenarios. Whatever is waited for may take three times as long.
sanitized_system_lane() {
  local preset=$1
  shift
  BATON_PATIENCE=3 run_python_lane "$preset" system --flavor mariadb --sanitized "$@"
}

run_python_lane() {
  local preset=$1 package=$2
  shift 2
  counted sanitized "$preset" env PYTHONPATH="$root/tests" PYTHONDONTWRITEBYTECODE=1 PYTHONUNBUFFERED=1 \
    BATON_BIN="$(bin_of "$preset")/baton" "$python" -m "$package" "$@" --baton "$(bin_of "$preset")/baton"
}
