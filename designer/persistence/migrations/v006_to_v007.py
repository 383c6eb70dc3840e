"""Schema 6 to 7: adds roles other than VMs, the Cluster Enabler policy of a group, storage pools and the mediator."""

from collections.abc import Iterator
from itertools import count
from typing import Any

from designer.persistence.migrations.malformed import skipping_malformed

_Plain = dict[str, Any]
_ACTIVE_ACTIVE = ("srdf-metro", "vplex-metro")
_CARD_WIDTH, _CARD_HEIGHT, _PADDING, _SITE_HEAD, _MARGIN = 184, 56, 16, 48, 40


def upgrade(document: _Plain) -> _Plain:
    """Return the document in schema 7. Stored values stay; the setting ``metro_witness`` gains its mediator."""
    upgraded: _Plain = _with_mediators(document)
    baselines = document.get("kept_baselines")
    return (
        upgraded | {"kept_baselines": list(map(_with_mediators, baselines))}
        if isinstance(baselines, list)
        else upgraded
    )


def _with_mediators(owner: Any) -> Any:  # noqa: ANN401 - not validated yet
    """Upgrade the designs of a project or baseline. Malformed parts are left for validation to report."""
    if not isinstance(owner, dict) or not isinstance(owner.get("designs"), list):
        return owner
    designs = list(owner["designs"])
    for index, design in enumerate(designs):
        with skipping_malformed([design]):
            designs[index] = _with_mirrored_witness(_with_mediator(design))
    return owner | {"designs": designs}


def _with_mirrored_witness(design: _Plain) -> _Plain:
    """Mark a witness disk as mirrored if the arrays have a mediator and all volumes on its array are active-active.

    Earlier schemas could name only one array for such a disk. Rule ST47 shows the reading to the user.
    """
    witness = design.get("witness")
    if not witness or witness.get("kind") != "disk" or not design.get("cluster", {}).get("metro_witness"):
        return design
    beside = [
        lun
        for lun in design.get("luns", ())
        if any(copy and copy["array"] == witness.get("array") for copy in (lun["r1"], lun.get("r2")))
    ]
    if not beside or not all(lun.get("r2") and lun.get("technology") in _ACTIVE_ACTIVE for lun in beside):
        return design
    return design | {"witness": witness | {"mirrored": True}}


def _with_mediator(design: _Plain) -> _Plain:
    """Add a mediator at the third site, or else in the cloud, with a witness path from each site with an array.

    Where new or existing paths would change who reaches the cluster's witness, the setting alone stays in effect.
    """
    is_metro = any(lun.get("technology") in _ACTIVE_ACTIVE for lun in design.get("luns", ()))
    if not is_metro or not design.get("cluster", {}).get("metro_witness") or design.get("mediators"):
        return design
    thirds = [site["id"] for site in design["sites"] if site.get("role") == "third"]
    paths = list(design.get("witness_paths", ()))
    served = {path["site"] for path in paths}
    lacking = [site for site in dict.fromkeys(array["site"] for array in design["arrays"]) if site not in served]
    witness = design.get("witness")
    if witness and witness.get("kind") != "disk" and (lacking if witness.get("site") in {None, *thirds} else paths):
        return design
    taken = set(_ids(design))
    names = {site["id"]: site["name"] for site in design["sites"]}
    paths += [
        {"id": _unused(f"path-{site.removeprefix('site-')[:40]}", taken), "name": names[site], "site": site}
        for site in lacking
    ]
    mediator = {"id": _unused("mediator", taken), "name": "Mediator", "site": thirds[0] if thirds else None}
    layout = design.get("layout", {})
    places = [*layout.get("places", ()), *_place(layout.get("places", []), mediator)]
    return design | {"mediators": [mediator], "witness_paths": paths, "layout": layout | {"places": places}}


def _ids(design: _Plain) -> Iterator[str]:
    for value in design.values():
        for element in value if isinstance(value, list) else (value,):
            if isinstance(element, dict) and "id" in element:
                yield element["id"]


def _unused(wanted: str, taken: set[str]) -> str:
    numbered = (f"{wanted}-{number}" for number in count(2))
    free_id = next(name for name in numbered if name not in taken) if wanted in taken else wanted
    taken.add(free_id)
    return free_id


def _place(places: list[_Plain], mediator: _Plain) -> Iterator[_Plain]:
    """Yield the mediator's position: in its site, above what is there, or below the whole diagram."""
    site = next((place for place in places if place["element"] == mediator["site"]), None)
    if site is not None:
        right, bottom = _far_corner(site)
        inside = (
            place
            for place in places
            if place is not site and site["x"] <= place["x"] < right and site["y"] <= place["y"] < bottom
        )
        top = min((place["y"] - _CARD_HEIGHT - _PADDING for place in inside), default=site["y"] + _SITE_HEAD)
        yield {"element": mediator["id"], "x": site["x"] + _PADDING, "y": top}
    elif places and mediator["site"] is None:
        right, bottom = map(max, zip(*map(_far_corner, places), strict=True))
        x = (min(place["x"] for place in places) + right - _CARD_WIDTH) // 16 * 8
        yield {"element": mediator["id"], "x": x, "y": bottom + _MARGIN}


def _far_corner(place: _Plain) -> tuple[int, int]:
    return place["x"] + (place.get("width") or _CARD_WIDTH), place["y"] + (place.get("height") or _CARD_HEIGHT)
