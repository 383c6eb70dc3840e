"""Schema 11 to 12: adds measured CPU use, the backup policy, the exchange rate and the indicative budget, all optional.

An issued version now keeps the reliability figures that its results rest on. An older one takes the project's.

A VM's node is now automatic or set. It is set in a design whose nodes are the hosts of the imported inventory.

So is the replication interval of two clusters. It is set unless it is the default. Likewise, processor
compatibility mode is set wherever it is on.
"""

from typing import Any

_DEFAULT_INTERVAL_S = 300


def upgrade(document: dict[str, Any]) -> dict[str, Any]:
    for baseline in document.get("kept_baselines", ()):
        if baseline.get("issued"):
            baseline["issued"]["reliability"] = document.get("reliability", {})
    host_names = {_short(host.get("name", "")) for host in (document.get("estate") or {}).get("hosts", ())}
    for design in document.get("designs", ()):
        if all(_short(node["name"]) in host_names for node in design.get("nodes", ())):
            for vm in design.get("vms", ()):
                vm["set_values"] = ["node"]
    for holder in (document, *document.get("kept_baselines", ())):
        for design in holder.get("designs", ()):
            _mark_chosen_settings(design)
    return document


def _mark_chosen_settings(design: dict[str, Any]) -> None:
    replica = design.get("cluster", {}).get("replica") or {}
    if replica.get("interval_s", _DEFAULT_INTERVAL_S) != _DEFAULT_INTERVAL_S:
        replica["set_values"] = ["interval"]
    for node in design.get("nodes", ()):
        if node.get("processor_compatibility") is True:
            node["set_values"] = [*node.get("set_values", ()), "processor-compatibility"]


def _short(host_name: str) -> str:
    return host_name.partition(".")[0].casefold()
