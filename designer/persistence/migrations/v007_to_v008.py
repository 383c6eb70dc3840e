"""Schema 7 to 8: adds settings whose defaults keep the meaning of older files, and SRDF/Metro's own licence.

The additions are prices, switches, ports, VLANs, images, and arrays of another maker.
"""

from typing import Any

from designer.persistence.migrations.malformed import skipping_malformed

_Plain = dict[str, Any]


def upgrade(document: _Plain) -> _Plain:
    """Return the document in schema 8. Stored values stay; the new settings take their defaults."""
    upgraded: _Plain = _with_licences(document)
    baselines = document.get("kept_baselines")
    if isinstance(baselines, list):
        return upgraded | {"kept_baselines": list(map(_with_licences, baselines))}
    return upgraded


def _with_licences(owner: Any) -> Any:  # noqa: ANN401 - not validated yet
    """Upgrade the designs of a project or baseline. Malformed parts are left for validation to report."""
    if isinstance(owner, dict) and "designs" in owner:
        with skipping_malformed(owner["designs"]):
            return owner | {"designs": [_with_metro_licence(design) for design in owner["designs"]]}
    return owner


def _with_metro_licence(design: _Plain) -> _Plain:
    """Earlier schemas had no licence for SRDF/Metro and accepted that of SRDF/S in its place."""
    pairs = (lun for lun in design.get("luns", ()) if lun.get("r2") and lun.get("technology") == "srdf-metro")
    holders = {lun[side]["array"] for lun in pairs for side in ("r1", "r2")}
    if not holders:
        return design
    arrays = [
        array | {"licences": [*array["licences"], "srdf-metro"]}
        if array["id"] in holders and "srdf-s" in array.get("licences", ())
        else array
        for array in design["arrays"]
    ]
    return design | {"arrays": arrays}
