"""S2D stretch ranks behind equally sound variants until the server vendor's support is confirmed for the project."""

import json

import pytest

from designer.analysis.run import analyse
from designer.assessment.assess import assess
from designer.comparison.proposal.considered import current_options, lost_option
from designer.comparison.proposal.propose import propose
from designer.comparison.ranking.order import lacks_only_support
from designer.editing.commands.variants import AddWaiver, RemoveWaiver
from designer.editing.requirements.commands import ConfirmAssumptions, SetFact
from designer.model.note import Waiver
from designer.model.project_data.considered import Rejection
from designer.persistence.codec import encode
from designer.planning.storage_plans import STRETCH_PRODUCT
from tests.support.client_facts import edited
from tests.support.commands import in_process
from tests.support.old_files import migrated
from tests.support.open_questions import project_of, variant_on
from tests.support.recommendations import advice_on

pytestmark = pytest.mark.every_case

POOL, ARRAYS = "s2d-stretch", "storage-replica"
ACCEPTED = Waiver(rule="SD26", reason="Letter of 3 March")
CONFIRM = ConfirmAssumptions(ARRAYS, ("vendor-support",))


def cheap_pool(*others):
    """Arrays at 200,000 each cost more than all the servers and drives of the pool."""
    return project_of(variant_on(POOL), variant_on(ARRAYS), *others, array=200_000)


def dear_pool():
    return project_of(variant_on(POOL), variant_on(ARRAYS), drive=100_000)


def support_questions(advice):
    return [question for question in advice.questions if question.topic == "support"]


def confirmations(project):
    return [design.cluster.requirements.has_vendor_support for design in project.designs]


def test_a_cheaper_pool_ranks_second_and_every_reason_names_the_support():
    advice = advice_on(cheap_pool())

    assert advice.design == ARRAYS
    assert str(advice.deciding) == (
        "storage-replica meets every target. s2d-stretch ranks lower until the server vendor agrees to support it."
    )
    assert str(advice.step_down.text).endswith("but needs the server vendor's support, which is not confirmed.")


def test_the_question_gives_the_saving():
    project = cheap_pool()
    pool, arrays = (assess(design, project).total.amount for design in project.designs)

    (question,) = support_questions(advice_on(project))

    assert question.amount == pytest.approx(arrays - pool)
    saving_percent = round(100 - 100 * pool / arrays)
    assert "s2d-stretch would rank first." in str(question.text)
    assert f"{project.designs[1].label}, it costs about {saving_percent}\u00a0% less" in str(question.text)


def test_the_winner_is_called_the_least_costly_only_of_the_rest():
    dearer = variant_on(ARRAYS, (4, 4)).evolve(id="larger", label="larger")
    project = project_of(variant_on(POOL), variant_on(ARRAYS), dearer, array=60_000)

    assert "storage-replica is the cheapest vendor-supported variant" in str(advice_on(project).deciding)


def test_a_pool_that_is_clearly_dearer_loses_on_cost_and_nothing_is_asked():
    advice = advice_on(dear_pool())

    assert str(advice.deciding).startswith("Of those compared, storage-replica is the least costly")
    assert not support_questions(advice)


def test_a_missed_target_weighs_more_than_the_support():
    assert advice_on(project_of(variant_on(POOL), variant_on("hyper-v-replica", (2, 1)))).design == POOL


def test_nothing_is_asked_about_a_pool_that_wins_even_without_the_support():
    assert not support_questions(advice_on(project_of(variant_on(POOL), variant_on("hyper-v-replica", (2, 1)))))


def test_a_pool_whose_vm_cannot_run_does_not_lack_only_the_support():
    project = cheap_pool()
    pool, arrays = (assess(design, project) for design in project.designs)
    assert lacks_only_support(pool, arrays)

    pool.idle_count = 1

    assert not lacks_only_support(pool, arrays)


def test_a_client_who_accepts_only_s2d_is_exempt_but_the_condition_stays():
    project = edited(cheap_pool(), SetFact(POOL, "accepted-storage", "s2d"))
    pool = assess(project.design(POOL), project)

    assert not pool.awaits_support
    assert pool.vendor_conditions


@pytest.mark.parametrize("command", [CONFIRM, AddWaiver(POOL, ACCEPTED)])
def test_a_confirmation_reaches_every_variant_and_lets_the_pool_win(command):
    project = edited(cheap_pool(), command)
    advice = advice_on(project)

    assert confirmations(project) == [True, True]
    assert advice.design == POOL
    assert not support_questions(advice)
    assert all(finding.waived for finding in analyse(project.design(POOL)) if finding.rule == "SD26")


def test_revoking_the_waiver_withdraws_the_confirmation():
    project = edited(cheap_pool(), AddWaiver(POOL, ACCEPTED), RemoveWaiver(POOL, "SD26"))

    assert confirmations(project) == [False, False]
    assert advice_on(project).design == ARRAYS


def test_a_waiver_that_expires_confirms_nothing_for_the_project():
    project = edited(cheap_pool(), AddWaiver(POOL, ACCEPTED.evolve(expires="2027-03-31")))

    assert confirmations(project) == [False, False]


def test_the_waiver_of_an_older_file_confirms_the_support_of_new_candidates():
    project = cheap_pool()
    older = project.with_design(project.design(POOL).evolve(waivers=(ACCEPTED,)))

    assert advice_on(older).design == POOL
    assert confirmations(migrated(older)) == [True, True]


@pytest.mark.parametrize(("build", "rejection"), [(cheap_pool, Rejection.VENDOR_SUPPORT), (dear_pool, Rejection.COST)])
def test_also_considered_gives_the_true_reason_until_the_support_is_confirmed(build, rejection):
    project = build()
    pool, arrays = (assess(design, project) for design in project.designs)
    option = lost_option(project, STRETCH_PRODUCT, pool, arrays, rival=arrays.design)
    project = project.evolve(also_considered=(option,))

    assert [option.rejection for option in current_options(project)] == [rejection]
    assert not current_options(edited(project, CONFIRM))


def test_a_pool_that_would_win_is_proposed_beside_a_winner_of_another_architecture():
    """Free circuits and dear arrays: only Replica on pools and S2D stretch are cheap."""
    rates = {"array": 200_000, "circuit_yearly": 0, "circuit_gbit_yearly": 0, "witness_link_yearly": 0}
    project = project_of(variant_on(ARRAYS, vms=40), **rates)
    project = edited(project, SetFact(ARRAYS, "automatic-site-recovery", value=False))

    proposed = project.evolve(designs=tuple(result.design for result in propose(project) if result.design))
    advice = advice_on(proposed)

    assert proposed.design(advice.design).replica is not None
    assert support_questions(advice)


def test_update_confirms_the_support(tmp_path):
    file = tmp_path / "plan.geocluster"
    file.write_bytes(encode(cheap_pool()))

    def recommendation():
        return json.loads(in_process("compare", file, "--json").stdout)["recommendation"]

    assert "support" in [question["id"] for question in recommendation()["open_questions"]]
    assert in_process("update", file, "-o", file, "--confirm", "vendor-support").returncode == 0
    assert recommendation()["design"] == POOL
    assert in_process("update", file, "-o", file, "--confirm", "anything").returncode == 2
