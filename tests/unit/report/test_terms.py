"""Every value of the model has a name in a document, and durations read as people say them."""

import pytest

from designer.assessment.outcome_words import OUTCOME_WORDS
from designer.base.texts import ENGLISH
from designer.engine.kernel.state import Phase
from designer.engine.kernel.timeline import RunOutcome
from designer.model.policy import QuorumMode
from designer.model.workload import StartPriority
from designer.report import terms
from designer.resilience.cluster.outcome import Outcome
from designer.storage.failover_table import DataLoss


@pytest.mark.parametrize(
    ("named", "kind"),
    [
        (OUTCOME_WORDS, Outcome),
        (terms.RUN_OUTCOME, RunOutcome),
        (terms.PHASE, Phase),
        (terms.DATA_LOSS, DataLoss),
        (terms.QUORUM_MODE, QuorumMode),
        (terms.PRIORITY, StartPriority),
    ],
)
def test_no_value_is_without_a_name(named: dict[object, object], kind: type) -> None:
    assert set(named) == set(kind)


def test_an_outage_without_end_is_said_in_words() -> None:
    assert ENGLISH.render(terms.outage_text(None)) == "until repair"
    assert ENGLISH.render(terms.outage_text(0)) == "none"


@pytest.mark.parametrize(
    ("typed", "expected"), [("2010-12-05", "5\u00a0December 2010"), ("", ""), ("2010-13-05", "2010-13-05")]
)
def test_dates(typed: str, expected: str) -> None:
    assert ENGLISH.render(terms.date_text(typed)) == expected
