import collections
import itertools
import unittest

from applications import CLIENTS
from draw import (
    ENDPOINTS,
    FAULT_SECONDS,
    FAULTS,
    HEAVY_LIBRARIES,
    LIBRARIES,
    LIBRARIES_WITHOUT_LOGIN,
    LINK_FAULTS,
    PATTERNS,
    SINGLE_ENDPOINT_LIBRARIES,
    STRENGTHS,
    draw,
)

DRAWS = [draw(seed) for seed in range(3000)]


class DrawTest(unittest.TestCase):
    def test_a_seed_gives_the_same_draw_again(self):
        self.assertEqual(draw(7), DRAWS[7])
        self.assertEqual(len({(drawn.fault, drawn.clients) for drawn in DRAWS}), len(DRAWS))

    def test_every_fault_comes_with_every_pattern_and_strength(self):
        self.assertEqual({(drawn.fault.kind, drawn.fault.pattern) for drawn in DRAWS}, set(itertools.product(FAULTS, PATTERNS)))
        self.assertEqual({(drawn.fault.kind, drawn.fault.strength) for drawn in DRAWS if drawn.fault.strength},
                         {(kind, strength) for kind, (strengths, _) in STRENGTHS.items() for strength in strengths})

    def test_every_library_appears_and_has_an_application(self):
        libraries = {client.library for drawn in DRAWS for client in drawn.clients}
        self.assertEqual(libraries, {*LIBRARIES, *HEAVY_LIBRARIES} - {None})
        self.assertLessEqual(libraries, CLIENTS.keys())

    def test_clients_get_one_two_or_all_endpoints_or_a_proxy(self):
        kinds = {"proxy" if client.has_proxy else {1: "one", 2: "two", drawn.size: "all"}[len(set(client.members))] for drawn in DRAWS for client in drawn.clients}
        self.assertEqual(kinds, ENDPOINTS.keys())

    def test_episodes_are_in_order_and_end_in_time(self):
        for drawn in DRAWS:
            episodes = drawn.fault.episodes
            ends = [*(episode.start for episode in episodes[1:]), FAULT_SECONDS]
            for episode, end in zip(episodes, ends):
                self.assertGreater(episode.seconds, 0, drawn)
                self.assertLessEqual(round(episode.start + episode.seconds, 1), end, drawn)

    def test_a_pattern_afflicts_its_members(self):
        for drawn in DRAWS:
            at_once = {"all-members": drawn.size, "lost-quorum": drawn.size // 2 + 1}.get(drawn.fault.pattern, 1)
            self.assertEqual({len(set(episode.members)) for episode in drawn.fault.episodes}, {at_once}, drawn)
            turns = collections.Counter(episode.members for episode in drawn.fault.episodes)
            self.assertEqual(len(turns), min(drawn.size, turns.total()) if drawn.fault.pattern == "in-turn" else 1, drawn)

    def test_one_link_has_two_ends(self):
        faults = [drawn.fault for drawn in DRAWS if drawn.fault.peer is not None]
        self.assertEqual({fault.kind for fault in faults}, set(LINK_FAULTS))
        self.assertFalse([fault for fault in faults for episode in fault.episodes if fault.peer in episode.members])

    def test_a_mixed_cluster_has_members_of_both_builds(self):
        self.assertEqual({(drawn.size, len(drawn.released)) for drawn in DRAWS}, {(size, released) for size in (3, 5) for released in range(size)})

    def test_no_client_gets_what_its_library_cannot_use(self):
        for drawn in DRAWS:
            for client in drawn.clients:
                self.assertFalse(client.library in LIBRARIES_WITHOUT_LOGIN and drawn.has_password, drawn)
                self.assertFalse(client.library in SINGLE_ENDPOINT_LIBRARIES and not client.has_proxy and len(client.members) > 1, drawn)
