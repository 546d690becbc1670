# shellcheck shell=bash disable=SC2154 # the script that sources this file has set `repo`
# Collects what this machine lacks, so that one run reports all of it, each with the command that fixes it.

unmet_prerequisites=()

unmet() { # PROBLEM REMEDY
  unmet_prerequisites+=("  - $1" "      $2")
}

report_prerequisites() {
  [ ${#unmet_prerequisites[@]} -gt 0 ] || return 0
  say "error: this machine lacks what ${0##*/} needs. Nothing was changed."
  printf '%s\n' "${unmet_prerequisites[@]}" >&2
  exit 1
}

has_program() { type -P "$1" >/dev/null; }

# Takes the names of Debian's packages.
package_install_command() { # PACKAGE...
  if has_program apt-get; then
    echo "sudo apt-get install $*"
  elif has_program dnf; then
    echo "sudo dnf install $(rename_packages iproute2=iproute conntrack=conntrack-tools procps=procps-ng busybox-static=busybox <<<"$*")"
  elif has_program pacman; then
    echo "sudo pacman -S $(rename_packages containernetworking-plugins=cni-plugins conntrack=conntrack-tools procps=procps-ng busybox-static=busybox <<<"$*")"
  else
    echo "Install the equivalent of Debian's $* with your package manager."
  fi
}

rename_packages() { # OLD=NEW..., and the packages on stdin
  local packages pair
  read -r packages
  for pair; do packages=${packages/${pair%=*}/${pair#*=}}; done
  echo "$packages"
}

install_command() { # PROGRAM
  local architecture=amd64 download='curl -fsSL'
  [ "$(uname -m)" != aarch64 ] || architecture=arm64
  install_binary() { echo "$download -o $1 $2 && sudo install $1 /usr/local/bin"; }
  case $1 in
    go) echo "sudo rm -rf /usr/local/go && $download https://go.dev/dl/go1.26.0.linux-$architecture.tar.gz | sudo tar -C /usr/local -xz" ;;
    helm) echo "$download https://get.helm.sh/helm-v3.20.2-linux-$architecture.tar.gz | sudo tar -C /usr/local/bin --strip-components 1 -xz linux-$architecture/helm" ;;
    kubectl) install_binary kubectl "https://dl.k8s.io/release/v1.34.3/bin/linux/$architecture/kubectl" ;;
    kind) install_binary kind "https://github.com/kubernetes-sigs/kind/releases/latest/download/kind-linux-$architecture" ;;
    k3d) install_binary k3d "https://github.com/k3d-io/k3d/releases/latest/download/k3d-linux-$architecture" ;;
    minikube) install_binary minikube "https://github.com/kubernetes/minikube/releases/latest/download/minikube-linux-$architecture" ;;
    awk) package_install_command gawk ;;
    find | xargs) package_install_command findutils ;;
    flock | nsenter | unshare) package_install_command util-linux ;;
    *) package_install_command "$1" ;;
  esac
}

require_programs() { # PROGRAM...
  local program
  for program; do
    has_program "$program" || unmet "$program is not on the PATH." "$(install_command "$program")"
  done
}

# Exports JAVA_HOME.
require_build_tools() {
  # shellcheck source=../../../.mvn/find-jdk.sh
  source "$repo/.mvn/find-jdk.sh" 2>/dev/null ||
    unmet "No JDK 25 or newer was found. Set JAVA_HOME to one, or install it:" "$(coxswain_jdk_install_command)"
  require_programs awk find xargs tar gzip
}

# Sets go_problem to what the build of the test tools says against this machine's Go.
has_go() { go_problem=$("$tools" --missing pause 2>&1 >/dev/null); }

require_go() { has_go || unmet "${go_problem#build: }" "$(install_command go)"; }

require_free_space() { # GIB DIRECTORY...
  local directory free
  for directory in "${@:2}"; do
    while [ ! -d "$directory" ]; do directory=$(dirname "$directory"); done
    free=$(df --output=avail -B1G "$directory" | tail -n 1)
    if [ "$free" -lt "$1" ]; then
      unmet "Only $((free)) GiB are free under $directory." "Free some space. Builds, images and volumes take up to $1 GiB."
      return
    fi
  done
}
