"""PostgreSQL under Patroni. Needs root, and Debian's postgresql and python3-venv."""

import json
import pathlib
import signal
import subprocess
import urllib.request
from collections.abc import Mapping, Sequence
from typing import Any

import servers

PASSWORD = "sesame"
TTL_SECONDS = 20
NEWEST = "4.1.6"


def find_binaries() -> pathlib.Path:
    found = sorted(pathlib.Path("/usr/lib/postgresql").glob("*/bin"))
    if not found:
        raise SystemExit("there is no PostgreSQL: apt-get install postgresql")
    return found[-1]


def install(version: str = NEWEST) -> pathlib.Path:
    """Fetches Patroni from PyPI once. The user postgres must be able to read it and its Python, so both are outside any home directory."""
    program = pathlib.Path(f"/var/cache/coxswain/patroni-{version}/bin/patroni")
    if not program.exists():
        subprocess.run(["/usr/bin/python3", "-m", "venv", program.parents[1]], check=True)
        subprocess.run([program.with_name("pip"), "install", "-q", f"patroni[etcd3]=={version}", "psycopg2-binary"], check=True)
    return program


class Postgres:
    """A PostgreSQL under Patroni."""

    def __init__(self, binaries: pathlib.Path, number: int, folder: pathlib.Path, store: Mapping[str, object], host: str = "127.0.0.1",
                 prefix: Sequence[str] = (), version: str = NEWEST, scope: str = "trial") -> None:
        self.host, self.prefix = host, prefix
        self.port, self.rest = servers.free_port(), servers.free_port()
        self.log = folder / f"pg{number}.log"
        folder = folder / f"pg{number}"
        folder.mkdir()
        settings = {
            "scope": scope,
            "name": f"pg{number}",
            "restapi": {"listen": f"{host}:{self.rest}", "connect_address": f"{host}:{self.rest}"},
            "etcd3": store,
            "bootstrap": {"dcs": {"ttl": TTL_SECONDS, "loop_wait": 5, "retry_timeout": 5},
                          "initdb": [{"encoding": "UTF8"}, "data-checksums"]},
            "postgresql": {
                "listen": f"{host}:{self.port}", "connect_address": f"{host}:{self.port}",
                "data_dir": str(folder / "data"), "bin_dir": str(binaries), "use_pg_rewind": True,
                "authentication": {"superuser": {"username": "postgres", "password": PASSWORD},
                                   "replication": {"username": "copier", "password": PASSWORD}},
                "pg_hba": ["host all all samenet md5", "host replication copier samenet md5"],
                "parameters": {"unix_socket_directories": str(folder)}},
        }
        (folder / "patroni.json").write_text(json.dumps(settings))
        subprocess.run(["chown", "-R", "postgres:", folder], check=True)
        with open(self.log, "ab") as log:
            self.process = subprocess.Popen(
                [*prefix, "runuser", "-u", "postgres", "--", install(version), folder / "patroni.json"], stdout=log, stderr=log)

    def cluster(self) -> Any:
        """Who is what, as this Patroni sees it; empty while it doesn't answer."""
        try:
            return json.load(urllib.request.urlopen(f"http://{self.host}:{self.rest}/cluster", timeout=5))["members"]
        except (OSError, ValueError):
            return []

    def add_row(self) -> float:
        """Writes as a client in the same site, and returns the time of the row."""
        return float(subprocess.check_output(
            [*self.prefix, "psql", "-qAth", self.host, "-p", str(self.port), "-U", "postgres", "-c",
             "create table if not exists rows (at timestamptz); insert into rows values (now()) returning extract(epoch from at)"],
            env={"PGPASSWORD": PASSWORD, "PATH": "/usr/bin:/bin"}, stderr=subprocess.DEVNULL))

    def stop(self) -> None:
        self.process.send_signal(signal.SIGTERM)
        self.process.wait()
