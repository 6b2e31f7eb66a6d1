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
    --image) pack_image; return ;;
    --sources) pack_sources "${@:2}"; return ;;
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
  [ -z "${BATON_MAINTAINER:-}" ] || cmake -DBATON_MAINTAINER="$BATON_MAINTAINER" "build/$1" >&2
}

# pack PRESET: builds what is installed, makes the packages, and prints their files.
pack() {
  local folder=$root/build/packages/$1 said archive
  prepare_packing "$1" baton baton-console baton-launcher manuals
  said=$(cpack --config "build/$1/CPackConfig.cmake" -B "$folder" 2>&1) || die "cpack failed:"$'\n'"$said"
  archive=$(pack_archive "$1") || exit
  said=$(rpmbuild -bb --define "_topdir $folder/rpm" --define "version $(package_version)" --define "archive $archive" \
    --define "packager $(sed -n 's/^BATON_MAINTAINER:STRING=//p' "build/$1/CMakeCache.txt")" \
    resources/packaging/baton.spec 2>&1) || die "rpmbuild failed:"$'\n'"$said"
  mv "$folder"/rpm/RPMS/*/*.rpm "$folder"
  rm -rf "$folder/_CPack_Packages" "$folder/rpm"
  write_checksums "$folder"
  say "resources/docs/installation.md says how to install them"
  find "$folder" -type f | sort
}

# The same as that of the Debian packages (version.cmake).
package_version() {
  local commit
  commit=$(TZ=UTC git -c safe.directory='*' log -1 --date=format-local:%Y%m%d.%H%M%S --format=%cd.%h 2>/dev/null) || true
  echo "$(sed -nE 's/^project\(baton VERSION ([0-9.]+).*/\1/p' CMakeLists.txt)${commit:++$commit}"
}

# pack_archive PRESET: makes the archive of what has been built, and prints its file.
pack_archive() {
  local folder=$root/build/packages/$1 name
  name=baton-$(package_version)-linux-$(uname -m)
  resources/packaging/archive.sh "build/$1" "$folder/$name" || die "the archive could not be made"
  tar -C "$folder" --owner=root --group=root --sort=name --remove-files -czf "$folder/$name.tar.gz" "$name" || die "tar failed"
  echo "$folder/$name.tar.gz"
}

# Builds the container image for this machine's processor with Docker, saves it for `docker load`, and prints the files.
pack_image() {
  local folder=$root/build/packages/image version
  version=$(package_version)
  docker build -f resources/container/Dockerfile -t "baton:${version%+*}" . >&2 || die "docker could not build the image; does its engine run?"
  rm -rf "$folder"
  mkdir -p "$folder"
  docker save "baton:${version%+*}" | gzip >"$folder/baton-image-$version-linux-$(uname -m).tar.gz"
  write_checksums "$folder"
  find "$folder" -type f | sort
}

# pack_sources [FILE...]: downloads the sources of the libraries that were bundled, and prints the files.
pack_sources() {
  local folder=$root/build/packages/sources
  [ $# -gt 0 ] || set -- build/packages/release/*.tar.gz
  rm -rf "$folder"
  mkdir -p "$folder"
  resources/packaging/sources.sh "$folder/baton-library-sources-$(package_version).tar" "$@" || die "the sources could not be packed"
  write_checksums "$folder"
  find "$folder" -type f | sort
}

# write_checksums FOLDER
write_checksums() { (cd "$1" && sha256sum baton* >SHA256SUMS); }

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

# platform_lane TESTS GROUP...: tests that build and run Baton in a Debian of its own, with more groups of packages.
platform_lane() {
  if [ "$(id -u)" -ne 0 ]; then
    why='a bare Debian needs root'
  elif ! (need root "${@:2}"); then
    why='the packages that it needs cannot be had'
  else
    unittest_lane "$1"
  fi
}

# container_lane TESTS GROUP...: the groups of packages are installed only if the host's Docker does not do.
container_lane() {
  local tests=$1
  shift
  (need demo yaml) # in a subshell, because an installation would reset the trap of start_builds
  docker info >/dev/null 2>&1 || set -- "$@" root docker
  if [ $# -gt 0 ] && [ "$(id -u)" -ne 0 ]; then
    why='no Docker engine runs, or the lane needs a node of its own, which needs root'
  elif [ $# -gt 0 ] && ! (need "$@"); then
    why='the packages for containers cannot be had'
  else
    unittest_lane "$tests"
  fi
}

# unittest_lane TESTS: a lane whose tests were all skipped could not run; it has not failed.
unittest_lane() {
  counted env PYTHONPATH="$root/tests" PYTHONDONTWRITEBYTECODE=1 "$python" -u -m unittest --verbose "$1"
  [ $((passed + failed)) -gt 0 ] || why=$(sed -n 's/^skipped [^ ]*: //p' "$log" | head -n 1) skipped=0
}
