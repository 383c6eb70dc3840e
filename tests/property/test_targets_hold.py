"""A target that is shown as met is met in every single-failure row of the matrix, whichever site wins a race."""

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from designer.assessment.effects import single_effects
from designer.assessment.targets import recovery_checks
from designer.infrastructure.storage.failover_table import DataLoss
from designer.model.policy import FailureCase, RecoveryTargets
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.resilience.evaluation.matrix import matrix
from tests.support.designs import changed_all, with_settings
from tests.support.product_designs import offered_designs
from tests.support.replica import replicated

SINGLE = ("node", "site", "array", "link", "path", "drive", "witness", "mediator")
RECOVERED = {"N", "L", "X", "T", "T!"}
COMPONENT, SITE = FailureCase
TIMES = st.sampled_from([60, 150, 300, 900, 7200])
SHAPES = st.builds(
    Blueprint,
    st.integers(1, 3),
    st.integers(1, 3),
    witness=st.sampled_from(WitnessPlace),
    secondary_memory_mib=st.sampled_from([None, 16 * 1024]),
    spread=st.booleans(),
).map(build)


def checks(design):
    return {(check.id, check.case): check for check in recovery_checks(design, single_effects(design))}


def single_endings(design):
    for row in matrix(design):
        if not set(row.event) & set("+>") and row.event.partition(":")[0] in SINGLE:
            yield from ((row.event, ending) for ending in dict(row.verdict.branches).values() or [row.verdict])


@pytest.mark.slow
@settings(max_examples=40)
@given(SHAPES | offered_designs(), TIMES, TIMES)
def test_a_target_shown_as_met_is_met_after_every_single_failure_of_its_case(design, component_s, site_s):
    cases = (RecoveryTargets(rto_s, 0, is_automatic=True) for rto_s in (component_s, site_s))
    design = design.evolve(cluster=design.cluster.with_recovery_targets(*cases))
    met = {key for key, check in checks(design).items() if check.is_met}

    for event, ending in single_endings(design):
        is_site = event.startswith(("site:", "array:")) and event != "site:site-w"
        is_complete = not ending.not_started and ending.rto_us is not None
        stays = all(
            design.node(vm.node).site == design.node(design.vm(vm.vm).node).site for vm in ending.vms if vm.node
        )
        holds = {
            "automatic-recovery": is_complete and ending.outcome in RECOVERED,
            "restart-on-site": not event.startswith("node:") or (is_complete and stays),
            "rto": is_complete and ending.rto_us <= (site_s if is_site else component_s) * 1_000_000,
            "rpo": ending.data_loss is DataLoss.NONE,
        }
        assert all(holds[name] for name, case in met if (case is SITE) == is_site), (event, met, holds)


def test_a_sound_design_meets_its_targets():
    design = build(Blueprint(2, 2, witness=WitnessPlace.THIRD))
    design = with_settings(design, "targets", recovery_s=3600, data_loss_s=0)

    assert [check.is_met for check in checks(design).values()] == [True] * 7


def test_one_link_that_loses_writes_misses_an_rpo_of_zero():
    on_lan = changed_all(replicated(), "replication_links", carried_by="link-lan")
    check = checks(with_settings(on_lan, "targets", data_loss_s=0))["rpo", COMPONENT]

    assert (check.is_met, check.effect.event) == (False, "link:link-lan")


def test_manual_site_failover_misses_a_target_unless_it_is_accepted():
    design = build(Blueprint(2, 1))
    accepted = with_settings(design, "quorum", automatic_failover_wanted=False)

    assert (checks(design)["automatic-recovery", SITE].is_met, checks(accepted)["recovery", SITE].is_met) == (
        False,
        True,
    )


def test_vms_that_stay_off_miss_a_target_even_where_manual_recovery_is_accepted():
    design = build(Blueprint(2, 1, secondary_memory_mib=16 * 1024))

    assert not checks(with_settings(design, "quorum", automatic_failover_wanted=False))["recovery", SITE].is_met


@pytest.mark.every_case
def test_a_stored_rto_applies_to_both_cases_and_is_met_exactly_at_its_value():
    design = build(Blueprint(2, 2, witness=WitnessPlace.THIRD))
    slowest_s = checks(design)["rto", SITE].effect.rto_s
    exact, short = (checks(with_settings(design, "targets", recovery_s=int(slowest_s) - less)) for less in (0, 1))

    assert slowest_s == int(slowest_s)
    assert [exact["rto", case].is_met for case in FailureCase] == [True, True]
    assert not short["rto", SITE].is_met
