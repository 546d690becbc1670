"""HAProxy in the role of a Kubernetes Service: new connections go to ready members, and open ones stay where they are."""

import contextlib
import dataclasses
import pathlib
import socket
import subprocess
from collections.abc import Iterator, Sequence

from servers import Cluster, Member, free_port
from sick_cluster import SWITCH_ADDRESS, wait_for

PROBE = "inter 2s fall 2 rise 1"  # as in the operator's pods


@dataclasses.dataclass(frozen=True)
class Proxy:
    url: str
    members: Sequence[Member]
    admin_socket: pathlib.Path

    def use_all_members(self) -> None:
        """Until then, every connection goes to the first member. Otherwise chance would decide which of a client's connections a fault hits."""
        with socket.socket(socket.AF_UNIX) as admin:
            admin.connect(str(self.admin_socket))
            admin.sendall(";".join(f"set weight store/{member.name} 1" for member in self.members).encode() + b"\n")
            if error := admin.makefile().read().strip():
                raise SystemExit(f"HAProxy rejected the weights of its members: {error}")


@contextlib.contextmanager
def readiness_proxy(cluster: Cluster, members: Sequence[Member], log: pathlib.Path) -> Iterator[Proxy]:
    port = free_port()
    admin_socket = cluster.folder / f"proxy-{port}"
    check = f"check {PROBE}" + (" check-ssl verify none" if cluster.tls else "")
    settings = ["listen store", "mode tcp", f"bind {SWITCH_ADDRESS}:{port}", "log stdout format raw daemon", "balance roundrobin", "option httpchk GET /readyz",
                "timeout connect 2s", "timeout check 8s", "timeout client 1h", "timeout server 1h",
                *(f"server {member.name} {member.host}:{member.client_port} weight {int(member is members[0])} {check}" for member in members)]
    config = log.with_suffix(".cfg")
    config.write_text("\n".join(["global", "maxconn 1000", "nbthread 1", f"stats socket {admin_socket} level admin", *settings, ""]))

    def listens() -> bool:
        if process.poll() is not None:
            raise SystemExit(f"HAProxy has exited:\n{log.read_text()}")
        return f":{port:04X} 00000000:0000 0A" in pathlib.Path("/proc/self/net/tcp").read_text()

    with log.open("w") as output, subprocess.Popen(["haproxy", "-db", "-f", config], stdout=output, stderr=output) as process:
        try:
            wait_for("HAProxy", listens)
            yield Proxy(f"http{'s' if cluster.tls else ''}://{SWITCH_ADDRESS}:{port}", members, admin_socket)
        finally:
            process.kill()
