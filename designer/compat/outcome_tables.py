"""The released tables of outcome words, as views of the one that the program uses."""

from designer.assessment.outcome_words import OUTCOME_WORDS
from designer.base.texts import Message
from designer.report.content import Tone
from designer.report.terms import JUDGEMENT
from designer.resilience.cluster.outcome import Outcome

LABELS = {outcome: words.label for outcome, words in OUTCOME_WORDS.items()}
MEANINGS = {outcome: words.meaning for outcome, words in OUTCOME_WORDS.items()}


def outcome_words(outcome: Outcome) -> Message:
    return MEANINGS[outcome]


def tone_of(outcome: Outcome) -> Tone:
    return JUDGEMENT[OUTCOME_WORDS[outcome].tone]
