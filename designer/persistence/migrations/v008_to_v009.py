"""Schema 8 to 9: adds settings whose defaults keep the meaning of older files, and a field for the second subnet.

The additions are Hyper-V Replica, designs for one site, iSCSI, and separate targets for a component and for a site.
"""

import re
from typing import Any

from designer.persistence.migrations.malformed import skipping_malformed

_Plain = dict[str, Any]
_TWO_SUBNETS = re.compile(r"\s*([^\s,;]+/\d+)[\s,;]+([^\s,;]+/\d+)\s*")


def upgrade(document: _Plain) -> _Plain:
    """Return the document in schema 9. A list of two subnets becomes one for each site; targets apply to both cases."""
    baselines = document.get("kept_baselines")
    for owner in (document, *(baselines if isinstance(baselines, list) else ())):
        designs = owner.get("designs", []) if isinstance(owner, dict) else []
        with skipping_malformed(designs):
            for design in designs:
                _accept_manual_recovery(design)
                _split_subnets(design)
    return document


def _accept_manual_recovery(design: _Plain) -> None:
    """Without automatic failover, only a node had to recover by itself, which the restart on site now demands."""
    cluster = design.get("cluster", {})
    if cluster.get("quorum", {}).get("automatic_failover_wanted") is False:
        cluster.setdefault("targets", {})["automatic_recovery"] = False


def _split_subnets(design: _Plain) -> None:
    """The list followed the order in which the sites have nodes; the fields go by the sites' roles."""
    roles = {site["id"]: site["role"] for site in design.get("sites", ())}
    order = [roles[node["site"]] for node in design.get("nodes", ())]
    for network in design.get("networks", ()):
        if not network.get("stretched", True) and (listed := _TWO_SUBNETS.fullmatch(network.get("subnet", ""))):
            subnets = listed.groups()[::-1] if order[:1] == ["secondary"] else listed.groups()
            network["subnet"], network["secondary_subnet"] = subnets
