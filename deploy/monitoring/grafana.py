"""Grafana's JSON model of a dashboard, as far as ours use it."""

import string

GRID_COLUMNS = 24
DATA_SOURCE = {"type": "prometheus", "uid": "${datasource}"}


def _panel(kind, title, description, queries, defaults):
    targets = [
        {"refId": letter, "datasource": DATA_SOURCE, "expr": expression, "legendFormat": legend}
        for letter, (legend, expression) in zip(string.ascii_uppercase, queries.items())
    ]
    return {
        "type": kind,
        "title": title,
        "description": description,
        "datasource": DATA_SOURCE,
        "targets": targets,
        "fieldConfig": {"defaults": defaults, "overrides": []},
    }


def graph(title, description, unit, queries, empty=None):
    """Lines over time. `queries` maps legends to expressions; `empty` is shown where it is normal that there is no line."""
    defaults = {"unit": unit, "min": 0, "custom": {"fillOpacity": 8, "showPoints": "never"}}
    return _panel("timeseries", title, description, queries, defaults | ({"noValue": empty} if empty else {})) | {
        "options": {
            "legend": {"showLegend": True, "displayMode": "list", "placement": "bottom", "calcs": []},
            "tooltip": {"mode": "multi", "sort": "desc"},
        }
    }


def stat(title, description, expression, unit="none", colours=None, empty=None, label=None):
    """The present value, or one of its labels. `colours` maps the values from which they hold to colours; None is the lowest."""
    steps = [{"value": value, "color": colour} for value, colour in (colours or {None: "text"}).items()]
    defaults = {"unit": unit, "color": {"mode": "thresholds"}, "thresholds": {"mode": "absolute", "steps": steps}}
    panel = _panel("stat", title, description, {"{{%s}}" % label if label else title: expression}, defaults | ({"noValue": empty} if empty else {}))
    panel["targets"][0] |= {"instant": True, "range": False}
    return panel | {
        "options": {
            "reduceOptions": {"calcs": ["lastNotNull"]},
            "textMode": "name" if label else "value",
            "colorMode": "value",
            "graphMode": "none",
            "justifyMode": "auto",
            "orientation": "auto",
            "wideLayout": True,
            "showPercentChange": False,
            "percentChangeColorMode": "standard",
        }
    }


def variable(label, series):
    """A choice among the values that a label has in these series."""
    query = f"label_values({series}, {label})"
    return {"type": "query", "name": label, "datasource": DATA_SOURCE, "query": query, "definition": query, "refresh": 2, "sort": 1}


def dashboard(uid, title, variables, sections):
    """`sections` maps headings to lines of panels. The panels of a line share its width."""
    panels, top = [], 0
    for heading, lines in sections.items():
        panels.append({"type": "row", "title": heading, "collapsed": False, "panels": [], "gridPos": {"x": 0, "y": top, "w": GRID_COLUMNS, "h": 1}})
        top += 1
        for line in lines:
            width, height = GRID_COLUMNS // len(line), 4 if line[0]["type"] == "stat" else 8
            panels += [panel | {"gridPos": {"x": place * width, "y": top, "w": width, "h": height}} for place, panel in enumerate(line)]
            top += height
    return {
        "uid": uid,
        "title": title,
        "tags": ["coxswain"],
        "schemaVersion": 39,
        "graphTooltip": 1,
        "refresh": "30s",
        "time": {"from": "now-1h", "to": "now"},
        "templating": {"list": [{"type": "datasource", "name": "datasource", "query": "prometheus"}, *variables]},
        "annotations": {"list": []},
        "panels": [{"id": number} | panel for number, panel in enumerate(panels, 1)],
    }
