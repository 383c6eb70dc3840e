"""The comparison that the client sees, in the document and on the slide: a few rows, with one value in each cell.

Six rows are always there. The others appear only where the variants differ in them.
"""

from collections.abc import Callable, Iterator, Sequence
from functools import partial
from math import inf

from msgspec import Struct

from designer.assessment.assess import Assessment
from designer.assessment.conclusion import has_unsupported_nodes
from designer.assessment.effect import WorstCase
from designer.assessment.effects import FailureKind
from designer.assessment.memory_left import Fit
from designer.assessment.recovery import Certainty, Means
from designer.assessment.recovery_texts import loss_cell, means_cell, outage_cell
from designer.base.replace import replace
from designer.base.texts import Message, msg, msg_in, msg_n, with_commas
from designer.comparison.ranking.measures import FAILURE_OUTCOMES, OUTCOME_TIMES, OverviewTopic, memory_fit
from designer.infrastructure.storage.racks import SiteText, worded_for
from designer.model.tiers import tier_groups
from designer.planning.assumed_sizes import has_assumed_sizes
from designer.report.content import Cell, Tone
from designer.report.evidence import Evidence
from designer.report.sections.by_architecture.lookup import writer_of
from designer.report.sections.recovery_cells import loss_tone, outage_tone
from designer.report.sections.story.price import ComparedCosts

_NOTHING = Cell("–")
_MEMORY = {
    Fit.SQUEEZED: Cell(msg_in("memory", "below demand"), Tone.CAUTION),
    Fit.STARVED: Cell(msg_in("memory", "too little"), Tone.BAD),
    Fit.OFF: Cell(msg_in("memory", "too little"), Tone.BAD),
}


class OptionRow(Struct, frozen=True):
    """A row of the comparison, with one cell for each variant. One that ``is_main`` is shown even if they all agree."""

    title: Message
    cells: tuple[Cell, ...]
    is_main: bool = True


def option_rows(evidence: Evidence, variants: Sequence[Assessment]) -> list[OptionRow]:
    """Return the six main rows, and then the further ones in which these variants differ."""
    costs, designs = ComparedCosts(evidence, variants), [variant.design for variant in variants]

    def row(title: Message | SiteText, cell_of: Callable[[Assessment], Cell], *, is_main: bool = True) -> OptionRow:
        cells = (cell_of(variant) if variant.design.vms else _NOTHING for variant in variants)
        return OptionRow(worded_for(title, *designs), tuple(cells), is_main)

    compared = [variant.assessment for variant in evidence.designs]
    shared_errors = set.intersection(*(set(variant.errors) for variant in compared))
    rows = [
        row(msg("Targets"), partial(_targets, shared_errors=shared_errors)),
        OptionRow(costs.title, tuple(Cell(costs.compared_text(variant)) for variant in variants)),
        OptionRow(msg("Servers"), tuple(Cell(str(len(design.nodes))) for design in designs)),
        row(msg("A server fails"), partial(_outage, FailureKind.NODE)),
        row(SiteText(msg("A site is lost"), msg("A rack is lost")), partial(_outage, FailureKind.SITE)),
        row(msg("Data lost then"), _data_lost),
    ]
    further: list[tuple[Message | SiteText, Callable[[Assessment], Cell]]] = [
        (msg("Memory then"), _memory),
        (SiteText(msg("A site, then a server"), msg("A rack, then a server")), _site_then_server),
        (msg("Writes"), _writes),
    ]
    if any(str(name) not in design.label for design in designs for name in writer_of(design).product_names(design)):
        further.append((msg("Replication"), _replication))
    if _differ_when_a_link_fails(variants):
        further.insert(2, (msg("A link or switch fails"), partial(_outage, FailureKind.LINK)))
    candidates = (row(title, cell_of, is_main=False) for title, cell_of in further)
    return [*rows, *(row for row in candidates if len(set(row.cells) - {_NOTHING}) > 1)]


def tier_notes(variants: Sequence[Assessment]) -> Iterator[Message]:
    """Say once which VMs the figures of a lost site leave out."""
    backup_tiers = {
        group.title: None for variant in variants for group in tier_groups(variant.design) if group.is_from_backup
    }
    if backup_tiers:
        yield msg(
            "If a site is lost, the figures leave out what is restored from backup as planned: {tiers}.",
            tiers=tuple(backup_tiers),
        )
    losses = ((variant, variant.singles.worst_case(FailureKind.SITE)) for variant in variants)
    with_unreplicated_vms = (
        variant
        for variant, worst in losses
        if worst and len(worst.most_left_out.left_out) > worst.most_left_out.planned_off_count
    )
    if labels := tuple(variant.design.label for variant in with_unreplicated_vms):
        yield msg("In {labels}, they leave out the VMs without a replica.", labels=labels)


def _targets(variant: Assessment, *, shared_errors: set[Message]) -> Cell:
    """Return the cell that says whether the variant meets the targets.

    The ``shared_errors``, which all variants have, are not counted: they tell none apart, and the summary states them.
    """
    if variant.idle_count:
        return Cell(msg("VMs cannot run"), Tone.BAD)
    if missed := len(variant.missed_targets):
        return Cell(msg_n("{n} missed", "{n} missed", missed), Tone.BAD)
    if has_unsupported_nodes(variant):
        return Cell(msg_in("a variant", "Not supported"), Tone.BAD)
    if has_assumed_sizes(variant.design):
        return Cell(msg("Capacity not assessed"), Tone.CAUTION)
    if errors := len(set(variant.errors) - shared_errors):
        return Cell(msg_n("Met, {n} error", "Met, {n} errors", errors), Tone.CAUTION)
    if variant.unconfirmed_support:
        return Cell(msg("Met; support unconfirmed"), Tone.CAUTION)
    return Cell(msg("All met"), Tone.GOOD) if variant.stated_targets else _NOTHING


def _outage(kind: FailureKind, variant: Assessment) -> Cell:
    """Return the cell for the worst failure of this kind: the downtime, and a word on how the VMs come back."""
    worst = _worst_case(variant, kind)
    if worst is None or variant.idle_count:
        return _NOTHING
    recovery, tone = worst.recovery, outage_tone(variant.design, worst)
    if not recovery.time_s:
        return Cell(msg_in("lane of the VMs", "no outage"), tone)
    if recovery.time_s == inf:
        return Cell(means_cell(recovery), tone)
    if recovery.certainty is Certainty.AFTER_DELIVERY:
        recovery = replace(recovery, certainty=Certainty.LOWER_BOUND)
    how = means_cell(recovery)
    if kind is FailureKind.NODE and recovery.is_automatic and not recovery.takeovers:
        places = SiteText(msg("on site"), msg("same rack")), SiteText(msg("other site"), msg("other rack"))
        how = worded_for(places[recovery.means is Means.FAILOVER], variant.design)
    return Cell(with_commas(outage_cell(recovery), how), tone)


def _worst_case(variant: Assessment, kind: FailureKind) -> WorstCase | None:
    """Return the worst failure of a kind. As ``tier_notes`` says, a lost site's restore omits the backup tiers."""
    worst = variant.singles.worst_case(kind)
    if worst is None or kind is not FailureKind.SITE or not worst.deciding_restore:
        return worst
    groups = tier_groups(variant.design)
    protected = [group.name for group in groups if not group.is_from_backup]
    return worst.of_tiers(protected) if 0 < len(protected) < len(groups) else worst


def _data_lost(variant: Assessment) -> Cell:
    worst = _worst_case(variant, FailureKind.SITE)
    if worst is None or variant.idle_count:
        return _NOTHING
    return Cell(loss_cell(worst.recovery), loss_tone(variant.design, worst))


def _memory(variant: Assessment) -> Cell:
    """Say whether the servers that a lost site leaves have the memory for its VMs."""
    tightest = variant.tightest_site_loss
    if tightest is None or not tightest.memory.nodes:
        return _NOTHING
    if (fit := memory_fit(variant)) is not Fit.ENOUGH:
        return _MEMORY[fit]
    if tightest.memory.is_overcommitted:
        return Cell(msg("enough with Dynamic Memory"), Tone.CAUTION)
    return Cell(msg_in("memory", "enough"), Tone.GOOD)


def _site_then_server(variant: Assessment) -> Cell:
    effect = variant.site_then_node
    if effect is None or effect.backup_off_count == len(variant.design.vms):
        return _NOTHING
    if count := effect.protected_off_count:
        return Cell(msg_n("{n} VM stays off", "{n} VMs stay off", count), Tone.CAUTION)
    return Cell(msg("VMs run again"), Tone.GOOD)


def _replication(variant: Assessment) -> Cell:
    names = writer_of(variant.design).product_names(variant.design)
    return Cell(msg("{items}", items=names) if names else msg("No replication"))


def _writes(variant: Assessment) -> Cell:
    if variant.slower_writes is None:
        return Cell(msg_in("writes", "not slowed"), Tone.GOOD)
    return Cell(msg_in("writes", "slowed by distance"), Tone.CAUTION)


def _differ_when_a_link_fails(variants: Sequence[Assessment]) -> bool:
    """Whether a failed link or switch leaves one variant worse off than another, apart from a pause of the I/O."""
    pause = OUTCOME_TIMES[-1]
    measures = (
        candidate for candidate in FAILURE_OUTCOMES if candidate.topic is OverviewTopic.LINK and candidate is not pause
    )
    with_vms = [variant for variant in variants if variant.design.vms]
    return any(len(measure.leaders(with_vms)) < len(with_vms) for measure in measures)
