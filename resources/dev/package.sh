# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
#
# `./dev package`: the Debian packages of what resources/packaging installs.

cmd_package() {
  local preset=release
  case ${1:-} in
    '') ;;
    --preset=*) preset=${1#*=} ;;
    --preset) [ $# -eq 2 ] || die "--preset needs a name: release or dev"; preset=$2 ;;
    *) die "package does not know '$1'; see ./dev help" ;;
  esac
  need build console package
  pack "$preset"
}

# pack PRESET: builds what is installed, makes the packages, and prints their files.
pack() {
  local folder=$root/build/packages/$1 said
  build "$1" baton baton-console manuals
  rm -rf "$folder"
  # Packages install to /usr, whatever this folder was configured for.
  grep -q '^CMAKE_INSTALL_PREFIX:PATH=/usr$' "build/$1/CMakeCache.txt" || cmake -DCMAKE_INSTALL_PREFIX=/usr "build/$1" >&2
  said=$(cpack --config "build/$1/CPackConfig.cmake" -B "$folder" 2>&1) || die "cpack failed:"$'\n'"$said"
  rm -rf "$folder/_CPack_Packages"
  say "to install them: apt install ./${folder#"$root"/}/NAME_*.deb, for baton, baton-client or baton-console (resources/docs/installation.md)"
  find "$folder" -name '*.deb' | sort
}

# packages_of PRESET [--then FOLDER]: makes the packages, and tries them.
packages_of() {
  local preset=$1
  shift
  (pack "$preset") && PYTHONPATH="$root/tests" PYTHONDONTWRITEBYTECODE=1 BATON_BIN="$(bin_of "$preset")/baton" \
    "$python" -m packages "build/packages/$preset" "$@"
}

# Installs the packages on a bare Debian, and upgrades to those that are built from a fresh clone of this repository.
install_lane() {
  local clone=$root/build/lanes/clone
  if [ "$(id -u)" -ne 0 ]; then
    why='a bare Debian and its network need root'
    return 0
  elif ! (need root); then
    why='mmdebstrap cannot be had'
    return 0
  fi
  rm -rf "$clone"
  if ! { git clone --quiet "file://$root" "$clone" && "$clone/dev" package; } >"$log.build" 2>&1; then
    tail -n 60 "$log.build" >&2
    echo "case the packages of a clone, see build/lanes/install.log.build: FAILED" >"$log"
    failed=1
    return 0
  fi
  counted packages_of release --then "$clone/build/packages/release"
  rm -rf "$clone"
}
