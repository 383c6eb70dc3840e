"""The typeset pages of many projects: the size of their type, where their tables break, and how full they are."""

import ctypes
from collections import defaultdict
from dataclasses import dataclass, field

import pypdfium2
import pytest
from pypdfium2 import raw

from designer.assets.translations import translator
from designer.drawing.graphics.ruler import BundledRuler
from designer.model.project_data.authoring import Template
from designer.report.content import Figure, Section, Storyboard, Table, walk
from designer.report.evidence import evidence_for
from designer.report.office.word.styles import catalogue
from designer.report.paper import PORTRAIT
from designer.report.profile import Profile
from designer.report.typesetting.grid import Grid, GridRow
from designer.report.typesetting.pdf import typeset
from tests.support.documented_projects import PROJECTS, project_named, subject_of
from tests.support.documents import assemble

pytestmark = pytest.mark.slow

CASES = [
    ("second-offer-stretched", Profile.HLD, "cs"),
    *((case, Profile.HLD, ("en", "cs")[place % 2]) for place, case in enumerate(PROJECTS)),
    ("article", Profile.LLD, "cs"),
    ("iscsi", Profile.LLD, "en"),
    ("s2d-campus", Profile.LLD, "en"),
    ("second-offer-replica", Profile.AS_BUILT, "en"),
]


@dataclass
class TableParts:
    """The number of rows with several cells in each part of a table, by the table's header row."""

    counts: dict[int, list[int]] = field(default_factory=lambda: defaultdict(list))
    rows: list[GridRow] = field(default_factory=list)

    def watch(self, monkeypatch):
        draw_grid, draw_row = Grid.draw, GridRow.draw_cells

        def note_row(row, *arguments):
            self.rows.append(row)
            draw_row(row, *arguments)

        def note_grid(grid):
            self.rows.clear()
            draw_grid(grid)
            if self.rows[0].is_header:
                self.counts[id(self.rows[0])].append(sum(len(row.cells) > 1 for row in self.rows[1:]))

        monkeypatch.setattr(GridRow, "draw_cells", note_row)
        monkeypatch.setattr(Grid, "draw", note_grid)


def letters_of(page):
    """Yield each letter with its size and its baseline's distance from the top."""
    text, matrix = page.get_textpage(), raw.FS_MATRIX()
    x, y = ctypes.c_double(), ctypes.c_double()
    for place in range(text.count_chars()):
        letter = chr(raw.FPDFText_GetUnicode(text, place))
        if not letter.isspace():
            raw.FPDFText_GetMatrix(text, place, matrix)
            raw.FPDFText_GetCharOrigin(text, place, x, y)
            scale = abs(complex(matrix.a, matrix.b))
            yield letter, raw.FPDFText_GetFontSize(text, place) * scale, page.get_height() - y.value


def small_letters(letters, diagrams):
    small = ""
    for letter, size, depth in letters:
        if size < 7.99 and not any(diagram.y <= depth <= diagram.bottom for diagram in diagrams):
            small += letter
    return small


@pytest.mark.parametrize(("case", "profile", "language"), dict.fromkeys(CASES))
def test_the_pages_are_legible_and_well_filled(case, profile, language, monkeypatch):
    words, ruler = translator(language), BundledRuler()
    document = assemble(evidence_for(subject_of(project_named(case)), words, ruler, today=""), profile, "")
    parts = TableParts()
    parts.watch(monkeypatch)

    result = typeset(document, words, ruler, reproducible=True, progress=None)

    blocks = {block.name: block for block in walk(document.blocks) if getattr(block, "name", "")}
    regions = defaultdict(list)
    for region in result.regions:
        regions[region.page].append(region)
    faults = [f"a row is alone: {counts}" for counts in parts.counts.values() if len(counts) > 1 and min(counts) < 2]
    with pypdfium2.PdfDocument(result.data) as pages:
        is_upright = [page.get_width() < page.get_height() for page in pages]
        for index in range(1, len(pages)):
            letters = list(letters_of(pages[index]))
            diagrams = [region.rectangle for region in regions[index] if is_diagram(blocks.get(region.name))]
            if small := small_letters(letters, diagrams):
                faults.append(f"page {index + 1} has small type: {small[:40]}")
            foot = pages[index].get_height() - 52
            lowest = max(depth for _, _, depth in letters if depth < foot)
            last = regions[index][-1] if regions[index] else None
            if last and isinstance(blocks.get(last.name), Section) and last.rectangle.bottom > lowest:
                faults.append(f"page {index + 1} ends with a heading")
            is_followed = index + 1 < len(pages) and is_upright[index] and is_upright[index + 1]
            room_left = PORTRAIT.height - PORTRAIT.bottom - lowest
            is_half_empty = is_followed and room_left > PORTRAIT.room_height / 2
            if is_half_empty and not has_reason_for_gap(regions[index], regions[index + 1], room_left, blocks):
                faults.append(f"page {index + 1} is half empty")
    assert faults == []


def is_diagram(block):
    if isinstance(block, Table):
        return bool(block.pictures)
    return isinstance(block, Figure | Storyboard) and not block.name.endswith("chart")


def has_reason_for_gap(regions, next_regions, room_left, blocks):
    """The summary has pages of its own. A figure or a whole table that is taller than the gap needs the next page."""
    if any("summary/" in region.name for region in (*regions, *next_regions)):
        return True
    first = next_regions[0]
    block = blocks.get(first.name)
    is_unbreakable = isinstance(block, Figure | Storyboard) or (isinstance(block, Table) and block.whole)
    return is_unbreakable and first.rectangle.height > room_left - 30


def test_word_has_the_same_sizes():
    styles = catalogue(Template(), (475.0, 758.0))

    assert (styles["Normal"].size, styles["Table Text"].size, styles["Table Head"].size) == (10, 9, 9)
    assert min(style.size for style in styles.values() if style.size and style.name != "Table Gap") == 8
