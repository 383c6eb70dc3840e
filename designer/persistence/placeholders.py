"""Placeholders for a site, node or array missing from a damaged file, so that dependent elements survive.

Works on the plain JSON of a variant whose elements are individually valid. A placeholder has default values, and a
question mark in its name so that they are not mistaken for entered data.
"""

from typing import Any

from designer.base.texts import Message, msg
from designer.model.site import SiteRole

_Plain = dict[str, Any]


def add_placeholder(design: _Plain, lost_id: str) -> Message | None:
    """Add a placeholder and return a message about it; return None if nothing depends on the missing element."""
    sites, nodes, arrays = (design.get(part, []) for part in ("sites", "nodes", "arrays"))
    if any(element["id"] == lost_id for element in (*sites, *nodes, *arrays)):
        return None
    blank, label = {"id": lost_id, "name": f"{lost_id} (?)"}, design["label"]
    has_hardware = any(element["site"] == lost_id for element in (*nodes, *arrays))
    if has_hardware or (design.get("witness") or {}).get("site") == lost_id:
        design["sites"] = [*sites, {**blank, "role": _free_role(sites) if has_hardware else SiteRole.THIRD}]
        return msg("A site of {design}. Its equipment is now in the placeholder “{name}”.", **_names(blank, label))
    if any(vm["node"] == lost_id for vm in design.get("vms", [])) and (site := _site_of(design, lost_id)):
        nics = [{"network": network["id"]} for network in design.get("networks", [])]
        design["nodes"] = [*nodes, {**blank, "site": site, "nics": nics}]
        return msg(
            "A server of {design}. Its VMs are now on the placeholder “{name}”; re-enter its specifications.",
            **_names(blank, label),
        )
    copies = (lun.get(side) or {} for lun in design.get("luns", []) for side in ("r1", "r2"))
    if any(copy.get("array") == lost_id for copy in copies) and (site := _site_of(design, lost_id)):
        design["arrays"] = [*arrays, {**blank, "site": site}]
        return msg(
            "An array of {design}. Its LUNs are now on the placeholder “{name}”; re-enter its specifications.",
            **_names(blank, label),
        )
    return None


def _names(blank: dict[str, str], label: str) -> dict[str, str]:
    return {"name": blank["name"], "design": label}


def _free_role(sites: list[_Plain]) -> SiteRole:
    taken = {site["role"] for site in sites}
    return next((role for role in SiteRole if role not in taken), SiteRole.THIRD)


def _site_of(design: _Plain, lost_id: str) -> str | None:
    """Infer the site of a node or array from its SAN links, which stay within a site; default to the first site."""
    homes = {element["id"]: element["site"] for part in ("nodes", "arrays") for element in design.get(part, [])}
    links = ((link["node"], link["array"]) for link in design.get("san_links", []))
    neighbours = (homes[end] for ends in links if lost_id in ends for end in ends if end in homes)
    return next(neighbours, next((site["id"] for site in design.get("sites", [])), None))
