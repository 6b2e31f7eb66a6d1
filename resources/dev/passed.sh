# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
#
# The table of the sources on which each suite of the full run has last passed. It lets that run go on where it was interrupted.

readonly passed_table=tests/passed.tsv

# sources_hash SUITE: of the files in the working tree. The manual counts only for the suites that test it.
sources_hash() {
  local ignored=(":!$passed_table") file
  case $1 in lint | manual) ;; *) ignored+=(':!*.md' ':!resources/docs/images') ;; esac
  git ls-files -z --cached --others --exclude-standard -- . "${ignored[@]}" | LC_ALL=C sort -zu \
    | while IFS= read -rd '' file; do [ ! -f "$file" ] || printf '%s\0' "$file"; done | xargs -0 sha256sum | sha256sum | cut -c1-12
}

# passed_column SUITE NUMBER: empty if the suite has no row.
passed_column() {
  [ ! -e $passed_table ] || awk -F '\t' -v suite="$1" -v column="$2" '$1 == suite { print $column }' $passed_table
}

has_passed() { [ "$(passed_column "$1" 2)" = "$(sources_hash "$1")" ]; }

# suites_to_do 'SUITE...': those that have not passed on these sources.
suites_to_do() {
  local suite
  for suite in $1; do has_passed "$suite" || printf '%s ' "$suite"; done
}

# record_pass SUITE HASH SECONDS: records nothing if the sources have changed since they had that hash.
record_pass() {
  local rows
  [ "$2" = "$(sources_hash "$1")" ] || { say "the sources have changed during the run, so $1 is not recorded"; return 0; }
  rows=$({ [ ! -e $passed_table ] || awk -F '\t' -v suite="$1" 'NR > 1 && $1 != suite' $passed_table; printf '%s\t%s\t%s\n' "$@"; } | LC_ALL=C sort)
  printf 'suite\tsources\tseconds\n%s\n' "$rows" >$passed_table
}

forget_pass() { [ ! -e $passed_table ] || sed -i "/^$1\t/d" $passed_table; }

# list_suites 'SUITE...': with the state and the last duration of each.
list_suites() {
  local suite state seconds
  for suite in $1; do
    seconds=$(passed_column "$suite" 3)
    if [ -z "$seconds" ]; then state='has not passed yet'; elif has_passed "$suite"; then state='up to date'; else state='out of date'; fi
    printf '%-18s %s%s\n' "$suite" "$state" "${seconds:+, $seconds s}"
  done
}
