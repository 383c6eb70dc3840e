"""The rules that cannot judge a design, because they would judge a placeholder for something unknown."""

from designer.model.design import Design
from designer.model.unknowns import Unknown, unknowns_of

_NEEDING_WITNESS = ("QU01", "QU04", "QU05", "QU11", "QU18", "SD08", "SF02", "SF03")
_NEEDING = {
    Unknown.STORAGE: ("ST", "SF", "CL20", "MG05", "MG10", "MG12", "NE21", "NE22", "NE25", "NE26"),
    Unknown.REPLICATION_MODE: ("SF", "ST12", "ST13", "ST14", "ST15", "ST16", "ST18", "ST59"),
    Unknown.HOST_MEMORY: ("SF", "ME01", "ME02", "ME03", "ME04", "ME07", "ME08", "ME11", "ME12", "HR04", "BK06"),
    Unknown.HOST_CORES: ("ME08", "ME10", "ME14", "ME15"),
    Unknown.HOST_DRIVES: ("SD05", "SD06", "SD09", "SD20", "SD21", "ST56"),
    Unknown.WITNESS: _NEEDING_WITNESS,
    Unknown.WITNESS_OF_TWO_NODES: (*_NEEDING_WITNESS, "SF01"),
    Unknown.WITNESS_LOCATION: ("QU02", "QU04", "QU05", "QU09", "QU20", "SD08", "SF02", "SF03"),
    Unknown.LINK_BANDWIDTH: ("QU14", "ST16", "ST17", "ST27"),
    Unknown.LINK_LATENCY: ("ST13", "ST15"),
}
"""The rules that need each value, by their id or their family."""


def unjudged_rules(design: Design) -> tuple[str, ...]:
    """Return the ids and families of the rules to skip, as prefixes for ``str.startswith``."""
    return tuple(prefix for unknown in unknowns_of(design) for prefix in _NEEDING.get(unknown, ()))
