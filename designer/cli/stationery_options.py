"""The options of ``update`` that give a project the firm's cover, letterhead and closing pages."""

from argparse import Namespace
from pathlib import Path

from msgspec import Struct

from designer.base.texts import Message, msg, with_full_stop, with_label
from designer.cli.projects import refuse_onto_input
from designer.cli.usage import Options
from designer.model.labels.field_labels import field_label
from designer.model.project import Project
from designer.model.project_data.stationery import FirmPdf, Letterhead, StationeryPart
from designer.persistence.codec import check_can_be_reopened
lazy from designer.report.stationery.choosing import choose_pdf
lazy from designer.report.stationery.printed import size_warnings

_NONE = "none"


class StationeryUpdate(Struct, frozen=True):
    """The project with the chosen files, the ``lines`` that say what was done, and what to know about the files."""

    project: Project
    lines: tuple[Message, ...] = ()
    warnings: tuple[Message, ...] = ()

    @property
    def report(self) -> tuple[Message, ...]:
        return *self.lines, *self.warnings


def add_stationery_options(options: Options) -> None:
    metavar = f"PDF|{_NONE}"
    options.option("--cover", metavar=metavar, about=msg("the firm's cover for PDF documents"))
    options.option("--letterhead", metavar=metavar, about=msg("the firm's letterhead; its margins are measured"))
    options.option("--closing-pages", metavar=metavar, about=msg("the firm's last pages, such as its terms"))


def update_stationery(project: Project, arguments: Namespace) -> StationeryUpdate:
    """Store or remove the cover, letterhead and closing pages that the options name.

    Raises a ``DesignerError`` if a file is unusable, or the project cannot hold it.
    """
    names = {part: getattr(arguments, part) for part in StationeryPart if getattr(arguments, part) is not None}
    if not names:
        return StationeryUpdate(project)

    files: dict[str, FirmPdf | None] = {}
    lines: list[Message] = []
    warnings: list[Message] = []
    for part, name in names.items():
        files[part] = None
        if name != _NONE:
            refuse_onto_input(arguments.output, name)
            chosen = choose_pdf(part, Path(name))
            files[part] = chosen.stored
            warnings += chosen.notices
        lines.append(_line(part, name, files[part]))

    template = project.document.template
    template = template.evolve(stationery=template.stationery.evolve(**files))
    project = project.evolve(document=project.document.evolve(template=template))
    if any(files.values()):
        check_can_be_reopened(project)
    return StationeryUpdate(project, tuple(lines), (*warnings, *size_warnings(template)))


def _line(part: StationeryPart, name: str, stored: FirmPdf | None) -> Message:
    if stored is None:
        return msg("{part}: none.", part=field_label(part))
    if isinstance(stored, Letterhead):
        return msg(
            "{part}: {name}, with margins of {top}\u00a0mm at the top, {bottom}\u00a0mm at the bottom "
            "and {side}\u00a0mm at the sides.",
            part=field_label(part),
            name=name,
            top=stored.top_mm,
            bottom=stored.bottom_mm,
            side=stored.side_mm,
        )
    return with_full_stop(with_label(field_label(part), name))
