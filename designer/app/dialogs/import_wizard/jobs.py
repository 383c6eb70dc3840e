"""Background jobs of the import wizard: read an inventory and draft its designs. They take and return plain values."""

from functools import lru_cache
from pathlib import Path

from designer.base.errors import DesignerError
from designer.base.record import record
from designer.drawing.diagram.compose import PictureOptions, compose
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.scene import Scene
from designer.inventory.column_mapping import ColumnChoices, TableMapping
from designer.inventory.diagrams.reading import DrawnReading
from designer.inventory.draft import DoubtfulShape, Draft, ImportOptions, Reading
from designer.inventory.formats import EstateReading, mapping_of, preview, read
from designer.inventory.inventory import Inventory
from designer.inventory.parsing.contents import MOST_BYTES, Contents
from designer.inventory.parsing.errors import too_large
from designer.persistence.files import read_bytes, shortened_name

_contents = lru_cache(maxsize=1)(Contents)
"""Keeps the parsed rows of the last file while the user corrects its columns."""


@record
class ImportSource:
    """A parsed file and the product that wrote it. A table that needs correcting has a ``refusal`` and no reading."""

    mapping: TableMapping
    product: str = ""
    reading: Reading | None = None
    refusal: DesignerError | None = None
    shapes: tuple[DoubtfulShape, ...] = ()
    encoding: str | None = None

    @property
    def estate(self) -> Inventory | None:
        """The hosts and VMs; None for a drawing."""
        return self.reading.estate if isinstance(self.reading, EstateReading) else None


@record
class Proposal:
    """A draft, with its diagram if the hosts are taken as they are."""

    draft: Draft
    scene: Scene | None = None


def read_source(path: Path, choices: ColumnChoices, encoding: str | None = None) -> ImportSource:
    """Parse the file. Raises ``DesignerError`` if it is unreadable, or neither an inventory nor a table."""
    name = shortened_name(path.name)
    contents = _contents(name, read_bytes(path, name, MOST_BYTES, too_large), encoding)
    try:
        file_format, reading = read(contents, None, choices)
    except DesignerError as refusal:
        mapping = preview(contents, choices)
        if not any(len(sheet.columns) > 1 for sheet in mapping.sheets):
            raise
        return ImportSource(mapping, refusal=refusal, encoding=contents.encoding)
    shapes = reading.doubtful_shapes() if isinstance(reading, DrawnReading) else ()
    return ImportSource(mapping_of(reading), file_format.product, reading, shapes=shapes, encoding=contents.encoding)


def propose_variants(reading: Reading, options: ImportOptions) -> Proposal:
    """Draft the sized variants. Raises ``DesignerError`` if they cannot be built."""
    return Proposal(reading.drafted(options))


def propose_hosts(reading: Reading, choices: ImportOptions, lettering: Lettering) -> Proposal:
    """Draft and draw a design of the existing hosts. Raises ``DesignerError`` if none can be built."""
    draft = reading.drafted(choices)
    options = PictureOptions(legend=False)
    return Proposal(draft, compose(draft.design, lettering.ruler, lettering.translator, options=options))
