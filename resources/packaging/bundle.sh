#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# bundle.sh LAUNCHER PREFIX LICENCES: replaces PREFIX/bin/baton by the launcher, and puts the program with all its libraries into
# PREFIX/lib/baton. The libraries and their licences come from this machine's Debian packages, except a C++ library that is there already.
set -euo pipefail
umask 022
launcher=$1 prefix=$2 licences=$3
lib=$prefix/lib/baton
bundled=()

# bundle FILE DESTINATION
bundle() {
  install -D -m 755 "$1" "$2"
  bundled+=("$1")
}

# Debian knows a library under /lib or under /usr/lib, whichever its package names.
package_of() {
  local file
  file=$(realpath "$1")
  { dpkg-query --search "$file" 2>/dev/null || dpkg-query --search "${file#/usr}"; } | cut -d : -f 1
}

mkdir -p "$lib" "$licences"
mv "$prefix/bin/baton" "$lib/baton.bin"
install -s "$launcher" "$prefix/bin/baton"
install -s "${launcher%/*}/libbaton-nopreload.so" "$lib"
# For the launcher on a system without /proc.
ln -s baton "$lib/orchestrator"
ln -s baton "$lib/orchestrator-client"

qt_libraries=$(pkg-config --variable=libdir Qt6Core)
for plugin in sqldrivers/libqsqlite.so sqldrivers/libqsqlmysql.so tls/libqopensslbackend.so; do
  bundle "$qt_libraries/qt6/plugins/$plugin" "$lib/plugins/$plugin"
done
for plugin in "$(pkg-config --variable=libdir libmariadb)"/libmariadb3/plugin/*.so; do
  bundle "$plugin" "$lib/plugins/mariadb/${plugin##*/}"
done
printf '[Paths]\nPlugins=plugins\n' >"$lib/qt.conf"

# With Debian's directory named, another toolchain in ld.so.conf does not come first.
needed=$(LD_LIBRARY_PATH=$lib:$qt_libraries ldd "$lib/baton.bin" "$lib"/plugins/*/*.so)
! grep 'not found' <<<"$needed" >&2 || exit 1
bundle "$(awk '$1 ~ /^\/.*ld-linux/ { print $1; exit }' <<<"$needed")" "$lib/baton"
while read -r library; do
  [ "$library" -ef "$lib/${library##*/}" ] || bundle "$library" "$lib/${library##*/}"
done < <(awk '$2 == "=>" { print $3 }' <<<"$needed" | sort -u)
# The name service modules of an older host need these, and its own copies do not work with another C library.
libc=$(awk '$1 == "libc.so.6" { print $3; exit }' <<<"$needed")
for name in libdl.so.2 libpthread.so.0 librt.so.1 libutil.so.1; do
  bundle "${libc%/*}/$name" "$lib/$name"
done

# libraft is linked statically.
packages=$({ echo libraft-dev; for file in "${bundled[@]}"; do package_of "$file"; done; } | sort -u)
cp -rL /usr/share/common-licenses "$licences"
{
  echo "Baton includes unmodified libraries of these Debian packages. Each has its copyright file here; the license texts that those"
  echo "refer to are in common-licenses. The second column names the source package. Its code, in exactly that version, is in"
  echo "baton-library-sources-VERSION.tar, among the downloads of the same release of Baton. Unpack a package with dpkg-source -x NAME.dsc."
  echo
  for package in $packages; do
    cp "/usr/share/doc/$package/copyright" "$licences/$package.copyright"
    dpkg-query --show --showformat='${Package;-28} ${source:Package}=${source:Version}\n' "$package:$(dpkg --print-architecture)"
  done
  [ ! -e "$licences/libstdc++.copyright" ] || printf '\n%s\n' "The C++ library is the compiler's. libstdc++.copyright says where its source is."
} >"$licences/README"
