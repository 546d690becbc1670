"""Delays the peer traffic of members on loopback, with the harness's relay."""

import subprocess
from collections.abc import Sequence

from servers import ROOT, Member


class Relays:
    """One relay before each member's peer port. Create them before the members start; they exit with this process."""

    def __init__(self, members: Sequence[Member]) -> None:
        command = [str(ROOT / "testing/bin/relay"), "forward", *(str(member.peer_port) for member in members)]
        self.process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        for member, port in zip(members, self._response().split(), strict=True):
            member.relay_port = int(port)

    def delay(self, seconds: float, jitter: float = 0) -> None:
        """Makes every byte arrive `seconds` +- `jitter` later, in each direction."""
        print(round(max(0, seconds - jitter) * 1e9), round(2 * jitter * 1e9), file=self.process.stdin, flush=True)
        self._response()

    def _response(self) -> str:
        assert self.process.stdout
        line: str = self.process.stdout.readline()
        if not line:
            raise SystemExit("the relay has exited; its error is above")
        return line
