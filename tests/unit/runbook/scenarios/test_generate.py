"""The procedures, played as scenarios, keep the cluster running and leave it as designed, or say why not."""

from copy import replace

import pytest

from designer.base.errors import DesignerError
from designer.engine.kernel.state import NodeStatus
from designer.engine.kernel.timeline import RunOutcome
from designer.engine.run import PlayedScenario, run
from designer.infrastructure.storage.pair import REPLICATING_STATES
from designer.model.array import PairState, ReplicationMode
from designer.model.design import Design
from designer.model.era import Era
from designer.model.policy import QuorumMode
from designer.model.products import product_named
from designer.model.scenario import ScenarioName
from designer.model.storage.catalogue import OFFERED
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.planning.storage_choice import MediatorPlace, usual_choice
from designer.resilience.evaluation.matrix import row
from designer.runbook.assemble import assemble
from designer.runbook.procedures import moving
from designer.runbook.scenarios import additions
from designer.runbook.scenarios.generate import generate, names_for
from designer.runbook.step_actions import resynchronize
from tests.support.blueprints import built
from tests.support.designs import changed, changed_all, with_settings

PATCH_NIGHT, SITE_OUTAGE, DISASTER = ScenarioName
EIGHT_HOURS_US = 8 * 3_600_000_000
TWO_CLUSTERS = ("hyper-v-replica", "other-replication")
STRETCHED = tuple(product.id for product in OFFERED if product.id not in {*TWO_CLUSTERS, "none"})


def on(product: str, primary: int, secondary: int, *, dynamic: bool = True, **options) -> Design:
    storage = replace(usual_choice(product_named(product), primary, secondary), volumes=2)
    if "mediator" in options:
        storage = replace(storage, mediator=options.pop("mediator"))
    options = {"era": Era.W2025, "witness": WitnessPlace.THIRD, "vms": 2, **options}
    return with_settings(built(Blueprint(primary, secondary, storage=storage, **options)), "quorum", dynamic=dynamic)


def commands(generated: PlayedScenario) -> list[str]:
    return [action.command for action in generated.scenario.sequence]


def narrated(generated: PlayedScenario) -> str:
    return " ".join(map(str, generated.notes))


def procedure_text(design: Design, word: str) -> str:
    (procedure,) = (it for it in assemble(design).procedures if it.word == word)
    texts = (text for step in procedure.steps for text in (step.title, *step.notes, *step.points))
    return " ".join(map(str, (*procedure.about, *texts)))


def assert_ends_as_designed(design: Design, generated: PlayedScenario) -> None:
    timeline = generated.timeline
    start, end = timeline.start, timeline.end
    assert (timeline.outcome, timeline.violations) == (RunOutcome.COMPLETED, ())
    assert [(vm.node, vm.condition, vm.through) for vm in end.vms] == [(vm.node, vm.condition, "") for vm in start.vms]
    assert [pair.writable for pair in end.pairs] == [pair.writable for pair in start.pairs]
    assert all(pair.state in REPLICATING_STATES for pair in end.pairs if pair.target)
    for node in end.nodes:
        assert (node.condition, node.paused, node.missed_us) == (NodeStatus.UP, False, ())
        assert node.weight in {None, design.node(node.id).votes}
    if start.replica is not None:
        assert (end.replica.status, end.replica.behind, end.replica.unreversed) == (start.replica.status, (), ())


def assert_plays_everything(design: Design, *, restarts: bool = False) -> None:
    for name in names_for(design):
        for site in (None,) if name is PATCH_NIGHT else ("site-p", "site-s"):
            generated = generate(design, name, site=site)

            assert_ends_as_designed(design, generated)
            if name is not DISASTER:
                assert all(result.lost_us == 0 for result in generated.timeline.actions)
                has_restarted = any(vm.restarted for vm in generated.timeline.end.vms)
                assert not has_restarted or (restarts and generated.notes), (name, site)


@pytest.mark.every_case
@pytest.mark.parametrize("product", STRETCHED)
def test_every_stretched_product_plays_all_three_for_either_site(product: str) -> None:
    assert_plays_everything(on(product, 1, 1))


@pytest.mark.slow
@pytest.mark.parametrize("witness", [WitnessPlace.NONE, WitnessPlace.THIRD])
@pytest.mark.parametrize("dynamic", [False, True])
@pytest.mark.parametrize(
    ("product", "nodes"),
    [
        (product, nodes)
        for product in STRETCHED
        for nodes in ((2, 1), (2, 2), (1, 1))
        if nodes[0] == nodes[1] or not product.startswith("s2d")
    ],
)
def test_no_vm_restarts_whatever_the_nodes_and_quorum(product, nodes, dynamic, witness) -> None:
    assert_plays_everything(on(product, *nodes, dynamic=dynamic, witness=witness, spread=True))


@pytest.mark.every_case
@pytest.mark.parametrize(("product", "nodes"), [("hyper-v-replica", (2, 1)), ("other-replication", (1, 1))])
def test_two_clusters_play_all_three_for_either_site(product: str, nodes: tuple[int, int]) -> None:
    assert_plays_everything(on(product, *nodes), restarts=True)


@pytest.mark.slow
@pytest.mark.parametrize("dynamic", [False, True])
@pytest.mark.parametrize("nodes", [(2, 2), (2, 1), (1, 1)])
@pytest.mark.parametrize("product", TWO_CLUSTERS)
def test_two_clusters_without_a_witness_play_them_too(product, nodes, dynamic) -> None:
    assert_plays_everything(on(product, *nodes, dynamic=dynamic, witness=WitnessPlace.NONE), restarts=True)


@pytest.mark.every_case
def test_two_clusters_go_out_and_back_after_a_disaster() -> None:
    generated = generate(on("hyper-v-replica", 2, 2), DISASTER)

    assert commands(generated) == [
        "fail site:site-p", "failover", "wait 8h", "repair site:site-p", "reverse", "planned-failover"
    ]  # fmt: skip


@pytest.mark.every_case
def test_a_single_site_has_only_a_patch_night() -> None:
    design = on("none", 2, 0, dynamic=False, witness=WitnessPlace.NONE)

    assert names_for(design) == (PATCH_NIGHT,)
    assert_plays_everything(design)
    with pytest.raises(DesignerError, match="second site"):
        generate(design, SITE_OUTAGE)


@pytest.mark.every_case
def test_a_single_host_says_that_its_vms_stop() -> None:
    design = on("none", 1, 0)

    generated = generate(design, PATCH_NIGHT)

    assert_ends_as_designed(design, generated)
    assert "cannot leave P1" in narrated(generated)
    assert "agreed to the downtime" in procedure_text(design, "Maintain")


def test_an_unknown_site_is_refused_with_the_valid_ones() -> None:
    with pytest.raises(DesignerError, match="site-p and site-s"):
        generate(on("storage-replica", 1, 1), SITE_OUTAGE, site="site-w")


@pytest.mark.every_case
def test_the_scenario_replays_to_its_timeline() -> None:
    design = built(Blueprint(2, 1, vms=2))

    generated = generate(design, DISASTER)

    assert run(design, generated.scenario).fingerprint == generated.timeline.fingerprint
    assert generated.timeline.blackout_us == row(design, "site:site-p").verdict.outage_us


@pytest.mark.every_case
def test_a_secondary_site_without_a_vote_gets_one_for_the_outage_and_after_the_disaster() -> None:
    design = on("storage-replica", 2, 1, witness=WitnessPlace.PRIMARY, no_votes=("s1",))

    planned, disaster = generate(design, SITE_OUTAGE), generate(design, DISASTER)

    assert commands(planned) == [
        "evacuate site-p", "move-witness site-s", "vote s1 1", "shutdown site-p", "wait 8h", "start site-p",
        "resume site-p", "vote s1 0", "move-witness witness",
    ]  # fmt: skip
    assert not any("witness" in command for command in commands(disaster))
    assert commands(disaster).index("vote s1 1") < commands(disaster).index("wait 8h")
    assert_ends_as_designed(design, disaster)
    assert "Do not shut down" not in procedure_text(design, "Move")


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("nodes", "witness", "era"),
    [
        ((1, 1), WitnessPlace.PRIMARY, Era.W2025),
        ((1, 1), WitnessPlace.PRIMARY, Era.W2008R2SP1),
        ((2, 1), WitnessPlace.DISK, Era.W2012R2),
        ((2, 2), WitnessPlace.PRIMARY, Era.W2008R2SP1),
    ],
)
def test_the_witness_leaves_the_site_that_goes_off_and_returns(nodes, witness, era) -> None:
    design = built(Blueprint(*nodes, witness, vms=1, era=era))

    played = commands(generate(design, SITE_OUTAGE))

    assert played.index("move-witness site-s") < played.index("shutdown site-p")
    assert played.index("start site-p") < played.index("move-witness witness")
    assert not any("witness" in command for command in commands(generate(design, SITE_OUTAGE, site="site-s")))
    assert "retains quorum" in procedure_text(design, "Move")
    assert_plays_everything(design)


@pytest.mark.every_case
def test_a_witness_that_is_reached_only_through_the_site_moves_too() -> None:
    design = on("storage-replica", 1, 1, witness=WitnessPlace.THIRD)
    design = design.evolve(witness_paths=tuple(path for path in design.witness_paths if path.site == "site-p"))

    generated = generate(design, SITE_OUTAGE)

    assert "move-witness site-s" in commands(generated)
    assert all(step.state.quorum.active_members for step in generated.timeline.steps)


@pytest.mark.every_case
def test_a_disk_that_votes_alone_stops_the_cluster_and_both_the_runbook_and_the_result_say_so() -> None:
    design = with_settings(built(Blueprint(1, 1, WitnessPlace.DISK, vms=1)), "quorum", mode=QuorumMode.DISK_ONLY)

    generated = generate(design, SITE_OUTAGE)

    assert generated.timeline.blackout_us > EIGHT_HOURS_US
    assert "loses quorum" in narrated(generated)
    assert "the cluster would lose quorum" in procedure_text(design, "Move")
    assert_ends_as_designed(design, generated)


@pytest.mark.every_case
def test_a_procedure_without_its_vote_step_stops_the_cluster(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(moving, "shift_votes", lambda *_: ())

    assert generate(built(Blueprint(2, 1, vms=1)), SITE_OUTAGE).timeline.blackout_us > EIGHT_HOURS_US


@pytest.mark.every_case
@pytest.mark.parametrize("product", ["srdf-ce", "storage-replica"])
def test_vms_that_do_not_fit_are_shut_down_and_started_again(product: str) -> None:
    design = on(product, 1, 1, vms=4, secondary_memory_mib=12_288)

    for name in (PATCH_NIGHT, SITE_OUTAGE):
        generated = generate(design, name)

        assert_ends_as_designed(design, generated)
        assert sum(vm.restarted for vm in generated.timeline.end.vms) == 2
        assert "S1 does not have 4\u00a0GiB" in narrated(generated)


@pytest.mark.every_case
def test_vms_are_shut_down_before_their_only_storage() -> None:
    design = changed(on("activecluster", 1, 1), "luns", "lun-01", r2=None)

    generated = generate(design, SITE_OUTAGE)

    assert commands(generated).index("shutdown vm-01") < commands(generated).index("shutdown site-p")
    assert "VM-01 has no storage without the primary site" in narrated(generated)
    assert_ends_as_designed(design, generated)


@pytest.mark.every_case
def test_asynchronous_volumes_of_2016_return_offline() -> None:
    design = changed_all(on("storage-replica", 1, 1, era=Era.W2016), "luns", mode=ReplicationMode.ASYNC)

    generated = generate(design, DISASTER)

    assert "the failback needs a shutdown" in narrated(generated)
    assert_ends_as_designed(design, generated)
    assert "cannot move online" in procedure_text(design, "Move")


@pytest.mark.every_case
def test_each_array_gets_its_own_volumes_back() -> None:
    design = changed(on("vplex-metro", 1, 1, mediator=MediatorPlace.NONE), "luns", "lun-02", writable="array-s")

    for site in ("site-p", "site-s"):
        generated = generate(design, SITE_OUTAGE, site=site)

        assert_ends_as_designed(design, generated)
        assert not any(vm.restarted for vm in generated.timeline.end.vms)


@pytest.mark.every_case
def test_after_a_refusal_nothing_is_switched_off_and_everything_returns() -> None:
    design = changed_all(on("activecluster", 1, 1), "luns", state=PairState.SUSPENDED)

    generated = generate(design, SITE_OUTAGE)

    assert generated.timeline.outcome is RunOutcome.REFUSED
    assert "shutdown site-p" not in commands(generated)
    assert {vm.node for vm in generated.timeline.end.vms} == {"p1"}
    assert "not in sync" in narrated(generated)


@pytest.mark.every_case
def test_a_rack_of_a_campus_pool_is_marked_as_undocumented() -> None:
    assert "Microsoft's guides describe no way" in narrated(generate(on("s2d-campus", 1, 1), SITE_OUTAGE))


def test_too_many_actions_are_refused(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(additions, "MOST_ACTIONS", 1)

    with pytest.raises(DesignerError, match="more than 1 actions"):
        generate(built(Blueprint(1, 1, vms=1)), PATCH_NIGHT)


def test_many_pairs_resume_at_one_instant() -> None:
    design = built(Blueprint(2, 2, vms=40))

    # A target of 370 characters holds 30 of "pair:lun-01" with their plus signs.
    first, second = resynchronize(design, (lun.id for lun in design.luns))

    assert (first.target.count("pair:"), second.target.count("pair:")) == (30, 10)
    assert (first.after_ms, second.after_ms) == (None, 0)
