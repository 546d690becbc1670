# shellcheck shell=bash disable=SC2154 # settings.sh, sourced before this file, has the settings
# Everything that can be known to fail, before anything is begun.

# Sets built_tools, the families of e2e-tests/tools that this run builds with Go.
check_prerequisites() {
  built_tools=()
  require_build_tools
  if [ -n "$foreign_kubeconfig" ]; then
    require_programs curl
    require_free_space 3 "$repo"
    [ -z "$k3s" ] || docker info >/dev/null 2>&1 || unmet "The Docker engine does not respond." "Start it (docker info must work), or remove --k3s."
    require_existing_cluster_tools
  else
    require_local_cluster_tools
  fi
  report_prerequisites
}

require_local_cluster_tools() {
  local packages
  built_tools=("${bed_tools[@]}")
  [ "$(id -u)" = 0 ] ||
    unmet "Starting a Kubernetes cluster on this machine requires root." "sudo -s, or use a cluster that you have: $0 --context NAME"
  require_go
  require_programs flock nsenter unshare
  require_free_space 10 "$state" "$repo"
  # With apt, up installs these itself.
  packages=$(PATH=$PATH:/usr/sbin:/sbin missing_packages)
  packages=${packages//$'\n'/ }
  [ -z "$packages" ] || has_program apt-get || unmet "Kubernetes needs these packages: $packages." "$(package_install_command "$packages")"
}

# `down` removes only what was chosen last: another choice would leave the one before it behind.
check_standing() {
  [ ! -e "$state/chosen" ] || [ "$standing" = "$(name_of_cluster)" ] || [ "$standing" = "$(context='' name_of_cluster)" ] ||
    die "up was last used with $standing, but this run would use $(name_of_cluster)" \
      "Remove the existing cluster first: ${COXSWAIN_TESTBED:+COXSWAIN_TESTBED=$number }$here/down. To keep both, run COXSWAIN_TESTBED=N $0 with an unused number N."
}

# Without root no Kubernetes can be started from its parts, but a Docker engine, where one answers, can start K3s.
prefer_k3s() {
  if [ -z "$foreign_kubeconfig$context$registry$k3s" ] && [ "$(id -u)" != 0 ] && docker info >/dev/null 2>&1; then
    say "You are not root and Docker is available, so K3s will run in a container, as with --k3s."
    k3s=yes
  fi
}

# Sets foreign_kubeconfig. K3s is used as a cluster of the user's would be.
check_options() {
  [[ $registry != *://* ]] || die "--registry takes HOST/PATH, not a URL" "Use --registry ${registry#*://}, with --plain-http if the registry has no TLS."
  if [ -n "$k3s" ]; then
    [ -z "$registry$foreign_kubeconfig$context" ] ||
      die "--k3s cannot be combined with an existing cluster" "Remove either --k3s, or --context, --kubeconfig, --registry and E2E_KUBECONFIG."
    foreign_kubeconfig=$state/k3s.kubeconfig
  elif [ -n "$foreign_kubeconfig" ]; then
    [ -r "$foreign_kubeconfig" ] || die "cannot read the kubeconfig $foreign_kubeconfig"
    [ -n "$registry$context" ] ||
      die "an existing cluster requires --registry or --context" "Add --registry HOST/PATH, a registry that its nodes can pull from and you can push to. For kind, k3d or minikube, add --context NAME."
    foreign_kubeconfig=$(absolute_kubeconfigs "$foreign_kubeconfig")
  elif [ -n "$context$registry" ]; then
    foreign_kubeconfig=$(absolute_kubeconfigs "${KUBECONFIG:-}")
    [ -n "$foreign_kubeconfig$context" ] ||
      die "--registry requires an existing cluster" "Add --context NAME or --kubeconfig FILE. Without --registry, a local cluster is started."
    foreign_kubeconfig=${foreign_kubeconfig:-$HOME/.kube/config}
  fi
}

# Leaves out the file that `env` adds, so that up can be repeated in a shell that has sourced it.
absolute_kubeconfigs() { # FILE[:FILE]...
  local file files list=''
  IFS=: read -ra files <<<"$1"
  for file in "${files[@]}"; do
    [ -z "$file" ] || [ "$file" = "$context_file" ] || list+=${list:+:}$(realpath --canonicalize-missing -- "$file")
  done
  echo "$list"
}
