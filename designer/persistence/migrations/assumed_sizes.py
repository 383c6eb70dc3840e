"""Mark the VMs of an older project that still have the default size which their import gave them.

The record of the last import shows which sizes the inventory lacked. Anonymised and very old projects have none, but
their assumptions name these VMs: the first four, and then only a count, which may stand for any VM of that size.
"""

import re
from typing import Any

from designer.persistence.migrations.malformed import objects_in

_LISTED_AS = {"vcpus": "vcpus", "memory": "memory_mib", "disk": "disk_mib"}
_ASSUMPTIONS = {
    "vcpus": ("VMs with an unknown CPU count ", "VM s neznámým počtem CPU "),
    "memory": ("VMs with unknown memory ", "VM s neznámou pamětí "),
    "disk": ("VMs with unknown disk sizes ", "VM s neznámou velikostí disků ", "U VM s neznámou velikostí disků "),
}
_ENDS_WITH_COUNT = re.compile(r"\d (more|další|dalších)\.$")


def mark_assumed_sizes(document: dict[str, Any]) -> None:
    last_import = (document.get("estate") or {}).get("last_import")
    holders = (document, *objects_in(document, "kept_baselines"))
    designs = [design for holder in holders for design in objects_in(holder, "designs")]
    roles = [role for design in designs for role in objects_in(design, "vms")]
    vms = [role for role in roles if role.get("kind", "virtual-machine") == "virtual-machine"]
    for size in _LISTED_AS:
        candidates = [vm for vm in vms if _has_default(vm, size)]
        if last_import:
            assumed = _lacking_in_record(candidates, size, last_import.get("vms", ()))
        else:
            assumed = _named_in_assumptions(candidates, size, document.get("registers", ()))
        for vm in assumed:
            vm["assumed_sizes"] = [*vm.get("assumed_sizes", ()), size]


def _has_default(vm: dict[str, Any], size: str) -> bool:
    has_default = {
        "vcpus": vm.get("vcpus", 2) == 2,
        "memory": vm.get("memory", {}).get("startup_mib", 4096) == 4096,
        "disk": vm.get("disk_gib") in {None, 100},
    }
    return bool(has_default[size])


def _lacking_in_record(vms: list[dict[str, Any]], size: str, listed: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Find a VM by its id, which a variant may have changed, or else by its name, which the user may have changed."""
    by_id = {entry.get("vm"): entry for entry in listed}
    by_name = {entry["name"]: entry for entry in listed}
    nothing = {None} if size == "disk" else {None, 0}
    lacking = []
    for vm in vms:
        entry = by_id.get(vm["id"])
        if entry is None or entry["name"] != vm["name"]:
            entry = by_name.get(vm["name"], entry)
        if entry is not None and entry.get(_LISTED_AS[size]) in nothing:
            lacking.append(vm)
    return lacking


def _named_in_assumptions(vms: list[dict[str, Any]], size: str, entries: list[dict[str, Any]]) -> list[dict[str, Any]]:
    with_plain_spaces = (" ".join(entry.get("text", "").split()) for entry in entries)
    texts = [text for text in with_plain_spaces if text.startswith(_ASSUMPTIONS[size])]
    if any(map(_ENDS_WITH_COUNT.search, texts)):
        return vms
    return [vm for vm in vms if any(re.search(rf" {re.escape(vm['name'])}[ ,.]", text) for text in texts)]
