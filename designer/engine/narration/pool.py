"""Step explanations for a Storage Spaces Direct pool."""

from designer.base.texts import Message, msg
from designer.base.units import KIB_PER_MIB, duration_text, memory_text
from designer.engine.kernel.event_context import Narration
from designer.engine.kernel.step_kind import StepKind
from designer.model.pool import StoragePool

_REPAIR_SOURCE = "S100; assumed"


def explain_left_behind(pool: str, nodes: tuple[str, ...], source: str) -> Narration:
    return Narration(
        msg("{pool} continues without the drives of {nodes}", pool=pool, nodes=nodes),
        msg(
            "The remaining servers have pool quorum and a current copy of all data. The absent copies now miss writes."
        ),
        msg("Without pool quorum or a complete copy, all volumes would go offline."),
        source,
        StepKind.POOL_DEGRADED,
    )


def explain_maintenance_mode(pool: str, node: str) -> Narration:
    return Narration(
        msg("The drives of {node} enter maintenance mode", node=node),
        msg(
            "They take no writes, so {pool} has fewer current copies until the server is resumed and they are "
            "repaired.",
            pool=pool,
        ),
        msg("Before Windows Server 2022, the drives stay in use until an administrator sets that mode."),
        "S151",
        StepKind.POOL_DEGRADED,
    )


def explain_offline(pool: str, why: Message, source: str) -> Narration:
    return Narration(
        msg("The volumes of {pool} are offline", pool=pool),
        why,
        msg("They would stay online with cluster quorum, pool quorum and a current copy of all data."),
        source,
        StepKind.POOL_OFFLINE,
    )


def explain_online(pool: str, source: str) -> Narration:
    return Narration(
        msg("The volumes of {pool} are online again", pool=pool),
        msg("The cluster has pool quorum and a current copy of all data."),
        msg("The VMs would have no storage."),
        source,
        StepKind.POOL_ONLINE,
    )


def explain_repair_start(pool: StoragePool, node: str, *, of_drive: bool, volume_kib: int, time_us: int) -> Narration:
    size, time = memory_text(-(-volume_kib // KIB_PER_MIB)), duration_text(time_us)
    if of_drive:
        text = msg(
            "The pool rebuilds the failed drive of {node}: {size}, which takes {time} at the present rate",
            node=node,
            size=size,
            time=time,
        )
        why = msg("Its copies are written to free space in the same rack while the volumes stay online.")
        if pool.site:
            why = msg("Its copies are written to free space on other drives while the volumes stay online.")
    else:
        text = msg(
            "The pool repairs the copies on {node}: {size}, which takes {time} at the present rate",
            node=node,
            size=size,
            time=time,
        )
        why = msg("Only the writes that the server has missed are copied, while the volumes stay online.")
    return Narration(
        text,
        why,
        msg("A further failure could take the volumes offline."),
        _REPAIR_SOURCE,
        StepKind.POOL_REPAIR_STARTED,
    )


def explain_repair_end(node: str) -> Narration:
    return Narration(
        msg("The repair on {node} is complete", node=node),
        msg("The missing data has been copied from a current copy."),
        msg("A further failure could take the volumes offline."),
        _REPAIR_SOURCE,
        StepKind.POOL_REPAIRED,
    )


def explain_interrupted_repair(node: str) -> Narration:
    return Narration(
        msg("The repair on {node} is interrupted", node=node),
        msg("Its source or target has changed. It is assumed to start again from the beginning."),
        msg("The missing data would have been copied."),
        _REPAIR_SOURCE,
        StepKind.POOL_REPAIR_INTERRUPTED,
    )


def explain_no_room(pool: StoragePool, node: str) -> Narration:
    what = msg("The pool cannot rebuild the failed drive of {node} until it is replaced", node=node)
    if pool.site:
        why = msg("The other drives have too little free space.")
    else:
        why = msg("The other drives of its rack have too little free space.")
    otherwise = msg("With reserve capacity, the repair would start at once.")
    return Narration(what, why, otherwise, "S100", StepKind.POOL_REPAIR_BLOCKED)


def explain_drain_refused(node: str, pool: str, health: str) -> Narration:
    return Narration(
        msg("{node} is not drained: the volumes of {pool} are {health}", node=node, pool=pool, health=health),
        msg("The cluster pauses a server only while every volume of its pool is healthy."),
        msg("The server could take the only current copy of some data offline."),
        "docs/storage/s2d-campus.md; S151",
        StepKind.DRAIN_REFUSED,
    )
