#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# archive.sh BUILD FOLDER: fills FOLDER with the self-contained server and client of a build directory, laid out like /usr/local.
set -euo pipefail
umask 022
build=$1 top=$2

staging=$(mktemp -d)
trap 'rm -rf "$staging"' EXIT
DESTDIR=$staging cmake --install "$build" --component server --strip >/dev/null
mkdir -p "$top"
cp -a "$staging/etc" "$staging/usr/"* "$top"
rm -r "$top/share/lintian"
mv "$top/share/zsh/vendor-completions" "$top/share/zsh/site-functions"
sed -i -E 's,/usr/(bin|share)/,/usr/local/\1/,' "$top/lib/systemd/system/baton.service"

"${0%/*}/bundle.sh" "$build/bin/baton-launcher" "$top" "$top/share/doc/baton/licenses"
for name in orchestrator orchestrator-client; do
  ln -s baton "$top/bin/$name"
  ln -s baton "$top/share/bash-completion/completions/$name"
  mv "$top/share/man/man1/$name.baton.1.gz" "$top/share/man/man1/$name.1.gz"
done
