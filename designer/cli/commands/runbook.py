"""``geocluster runbook``: build, migration, failover and recovery procedures as a checklist or PowerShell."""

from argparse import Namespace
from pathlib import PurePath

from designer.base.texts import msg
from designer.cli.console import Console
from designer.cli.pictures import unknown_format
from designer.cli.projects import (
    add_project_options,
    open_design,
    other_variants_note,
    refuse_onto_input,
    write_deliverable,
)
from designer.cli.usage import Options
from designer.report.subject import documented_design
from designer.runbook.dialect import Dialect
from designer.runbook.writers.document import RUNBOOK_KINDS, runbook


def add_options(options: Options) -> None:
    add_project_options(options, design=False)
    options.option("--design", metavar="ID", about=msg("design to use (default: the one that report documents)"))
    options.option("-o", "--output", metavar="OUT.ps1|.md", required=True, about=msg("output file"))
    options.choice(
        "--dialect", Dialect, about=msg("Windows version to generate commands for (default: that of the oldest server)")
    )


def run(arguments: Namespace, console: Console) -> int:
    ending = PurePath(arguments.output).suffix.lower().removeprefix(".")
    if ending not in RUNBOOK_KINDS:
        raise unknown_format(arguments.output, RUNBOOK_KINDS, "runbook-suffix")
    refuse_onto_input(arguments.output, arguments.file)
    project, design = open_design(arguments.file, arguments.design)
    if arguments.design is None and project.recommended is None:
        design = documented_design(project)
        console.closing_note = other_variants_note(project, design)
    dialect = None if arguments.dialect is None else Dialect(arguments.dialect)
    content = runbook(
        design, ending, console.translator, dialect=dialect, on=project.document.date, today=project.today
    )
    write_deliverable(content, arguments.output, console)
    console.note(msg("Runbook written to {file}.", file=arguments.output))
    return 0
