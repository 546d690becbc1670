"""Pods as targets in files, with the labels of Prometheus' own discovery in Kubernetes, which Debian's build of it lacks."""

import contextlib
import json
import re
import sys
import threading
import urllib.parse

from programs import DIRECT


def targets(proxy, pod):
    """One for each port, which is reached through the API server."""
    metadata = pod["metadata"]
    labels = {"__meta_kubernetes_namespace": metadata["namespace"], "__meta_kubernetes_pod_name": metadata["name"]}
    for kind in ("label", "annotation"):
        labels |= {f"__meta_kubernetes_pod_{kind}_" + re.sub(r"\W", "_", key): value for key, value in metadata.get(kind + "s", {}).items()}
    for container in pod["spec"]["containers"]:
        for port in container.get("ports", []):
            path = f"/api/v1/namespaces/{metadata['namespace']}/pods/{metadata['name']}:{port['containerPort']}/proxy/metrics"
            yield {"targets": [proxy], "labels": labels | {"__meta_kubernetes_pod_container_port_name": port.get("name", ""), "__metrics_path__": path}}


def refresh(proxy, namespaces, file, selector):
    found = []
    for scope in [f"namespaces/{name}/" for name in namespaces] or [""]:
        with DIRECT.open(f"http://{proxy}/api/v1/{scope}pods?labelSelector={urllib.parse.quote(selector)}", timeout=30) as answer:
            found += [target for pod in json.load(answer)["items"] if pod["status"].get("podIP") for target in targets(proxy, pod)]
    fresh = file.with_suffix(".new")
    fresh.write_text(json.dumps(found))
    fresh.replace(file)


@contextlib.contextmanager
def running(proxy, namespaces, selectors, seconds):
    """Keeps each file that is a key of `selectors` up to date with the pods that its selector chooses."""
    ended = threading.Event()

    def keep():
        told = None
        while True:
            try:
                for file, selector in selectors.items():
                    refresh(proxy, namespaces, file, selector)
                told = None
            except OSError as failure:
                if str(failure) != told:
                    print(f"pods can't be listed, so the targets stay as they are: {failure}", file=sys.stderr)
                told = str(failure)
            if ended.wait(seconds):
                return

    thread = threading.Thread(target=keep)
    thread.start()
    try:
        yield
    finally:
        ended.set()
        thread.join()
