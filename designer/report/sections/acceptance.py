"""Handover chapters: test plan, installation register, validation record and sign-off."""

from designer.base.texts import Message, msg, msg_in
from designer.base.units import duration_text, memory_text
from designer.engine.status.ending import ending_of
from designer.model.array import Array
from designer.model.era import facts
from designer.model.labels.choice_labels import name_of_choice
from designer.model.node import Node
from designer.model.unknowns import has_unknown_size, known_size_text
from designer.report.content import Cell, Column, Facts, Paragraph, Row, Section, Table
from designer.report.evidence import AnalysedDesign
from designer.report.terms import interruption_text

_BLANK = "\u00a0"
_ROOM_TO_SIGN = "\u00a0\n\u00a0"
_SIGNERS = 3


def installation_section(studied: AnalysedDesign) -> Section:
    """The installed equipment, with blank cells for serial numbers."""
    design = studied.design
    rows: list[Row] = [(*_node_item(node), design.name_of(node.site), _BLANK, _BLANK) for node in design.nodes]
    rows += [(*_array_item(array), design.name_of(array.site), _BLANK, _BLANK) for array in design.arrays]
    if (mediator := design.mediator) is not None and mediator.site is not None:
        rows.append((Cell(mediator.name, strong=True), msg("Mediator"), design.name_of(mediator.site), _BLANK, _BLANK))
    columns = (
        Column(msg("Name"), least=72),
        Column(msg("Item"), share=4),
        Column(msg("Site"), least=76),
        Column(msg("Serial number"), least=100),
        Column(msg("Checked"), least=60),
    )
    return Section(
        msg("Installation register"), (Table(msg("Installed equipment"), columns, tuple(rows), name="equipment"),)
    )


def validation_section(studied: AnalysedDesign) -> Section:
    """The record of the simulated cross-site migration, so that it can be repeated and compared."""
    run = studied.migration
    if run is None:
        return Section(msg("Validation record"), (Paragraph(studied.migration_refused or "–", name="no-migration"),))
    record = (
        (msg_in("record", "Run"), msg("live migration to the other site")),
        (msg("Result"), ending_of(studied.design, run).title),
        (msg("Steps"), str(len(run.steps))),
        (msg("Total time"), duration_text(run.total_us)),
        (msg("Interruption"), interruption_text(run)),
        (msg("Invariant violations"), str(len(run.violations))),
        (msg("Run fingerprint"), run.fingerprint),
    )
    return Section(msg("Validation record"), (Facts(record, name="record"),))


def sign_off_section() -> Section:
    rows: tuple[Row, ...] = ((_ROOM_TO_SIGN,) * 4,) * _SIGNERS
    columns = (
        Column(msg_in("person", "Name"), share=2),
        Column(msg("Role"), share=2),
        Column(msg("Date"), least=70),
        Column(msg("Signature"), least=150),
    )
    text = Paragraph(
        msg(
            "By signing, the parties confirm that the installation matches this document and that the tests were "
            "performed."
        ),
        name="declaration",
    )
    return Section(msg("Acceptance"), (text, Table(msg("Acceptance and sign-off"), columns, rows, name="signatures")))


def _node_item(node: Node) -> tuple[Cell, Message]:
    if has_unknown_size(node):
        return Cell(node.name, strong=True), known_size_text(node)
    return Cell(node.name, strong=True), msg(
        "server with {sockets} × {cores} cores and {memory}, {system} {edition}",
        sockets=node.sockets,
        cores=node.cores_per_socket,
        memory=memory_text(node.memory_mib),
        system=facts(node.os).label,
        edition=name_of_choice(node.edition),
    )


def _array_item(array: Array) -> tuple[Cell, Message]:
    return Cell(array.name, strong=True), msg("storage array {model}", model=array.model)
