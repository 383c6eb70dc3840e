"""Distinguish the I/O pause after a failed switch or link from the one after replication is cut.

Replication that runs over the routes is no link of its own. It can be cut, and active-active arrays then pause for
longer, but it outlasts the failure of any one switch or route.
"""

from designer.assessment.worst_case import WorstCase, worst_case
from designer.infrastructure.topology.carriers import is_on_routes
from designer.model.design import Design
from designer.resilience.cluster.fault_syntax import failing, format_target


def shorter_equipment_pause(design: Design, failures: WorstCase) -> WorstCase | None:
    """Return the failures without those of carried replication, if they pause I/O too, but for less time."""
    carried = [link for link in design.replication_links if is_on_routes(design, link)]
    cuts = {format_target(((loss,),)) for loss in failing(carried)}
    equipment = worst_case(tuple(effect for effect in failures.effects if effect.event not in cuts))
    if equipment is not None and 0 < equipment.io_pause_s < failures.io_pause_s:
        return equipment
    return None
