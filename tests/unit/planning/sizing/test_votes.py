"""Automatic votes are those that meet the most targets, and they follow every edit."""

from copy import replace
from itertools import permutations, product

import pytest

from designer.analysis.finding import Severity
from designer.analysis.run import analyse
from designer.assessment.assess import Assessment
from designer.assessment.effects import FailureKind, single_effects
from designer.assessment.targets import recovery_checks
from designer.comparison.sweep import evaluate_shape
from designer.comparison.vote_trade_off import vote_trade_off
from designer.editing.commands.automatic import MakeAutomatic
from designer.editing.commands.elements import AddElement, RemoveElements
from designer.editing.commands.properties import SetClusterSetting, SetProperty, SetVote
from designer.editing.commands.reshape import AddVariant
from designer.editing.support.new_elements import ElementKind
from designer.model.array import ReplicationMode
from designer.model.design import Design
from designer.model.era import Era
from designer.model.policy import FailoverPolicy
from designer.model.products import product_named
from designer.model.project import Project
from designer.model.value_kind import ValueKind
from designer.planning.advice import advised
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.planning.generate import generate
from designer.planning.reshape import Shape, witness_place
from designer.planning.sizing.votes import with_votes
from designer.planning.storage_choice import usual_choice
from designer.planning.variants import variant_of, with_product
from tests.support.blueprints import built
from tests.support.client_facts import edited
from tests.support.designs import with_settings
from tests.support.old_files import migrated

THIRD, NONE = WitnessPlace.THIRD, WitnessPlace.NONE
ID = "two-plus-one"


def cluster(primary=2, secondary=1, witness=THIRD, storage="storage-replica", era=Era.W2025, **options) -> Design:
    choice = usual_choice(product_named(storage), primary, secondary)
    blueprint = Blueprint(primary, secondary, witness, vms=2, era=era, storage=choice, automatic_votes=True)
    return built(advised(replace(blueprint, **options)))


def silent(design: Design) -> list[str]:
    return [node.id for node in design.nodes if not node.votes]


def set_votes(design: Design) -> list[str]:
    return [node.id for node in design.nodes if ValueKind.VOTE in node.set_values]


def after(design: Design, *commands) -> Design:
    return edited(Project(designs=(design,)), *commands).designs[-1]


def with_manual_recovery(design: Design, rto_s: int | None = None) -> Design:
    design = with_settings(design, "quorum", automatic_failover_wanted=False)
    return with_votes(with_settings(design, "targets", recovery_s=rto_s))


def without_site_targets(design: Design) -> Design:
    return with_votes(with_settings(design, "targets", covers_site_loss=False))


def fails_over(design: Design) -> bool:
    return all(effect.is_automatic for effect in single_effects(design).of(FailureKind.SITE))


def with_async_volumes(design: Design) -> Design:
    return with_votes(design.evolve(luns=tuple(lun.evolve(mode=ReplicationMode.ASYNC) for lun in design.luns)))


def without_mediator(design: Design) -> Design:
    return after(design, RemoveElements(design.id, ("mediator",)))


def with_every_vote(design: Design) -> Design:
    return design.evolve(nodes=tuple(node.evolve(votes=1) for node in design.nodes))


def warnings(design: Design) -> set[str]:
    return {finding.rule for finding in analyse(design) if finding.severity is not Severity.INFO}


def missed_count(design: Design) -> int:
    return sum(check.is_met is False for check in recovery_checks(design, single_effects(design)))


def other_votes(design: Design):
    """Yield the design with each number of voters at each site. The nodes of a site are alike."""
    primary, secondary = (design.nodes_in(site) for site in ("site-p", "site-s"))
    for at_primary, at_secondary in product(range(len(primary) + 1), range(len(secondary) + 1)):
        voters = (*primary[:at_primary], *secondary[:at_secondary])
        if voters:
            yield design.evolve(nodes=tuple(node.evolve(votes=int(node in voters)) for node in design.nodes))


CASES = {
    "2+1": (cluster, ["p2"]),
    "1+2": (lambda: cluster(1, 2), ["s2"]),
    "3+1": (lambda: cluster(3, 1), ["p2", "p3"]),
    "3+2 on pools": (lambda: cluster(3, 2, storage="s2d-stretch"), ["p3"]),
    "2+2": (lambda: cluster(2, 2), []),
    "cloud witness": (lambda: cluster(witness=WitnessPlace.CLOUD, storage="activecluster"), ["p2"]),
    "mirrored disk witness": (lambda: cluster(witness=WitnessPlace.DISK, storage="activecluster"), ["p2"]),
    "static votes": (lambda: cluster(storage="mirrorview-ce", era=Era.W2008R2SP1), ["p2"]),
    "static witness": (lambda: cluster(storage="srdf-ce", era=Era.W2012), ["p2"]),
    "no witness": (lambda: cluster(witness=NONE), []),
    "no witness, static votes": (lambda: cluster(witness=NONE, storage="srdf-ce", era=Era.W2008R2), []),
    "witness at the primary": (lambda: cluster(witness=WitnessPlace.PRIMARY), []),
    "witness at the secondary": (lambda: cluster(witness=WitnessPlace.SECONDARY), []),
    "disk witness": (lambda: cluster(witness=WitnessPlace.DISK), []),
    "manual policy": (lambda: cluster(storage="srdf-ce", policy=FailoverPolicy.RESTRICT), []),
    "asynchronous": (lambda: with_async_volumes(cluster()), []),
    "no mediator": (lambda: without_mediator(cluster(storage="powerstore-metro")), []),
    "unequal racks": (lambda: cluster(3, 2, storage="s2d-campus"), []),
    "manual recovery": (lambda: with_manual_recovery(cluster()), ["p2"]),
    "manual recovery in four hours": (lambda: with_manual_recovery(cluster(), 14_400), ["p2"]),
    "no target for a site": (lambda: without_site_targets(cluster()), []),
    "manual recovery in ten minutes": (lambda: with_manual_recovery(cluster(), 600), ["p2"]),
}


@pytest.mark.every_case
@pytest.mark.parametrize("case", CASES)
def test_no_other_votes_meet_more_targets(case):
    make, expected = CASES[case]
    design = make()

    assert (silent(design), set_votes(design)) == (expected, [])
    assert missed_count(design) == min(map(missed_count, other_votes(design)))
    if expected:
        assert fails_over(design)
        assert not fails_over(with_every_vote(design))


@pytest.mark.every_case
@pytest.mark.parametrize("case", ["2+1", "3+1", "static votes", "static witness"])
def test_no_finding_takes_a_removed_vote_for_a_mistake(case):
    design = CASES[case][0]()

    assert warnings(design) <= warnings(with_every_vote(design))
    assert not warnings(design) & {"QU03", "QU04", "QU11"}


def test_a_blueprint_keeps_every_vote_and_sets_the_one_that_would_go():
    design = cluster(automatic_votes=False)

    assert (silent(design), set_votes(design)) == ([], ["p2"])
    assert generate(design) is design
    assert set_votes(cluster(witness=NONE, automatic_votes=False)) == []


@pytest.mark.every_case
def test_the_order_of_edits_does_not_matter():
    start = without_site_targets(cluster(1, 1, NONE)).evolve(id=ID)
    edits = (
        AddElement(ID, ElementKind.NODE, inside="site-p"),
        AddElement(ID, ElementKind.WITNESS, wired=True),
        SetClusterSetting(ID, "targets.covers_site_loss", True),
    )

    for order in permutations(edits):
        assert silent(after(start, *order[:2])) == []
        assert silent(after(start, *order)) == ["p2"]


def test_the_vote_returns_with_a_fourth_node_or_without_the_witness():
    assert silent(after(cluster(), AddElement(ID, ElementKind.NODE, inside="site-s"))) == []
    assert silent(after(cluster(), RemoveElements(ID, ("witness",)))) == []


def test_a_changed_target_reaches_the_votes_of_the_other_variants():
    project = Project(designs=(cluster(2, 2), cluster()))

    project = edited(project, SetClusterSetting("two-plus-two", "targets.covers_site_loss", False))

    assert silent(project.design(ID)) == []


def test_a_vote_that_is_given_back_costs_no_other_node_its_own():
    design = after(cluster(), SetVote(ID, "p2", 1))

    assert silent(design) == []
    assert silent(after(design, MakeAutomatic(ID, (("p2", ValueKind.VOTE),)))) == ["p2"]


def test_a_vote_that_the_architect_removes_counts_towards_equal_votes():
    assert silent(after(cluster(), SetVote(ID, "p1", 0))) == ["p1"]


@pytest.mark.parametrize("votes", [(1, 1, 1, 1), (1, 1, 0, 1), (0, 1, 1, 1), (1, 0, 0, 1), (1, 1, 1, 0)])
@pytest.mark.parametrize("counts", [(3, 1), (2, 2)])
def test_an_earlier_file_keeps_its_votes(counts, votes):
    design = cluster(*counts)
    nodes = tuple(node.evolve(votes=vote) for node, vote in zip(design.nodes, votes, strict=True))
    stored = design.evolve(nodes=nodes)
    (opened,) = migrated(Project(designs=(stored,)), records_set_values=False).designs

    assert silent(generate(opened)) == silent(stored)
    assert silent(after(opened, SetProperty(stored.id, "vm-01", "vcpus", 1))) == silent(stored)


def test_a_change_of_product_decides_anew():
    restricted = cluster(storage="srdf-ce", policy=FailoverPolicy.RESTRICT)

    assert silent(with_product(restricted, usual_choice(product_named("activecluster"), 2, 1))) == ["p2"]


def test_a_new_variant_has_automatic_votes():
    stated = cluster(no_votes=("p1",))

    for counts, expected in (((1, 1), []), ((2, 2), []), ((3, 2), ["p3"])):
        variant = after(stated, AddVariant(ID, *counts))
        assert (silent(variant), set_votes(variant), witness_place(variant)) == (expected, [], THIRD)


def test_a_new_variant_gets_the_witness_that_odd_static_votes_did_without():
    classic = built(Blueprint(2, 1, vms=2))

    assert witness_place(after(classic, AddVariant(ID, 2, 2))) is WitnessPlace.PRIMARY
    assert witness_place(after(classic, AddVariant(ID, 3, 2))) is NONE


@pytest.mark.every_case
def test_an_explicit_shape_is_taken_as_given():
    assert evaluate_shape(cluster(), Shape(2, 1, THIRD)).silent == ()
    uneven = variant_of(cluster(), Shape(2, 2, THIRD, silent_primary=1))
    assert silent(generate(uneven)) == ["p2"]
    even = variant_of(cluster(), Shape(2, 1, THIRD, silent_primary=1))
    assert (silent(even), set_votes(even)) == (["p2"], [])


def test_the_trade_off_is_the_race_for_the_witness():
    variant = Assessment(cluster())
    assert str(vote_trade_off(variant)).startswith("Because P2 has no vote, the sites race for the witness")

    renamed = after(variant.design, SetProperty(ID, "p2", "name", "HV02"))
    assert str(vote_trade_off(variant.carried_over(renamed, variant.prices))).startswith("Because HV02 has")


def test_there_is_no_trade_off_where_nothing_is_lost():
    assert vote_trade_off(Assessment(cluster(2, 2))) is None
    assert vote_trade_off(Assessment(cluster(2, 2, no_votes=("p2", "s2")))) is None  # they race anyway


def test_the_trade_off_of_a_primary_site_without_votes():
    variant = Assessment(cluster(witness=NONE, no_votes=("p1", "p2")))

    assert str(vote_trade_off(variant)).endswith("a failure of the LAN between the sites interrupts more VMs.")
