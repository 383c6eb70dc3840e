"""``geocluster report``: the design document as PDF, Word or Excel, or the slides as PowerPoint."""

from argparse import Namespace
from pathlib import Path, PurePath

from designer.base.texts import Message, msg
from designer.cli.console import Console
from designer.cli.exchange_rate import note_missing_exchange_rate
from designer.cli.out_of_date import note_out_of_date
from designer.cli.passages import with_budget
from designer.cli.pictures import unknown_format
from designer.cli.projects import PreparedOutput, add_project_options, find_design, refuse_onto_input, write_deliverable
from designer.cli.usage import Options, UsageError, one_of
from designer.editing.requirements.out_of_date import out_of_date_designs
from designer.model.project import Project
from designer.model.project_data.authoring import Paper
from designer.persistence.files import load
from designer.persistence.template_file import load_template
from designer.report.chapter import Chapter
from designer.report.document import REPORT_KINDS, ReportKind, report
from designer.report.office.template_files import read_office_template
from designer.report.profile import Profile
lazy from designer.importing.collector_file import CollectedCluster
lazy from designer.report.collected import read_collected

_WORD_TEMPLATES = (".docx", ".dotx", ".docm", ".dotm")
_SLIDE_MASTERS = (".pptx", ".potx", ".pptm", ".potm")
"""The macro-enabled ones are refused later, with that reason."""


def add_options(options: Options) -> None:
    add_project_options(options, design=False)
    options.option("-o", "--output", metavar="OUT.pdf|.docx|.xlsx|.pptx", required=True, about=msg("output file"))
    options.choice("--profile", Profile, default="hld", about=msg("document type"))
    chapters = tuple(Chapter)
    options.repeatable(
        "--with",
        dest="also",
        metavar="CHAPTER",
        read=one_of("--with", *chapters),
        about=msg("chapter to add, such as failures, quorum or glossary; repeatable"),
    )
    options.repeatable(
        "--without",
        metavar="CHAPTER",
        read=one_of("--without", *chapters),
        about=msg("chapter to omit, such as runbook; repeatable: {known}", known=chapters),
    )
    options.option("--design", metavar="ID", about=msg("document only this design (default: all)"))
    options.choice("--paper", Paper, about=msg("page size (default: the template's)"))
    options.option(
        "--template",
        metavar="FILE",
        about=msg(
            "a saved template (.json), the firm's Word template (.docx, .dotx) or its slide master (.potx, .pptx)"
        ),
    )
    options.option(
        "--collected",
        metavar="FILE",
        about=msg("output of the Hyper-V collector to compare with the design; needs --profile as-built"),
    )
    options.flag("--budget", about=msg("give the estimated cost as a range in the documents and the slides"))
    options.flag(
        "--reproducible",
        about=msg("produce byte-identical output for the same input; no dates except the document's own"),
    )


def run(arguments: Namespace, console: Console) -> int:
    kind = _kind_of(arguments.output)
    refuse_onto_input(arguments.output, arguments.file)
    if kind == "pptx":
        _refuse_document_options(arguments)
    collected = _collected(arguments, console)
    if both := tuple(chapter for chapter in arguments.also if chapter in arguments.without):
        raise UsageError(
            "chapter-both", msg("--with and --without both name {chapters}; leave one out.", chapters=both)
        )
    project = load(arguments.file, name=arguments.file)
    design_id = None if arguments.design is None else find_design(project, arguments.design).id
    warnings: list[Message] = []
    if arguments.budget:
        project, warnings = with_budget(project, console.translator, design_id)
    firms_file = None
    if arguments.template is not None:
        refuse_onto_input(arguments.output, arguments.template)
        project, firms_file = _with_template(project, arguments.template, kind)
    PreparedOutput(b"", arguments.output).discard()  # an unwritable destination is reported before the long part
    working = msg("Generating the slides") if kind == "pptx" else msg("Generating the document")
    data = report(
        project,
        profile=Profile(arguments.profile),
        translator=console.translator,
        design_id=design_id,
        without=frozenset(map(Chapter, arguments.without)),
        also=frozenset(map(Chapter, arguments.also)),
        reproducible=arguments.reproducible,
        progress=lambda share: console.progress(working, share),
        kind=kind,
        paper=None if arguments.paper is None else Paper(arguments.paper),
        word_template=firms_file if kind == "docx" else None,
        slide_master=firms_file if kind == "pptx" else None,
        warn=warnings.append,
        collected=collected,
    )
    write_deliverable(data, arguments.output, console)
    note_out_of_date(out_of_date_designs(project, design_id), console)
    note_missing_exchange_rate(project, console)
    for warning in warnings:
        console.note(warning)
    if kind == "pptx":
        console.note(msg("Slides written to {file}.", file=arguments.output))
    else:
        console.note(msg("Document written to {file}.", file=arguments.output))
    return 0


def _refuse_document_options(arguments: Namespace) -> None:
    """The slides have no profile, chapters or paper."""
    is_given = {
        "--profile": Profile(arguments.profile) is not Profile.HLD,
        "--with": bool(arguments.also),
        "--without": bool(arguments.without),
        "--paper": arguments.paper is not None,
        "--collected": arguments.collected is not None,
    }
    for option, given in is_given.items():
        if given:
            message = msg("{option} does not apply to slides. Leave it out.", option=option)
            raise UsageError("option-not-for-slides", message)


def _collected(arguments: Namespace, console: Console) -> CollectedCluster | None:
    if arguments.collected is None:
        return None
    if Profile(arguments.profile) is not Profile.AS_BUILT:
        raise UsageError(
            "collected-not-for-profile",
            msg("--collected applies only to the as-built document. Add --profile as-built."),
        )

    refuse_onto_input(arguments.output, arguments.collected)
    return read_collected(arguments.collected, console.translator.language)


def _kind_of(output: str) -> ReportKind:
    for kind in REPORT_KINDS:
        if output.lower().endswith(f".{kind}"):
            return kind
    raise unknown_format(output, REPORT_KINDS, "report-suffix")


def _with_template(project: Project, name: str, kind: ReportKind) -> tuple[Project, bytes | None]:
    """Return the project with a saved template applied, or unchanged with the content of an Office file."""
    suffix = PurePath(name).suffix.lower()
    if suffix == ".json":
        template = load_template(Path(name))
        lacking = [field for field in ("word_styles", "slide_master") if not getattr(template, field)]
        stationery = project.document.template.stationery.with_files_of(template.stationery)
        template = template.with_fields_of(project.document.template, lacking).evolve(stationery=stationery)
        return project.evolve(document=project.document.evolve(template=template)), None
    if suffix not in (*_WORD_TEMPLATES, *_SLIDE_MASTERS):
        message = msg("The template {name} must be a .json, .docx, .dotx, .pptx or .potx file.", name=name)
        raise UsageError("template-suffix", message)
    if suffix in _SLIDE_MASTERS and kind != "pptx":
        raise UsageError(
            "template-not-for-format",
            msg("A slide master applies only to .pptx output. For other formats, use a saved template (.json)."),
        )
    if suffix in _WORD_TEMPLATES and kind != "docx":
        raise UsageError(
            "template-not-for-format",
            msg("A Word template applies only to .docx output. For other formats, use a saved template (.json)."),
        )
    return project, read_office_template(Path(name))
