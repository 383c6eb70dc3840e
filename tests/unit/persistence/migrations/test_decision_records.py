"""A decision that release 2.0.0 recorded in Compare becomes a row of the decisions, with all its words."""

import gzip
import json
from pathlib import Path

import pytest

from designer.model.project import Project
from designer.persistence.codec import decode
from designer.report.wording.typed_texts import typed_texts

FILE = Path(__file__).parents[3] / "released" / "decision-by-2.0.0.geocluster.gz"


@pytest.fixture
def stored() -> dict:
    """2+2 is chosen among 1+1, 2+1 and 2+2. The architect typed the reason and the pros of 1+1; the rest is drafted."""
    return json.loads(gzip.decompress(FILE.read_bytes()))


def opened(document: dict) -> Project:
    return decode(json.dumps(document).encode(), "decision.geocluster")


def pros_and_cons(document: dict) -> list[str]:
    options = document["registers"][0]["options"]
    return [option[side] for option in options for side in ("speaks_for", "speaks_against")]


def test_the_pros_and_cons_follow_the_reason(stored):
    (row,) = opened(stored).registers

    assert (row.id, row.text, row.owner, row.date) == ("dec-1", "Variant 2+2 is chosen.", "Jana", "2026-12-01")
    assert row.reason.startswith("One server less to run.\n\nPros of 1+1: We like it.\n\nCons of 1+1: 1+1 does not")
    assert "Pros of 2+2 (chosen): 2+2 meets every target." in row.reason
    assert all(words in row.reason for words in pros_and_cons(stored))


def test_the_czech_document_keeps_the_translated_and_the_typed_words(stored):
    project = opened(stored)
    czech = project.document.own_words("cs")
    (row,) = project.registers

    printed = czech[row.text] + czech[row.reason]
    assert "Výhody možnosti 1+1: We like it." in printed
    assert all(translation["said"] in printed for translation in stored["document"]["translations"])


def test_a_record_that_was_written_in_czech_stays_czech(stored):
    record = stored["registers"][0]
    record |= {"text": "Zvolena je varianta 2+2.", "reason": "", "options": [{"label": "2+2", "speaks_for": "Levná."}]}
    stored["document"]["translations"] = [{"text": "Levná.", "language": "en", "said": "Cheap."}]

    project = opened(stored)

    assert project.registers[0].reason == "Výhody možnosti 2+2: Levná."
    assert project.document.own_words("en")[project.registers[0].reason] == "Pros of 2+2: Cheap."


def test_words_that_one_row_cannot_hold_get_rows_of_their_own(stored):
    stored["registers"][0]["options"][0]["speaks_for"] = "Long" * 1000

    project = opened(stored)

    decision, *further = project.registers
    assert decision.reason == "One server less to run."
    assert [row.reason for row in further] == pros_and_cons(stored)
    assert further[-1].text == "Cons of 2+2 (chosen)"
    assert project.document.own_words("cs")[further[0].text] == "Výhody možnosti 1+1"


@pytest.mark.parametrize("reason", ["Short.", "Long" * 1000], ids=["one row", "several rows"])
def test_figures_in_the_record_can_still_become_texts_to_check(stored, reason):
    stored["registers"][0]["reason"] = reason

    project = opened(stored)

    (text,) = (text for text in typed_texts(project) if "2+1 meets every target" in text.text)
    assert project.document.basis_by_key[text.key] == stored["document"]["text_bases"][0]["basis"]


def test_a_reworded_caption_of_the_options_moves_into_the_chapter(stored):
    stored["document"]["passages"] = [{"name": "registers/options-dec-1", "language": "en", "text": "What we weighed"}]

    assert opened(stored).document.text_of("registers").markdown == "What we weighed"
