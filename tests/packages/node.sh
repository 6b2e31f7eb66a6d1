#!/bin/bash
# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# NODE=DIRECTORY node.sh up | down | COMMAND...
# A host for Docker or Kubernetes in namespaces of its own, without a route out. Needs root and cgroup v1. DIRECTORY keeps its /var/lib,
# and has its programs in bin. `up` runs until it is killed, which ends all processes of the node; `down` then removes its cgroups.
set -eu
controllers="cpu cpuacct cpuset memory devices freezer blkio pids systemd"
own_group() { grep -E "[:=]$1:" /proc/self/cgroup | cut -d: -f3 | sed 's#/$##'; }
join_groups() { while read -r group; do echo $$ >"$group/cgroup.procs"; done <"$NODE/groups"; }

case $1 in
  up)
    rm -rf "$NODE"/{logs,log,etc-work,kube,ready,lib/etcd,lib/kubelet,lib/cni,lib/kcontainerd,lib/volumes} "${NODE:?}/etc"
    mkdir -p "$NODE"/{logs,home,lib,log,etc,etc-work}
    {
      for name in $controllers; do echo "/sys/fs/cgroup/$name$(own_group "$name")/baton-node"; done
      echo "/sys/fs/cgroup/unified$(own_group '')/baton-node"
    } >"$NODE/groups"
    xargs mkdir -p <"$NODE/groups"
    cpuset=/sys/fs/cgroup/cpuset$(own_group cpuset)
    for name in cpus mems; do cat "$cpuset/cpuset.$name" >"$cpuset/baton-node/cpuset.$name"; done
    join_groups
    exec setpriv --pdeathsig KILL unshare --net --mount --pid --uts --ipc --cgroup --fork --kill-child --mount-proc "$0" init ;;
  init)
    hostname node1
    ip link set lo up
    mount -t sysfs sysfs /sys
    mount -t tmpfs cgroups /sys/fs/cgroup
    for name in $controllers; do
      mkdir "/sys/fs/cgroup/$name"
      mount -t cgroup -o "${name/systemd/none,name=systemd}" cgroup "/sys/fs/cgroup/$name"
    done
    mount -t tmpfs run /run
    mount --bind "$NODE/log" /var/log
    mount --bind "$NODE/lib" /var/lib
    mount -t overlay etc -o "lowerdir=/etc,upperdir=$NODE/etc,workdir=$NODE/etc-work" /etc
    echo 'nameserver 127.0.0.1' >/etc/resolv.conf
    printf '127.0.0.1 localhost\n10.77.0.1 node1\n' >/etc/hosts
    ip link add node0 type bridge
    ip addr add 10.77.0.1/24 dev node0
    ip link set node0 up
    mount --make-rshared /
    touch "$NODE/ready"
    # Process 1 has to reap orphans.
    exec python3 -c 'import signal; signal.signal(signal.SIGCHLD, signal.SIG_IGN); signal.pause()' ;;
  down)
    while read -r group; do find "$group" -depth -type d -exec rmdir {} +; done <"$NODE/groups" ;;
  *)
    join_groups
    exec nsenter --target "$(cat "$NODE/pid")" --net --mount --pid --uts --ipc --cgroup --wd="$PWD" env -i NODE="$NODE" HOME="$NODE/home" \
      PATH="/usr/sbin:/usr/bin:/sbin:/bin:$NODE/bin" KUBECONFIG="$NODE/kube/admin.conf" "$@" ;;
esac
