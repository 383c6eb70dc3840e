"""Background jobs of the import wizard: read an inventory and draft its designs. They take and return plain values."""

from collections.abc import Callable
from copy import replace
from functools import lru_cache, partial
from pathlib import Path

from msgspec import Struct

from designer.app.dialogs.import_wizard.defaults import LastReading
from designer.app.runtime.worker import report_progress
from designer.base.errors import DesignerError
from designer.base.processes import shared_work
from designer.base.texts import Language, Message, msg
from designer.comparison.proposed_import import proposed_draft
from designer.drawing.diagram.compose import PictureOptions, compose
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.scene import Scene
from designer.editing.requirements.inventory_update.plan import InventoryUpdate
from designer.importing.column_mapping import NO_CHOICES, ColumnChoices, TableMapping
from designer.importing.diagrams.reading import DrawnReading
from designer.importing.draft import DoubtfulShape, Draft, ImportOptions, Reading
from designer.importing.formats import EstateReading, mapping_of, preview, read
from designer.importing.inventory import Inventory
from designer.importing.parsing.contents import MOST_BYTES, Contents
from designer.importing.parsing.errors import NOTHING_IN_SCOPE, too_large
from designer.importing.remembered import recalled
from designer.model.prices import NO_PRICES, PriceList
from designer.model.project_data.last_import import ImportAnswers
from designer.persistence.files import read_bytes, shortened_name

_contents = lru_cache(maxsize=1)(Contents)
"""Keeps the parsed rows of the last file while the user corrects its columns."""


class ImportSource(Struct, frozen=True):
    """A parsed file and the product that wrote it. A table that needs correcting has a ``refusal`` and no reading."""

    mapping: TableMapping
    product: str = ""
    reading: Reading | None = None
    refusal: DesignerError | None = None
    shapes: tuple[DoubtfulShape, ...] = ()
    encoding: str | None = None
    choices: ColumnChoices = NO_CHOICES
    chosen_encoding: str | None = None
    encoding_note: Message | None = None

    @property
    def estate(self) -> Inventory | None:
        """The hosts and VMs; None for a drawing."""
        return self.reading.estate if isinstance(self.reading, EstateReading) else None

    @property
    def is_collected_cluster(self) -> bool:
        collected = None if self.estate is None else self.estate.collected
        return collected is not None and collected.is_more_than_hosts


class Proposal(Struct, frozen=True):
    """A draft, with its diagram if the hosts are taken as they are, and the update of the project's VMs."""

    draft: Draft | None
    scene: Scene | None = None
    update: InventoryUpdate | None = None

    @property
    def warnings(self) -> tuple[Message, ...]:
        if self.update is None:
            return self.draft.warnings if self.draft else ()
        if self.draft is None or not any(self.update.changes.counts):
            return self.update.warnings
        too = msg("The VMs of the other variants are updated too: {counts}.", counts=self.update.changes.summary)
        return *self.update.warnings, too


def read_source(
    path: Path, choices: ColumnChoices, encoding: str | None, last: LastReading, *, language: Language, recalls: bool
) -> ImportSource:
    """Parse the file. With ``recalls``, the last import's answers hold wherever the ``choices`` say nothing.

    Raises ``DesignerError`` if it is unreadable, or neither an inventory nor a table.
    """
    name = shortened_name(path.name)
    contents = _contents(name, read_bytes(path, name, MOST_BYTES, too_large), encoding, language)
    contents, kind, remembered = recalled(contents, last.answers if recalls else ImportAnswers(kind=last.answers.kind))
    own = choices
    choices = remembered.updated(own).updated(last.tiers)
    source = partial(
        ImportSource,
        encoding=contents.encoding,
        choices=choices,
        chosen_encoding=contents.chosen_encoding,
        encoding_note=contents.guess_note(msg("If that is wrong, choose another encoding.")),
    )
    try:
        file_format, reading = read(contents, kind, choices)
    except DesignerError as refusal:
        if refusal.code == NOTHING_IN_SCOPE:
            if recalls:
                unscoped = replace(choices, where=own.where, clusters=own.clusters)
                return read_source(path, unscoped, contents.chosen_encoding, last, language=language, recalls=False)
            raise
        mapping = preview(contents, choices)
        if not any(len(sheet.columns) > 1 for sheet in mapping.sheets):
            raise
        return source(mapping, refusal=refusal)
    shapes = reading.doubtful_shapes() if isinstance(reading, DrawnReading) else ()
    return source(mapping_of(reading), file_format.product, reading, shapes=shapes)


def propose_variants(
    reading: Reading, options: ImportOptions, plan: Callable[[], InventoryUpdate] | None, prices: PriceList = NO_PRICES
) -> Proposal:
    """Draft the sized variants, if there is a target. Raises ``DesignerError`` if they cannot be built."""
    with shared_work() as map_jobs:
        draft = proposed_draft(reading, options, report_progress, prices, map_jobs=map_jobs) if options.target else None
    return Proposal(draft, update=plan() if plan else None)


def propose_hosts(reading: Reading, choices: ImportOptions, lettering: Lettering) -> Proposal:
    """Draft and draw a design of the existing hosts. Raises ``DesignerError`` if none can be built."""
    draft = reading.drafted(choices)
    options = PictureOptions(legend=False)
    return Proposal(draft, compose(draft.design, lettering.ruler, lettering.translator, options=options))
