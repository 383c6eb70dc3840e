"""Schema 12 to 13: adds the price list, own wording, leading risks, the slide master and the look of boxes.

Schema 12 did not record whether Fibre Channel was chosen. A design without switches cannot have iSCSI, so only one with
switches counts as having chosen it.
"""

from typing import Any


def upgrade(document: dict[str, Any]) -> dict[str, Any]:
    for design in document.get("designs", ()):
        if design.get("switches") and design.get("arrays") and design.get("san", "fc") == "fc":
            design["has_chosen_fibre_channel"] = True
    return document
