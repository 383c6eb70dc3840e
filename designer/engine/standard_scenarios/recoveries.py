"""The standard scenarios of a recovery: the restore after ransomware, and a test of the failover."""

from collections.abc import Mapping

from designer.base.texts import msg, sentence_of
from designer.engine.standard_scenarios.offer import AD_HOC_ID, Offer, not_applicable
from designer.infrastructure.backup.plan import backup_plan
from designer.model.design import Design
from designer.model.scenario import Scenario
from designer.resilience.cluster.action_targets import RANSOMWARE_ATTACK, RESTORE_ALL
from designer.resilience.failover.failover_test import failover_test_actions, why_no_test_failover


def ransomware(design: Design, _wanted: Mapping[str, str]) -> Offer:
    """Offer an attack and the restore after it. If no backup is safe, it ends with the refusal that says so."""
    if backup_plan(design) is None:
        raise not_applicable(msg("No backup policy is stated."))
    scenario = Scenario(id=AD_HOC_ID, name="ransomware", sequence=(RANSOMWARE_ATTACK, RESTORE_ALL))
    return Offer(msg("Ransomware, and a restore"), scenario)


def failover_test(design: Design, _wanted: Mapping[str, str]) -> Offer:
    if (reason := why_no_test_failover(design)) is not None:
        raise not_applicable(sentence_of(reason))
    scenario = Scenario(id=AD_HOC_ID, name="test-failover", sequence=failover_test_actions(design))
    return Offer(msg("Test the failover"), scenario)
