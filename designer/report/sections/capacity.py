"""The capacity chapter: memory in normal operation, after a node failure and after a site failure."""

from collections.abc import Container

from designer.analysis.figures.memory import node_memory
from designer.analysis.headroom import missed_headroom, worst_headroom
from designer.analysis.headroom_texts import verdict_text
from designer.assessment.memory_left import fullest
from designer.assessment.outcome_words import stay_off_note
from designer.assessment.recovery import Means
from designer.assessment.sizing_table import equipment_sizes
from designer.assessment.survivors import Survivors
from designer.base.texts import Message, msg, msg_in, sentences, with_aside, with_full_stop, with_label
from designer.base.units import memory_text, percent_text
from designer.drawing.charts.memory_bars import memory_bars
from designer.drawing.graphics.lettering import Lettering
from designer.infrastructure.storage.racks import SiteText
from designer.model.design import Design
from designer.model.labels.role_texts import has_only_vms
from designer.model.policy import FailureCase
from designer.report.content import (
    Align,
    Block,
    Callout,
    Cell,
    Column,
    Figure,
    GroupRow,
    Paragraph,
    Row,
    Section,
    Table,
    Text,
    Tone,
)
from designer.report.evidence import AnalysedDesign
from designer.report.row_grouping import merge_identical_rows
from designer.report.sections.comparison import BARS_SCALE, BARS_WIDTH
from designer.report.sections.inventory.sizing import sizing_table
from designer.report.sections.tier_texts import capacity_note
from designer.resilience.evaluation.name_lists import named

_SHORT_OF_MEMORY = 100


def capacity_section(studied: AnalysedDesign, lettering: Lettering | None = None) -> Section:
    """With a ``lettering``, the chapter has a chart."""
    design = studied.design
    rows: list[Row] = [GroupRow(msg("Normal operation")), *_rows(design, {vm.id: vm.node for vm in design.vms})]
    states = _states(studied)
    for title, survivors in states:
        node_of: dict[str, str | None] = {
            share.vm: node.node for node in survivors.memory.nodes for share in node.shares
        }
        rows.append(GroupRow(title))
        rows += _rows(design, node_of, lost=survivors.lost_nodes)
        if off := survivors.memory.off:
            rows.append(GroupRow(with_label(stay_off_note(design, len(off)), named(design, off))))
    is_dynamic = _has_dynamic_memory(design)
    columns = [
        Column(msg("Server"), share=2),
        Column(msg("VMs") if has_only_vms(design) else msg_in("clustered", "Roles"), Align.RIGHT),
        Column(msg("Installed"), Align.RIGHT),
        Column(msg("Available to VMs"), Align.RIGHT),
        Column(msg("Needed"), Align.RIGHT),
    ]
    definitions = msg(
        "Available memory is installed memory less the host reserve. Needed memory is the VMs' demand plus "
        "per-VM overhead."
    )
    dynamic_note = None
    if is_dynamic:
        columns += (Column(msg("With buffer"), Align.RIGHT), Column(msg("Pressure"), Align.RIGHT))
        dynamic_note = msg(
            "Dynamic Memory targets a buffer on top of that. Pressure is demand divided by assigned "
            "memory for the worst VM with Dynamic Memory; above 100\u00a0% the guest pages."
        )
    note = sentences(definitions, dynamic_note, capacity_note(studied.assessment))
    table = Table(msg("Memory per server"), tuple(columns), tuple(rows), note=note, name="memory")
    intro = Paragraph(
        msg(
            "Memory determines whether the surviving servers can carry the load. The table shows each server in "
            "normal operation and after the failures that leave the least free memory."
        ),
        name="introduction",
    )
    chart = () if lettering is None else _chart(design, states, lettering)
    sizes = equipment_sizes(design)
    bought = (sizing_table(msg("CPUs and licences"), sizes, name="cpus-and-licences"),) if sizes else ()
    return Section(msg("Capacity"), (intro, *chart, table, *_headroom(design), *bought))


def _chart(design: Design, states: list[tuple[Message, Survivors]], lettering: Lettering) -> tuple[Block, ...]:
    """The fullest node in normal operation and after each of the failures."""
    if not design.vms:
        return ()
    normal = max((node_memory(node, design.vms_on(node.id)) for node in design.nodes), key=lambda node: node.load)
    shown = [(msg("Normal operation"), normal)]
    whole = SiteText(msg("After a site failure"), msg("After a rack failure")).in_document(design)
    for _, survivors in states:
        if survivors.memory.nodes:
            title = whole if survivors.effect.case is FailureCase.SITE else msg("After a server failure")
            shown.append((title, fullest(survivors.memory)))
    names = [with_label(title, design.name_of(node.node)) for title, node in shown]
    bars = [(str(at), lettering.translator.render(names[at]), node) for at, (_, node) in enumerate(shown)]
    each = tuple(with_aside(name, node.use) for name, (_, node) in zip(names, shown, strict=True))
    caption = msg("Memory of the fullest server, before and after a failure")
    scene = memory_bars(lettering, bars, BARS_WIDTH)
    return (Figure(scene, caption, with_full_stop(each), BARS_SCALE, name="memory-chart", is_chart=True),)


def _headroom(design: Design) -> tuple[Block, ...]:
    room = worst_headroom(design)
    if room is None:
        return ()
    text = sentences(
        verdict_text(design, room),
        msg("Headroom is counted over all surviving servers that may host the VMs, after Dynamic Memory buffers.")
        if _has_dynamic_memory(design)
        else msg("Headroom is counted over all surviving servers that may host the VMs."),
    )
    if missed_headroom(design) is None:
        return (Paragraph(text, name="headroom"),)
    return (Callout(msg("Insufficient memory headroom"), text, Tone.CAUTION, name="headroom"),)


def _states(variant: AnalysedDesign) -> list[tuple[Message, Survivors]]:
    assessment, states = variant.assessment, []
    for survivors in filter(None, (assessment.tightest_node_failure, assessment.tightest_site_loss)):
        name = variant.design.name_of(survivors.effect.event.partition(":")[2])
        title = (
            msg("After the failure of {site}", site=name)
            if survivors.effect.case is FailureCase.SITE
            else msg("After the failure of server {name}", name=name)
        )
        if survivors.effect.response is Means.MANUAL:
            title = msg("{title}, once the VMs are started manually", title=title)
        states.append((title, survivors))
    return states


def _rows(design: Design, node_of: dict[str, str | None], lost: Container[str] = ()) -> list[Row]:
    """One row per node that is not ``lost``."""
    is_dynamic = _has_dynamic_memory(design)
    rows: list[tuple[str, tuple[Cell | Text, ...]]] = []
    for node in design.nodes:
        if node.id in lost:
            continue
        vms = [vm for vm in design.vms if node_of.get(vm.id) == node.id]
        memory = node_memory(node, vms)
        cells: list[Cell | Text] = [
            str(len(vms)),
            memory_text(node.memory_mib),
            memory_text(node.available_mib),
            _sum_cell(memory.needed_mib, memory.available_mib),
        ]
        if is_dynamic:
            cells.append(_sum_cell(memory.wanted_mib, memory.available_mib))
            cells.append(_pressure_cell(memory.dynamic_pressure_percent))
        rows.append((node.name, tuple(cells)))
    return list(merge_identical_rows(rows))


def _pressure_cell(percent: int | None) -> Cell:
    if percent is None:
        return Cell("–")
    return Cell(percent_text(percent), Tone.CAUTION if percent > _SHORT_OF_MEMORY else Tone.PLAIN)


def _has_dynamic_memory(design: Design) -> bool:
    return any(vm.memory.is_dynamic for vm in design.vms)


def _sum_cell(mib: int, available_mib: int) -> Cell:
    return Cell(memory_text(mib) if mib else "–", Tone.CAUTION if mib > available_mib else Tone.PLAIN)
