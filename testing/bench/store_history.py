"""Every event of a store, which `sick-member` reads before it compacts them."""

import base64
import json
import pathlib
import re

from servers import Member, encoded
from sick_cluster import PATIENCE_SECONDS, request, retried, status


class StoreHistory:
    def __init__(self, log: pathlib.Path) -> None:
        self.log, self.revision = log, 1

    def read_all(self, member: Member) -> None:
        retried("the history", lambda: self.read(member, PATIENCE_SECONDS))

    def read(self, member: Member, seconds: float) -> None:
        """Appends the new events to the log, as records of client_log.py. Values other than those of the checked clients are left out."""
        newest = status(member, "revision", seconds)
        everything = {"create_request": {"key": encoded(b"\0"), "range_end": encoded(b"\0"), "start_revision": self.revision + 1}}
        with request(member, "/v3/watch", everything, seconds) as stream, self.log.open("a") as log:
            while self.revision < newest:
                line = stream.readline()
                if not line.endswith(b"\n") or "result" not in (response := json.loads(line)):
                    raise OSError(f"{member.name} ended the watch of the history: {line[:200]!r}")
                for kv in (event["kv"] for event in response["result"].get("events", [])):
                    key, value = base64.b64decode(kv["key"]).decode(), base64.b64decode(kv.get("value", "")).strip()
                    state = re.sub("[ ,]", "_", key), value.decode() if value.isdigit() else "", kv.get("create_revision", "0"), kv["mod_revision"], kv.get("version", "0")
                    print("stored", ",".join(state), file=log)
                    self.revision = int(kv["mod_revision"])

    def compact(self, member: Member, seconds: float = 5) -> bool:
        """Compacts what has been read. Afterwards, a quiet watch can resume only if it learns of a newer revision than that of its creation."""
        try:
            return bool(member.call("/v3/kv/compaction", {"revision": self.revision}, seconds))
        except OSError as error:
            return "has been compacted" in str(error)
