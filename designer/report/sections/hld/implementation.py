"""The implementation chapter: the phases with their exit criteria, the waves of the move, and the way back."""

from collections.abc import Iterator, Sequence
from math import fsum

from designer.base.texts import Message, as_message, msg, msg_in, msg_n, sentences, with_aside
from designer.base.units import gib_text, rate_text
from designer.comparison.ranking.measures import time_text
from designer.model.design import Design
from designer.report.chapter import Chapter
from designer.report.column_table import TableBuilder
from designer.report.content import Align, Block, Cell, Column, FigureOrigin, Paragraph, Row, Section, Table
from designer.report.evidence import AnalysedDesign, Evidence
from designer.report.sections.hld.changes import changes_chapter
from designer.report.sections.story.implementation import ImplementationPhase, phases, reuses_equipment
from designer.report.sections.waves import (
    MOST_BATCH_VMS,
    MOST_COPY_S,
    SOURCE_MBIT,
    WINDOW_S,
    MoveWave,
    VmMove,
    copy_mbit,
    least_time_s,
    replication_mbit,
    total_copy_s,
    waves,
)
from designer.resilience.evaluation.name_lists import abbreviated_list

_LONGEST_BATCH = msg("Longest batch")


def implementation_chapter(evidence: Evidence) -> Section | None:
    if evidence.today is not None and evidence.chosen.design.changes_today:
        return changes_chapter(evidence, evidence.today)
    return implementation_section(evidence.chosen)


def implementation_section(variant: AnalysedDesign) -> Section | None:
    """Return None for a design without nodes."""
    design = variant.design
    plan = phases(design)
    if not plan:
        return None
    all_waves = waves(design)
    moves = [move for wave in all_waves for move in wave.moves]
    opening = msg_n(
        "The design goes into service in {n} phase, and is tested before production depends on it.",
        "The design goes into service in {n} phases, and is tested before production depends on it.",
        len(plan),
    )
    blocks: list[Block] = [Paragraph(opening, name="conclusion"), _phases_table(plan)]
    if moves:
        about_move = sentences(_window(len(moves)), _copy_rate(design), _too_large(moves), *_protection(design, moves))
        blocks.append(Paragraph(about_move, label=msg("Moving the VMs."), name="move"))
        blocks.append(_waves_table(design, all_waves))
        blocks.append(Paragraph(_way_back(design), label=msg("Rollback."), name="way-back"))
    return Section(Chapter.IMPLEMENTATION.heading, tuple(blocks))


def _phases_table(plan: Sequence[ImplementationPhase]) -> Table:
    table = TableBuilder(plan)
    table.add(msg("Phase"), lambda phase: Cell(phase.name, strong=True), share=0.1, least=72)
    table.add(msg_in("who does it", "Who"), lambda phase: phase.who, share=0.1, least=56)
    table.add(msg("What is done"), lambda phase: phase.work, share=5)
    table.add(msg("Complete when"), lambda phase: phase.exit_criteria, share=4)
    return table.build(msg("Phases from ordering to hand-over"), name="phases")


def _window(vm_count: int) -> Message:
    times = {"window": time_text(WINDOW_S), "copying": time_text(MOST_COPY_S)}
    if vm_count <= MOST_BATCH_VMS:
        return msg(
            "Each wave of VMs moves in one or more batches. We assume a maintenance window of {window} for each "
            "batch, including {copying} for copying.",
            **times,
        )
    return msg(
        "The VMs move in batches of up to {count}. We assume a maintenance window of {window} for each "
        "batch, with {copying} for copying.",
        count=MOST_BATCH_VMS,
        **times,
    )


def _too_large(moves: Sequence[VmMove]) -> Message | None:
    slowest_first = sorted(moves, key=lambda move: move.copy_s, reverse=True)
    too_slow = [move for move in slowest_first if move.copy_s > MOST_COPY_S]
    names = [with_aside(move.vm.name, time_text(move.copy_s)) for move in too_slow]
    if not names:
        return None
    return msg_n(
        "{names} takes longer to copy, and needs a longer window of its own or a tool that copies it while it runs.",
        "{names} take longer to copy; each needs a longer window of its own or a tool that copies it while it runs.",
        len(names),
        names=abbreviated_list(names),
    )


def _protection(design: Design, moves: Sequence[VmMove]) -> Iterator[Message]:
    """Say when the data has its second copy, and what that does to the speed."""
    rate_mbit = replication_mbit(design)
    rate = rate_text(round(rate_mbit))
    if any(move.mirrored_gib for move in moves) and 0 < rate_mbit < copy_mbit(design):
        yield msg("Copying to a mirrored volume is limited to {rate} by the replication link.", rate=rate)
    if rate_mbit and any(move.replicated_gib for move in moves):
        yield msg("A VM can fail over only after its first replication, which runs at up to {rate}.", rate=rate)


def _waves_table(design: Design, all_waves: Sequence[MoveWave]) -> Table:
    """A row stands for all batches of a wave, so that the table stays short. A time that no wave has gets no column."""
    rate_mbit = replication_mbit(design)
    times_by_wave = [_times_s(wave, rate_mbit) for wave in all_waves]
    time_titles = [title for title in times_by_wave[0] if any(times[title] for times in times_by_wave)]
    if all(len(wave.batches) == 1 for wave in all_waves):
        time_titles = [title for title in time_titles if title != _LONGEST_BATCH]
    rows: list[Row] = []
    for wave, times in zip(all_waves, times_by_wave, strict=True):
        origin = FigureOrigin.ASSUMED if wave.is_size_assumed else FigureOrigin.COMPUTED
        data_gib = fsum(move.data_gib for move in wave.moves)
        cells = [
            Cell(wave.name, strong=True),
            Cell(as_message(len(wave.moves))),
            Cell(as_message(len(wave.batches))),
            Cell(gib_text(round(data_gib)), origin=origin),
        ]
        for title in time_titles:
            time_s = times[title]
            cells.append(Cell(time_text(time_s), origin=origin) if time_s else Cell("–"))
        rows.append(tuple(cells))
    titles = (msg("VMs"), msg("Batches"), msg("Data"), *time_titles)
    columns = (Column(msg("Wave"), share=2), *(Column(title, Align.RIGHT) for title in titles))
    return Table(msg("The move of the VMs"), columns, tuple(rows), whole=True, name="waves")


def _times_s(wave: MoveWave, replication_rate: float) -> dict[Message, float]:
    replicated_gib = fsum(move.replicated_gib for move in wave.moves)
    return {
        msg("Copy time"): total_copy_s(wave.moves),
        _LONGEST_BATCH: max(map(total_copy_s, wave.batches)),
        msg("First replication, at best"): least_time_s(replicated_gib, replication_rate),
    }


def _copy_rate(design: Design) -> Message:
    copy_rate = copy_mbit(design)
    rate = rate_text(copy_rate)
    if copy_rate < SOURCE_MBIT:
        return msg(
            "The times in the table assume that whole disks are copied at {rate}, the speed of a server's management "
            "network.",
            rate=rate,
        )
    return msg("The times in the table assume that whole disks are copied at {rate}.", rate=rate)


def _way_back(design: Design) -> Message:
    reused = msg("Reinstalling reused equipment erases the original VMs on it, so back up those VMs first.")
    return sentences(
        msg(
            "The original VMs are turned off and kept until the hand-over. If a batch fails, its originals are "
            "started again. Data written since the move is then lost, unless it is copied back."
        ),
        reused if reuses_equipment(design) else None,
    )
