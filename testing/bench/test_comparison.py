import dataclasses
import unittest

from client_log import ClientLog, repeated_writes, stored_writes
from comparison import (
    DEAD_WATCHES,
    EARLY_REPEATS,
    ETCD,
    OURS,
    QUIET_WATCH_LAG,
    RELEASE,
    UNANSWERED,
    WATCH_LAG,
    Deficit,
    Value,
    deficits,
    is_worse,
    losses,
    measures,
    next_systems,
    with_total,
)
from draw import Client, Episode, Fault, draw

CUT = Fault("cut", None, "steady", (Episode(0, 20, (1,)),), None)
DRAW = dataclasses.replace(draw(1), fault=CUT, released=())
LEASES = "lost leases"


def run(measure=LEASES, **amounts):
    return {system: {"client": {measure: Value(amount)}} for system, amount in amounts.items()}


def leases(first, second):
    return with_total({"first": {LEASES: Value(first)}, "second": {LEASES: Value(second)}})


EVEN, WORSE = run(ours=0, etcd=0, release=0), run(ours=3, etcd=0, release=3)


class ChanceTest(unittest.TestCase):
    def test_a_share_of_failed_requests_must_differ_by_more_than_chance(self):
        for ours, other, expected in ((0, 0, False), (100, 100, False), (5, 0, False), (12, 0, True), (45, 33, False), (66, 33, True), (0, 33, False)):
            self.assertEqual(is_worse("failed puts", Value(ours, 100), Value(other, 100)), expected, (ours, other))

    def test_shares_are_compared_and_not_counts(self):
        self.assertFalse(is_worse("failed puts", Value(50, 200), Value(10, 40)))

    def test_a_count_is_worse_from_the_first_or_beyond_twice_as_many(self):
        for ours, other, expected in ((0, 0, False), (1, 0, True), (2, 1, False), (3, 1, True)):
            self.assertEqual(is_worse(LEASES, Value(ours), Value(other)), expected, (ours, other))

    def test_a_lag_has_a_margin(self):
        for ours, other, expected in ((3, 0.1, False), (6, 0.1, True), (22, 18, False), (20, 2, True)):
            self.assertEqual(is_worse(WATCH_LAG, Value(ours), Value(other)), expected, (ours, other))


class VerdictTest(unittest.TestCase):
    def test_either_rival_counts(self):
        self.assertEqual(deficits(WORSE), {Deficit("client", LEASES, ETCD)})
        self.assertEqual(deficits(run(ours=1, etcd=3, release=0)), {Deficit("client", LEASES, RELEASE)})

    def test_a_draw_that_looks_even_runs_once(self):
        self.assertCountEqual(next_systems(DRAW, []), [ETCD, RELEASE, OURS])
        self.assertEqual(next_systems(DRAW, [EVEN]), [])

    def test_a_deficit_is_repeated_with_its_rival_until_it_is_decided(self):
        self.assertEqual(next_systems(DRAW, [WORSE]), [ETCD, OURS])
        self.assertEqual(next_systems(DRAW, [WORSE, EVEN]), [ETCD, OURS])
        self.assertEqual(next_systems(DRAW, [WORSE, WORSE]), [])
        self.assertEqual(next_systems(DRAW, [WORSE, EVEN, EVEN]), [])

    def test_a_loss_is_the_same_deficit_in_two_runs(self):
        self.assertEqual(losses(DRAW, [WORSE, EVEN, WORSE]), [Deficit("client", LEASES, ETCD)])
        self.assertEqual(losses(DRAW, [WORSE, EVEN, EVEN]), [])
        self.assertEqual(losses(DRAW, [WORSE, run("repeated events", ours=1, etcd=0), EVEN]), [])

    def test_leases_that_different_clients_lose_are_one_loss(self):
        runs = [{OURS: leases(1, 0), ETCD: leases(0, 0)}, {OURS: leases(0, 1), ETCD: leases(0, 0)}]
        self.assertEqual(losses(DRAW, runs), [Deficit("all clients", LEASES, ETCD)])

    def test_as_many_lost_leases_at_other_clients_are_no_deficit(self):
        self.assertEqual(deficits({OURS: leases(1, 0), ETCD: leases(0, 1)}), set())
        self.assertEqual(deficits({OURS: leases(1, 1), ETCD: leases(0, 1)}), {Deficit("first", LEASES, ETCD)})

    def test_leases_count_only_in_a_pause_that_they_all_can_outlast(self):
        for seconds, count in ((4, 1), (8, 0)):
            paused = dataclasses.replace(DRAW, fault=Fault("pause", None, "steady", (Episode(0, seconds, (1,)),), None))
            self.assertEqual(len(losses(paused, 2 * [run(ours=1, etcd=0)])), count)

    def test_a_quiet_watcher_may_lag_behind_the_release_but_not_behind_etcd(self):
        self.assertEqual(next_systems(DRAW, [run(QUIET_WATCH_LAG, ours=10, etcd=10, release=0)]), [])
        self.assertEqual(losses(DRAW, 2 * [run(QUIET_WATCH_LAG, ours=10, etcd=0, release=0)]), [Deficit("client", QUIET_WATCH_LAG, ETCD)])
        self.assertEqual(losses(DRAW, 2 * [run(WATCH_LAG, ours=10, etcd=10, release=0)]), [Deficit("client", WATCH_LAG, RELEASE)])

    def test_a_late_watch_does_not_lose_against_a_dead_one(self):
        late = {"client": {WATCH_LAG: Value(10), DEAD_WATCHES: Value(0)}}
        for dead, expected in ((1, set()), (0, {Deficit("client", WATCH_LAG, RELEASE)})):
            self.assertEqual(deficits({OURS: late, RELEASE: {"client": {WATCH_LAG: Value(0), DEAD_WATCHES: Value(dead)}}}), expected)

    def test_repeated_writes_count_only_if_more_were_applied_without_a_response(self):
        def client(repeated, unanswered):
            return {"client": {"repeated writes": Value(repeated), UNANSWERED: Value(unanswered)}}
        self.assertEqual(deficits({OURS: client(3, 3), ETCD: client(1, 3)}), set())
        self.assertEqual(deficits({OURS: client(3, 3), ETCD: client(1, 1)}), {Deficit("client", "repeated writes", ETCD)})

    def test_one_write_may_be_under_way_when_a_disk_hangs(self):
        self.assertEqual([is_worse(EARLY_REPEATS, Value(ours), Value(0)) for ours in (1, 2)], [False, True])

    def test_a_mixed_cluster_and_the_tightest_limits_lose_only_against_the_release(self):
        def limited(kind, strength, victims=(1,), endpoints=(1,)):
            fault = Fault(kind, strength, "steady", (Episode(0, 20, victims),), None)
            return dataclasses.replace(DRAW, size=3, fault=fault, clients=(Client("client", "node", endpoints, False, 3),))
        def secured(drawn):
            return dataclasses.replace(drawn, has_tls=True, has_password=True)
        runs = 2 * [run(ours=1, etcd=0, release=0)]
        for drawn, rivals in ((dataclasses.replace(DRAW, released=(0,)), [RELEASE]),
                              (limited("cpu-quota", 5), [RELEASE]), (limited("cpu-quota", 10), [ETCD, RELEASE]),
                              (secured(limited("cpu-quota", 10)), [RELEASE]), (secured(limited("cpu-quota", 20)), [ETCD, RELEASE]),
                              (secured(limited("cpu-quota", 10, endpoints=(1, 0))), [ETCD, RELEASE]),
                              (limited("thin-link", 256), [RELEASE]), (limited("thin-link", 1000), [ETCD, RELEASE]),
                              (limited("thin-link", 256, endpoints=(1, 0)), [ETCD, RELEASE]), (limited("thin-link", 256, (1, 2), (0,)), [RELEASE])):
            self.assertEqual([loss.against for loss in losses(drawn, runs)], rivals)


class MeasuresTest(unittest.TestCase):
    LOG = """watch p/plain0 p/ 5
watch p/plain1 p/ 5
watch p/plain2 p/ 5
watch p/quiet0 p/rare 5
put 500000000 600000000 p/1 failed before the fault
put 1000000000 2000000000 p/1 6 p/1,,0,0,0
put 2000000000 3000000000 p/rare 7 p/rare,,0,0,0
put 3000000000 4000000000 p/2 failed timeout
get 3000000000 4000000000 p/1 7 p/1,1,6,6,1
stream 3000000000 4000000000 p/1 failed unavailable
event p/plain0 1000000000 p/0,1,5,5,1
event p/plain0 4000000000 p/1,1,6,6,1
event p/plain0 4000000000 p/rare,2,7,7,1
event p/plain0 5000000000 p/rare,2,7,7,1
event p/plain1 2000000000 p/1,1,6,6,1
event p/quiet0 12000000000 p/rare,2,7,7,1
flaw p/quiet0 empty-response
ended p/plain2 compacted
lost 12
"""

    def test_a_log_gives_every_measure(self):
        self.assertEqual(measures(ClientLog(self.LOG).figures(1, 10), 4, 3, 5), {
            "failed puts": Value(1, 3), "failed reads": Value(0, 1), "failed RangeStream reads": Value(1, 1), WATCH_LAG: Value(2), QUIET_WATCH_LAG: Value(9),
            "ended or silent watches": Value(2), "repeated events": Value(2), "empty watch responses": Value(1), "events without prev_kv": Value(0),
            LEASES: Value(1), "repeated writes": Value(4), "writes repeated during the fault": Value(3), UNANSWERED: Value(5)})

    def test_a_lag_can_include_the_duration_of_the_put(self):
        figures = ClientLog(self.LOG).figures(1, 10, lag_from_start=True)
        self.assertEqual((figures.watch_lag, figures.quiet_watch_lag), (3, 10))

    def test_a_quiet_lag_starts_with_the_first_attempt_of_its_put(self):
        log = ClientLog("""watch p/quiet0 p/rare 5
put 2000000000 9000000000 p/rare failed timeout
put 9000000000 12000000000 p/rare 7 p/rare,,0,0,0
event p/quiet0 12000000000 p/rare,9,7,7,1
""")
        self.assertEqual(log.figures(1, 10, lag_from_start=True).quiet_watch_lag, 10)

    def test_a_failed_put_does_not_hide_the_wait_of_a_watcher(self):
        log = ClientLog("""watch p/plain0 p/ 5
put 2000000000 9000000000 p/1 failed timeout
put 9000000000 9500000000 p/2 7 p/2,,0,0,0
event p/plain0 10000000000 p/2,9,7,7,1
""")
        self.assertEqual((log.figures(1, 10, lag_from_start=True).watch_lag, log.figures(1, 10).watch_lag), (8, 0.5))

    def test_a_write_is_repeated_if_its_value_is_stored_again(self):
        stored = ["p/1,100,2,2,1", "p/1,200,2,3,2", "p/1,100,2,4,3", "q/1,300,5,5,1", "q/1,300,5,6,2", "p/2,,7,7,1", "p/2,,7,8,2"]
        log = "".join(f"stored {state}\n" for state in stored)
        self.assertEqual([repeated_writes(log, "p/"), repeated_writes(log, "p/", through=4), repeated_writes(log, "p/", through=3)], [1, 1, 0])
        self.assertEqual(len(stored_writes(log, "p/")), 3)
