# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
#
# `./dev fuzz` and the lane `fuzz`: programs that make up input for what reads foreign text (tests/fuzz).

fuzz_targets() { find tests/fuzz -maxdepth 1 -name '*.cpp' -printf '%f\n' | sed 's/\.cpp$//' | sort; }

# fuzz TARGET SECONDS CORPUS [OPTION...]: begins with what is in the folder CORPUS, where it also puts what leads to new code, and
# with the seeds that are kept in the repository.
fuzz() {
  local target=$1 seconds=$2 corpus=$3
  shift 3
  mkdir -p "$corpus" build/fuzz/found
  UBSAN_OPTIONS=print_stacktrace=1 ASAN_OPTIONS=detect_leaks=1 LSAN_OPTIONS="suppressions=$root/resources/dev/lsan.supp:print_suppressions=0" \
    "$(bin_of fuzz)/fuzz_$target" -max_total_time="$seconds" -timeout=30 -print_final_stats=1 \
    -artifact_prefix="build/fuzz/found/$target-" "$@" "$corpus" "tests/fuzz/seeds/$target"
}

cmd_fuzz() {
  local target=${1:-} seconds=${2:-60}
  if [ -z "$target" ]; then
    echo "./dev fuzz TARGET [SECONDS], where TARGET is one of:"
    fuzz_targets | sed 's/^/  /'
    return
  fi
  [ -e "tests/fuzz/$target.cpp" ] || die "there is no fuzz target '$target'; ./dev fuzz lists them"
  need build clang
  build fuzz "fuzz_$target"
  fuzz "$target" "$seconds" "build/fuzz/corpus/$target" \
    || die "an input is in build/fuzz/found; again: build/fuzz/bin/fuzz_$target FILE"
}

# A few seconds for each target, always the same way, and no further on a quick machine; as many at a time as there are processors.
lane_fuzz() {
  local target running=() results=$root/build/lanes/fuzz
  rm -rf "$results"
  mkdir -p "$results"
  for target in $(fuzz_targets); do
    while running=($(jobs -rp)) && [ ${#running[@]} -ge "$(nproc)" ]; do wait -n || true; done
    (fuzz "$target" 5 "$results/$target.corpus" -seed=1 -runs=50000 >"$results/$target.log" 2>&1 && touch "$results/$target.passed") &
  done
  wait
  cat "$results"/*.log >"$log"
  for target in $(fuzz_targets); do
    if [ -e "$results/$target.passed" ]; then
      passed=$((passed + 1))
      echo "case fuzz_$target: passed" >>"$log"
    else
      failed=$((failed + 1))
      echo "case fuzz_$target: FAILED" >>"$log"
      say "fuzz target $target failed; its input is in build/fuzz/found, what it says in build/lanes/fuzz/$target.log:"
      tail -n 40 "$results/$target.log" >&2
    fi
  done
}
