"""Step explanations for active-active volumes, in the product's own words."""

from designer.base.texts import Message, msg
from designer.engine.kernel.event_context import Narration
from designer.engine.kernel.step_kind import StepKind
from designer.infrastructure.storage.arbitration import Ground
from designer.infrastructure.storage.io_pause import ruling_text
from designer.infrastructure.topology.down import Down
from designer.model.array import LunPair
from designer.model.design import Design
from designer.resilience.cluster.array_race import ruling_on

_SOURCE = "docs/storage/active-active.md"


def explain_mediator_loss() -> Narration:
    return Narration(
        msg("The arrays have lost the mediator and agree that the preferred one continues if they are separated"),
        msg("Arrays that reach each other replicate without a mediator."),
        msg("With the mediator, either array could continue after the loss of the other."),
        _SOURCE,
        StepKind.MEDIATOR_LOST,
    )


def explain_deadlock_end(pair: str, array: str, why: Message) -> Narration:
    return Narration(
        msg("{pair}: {array} serves the volume again", pair=pair, array=array),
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
    what = msg("The I/O pause of {volumes} ends", volumes=volumes)
    if is_long:
        why = msg("It exceeded the disk timeout, so it counts as downtime.")
    else:
        why = msg("It stayed within the disk timeout, so it does not count as downtime.")
    return Narration(what, why, msg("I/O would stay paused."), _SOURCE, StepKind.IO_RESUMED)


def explain_separation(design: Design, down: Down, lun: LunPair, preferred: str) -> Narration:
    ruling, name = ruling_on(design, down, lun, preferred), design.name_of
    winner = ruling.winner or preferred
    loser = lun.other_store(winner)
    names = {"pair": lun.name, "left": name(winner), "suspended": name(loser)}
    text = msg("{pair}: the arrays have lost connectivity; {left} continues, and {suspended} suspends I/O", **names)
    why = ruling_text(design, lun, preferred, ruling)
    otherwise = msg("Both sides would accept writes and diverge (split brain).")
    if {winner, loser} <= down.arrays:
        text = msg("{pair}: both arrays are down", pair=lun.name)
        why, otherwise = msg("Only a running array can serve a volume."), msg("One array could continue.")
    elif ruling.ground is Ground.DEADLOCK:
        text = msg("{pair}: the arrays have lost each other and the mediator; neither continues", pair=lun.name)
    elif ruling.ground is Ground.UNCONFIRMED:
        text = msg(
            "{pair}: {lost} is down, and {suspended} suspends I/O because no mediator confirms that",
            lost=name(winner),
            **names,
        )
    elif loser in down.arrays:
        text = msg("{pair}: {lost} is down, and {left} continues", lost=name(loser), **names)
    return Narration(text, why, otherwise, _SOURCE, StepKind.ARRAYS_SEPARATED)
