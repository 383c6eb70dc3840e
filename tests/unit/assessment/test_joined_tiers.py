"""The effect on several tiers together."""

from copy import replace
from math import inf

from designer.assessment.effect import Effect
from designer.assessment.outcome_words import outcome_impact
from designer.assessment.recovery import LostData, Means
from designer.base.texts import msg
from designer.resilience.cluster.outcome import Outcome


def test_a_tier_that_stays_down_does_not_hide_the_lost_data_of_another():
    restart = Effect("", "", msg("none"), msg("none"), outcome_impact(Outcome.T), Outcome.T, Means.FAILOVER)
    down = replace(restart, down_count=1)
    lossy = replace(restart, rpo_s=inf, final_rpo_s=inf, lost_data=LostData.SECONDS)
    both = replace(restart, by_tier=(("Gold", lossy), ("Silver", down)))

    assert both.of_tiers({"Gold", "Silver"}).recovery.loss is LostData.SECONDS
