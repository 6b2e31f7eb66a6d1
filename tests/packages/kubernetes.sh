#!/bin/bash
# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# node.sh kubernetes.sh: starts a Kubernetes of one node, with CoreDNS as kubeadm sets it up. Pods need the image localhost/pause:1.
set -eu
[ "$(hostname)" = node1 ] || { echo "run this through node.sh" >&2; exit 2; }
kube=$NODE/kube pki=$NODE/kube/pki
mkdir -p "$kube"/{cni,sysctl}
cd "$kube"
start() { setsid "$@" >"$NODE/logs/$1.log" 2>&1 </dev/null & }

ip route replace 10.96.0.0/16 dev node0
sysctl -qw net.ipv4.ip_forward=1
iptables -P FORWARD ACCEPT
common=(--kubernetes-version "$(kubeadm version -o short | cut -d- -f1)" --apiserver-advertise-address 10.77.0.1 --cert-dir "$pki")
kubeadm init phase certs all "${common[@]}" --service-cidr 10.96.0.0/16 >/dev/null
kubeadm init phase kubeconfig super-admin "${common[@]}" --kubeconfig-dir "$kube" >/dev/null
cp super-admin.conf admin.conf

# kubelet demands these values of the whole machine. It is shown private files, so that the machine keeps its own.
for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 kernel/keys/root_maxkeys=1000000 \
  kernel/keys/root_maxbytes=25000000; do
  file=sysctl/$(basename "${setting%=*}")
  echo "${setting#*=}" >"$file"
  mount --bind "$file" "/proc/sys/${setting%=*}"
done

cat >cni/10.conflist <<END
{"cniVersion": "0.4.0", "name": "pods", "plugins": [{"type": "bridge", "bridge": "cni0", "isGateway": true, "hairpinMode": true,
 "ipam": {"type": "host-local", "subnet": "10.244.0.0/22", "routes": [{"dst": "0.0.0.0/0"}]}}]}
END
cat >containerd.toml <<END
version = 2
root = "/var/lib/kcontainerd"
state = "/run/kcontainerd"
[grpc]
address = "/run/kcontainerd/c.sock"
[plugins."io.containerd.internal.v1.opt"]
path = "/var/lib/kcontainerd/opt"
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "localhost/pause:1"
restrict_oom_score_adj = true
[plugins."io.containerd.grpc.v1.cri".cni]
bin_dir = "/usr/lib/cni"
conf_dir = "$kube/cni"
END
cat >kubelet.yaml <<END
---
{kind: KubeletConfiguration, apiVersion: kubelet.config.k8s.io/v1beta1, containerRuntimeEndpoint: "unix:///run/kcontainerd/c.sock",
 cgroupDriver: cgroupfs, cgroupsPerQOS: false, enforceNodeAllocatable: [], failSwapOn: false, protectKernelDefaults: true, oomScoreAdj: 0,
 clusterDNS: [10.77.0.1], clusterDomain: cluster.local, resolvConf: "", volumePluginDir: /var/lib/kubelet/vp,
 authentication: {anonymous: {enabled: false}, x509: {clientCAFile: $pki/ca.crt}},
 evictionHard: {memory.available: 1Mi}, imageGCHighThresholdPercent: 100, localStorageCapacityIsolation: false}
END
cat >Corefile <<END
cluster.local in-addr.arpa {
  bind 10.77.0.1
  kubernetes cluster.local in-addr.arpa {
    kubeconfig $kube/admin.conf
    pods insecure
    ttl 30
  }
  cache 30
  loadbalance
}
. {
  bind 10.77.0.1
  template ANY ANY {
    rcode NXDOMAIN
  }
}
END

start etcd --data-dir /var/lib/etcd --unsafe-no-fsync --election-timeout 5000 --heartbeat-interval 500
start containerd -c containerd.toml
start kube-apiserver --etcd-servers http://127.0.0.1:2379 --advertise-address 10.77.0.1 --service-cluster-ip-range 10.96.0.0/16 \
  --authorization-mode RBAC --client-ca-file "$pki/ca.crt" --tls-cert-file "$pki/apiserver.crt" --tls-private-key-file "$pki/apiserver.key" \
  --service-account-key-file "$pki/sa.pub" --service-account-signing-key-file "$pki/sa.key" \
  --service-account-issuer https://kubernetes.default.svc --kubelet-preferred-address-types InternalIP \
  --kubelet-client-certificate "$pki/apiserver-kubelet-client.crt" --kubelet-client-key "$pki/apiserver-kubelet-client.key"
timeout 300 sh -c 'until kubectl get --raw /readyz >/dev/null 2>&1; do sleep 1; done'
kubectl create clusterrolebinding kubelet-client --clusterrole system:kubelet-api-admin --user kube-apiserver-kubelet-client
start kube-controller-manager --kubeconfig admin.conf --leader-elect=false --secure-port 0 --service-account-private-key-file "$pki/sa.key" \
  --root-ca-file "$pki/ca.crt" --node-monitor-grace-period 10m
start kube-scheduler --kubeconfig admin.conf --leader-elect=false --secure-port 0
start kubelet --kubeconfig admin.conf --config kubelet.yaml --node-ip 10.77.0.1
start kube-proxy --kubeconfig admin.conf --cluster-cidr 10.244.0.0/22 --conntrack-max-per-core 0 --conntrack-tcp-timeout-established 0 \
  --conntrack-tcp-timeout-close-wait 0 --oom-score-adj 0
start coredns -conf Corefile
