# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
#
# Installs missing Debian packages. Nothing is asked of the network when nothing is missing.

packages_build="libc6-dev binutils ca-certificates ninja-build ccache pkg-config git qt6-base-dev qt6-httpserver-dev qt6-websockets-dev
  libqt6sql6-mysql libqt6sql6-sqlite libmariadb-dev libssl-dev libcrypt-dev zlib1g-dev libgl-dev libuv1-dev liblz4-dev
  libzookeeper-mt-dev prometheus-cpp-dev"
packages_console="qt6-declarative-dev qt6-declarative-dev-tools qt6-tools-dev qt6-tools-dev-tools qt6-l10n-tools qt6-svg-dev qtkeychain-qt6-dev
  libqt6quickshapes6 qml6-module-qtqml qml6-module-qtqml-models qml6-module-qtqml-workerscript qml6-module-qtquick
  qml6-module-qtquick-controls qml6-module-qtquick-layouts qml6-module-qtquick-shapes qml6-module-qtquick-templates
  qml6-module-qtquick-window qml6-module-qttest qt6-qpa-plugins fonts-dejavu-core libgl1-mesa-dri"
packages_screen="xvfb xauth fonts-noto-cjk"
packages_animation="python3-pil"
packages_desktop="dbus-daemon dbus-bin gnome-keyring dunst"
packages_demo="mariadb-server python3 python3-pymysql python3-cryptography python3-jsonschema iproute2 curl jq sqlite3 apache2-utils"
packages_pointing="bind9 bind9-dnsutils iputils-arping"
packages_firewall="iptables"
packages_distance="vde-switch vde-wirefilter"
packages_backup="mariadb-backup"
packages_paging="prometheus-alertmanager"
packages_lint="python3 python3-pymysql python3-jsonschema git clang-format shellcheck ansible-lint"
packages_browser="chromium chromium-driver python3-selenium fonts-noto-cjk"
packages_tidy="clang-tidy-22"
packages_package="dpkg-dev file logrotate zsh rpm"
packages_root="mmdebstrap debian-archive-keyring"
packages_ansible="ansible-core openssh-client openssl python3-yaml"
packages_image="buildah"
packages_yaml="python3-yaml"
packages_docker="docker.io containerd runc iptables"
packages_kubernetes="containerd runc iptables conntrack containernetworking-plugins"
packages_clang="clang-22 libclang-rt-22-dev lld-22 llvm-22" # llvm-symbolizer: reports and suppressions name functions

why_of() {
  case $1 in
    build) echo "to build Baton" ;;
    console) echo "to build and show the console" ;;
    screen) echo "to draw the console without a screen" ;;
    animation) echo "to encode the animation of the README" ;;
    desktop) echo "to try the console with a keyring and with notifications" ;;
    demo) echo "to start real servers and talk to them" ;;
    pointing) echo "to try the hooks that move an address or a name in DNS" ;;
    firewall) echo "to make a request arrive late" ;;
    distance) echo "to delay packets between servers" ;;
    backup) echo "to try the hook that copies a MariaDB server" ;;
    paging) echo "to send alerts to a real Alertmanager" ;;
    browser) echo "to test the web page in a browser" ;;
    package) echo "to make Debian packages and the RPM" ;;
    root) echo "to try the packages on a bare Debian" ;;
    ansible) echo "to try the Ansible role" ;;
    image) echo "to build the container image" ;;
    yaml | docker | kubernetes) echo "to run containers" ;;
    clang) echo "to build with sanitizers, and to make up input for what reads foreign text" ;;
    lint | tidy) echo "to check and format the sources" ;;
  esac
}

installed() { [ "$(dpkg-query -W -f '${db:Status-Status}' "$1" 2>/dev/null)" = installed ]; }

# need GROUP...: installs what of them is missing, after saying what and why. The group `node` is Node.js with npm.
need() {
  need_packages "$@"
  case " $* " in *' build '*) need_gcc; need_cmake ;; esac
  case " $* " in *' node '*) need_node ;; esac
}

need_packages() {
  local group package list
  local missing=() lacking
  if ! command -v dpkg-query >/dev/null; then
    say "this is no Debian: what is needed $(why_of "$1") has to be there already"
    return 0
  fi
  for group in "$@"; do
    [ "$group" != node ] || continue
    lacking=()
    list=packages_$group
    for package in ${!list}; do
      installed "$package" || lacking+=("$package")
    done
    [ ${#lacking[@]} -gt 0 ] || continue
    say "missing $(why_of "$group"): ${lacking[*]}"
    missing+=("${lacking[@]}")
  done
  [ ${#missing[@]} -eq 0 ] || install_packages "${missing[@]}"
  case " $* " in *' build '*) need_libraft ;; esac
}

# Debian 12's own libraft can lose a committed entry; its backports have a later one. They are named in a list of this call's own, so that
# the machine's sources stay as they are.
need_libraft() {
  local missing=(libraft-dev) codename mirror private status=0
  ! pkg-config --atleast-version=0.22.1 raft 2>/dev/null || return 0
  say "missing $(why_of build): libraft-dev, 0.22.1 or later"
  codename=$(. /etc/os-release && echo "${VERSION_CODENAME:-}")
  if [ "$codename" != bookworm ]; then
    install_packages libraft-dev
    return
  fi
  mirror=${BATON_DEBIAN_MIRROR:-$(apt-get update --print-uris | sed -nE "s|^'([^']*/debian)/?/dists/bookworm/InRelease'.*|\1|p" | head -n 1)}
  [ -n "$mirror" ] || die "no Debian archive among apt's sources; name one in BATON_DEBIAN_MIRROR"
  private=$(mktemp -d)
  mkdir -p "$private/lists/partial"
  chmod -R a+rX "$private"
  printf 'deb %s %s main\n' "$mirror" bookworm "$mirror" bookworm-backports >"$private/sources.list"
  cat >"$private/apt.conf" <<END
Dir::Etc::SourceList "$private/sources.list";
Dir::Etc::SourceParts "/dev/null";
Dir::State::Lists "$private/lists";
Dir::Cache::pkgcache "";
Dir::Cache::srcpkgcache "";
Acquire::Check-Valid-Until "false";
END
  (apt_config=$private/apt.conf install_packages libraft-dev/bookworm-backports libraft0/bookworm-backports) || status=$?
  as_root rm -rf "$private"
  [ $status -eq 0 ] || exit $status
}

as_root() {
  if [ "$(id -u)" -eq 0 ]; then
    "$@"
  elif command -v sudo >/dev/null; then
    sudo ${CI:+-n} "$@"
  else
    die "cannot install packages: neither root nor sudo; as root, on a host without a MySQL server: apt-get install --no-remove --no-install-recommends ${missing[*]}"
  fi
}

# Whether mariadb-common, whose my.cnf has the highest priority, would change what a server of this host reads.
would_change_my_cnf() {
  local state
  state=$(update-alternatives --query my.cnf 2>/dev/null) || true
  case $state in
    *'Value: /etc/mysql/mariadb.cnf'* | *'Status: manual'*) return 1 ;;
    *'Value: /etc/mysql/my.cnf.fallback'*) ;;
    *) [ ! -e /etc/mysql/my.cnf ] || return 0 ;;
  esac
  [ -e /etc/my.cnf ] || [ -e /usr/sbin/mysqld ] || [ -e /usr/local/mysql/bin/mysqld ]
}

# refuse_harm PACKAGE...: stops if installing them would remove a package, or touch a database server of this host.
refuse_harm() {
  local plan removed upgraded remedy
  remedy='Nothing was installed. Run ./dev on another Debian host or in a container; the packages of ./dev package are safe to install here.'
  plan=$(LC_ALL=C apt-get -c "${apt_config:-/dev/null}" --simulate install --no-install-recommends "$@" 2>&1) \
    || die "apt-get cannot install: $*"$'\n'"$(tail -n 12 <<<"$plan")"$'\n'"$remedy"
  removed=$(awk '$1 == "Remv" || $1 == "Purg" { printf " %s", $2 }' <<<"$plan")
  [ -z "$removed" ] || die "installing these packages would remove$removed. $remedy"
  upgraded=$(awk '$1 == "Inst" && $2 ~ /^(mariadb|mysql|percona).*-server/ && $3 ~ /^\[/ { printf " %s", $2 }' <<<"$plan")
  [ -z "$upgraded" ] || die "installing these packages would upgrade$upgraded, unless you do that first. $remedy"
  grep -qE '^Inst (mariadb|mysql)-common ' <<<"$plan" && would_change_my_cnf || return 0
  [ ! -L /etc/alternatives/my.cnf ] \
    || remedy+=" Or keep the present file: sudo update-alternatives --set my.cnf $(readlink /etc/alternatives/my.cnf)"
  die "these packages need mariadb-common, which would change the my.cnf that this host's MySQL server reads. $remedy"
}

# install_packages PACKAGE... (with `apt_config`, a file of further settings for apt).
# Debian starts services on installation unless /usr/sbin/policy-rc.d says no. Ours is there only while we install.
install_packages() {
  local policy=/usr/sbin/policy-rc.d status=0
  local ours=no
  as_root apt-get -c "${apt_config:-/dev/null}" -q update >/dev/null || die "apt-get could not read the package lists"
  refuse_harm "$@"
  say "installing with apt-get (no recommended packages; no service is started)"
  if [ ! -e $policy ]; then
    ours=yes
    as_root sh -c "printf '#!/bin/sh\nexit 101\n' >$policy && chmod 755 $policy"
    # shellcheck disable=SC2064
    trap "as_root rm -f $policy" EXIT
  fi
  as_root env DEBIAN_FRONTEND=noninteractive \
    apt-get -c "${apt_config:-/dev/null}" -q install --yes --no-remove --no-install-recommends "$@" >&2 || status=$?
  if [ $ours = yes ]; then
    as_root rm -f $policy
    trap - EXIT
  fi
  [ $status -eq 0 ] || die "apt-get could not install: $*"
}
