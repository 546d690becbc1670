#!/bin/sh
# Finishes target/coxswain-store after the jars were copied; run by the build with $1 = that directory and
# JAVA_HOME = the JDK of the build.
#  1. RocksDB's jar carries 15 native libraries (92 MB), and like Netty and BoringSSL it unpacks one into the temporary
#     directory at every start: keep the ones for this processor beside the jars, where the JVM loads them in
#     place. Those of the other (amd64 or arm64) are left in target/native, for its image.
#  2. Remove the signatures of Bouncy Castle's jars. An AOT cache cannot hold signed classes, and every start with TLS would
#     verify them. Only a JCE provider needs a signature, and the member installs none.
#  3. Record an AOT cache (train-aot.sh), unless $2 is false.
set -eu
dist=$1
lib=$dist/lib
native=$(dirname "$dist")/native
jar=$JAVA_HOME/bin/jar

case $(uname -m) in
  aarch64 | arm64) architecture=arm64 ;;
  *) architecture=amd64 ;;
esac

shrink_rocksdb() {
  rocksdb=$(ls "$lib"/rocksdbjni-*.jar)
  work=$dist/../rocksdb-repack
  rm -rf "$work" && mkdir -p "$work"
  (cd "$work" && "$jar" --extract --file "$rocksdb")
  mv "$work/librocksdbjni-linux64.so" "$native/amd64/"
  mv "$work/librocksdbjni-linux-aarch64.so" "$native/arm64/"
  rm -f "$work"/librocksdbjni-* "$rocksdb"
  "$jar" --create --file "$rocksdb" --date=2026-01-01T00:00:00Z -C "$work" .
  rm -rf "$work"
}

unpack_netty() { # PLATFORM ARCHITECTURE
  work=$dist/../netty-unpack
  rm -rf "$work" && mkdir -p "$work"
  for library in netty-transport-native-epoll netty-tcnative-boringssl-static; do
    (cd "$work" && "$jar" --extract --file "$(ls "$lib/$library"-*-"$1".jar)" META-INF/native)
  done
  mv "$work"/META-INF/native/*.so "$native/$2/"
  rm -rf "$work"
}

case $(uname -s) in
  Linux)
    rm -rf "$native" && mkdir -p "$native/amd64" "$native/arm64" "$lib/native"
    shrink_rocksdb
    "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -Duser.timezone=UTC "$(dirname "$0")/Unsign.java" "$lib"/bc*-jdk18on-*.jar
    unpack_netty linux-x86_64 amd64
    unpack_netty linux-aarch_64 arm64
    mv "$native/$architecture"/*.so "$lib/native/"
    rmdir "$native/$architecture"
    rm -f "$lib/coxswain-store.aot"
    [ "$2" = false ] || "$(dirname "$0")/train-aot.sh" "$dist"
    ;;
  *) echo "finish-package: a member runs on Linux; this package is left as it is" >&2 ;;
esac
