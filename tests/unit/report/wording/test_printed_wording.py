"""The architect's wording prints in PDF and Word as typed, or as Markdown says, wherever it stands."""

import re
from functools import cache
from xml.etree import ElementTree as ET

import pytest

from designer.base.texts import ENGLISH
from designer.model.project import Project
from designer.report.document import DocumentWriter
from designer.report.profile import Profile
from designer.report.subject import DocumentSubject, find_subject
from designer.report.wording.edits import rewording
from designer.report.wording.states import PassageState
from tests.support.office_files import parts_of
from tests.support.shipped import sample_project
from tests.support.written_files import pdf_text

pytestmark = pytest.mark.slow
TYPED = "{name} {0} {{title}} }{ 100%s <b>tag</b> <para> R&D a<b **strong** `x<y`"
PRINTED = "{name} {0} {{title}} }{ 100%s <b>tag</b> <para> R&D a<b strong x<y"
WORDS = [f"w{number}x" for number in range(2500)]
PLACES = {
    "callout": "summary/decision",
    "summary's paragraph": "summary/recommendation",
    "paragraph before a figure": "architecture/conclusion",
    "list": "monitoring/alerts",
    "heading": "storage/heading",
    "table's caption": "capacity/servers",
    "figure's caption": "storage/storage-diagram",
    "chart's caption": "migration/pause-chart",
    "note": "variants/comparison/note",
}
LONG_TEXTS = {
    "one paragraph": " ".join(WORDS),
    "paragraphs": "\n\n".join(" ".join(WORDS[start : start + 50]) for start in range(0, len(WORDS), 50)),
    "list": "\n".join(f"- {' '.join(WORDS[start : start + 20])}" for start in range(0, len(WORDS), 20)),
}


@cache
def subject() -> DocumentSubject:
    return find_subject(sample_project("article"), with_comparison=True)


def writer_for(project: Project) -> DocumentWriter:
    return DocumentWriter(find_subject(project, with_comparison=True, known=subject().variants), ENGLISH)


@cache
def passages() -> tuple[PassageState, ...]:
    return writer_for(subject().project).passages(Profile.HLD)


def printed_texts(texts: dict[str, str]) -> tuple[str, str]:
    """Return the text of the PDF and of the Word file, with these passages reworded."""
    project = subject().project
    for state in passages():
        if state.name in texts:
            project = rewording(state, texts[state.name]).apply(project)
    writer = writer_for(project)
    in_pdf = pdf_text(writer.write(Profile.HLD, "pdf", lambda _share: None))
    body = ET.fromstring(parts_of(writer.write(Profile.HLD, "docx", lambda _share: None))["word/document.xml"])
    in_word = " ".join("".join(paragraph.itertext()) for paragraph in body.iterfind(".//{*}p"))
    return in_pdf, " ".join(in_word.split())


def test_braces_and_markup_print_in_every_passage():
    texts = {state.name: f"P{number}: {TYPED}" for number, state in enumerate(passages())}

    for printed in printed_texts(texts):
        assert [name for number, name in enumerate(texts) if f"P{number}: {PRINTED}" not in printed] == []


@pytest.mark.parametrize("form", LONG_TEXTS)
@pytest.mark.parametrize("place", PLACES)
def test_a_text_of_several_pages_prints_whole(place: str, form: str):
    assert PLACES[place] in {state.name for state in passages()}

    for printed in printed_texts({PLACES[place]: LONG_TEXTS[form]}):
        assert sorted(re.findall(r"w\d+x", printed)) == sorted(WORDS)  # text may overtake a figure's caption
