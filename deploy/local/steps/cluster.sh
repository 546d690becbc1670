# shellcheck shell=bash disable=SC2034,SC2154 # settings.sh, sourced before this file, has the settings
# Gets a Kubernetes whose nodes have the images: one of the user's, or one that is started here.

get_cluster() {
  if [ -n "$k3s" ]; then
    start_k3s
    link_tools
    image_repository=docker.io/coxswain
  elif [ -n "$foreign_kubeconfig" ]; then
    link_tools
    deliver_images
    image_repository=${registry:-docker.io/coxswain}
  else
    "$testbed/up"
    "$testbed/load-image" "$images/store-node.tar" "$images/operator.tar"
    image_repository=docker.io/coxswain
  fi
}

# Testcontainers' K3s in a container that stays until `down`. Images that changed need a new one.
start_k3s() {
  if k3s_runs; then
    step "K3s is already running and keeps the images it was started with"
    return
  fi
  step "starting K3s in a container"
  (
    cd "$repo" && TESTCONTAINERS_RYUK_DISABLED=true ./mvnw --quiet --batch-mode --projects e2e-tests/k3s compile exec:java \
      "-Dexec.args='$kubeconfig' '$images/store-node.tar' '$images/operator.tar'"
  ) >&2 || die "K3s could not be started" "See the output above."
}

k3s_runs() { [ -s "$kubeconfig.container" ] && [ "$(docker inspect --format '{{.State.Running}}' "$(cat "$kubeconfig.container")" 2>/dev/null)" = true ]; }

link_tools() {
  local program family path
  mkdir -p "$bin"
  for program in kubectl helm etcdctl crane; do
    # In a shell that has sourced `env`, the PATH leads to the link itself.
    if path=$(type -P "$program") && [ "$path" != "$bin/$program" ]; then ln -sfn "$(realpath --no-symlinks "$path")" "$bin/$program"; fi
  done
  for family in "${built_tools[@]}"; do
    ln -sf --target-directory "$bin" "$("$tools" --quick "$family")"/*
  done
}
