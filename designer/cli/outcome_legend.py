"""The outcome codes that the terminal prints, in words."""

from designer.base.texts import Message, msg
from designer.resilience.cluster.outcome import Outcome


def outcome_words(outcome: Outcome) -> Message:
    """Describe an outcome code in a few words."""
    return _WORDS[outcome]


_WORDS: dict[Outcome, Message] = {
    Outcome.N: msg("no impact"),
    Outcome.L: msg("restart on the same storage"),
    Outcome.X: msg("restart at the other site, storage switched over"),
    Outcome.T: msg("automatic failover to the other site"),
    Outcome.T_SPLIT: msg("failover with a risk of split brain"),
    Outcome.M_X: msg("manual restart at the other site"),
    Outcome.M_T: msg("manual failover to the other site"),
    Outcome.Q: msg("quorum lost; force quorum where the data is"),
    Outcome.QX: msg("quorum lost; force quorum at the other site"),
    Outcome.QT: msg("quorum lost; force quorum and decide on storage failover"),
    Outcome.O: msg("outage until repair"),
    Outcome.R: msg("race for the witness"),
}
