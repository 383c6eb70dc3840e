"""``geocluster export``: the documents, tables, runbook and diagram of one variant, in a folder."""

from argparse import Namespace
from functools import partial
from pathlib import Path

from designer.base.errors import EditRefused
from designer.base.processes import shared_work
from designer.base.texts import Message, msg
from designer.cli.console import Console
from designer.cli.out_of_date import note_out_of_date
from designer.cli.passages import with_budget
from designer.cli.projects import (
    add_project_options,
    named_place,
    other_variants_note,
    refuse_onto_input,
    select_design,
)
from designer.cli.usage import Options
from designer.editing.requirements.out_of_date import out_of_date_designs, out_of_date_text
from designer.model.view import View
from designer.persistence.files import read_project
from designer.report.handover.export import export_handover
from designer.report.handover.order import Deliverable, Handover, HandoverOrder, offered_formats
from designer.report.wording.notices import TEXTS_TO_CHECK


def add_options(options: Options) -> None:
    add_project_options(options, design=False)
    options.option("-o", "--output", metavar="DIR", required=True, about=msg("output folder"))
    options.option("--design", metavar="ID", about=msg("design to use (default: the one that report documents)"))
    options.option("--issue", metavar="VERSION", about=msg("issue the files as this version, and record it in FILE"))
    options.flag("--slides", about=msg("also write slides.pptx"))
    options.flag("--budget", about=msg("give the estimated cost as a range in the documents and the slides"))
    about = msg("produce byte-identical output for the same input; no dates except the document's own")
    options.flag("--reproducible", about=about)


def run(arguments: Namespace, console: Console) -> int:
    refuse_onto_input(arguments.output, arguments.file)
    project, state = read_project(arguments.file, name=arguments.file)
    design = select_design(project, arguments.file, arguments.design)
    design_id = None if arguments.design is None else design.id
    budget_notes: list[Message] = []
    if arguments.budget:
        project, budget_notes = with_budget(project, console.translator, design_id)
    ticks = {item: offered_formats(item) for item in Deliverable}
    if not arguments.slides:
        ticks[Deliverable.SLIDES] = ()
    order = HandoverOrder(
        named_place(arguments.output),
        ticks | {Deliverable.DIAGRAMS: ("svg",), Deliverable.ANIMATIONS: ()},
        console.translator.language,
        design_id=design_id,
        version=arguments.issue,
        reproducible=arguments.reproducible,
        views=(View.OVERVIEW,),
    )
    progress = partial(console.progress, msg("Exporting"))
    file = Path(arguments.file)
    try:
        with shared_work() as map_jobs:
            handover = export_handover(project, order, progress, file, based_on=state, map_jobs=map_jobs)
    except EditRefused as error:
        if error.code != TEXTS_TO_CHECK:
            raise
        raise EditRefused(error.code, error.message, hint=_confirming_hint(order)) from error
    out_of_date = out_of_date_designs(project, order.design_id)
    note_out_of_date(out_of_date, console)
    _note_what_is_open(handover, out_of_date_text(out_of_date), console)
    for warning in (*budget_notes, *handover.warnings):
        console.note(warning)
    if handover.moved is not None:
        console.note(handover.moved)
    names = tuple(path.name for path in handover.files)
    console.note(msg("Written to {folder}: {files}.", folder=arguments.output, files=names))
    if handover.command is not None:
        console.note(msg("Version {version} is recorded in {file}.", version=arguments.issue, file=arguments.file))
        if len(project.designs) > 1 and project.recommended != handover.design_id:
            console.note(msg("{label} has the star.", label=project.design(handover.design_id).label))
    if arguments.design is None and project.recommended is None and handover.command is None:
        console.closing_note = other_variants_note(project, project.design(handover.design_id))
    return 0


def _confirming_hint(order: HandoverOrder) -> Message:
    options = "--confirm-text NAME" if order.design_id is None else f"--design {order.design_id} --confirm-text NAME"
    return msg("Edit each text, or keep it with “geocluster update FILE -o FILE {options}”.", options=options)


def _note_what_is_open(handover: Handover, noted: Message, console: Console) -> None:
    """Print the open points and the checklist, without the item that is ``noted`` already."""
    for item in handover.open_points:
        console.note(msg("Open point: {item}", item=item.text))
    for item in handover.checklist:
        if item.text != noted:
            console.note(msg("Before you send it: {item}", item=item.text))
        if item.offers_budget:
            console.note(msg("Add --budget to give an indicative budget."))
