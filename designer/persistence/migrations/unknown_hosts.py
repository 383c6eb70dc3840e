"""Mark the hosts of an older project that still have the size which their import made up.

The summary of the inventory shows which hosts had no memory size, and an assumption says how much they were given. A
host that still has that much has not been corrected. Its cores count as made up too if the inventory had none and they
are still the default.
"""

import re
from typing import Any

from designer.persistence.migrations.malformed import objects_in

_ASSUMPTION = re.compile(r"(?:Nodes of unknown size have|Nody neznámé velikosti mají) ([\d., ]+) GiB:")
_DEFAULT_CPUS = (2, 8)
_DEFAULT_MEMORY_MIB = 98_304
"""The memory of a node whose entry in the file gives none."""


def mark_unknown_hosts(document: dict[str, Any]) -> None:
    estate = document.get("estate")
    hosts = objects_in(estate, "hosts") if isinstance(estate, dict) else []
    unsized = {_short_name(host): host for host in hosts if host.get("memory_mib") is None}
    made_up_mib = _made_up_sizes_mib(document)
    for holder in (document, *objects_in(document, "kept_baselines")):
        for design in objects_in(holder, "designs"):
            for node in objects_in(design, "nodes"):
                host = unsized.get(_short_name(node))
                if host is None or node.get("memory_mib", _DEFAULT_MEMORY_MIB) not in made_up_mib:
                    continue
                has_default_cpus = (node.get("sockets"), node.get("cores_per_socket")) == _DEFAULT_CPUS
                node["assumed_sizes"] = ["memory", "cpu"] if has_default_cpus and not host.get("cores") else ["memory"]


def _short_name(host: dict[str, Any]) -> str:
    return str(host.get("name")).partition(".")[0].casefold()


def _made_up_sizes_mib(document: dict[str, Any]) -> list[int]:
    """Read the sizes in the assumptions. They are whole GiB, so any separator in such a figure groups thousands."""
    sizes_mib = []
    for entry in objects_in(document, "registers"):
        match = _ASSUMPTION.match(" ".join(str(entry.get("text")).split()))
        if match and (digits := re.sub(r"\D", "", match[1])):
            sizes_mib.append(int(digits[:12]) * 1024)
    return sizes_mib
