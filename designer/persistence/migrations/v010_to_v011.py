"""Schema 10 to 11: adds set values, the identity of imported VMs, the column of tiers, and disconnected adapters.

Schema 10 did not say who set a size. Each design is marked so, and ``set_values`` decides it once the file is read.

Schema 10 did not store a column of tiers that the import had found by its heading. Where the imported VMs have tiers,
“*” stands for it: whichever column has such a heading.

In schema 10 a replication link had a growth of its own, which applied where the workload had none. One that was typed
becomes the growth of the workload.
"""

from typing import Any

_DEFAULT_LINK_GROWTH_PERCENT = 30


def upgrade(document: dict[str, Any]) -> dict[str, Any]:
    estate = document.get("estate") or {}
    last_import = estate.get("last_import") or {}
    if any(vm.get("tier") for vm in last_import.get("vms", ())):
        last_import.setdefault("answers", {})["tier_column"] = "*"
    for holder in (document, *document.get("kept_baselines", ())):
        for design in holder.get("designs", ()):
            design["records_set_values"] = False
        _state_link_growth(holder.get("designs", ()))
    return document


def _state_link_growth(designs: list[dict[str, Any]]) -> None:
    """Growth is a fact of all variants, so one without a typed growth takes the largest of the others."""
    without_growth = [design for design in designs if _stated_growth(design) is None]
    typed_anywhere = [percent for design in without_growth for percent in _typed_link_growths(design)]
    if not typed_anywhere:
        return
    for design in without_growth:
        requirements = design.setdefault("cluster", {}).setdefault("requirements", {})
        requirements["workload_growth_percent"] = max(_typed_link_growths(design) or typed_anywhere)


def _stated_growth(design: dict[str, Any]) -> object:
    return design.get("cluster", {}).get("requirements", {}).get("workload_growth_percent")


def _typed_link_growths(design: dict[str, Any]) -> list[int]:
    stored = [link.get("growth_percent") for link in design.get("replication_links", ())]
    return [percent for percent in stored if percent not in (None, _DEFAULT_LINK_GROWTH_PERCENT)]
