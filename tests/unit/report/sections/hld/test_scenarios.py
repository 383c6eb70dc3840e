"""A ticked scenario in the high-level design and on its slide."""

from itertools import batched

import pytest

from designer.base.texts import ENGLISH
from designer.model.project import Project
from designer.model.scenario import Action, ActionKind, Scenario, ScenarioName
from designer.planning.blueprint import Blueprint
from designer.report import ticked_scenarios
from designer.report.chapter import Chapter
from designer.report.content import Facts, Figure, Section, Table, texts_in, walk
from designer.report.document import DocumentWriter, report
from designer.report.handover.checklist import checklist
from designer.report.outline import printed_chapters
from designer.report.profile import Profile
from designer.report.slides.deck import BODY_BOX, Slide, SlideTable, SlideTopic
from designer.report.slides.fitting import READABLE_SIZE
from designer.report.subject import find_subject
from designer.report.user_texts import own_texts
from designer.report.wording.edits import rewording
from designer.report.wording.typed_texts import typed_texts, with_text_replaced
from tests.support.blueprints import built
from tests.support.documents import assemble

pytestmark = pytest.mark.slow

DRAIN = Action(kind=ActionKind.DRAIN, target="p1")
RESUME = Action(kind=ActionKind.RESUME, target="p1")
WAIT = Action(kind=ActionKind.WAIT, wait_ms=90 * 60_000)


def ticked(*actions: Action, **fields) -> Scenario:
    return Scenario(**{"id": "drill", "name": "Drill", "sequence": actions, "is_in_document": True} | fields)


def project_with(*scenarios: Scenario) -> Project:
    designs = (built(Blueprint(2, 1, vms=2)), built(Blueprint(2, 2, vms=2)))
    return Project(title="Drills", designs=designs, recommended="two-plus-one", scenarios=scenarios)


def writer_of(project: Project) -> DocumentWriter:
    return DocumentWriter(find_subject(project, "two-plus-one", with_comparison=False), ENGLISH)


def chapter_of(project: Project) -> Section | None:
    others = set(Chapter) - {Chapter.SCENARIOS}
    tree = assemble(writer_of(project).evidence, Profile.HLD, "", without=others)
    return next((block for block in tree.blocks if getattr(block, "chapter", "") == Chapter.SCENARIOS), None)


def texts_of(*blocks) -> list[str]:
    return [ENGLISH.render(text).replace("\u00a0", " ") for text in texts_in(blocks)]


def rows_of(project: Project) -> list[list[str]]:
    (table,) = (block for block in walk((chapter_of(project),)) if isinstance(block, Table | Facts))
    if isinstance(table, Facts):  # a single action, without the values that are only a dash
        values = dict(batched(texts_of(table)[1:], 2, strict=True))
        return [
            [
                values.get(title, "–")
                for title in ("Start (h:min)", "Action", "Cluster reacts for", "Outage", "Data lost")
            ]
        ]
    cells = texts_of(table)[6:-1]
    return [cells[start : start + 5] for start in range(0, len(cells), 5)]


def slides_of(project: Project) -> list[Slide]:
    return [
        slide for slide in writer_of(project).deck(lambda _share: None).slides if slide.topic is SlideTopic.SCENARIO
    ]


def test_without_a_tick_nothing_is_played_or_printed(monkeypatch):
    monkeypatch.delattr(ticked_scenarios, "play_scenario")
    project = project_with(ticked(DRAIN, is_in_document=False))
    assert chapter_of(project) is None
    assert slides_of(project) == []
    assert "Drill" not in own_texts(project)


def test_a_scenario_has_its_name_note_result_table_and_chart():
    project = project_with(ticked(WAIT, DRAIN, RESUME, name="R&D <b>*night*</b>", note="First {one}.\n\nSecond."))
    chapter = chapter_of(project)
    *typed, result = [text for text in texts_of(chapter.blocks[-1]) if text][:4]
    assert typed == ["R&D <b>*night*</b>", "First {one}.", "Second."]
    assert result.startswith("All VMs are running when the scenario ends.")
    assert sum(isinstance(block, Figure) for block in walk((chapter,))) == 1
    assert [row[:2] for row in rows_of(project)[:2]] == [["0:00", "Wait 90 min"], ["1:30", "Drain P1"]]


def test_a_refused_action_says_why():
    (row,) = rows_of(project_with(ticked(RESUME)))
    assert row[3].endswith("it is not paused")


def test_vms_that_stay_down_are_counted():
    # The secondary site has one vote of three.
    (row,) = rows_of(project_with(ticked(Action(kind=ActionKind.FAIL, target="site:site-p"))))
    assert row[3:] == ["2 VMs down", "none so far"]


def test_a_scenario_of_another_variant_is_played_there_and_names_it():
    project = project_with(ticked(Action(kind=ActionKind.DRAIN, target="s2"), design="two-plus-two"))
    assert "Drill (variant 2+2)" in texts_of(chapter_of(project))
    assert rows_of(project)[0][1] == "Drain S2"
    assert [slide.headline for slide in slides_of(project)] == ["Drill (variant 2+2)"]


@pytest.mark.parametrize("kind", ["pdf", "pptx"])
def test_a_scenario_that_cannot_be_played_is_left_out_with_a_warning(kind):
    project = project_with(ticked(Action(kind=ActionKind.DRAIN, target="s2")))
    warnings = []
    others = set(printed_chapters(project.document, Profile.HLD)) - {Chapter.SCENARIOS}
    report(project, translator=ENGLISH, design_id="two-plus-one", kind=kind, without=others, warn=warnings.append)
    (warning,) = warnings
    assert str(warning).startswith("The scenario “Drill” is left out of the documents.")
    assert "“s2”" in str(warning)
    assert warning in [item.text for item in checklist(writer_of(project).subject)]
    assert chapter_of(project) is None


def test_the_slide_of_a_long_scenario_keeps_the_worst_action_and_stays_readable():
    failure = Action(kind=ActionKind.FAIL, target="node:p1")
    (slide,) = slides_of(project_with(ticked(*(DRAIN, RESUME) * 20, failure)))
    (table,) = (part for part in slide.parts if isinstance(part, SlideTable))
    assert table.rows[0][1].text.endswith("of 41")
    assert table.rows[-1][1].text.startswith("Failure")
    assert min(cell.size for row in table.rows for cell in row) >= READABLE_SIZE
    assert round(table.box.bottom) <= BODY_BOX.bottom
    assert any(note.startswith("40. Resume P1.") for note in slide.notes)


def test_a_generated_scenario_is_played_for_the_documented_variant():
    titles = [row[1] for row in rows_of(project_with(ticked(from_runbook=ScenarioName.PATCH_NIGHT)))]
    assert [title for title in titles if title.startswith("Drain")] == ["Drain P1", "Drain P2", "Drain S1"]


def test_a_hidden_result_is_hidden_on_the_slide_too():
    project = project_with(ticked(DRAIN))
    state = next(state for state in writer_of(project).passages(Profile.HLD) if state.name == "scenarios/drill/result")
    assert "Our words. (Figure 1)" in texts_of(chapter_of(rewording(state, "Our words.").apply(project)))
    hidden = rewording(state, "").apply(project)
    assert not any(text.startswith("At the end") for text in texts_of(chapter_of(hidden)))
    assert len(slides_of(hidden)[0].parts) == len(slides_of(project)[0].parts) - 1


def test_the_name_and_note_of_a_ticked_scenario_are_typed_texts():
    project = project_with(ticked(DRAIN, note="It takes 5 minutes."), ticked(id="other", is_in_document=False))
    name, note = typed_texts(project)
    assert (name.text, note.text) == ("Drill", "It takes 5 minutes.")
    assert with_text_replaced(project, note, "It is quick.").scenarios[0].note == "It is quick."


def test_the_slide_of_a_long_scenario_keeps_a_failure_that_interrupts_nothing():
    failure = Action(kind=ActionKind.FAIL, target="node:s1")
    (slide,) = slides_of(project_with(ticked(failure, *(DRAIN, RESUME) * 10)))
    (table,) = (part for part in slide.parts if isinstance(part, SlideTable))
    assert [cell.text for cell in table.rows[1][1:3]] == ["Failure: server S1", "none"]
