"""What `stress` does to a cluster. Each fault is a generator: it goes by the seconds since its beginning, and yields how hard it was."""

import contextlib
import itertools
import signal
import subprocess
import time

from cgroups import Group


def ramp(seconds):
    """From 0.2 to 2 within a minute."""
    return min(2.0, 0.2 + 0.03 * seconds)


def harder(seconds):
    """1 for 20 s, then twice as much every 20 s."""
    return 2 ** max(0, seconds / 20 - 1)


def pause(member, seconds):
    member.signal(signal.SIGSTOP)
    time.sleep(seconds)
    member.signal(signal.SIGCONT)


@contextlib.contextmanager
def running(*command):
    with subprocess.Popen(command) as process:
        try:
            yield process
        finally:
            process.terminate()


def slow_syncs(member, seconds, which="1+"):
    """etcd makes its system calls without a C library, so nothing can be preloaded."""
    return running("strace", "-qq", "-f", "-o", "/dev/null", "-p", str(member.process.pid), "-e", "trace=fsync,fdatasync",
                   "-e", f"inject=fsync,fdatasync:delay_enter={round(seconds * 1000)}ms:when={which}")


def leader_first(cluster):
    leader = cluster.leader()
    return sorted(cluster.members, key=lambda member: member is not leader)


def pauses(cluster, clock):
    while True:
        for member in leader_first(cluster):
            pause(member, size := ramp(clock()))
            time.sleep(0.3)
            yield f"{size:.1f} s"


def bad_leader(cluster, clock):
    bad = cluster.leader()
    while (size := ramp(2 * clock())) < 2:
        pause(bad, size)
        time.sleep(0.5)
        yield f"{size:.1f} s"


def stalls(cluster, clock):
    while True:
        for member in leader_first(cluster):
            with slow_syncs(member, size := ramp(clock())):
                time.sleep(size)
            yield f"{size:.1f} s"


def every_second_sync(cluster, clock):
    """The leader's are out of step with the others': followers of etcd that stall with their leader don't miss it."""
    while True:
        size = min(3.0, 0.5 * harder(clock()))
        with contextlib.ExitStack() as slowed:
            for member, which in zip(leader_first(cluster), ("1+2", "2+2", "2+2")):
                slowed.enter_context(slow_syncs(member, size, which))
            time.sleep(4)
        yield f"{size:.1f} s"


def quota(cluster, clock):
    """The leader shares 50 %, later 20 % and less, with ever more neighbours that spin; the period grows from 100 ms to the kernel's second."""
    with Group().child(f"coxswain-{cluster.folder.name}") as group, contextlib.ExitStack() as neighbours:
        for count in itertools.count(1):
            neighbours.enter_context(group.busy_loops(1))
            share, period_millis = 0.5 if clock() < 10 else max(0.05, 0.2 / harder(clock() - 20)), round(min(1000, 100 * harder(2 * clock())))
            group.limit(share, period_millis)
            with group.holding(cluster.leader().process.pid):
                time.sleep(5)
            yield f"{share:.0%} of {period_millis} ms, {count} neighbours"


def loss(cluster, clock):
    ports = ",".join(str(member.peer_port) for member in cluster.members)
    while True:
        share = min(0.3, min(0.05, 0.01 + clock() / 500) * harder(clock() / 2 + 10))
        rule = f"INPUT -p tcp -m multiport --ports {ports} -m statistic --mode random --probability {share:.3f} -j DROP".split()
        subprocess.run(["iptables", "-w", "-A", *rule], check=True)
        time.sleep(4)
        subprocess.run(["iptables", "-w", "-D", *rule], check=True)
        yield f"{share:.0%}"


def delay(cluster, clock):
    """Heartbeats that are all late elect nobody, so after 20 s spikes are added."""
    while True:
        spike = ramp(clock() - 20) if clock() > 20 else 0.1
        for seconds, lasting in ((spike, 0.3), (0.1, 2 + spike)):
            cluster.relays.delay(seconds, jitter=0.03)
            time.sleep(lasting)
        yield f"100 +- 30 ms, spikes of {spike:.1f} s"


def step(cluster, clock):
    while True:
        far = 0.25 * harder(clock())
        for round_trip, seconds in ((0.005, 2), (far, 5)):
            cluster.relays.delay(round_trip / 2)
            time.sleep(seconds)
        yield f"5 to {far * 1000:.0f} ms"


ALL = {fault.__name__.replace("_", "-"): fault for fault in (pauses, stalls, every_second_sync, quota, delay, loss, step, bad_leader)}
RELAYED = (delay, step)
