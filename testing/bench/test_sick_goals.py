import collections
import dataclasses
import unittest

from client_log import ClientLog
from sick_goals import Row, broken_bounds, missed_targets

FLAWLESS = dataclasses.replace(ClientLog("").figures(0, 30), sent=collections.Counter(put=100))


def row(system="ours", seconds=30, recovered=29, is_redirected=True, failed=0, **figures):
    seen = dataclasses.replace(FLAWLESS, failed=collections.Counter(put=failed), **figures)
    return Row(system, "link-cut", "go", seen, seconds, 3, 0, 5, 10, recovered, is_healthy=False, is_redirected=is_redirected)


def verdict(*rows):
    return "broken" if broken_bounds(rows) else "missed" if missed_targets(rows) else "met"


class GoalsTest(unittest.TestCase):
    def test_a_target_is_missed_before_its_bound_is_broken(self):
        self.assertEqual([verdict(row(failed=failed)) for failed in (2, 10, 33)], ["met", "missed", "broken"])
        self.assertEqual([verdict(row(watch_lag=lag)) for lag in (2, 10, 40)], ["met", "missed", "broken"])

    def test_a_short_fault_bounds_the_recovery_and_not_the_share(self):
        self.assertEqual(verdict(row(seconds=5, recovered=4, failed=60)), "met")
        self.assertEqual(verdict(row(seconds=5, recovered=40)), "broken")

    def test_a_quiet_watcher_may_stay_but_must_get_its_events(self):
        self.assertEqual(verdict(row(quiet_watch_lag=60)), "met")
        self.assertEqual(verdict(row(silent_watches=1)), "broken")

    def test_a_response_that_nobody_asked_for_fails_every_run(self):
        self.assertEqual(verdict(row(is_redirected=False, flaws=collections.Counter(["empty-response"]))), "broken")

    def test_one_fault_may_cost_leases(self):
        self.assertEqual(verdict(row(lost_leases=3), row()), "missed")
        self.assertEqual(verdict(row(lost_leases=1), row(lost_leases=1)), "broken")

    def test_a_client_with_one_endpoint_is_compared_with_etcd(self):
        self.assertEqual([verdict(row("etcd", failed=50), row(is_redirected=False, failed=failed)) for failed in (50, 60, 99)], ["met", "missed", "broken"])
