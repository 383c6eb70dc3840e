"""Every value of the model has a name in a document, and durations read as people say them."""

import pytest

from designer.assessment.outcome_words import OUTCOME_WORDS
from designer.assessment.recovery import LostData, Means, Recovery
from designer.assessment.recovery_texts import loss_cell, outage_cell
from designer.base.texts import ENGLISH
from designer.engine.kernel.state import Phase
from designer.engine.kernel.timeline import RunOutcome
from designer.report import terms
from designer.resilience.cluster.outcome import Outcome


@pytest.mark.parametrize(
    ("named", "kind"),
    [
        (OUTCOME_WORDS, Outcome),
        (terms.RUN_OUTCOME, RunOutcome),
        (terms.PHASE, Phase),
    ],
)
def test_no_value_is_without_a_name(named: dict[object, object], kind: type) -> None:
    assert set(named) == set(kind)


def test_every_kind_of_lost_data_has_its_own_words() -> None:
    cells = {ENGLISH.render(loss_cell(Recovery(Means.MANUAL, 1, loss=loss, loss_s=300))) for loss in LostData}

    assert len(cells) == len(LostData)


def test_an_outage_without_end_is_said_in_words() -> None:
    assert ENGLISH.render(outage_cell(Recovery(Means.OUTAGE, 1))) == "until repair"
    assert ENGLISH.render(outage_cell(Recovery(Means.UNAFFECTED, 0, time_s=0))) == "none"


@pytest.mark.parametrize(
    ("typed", "expected"), [("2010-12-05", "5\u00a0December 2010"), ("", ""), ("2010-13-05", "2010-13-05")]
)
def test_dates(typed: str, expected: str) -> None:
    assert ENGLISH.render(terms.date_text(typed)) == expected
