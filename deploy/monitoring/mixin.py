"""The queries of etcd's mixin with its default settings, from the Go module of the etcd that the tests compare with."""

import json
import re
import tempfile
from pathlib import Path

from programs import ROOT, output

JSONNET = "github.com/google/go-jsonnet/cmd/jsonnet@v0.22.0"

# The mixin builds its panels with Grafonnet, which is no Go module. This is all of it that the queries use.
GRAFONNET = "github.com/grafana/grafonnet/gen/grafonnet-v10.0.0/main.libsonnet"
QUERIES_ONLY = "{query: {prometheus: {new(source, expr): {expr: expr}, withLegendFormat(legend): {}}}}"

PROGRAM = """
local mixin = (import 'config.libsonnet') + (import 'alerts/alerts.libsonnet');
{
  rules: [rule for group in mixin.prometheusAlerts.groups for rule in group.rules],
  panels: (import 'dashboards/targets.libsonnet')({datasource: {name: 'datasource'}}, mixin._config),
}
"""


def load():
    """Its `rules`, and its `panels` by name."""
    version = re.search(r"go.etcd.io/etcd/server/v3 (v\S+)", (ROOT / "e2e-tests/tools/etcd/go.mod").read_text())[1]
    with tempfile.TemporaryDirectory() as folder:
        module = json.loads(output("go", "mod", "download", "-json", f"go.etcd.io/etcd/v3@{version}", cwd=folder))["Dir"]
        library = Path(folder, GRAFONNET)
        library.parent.mkdir(parents=True)
        library.write_text(QUERIES_ONLY)
        return json.loads(output("go", "run", JSONNET, "-J", folder, "-J", f"{module}/contrib/mixin", "-e", PROGRAM, cwd=folder))
