# shellcheck shell=bash disable=SC2034
# Where the test bed lives and how it is addressed. Sourced by every script of this directory.

testbed=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
repo=$(cd "$testbed/../.." && pwd)

# Beds with different numbers do not touch each other: each has its own state, network and control groups.
number=${COXSWAIN_TESTBED:-0}
bed_name=testbed
[ "$number" = 0 ] || bed_name=testbed$number

# All state: data, logs, volumes, kubeconfig. `down` removes it.
bed=${COXSWAIN_TESTBED_HOME:-${XDG_STATE_HOME:-$HOME/.local/state}/coxswain/$bed_name}
bin=$bed/bin                      # links to the binaries that this bed runs
kubeconfig=$bed/kubeconfig

tools=$repo/e2e-tests/tools/build
bed_tools=(kubernetes coredns helm etcd pause) # the families that a bed needs

node_count=${COXSWAIN_TESTBED_NODES:-1}
existing_strict=0
[ ! -e "$bed/control/webhook.crt" ] || existing_strict=1
strict=${COXSWAIN_TESTBED_STRICT:-$existing_strict}
case $strict in
  0) dns_ttl_seconds=${COXSWAIN_TESTBED_DNS_TTL:-1} admission_plugins=NodeRestriction,PodNodeSelector ;;
  1) dns_ttl_seconds=${COXSWAIN_TESTBED_DNS_TTL:-30} admission_plugins=NodeRestriction,PodNodeSelector,OwnerReferencesPermissionEnforcement ;;
  *)
    echo "error: COXSWAIN_TESTBED_STRICT is 0 or 1, not '$strict'" >&2
    exit 1
    ;;
esac
# The end-to-end tests share a few cores with Kubernetes, so its garbage collectors trade memory for CPU.
[ "$strict" = 0 ] || export GOGC=${GOGC:-300}
own_store=$bed/control/package/bin/coxswain-store # a copy: a build would replace the jars under it
store=${COXSWAIN_TESTBED_STORE:-$own_store}       # what the API server stores in: anything that is started like etcd
[ "$store" != etcd ] || store=$bin/etcd

# One private network. Its first address is the control machine (API server, DNS, router), its last the host.
family=${COXSWAIN_TESTBED_FAMILY:-4} # 6: machines, pods and services have IPv6 addresses only
case $family in
  4) # Two octets; pods and services take the two networks after it.
    network=${COXSWAIN_TESTBED_NETWORK:-10.$((177 + 3 * number))}
    control_ip=$network.0.1
    host_ip=$network.0.254
    machine_cidr=$network.0.0/24
    pod_cidr=${network%.*}.$((${network#*.} + 1)).0.0/16
    service_cidr=${network%.*}.$((${network#*.} + 2)).0.0/16
    everywhere=0.0.0.0/0
    node_ip() { echo "$network.0.$((10 + $1))"; }
    node_pod_cidr() { echo "${pod_cidr%.0.0/16}.$1.0/24"; }
    url_host() { echo "$1"; }
    ;;
  6) # Three groups; pods and services take subnets of it.
    network=${COXSWAIN_TESTBED_NETWORK:-fdc0:c5:$number}
    control_ip=$network::1
    host_ip=$network::fe
    machine_cidr=$network::/64
    pod_cidr=$network:100::/56
    service_cidr=$network:200::/112
    everywhere=::/0
    node_ip() { echo "$network::$((10 + $1))"; }
    node_pod_cidr() { echo "$network:10$1::/64"; }
    url_host() { echo "[$1]"; }
    ;;
  *)
    echo "error: COXSWAIN_TESTBED_FAMILY is 4 or 6, not '$family'" >&2
    exit 1
    ;;
esac
host_link=coxswain$number # the only interface that appears on the host
cgroup_prefix=coxswain$number

api_server=https://$(url_host "$control_ip"):6443
pause_image=localhost/coxswain/pause:v1
busybox_image=docker.io/library/busybox:stable # as the runbooks name it
