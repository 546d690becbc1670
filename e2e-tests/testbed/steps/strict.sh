# shellcheck shell=bash disable=SC2154 # settings.sh, sourced before this file, has the settings
# The parts of a strict cluster: strict.yaml, and the services in strict/.

# Pods and a running operator would keep what the other mode gave them.
check_strictness() {
  if [ -e "$kubeconfig" ] && [ "$existing_strict" != "$strict" ]; then
    die "this cluster was created with COXSWAIN_TESTBED_STRICT=$existing_strict" "Set that value, or remove the cluster first: $testbed/down"
  fi
  [ "$strict" = 0 ] || command -v python3 >/dev/null || die "a strict cluster needs python3 for its webhook" "Install it."
}

create_webhook_certificate() {
  if [ "$strict" = 0 ] || [ -s "$bed/control/webhook.crt" ]; then return 0; fi
  (umask 077 && openssl req -x509 -newkey rsa:2048 -nodes -days 3650 -subj /CN=webhook -addext subjectAltName=IP:127.0.0.1 \
    -keyout "$bed/control/webhook.key" -out "$bed/control/webhook.crt" 2>/dev/null)
}

apply_strict_objects() {
  [ "$strict" = 1 ] || return 0
  sed "s|CA_BUNDLE|$(base64 -w0 "$bed/control/webhook.crt")|" "$testbed/strict.yaml" | kubectl apply --server-side -f - >/dev/null
  wait_until 60 "the API group security.openshift.io" kubectl get --raw /apis/security.openshift.io/v1
  wait_until 60 "the webhook to add a sidecar and assign a UID" webhook_mutates
  wait_until 60 "the policy to reject a fixed UID" policy_rejects
}

try_member_pod() { # OPTION...
  kubectl run probe --image="$pause_image" --labels=coxswain.dev/cluster=probe --dry-run=server "$@" 2>&1
}

webhook_mutates() {
  local said
  said=$(try_member_pod --output=yaml)
  echo "$said"
  [[ $said == *'name: proxy'*'runAsUser: 1000680000'* ]]
}

policy_rejects() {
  [[ $(try_member_pod --overrides='{"spec":{"securityContext":{"runAsUser":65532}}}') == *assigned-ids* ]]
}
