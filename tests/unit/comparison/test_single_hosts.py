"""A small client is asked whether two single hosts with Hyper-V Replica would do."""

import pytest

from designer.assessment.assess import assess
from designer.assessment.requirement_table.row import RowId
from designer.assessment.requirement_table.table import judged_table
from designer.comparison.proposal.candidates import count_candidates
from designer.comparison.proposal.propose import proposal_command, propose
from designer.editing.requirements.commands import ConfirmAssumptions, SetFact
from designer.editing.requirements.tier_commands import AssignTier, SetTier
from designer.model.requirements import Tier, TierTargets
from designer.planning.extent import node_counts
from tests.support.client_facts import edited, plain
from tests.support.estates import PRODUCTS
from tests.support.open_questions import project_of, variant_on
from tests.support.recommendations import advice_on

pytestmark = pytest.mark.every_case

MIRROR = "storage-replica"
GOLD = Tier(name="Gold", site=TierTargets(rto_s=14_400, rpo_s=900))


def client(vms=12, tier=GOLD):
    """All VMs are in one tier, which accepts manual recovery from a lost site."""
    project = project_of(variant_on(MIRROR, vms=vms), variant_on("hyper-v-replica", (2, 1), vms))
    return edited(project, SetTier(MIRROR, tier), AssignTier(MIRROR, "*", tier.name))


def about_single_hosts(project):
    return next((question for question in advice_on(project).questions if "replicas" in plain(question.text)), None)


def test_the_answers_lead_to_two_single_hosts():
    project = client()
    assert "latest data is lost" in plain(about_single_hosts(project).text)

    for fact_id in ("automatic-recovery", "restart-on-site"):
        assert about_single_hosts(project).field == fact_id
        assert about_single_hosts(edited(project, ConfirmAssumptions(MIRROR, (fact_id,)))) is None
        project = edited(project, SetFact(MIRROR, fact_id, value=False))

    project = edited(project, proposal_command(propose(project)))
    winner = project.design(advice_on(project).design)
    assert node_counts(winner) == (1, 1)
    assert winner.replica is not None


@pytest.mark.parametrize(
    ("facts", "is_asked"),
    [
        ({"vms": 20}, True),
        ({"vms": 21}, False),
        ({"tier": GOLD.evolve(component=TierTargets(is_automatic=True))}, False),
        ({"tier": GOLD.evolve(component=TierTargets(rpo_s=0))}, False),
        ({"tier": GOLD.evolve(component=TierTargets(rto_s=600))}, False),
        ({"tier": GOLD.evolve(component=TierTargets(rto_s=14_400, rpo_s=900))}, True),
    ],
)
def test_only_a_client_whom_single_hosts_could_serve_is_asked(facts, is_asked):
    assert (about_single_hosts(client(**facts)) is not None) is is_asked


def test_a_client_with_an_availability_target_is_not_asked():
    assert about_single_hosts(edited(client(), SetFact(MIRROR, "availability", 99.9))) is None


def test_targets_for_a_lost_site_leave_those_for_a_failed_component_to_be_confirmed():
    def defaults(project):
        table = judged_table(assess(project.designs[0], project))
        return {row.id for row in table.rows if "automatic" in plain(row.required) and "assumed" in plain(row.required)}

    assert RowId.SERVER in defaults(client())
    assert RowId.SITE not in defaults(client())
    assert RowId.COMPONENT not in defaults(client(tier=GOLD.evolve(component=TierTargets(is_automatic=True))))


def test_a_standby_has_no_more_nodes_than_the_primary():
    project = edited(client(), SetFact(MIRROR, "restart-on-site", value=False))
    candidates = count_candidates(project.design("hyper-v-replica"), PRODUCTS["hyper-v-replica"])

    assert max(candidate.counts[1] - candidate.counts[0] for candidate in candidates) == 0
