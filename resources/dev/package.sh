# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
#
# `./dev package`: the Debian packages, the self-contained archive and the RPM of what resources/packaging installs.

cmd_package() {
  local preset=release
  case ${1:-} in
    '') ;;
    --archive)
      need build
      prepare_packing server baton baton-launcher manuals
      pack_archive server
      return ;;
    --preset=*) preset=${1#*=} ;;
    --preset) [ $# -eq 2 ] || die "--preset needs a name: release or dev"; preset=$2 ;;
    *) die "package does not know '$1'; see ./dev help" ;;
  esac
  need build console package
  pack "$preset"
}

# prepare_packing PRESET TARGET...: builds the targets, and empties the folder of the packages.
prepare_packing() {
  build "$@"
  rm -rf "build/packages/$1"
  mkdir -p "build/packages/$1"
  # Packages install to /usr, whatever this folder was configured for.
  grep -q '^CMAKE_INSTALL_PREFIX:PATH=/usr$' "build/$1/CMakeCache.txt" || cmake -DCMAKE_INSTALL_PREFIX=/usr "build/$1" >&2
}

# pack PRESET: builds what is installed, makes the packages, and prints their files.
pack() {
  local folder=$root/build/packages/$1 said archive
  prepare_packing "$1" baton baton-console baton-launcher manuals
  said=$(cpack --config "build/$1/CPackConfig.cmake" -B "$folder" 2>&1) || die "cpack failed:"$'\n'"$said"
  archive=$(pack_archive "$1") || exit
  said=$(rpmbuild -bb --define "_topdir $folder/rpm" --define "version $(package_version "$1")" --define "archive $archive" \
    resources/packaging/baton.spec 2>&1) || die "rpmbuild failed:"$'\n'"$said"
  mv "$folder"/rpm/RPMS/*/*.rpm "$folder"
  rm -rf "$folder/_CPack_Packages" "$folder/rpm"
  say "resources/docs/installation.md says how to install them"
  find "$folder" -type f | sort
}

# package_version PRESET: the same as that of the Debian packages (version.cmake).
package_version() {
  local commit
  commit=$(TZ=UTC git -c safe.directory='*' log -1 --date=format-local:%Y%m%d.%H%M%S --format=%cd.%h 2>/dev/null) || true
  echo "$(sed -n 's/^CMAKE_PROJECT_VERSION:STATIC=//p' "build/$1/CMakeCache.txt")${commit:++$commit}"
}

# pack_archive PRESET: makes the archive of what has been built, and prints its file.
pack_archive() {
  local folder=$root/build/packages/$1 name
  name=baton-$(package_version "$1")-linux-$(uname -m)
  resources/packaging/archive.sh "build/$1" "$folder/$name" || die "the archive could not be made"
  tar -C "$folder" --owner=root --group=root --sort=name --remove-files -czf "$folder/$name.tar.gz" "$name" || die "tar failed"
  echo "$folder/$name.tar.gz"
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

# Builds the container image of the last commit, and runs it as the Compose file and the Kubernetes manifest say.
image_lane() {
  if [ "$(id -u)" -ne 0 ]; then
    why='building and running the image need root'
  elif ! (need root image); then
    why='mmdebstrap or buildah cannot be had'
  else
    counted env PYTHONPATH="$root/tests" PYTHONDONTWRITEBYTECODE=1 "$python" -u -m unittest --verbose packages.image
  fi
}
