# shellcheck shell=bash disable=SC2154 # deploy/release has the settings
# Checksums, their signature, and the comparison with a release that is made again.

sign() { gpg --quiet --batch --local-user "$key" --armor --detach-sign --output "$1.asc" "$1"; }

check_key() {
  [ -n "$key" ] || return 0
  touch "$work/trial"
  sign "$work/trial" || die "GnuPG cannot sign with the key $key" "gpg --list-secret-keys shows those it has."
}

# No two recordings of an AOT cache are alike, so the original's is taken.
check_original() {
  local archive
  [ -n "$original" ] || return 0
  archive=$original/coxswain-store-$version-linux-$(own_architecture).tar.gz
  if [ ! -r "$original/SHA256SUMS" ] || ! tar -xOf "$archive" coxswain-store/lib/coxswain-store.aot >"$work/coxswain-store.aot"; then
    die "$original holds no release $version that was made on $(own_architecture)" "SHA256SUMS and ${archive##*/} are needed there."
  fi
}

# The scan tells of a day, not of the tag: it is left out.
make_checksums() {
  (cd "$files" && find . -type f -not -name scan.txt -printf '%P\n' | sort | xargs sha256sum) >"$work/SHA256SUMS"
  mv "$work/SHA256SUMS" "$files/"
  [ -z "$key" ] || sign "$files/SHA256SUMS"
}

compare_with_original() {
  [ -n "$original" ] || return 0
  diff "$original/SHA256SUMS" "$out/SHA256SUMS" >&2 ||
    die "these files differ from those in $original" "Were the options the same? The two SBOMs name the JDKs and the system's packages."
  step "all $(wc -l <"$out/SHA256SUMS") checksums are those of $original"
}
