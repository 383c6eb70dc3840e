"""A heading goes when all its content is hidden."""

import pytest

from designer.base.texts import ENGLISH
from designer.editing.commands.authoring import SetChapterText
from designer.model.project import Project
from designer.model.project_data.authoring import Outline
from designer.model.project_data.register import DocumentDetails
from designer.report.content import Landscape, PageBreak, Paragraph, Section, sections_with_levels, texts_in
from designer.report.profile import Profile
from designer.report.wording.applying import with_own_wording
from designer.report.wording.edits import showing_again
from designer.report.wording.passages import passages_in
from designer.report.wording.states import PassageState
from tests.support.documents import assemble
from tests.support.estates import estate
from tests.support.own_wording import reworded, states_of, writer_of

DETAIL = Section("Detail", (Landscape((Paragraph("Wide", name="wide"),)),), name="detail")
CHAPTER = (PageBreak(), Section("Chapter", (Paragraph("Lead", name="lead"), DETAIL, PageBreak()), name="chapter"))


def worded(**texts):
    states = {
        passage.name: PassageState(passage, "en", "a", own=texts.get(passage.name))
        for passage in passages_in(CHAPTER, ENGLISH)
    }
    return with_own_wording(CHAPTER, states, ())


@pytest.mark.parametrize(
    ("texts", "printed"),
    [
        ({"wide": ""}, ["Chapter", "Lead"]),
        ({"wide": "", "detail": "Mine"}, ["Chapter", "Lead"]),
        ({"lead": ""}, ["Chapter", "Detail", "Wide"]),
        ({"lead": "", "wide": "", "detail": "Mine\n\nMore"}, ["Chapter", "Mine", "More"]),
    ],
)
def test_a_section_stays_only_with_content(texts, printed):
    assert list(filter(None, texts_in(worded(**texts)))) == printed


def test_a_chapter_takes_its_page_breaks_with_it():
    assert worded(lead="", wide="") == worded(lead="", wide="", chapter="", detail="") == ()


def chapter_numbers(project):
    tree = assemble(writer_of(project).evidence, Profile.HLD, "")
    return {section.chapter: int(section.number) for section, _ in sections_with_levels(tree.blocks) if section.chapter}


@pytest.mark.slow
def test_later_chapters_move_up_until_the_passage_is_shown_again_or_the_chapter_gets_a_text():
    ticked = DocumentDetails(outlines=(Outline(profile="hld", order=("directory",)),))
    project = Project(designs=(estate("active-active", (2, 2), 4),), document=ticked)
    names = [name for name in states_of(project) if name.startswith("directory/") and name != "directory/heading"]
    hidden = reworded(project, dict.fromkeys(names, ""))
    before = chapter_numbers(project)
    place = before["directory"]

    assert chapter_numbers(hidden) == {key: at - (at > place) for key, at in before.items() if at != place}
    assert chapter_numbers(showing_again(states_of(hidden)[names[0]], hidden).apply(hidden)) == before
    assert chapter_numbers(SetChapterText("directory", "Ours.").apply(hidden)) == before
