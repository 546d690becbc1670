"""The Python applications of `sick-member`: python_application.py etcd3|etcd3gw PREFIX ENDPOINT

Each uses its library as applications.py describes, and prints the records of client_log.py. Both libraries take one endpoint.
"""

import base64
import contextlib
import importlib
import itertools
import os
import sys
import threading
import time
import traceback
import urllib.parse
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Any

INTERVAL_SECONDS = int(os.environ["INTERVAL_MILLIS"]) / 1000
LEASE_SECONDS = 10
VALUE_BYTES = 2048
KEYS = 32
REQUESTS_IN_FLIGHT_MAX = 512

OnEvent = Callable[[bytes, int], None]


def record(*fields: object) -> None:
    os.write(sys.stdout.fileno(), (" ".join(map(str, fields)).replace("\n", " ") + "\n").encode())


class Etcd3:
    """The gRPC client."""

    def __init__(self, url: urllib.parse.ParseResult) -> None:
        password = os.environ.get("PASSWORD")
        self.client = importlib.import_module("etcd3").client(
            url.hostname, url.port, ca_cert=os.environ.get("CA_FILE"), user=password and "root", password=password)

    def put(self, key: str, value: str) -> int:
        return int(self.client.put(key, value).header.revision)

    def get(self, key: str) -> int:
        return int(self.client.get_response(key).header.revision)

    def watch(self, name: str, prefix: str, on_event: OnEvent) -> None:
        def deliver(response: Any) -> None:
            if isinstance(response, Exception):
                record("ended", name, repr(response))
                return
            for event in response.events:
                on_event(event.key, event.mod_revision)
        self.client.add_watch_prefix_callback(prefix, deliver)

    def grant(self) -> Callable[[], int]:
        """Returns the renewal, which returns the TTL."""
        lease = self.client.lease(LEASE_SECONDS)
        return lambda: int(lease.refresh()[0].TTL)


class Etcd3gw:
    """OpenStack's JSON client. It has no login, and its put and get hide the revision."""

    def __init__(self, url: urllib.parse.ParseResult) -> None:
        self.client = importlib.import_module("etcd3gw").client(
            url.hostname, url.port, protocol=url.scheme, ca_cert=os.environ.get("CA_FILE"), api_path="/v3/")
        self.client.session.trust_env = False  # A CA bundle in the environment would replace ca_cert.
        if password := os.environ.get("PASSWORD"):
            self.client.session.headers["Authorization"] = self.post("/auth/authenticate", name="root", password=password)["token"]

    def post(self, path: str, **body: str) -> Any:
        return self.client.post(self.client.get_url(path), json=body)

    def revision(self, path: str, **fields: str) -> int:
        return int(self.post(path, **{name: base64.b64encode(text.encode()).decode() for name, text in fields.items()})["header"]["revision"])

    def put(self, key: str, value: str) -> int:
        return self.revision("/kv/put", key=key, value=value)

    def get(self, key: str) -> int:
        return self.revision("/kv/range", key=key)

    def watch(self, name: str, prefix: str, on_event: OnEvent) -> None:
        events, _ = self.client.watch_prefix(prefix)

        def deliver() -> None:
            for event in events:
                on_event(event["kv"]["key"], int(event["kv"]["mod_revision"]))
            record("ended", name)
        threading.Thread(target=deliver, daemon=True).start()

    def grant(self) -> Callable[[], int]:
        lease = self.client.lease(LEASE_SECONDS)
        return lambda: int(lease.refresh())


class Application:
    def __init__(self, library: Etcd3 | Etcd3gw, prefix: str) -> None:
        self.library, self.prefix, self.last_key = library, prefix, f"{prefix}rare-last"
        self.caught_up = threading.Event()
        self.waiting: dict[int, tuple[str, str]] = {}  # the kind and key of each open request, by its start
        self.pool = ThreadPoolExecutor(REQUESTS_IN_FLIGHT_MAX)

    def request(self, kind: str, key: str) -> bool:
        self.waiting[start := time.monotonic_ns()] = kind, key
        outcome: int | str
        try:
            outcome = self.library.put(key, str(start).ljust(VALUE_BYTES)) if kind == "put" else self.library.get(key)
        except Exception as error:  # noqa: BLE001 - the libraries' errors have no other common class
            outcome = f"failed {error!r}"
        self.finish(start, outcome)
        return isinstance(outcome, int)

    def finish(self, start: int, outcome: int | str) -> None:
        if request := self.waiting.pop(start, None):
            record(request[0], start, time.monotonic_ns(), request[1], outcome)

    def watch(self) -> None:
        name = f"{self.prefix}plain0"

        def on_event(key: bytes, revision: int) -> None:
            record("event", name, time.monotonic_ns(), f"{key.decode()},,0,{revision},0")
            if key.decode() == self.last_key:
                self.caught_up.set()
        record("watch", name, self.prefix, self.library.get(self.prefix))
        self.library.watch(name, self.prefix, on_event)

    def hold_lease(self, renew: Callable[[], int]) -> None:
        while True:
            with contextlib.suppress(Exception):  # The next renewal may succeed.
                if renew() <= 0:
                    record("lost", self.prefix)
                    return
                time.sleep(LEASE_SECONDS / 3 - INTERVAL_SECONDS)
            time.sleep(INTERVAL_SECONDS)

    def run(self, deadline: int | None, catch_up_seconds: int) -> None:
        self.watch()
        renew = self.library.grant()
        self.library.client.timeout = deadline  # A slow start must not fail the setup.
        self.pool.submit(self.hold_lease, renew)
        standard_input = self.pool.submit(sys.stdin.read)
        for number in itertools.takewhile(lambda _: not standard_input.done(), itertools.count()):
            self.pool.submit(self.request, "put", f"{self.prefix}{(number + 1) % KEYS}")
            self.pool.submit(self.request, "get", f"{self.prefix}{number % KEYS}")
            time.sleep(INTERVAL_SECONDS)
        give_up = time.monotonic() + catch_up_seconds
        while self.waiting and time.monotonic() < give_up:
            time.sleep(INTERVAL_SECONDS)
        for start in list(self.waiting):
            self.finish(start, "failed without a response")
        while not self.request("put", self.last_key):
            time.sleep(INTERVAL_SECONDS)
        self.caught_up.wait(catch_up_seconds)


def main() -> None:
    name, prefix, endpoint = sys.argv[1:]
    url, deadline = urllib.parse.urlparse(endpoint), int(os.environ["DEADLINE_SECONDS"]) or None
    try:
        Application(Etcd3(url) if name == "etcd3" else Etcd3gw(url), prefix).run(deadline, int(os.environ["CATCH_UP_SECONDS"]))
    except Exception:  # noqa: BLE001 - it is printed
        traceback.print_exc()
        os._exit(1)
    os._exit(0)  # An ordinary exit would wait for the libraries' threads, which do not end.


if __name__ == "__main__":
    main()
