"""The live migration of the low-level design: timing table and storyboard of a cross-site migration."""

from collections.abc import Sequence
from copy import replace
from functools import partial
from itertools import groupby

from msgspec import Struct

from designer.analysis.caveats import Result, caveats_note
from designer.analysis.rules.products import figures_warning
from designer.base.texts import Decimal, Message, Param, msg, msg_n, sentences, with_full_stop, with_label
from designer.base.units import duration_text, exact_duration_text, percent_text
from designer.drawing.charts.phase_bars import phase_bars
from designer.drawing.diagram.compose import PictureOptions
from designer.drawing.diagram.legibility import least_text_in
from designer.drawing.graphics.lettering import Lettering
from designer.engine.kernel.state import Phase
from designer.engine.kernel.timeline import RunOutcome, Step, Timeline
from designer.film.film import Film
from designer.model.design import Design
from designer.model.site import SiteRole
from designer.planning.replaced_parts import with_parts
from designer.report.chapter import Chapter, heading_in
from designer.report.content import (
    Align,
    Block,
    Callout,
    Cell,
    Column,
    Figure,
    FigureOrigin,
    Paragraph,
    Row,
    Section,
    Storyboard,
    StoryFrame,
    Table,
    Tone,
)
from designer.report.evidence import AnalysedDesign, Evidence
from designer.report.paper import FRAME_SHARE, PORTRAIT, SMALLEST_TEXT
from designer.report.sections.comparison import BARS_SCALE, BARS_WIDTH
from designer.report.terms import PHASE
from designer.resilience.failover.options import has_enabler
from designer.resilience.network.migration_options import saving_note, saving_percent

MOVEMENT_PHASES = (
    Phase.PRE_CHECK,
    Phase.SETUP,
    Phase.MEMORY,
    Phase.STOP_AND_COPY,
    Phase.OFFLINE,
    Phase.ROLE_CHANGE,
    Phase.ONLINE,
    Phase.RESUME,
    Phase.CLEAN_UP,
)
_PAUSED = frozenset({Phase.STOP_AND_COPY, Phase.OFFLINE, Phase.ROLE_CHANGE, Phase.ONLINE, Phase.RESUME})
_NO_LEGEND = PictureOptions(legend=False)
_SHOWN_AT = 0.55
"""The fraction of a phase at which its frame is captured: past the middle, when its effect is visible."""


class PhaseSpan(Struct, frozen=True):
    """One phase of a run, with its steps."""

    phase: Phase
    start_us: int
    end_us: int
    steps: tuple[Step, ...]

    @property
    def duration_us(self) -> int:
        return self.end_us - self.start_us

    @property
    def shown_us(self) -> int:
        """The time at which the phase's frame is captured."""
        return self.start_us + int(self.duration_us * _SHOWN_AT)


def phases_of(timeline: Timeline) -> tuple[PhaseSpan, ...]:
    """Split a migration into consecutive phases; each lasts until the next begins."""
    moving = (step for step in timeline.steps if step.phase in MOVEMENT_PHASES)
    blocks = [list(steps) for _, steps in groupby(moving, key=lambda step: step.phase)]
    starts = [block[0].time_us for block in blocks]
    last = max(step.end_us for step in blocks[-1]) if blocks else 0
    ends = [*starts[1:], last]
    return tuple(
        PhaseSpan(block[0].phase, start, end, tuple(block))
        for block, start, end in zip(blocks, starts, ends, strict=True)
    )


def migration_section(evidence: Evidence) -> Section:
    """The timing table and storyboard of the typical live migration, or the reason why there is none."""
    variant = evidence.chosen
    timeline = variant.migration
    title = heading_in(variant.design, Chapter.MIGRATION)
    if timeline is None:
        why = variant.migration_refused or msg("The design has no VM to migrate.")
        return Section(title, (Callout(msg("No migration to show"), why, Tone.CAUTION, name="no-migration"),))
    spans = phases_of(timeline)
    notes = (
        saving_note(variant.design),
        figures_warning(variant.design),
        caveats_note(variant.design, Result.MIGRATION),
    )
    blocks: list[Block] = [Paragraph(sentences(_intro(variant, timeline), *notes), name="conclusion")]
    if timeline.outcome is not RunOutcome.COMPLETED:
        blocks.append(incomplete_migration(variant.design, timeline))
        if not timeline.rounds:  # refused: the time spent on pre-checks is not a migration time
            return Section(title, (blocks[-1],))
    if spans:
        blocks += _chart(evidence, timeline, spans)
        blocks += (timing_table(variant.design, timeline, spans), _storyboard(evidence, timeline, spans))
    return Section(title, tuple(blocks))


def incomplete_migration(design: Design, timeline: Timeline) -> Callout:
    """Say why the VM cannot move, or where its migration has stopped."""
    result = timeline.actions[0]
    if result.refusal is not None:
        why = msg(
            "{vm} cannot move to {node} while it runs, because {reason}.",
            vm=design.name_of(result.action.target),
            node=design.name_of(result.action.to or ""),
            reason=result.refusal,
        )
        return Callout(msg("Not every VM can be live-migrated"), why, Tone.BAD, name="incomplete")
    why = with_full_stop(timeline.steps[-1].text) if timeline.steps else msg("The run has no steps.")
    return Callout(msg("The migration does not complete"), why, Tone.BAD, name="incomplete")


def _chart(evidence: Evidence, timeline: Timeline, spans: tuple[PhaseSpan, ...]) -> list[Block]:
    """The duration of each phase that takes any time, and whether the VM runs during it."""
    phases = [(PHASE[span.phase], span.duration_us, span.phase in _PAUSED) for span in spans if span.duration_us]
    if not phases or timeline.outcome is not RunOutcome.COMPLETED:
        return []
    bars = phase_bars(Lettering(evidence.ruler, evidence.translator), phases, BARS_WIDTH)
    each = tuple(with_label(title, duration_text(time)) for title, time, _ in phases)
    caption = msg("Duration of the migration's phases")
    return [Figure(bars, caption, with_full_stop(each), BARS_SCALE, name="phase-chart", is_chart=True)]


def timing_table(design: Design, timeline: Timeline, spans: tuple[PhaseSpan, ...]) -> Table:
    """The duration and driver of every phase, with assumed durations marked."""
    rows: list[Row] = []
    for number, span in enumerate(spans, start=1):
        is_computed = span.phase is Phase.MEMORY and not saving_percent(design)
        origin = FigureOrigin.COMPUTED if is_computed else FigureOrigin.ASSUMED
        duration = Cell(duration_text(span.duration_us), origin=origin)
        rows.append(
            (str(number), Cell(PHASE[span.phase], strong=True), duration, _driver(design, timeline, span.phase))
        )
    columns = (
        Column("#", Align.RIGHT),
        Column(msg("Phase"), share=2),
        Column(msg("Duration"), Align.RIGHT),
        Column(msg("Driven by"), share=4),
    )
    return Table(msg("Live migration timing"), columns, tuple(rows), name="timing")


def _intro(variant: AnalysedDesign, timeline: Timeline) -> Message:
    design = variant.design
    migration = timeline.actions[0].action
    figures: dict[str, Param] = {
        "vm": design.name_of(migration.target),
        "target": design.name_of(migration.to or ""),
        "total": duration_text(timeline.total_us),
        "sent": Decimal(timeline.data_sent_mib, 0),
        "rounds": msg_n("{n} round", "{n} rounds", len(timeline.rounds)),
    }
    if timeline.is_lasting:
        return msg(
            "This chapter follows a simulated live migration of {vm} to {target}. The run ends after {total}, with a "
            "previously running VM still down. {sent}\u00a0MiB are transferred over the migration network in {rounds}.",
            **figures,
        )
    figures["blackout"] = duration_text(timeline.blackout_us)
    if all(step.phase is not Phase.ROLE_CHANGE for step in timeline.steps):
        return msg(
            "This chapter follows a simulated live migration of {vm} to {target}. The migration takes {total}, "
            "including a blackout of {blackout}; the storage does not move. {sent}\u00a0MiB are transferred over the "
            "migration network in {rounds}.",
            **figures,
        )
    return msg(
        "This chapter follows a simulated live migration of {vm} to {target}. The migration takes {total}, including "
        "a blackout of {blackout} while the disk moves to the other site. {sent}\u00a0MiB are transferred over the "
        "migration network in {rounds}.",
        **figures,
    )


_DRIVERS: dict[Phase, Message] = {
    Phase.PRE_CHECK: msg("CPU, memory and storage checks on the target"),
    Phase.SETUP: msg("the hosts connect and the target creates a planned VM"),
    Phase.STOP_AND_COPY: msg("the guest is paused; the final pages and the CPU state are transferred"),
    Phase.OFFLINE: msg("VM, disk and Cluster Enabler resources go offline in this order"),
    Phase.ONLINE: msg("Cluster Enabler, disk and VM resources come online in this order"),
    Phase.RESUME: msg("the guest resumes on the target and sends a gratuitous ARP"),
    Phase.CLEAN_UP: msg("the source frees memory and files"),
}


_SHARED_DRIVERS: dict[Phase, Message] = {
    Phase.OFFLINE: msg("the VM and its configuration go offline; the shared volume stays online"),
    Phase.ONLINE: msg("the configuration and the VM come online on the target"),
}
"""The texts for a VM on a Cluster Shared Volume that stays where it is."""

_REPLICA_DRIVERS: dict[Phase, Message] = {
    Phase.OFFLINE: msg("VM, its configuration and disk go offline in this order"),
    Phase.ROLE_CHANGE: msg("the disk moves to the other site and replication is reversed"),
    Phase.ONLINE: msg("disk, configuration and VM come online in this order"),
}
"""The texts for Storage Replica, which needs no Cluster Enabler."""


def _driver(design: Design, timeline: Timeline, phase: Phase) -> Message:
    if phase is Phase.MEMORY:
        return msg(
            "{sent}\u00a0MiB in {rounds} at {efficiency} network utilisation; dirty pages are sent again",
            sent=Decimal(timeline.data_sent_mib, 0),
            rounds=msg_n("{n} round", "{n} rounds", len(timeline.rounds)),
            efficiency=percent_text(design.cluster.migration.efficiency_percent),
        )
    if (
        phase in _SHARED_DRIVERS
        and all(span.phase is not Phase.ROLE_CHANGE for span in phases_of(timeline))
        and any(lun.csv for lun in design.luns)
    ):
        return _SHARED_DRIVERS[phase]
    if phase in _REPLICA_DRIVERS and not any(has_enabler(design, group) for group in design.groups):
        return _REPLICA_DRIVERS[phase]
    if phase is Phase.ROLE_CHANGE:
        timings = design.cluster.timings
        return msg(
            "the arrays swap R1 and R2: {base} plus {each} per additional device",
            base=exact_duration_text(timings.role_change_ms * 1000),
            each=exact_duration_text(timings.role_change_per_device_ms * 1000),
        )
    return _DRIVERS[phase]


def _storyboard(evidence: Evidence, timeline: Timeline, spans: Sequence[PhaseSpan]) -> Storyboard:
    shown = without_third_site(evidence.chosen.design)
    film_with = partial(Film, shown, timeline, evidence.ruler, evidence.translator, options=_NO_LEGEND)
    room = PORTRAIT.room_width, FRAME_SHARE * PORTRAIT.room_height
    least_text = least_text_in(lambda least: film_with(least_closeup_text=least).bounds, *room, SMALLEST_TEXT)
    film = film_with(least_closeup_text=least_text)
    frames = tuple(_frame(film, number, span) for number, span in enumerate(spans, start=1))
    caption = msg("Live migration to the other site, phase by phase")
    if shown is not evidence.chosen.design:
        caption = msg("{caption}; the witness is not involved and is omitted", caption=caption)
    return Storyboard(caption, caption, frames, name="storyboard")


def without_third_site(design: Design) -> Design:
    """Remove a witness and mediator outside both sites, so that the storyboard can be drawn larger.

    Returns the same design if there is no such witness or if the third site is used for anything else.
    """
    witness = design.witness
    thirds = {site.id for site in design.sites if site.role is SiteRole.THIRD}
    if witness is None or witness.array is not None or (witness.site is not None and witness.site not in thirds):
        return design
    used = {node.site for node in design.nodes} | {array.site for array in design.arrays}
    used |= {end for link in design.network_links for end in (link.a, link.b)}
    used |= {path.site for path in design.witness_paths}
    if design.mediator is not None and design.mediator.site not in {None, *thirds}:
        return design
    quorum = design.cluster.quorum
    if thirds & (used | {quorum.preferred_site, quorum.core_group_site}):
        return design
    return with_parts(
        design,
        sites=tuple(site for site in design.sites if site.id not in thirds),
        witness=None,
        witness_paths=(),
        mediators=(),
    )


def _frame(film: Film, number: int, span: PhaseSpan) -> StoryFrame:
    """Take the film's frame of a phase, with the captions of the beats that narrate the phase."""
    indices = range(span.steps[0].n - 1, span.steps[-1].n)
    step = min(max(film.timeline.index_at(span.shown_us), indices[0]), indices[-1])
    cue = replace(film.step_cue(step), time_us=span.shown_us)
    if span.phase is Phase.RESUME:  # its caption says that the VM runs again
        step = indices[-1]
        cue = film.step_cue(step)
    # A caption belongs to the phase in which it ends.
    beats = (beat for beat in film.beats if beat.steps and beat.steps[-1] in indices)
    texts = tuple(sentences(with_full_stop(beat.title), beat.detail) for beat in beats)
    return StoryFrame(
        number=number,
        scene=film.frame(cue, reduced_motion=True),
        title=PHASE[span.phase],
        time=msg("takes {time}", time=duration_text(span.duration_us)),
        texts=texts,
        why=film.timeline.steps[step].why,
    )
