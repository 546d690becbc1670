"""Delays traffic on loopback, with the harness's relay."""

import subprocess
from collections.abc import Sequence

from servers import ROOT, Member


class Relays:
    """One relay before each of the target ports. They exit with this process."""

    def __init__(self, targets: Sequence[int]) -> None:
        command = [str(ROOT / "testing/bin/relay"), "forward", *map(str, targets)]
        self.process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self.ports = [int(port) for port in self._response().split()]

    @classmethod
    def between(cls, members: Sequence[Member]) -> "Relays":
        """Relays for the peer traffic of members that have not started yet."""
        relays = cls([member.peer_port for member in members])
        for member, port in zip(members, relays.ports, strict=True):
            member.relay_port = port
        return relays

    def delay(self, seconds: float, jitter: float = 0) -> None:
        """Makes every byte arrive `seconds` +- `jitter` later, in each direction."""
        print(round(max(0, seconds - jitter) * 1e9), round(2 * jitter * 1e9), file=self.process.stdin, flush=True)
        self._response()

    def reset(self) -> None:
        """Resets each open connection when it next carries data."""
        print("reset", file=self.process.stdin, flush=True)
        self._response()

    def _response(self) -> str:
        assert self.process.stdout
        line: str = self.process.stdout.readline()
        if not line:
            raise SystemExit("the relay has exited; its error is above")
        return line
