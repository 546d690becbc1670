# shellcheck shell=bash disable=SC2154 # settings.sh, sourced before this file, has the settings
# The last step of `up`: delays the traffic between the example's pods. tuning.sh calls these functions.

delay_example() {
  if [ -n "$foreign_kubeconfig" ] || [ "$family" != 4 ]; then
    say "Adding network delay needs the local IPv4 cluster, so this run leaves it out. deploy/local/three shows how the timeouts follow it."
    return
  fi
  trap 'remove_delay; stop_helpers' EXIT
  show_timeouts_follow
  trap stop_helpers EXIT
}

add_delay() { "$testbed/delay" "$1"; }
remove_delay() { "$testbed/delay" off; }
election_millis() { kubectl --namespace default get stc "$cluster" -o jsonpath='{.status.timing.electionMillis}'; }

show_timing() {
  say "$ kubectl coxswain timing $cluster"
  KUBECONFIG=$kubeconfig PATH=$plugin_bin:$PATH "$bin/kubectl" coxswain timing "$cluster" --namespace default >&2
}
