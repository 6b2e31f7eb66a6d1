# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
#
# Configuring and building the presets, through ccache.

# The first two words of sloppiness are needed for precompiled headers; `locale` lets builds in all languages share
# objects. Paths are relative, so that clones share results.
export CCACHE_SLOPPINESS=pch_defines,time_macros,locale
export CCACHE_BASEDIR=$root
export CCACHE_NOHASHDIR=true
# The header's identity stands beside it (BatonTargets.cmake); and what a source includes is taken from the compiler, instead of
# preprocessing it first.
export CCACHE_PCH_EXTSUM=true
export CCACHE_DEPEND=true

# bin_of PRESET: the folder that holds `baton`.
bin_of() { printf '%s\n' "$root/build/$1/bin"; }

# configure PRESET [OPTION...]: adds ccache, which the presets do not need; also to a directory that was configured by hand.
configure() {
  if [ -e "build/$1/build.ninja" ] && grep -q '^CMAKE_CXX_COMPILER_LAUNCHER:.*=ccache$' "build/$1/CMakeCache.txt"; then return 0; fi
  say "configuring build/$1"
  cmake --preset "$1" -Wno-unused-cli -DBATON_PYTHON="$python" -DCMAKE_{C,CXX}_COMPILER_LAUNCHER=ccache "${@:2}" >&2
}

# build PRESET [TARGET...]: everything, or only the targets. What the compiler says goes to standard error. Two builds in one folder
# would disturb each other: the second one waits.
build() {
  local preset=$1
  local folder=build/$preset targets=() lock
  shift
  case $preset in
    dev | minimal | release | server | asan | tsan | fuzz) ;;
    *) die "there is no preset '$preset': dev, minimal, release, server, asan, tsan or fuzz" ;;
  esac
  [ $# -eq 0 ] || targets=(--target "$@")
  mkdir -p build
  exec {lock}>"$folder.lock"
  flock "$lock"
  configure "$preset"
  say "building $folder"
  # Lets compilers use large pages, where the kernel gives them on request: clang has a sixth of the page faults.
  GLIBC_TUNABLES=glibc.malloc.hugetlb=1 cmake --build "$folder" -j "$(nproc)" "${targets[@]}" >&2 || die "the build failed (preset $preset)"
  exec {lock}>&-
}
