"""``geocluster prices``: save the parts of all variants for a quotation."""

from argparse import Namespace
from pathlib import PurePath

from designer.base.texts import msg, msg_n
from designer.cli.console import Console
from designer.cli.out_of_date import note_out_of_date
from designer.cli.pictures import unknown_format
from designer.cli.projects import add_project_options, open_design, prepare_deliverable, refuse_onto_input
from designer.cli.usage import Options
from designer.editing.requirements.out_of_date import out_of_date_designs
from designer.editing.revision.quoted_prices import rows_to_quote
from designer.report.quotation import QUOTATION_FORMATS, write_quotation

FORMAT = "geocluster/prices/1"


def add_options(options: Options) -> None:
    add_project_options(options, design=False)
    options.option("-o", "--output", metavar="LIST.csv|.xlsx", required=True, about=msg("output file"))
    options.json_flag()


def run(arguments: Namespace, console: Console) -> int:
    ending = PurePath(arguments.output).suffix.lower().removeprefix(".")
    if ending not in QUOTATION_FORMATS:
        raise unknown_format(arguments.output, QUOTATION_FORMATS, "quotation-suffix")
    refuse_onto_input(arguments.output, arguments.file)
    project, _ = open_design(arguments.file, None)
    note_out_of_date(out_of_date_designs(project, None), console)
    content = write_quotation(project, ending, console.translator)
    console.put_after_answer(prepare_deliverable(content, arguments.output))
    part_count = len(rows_to_quote(project))
    if arguments.json:
        console.json({"format": FORMAT, "file": arguments.output, "parts": part_count})
    else:
        written = msg_n(
            "{n} part written to {file}. Load the answer with “geocluster update --price-list”.",
            "{n} parts written to {file}. Load the answer with “geocluster update --price-list”.",
            part_count,
            file=arguments.output,
        )
        console.say(written)
    return 0
