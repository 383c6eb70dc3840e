"""Step explanations for active-active volumes, in the product's own words."""

from designer.base.texts import Message, msg
from designer.engine.kernel.event_context import Narration
from designer.engine.kernel.step_kind import StepKind
from designer.model.array import LunPair
from designer.model.design import Design
from designer.resilience.cluster.array_race import ruling_on
from designer.storage.arbitration import Ground
from designer.storage.io_pause import ruling_text
from designer.topology.down import Down

_SOURCE = "docs/storage/active-active.md"


def explain_no_side_serves(vm: str, node: str) -> Narration:
    """Explain that a failover cannot help, because no node gets the volume from either array."""
    return Narration(
        msg("{vm}: restart attempts on {node} are exhausted, and no other node can start it", vm=vm, node=node),
        msg("Neither array serves its volume to any node of the cluster."),
        msg("With one array serving the volume, the VM would start on a node that reaches it."),
        "docs/storage/active-active.md; S5, S6",
        StepKind.RESTARTS_EXHAUSTED,
    )


def explain_mediator_loss() -> Narration:
    return Narration(
        msg("The arrays have lost the mediator and agree that the preferred one continues if they are separated"),
        msg("They still reach each other, so replication and host I/O go on."),
        msg("With the mediator, either array could continue after the loss of the other."),
        _SOURCE,
        StepKind.MEDIATOR_LOST,
    )


def explain_deadlock_end(pair: str, why: Message) -> Narration:
    return Narration(
        msg("{pair}: the mediator responds again, and I/O resumes", pair=pair),
        why,
        msg("The volume would stay offline until an administrator resumes one side."),
        _SOURCE,
        StepKind.DEADLOCK_ENDED,
    )


def explain_arbitration_pause(volumes: tuple[str, ...], why: Message) -> Narration:
    return Narration(
        msg("I/O to {volumes} pauses", volumes=volumes),
        why,
        msg("Both sides would accept writes and diverge (split brain)."),
        _SOURCE,
        StepKind.IO_PAUSED,
    )


def explain_arbitration_pause_end(volumes: tuple[str, ...], *, is_long: bool) -> Narration:
    return Narration(
        msg("The I/O pause of {volumes} ends", volumes=volumes),
        msg("It exceeded the disk timeout, so it counts as downtime.")
        if is_long
        else msg("It stayed within the disk timeout, so the guests see only slow I/O."),
        msg("The VMs would keep waiting for their disks."),
        _SOURCE,
        StepKind.IO_RESUMED,
    )


def explain_separation(design: Design, down: Down, lun: LunPair, preferred: str) -> Narration:
    ruling, name = ruling_on(design, down, lun, preferred), design.name_of
    winner = ruling.winner or preferred
    loser = lun.other_store(winner)
    names = {"pair": lun.name, "left": name(winner), "suspended": name(loser)}
    text = msg("{pair}: the arrays have lost connectivity; {left} continues, and {suspended} suspends I/O", **names)
    why = ruling_text(design, lun, preferred, ruling)
    otherwise = msg("Both sides would accept writes and diverge (split brain).")
    if {winner, loser} <= down.arrays:
        text = msg("{pair}: both arrays have failed", pair=lun.name)
        why, otherwise = msg("No copy is left."), msg("One array would continue.")
    elif ruling.ground is Ground.DEADLOCK:
        text = msg("{pair}: the arrays have lost each other and the mediator; neither continues", pair=lun.name)
    elif ruling.ground is Ground.UNCONFIRMED:
        text = msg(
            "{pair}: {lost} has failed, and {suspended} suspends I/O because no mediator confirms the failure",
            lost=name(winner),
            **names,
        )
    elif loser in down.arrays:
        text = msg("{pair}: {lost} has failed, and {left} continues", lost=name(loser), **names)
    return Narration(text, why, otherwise, _SOURCE, StepKind.ARRAYS_SEPARATED)
