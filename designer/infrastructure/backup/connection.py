"""How the repositories are connected, for the bill, the client's duties, the cable schedule and the runbook.

A repository is no part of the cluster's network model: it has no cable, switch port or address in the design.
"""

from math import ceil

from designer.base.texts import Message, msg, sentences
from designer.base.units import rate_text
from designer.infrastructure.backup.plan import BackupPlan, backup_plan
from designer.infrastructure.two_clusters.sizing import USABLE_PERCENT
from designer.model.design import Design

_PORT_RATES_MBIT = (1000, 10_000, 25_000, 100_000)
_SPARE_PORTS = 1


def repository_ports_text(plan: BackupPlan) -> Message:
    """Name the slowest usual ports that carry the restore rate, also when one has failed."""
    need_mbit = _restore_mbit(plan)
    port_mbit = next((mbit for mbit in _PORT_RATES_MBIT if mbit >= need_mbit), _PORT_RATES_MBIT[-1])
    count = ceil(need_mbit / port_mbit) + _SPARE_PORTS
    return msg("{count} × {kind} at {rate}", count=count, kind="Ethernet", rate=rate_text(port_mbit))


def connection_text(design: Design) -> Message | None:
    """Return None without a backup plan."""
    plan = backup_plan(design)
    if plan is None:
        return None
    needs = msg(
        "Each backup repository on site needs {ports} on the core network, and you provide its cables and its IP "
        "address. It must reach the servers' management network at {rate}.",
        ports=repository_ports_text(plan),
        rate=rate_text(_restore_mbit(plan)),
    )
    if plan.copy is None:
        return needs
    if plan.has_outside_copy:
        return sentences(needs, msg("The copy runs over its own line."))
    return sentences(needs, msg("The copy must be routed over the design's fastest inter-site IP link."))


def _restore_mbit(plan: BackupPlan) -> int:
    """The data counts unreduced, since a product may expand it at the repository."""
    return ceil(8 * plan.policy.restore_mb_s * 100 / USABLE_PERCENT)
