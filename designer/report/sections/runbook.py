"""The runbook chapter: procedures for build, planned migration, disaster recovery and failback."""

from collections.abc import Collection, Iterator, Sequence
from copy import replace
from itertools import groupby

from designer.base.errors import SimulationRefused
from designer.base.texts import Message, as_message, msg, msg_in, sentences, with_full_stop, with_label
from designer.base.units import duration_text
from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.model.design import Design
from designer.model.write_load import USUAL_CHANGE_PERCENT, change_text
from designer.report.chapter import Chapter
from designer.report.citations import citations
from designer.report.column_table import TableBuilder
from designer.report.content import (
    Align,
    Block,
    Callout,
    Cell,
    Checklist,
    Column,
    Commands,
    FigureOrigin,
    Look,
    Paragraph,
    Row,
    Section,
    Table,
    Tone,
    walk,
)
from designer.report.evidence import Evidence
from designer.report.origins import ASSUMED
from designer.report.outline import listed_title
from designer.report.profile import Profile
from designer.report.row_grouping import with_numbered_ranges
from designer.report.sections.assumptions import assumed_writes
from designer.runbook.outline import outline
from designer.runbook.procedures.branch import Branch
from designer.runbook.steps import (
    ANY_NODE,
    PREAMBLE,
    SESSION,
    DesignSchedule,
    Runbook,
    RunbookProcedure,
    RunbookStep,
    StaffRole,
    where_text,
)
from designer.runbook.writers.on_paper import LEFT_OUT, function_definitions, shortened

_MOST_VMS = 250
"""Above this, simulating every migration takes minutes and the chapter becomes too long to read."""
_ROOM_TO_WRITE = "\u00a0"
_DRILLS = 3
_POWERSHELL_REFERENCE = "S60"
_CHAPTERS = {
    DesignSchedule.ADDRESSES: Chapter.ADDRESSES,
    DesignSchedule.CABLES: Chapter.CABLING,
    DesignSchedule.ZONES: Chapter.STORAGE,
}
_NEED_FAILBACK = ("Move", "Loss", "Partial")
"""The procedures that leave VMs away from their home nodes and therefore need a failback."""


def runbook_section(evidence: Evidence, *, briefly: bool = False, printed: Collection[Chapter] = ()) -> Section | None:
    """Every procedure with its steps, commands, exit criteria and rollback; None without nodes.

    ``briefly`` lists only the procedures, their purpose and their expected times. A step refers to a ``printed``
    chapter instead of repeating its table.
    """
    design = evidence.chosen.design
    if not design.nodes:
        return None
    if briefly:
        return _outline(design)
    if len(design.vms) > _MOST_VMS:
        text = msg(
            "With {n} VMs, the runbook is too long for this document and is delivered as a separate file.",
            n=len(design.vms),
        )
        return Section(msg("Runbook"), (Paragraph(text, name="separate-file"),))
    try:
        runbook = evidence.chosen.runbook(evidence.project.document.date, evidence.project.today)
    except SimulationRefused as refused:
        return Section(
            msg("Runbook"),
            (Callout(msg("The procedures cannot be simulated"), refused.message, Tone.CAUTION, name="not-simulated"),),
        )
    runbook = _with_references(runbook, evidence, printed)
    is_assumed = bool(assumed_writes(design))
    procedures = tuple(_procedure(runbook, procedure, assumed=is_assumed) for procedure in runbook.procedures)
    blocks: list[Block] = [Paragraph(_intro(), name="introduction"), *_about_long_lists(procedures)]
    if runbook.dialect.preamble:
        blocks += Paragraph(PREAMBLE, name="preamble"), Commands(runbook.dialect.preamble)
    if runbook.errors:
        blocks.append(Checklist(runbook.errors, label=msg("Prerequisites:"), name="prerequisites"))
    blocks += _overview(runbook, assumed=is_assumed), _contacts(), *_functions(function_definitions(runbook))
    return Section(msg("Runbook"), (*blocks, *procedures, _drills()))


def _with_references(runbook: Runbook, evidence: Evidence, printed: Collection[Chapter]) -> Runbook:
    def referring(step: RunbookStep) -> RunbookStep:
        if step.schedule is None or (chapter := _CHAPTERS[step.schedule]) not in printed:
            return step
        title = listed_title(evidence.project, Profile.LLD, chapter, evidence.chosen.design)
        reference = msg("The values are in the chapter “{title}”.", title=title)
        return replace(step, points=(reference, *(point for point in step.points if point not in step.scheduled)))

    procedures = (replace(it, steps=tuple(map(referring, it.steps))) for it in runbook.procedures)
    return replace(runbook, procedures=tuple(procedures))


def _outline(design: Design) -> Section:
    text = msg(
        "The cluster is built and operated with the following procedures. The runbook lists every step with its "
        "commands and exit criteria. Times are calculated estimates."
    )
    columns = (Column(msg("Procedure"), share=4), Column(msg("When to use"), share=4), Column(msg("Time"), share=3))
    rows: tuple[Row, ...] = tuple((it.title, it.purpose, Cell(it.time or "–", capital=True)) for it in outline(design))
    return Section(
        msg("Runbook"),
        (Paragraph(text, name="introduction"), Table(msg("Procedures"), columns, rows, name="procedures")),
    )


def _intro() -> Message:
    return sentences(
        msg("Unless a step says otherwise, the cluster administrator does it on any running server."),
        SESSION,
        msg(
            "Tick off each step and continue only when its exit criteria are met; otherwise stop and notify the "
            "incident lead."
        ),
        msg("Times come from the simulation of this design. They are estimates, not guarantees."),
        msg("Vendor documentation: {sources}.", sources=citations((_POWERSHELL_REFERENCE,))),
    )


def _about_long_lists(procedures: Sequence[Section]) -> Iterator[Paragraph]:
    if any(isinstance(block, Commands) and LEFT_OUT in block.text for block in walk(tuple(procedures))):
        yield Paragraph(
            msg(
                "Long lists of data are not printed. A command that has {mark} in their place is not complete: run "
                "its step from the script runbook.ps1, and keep a copy of the script outside the cluster.",
                mark=LEFT_OUT,
            ),
            name="long-lists",
        )


def _functions(definitions: str) -> Iterator[Section]:
    if definitions:
        text = msg("The commands use these definitions. Enter them first in every PowerShell session that you open.")
        yield Section(
            msg("Common functions"),
            (Paragraph(text, name="introduction"), Commands(definitions)),
            plain=True,
            name="functions",
        )


def _overview(runbook: Runbook, *, assumed: bool) -> Table:
    """Build the table of the procedures.

    ``assumed`` means that resync times depend on a write throughput that was not entered.
    """
    table = TableBuilder(runbook.procedures)
    table.add(msg("Procedure"), lambda procedure: procedure.title, share=4)
    table.add(msg("Roles involved"), _owners, share=4)
    table.add(msg("Steps"), lambda procedure: str(len(procedure.steps)), Align.RIGHT)
    table.add(msg("Time"), lambda procedure: _time(procedure, assumed=assumed), Align.RIGHT)
    return table.build(msg("Procedures"), name="procedures")


def _owners(procedure: RunbookProcedure) -> Message:
    owners = {step.owner for step in procedure.steps}
    return as_message(tuple(role.label for role in StaffRole if role in owners))


def _contacts() -> Table:
    columns = (
        Column(msg("Role")),
        Column(msg_in("person", "Name"), least=110),
        Column(msg("Telephone"), least=90),
        Column(msg("Alternate contact"), least=90),
    )
    rows: tuple[Row, ...] = tuple((role.label, *[_ROOM_TO_WRITE] * 3) for role in StaffRole)
    return Table(msg("Roles and contacts"), columns, rows, name="contacts")


def _time(procedure: RunbookProcedure, *, assumed: bool) -> Cell:
    if procedure.time_us is None:
        return Cell("–")
    origin = FigureOrigin.ASSUMED if assumed and _has_resync(procedure) else FigureOrigin.COMPUTED
    return Cell(duration_text(procedure.time_us), origin=origin)


def _has_resync(procedure: RunbookProcedure) -> bool:
    """Whether the procedure includes a resync, the only storage step with a known duration."""
    return any(step.owner is StaffRole.STORAGE and step.time_us is not None for step in procedure.steps)


def _procedure(runbook: Runbook, procedure: RunbookProcedure, *, assumed: bool) -> Section:
    blocks: list[Block] = [Paragraph(sentences(*procedure.about))]
    if assumed and _has_resync(procedure):
        blocks.append(Paragraph(_writes_note(), Look.NOTE))
    home = next((other for other in runbook.procedures if other.word == "Return"), None)
    if home is not None and procedure.word in _NEED_FAILBACK:
        blocks.append(Paragraph(home.title, label=msg("Rollback:")))
    if needed := runbook.blanks_of(procedure):
        blanks = tuple(with_label(f"${blank.name}", blank.about) for blank in needed)
        blocks.append(Checklist(blanks, label=msg("Set these variables in every new session:")))
        assignments = shortened("\n".join(blank.assignment for blank in needed))
        blocks.append(Commands(assignments))
        if LEFT_OUT in assignments:
            text = msg("Not complete: the list {mark} is in the parameter of this name in runbook.ps1.", mark=LEFT_OUT)
            blocks.append(Paragraph(text, Look.NOTE))
    earlier = runbook.procedures[: runbook.procedures.index(procedure)]
    printed = procedure
    if procedure.word == "BuildStandby" and earlier:
        known = {step.title for step in earlier[0].steps}
        own = tuple(step for step in procedure.steps if step.title not in known)
        text = msg(
            "Follow “{procedure}” with this site's names, addresses and volumes, but create only the VMs that run "
            "here. The exported runbook has every step with these values. The following steps differ.",
            procedure=earlier[0].title,
        )
        if not clusters_of(runbook.design).are_built_alike:
            shared = tuple(msg("“{name}”", name=step.title) for step in procedure.steps if step.title in known)
            text = msg(
                "Of “{procedure}”, only these steps apply, with this site's values: {steps}. The following are "
                "additional. The exported runbook has all of them in their order.",
                procedure=earlier[0].title,
                steps=shared,
            )
        blocks.append(Paragraph(text))
        printed = replace(procedure, steps=own)
    return Section(procedure.title, (*blocks, *_step_sections(printed, procedure, assumed=assumed, earlier=earlier)))


def _writes_note() -> Message:
    return msg(
        "{sign} The write throughput of the LUNs is to be confirmed. The resync time assumes {rate}.",
        rate=change_text(USUAL_CHANGE_PERCENT),
        sign=ASSUMED,
    )


def _step_sections(
    printed: RunbookProcedure, in_script: RunbookProcedure, *, assumed: bool, earlier: Sequence[RunbookProcedure]
) -> list[Section]:
    """One section per step, or per series of steps. A step that is printed in an ``earlier`` procedure refers to it.

    ``in_script`` is the same procedure with all its steps, as the script numbers them. The headings carry those
    numbers instead of the document's own, so that a step has one number in every output.
    """
    sections = []
    number = 0
    for steps in _headed(printed):
        first = steps[0]
        if first.series is None or len(steps) == 1:
            section = _repeated(first.title, steps, earlier) or _step(first, in_script, assumed=assumed)
        else:
            section = _repeated(first.series, steps, earlier) or _series(first.series, steps, in_script)
        numbers = []
        for step in steps:
            number = _step_number(step, in_script, after=number)
            numbers.append(f"{len(earlier) + 1}.{number}")
        if len(steps) == 1:
            title = msg("Step {number}: {title}", number=numbers[0], title=section.title)
        else:
            title = msg("Steps {first}–{last}: {title}", first=numbers[0], last=numbers[-1], title=section.title)
        sections.append(replace(section, title=title, plain=True))
    return sections


def _headed(procedure: RunbookProcedure) -> Iterator[tuple[RunbookStep, ...]]:
    """Yield the steps that share a heading."""
    for series, steps in groupby(procedure.steps, key=lambda step: step.series):
        same = tuple(steps)
        yield from ((step,) for step in same) if series is None else (same,)


def _repeated(title: Message, steps: tuple[RunbookStep, ...], earlier: Sequence[RunbookProcedure]) -> Section | None:
    """Refer to the procedure that has these steps, and no others, under this heading."""
    first = next((procedure for procedure in earlier if steps in _headed(procedure)), None)
    if first is None or isinstance(steps[0], Branch):
        return None
    if any(LEFT_OUT in shortened(command.text) for step in steps for command in (*step.commands, *step.checks)):
        return None  # the other procedure would send the reader to its own place in the script
    text = msg("Do the step of this name in “{procedure}”.", procedure=first.title)
    return Section(title, (Checklist((text,)),), whole=True)


def _step(step: RunbookStep, in_script: RunbookProcedure, *, assumed: bool) -> Section:
    blocks: list[Block] = []
    is_usual = step.owner is StaffRole.CLUSTER and step.time_us is None and step.places == (ANY_NODE,)
    if step.is_done and not is_usual:
        who = _owner_text(step.owner, step.time_us)
        is_marked = assumed and step.owner is StaffRole.STORAGE and step.time_us is not None
        blocks.append(_byline(msg("{figure}{sign}", figure=who, sign=ASSUMED) if is_marked else who, step.places[:1]))
    if step.notes and not isinstance(step, Branch):
        blocks.append(Paragraph(sentences(*step.notes)))
    if step.points:
        blocks.append(Checklist(tuple(map(with_numbered_ranges, step.points))))
    blocks += _commands((step,), in_script)
    if step.wait is not None:
        blocks.append(Paragraph(step.wait.text, Look.NOTE))
    if isinstance(step, Branch):
        blocks.append(Checklist(step.notes))
    elif step.is_done and (step.seen or not isinstance(blocks[-1], Checklist)):
        blocks.append(Checklist((step.seen or msg("No command reports an error."),), label=msg("Exit criteria:")))
    return Section(step.title, tuple(blocks), whole=True)


def _series(title: Message, steps: tuple[RunbookStep, ...], in_script: RunbookProcedure) -> Section:
    """Similar steps under one heading, each with its own check box."""
    times = [step.time_us for step in steps if step.time_us is not None]
    points = []
    for step in steps:
        expected = None if step.time_us is None else msg("Expected after {time}.", time=duration_text(step.time_us))
        waiting = None if step.wait is None else step.wait.text
        points.append(sentences(step.seen, expected, *step.notes, waiting))
    byline = _byline(_owner_text(steps[0].owner, sum(times) or None), _places(steps))
    return Section(title, (byline, *_commands(steps, in_script), Checklist(tuple(points))), whole=True)


def _places(steps: tuple[RunbookStep, ...]) -> tuple[Message, ...]:
    return tuple(dict.fromkeys(place for step in steps for place in step.places))


def _byline(who: Message, places: tuple[Message, ...]) -> Paragraph:
    return Paragraph(sentences(with_full_stop(who), where_text(*places)) if places else who, Look.NOTE)


def _owner_text(owner: StaffRole, time_us: int | None) -> Message:
    if time_us is None:
        return owner.label
    return msg("{who}; expected time {time}", who=owner.label, time=duration_text(time_us))


def _commands(steps: tuple[RunbookStep, ...], in_script: RunbookProcedure) -> Iterator[Block]:
    """Yield the steps' commands, under the name of their machine or array if there are several."""
    placed = ((step.place_of(command), command) for step in steps for command in (*step.commands, *step.checks))
    is_complete = True
    for place, same in groupby(placed, key=lambda pair: pair[0]):
        if len(_places(steps)) > 1:
            yield Paragraph(where_text(place), Look.NOTE)
        text = "\n".join(shortened(command.text) for _, command in same)
        is_complete = is_complete and LEFT_OUT not in text
        yield Commands(text)
    if not is_complete:
        yield Paragraph(_script_reference(steps[0], in_script), Look.NOTE)


def _step_number(step: RunbookStep, in_script: RunbookProcedure, *, after: int = 0) -> int:
    """Return the step's number in the script.

    A procedure can have equal steps, and even the same one twice, so this is the next that is this very step.
    """
    numbered = enumerate(in_script.steps, start=1)
    return next(number for number, other in numbered if other is step and number > after)


def _script_reference(step: RunbookStep, in_script: RunbookProcedure) -> Message:
    call = f"runbook.ps1 -Procedure {in_script.word} -From {_step_number(step, in_script)}"
    return msg("Not complete: for the data at {mark}, run this step with {call}.", mark=LEFT_OUT, call=call)


def _drills() -> Section:
    columns = (
        Column(msg("Date"), least=60),
        Column(msg("Procedure"), least=130),
        Column(msg("Measured time"), least=70),
        Column(msg("Follow-up actions"), least=150),
    )
    rows: tuple[Row, ...] = ((_ROOM_TO_WRITE,) * len(columns),) * _DRILLS
    return Section(msg("Drills"), (Table(msg("Drill log"), columns, rows, name="log"),), name="drills")
