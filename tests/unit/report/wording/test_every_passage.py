"""Reword or hide all passages of a document at once, in each architecture."""

import re
from copy import replace
from functools import cache

import pytest

from designer.base.texts import ENGLISH
from designer.editing.requirements.commands import SetFact
from designer.report.content import Facts, KeyFigures, Landscape, Storyboard, Table, texts_in, walk
from designer.report.profile import Profile
from designer.report.wording.edits import rewording
from designer.report.wording.states import CheckReason
from tests.support.client_facts import edited
from tests.support.documented_projects import assembled, project_named, writer_for
from tests.support.office_files import parts_of
from tests.support.written_files import pdf_text

LONG_TEXT = 60
"""Letters from which a generated text is not found elsewhere by chance."""
CASES = [
    "storage-replica",
    "hyper-v-replica",
    "none",
    *(pytest.param(case, marks=pytest.mark.release) for case in ("activecluster", "s2d-campus", "article")),
    *(pytest.param(f"second-offer-{name}", marks=pytest.mark.release) for name in ("stretched", "replica", "single")),
]
LLD_ON_RELEASE = [Profile.HLD, pytest.param(Profile.LLD, marks=pytest.mark.release)]

pytestmark = [pytest.mark.slow, pytest.mark.every_case]


def marker(number):
    return f"Own{number}text"


def with_wording(project, states, text_of):
    """Store what ``rewording`` would, but at once: a command for each passage takes seconds."""
    stored = [rewording(state, text_of(number)).passage for number, state in enumerate(states)]
    return project.evolve(document=project.document.evolve(passages=tuple(stored)))


@cache
def reworded(case, profile):
    return with_wording(project_named(case), assembled(case, profile).passages, marker)


def text_of_file(writer, profile, kind):
    data = writer.write(profile, kind, lambda _share: None)
    if kind == "pdf":
        return pdf_text(data)
    return re.sub(r"<[^>]*>", "", parts_of(data)["word/document.xml"].decode())


def letters(text):
    """Line breaks, hyphenation and the numbers of citations depend on the format."""
    return re.sub(r"[^A-Za-z]", "", text)


def values_and_steps(tree):
    """Return what no wording changes, and what may repeat a passage: cells, frames, runbook steps and the cover."""
    texts = [tree.cover.picture_caption]
    for block in walk(tree.blocks):
        if isinstance(block, Table):
            texts += texts_in((replace(block, caption="", note=""),))
        elif isinstance(block, Storyboard):
            texts += texts_in((replace(block, caption=""),))
        elif isinstance(block, Facts | KeyFigures) or not getattr(block, "name", ""):
            texts += () if isinstance(block, Landscape) else texts_in((block,))
    return letters(" ".join(map(ENGLISH.render, texts)))


def former_texts(case, profile):
    document = assembled(case, profile)
    kept = values_and_steps(document.tree)
    lines = (
        (state.name, letters(line)) for state in document.passages for line in state.passage.generated.splitlines()
    )
    return [(name, line) for name, line in lines if len(line) >= LONG_TEXT and line not in kept]


@pytest.mark.parametrize("case", CASES)
@pytest.mark.parametrize("profile", [Profile.HLD, Profile.LLD])
def test_only_the_architects_texts_are_printed(case, profile):
    states, former = assembled(case, profile).passages, former_texts(case, profile)
    writer = writer_for(reworded(case, profile), profile)

    assert len(former) > 20
    for kind in ("pdf", "docx"):
        text = "".join(text_of_file(writer, profile, kind).split())
        printed = letters(text)
        assert [state.name for number, state in enumerate(states) if marker(number) not in text] == [], kind
        assert [name for name, line in former if line in printed] == [], kind


def test_a_passage_that_was_just_reworded_is_not_to_check():
    states = writer_for(reworded("none", Profile.HLD), Profile.HLD).passages(Profile.HLD)

    assert [state.name for state in states if state.is_to_check] == []


@pytest.mark.parametrize("case", CASES)
@pytest.mark.parametrize("profile", LLD_ON_RELEASE)
def test_with_every_passage_hidden_there_is_still_a_document(case, profile):
    project = with_wording(project_named(case), assembled(case, profile).passages, lambda _number: "")
    writer, former = writer_for(project, profile), former_texts(case, profile)

    for kind in ("pdf", "docx"):
        printed = letters(text_of_file(writer, profile, kind))
        assert [name for name, line in former if line in printed] == [], kind
    assert all(state.is_hidden for state in writer.passages(profile))


@pytest.mark.parametrize("case", CASES[:3])
@pytest.mark.parametrize("profile", LLD_ON_RELEASE)
def test_after_a_change_of_growth_the_passages_that_changed_are_to_check(case, profile):
    growth = SetFact(project_named(case).designs[0].id, "growth", 200)
    before = {state.name: state.passage.generated for state in assembled(case, profile).passages}
    after = writer_for(edited(project_named(case), growth), profile).passages(profile)
    changed = {state.name for state in after if state.name in before and state.passage.generated != before[state.name]}

    states = writer_for(edited(reworded(case, profile), growth), profile).passages(profile)

    assert 0 < len(changed) < len(before) / 2
    assert {state.name for state in states if state.is_to_check} == changed
    assert {state.check_reason for state in states} == {None, CheckReason.CHANGED}
    markers = {name: marker(number) for number, name in enumerate(before)}
    assert [state.printed_own for state in states] == [markers.get(state.name) for state in states]
