"""HAProxy in the role of a Kubernetes Service: new connections go to ready members, and open ones stay where they are."""

import contextlib
import pathlib
import subprocess
from collections.abc import Iterator, Sequence

from servers import Cluster, Member, free_port
from sick_cluster import SWITCH_ADDRESS, wait_for

PROBE = "inter 2s fall 2 rise 1"  # as in the operator's pods


@contextlib.contextmanager
def readiness_proxy(cluster: Cluster, members: Sequence[Member], log: pathlib.Path) -> Iterator[str]:
    """Yields its URL. It takes the members in turn, so a client with its own proxy starts at the same members in every run."""
    port = free_port()
    check = f"check {PROBE}" + (" check-ssl verify none" if cluster.tls else "")
    settings = ["listen store", "mode tcp", f"bind {SWITCH_ADDRESS}:{port}", "log stdout format raw daemon", "balance roundrobin", "option httpchk GET /readyz",
                "timeout connect 2s", "timeout check 8s", "timeout client 1h", "timeout server 1h",
                *(f"server {member.name} {member.host}:{member.client_port} {check}" for member in members)]
    config = log.with_suffix(".cfg")
    config.write_text("\n".join(["global", "maxconn 1000", "nbthread 1", *settings, ""]))

    def listens() -> bool:
        """A test connection would take a member's turn."""
        if process.poll() is not None:
            raise SystemExit(f"HAProxy has exited:\n{log.read_text()}")
        return f":{port:04X} 00000000:0000 0A" in pathlib.Path("/proc/self/net/tcp").read_text()

    with log.open("w") as output, subprocess.Popen(["haproxy", "-db", "-f", config], stdout=output, stderr=output) as process:
        try:
            wait_for("HAProxy", listens)
            yield f"http{'s' if cluster.tls else ''}://{SWITCH_ADDRESS}:{port}"
        finally:
            process.kill()
