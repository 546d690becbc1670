# Sets JAVA_HOME to a JDK 25 or newer; sourced by mvnw and by the scripts under deploy/ and e2e-tests/.
# Order: JAVA_HOME if it is new enough, the JDK of the last build (jdk-home, which mvnw writes), the java on PATH, then the usual
# places. Says what to do if there is none.
coxswain_jdk_major() {
  [ -x "$1/bin/javac" ] && [ -f "$1/release" ] || { echo 0; return; }
  sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$1/release"
}
coxswain_jdk_install_command() {
  if command -v brew >/dev/null && [ "$(uname -s)" = Darwin ]; then
    echo 'brew install --cask temurin@25'
  elif apt-cache show openjdk-25-jdk-headless >/dev/null 2>&1; then
    echo 'sudo apt-get install openjdk-25-jdk-headless'
  else
    echo 'curl -fsSL https://get.sdkman.io | bash && . ~/.sdkman/bin/sdkman-init.sh && sdk install java 25-tem'
  fi
}
coxswain_find_jdk() {
  coxswain_on_path=$(command -v javac 2>/dev/null || true)
  [ -z "$coxswain_on_path" ] || coxswain_on_path=$(dirname "$(dirname "$(readlink -f "$coxswain_on_path")")")
  # A POSIX shell has no BASH_SOURCE: $0 is then this file, or mvnw.
  coxswain_here=$(dirname "${BASH_SOURCE:-$0}")
  coxswain_last=$(cat "$coxswain_here/jdk-home" "$coxswain_here/.mvn/jdk-home" 2>/dev/null || true)
  # Under sudo, HOME is root's.
  coxswain_user=$(getent passwd "${SUDO_USER-}" 2>/dev/null | cut -d: -f6 || true)
  coxswain_user=${coxswain_user:-${HOME-}}
  # mvnw runs with globbing off (set -f), so the directories are listed instead of expanded.
  for coxswain_root in "" /usr/lib/jvm /opt /usr/java "${HOME-}/.sdkman/candidates/java" "${HOME-}/.jdks" \
    "$coxswain_user/.sdkman/candidates/java" "$coxswain_user/.jdks" /Library/Java/JavaVirtualMachines; do
    if [ -z "$coxswain_root" ]; then
      coxswain_homes="${JAVA_HOME-}
$coxswain_last
$coxswain_on_path"
    else
      coxswain_homes=$(find -L "$coxswain_root" -mindepth 1 -maxdepth 1 -type d 2>/dev/null | sort -r || true)
    fi
    while IFS= read -r coxswain_home; do
      for coxswain_candidate in "$coxswain_home" "$coxswain_home/Contents/Home"; do
        [ -n "$coxswain_home" ] || continue
        coxswain_major=$(coxswain_jdk_major "$coxswain_candidate")
        if [ "${coxswain_major:-0}" -ge 25 ]; then
          JAVA_HOME=$coxswain_candidate
          export JAVA_HOME
          return 0
        fi
      done
    done <<EOF
$coxswain_homes
EOF
  done
  echo "Coxswain needs a JDK 25 or newer, and none was found in JAVA_HOME, on the PATH or in the usual places. Set JAVA_HOME to one, or install it:" >&2
  echo "  $(coxswain_jdk_install_command)" >&2
  return 1
}
coxswain_find_jdk
