"""The queries of the rules and dashboards that the chart ships, and what they select."""

import json
import re

from programs import SHIPPED, read_yaml

# What looks like the name of a metric and is none.
NO_SELECTOR = r'"[^"]*"|\[[^\]]*\]|\b(?:by|without|on|ignoring|group_left)\s*\([^)]*\)|\b(?:and|or|unless|offset|bool|group_left)\b|\w+\s*(?=\(|by\b|without\b)|\d[\w.]*'
SELECTOR = re.compile(NO_SELECTOR + r"|(?P<selector>[A-Za-z_]\w*(?:\{[^}]*\})?)")


def selectors(expression):
    return [found["selector"] for found in SELECTOR.finditer(expression) if found["selector"]]


def metric(selector):
    return selector.split("{")[0]


def rules():
    return [rule for group in read_yaml(SHIPPED / "alerts.yaml")["groups"] for rule in group["rules"]]


def dashboard(uid):
    return json.loads((SHIPPED / f"{uid}.json").read_text())


def targets(board):
    """Each query of a dashboard, with its panel."""
    return [(panel, target) for panel in board["panels"] for target in panel.get("targets", [])]
