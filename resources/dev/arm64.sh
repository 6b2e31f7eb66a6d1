#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Cross-builds the server for arm64, and runs unit tests and one failover under qemu-user. It replaces development packages with
# those of arm64, so `./dev test --lane arm64` runs it in a Debian 13 of its own.
set -euo pipefail
root=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")/../.." && pwd)
cd "$root"
say() { printf '%s\n' "arm64: $*" >&2; }
die() { say "$*"; exit 1; }
for part in toolchain packages build; do
  # shellcheck source=/dev/null
  . "resources/dev/$part.sh"
done

# Debian 13 has no GCC 16, so Clang compiles, with the linker and the C++ library of Debian's cross GCC.
wanted=(clang-22 ninja-build ccache pkgconf:arm64 g++-aarch64-linux-gnu qemu-user qt6-base-dev-tools libraft-dev:arm64)
for package in ${packages_build:?}; do
  case $package in lib* | qt6-* | *-dev) wanted+=("$package:arm64") ;; esac
done
read -ra demo <<<"${packages_demo:?}"
for package in "${wanted[@]}" "${demo[@]}"; do
  installed "$package" && continue
  dpkg --add-architecture arm64
  install_packages "${wanted[@]}" "${demo[@]}"
  break
done
need_cmake
need_node

PKG_CONFIG=aarch64-linux-gnu-pkg-config cmake --preset dev -B build/arm64 -DBATON_CONSOLE=OFF -DCMAKE_{C,CXX}_COMPILER_LAUNCHER=ccache \
  -DCMAKE_SYSTEM_NAME=Linux -DCMAKE_SYSTEM_PROCESSOR=aarch64 -DCMAKE_CROSSCOMPILING_EMULATOR=qemu-aarch64 \
  -DCMAKE_C_COMPILER=clang-22 -DCMAKE_CXX_COMPILER=clang++-22 -DCMAKE_{C,CXX}_COMPILER_TARGET=aarch64-linux-gnu -DBATON_WERROR=OFF
# Emulation is up to twenty times slower. So only the modules are tested that parse or store bytes and numbers, where processors differ.
modules=(api config core ha model mysql store)
cmake --build build/arm64 -j "$(nproc)" --target baton "${modules[@]/#/tst_unit_}"
[ "${1:-}" != --only-build ] || exit 0

# The summary of ./dev test takes the skipped tests from the verbose output.
QT_QPA_PLATFORM=offscreen ctest --test-dir build/arm64 --verbose -j "$(nproc)" \
  -R "^unit/($(IFS='|' && echo "${modules[*]}"))(/|\$)"

printf '#!/bin/sh\nexec qemu-aarch64 %s "$@"\n' "$root/build/arm64/bin/baton" >build/arm64/baton
chmod +x build/arm64/baton
PYTHONPATH=tests PYTHONDONTWRITEBYTECODE=1 python3 -m demo --baton "$root/build/arm64/baton"
