"""The live migration of the high-level design: how it works, its pause, and the chart of a Cluster Enabler."""

from designer.assessment.requirement_table.table import judged_table
from designer.base.texts import msg, sentences
from designer.drawing.charts.migration_chart import MigrationChart, migration_chart
from designer.engine.kernel.timeline import RunOutcome
from designer.report.chapter import Chapter, heading_in
from designer.report.content import Block, Callout, Figure, Paragraph, Section, Tone
from designer.report.evidence import AnalysedDesign
from designer.report.sections.comparison import BARS_SCALE, BARS_WIDTH
from designer.report.sections.hld.migration_times import migration_times
from designer.report.sections.migration import incomplete_migration
from designer.report.sections.story.headlines import as_sentence, migration_headline

_EXPLANATION = msg(
    "Live migration copies a VM's memory to another server while the VM keeps running. The VM pauses only while the "
    "last changes are sent and the other server takes over, and then continues without a restart."
)


def live_migration_section(variant: AnalysedDesign) -> Section | None:
    """Show the move with the longest pause, or say why it fails. While VMs cannot run, a move has no result."""
    title, timeline = heading_in(variant.design, Chapter.MIGRATION), variant.longest_pause_run
    blackout = variant.assessment.blackout
    if timeline is None:
        refusal = Callout(msg("The migration cannot start"), blackout.reason, Tone.CAUTION, name="no-migration")
        return Section(title, (refusal,))
    if blackout.time_s is None:
        return Section(title, (incomplete_migration(variant.design, timeline),))
    if variant.assessment.idle_count:
        return None
    if judged_table(variant.assessment).cannot_fail_over:
        return Section(title, (Paragraph(sentences(as_sentence(migration_headline(variant))), name="conclusion"),))

    breaks_connections = timeline.actions[0].action.target in timeline.dropped_sessions
    conclusion = sentences(
        as_sentence(migration_headline(variant)),
        msg("The pause is too long for its open connections.") if breaks_connections else None,
    )
    design, vm_id = variant.design, timeline.actions[0].action.target
    blocks: list[Block] = [Paragraph(_EXPLANATION, name="explanation"), Paragraph(conclusion, name="conclusion")]
    if chart := migration_times(design, timeline):
        blocks.append(_figure(variant, vm_id, chart))
    else:
        # What the architect has written in place of the chart's caption is still printed.
        longest = msg("{vm} is the VM that pauses longest.", vm=design.name_of(vm_id))
        blocks.append(Paragraph(longest, name="pause-chart", is_optional=True))
    # The acceptance test may move another VM, and one success must not hide its failure.
    if variant.migration is not None and variant.migration.outcome is not RunOutcome.COMPLETED:
        blocks.append(incomplete_migration(design, variant.migration))
    return Section(title, tuple(blocks), whole=True)


def _figure(variant: AnalysedDesign, vm_id: str, chart: MigrationChart) -> Figure:
    caption = msg(
        "Estimated times for {vm}, the VM that pauses longest, as it moves from {source} to {target}",
        vm=variant.design.name_of(vm_id),
        source=chart.source.name,
        target=chart.target.name,
    )
    alt = msg(
        "During the pause, {resources} go offline on {source} in this order, and come online on {target} in reverse.",
        resources=tuple(resource.name for resource in chart.resources),
        source=chart.source.name,
        target=chart.target.name,
    )
    return Figure(migration_chart(variant.lettering, chart, BARS_WIDTH), caption, alt, BARS_SCALE, name="pause-chart")
