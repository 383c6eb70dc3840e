"""Ask about Restart on site where it alone gives a small cluster a second server at a site.

Propose leaves out 1+1 while that target holds, so no variant at hand shows what the target costs. The arithmetic that
bounds the proposals does, but only roughly, and the question therefore names no amount.
"""

from collections.abc import Sequence

from designer.assessment.assess import Assessment
from designer.base.texts import msg
from designer.comparison.proposal.candidates import count_candidates
from designer.comparison.proposal.cost_bound import CostBound
from designer.comparison.proposal.start import counts_of, product_of
from designer.comparison.questions.question import OpenQuestion, QuestionTopic
from designer.comparison.questions.targets import TITLES
from designer.model.design import Design
from designer.model.requirements import FactOrigin
from designer.requirements.table import RESTART_ON_SITE
from designer.storage.racks import SiteText, worded_for
from designer.storage.selection import protected_volumes

_LEAST_SAVING = 0.1
"""The share of the total that makes the question worth asking."""
_TEXT = SiteText(
    msg("We assumed so. If not, one server at each site may be enough, and cost less."),
    msg("We assumed so. If not, one server in each rack may be enough, and cost less."),
)


def single_servers_question(order: Sequence[Assessment]) -> OpenQuestion | None:
    first = order[0]
    design = first.design
    is_assumed = design.requires_restart_on_site and RESTART_ON_SITE.origin(design) is FactOrigin.DEFAULT
    if not (is_assumed and first.meets_targets):
        return None
    if any(_has_single_servers(variant.design) for variant in order):  # its own results say what it would miss
        return None
    # The first may be Hyper-V Replica, which wins only because the mirror needs four servers.
    mirror = next((variant for variant in order if variant.meets_targets and _is_small_mirror(variant.design)), None)
    if mirror is None:
        return None
    on_servers = _rough_saving(mirror)
    saving = on_servers - (mirror.total.amount - first.total.amount)
    if on_servers <= _LEAST_SAVING * mirror.total.amount or saving <= 0:
        return None
    text = worded_for(_TEXT, design)
    return OpenQuestion(
        QuestionTopic.TARGETS,
        title=worded_for(TITLES[RESTART_ON_SITE.id], design),
        text=text,
        client_text=text,
        amount=saving,
        assumptions=(RESTART_ON_SITE.id,),
        field=RESTART_ON_SITE.id,
        subject="single-servers",
    )


def _is_small_mirror(design: Design) -> bool:
    return counts_of(design) in {(2, 1), (2, 2)} and bool(protected_volumes(design))


def _has_single_servers(design: Design) -> bool:
    return counts_of(design) == (1, 1) and bool(protected_volumes(design))


def _rough_saving(variant: Assessment) -> float:
    """Return what 1+1 saves on servers and licences; 0 if no usual server holds the VMs."""
    product = product_of(variant.design)
    if product is None:
        return 0.0
    relaxed = RESTART_ON_SITE.write(variant.design, {"": False})
    by_counts = {candidate.counts: candidate for candidate in count_candidates(relaxed, product)}
    single = by_counts.get((1, 1))
    present = by_counts.get(counts_of(variant.design))
    if single is None or present is None:
        return 0.0
    bound = CostBound(variant)
    return bound.least_cost(present).amount - bound.least_cost(single).amount
