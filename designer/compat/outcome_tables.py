"""The released tables of outcome words, which the program no longer uses."""

from designer.assessment.outcome_words import OUTCOME_WORDS
from designer.base.texts import Message, msg, msg_in
from designer.base.units import duration_text
from designer.report.content import Cell, Tone
from designer.report.terms import JUDGEMENT
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.verdict import Verdict
from designer.storage.failover_table import DataLoss

LABELS = {outcome: words.label for outcome, words in OUTCOME_WORDS.items()}
MEANINGS = {outcome: words.meaning for outcome, words in OUTCOME_WORDS.items()}
DATA_LOSS: dict[DataLoss, Message] = {
    DataLoss.NONE: msg_in("loss of data", "none"),
    DataLoss.SECONDS: msg_in("loss of data", "seconds"),
    DataLoss.INTERVAL: msg_in("loss of data", "unsent changes"),
    DataLoss.SINCE_SUSPEND: msg_in("loss of data", "since replication stopped"),
    DataLoss.POSSIBLE: msg_in("loss of data", "possible"),
}


def outage_text(rto_us: int | None) -> Message:
    """Format an outage duration; None means that it lasts until repair."""
    if rto_us is None:
        return msg("until repair")
    return duration_text(rto_us) if rto_us else msg_in("outage", "none")


def outcome_words(outcome: Outcome) -> Message:
    return MEANINGS[outcome]


def outcome_cell(verdict: Verdict | None) -> Cell:
    return Cell("–", Tone.FAINT) if verdict is None else Cell(LABELS[verdict.outcome], tone_of(verdict.outcome))


def tone_of(outcome: Outcome) -> Tone:
    return JUDGEMENT[OUTCOME_WORDS[outcome].tone]
