"""What the architect wrote for release 0.9.0 is still printed, and our rewriting puts none of it up for checking.

The file is the sample ``stretch-or-replicate``, in which 0.9.0 has reworded every passage of the high-level design and
of the slides as "Own words for" and its name.
"""

import gzip
from functools import cache
from pathlib import Path

import pytest

from designer.editing.requirements.commands import SetFact
from designer.model.project import Project
from designer.model.project_data.authoring import Outline
from designer.model.project_data.register import DocumentDetails
from designer.persistence.codec import decode
from designer.report.outline import printed_chapters
from designer.report.profile import Profile
from designer.report.wording.outdated import missing_bases, with_bases
from tests.support.own_wording import printed, reworded, states_of, to_check

FILE = Path(__file__).parents[3] / "released" / "reworded-by-0.9.0.geocluster.gz"
pytestmark = pytest.mark.slow


@cache
def reworded_by_0_9() -> Project:
    return decode(gzip.decompress(FILE.read_bytes()), "old")


def with_only_hidden(*names: str) -> Project:
    project = reworded_by_0_9()
    hidden = tuple(passage.evolve(text="") for passage in project.document.passages if passage.name in names)
    return project.evolve(document=project.document.evolve(passages=hidden))


def test_every_text_is_printed_and_none_is_to_check():
    project = reworded_by_0_9()
    in_document = [passage for passage in project.document.passages if not passage.name.startswith("slides/")]

    assert len(in_document) > 80
    assert [passage.name for passage in in_document if passage.text not in printed(project)] == []
    assert {passage.name for passage in project.document.passages} <= states_of(project).keys()
    assert to_check(project) == set()


def test_a_text_without_figures_is_to_check_once_the_requirements_change():
    project = reworded_by_0_9()
    noted = with_bases(project, missing_bases(project))

    assert "networks/conclusion" in to_check(SetFact(project.designs[1].id, "distance", 5).apply(noted))


def test_a_hidden_passage_does_not_come_back_as_a_table():
    shown, hidden = printed(with_only_hidden()), printed(with_only_hidden("summary/outcomes", "variants/diagrams"))
    description = reworded_by_0_9().designs[0].description

    assert ("If a site is lost\n\n" in shown, description in shown) == (True, True)
    assert ("If a site is lost\n\n" in hidden, description in hidden) == (False, False)
    assert to_check(with_only_hidden("summary/outcomes", "variants/diagrams")) == set()


def test_a_reworded_risk_spans_its_row_and_the_others_keep_their_cells():
    text = printed(reworded(with_only_hidden(), {"summary/risk-ransomware": "We keep tapes in a safe."}))
    table = text[text.index("Event\nRecovery\nDowntime\nData lost") : text.index("Decision requested")]

    assert "\nWe keep tapes in a safe.\n" in table
    assert "Ransomware" not in table
    assert "\nmanual\n" in table


def test_a_stored_outline_keeps_the_chapters_that_it_did_not_untick():
    stored = DocumentDetails(outlines=(Outline(profile="hld", omitted=("security",)),))
    former = {"directory", "security", "monitoring"}

    assert former.intersection(printed_chapters(stored, Profile.HLD)) == {"directory", "monitoring"}
    assert former.isdisjoint(printed_chapters(DocumentDetails(), Profile.HLD))
