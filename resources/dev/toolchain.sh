# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
#
# GCC, CMake and Node.js. Debian 12 and 13 have older ones than Baton needs, so those that the PATH lacks come from conda-forge.

toolchain=${XDG_CACHE_HOME:-$HOME/.cache}/baton/toolchain
[[ $PATH == "$toolchain/bin:"* ]] || export PATH=$toolchain/bin:$PATH

# has_version PROGRAM MINIMUM
has_version() {
  local version
  version=$("$1" --version 2>/dev/null | grep -oE '[0-9]+\.[0-9]+\.[0-9]+' | head -n 1) || true
  [ -n "$version" ] && printf '%s\n' "$2" "$version" | sort --check=quiet --version-sort
}

# fetch_tool NAME DESCRIPTION PACKAGE: unpacks conda-forge's package into $toolchain/NAME.
fetch_tool() {
  command -v micromamba >/dev/null || die "Baton needs $2 or later. Put it on the PATH, or install micromamba, with which ./dev fetches it."
  say "fetching $2 from conda-forge into $toolchain"
  rm -rf "${toolchain:?}/$1"
  mkdir -p "$toolchain/bin"
  micromamba create --yes --quiet --no-rc --override-channels --channel conda-forge --prefix "$toolchain/$1" "$3" >&2 \
    || die "micromamba could not fetch $2"
  hash -r
}

# Baton links with Debian's libraries, so neither the compiler nor its programs may use conda-forge's C library or zlib.
need_gcc() {
  local name compiler
  ! has_version g++ 16 || return 0
  fetch_tool gcc 'GCC 16' "gxx_impl_linux-$(uname -m | sed s/x86_//)=16"
  rm -rf "$toolchain"/gcc/*-conda-linux-gnu/sysroot
  sed -i 's/%{!static:-rpath [^}]*}//' "$toolchain"/gcc/lib/gcc/*/*/specs
  for name in gcc:gcc cc:gcc g++:g++ c++:g++; do
    compiler=$toolchain/gcc/bin/$(uname -m)-conda-linux-gnu-${name#*:}
    printf '#!/bin/sh\nexec %q --sysroot=/ "$@"\n' "$compiler" >"$toolchain/bin/${name%:*}"
    chmod +x "$toolchain/bin/${name%:*}"
    # ccache identifies a compiler by the time of this file. Docker's images keep only whole seconds.
    touch --date="@$(stat --dereference --format=%Y "$compiler")" "$toolchain/bin/${name%:*}"
  done
}

need_cmake() {
  ! has_version cmake 4.4 || return 0
  fetch_tool cmake 'CMake 4.4' cmake=4.4
  ln -sf "$toolchain"/cmake/bin/{cmake,cpack,ctest} "$toolchain/bin"
}

need_node() {
  ! has_version node 26 || ! command -v npm >/dev/null || return 0
  fetch_tool node 'Node.js 26' nodejs=26
  ln -sf "$toolchain"/node/bin/{node,npm} "$toolchain/bin"
}
