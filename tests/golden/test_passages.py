"""Every passage has a name of its own. Projects store the architect's wording under it, so none may disappear.

Add new names with ``pytest tests/golden/test_passages.py -k disappears --update-golden``, which removes none. Delete a
line by hand only if its passage is no longer generated, and then list it in
``designer/persistence/migrations/cut_passages.py``.
"""

import ast
import re
from collections import Counter
from itertools import pairwise
from pathlib import Path

import pytest

from designer.base.texts import ENGLISH, Message
from designer.report import slides
from designer.report.chapter import Chapter
from designer.report.content import Commands, Landscape, PageBreak, Paragraph, Section, Table, texts_in
from designer.report.handover.concealments import ON_DATA_LOSS, ON_ERRORS, ON_MAIN_FAILURE, ON_TARGETS
from designer.report.profile import Profile
from designer.report.wording.names import chapter_of_text, name_in_document
from designer.report.wording.states import STORED_FIELDS
from tests.support.documented_projects import (
    GUARDED,
    PROJECTS,
    assembled,
    evidence_of,
    slide_passages,
)

LISTED = Path(__file__).with_name("passages.txt")
FULL_NAME = re.compile(r"[a-z0-9-]+(/[a-z0-9-]+)+")
MADE_LAST = re.compile(r"Contents|Sources|Appendix: .*")
APPENDIX_REFERENCE = "{title}: see appendix {letter}."
CASES = [pytest.param(case, marks=() if case in GUARDED else pytest.mark.release) for case in PROJECTS]


def nameable(blocks, procedures):
    """Yield the blocks that need a name: all but the runbook's procedures, and what is made after the wording."""
    for block in blocks:
        match block:
            case Landscape():
                yield from nameable(block.blocks, procedures)
            case Section() if block.title in procedures:
                continue
            case Section(name="") if MADE_LAST.fullmatch(ENGLISH.render(block.title)):
                continue
            case Section():
                yield block
                yield from nameable(block.blocks, procedures)
            case Paragraph(text=Message(text=text)) if text == APPENDIX_REFERENCE:
                continue
            case Table(row_names=names) if names:
                yield from (Paragraph("", name=name) for name in names)
            case Commands() | PageBreak():
                continue
            case _:
                yield block


def check_names(case, document):
    evidence = evidence_of(case)
    procedures = [procedure.title for procedure in evidence.chosen.runbook(evidence.project.document.date).procedures]
    blocks = list(nameable(document.tree.blocks, procedures))
    names = Counter(state.name for state in document.passages)

    assert [" ".join(map(str, texts_in((block,))))[:80] for block in blocks if not block.name] == []
    assert [block.name for block in blocks if block.name not in names and not chapter_of_text(block.name)] == []
    assert [name for name, uses in names.items() if uses > 1 or not FULL_NAME.fullmatch(name)] == []
    # A table of one row is printed as a sentence or as facts, and its note then follows as a paragraph.
    for before, block in pairwise(blocks):
        if not isinstance(block, Section) and block.name.endswith(("/heading", "/note")):
            assert block.name == f"{before.name}/note"


@pytest.mark.slow
@pytest.mark.every_case
@pytest.mark.parametrize("case", CASES)
@pytest.mark.parametrize("profile", Profile)
def test_every_passage_has_a_unique_name(case, profile):
    check_names(case, assembled(case, profile))


@pytest.mark.release
@pytest.mark.parametrize("case", ["second-offer-stretched", "second-offer-replica"])
@pytest.mark.parametrize("profile", Profile)
def test_so_have_those_of_another_profiles_chapters(case, profile):
    check_names(case, assembled(case, profile, tuple(Chapter)))


@pytest.mark.slow
@pytest.mark.every_case
@pytest.mark.parametrize("case", CASES)
def test_the_long_form_of_a_slides_passage_exists(case):
    names = {state.name for state in assembled(case, Profile.HLD).passages}
    long_forms = {state.passage.short_for for state in slide_passages(case)} - {""}

    assert long_forms - names == set()


@pytest.mark.slow
@pytest.mark.every_case
@pytest.mark.parametrize("name", ["networks/traffic", "migration/conclusion", "outages/failback"])
def test_a_subject_keeps_its_name_in_another_architecture(name):
    for case in ("second-offer-stretched", "second-offer-replica", "pool-or-arrays"):
        assert name in {state.name for state in assembled(case, Profile.HLD).passages}


@pytest.mark.slow
def test_each_of_two_clusters_is_named_by_the_role_of_its_site():
    texts = {state.name: state.passage.generated for state in assembled("second-offer-replica", Profile.LLD).passages}

    assert "Primary site" in texts["lld/quorum/cluster-primary/heading"]
    assert "Primary site" not in texts["lld/quorum/cluster-secondary/heading"]


def listed_names():
    return set(LISTED.read_text("utf-8").split())


@pytest.mark.slow
def test_no_name_disappears(golden):
    states = [state for case in GUARDED for profile in Profile for state in assembled(case, profile).passages]
    states += [state for case in GUARDED for state in slide_passages(case)]
    # These chapters differ where they are printed without those on failure modes and on networks.
    states += assembled("article", Profile.HLD, (Chapter.SINGLE_POINTS, Chapter.SITES)).passages
    names = {state.name for state in states}

    assert sorted(listed_names() - names) == []
    golden(LISTED.name, "".join(f"{name}\n" for name in sorted(names)))


def test_the_names_that_export_and_the_fields_rely_on_are_listed():
    in_any_document = set(map(name_in_document, listed_names()))

    assert {*ON_ERRORS, *ON_TARGETS, *ON_DATA_LOSS, *ON_MAIN_FAILURE, *STORED_FIELDS} - in_any_document == set()


def test_the_names_that_the_slides_rely_on_are_listed():
    """The start of an f-string, such as ``summary/question-``, must begin a listed name."""
    listed, mentioned = listed_names(), set()
    chapters = tuple(f"{chapter}/" for chapter in Chapter)
    for path in Path(slides.__file__).parent.glob("*.py"):
        texts = (node.value for node in ast.walk(ast.parse(path.read_bytes())) if isinstance(node, ast.Constant))
        mentioned |= {text for text in texts if isinstance(text, str) and text.startswith(chapters)}
    starts = {text for text in mentioned if text.endswith(("/", "-"))}

    assert "materials/conclusion" in mentioned
    assert mentioned - starts - listed == set()
    assert [start for start in starts if not any(name.startswith(start) for name in listed)] == []
