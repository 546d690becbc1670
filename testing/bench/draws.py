"""`sick-member --draws`: runs each draw on etcd, the last release and this build, and reports the losses."""

import argparse
import collections
import ctypes
import json
import multiprocessing
import multiprocessing.synchronize
import os
import pathlib
import shlex
import subprocess
import threading
import time
import traceback
from collections.abc import Sequence

from applications import CLIENTS
from comparison import (
    ETCD,
    OURS,
    RELEASE,
    SYSTEMS,
    Deficit,
    Outcome,
    Run,
    Value,
    deficits,
    intention,
    losses,
    next_systems,
    unintended,
)
from draw import Draw, draw
from draw_run import Programs, run_draw
from servers import binary
from sick_cluster import released_launcher

CLONE_NEWNS, CLONE_NEWNET = 0x20000, 0x40000000
ABORTED_RUNS_MAX = 1
FORK = multiprocessing.get_context("fork")


class Aborted(Exception):
    """A run did not reach its end."""


def isolate() -> None:
    """Unlike network.isolate, it keeps this process, and with it the programs that are already installed."""
    if ctypes.CDLL(None, use_errno=True).unshare(CLONE_NEWNS | CLONE_NEWNET):
        raise OSError(ctypes.get_errno(), "the namespaces could not be created")
    subprocess.run(["mount", "--make-rprivate", "/"], check=True)
    os.setsid()  # A kernel that schedules by session then gives each system the same share of CPU.
    os.environ["COXSWAIN_OWN_NETWORK"] = "1"
    os.environ["no_proxy"] = os.environ["no_grpc_proxy"] = "*"


def run_system(drawn: Draw, system: str, programs: Programs, logs: pathlib.Path, barrier: multiprocessing.synchronize.Barrier) -> None:
    """The body of a child process. It leaves outcome.json or error.txt."""
    try:
        isolate()
        (logs / "outcome.json").write_text(json.dumps(run_draw(drawn, system, programs, logs, barrier.wait), indent=1))
    except threading.BrokenBarrierError:
        pass  # The system that broke it reports its error.
    except BaseException as error:  # noqa: BLE001 - the parent reports it, also a SystemExit
        barrier.abort()
        (logs / "error.txt").write_text(f"{error!r:.200}\n\n{traceback.format_exc()}")


def read_outcome(logs: pathlib.Path) -> Outcome:
    return {client: {measure: Value(*value) for measure, value in values.items()} for client, values in json.loads((logs / "outcome.json").read_text()).items()}


def run_side_by_side(drawn: Draw, systems: Sequence[str], programs: Programs, logs: pathlib.Path) -> Run:
    barrier = FORK.Barrier(len(systems))
    children = [FORK.Process(target=run_system, args=(drawn, system, programs, logs / system, barrier), daemon=True) for system in systems]
    for system, child in zip(systems, children):
        (logs / system).mkdir(parents=True)
        child.start()
    for child in children:
        child.join()
    if not all((logs / system / "outcome.json").exists() for system in systems):
        raise Aborted("; ".join(f"{file}: {file.read_text().splitlines()[0]}" for file in logs.glob("*/error.txt")))
    return {system: read_outcome(logs / system) for system in systems}


def describe(deficit: Deficit, runs: Sequence[Run]) -> str:
    def values(system: str) -> str:
        return ", ".join(str(run[system][deficit.client].get(deficit.measure, "-")) for run in runs if system in run)
    return f"{deficit.client}, {deficit.measure}: {OURS} {values(OURS)}; {deficit.against} {values(deficit.against)}"


def decide(drawn: Draw, programs: Programs, logs: pathlib.Path, at_once: int) -> str:
    """Runs a draw until it is decided, and returns the verdict."""
    runs: list[Run] = []
    aborted = 0
    while systems := next_systems(drawn, runs):
        folder = logs / f"run-{len(runs) + aborted + 1}"
        try:
            runs.append({system: outcome for start in range(0, len(systems), at_once)
                         for system, outcome in run_side_by_side(drawn, systems[start:start + at_once], programs, folder).items()})
        except Aborted as error:
            print(f"  ABORTED {error}", flush=True)
            if (aborted := aborted + 1) > ABORTED_RUNS_MAX:
                return "ERROR"
    lost = losses(drawn, runs)
    for deficit in sorted(deficits(runs[0])):
        if reason := intention(drawn, deficit):
            print(f"  intended: {describe(deficit, runs)} ({reason})")
    for deficit in sorted(unintended(drawn, runs)):
        print(f"  {'LOSS' if deficit in lost else 'once'}: {describe(deficit, runs)}")
    return "LOSS" if lost else "ok"


def repeating_command(seed: int, options: argparse.Namespace) -> str:
    launchers = [f"--{flag}={path}" for flag, path in (("launcher", options.launcher), ("release-launcher", options.release_launcher)) if path]
    return shlex.join(["testing/bench/sick-member", "--draws", "1", "--seed", str(seed), *launchers])


def run_draws(options: argparse.Namespace, logs: pathlib.Path) -> int:
    draws = [draw(options.seed + number) for number in range(options.draws)]
    if options.print:
        print(*draws, sep="\n")
        return 0
    launchers = {ETCD: binary("etcd"), RELEASE: options.release_launcher or released_launcher(), OURS: options.launcher or binary("ours")}
    programs = Programs(launchers, {library: CLIENTS[library].install() for library in {client.library for drawn in draws for client in drawn.clients}})
    # In a member's first minute, the optimizing compiler and its profiling would take more CPU than the requests.
    os.environ.setdefault("COXSWAIN_STORE_JAVA_OPTS", "-XX:TieredStopAtLevel=1")
    at_once = options.side_by_side or (len(SYSTEMS) if len(os.sched_getaffinity(0)) > 1 else 1)
    print(f"Logs: {logs}")
    seeds = collections.defaultdict(list)
    for drawn in draws:
        print(f"\n{drawn}", flush=True)
        began = time.monotonic()
        verdict = decide(drawn, programs, logs / str(drawn.seed), at_once)
        seeds[verdict].append(drawn.seed)
        print(f"  {verdict} after {time.monotonic() - began:.0f} s, load average {os.getloadavg()[0]:.1f}: {repeating_command(drawn.seed, options)}", flush=True)
    print("", *(f"{verdict}: {len(found)} of {len(draws)}, seeds {' '.join(map(str, found))}" for verdict, found in seeds.items()), sep="\n")
    return int(set(seeds) != {"ok"})
