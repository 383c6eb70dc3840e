"""Each explanation that the high-level design prints is checked against the engine's run of that design."""

import pytest

from designer.assessment import mechanisms
from designer.assessment.assess import Assessment
from designer.assessment.mechanisms import Copying, ServerRecovery, SiteQuorum
from designer.base.texts import sentences_in
from designer.film.walkthrough import play_server_failure, play_site_loss
from designer.model.scenario import ActionKind
from designer.model.storage.catalogue import CHOICES
from designer.report.sections.story import explanations
from tests.support.ledger.designs import NAMES, design_named, stretched
from tests.support.operated_designs import operated_design
from tests.support.operating import played
from tests.support.two_cluster_runs import two_clusters
from tests.support.unstretched import single_site

pytestmark = [pytest.mark.slow, pytest.mark.every_case]
SEEDS = [pytest.param(seed, marks=() if seed < 12 else pytest.mark.release) for seed in range(120)]


@pytest.mark.parametrize("name", NAMES)
def test_the_explanations_of_unusual_designs_hold(name):
    check(design_named(name))


@pytest.mark.parametrize("product", CHOICES, ids=lambda product: product.id)
def test_the_explanations_of_every_product_hold(product):
    check(single_site(3, vms=4) if product.is_for_one_site else stretched(product.id, 2, 2))


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("generate", [operated_design, two_clusters])
def test_the_explanations_of_seeded_designs_hold(generate, seed):
    check(generate(seed))


def check(design):
    variant = Assessment(design)
    if variant.idle_count or not variant.failure_classes:
        return
    if failure := play_server_failure(variant):
        check_server_failure(design, failure)
    if loss := play_site_loss(variant):
        check_site_loss(variant, loss)
        check_copying(design, loss)


def sites_of_restarts(design, run):
    """Return for each VM that has booted again whether it is still at its own site."""
    restarted = (vm for vm in run.end.vms if vm.restarted and vm.down_since_us is None)
    return [design.node(vm.node).site == design.node(design.vm(vm.id).node).site for vm in restarted]


def administrator_steps(run):
    later = (result.action for result in run.actions if result.action.kind not in {ActionKind.FAIL, ActionKind.WAIT})
    return {action.target.partition(":")[0] or action.kind.value for action in later}


def check_server_failure(design, failure):
    recovery, run = mechanisms.server_recovery(design, failure.effect), failure.recovered
    if recovery is None:
        assert explanations.server_failure_explanation(design, failure.effect) is None
        return
    expected = {
        ServerRecovery.AT_OWN_SITE: ({True}, set()),
        ServerRecovery.AT_OTHER_SITE: ({False}, set()),
        ServerRecovery.AT_BOTH_SITES: ({True, False}, set()),
        ServerRecovery.FROM_REPLICAS: ({False}, {"failover"}),
    }
    if recovery is ServerRecovery.AFTER_FORCED_QUORUM:
        assert "quorum" in administrator_steps(run)
    else:
        assert (set(sites_of_restarts(design, run)), administrator_steps(run)) == expected[recovery]
    if recovery is ServerRecovery.AT_OWN_SITE:
        assert all(result.lost_us == 0 for result in run.actions)


def check_site_loss(variant, loss):
    design, run = variant.design, loss.recovered
    text = explanations.site_loss_explanation(variant, loss.effect, run)
    if text is None:
        return
    steps, says = administrator_steps(run), sentences_in(text).__contains__
    assert False in sites_of_restarts(design, run)
    assert says(explanations.FAILED_OVER_BY_HAND) == ("failover" in steps)
    assert says(explanations.SITE_QUORUMS[SiteQuorum.FORCED]) == ("quorum" in steps)
    assert says(explanations.PROMOTED_BY_HAND) == ("promote" in steps)

    # Whether the witness is needed shows if it fails together with the site.
    needs_witness = says(explanations.SITE_QUORUMS[SiteQuorum.WITH_WITNESS])
    if needs_witness or says(explanations.SITE_QUORUMS[SiteQuorum.OWN_MAJORITY]):
        without_witness = played(design, f"fail {loss.effect.event}" + ("+witness" if design.witness else ""))
        assert bool(without_witness.end.quorum.active_members) != needs_witness

    if loss.repaired is not None:
        end = loss.repaired.end
        assert all(node.condition == "up" for node in end.nodes)
        if loss.failback is not None and loss.failback.moved and not loss.failback.stayed:
            assert loss.failback.lost_us == 0
        assert end.replica is None or not end.replica.unreversed


def check_copying(design, loss):
    """A complete second copy loses no write with its site, and one that is behind does."""
    copying, run = mechanisms.copying_of(design), loss.recovered
    if copying is None or False not in sites_of_restarts(design, run):
        return
    assert any(result.lost_us != 0 for result in run.actions) == (copying is not Copying.SYNCHRONOUS)
