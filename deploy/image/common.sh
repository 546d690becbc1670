# shellcheck shell=bash
# What the scripts that make images, packages and releases share.

# shellcheck source=../../.mvn/require-linux.sh
. "$(dirname "${BASH_SOURCE[0]}")/../../.mvn/require-linux.sh"

die() { # WHAT [WHAT TO DO]
  echo "${0##*/}: $1" >&2
  [ -z "${2:-}" ] || echo "  $2" >&2
  exit 1
}

# The same files give the same bytes: entries sorted, owned by root, dated 1970.
stable_tar() { tar --sort=name --mtime=@0 --owner=0 --group=0 --numeric-owner --format=gnu "$@"; }

own_architecture() {
  case $(uname -m) in
    x86_64) echo amd64 ;;
    aarch64) echo arm64 ;;
    *) die "no image architecture is known for $(uname -m)" ;;
  esac
}

# What Debian calls the directory of an architecture's libraries.
triplet_of() {
  case $1 in
    amd64) echo x86_64-linux-gnu ;;
    arm64) echo aarch64-linux-gnu ;;
    *) die "there is no architecture '$1'" "It is one of: amd64 arm64" ;;
  esac
}

# Prints the JDK in a root file system of another architecture, once it is sure that the root has all that images need.
jdk_in_root() { # ROOT ARCHITECTURE
  local root=$1 triplet file remedy="deploy/image/debian-root $2 DIRECTORY makes one that has all; docs/dev/release.md says what that is."
  triplet=$(triplet_of "$2") || exit
  for file in "usr/lib/$triplet/libc.so.6" "usr/lib/$triplet/libstdc++.so.6"; do
    [ -e "$root/$file" ] || die "$root is no root file system for $2: it has no $file" "$remedy"
  done
  for file in "$root"/usr/lib/jvm/*/jmods/java.base.jmod; do
    if grep -qs "^OS_ARCH=\"${triplet%%-*}\"" "${file%/jmods/*}/release"; then
      echo "${file%/jmods/*}"
      return
    fi
  done
  die "$root/usr/lib/jvm has no JDK for $2 with its jmods" "$remedy"
}
