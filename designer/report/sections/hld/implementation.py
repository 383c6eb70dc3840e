"""The implementation chapter: the phases with their exit criteria, the waves of the move, and the way back."""

from collections.abc import Sequence
from math import fsum, inf

from designer.base.texts import Message, msg, msg_n, sentences
from designer.base.units import duration_text, gib_text, microseconds, rate_text
from designer.model.design import Design
from designer.report.chapter import Chapter
from designer.report.content import Align, Block, Cell, Column, FigureOrigin, Paragraph, Row, Section, Table, Text
from designer.report.evidence import AnalysedDesign, Evidence
from designer.report.sections.story.implementation import ImplementationPhase, phases, reuses_equipment
from designer.report.sections.story.waves import MoveWave, copy_mbit, least_time_s, replication_mbit, waves


def implementation_chapter(evidence: Evidence) -> Section | None:
    return implementation_section(evidence.chosen, has_inventory=evidence.project.estate is not None)


def implementation_section(variant: AnalysedDesign, *, has_inventory: bool) -> Section | None:
    """Return None for a design without nodes. Only an inventory shows that the VMs exist today."""
    design = variant.design
    plan, moves = phases(design, variant.migration), waves(design)
    if not plan:
        return None
    blocks: list[Block] = [Paragraph(_conclusion(len(plan), moves)), _phases_table(plan)]
    if moves:
        blocks.append(_waves_table(design, moves, has_inventory=has_inventory))
        blocks.append(Paragraph(_way_back(design), label=msg("The way back.")))
    return Section(Chapter.IMPLEMENTATION.heading, tuple(blocks))


def _conclusion(phase_count: int, moves: Sequence[MoveWave]) -> Message:
    in_phases = msg_n(
        "The design goes into service in {n} phase, and is tested before production depends on it.",
        "The design goes into service in {n} phases, and is tested before production depends on it.",
        phase_count,
    )
    in_waves = None
    if len(moves) > 1:
        in_waves = msg_n(
            "The VMs then move in {n} wave, the least critical first, so that a fault does the least harm.",
            "The VMs then move in {n} waves, the least critical first, so that a fault does the least harm.",
            len(moves),
        )
    elif moves:
        in_waves = msg("The VMs then move in one wave, because the design ranks none above another.")
    return sentences(in_phases, in_waves, msg("Dates and effort are left to the project plan."))


def _phases_table(plan: Sequence[ImplementationPhase]) -> Table:
    columns = (
        Column(msg("Phase"), share=0.1, least=72),
        Column(msg("What is done"), share=5),
        Column(msg("Exit criteria"), share=4),
    )
    rows = tuple((Cell(phase.name, strong=True), phase.work, phase.exit_criteria) for phase in plan)
    return Table(msg("Phases from ordering to hand-over"), columns, rows)


def _waves_table(design: Design, moves: Sequence[MoveWave], *, has_inventory: bool) -> Table:
    """Replication has columns only if it is slower than the copy, since it cannot be ahead of the data."""
    copy_rate = copy_mbit(design)
    replicated_gib = fsum(wave.replicated_gib for wave in moves)
    replication_rate = replication_mbit(design) if replicated_gib else 0
    waits_for_replication = 0 < replication_rate < (copy_rate or inf)
    titles = [msg("VMs"), msg("Data")]
    if copy_rate:
        titles.append(msg("Least copy time"))
    if waits_for_replication:
        titles += [msg("With a second copy"), msg("Least replication time")]
    rows: list[Row] = []
    for number, wave in enumerate(moves, start=1):
        figures: list[Text] = [gib_text(round(wave.data_gib))]
        if copy_rate:
            figures.append(_time(wave.data_gib, copy_rate))
        if waits_for_replication:
            figures.append(gib_text(round(wave.replicated_gib)) if wave.replicated_gib else "–")
            figures.append(_time(wave.replicated_gib, replication_rate))
        origin = FigureOrigin.ASSUMED if wave.is_size_assumed else FigureOrigin.COMPUTED
        name = msg("{number}. {name}", number=number, name=wave.name) if len(moves) > 1 else wave.name
        cells = []
        for figure in figures:
            is_blank = figure == "–"  # a dash is not marked as assumed
            cells.append(Cell(figure) if is_blank else Cell(figure, origin=origin))
        rows.append((Cell(name, strong=True), msg("{value}", value=wave.vm_count), *cells))
    columns = (Column(msg("Wave"), share=2), *(Column(title, Align.RIGHT) for title in titles))
    note = sentences(
        _about_times(copy_rate, replication_rate, replicated_gib), _about_data(design, has_inventory=has_inventory)
    )
    return Table(msg("The move of the VMs"), columns, tuple(rows), note, whole=True)


def _time(data_gib: float, rate_mbit: float) -> Text:
    return duration_text(microseconds(least_time_s(data_gib, rate_mbit))) if data_gib else "–"


def _about_times(copy_rate: int, replication_rate: float, replicated_gib: float) -> Message:
    copying = replicating = None
    if copy_rate:
        copying = msg(
            "The copy time counts whole disks, one after another, at the {rate} of a node's management network.",
            rate=rate_text(copy_rate),
        )
    if replication_rate:
        replicating = msg(
            "Of the data, {size} must also be replicated, at up to {rate}, and is unprotected until then.",
            size=gib_text(round(replicated_gib)),
            rate=rate_text(round(replication_rate)),
        )
    limits = msg(
        "The old platform, whose speed is not known, the storage and any conversion can make the move much slower. "
        "Time the first VMs before you plan the downtime."
    )
    return sentences(copying, replicating, limits)


def _about_data(design: Design, *, has_inventory: bool) -> Message:
    unknown = msg("The design rests on no inventory, so every VM is counted as existing. A new VM needs no copy.")
    roles = msg("Clustered roles that are not VMs are installed anew, and their data is not counted.")
    has_roles = not all(vm.is_vm for vm in design.vms)
    return sentences(None if has_inventory else unknown, roles if has_roles else None)


def _way_back(design: Design) -> Message:
    reused = msg("An original on reused equipment lasts only until that is set up anew, so back it up first.")
    return sentences(
        msg(
            "A VM is shut down for its final copy, and its original is kept, turned off, until the hand-over. If a "
            "wave fails, shut down its new VMs and start the originals. Whatever was written since the move is then "
            "lost, unless it is copied back."
        ),
        reused if reuses_equipment(design) else None,
    )
