"""The rules of the page, measured on the PDFs of the samples and of seeded projects."""

import re
from collections import Counter
from functools import cache

import pytest

from designer.assets.translations import translator
from designer.drawing.graphics.ruler import BundledRuler
from designer.report.assemble import assemble_chapters
from designer.report.chapter import Chapter
from designer.report.content import Figure, Section, Storyboard, Table, walk
from designer.report.profile import Profile
from designer.report.typesetting.pdf import typeset
from designer.report.typesetting.typography import as_printed
from tests.support.documents import assemble, gather, texts_of
from tests.support.mixed_projects import mixed_project
from tests.support.printed_pages import printed_pages, split_words
from tests.support.sample_projects import FOLDER
from tests.support.shipped import sample_project

pytestmark = pytest.mark.slow

SAMPLES = sorted(file.stem for file in FOLDER.glob("*.geocluster"))
IN_CI = [
    ("article", Profile.HLD, "en"),
    ("active-active", Profile.HLD, "cs"),
    ("small-survivor", Profile.LLD, "cs"),
    (3, Profile.HLD, "en"),
]
CASES = [
    (source, profile, language)
    for source in (*SAMPLES, *range(6))
    for language in ("en", "cs")
    for profile in (Profile.HLD, Profile.LLD)
]
FORMS = ("control/revisions", "control/approval")
LABEL = r"(?:Figure|Obrázek|Table|Tabulka)\s\d+"


@cache
def project_of(source):
    return sample_project(source) if isinstance(source, str) else mixed_project(source)


def figure_faults(document, regions):
    """A figure comes before the next chapter, shares its page with more of its own, and is referred to."""
    chapters = [block for block in document.blocks if isinstance(block, Section)]
    chapter_of = {
        block.name: place
        for place, chapter in enumerate(chapters)
        for block in walk((chapter,))
        if getattr(block, "name", "")
    }
    figures = {block.name: block for block in walk(document.blocks) if isinstance(block, Figure)}
    known = [region for region in regions if region.name in chapter_of]
    for place, region in enumerate(known):
        if region.name not in figures:
            continue
        own = chapter_of[region.name]
        if any(chapter_of[earlier.name] > own for earlier in known[:place]):
            yield f"{region.name} stands in a later chapter"
        neighbours = [other for other in known if other.page == region.page and other.name not in figures]
        if not any(chapter_of[other.name] == own for other in neighbours):
            yield f"{region.name} is all that page {region.page + 1} has of its chapter"
        if not figures[region.name].number and chapters[own].chapter != Chapter.SUMMARY:
            yield f"no text refers to {region.name}"


def number_faults(pages):
    """Each number is printed twice: in the caption, and in the text."""
    labels = Counter(" ".join(label.split()) for page in pages for label in re.findall(LABEL, page.text))
    return [f"{label} is printed {count} times" for label, count in labels.items() if count != 2]


def page_faults(pages):
    """The cover, the contents and the last page may be empty. The contents take the second page."""
    for page in pages[2:-1]:
        if page.empty_share > 1 / 3:
            yield f"page {page.number} is {page.empty_share:.0%} empty"
    for page in pages:
        if page.least_size < 6.5:
            yield f"page {page.number} has {page.smallest_text!r} in {page.least_size} pt"


def single_rows(document):
    tables = (block for block in walk(document.blocks) if isinstance(block, Table))
    return [f"{table.name} has one row" for table in tables if len(table.rows) < 2 and not table.name.endswith(FORMS)]


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("source", "profile", "language"),
    [case if case in IN_CI else pytest.param(*case, marks=pytest.mark.release) for case in CASES],
)
def test_the_pages_keep_the_rules(source, profile, language):
    words, ruler = translator(language), BundledRuler()
    document = assemble(gather(project_of(source), words, ruler), profile, "")

    result = typeset(document, words, ruler, reproducible=True, progress=None)

    pages = printed_pages(result.data)
    texts = [as_printed(words.render(text), language) for text in texts_of(document)]
    faults = [*page_faults(pages), *figure_faults(document, result.regions), *number_faults(pages)]
    faults += [f"{word} is split" for word in split_words(pages, texts)]
    faults += single_rows(document)
    if profile is Profile.HLD and source in SAMPLES and len(pages) > 17:
        faults.append(f"it has {len(pages)} pages")
    assert faults == []


@pytest.mark.parametrize("source", ["article", "storage-replica", "s2d-campus"])
def test_the_storyboard_is_legible(source):
    words, ruler = translator("cs"), BundledRuler()
    evidence = gather(project_of(source), words, ruler)
    document = assemble_chapters(evidence, Profile.LLD, "", (Chapter.MIGRATION,), generated={}).tree

    pages = printed_pages(typeset(document, words, ruler, reproducible=True, progress=None).data)

    assert any(isinstance(block, Storyboard) for block in walk(document.blocks))
    assert list(page_faults(pages)) == []
