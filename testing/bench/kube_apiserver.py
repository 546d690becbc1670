"""A kube-apiserver on a cluster under test. Needs openssl."""

import collections
import contextlib
import http.client
import json
import pathlib
import ssl
import subprocess
import time
from collections.abc import Iterator

from servers import Cluster, certificate, free_port

CORE = "/api/v1/namespaces/default"
STARTUP_SECONDS_MAX = 180


class ApiServer:
    def __init__(self, cluster: Cluster, programs: pathlib.Path, *flags: str, urls: str | None = None) -> None:
        self.folder, self.port = cluster.folder, free_port()
        self.took: dict[str, list[float]] = collections.defaultdict(list)
        cert, key = certificate(self.folder)
        (self.folder / "tokens").write_text("sesame,bench,bench,system:masters\n")
        self.trust = ssl.create_default_context(cafile=cert)
        self.command: list[str | pathlib.Path] = [
            programs / "kube-apiserver", f"--etcd-servers={urls or cluster.urls()}", "--bind-address=127.0.0.1", f"--secure-port={self.port}",
            f"--tls-cert-file={cert}", f"--tls-private-key-file={key}", f"--token-auth-file={self.folder / 'tokens'}",
            "--service-account-issuer=bench", f"--service-account-key-file={cert}", f"--service-account-signing-key-file={key}",
            "--service-cluster-ip-range=10.0.0.0/24", "--advertise-address=192.0.2.1", "--disable-admission-plugins=ServiceAccount", *flags]

    @contextlib.contextmanager
    def running(self) -> Iterator["ApiServer"]:
        log = self.folder / "apiserver.log"
        with open(log, "ab") as output, subprocess.Popen(self.command, stdout=output, stderr=output) as process:
            try:
                deadline = time.monotonic() + STARTUP_SECONDS_MAX
                while not self.is_ready():
                    if process.poll() is not None or time.monotonic() > deadline:
                        raise SystemExit(f"kube-apiserver did not get ready. The end of its log:\n{log.read_text()[-1500:]}")
                    time.sleep(0.5)
                yield self
            finally:
                process.kill()

    def is_ready(self) -> bool:
        self.connection = self.connect(60)
        try:
            self.ask("GET", "/readyz")
            self.ask("GET", CORE)
        except OSError:
            return False
        return True

    def connect(self, timeout: float | None) -> http.client.HTTPSConnection:
        return http.client.HTTPSConnection("127.0.0.1", self.port, timeout=timeout, context=self.trust)

    def ask(self, method: str, path: str, body: object = None) -> None:
        send(self.connection, method, path, body).read()


def send(connection: http.client.HTTPSConnection, method: str, path: str, body: object = None) -> http.client.HTTPResponse:
    """Raises OSError unless the request succeeds."""
    kind = "application/merge-patch+json" if method == "PATCH" else "application/json"
    connection.request(method, path, json.dumps(body) if body else None, {"Authorization": "Bearer sesame", "Content-Type": kind})
    response = connection.getresponse()
    if response.status >= 300:
        raise OSError(f"{method} {path} returned {response.status}: {response.read()[:300]!r}")
    return response
