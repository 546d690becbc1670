# shellcheck shell=bash disable=SC2034 # the scripts that source this file read `hosts`
# Debian hosts with systemd at 192.0.2.N, and Patroni beside them. Sourcing this file restarts the script in a network namespace of its own.
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=../../e2e-tests/testbed/lib.sh
source "$here/../../e2e-tests/testbed/lib.sh"
PATH=$("$here/../../e2e-tests/tools/build" etcd):$PATH
debian=${XDG_CACHE_HOME:-$HOME/.cache}/coxswain/bookworm.tar
patroni=$here/../../testing/trials/patroni
hosts=(1 2 3) unit=coxswain-store

if [ -z "${COXSWAIN_OWN_NETWORK:-}" ]; then
  hash mmdebstrap systemd-nspawn || die "a program is missing" "apt-get install mmdebstrap systemd-container"
  compgen -G "$here/target/*.deb" >/dev/null || die "there is no package" "Run deploy/systemd/build first."
  if [ ! -e "$debian" ]; then
    [ -r /usr/share/keyrings/debian-archive-keyring.gpg ] || die "Debian's signing keys are missing" "apt-get install debian-archive-keyring"
    step "fetching Debian"
    mmdebstrap --quiet --variant=apt --include=systemd --aptopt="$(apt-config dump Acquire)" bookworm "$debian.new.tar"
    mv "$debian.new.tar" "$debian"
  fi
  "$patroni" --install
  COXSWAIN_OWN_NETWORK=1 exec unshare --net --mount "$0"
fi

work=$(mktemp -d)
# The hierarchies in which systemd keeps track of processes.
mapfile -t hierarchies < <(awk '$3 == "cgroup2" || $4 ~ /name=systemd/ { print $2 }' /proc/mounts | grep ^/sys/fs/cgroup)
declare -A machine

on() { nsenter --all --target "$(pgrep -P "${machine[$1]}" -x systemd)" env -i PATH=/usr/sbin:/usr/bin "${@:2}"; }
says() { [[ $("${@:2}") == *"$1"* ]]; }
process() { on "$1" pidof java; }

clean_up() {
  local status=$? host
  set +e
  [ $status = 0 ] || for host in "${!machine[@]}"; do tail -n 5 "$work/$host.log"; on "$host" journalctl -n 15 -u "$unit"; done
  [ -z "${databases:-}" ] || { kill "$databases" && wait "$databases"; }
  for host in "${machine[@]}"; do pkill -KILL -P "$host"; done
  # shellcheck disable=SC2046
  kill -KILL $(jobs -p) 2>/dev/null
  wait 2>/dev/null
  wait_until 30 "the hosts to end" find "${hierarchies[@]}" -depth -type d -regex ".*/coxswain-$$\(/.*\)?" -delete
  rm -rf "$work"
}
trap clean_up EXIT

boot() { # HOST
  ip netns add "h$1"
  ip link add "h$1" up master switch type veth peer name eth0 netns "h$1"
  ip -n "h$1" address add "192.0.2.$1/24" dev eth0
  ip -n "h$1" link set eth0 up
  ip -n "h$1" link set lo up
  mkdir "$work/host-$1"
  tar -xf "$debian" -C "$work/host-$1"
  (
    for group in "${hierarchies[@]/%//coxswain-$$/$1}"; do mkdir -p "$group" && echo $BASHPID >"$group/cgroup.procs"; done
    exec systemd-nspawn --boot --register=no --keep-unit --directory="$work/host-$1" --network-namespace-path="/run/netns/h$1" --bind-ro="$here/target:/mnt"
  ) >"$work/$1.log" 2>&1 &
  machine[$1]=$!
  wait_until 120 "host $1" on "$1" systemctl is-active basic.target
}

start_patroni() {
  "$patroni" --endpoints "$ETCDCTL_ENDPOINTS" --until "$work/over" >"$work/patroni" &
  databases=$!
  wait_until 180 "Patroni" test -s "$work/patroni"
}

finish_patroni() {
  touch "$work/over"
  wait "$databases" || die "Patroni did not keep its primary"
  databases=
  cat "$work/patroni"
}

mount --mkdir -t tmpfs tmpfs /run/netns
ip link set lo up
ip link add switch up type bridge
ip address add 192.0.2.9/24 dev switch
export ETCDCTL_ENDPOINTS=192.0.2.1:2379,192.0.2.2:2379,192.0.2.3:2379 ETCDCTL_COMMAND_TIMEOUT=30s
