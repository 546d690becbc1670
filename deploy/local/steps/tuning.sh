# shellcheck shell=bash
# Shows that the timeouts follow the network, for `up` and `three`. The caller defines four functions: add_delay MILLISECONDS,
# remove_delay, election_millis, which prints the election timeout in force, and show_timing.

delay_millis=80
follow_seconds=60

show_timeouts_follow() {
  local before now began=$SECONDS
  before=$(election_millis)
  step "adding $delay_millis ms of delay each way between the members; the election timeout is $before ms"
  add_delay "$delay_millis"
  until now=$(election_millis) && [ "${now:-0}" -gt "$before" ] || [ $((SECONDS - began)) -ge "$follow_seconds" ]; do
    sleep 1
  done
  if [ "${now:-0}" -gt "$before" ]; then
    step "after $((SECONDS - began)) s the leader raised the election timeout to $now ms"
  else
    step "the election timeout did not rise within $follow_seconds s; that is expected only if it already fits the longer round trip"
  fi
  show_timing
  remove_delay
  step "the delay is removed; the timeouts come back down within minutes"
}
