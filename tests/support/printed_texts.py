"""What the high-level design, the slides and Compare print for a project, as English statements.

A statement is the least that a reader understands by itself: a sentence, a card, a label in a diagram, or a table's
cell with the titles of its row and its column.
"""

import json
import re
from copy import replace
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

from designer.base.texts import ENGLISH, Message, Translator
from designer.comparison.summary.key_rows import key_rows
from designer.drawing.graphics.marks import Group, Text
from designer.persistence.files import save
from designer.report.content import (
    Cell,
    Facts,
    Figure,
    KeyFigures,
    Look,
    Paragraph,
    Section,
    Table,
    texts_in,
    walk,
)
from designer.report.document import DocumentWriter
from designer.report.profile import Profile
from designer.report.sections.story.advice import ClientAdvice
from designer.report.slides.deck import SlideFilm, SlidePicture, SlideTable, SlideTextBox
from designer.report.subject import DocumentSubject, find_subject
from tests.support.commands import in_process
from tests.support.documents import assemble

DOCUMENT, SLIDES, COMPARE, JSON = "document", "slides", "Compare", "compare --json"
_STATUS_BY_TONE = {
    **dict.fromkeys(("good", "online"), "met"),
    **dict.fromkeys(("caution", "pending", "doubtful"), "open"),
    **dict.fromkeys(("bad", "failed"), "missed"),
}
_STATUS_BY_MARK = {"✓ ": "met", "! ": "open", "× ": "missed"}


class Statement(NamedTuple):
    """``place`` is the passage's name or the slide's topic. ``status`` is what a cell's mark or colour says.

    ``row`` is the title of a cell's row, with its tier, or the first sentence of a sentence's paragraph. A cell's
    note follows its words after a semicolon. A cell that spans several variants is a statement in the column of each,
    and ``shared_by`` has the titles of those columns.
    """

    output: str
    place: str
    text: str
    row: str = ""
    column: str = ""
    status: str | None = None
    shared_by: tuple[str, ...] = ()


class Printed(NamedTuple):
    """``messages`` are those of the document and the slides, with all that are nested in them.

    ``reasons`` are what the summary would say for each variant, by its label, if it were chosen without a reason.
    """

    subject: DocumentSubject
    statements: tuple[Statement, ...]
    json: dict
    messages: frozenset[Message]
    reasons: dict[str, str]


class _RecordingTranslator(Translator):
    """Remembers the message behind each text, since diagrams and slides keep only the text."""

    def __init__(self):
        super().__init__("en")
        self.texts = {}

    def render(self, message):
        text = ENGLISH.render(message)
        if isinstance(message, Message):
            self.texts[message] = text
        return text


def printed_for(project):
    translator = _RecordingTranslator()
    writer = DocumentWriter(find_subject(project, with_comparison=True), translator, reproducible=True)
    tree = assemble(writer.evidence, Profile.HLD, "")
    deck = writer.deck(lambda _share: None)
    for_client = [*_document_statements(tree), *_slide_statements(deck)]

    # More is rendered than is printed, such as a label that proves too long.
    words = " ".join(statement.text for statement in for_client)
    messages = [message for message, text in translator.texts.items() if plain(text) in words]
    messages += [text for text in texts_in(tree.blocks) if isinstance(text, Message)]

    comparison = _compare_json(project)
    statements = (*for_client, *_overview_statements(writer.subject), *_json_statements(comparison))
    unexplained = replace(writer.evidence, project=project.evolve(recommendation_reason=""))
    reasons = {}
    for variant in unexplained.designs:
        reasons[variant.design.label] = plain(ClientAdvice(replace(unexplained, chosen=variant)).reason)
    nested = frozenset(_with_nested(messages))
    return Printed(writer.subject, tuple(dict.fromkeys(statements)), comparison, nested, reasons)


def plain(text):
    """Render a text or a cell in English, with ordinary spaces and hyphens."""
    text = ENGLISH.render(text.text if isinstance(text, Cell) else text or "")
    return " ".join(text.replace("\u2011", "-").replace("\u2060", "").replace("’", "'").split())


def is_overview(place):
    """Whether the place has the variants side by side, in the rows of Compare's overview."""
    return place in {"overview", "options"} or re.fullmatch(r"variants/comparison[\w-]*", place) is not None


def _with_nested(parameters):
    for parameter in parameters:
        if isinstance(parameter, Message):
            yield parameter
            yield from _with_nested(value for _, value in parameter.params)
        elif isinstance(parameter, tuple):
            yield from _with_nested(parameter)


def _sentences(output, place, *texts):
    for text in texts:
        sentences = re.split(r"(?<=[.?]) (?!They )(?=\w)", plain(text))  # "They" has the subject of the one before
        yield from (Statement(output, place, sentence, sentences[0]) for sentence in sentences if sentence)


def _cells(output, place, header, rows):
    """``rows`` hold pairs of a text and the name of its tone."""
    yield from _sentences(output, place, *header)
    columns, title = list(map(plain, header)), ""
    for cells in rows:
        texts = [plain(text) for text, _ in cells]
        title = texts[0] or title
        row = f"{title}: {texts[1]}" if columns[1:2] in (["Tier"], ["What is restored"]) else title
        for at, (text, (_, tone)) in enumerate(zip(texts, cells, strict=True)):
            status = _STATUS_BY_TONE.get(tone) or _STATUS_BY_MARK.get(text[:2])
            words = text[2:] if text[:2] in _STATUS_BY_MARK else text
            spans_variants = is_overview(place) and at == len(cells) - 1 < len(columns) - 1
            shared_by = tuple(columns[at:]) if spans_variants else ()
            for column in shared_by or columns[at : at + 1] or [""]:  # risks in words have one column head
                yield Statement(output, place, words, row, column, status, shared_by)


def _with_note(words, note):
    return f"{plain(words)}; {plain(note)}" if plain(note) else plain(words)


def _labels(output, place, scene):
    """Yield the texts of each item of a diagram as one statement, since a label may be wrapped."""
    for item in scene.items:
        if lines := list(_lines(item.marks)):
            yield Statement(output, f"{place} (diagram)", plain(" ".join(lines)))


def _lines(marks):
    for mark in marks:
        if isinstance(mark, Group):
            yield from _lines(mark.marks)
        elif isinstance(mark, Text):
            yield mark.text


def _document_statements(tree):
    cover = tree.cover
    yield from _sentences(DOCUMENT, "cover", cover.kind, cover.title, cover.picture_caption)
    if cover.picture:
        yield from _labels(DOCUMENT, "cover", cover.picture)
    for block in walk(tree.blocks):
        yield from _block_statements(block, getattr(block, "name", ""))


def _block_statements(block, place):
    match block:
        case Section():
            yield from _sentences(DOCUMENT, place, block.title)
        case Paragraph(look=Look.CARD):
            yield Statement(DOCUMENT, place, f"{plain(block.label)} {plain(block.text)}")
        case Paragraph(row=row) if row and row.cells:
            yield from _table_statements(Table("", row.columns, (row.cells,)), place)
        case KeyFigures():
            yield from (Statement(DOCUMENT, place, f"{plain(item.value)} {plain(item.label)}") for item in block.items)
        case Facts() if block.caption or place.startswith("summary/"):  # it stands for a table of one row
            titles, values = zip(*block.items, strict=True)
            yield from _table_statements(Table(block.caption, (), (values,)), place, header=titles)
        case Facts():
            yield from _table_statements(Table(block.caption, (), block.items), place, header=("", ""))
        case Table():
            yield from _table_statements(block, place)
        case Figure():
            yield from _sentences(DOCUMENT, place, block.caption, block.alt)
            yield from _labels(DOCUMENT, place, block.scene)
        case _ if not hasattr(block, "blocks"):
            yield from _sentences(DOCUMENT, place, *texts_in((block,)))


def _table_statements(table, place, header=()):
    rows = []
    for row in table.rows:
        if isinstance(row, tuple):
            cells = [cell if isinstance(cell, Cell) else Cell(cell) for cell in row]
            rows.append([(_with_note(cell.text, cell.note), cell.tone.name.lower()) for cell in cells])
        else:
            yield from _sentences(DOCUMENT, place, row.text)
    yield from _cells(DOCUMENT, place, header or [column.title for column in table.columns], rows)
    yield from _sentences(DOCUMENT, place, table.caption, table.note)
    for picture in table.pictures:
        yield from _labels(DOCUMENT, place, picture)


def _slide_statements(deck):
    for slide in deck.slides:
        place = slide.topic.value
        yield from _sentences(SLIDES, place, slide.headline)
        for part in slide.parts:
            yield from _part_statements(part, place)
        yield from _sentences(SLIDES, f"{place} (notes)", *slide.notes)


def _part_statements(part, place):
    match part:
        case SlideTextBox(fill=None):
            yield from _sentences(SLIDES, place, *(paragraph.text for paragraph in part.paragraphs))
        case SlideTextBox():
            yield Statement(SLIDES, place, plain(" ".join(paragraph.text for paragraph in part.paragraphs)))
        case SlideTable():
            header, *rows = map(_slide_cells, part.rows)
            yield from _cells(SLIDES, place, [text for text, _ in header], rows)
            yield from _sentences(SLIDES, place, *(row[0].note for row in part.rows))
        case SlidePicture():
            yield from _labels(SLIDES, place, part.scene)
        case SlideFilm():
            yield from _labels(SLIDES, f"{place} (film)", part.film.captioned(part.poster))


def _slide_cells(row):
    """The note below a row's title is no part of that title."""
    return [(_with_note(cell.text, cell.note if at else ""), cell.role.name.lower()) for at, cell in enumerate(row)]


def _overview_statements(subject):
    labels = tuple(variant.design.label for variant in subject.variants)
    for row in key_rows(subject.comparison, subject.project.recommended):
        for label, answer in zip(labels, row.answers, strict=True):
            yield _answer_statement(row, label, answer)
            if row.shared is not None:
                yield _answer_statement(row, label, row.shared)._replace(shared_by=labels)


def _answer_statement(row, label, answer):
    status = _STATUS_BY_TONE.get(answer.tone.name.lower()) if answer.tone else None
    return Statement(COMPARE, "overview", _with_note(answer.text, answer.note), plain(row.title), label, status)


def _compare_json(project):
    with TemporaryDirectory() as folder:
        file = Path(folder, "client.geocluster")
        save(project, file)
        result = in_process("compare", file, "--json")
    assert result.returncode == 0, result.stderr
    return json.loads(result.stdout)


def _json_statements(comparison):
    for key in ("recommendation", "architects_choice"):
        texts = (value for value in (comparison[key] or {}).values() if isinstance(value, str))
        yield from _sentences(JSON, "advice", *texts)
    for row in comparison["overview"]:
        for design in comparison["designs"]:
            text = _with_note(row["text"][design["id"]], row["note"][design["id"]])
            yield Statement(JSON, "overview", text, plain(row["title"]), design["label"])
