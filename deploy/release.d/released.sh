# shellcheck shell=bash
# Builds the commits in RELEASES. The script that sources this file has set `repo` and sourced deploy/image/common.sh.

# Sets `commit`, `version` and `out`, which is the release's directory in the user's cache.
find_release() { # VERSION, or "" for the last release
  local row
  row=$(awk -v wanted="$1" '/^[0-9a-f]/ && (wanted == "" || $2 == wanted) { row = $0 } END { print row }' "${repo:?}/RELEASES")
  [ -n "$row" ] || die "RELEASES has no version '$1'" "Give a version from its second column."
  read -r commit version _ <<<"$row"
  out=${XDG_CACHE_HOME:-$HOME/.cache}/coxswain/releases/$commit/$version
}

# Waits until no other process builds this release. The lock lasts until the script exits.
lock_release() {
  mkdir -p "$out"
  exec 9>"$out/lock"
  flock 9
}

# Sets `tree` to a copy of the release's sources, which is removed when the script exits. It is inside `out`, so that a result
# enters the cache by an atomic rename.
unpack_release() {
  git -C "$repo" cat-file -e "$commit" ||
    die "this clone lacks the commit $commit of release $version" "Fetch the whole history: git fetch --unshallow"
  echo "building release $version from commit $commit" >&2
  tree=$out/sources
  trap 'rm -rf "$tree"' EXIT
  rm -rf "$tree"
  mkdir "$tree"
  git -C "$repo" archive "$commit" | tar -C "$tree" -x
  if [ -x "$tree/deploy/release.d/set-version" ]; then
    "$tree/deploy/release.d/set-version" "$version"
  else
    # The oldest release lacks that script.
    find "$tree" -name pom.xml -exec sed -i "s/${version%%-*}-SNAPSHOT/$version/" {} +
  fi
}

# Packages `tree` without tests, static analysis or an AOT cache.
package_release() { # [MAVEN OPTION...]
  if ! grep -q coxswain.aot "$tree/pom.xml"; then
    # The oldest release has no properties that turn off Error Prone and the AOT cache.
    sed -i 's|<arg>-Xplugin:ErrorProne.*</arg>|<arg>-proc:none</arg>|' "$tree/pom.xml"
    echo '#!/bin/sh' >"$tree/store-node/server/src/main/build/train-aot.sh"
  fi
  (
    cd "$tree" &&
      MAVEN_OPTS="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC ${MAVEN_OPTS:-}" ./mvnw --quiet --batch-mode -Dmaven.test.skip \
        -Dspotless.check.skip -Dcoxswain.checks=-proc:none -Dcoxswain.aot=false "$@" package
  ) >&2
}
