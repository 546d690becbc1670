# shellcheck shell=bash disable=SC2034
# What the scripts of this directory share: the test bed's settings (repo, testbed, bed, bin, kubeconfig) and these.

source "$(dirname "${BASH_SOURCE[0]}")/../../e2e-tests/testbed/settings.sh"
# shellcheck source=../../e2e-tests/testbed/lib.sh
source "$testbed/lib.sh"

state=${XDG_STATE_HOME:-$HOME/.local/state}/coxswain/local$number # what `up` chose, for `env` and `down`
version=$(sed -n 's/^appVersion: *//p' "$repo/helm/coxswain/Chart.yaml" | tr -d '"')

plugin_bin=$repo/cli/target/coxswain/bin
release=coxswain
operator_namespace=coxswain-system
example=$repo/deploy/examples/storecluster.yaml
cluster=$(awk '/^metadata:/ { inside = 1 } inside && $1 == "name:" { print $2; exit }' "$example")

# `up` replaces and `down` deletes only an example that has this annotation.
example_annotation=coxswain.dev/created-by-local-up

foreign_kubeconfig= # of a cluster that is not the test bed; a list, as in KUBECONFIG
context=            # in that kubeconfig
registry=           # where such a cluster pulls images from
k3s=                # set: Testcontainers' K3s takes the test bed's place; its kubeconfig is then the foreign one
# shellcheck source=/dev/null
[ ! -r "$state/chosen" ] || source "$state/chosen"

# Which cluster these settings mean, for people and to compare.
name_of_cluster() {
  if [ -n "$k3s" ]; then
    echo "K3s in a container"
  elif [ -n "$foreign_kubeconfig" ]; then
    echo "the cluster ${context:+$context }in $foreign_kubeconfig"
  else
    echo "a Kubernetes cluster on this machine"
  fi
}

# Of a list of kubeconfigs, the first one decides the current context. So this file selects the context for kubectl, helm and the
# plugin, and the user's files are neither changed nor copied.
context_file=$state/context.kubeconfig

use_kubeconfig() {
  [ -z "$foreign_kubeconfig" ] || { kubeconfig=$foreign_kubeconfig && bin=$state/bin; }
  if [ -n "$context" ]; then
    (umask 077 && printf 'apiVersion: v1\nkind: Config\ncurrent-context: |-\n  %s\n' "$context" >"$context_file")
    kubeconfig=$context_file:$kubeconfig
  fi
}
use_kubeconfig

helm() { KUBECONFIG=$kubeconfig HELM_KUBECONTEXT=$context "$bin/helm" "$@"; }

is_users_example() { # KUBECTL
  local annotations
  annotations=$("$1" --namespace default get storeclusters.coxswain.dev "$cluster" --output 'jsonpath={.metadata.annotations}' 2>/dev/null) &&
    [[ $annotations != *"$example_annotation"* ]]
}

example_volumes() { "$1" --namespace default get pvc -o name | { grep -E "/data-$cluster-[0-9]+\$" || true; }; } # KUBECTL
