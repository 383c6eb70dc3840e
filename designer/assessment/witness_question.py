"""The question that a project without a third site must answer: add a witness there, or accept manual recovery?

A stretched cluster recovers from a lost site automatically only with a witness outside its two sites. Automatic
recovery is a default target, so without such a witness every variant would miss it for the same reason. That tells
the client nothing about the variants. Until the question is answered, the target is therefore undecided.
"""

from collections.abc import Sequence

from designer.assessment.assumed_targets import assumed_fact_id
from designer.assessment.targets import TargetCheck
from designer.editing.requirements.table import AUTOMATIC_SITE_RECOVERY, THIRD_SITE
from designer.model.design import Design
from designer.model.policy import FailureCase
from designer.model.requirements import FactOrigin
from designer.model.unknowns import has_unknown_witness
from designer.planning.blueprint import WitnessPlace
from designer.planning.reshape import has_third_site, witness_place


def is_witness_undecided(designs: Sequence[Design]) -> bool:
    """Whether the question is open for a project with these variants.

    It is not asked beside an existing cluster, whose review must say that a lost site needs an administrator.
    """
    stretched = [design for design in designs if design.is_stretched]
    if any(design.is_today for design in designs) or any(map(has_outside_witness, stretched)):
        return False
    return any(_is_automatic_by_default(design) and not has_unknown_witness(design) for design in stretched)


def is_third_site_ruled_out(designs: Sequence[Design]) -> bool:
    """Whether the client has stated that there is no third site, so that new variants must do without one."""
    planned = [design for design in designs if design.is_stretched and not design.is_in_service]
    is_answered = any(THIRD_SITE in design.cluster.requirements.confirmed for design in planned)
    return is_answered and not any(map(has_third_site, planned))


def has_outside_witness(design: Design) -> bool:
    return witness_place(design) in {WitnessPlace.THIRD, WitnessPlace.CLOUD}


def depends_on_answer(design: Design, check: TargetCheck) -> bool:
    """Whether this is the missed default target that the answer would either meet or withdraw."""
    if check.is_met is not False or assumed_fact_id(design, check) != AUTOMATIC_SITE_RECOVERY.id:
        return False
    return not (design.is_stretched and has_outside_witness(design))


def _is_automatic_by_default(design: Design) -> bool:
    is_required = (
        design.cluster.targets.covers_site_loss and design.cluster.recovery_targets(FailureCase.SITE).is_automatic
    )
    return is_required and AUTOMATIC_SITE_RECOVERY.origin(design) is FactOrigin.DEFAULT
