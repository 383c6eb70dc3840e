"""The released tables of outcome words, as views of the one that the program uses."""

from designer.assessment.outcome_words import OUTCOME_WORDS
from designer.base.texts import Message
from designer.report.content import Cell, Tone
from designer.report.terms import JUDGEMENT
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.verdict import Verdict

LABELS = {outcome: words.label for outcome, words in OUTCOME_WORDS.items()}
MEANINGS = {outcome: words.meaning for outcome, words in OUTCOME_WORDS.items()}


def outcome_words(outcome: Outcome) -> Message:
    return MEANINGS[outcome]


def outcome_cell(verdict: Verdict | None) -> Cell:
    return Cell("–", Tone.FAINT) if verdict is None else Cell(LABELS[verdict.outcome], tone_of(verdict.outcome))


def tone_of(outcome: Outcome) -> Tone:
    return JUDGEMENT[OUTCOME_WORDS[outcome].tone]
