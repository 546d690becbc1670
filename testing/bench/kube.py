"""A namespace of the local test cluster, whose pods and Services this machine can reach."""

import json
import subprocess
from typing import Any, Self

from servers import ROOT, Member


def endpoint(host: str) -> Member:
    """The client port of a pod or a Service."""
    member = Member("coxswain", host, ROOT)
    member.host, member.client_port = host, 2379
    return member


class Namespace:
    """Is created on entry, and deleted on exit."""

    def __init__(self, name: str) -> None:
        self.name = name

    def __enter__(self) -> Self:
        self.kubectl("create", "namespace", self.name)
        return self

    def __exit__(self, *_: object) -> None:
        self.kubectl("delete", "namespace", self.name, "--wait=false")

    def kubectl(self, *arguments: str, stdin: str | None = None) -> str:
        command = ["kubectl", "--namespace", self.name, *arguments]
        return subprocess.run(command, input=stdin, stdout=subprocess.PIPE, text=True, check=True).stdout

    def get(self, resource: str, path: str) -> str:
        return self.kubectl("get", resource, "--output", f"jsonpath={path}")

    def create(self, kind: str, name: str, spec: dict[str, Any]) -> None:
        manifest = {"apiVersion": "coxswain.dev/v1alpha1", "kind": kind, "metadata": {"name": name}, "spec": spec}
        self.kubectl("create", "--filename", "-", stdin=json.dumps(manifest))

    def client_service(self, cluster: str) -> Member:
        return endpoint(self.get(f"service/{cluster}-client", "{.spec.clusterIP}"))
