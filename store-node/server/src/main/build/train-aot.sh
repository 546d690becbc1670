#!/bin/sh
# Records an AOT cache in the package $1 by running a member once: its warm-up on three members with and without TLS, then
# heavy load (TrainingLoad). The cache holds loaded classes and profiles of hot methods. It fits
# only the Java that recorded it (JAVA_HOME) and jars of the same dates, so the image, which has both of its own,
# records one too. A member without a cache works just the same, so a failure here only costs that.
set -eu
lib=$1/lib
run=$(mktemp -d)

rm -f "$lib/coxswain-store.aot"
# Adapters are machine code for this very processor; Java 25 would run them on an older one too, and die of SIGILL.
portable="-XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching"
COXSWAIN_STORE_JAVA_OPTS="-XX:AOTCacheOutput=$lib/coxswain-store.aot $portable -Xlog:aot=error" \
  "$1/bin/coxswain-store" --data-dir="$run/data" --name=training --warm-up=training \
  --listen-client-urls=http://127.0.0.1:0 --advertise-client-urls=http://127.0.0.1:0 \
  --listen-peer-urls=http://127.0.0.1:0 --initial-advertise-peer-urls=http://127.0.0.1:1 \
  >"$run/out" 2>&1 &
pid=$!
waited=0
until grep -qsE 'JIT warm-up (finished|failed)' "$run/out"; do
  if ! kill -0 "$pid" 2>/dev/null || [ "$waited" -ge 1000 ]; then
    echo "train-aot: no AOT cache, because the training member did not finish its warm-up; see $run/out" >&2
    kill -9 "$pid" 2>/dev/null || true
    exit 0
  fi
  sleep 0.5
  waited=$((waited + 1))
done
incomplete() { # STEP LOG
  echo "train-aot: $1 failed, so the AOT cache is incomplete. Members work but warm up more slowly; build again on an idle machine. Its output:"
  tail -n 12 "$2"
}
grep -q 'JIT warm-up finished' "$run/out" || incomplete "the warm-up" "$run/out" >&2
port=$(sed -n 's/.*listening for clients.*"address":"[^"]*:\([0-9]*\)".*/\1/p' "$run/out" | head -n 1)
"$(readlink "/proc/$pid/exe")" -cp "$lib/*" -XX:TieredStopAtLevel=1 --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED \
  io.coxswain.server.node.training.TrainingLoad 127.0.0.1 "$port" >"$run/load" 2>&1 || incomplete TrainingLoad "$run/load" >&2
kill -TERM "$pid"
wait "$pid" || true
if [ -s "$lib/coxswain-store.aot" ]; then
  rm -r "$run"
else
  echo "train-aot: no AOT cache was written; see $run/out" >&2
fi
