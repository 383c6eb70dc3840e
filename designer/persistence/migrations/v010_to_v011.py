"""Schema 10 to 11: adds set values, the identity of imported VMs, the column of tiers, and disconnected adapters.

Schema 10 did not say who set a size. Each design is marked so, and the program decides it when it is first needed.

Schema 10 did not store a column of tiers that the import had found by its heading. Where the imported VMs have tiers,
“*” stands for it: whichever column has such a heading.
"""

from typing import Any


def upgrade(document: dict[str, Any]) -> dict[str, Any]:
    estate = document.get("estate") or {}
    last_import = estate.get("last_import") or {}
    if any(vm.get("tier") for vm in last_import.get("vms", ())):
        last_import.setdefault("answers", {})["tier_column"] = "*"
    for holder in (document, *document.get("kept_baselines", ())):
        for design in holder.get("designs", ()):
            design["records_set_values"] = False
    return document
