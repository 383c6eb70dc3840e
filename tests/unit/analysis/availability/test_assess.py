"""Minutes, frequencies and importance against sums done by hand from the failure matrix and the parts' figures."""

import pytest

from designer.analysis.availability import uncertainty as uncertainties
from designer.analysis.availability.assess import Study
from designer.analysis.availability.dynamic_votes import solve_markov
from designer.analysis.availability.importance import measures
from designer.analysis.availability.logic.assumptions import Assumptions
from designer.analysis.availability.logic.components import wire
from designer.analysis.availability.monte_carlo import estimate
from designer.analysis.availability.texts import (
    assumption_texts,
    minutes_reason,
    minutes_text,
    nines_text,
    share_text,
)
from designer.analysis.availability.uncertainty import uncertainty
from designer.assets.reliability import reliability
from designer.model.design import Design
from designer.model.policy import FailoverPolicy
from designer.model.project_data.reliability import (
    COMMON_CAUSES,
    AssumptionKind,
    PartKind,
    TypedAssumption,
    TypedFigures,
    TypedReliability,
)
from designer.planning.blueprint import LAN, REPLICATION, Blueprint, WitnessPlace, build
from designer.resilience.cluster.fault_syntax import down_by
from designer.resilience.evaluation.matrix import row
from designer.resilience.migration.moves import Moves
from tests.support.designs import changed, changed_all, with_settings
from tests.support.whole_runs import assess

NEVER = (1e30, 1e-30)
UNPATCHED = Assumptions(windows_per_year=0)


def study(design: Design, assumptions: Assumptions | None = None) -> Study:
    return Study(design, reliability(), assumptions)


def only(found: Study, **hours: tuple[float, float]) -> dict[str, tuple[float, float]]:
    """Figures with which nothing fails but the named parts; ``_`` in a name stands for ``-``."""
    named = {name.replace("_", "-"): pair for name, pair in hours.items()}
    assert named.keys() <= found.figures().keys()
    return {part: named.get(part, NEVER) for part in found.figures()}


def seconds_of(design, event):
    rto = row(design, event).verdict.rto_us
    assert rto is not None
    return rto / 1_000_000


def test_five_nines_are_5_256_minutes_a_year():
    """A year has 525,600 minutes; (1 − 0.99999) of it."""
    alone = changed(build(Blueprint(1, 1, vms=1)), "luns", "lun-01", r2=None)
    found = study(alone, UNPATCHED)

    minutes = found.solve(only(found, array_p=(99_999.0, 1.0))).minutes

    assert minutes.repair == pytest.approx(5.256)
    assert minutes.total == pytest.approx(5.256)
    assert minutes.unavailability == pytest.approx(1e-5)


@pytest.mark.every_case
def test_a_crash_costs_its_frequency_times_the_restart():
    """p1 carries three of six VMs; they restart on p2 in the time of the failure matrix."""
    design = build(Blueprint(2, 2, witness=WitnessPlace.THIRD))
    found = study(design, UNPATCHED)

    minutes = found.solve(only(found, p1_os=(8760.0, 0.3))).minutes

    a_year = 8760 / 8760.3
    assert minutes.restart == pytest.approx(a_year * seconds_of(design, "node:p1") / 60 / 2, rel=1e-9)
    assert minutes.total == minutes.restart


@pytest.mark.every_case
def test_a_lost_site_costs_the_take_over_or_less_when_it_is_back_sooner():
    design = build(Blueprint(2, 2, witness=WitnessPlace.THIRD))
    found = study(design, UNPATCHED)

    minutes = found.solve(only(found, site_p=(47_800.0, 4.0))).minutes

    switch_h = seconds_of(design, "site:site-p") / 3600
    expected = 8760 / 47_804 * 60 / (1 / switch_h + 1 / 4.0)
    assert minutes.failover == pytest.approx(expected, rel=1e-6)
    assert minutes.total == minutes.failover


@pytest.mark.every_case
def test_a_site_without_majority_behind_it_waits_for_a_person():
    design = build(Blueprint(2, 1))
    found = study(design, UNPATCHED)

    solution = found.solve(only(found, site_p=(47_800.0, 4.0)))

    by_hand_h = seconds_of(design, "site:site-p") / 3600
    assert solution.exact == pytest.approx(4 / 47_804)
    assert solution.minutes.manual == pytest.approx(8760 / 47_804 * 60 / (1 / by_hand_h + 1 / 4.0), rel=1e-6)
    assert solution.minutes.total == solution.minutes.manual


@pytest.mark.every_case
def test_the_exact_figure_of_the_article_is_the_primary_site():
    """In a 2+1 without witness nothing else comes near: outage and disaster of one site, as shares of time."""
    exact = assess(build(Blueprint(2, 1)), reliability()).solution.exact
    site = 1 - (1 - 4 / 47_804) * (1 - 720 / 4_380_720)

    assert site < exact < site + 1e-6


@pytest.mark.every_case
def test_patching_costs_the_blackouts_when_nothing_fails():
    """Every VM leaves its node for the neighbour and comes back, twelve times a year."""
    design = build(Blueprint(2, 2, witness=WitnessPlace.THIRD))
    found = study(design)
    move = Moves(design).inside(design.vms[0])
    assert move is not None

    minutes = found.solve(only(found)).minutes

    assert minutes.planned == pytest.approx(12 * 2 * move.copied.downtime_s / 60, rel=1e-6)
    assert minutes.total == pytest.approx(minutes.planned)


def test_two_nodes_without_a_witness_cannot_be_patched_without_a_stop():
    """Either node's absence leaves one vote of two; 24 windows, each as long as a start takes, and blackouts.

    Of the time after a failure half an hour is a person's decision, which is made before a patch.
    """
    design = build(Blueprint(1, 1))
    found = study(design)

    planned = found.solve(only(found)).minutes.planned

    stops = 12 * (seconds_of(design, "node:p1") + seconds_of(design, "node:s1") - 2 * 1800) / 60
    blackouts = 24 * 8.8 / 60  # of the node that holds the VMs, there and back, 12 times a year
    assert planned == pytest.approx(stops + blackouts, rel=0.03)


@pytest.mark.every_case
def test_memory_that_keeps_vms_off_costs_until_the_repair():
    """p2 holds three VMs and has room for no other, s1 for none: those of p1 stay off while it is down."""
    design = build(Blueprint(2, 1, vm_memory_mib=4096, node_memory_mib=14_336, secondary_memory_mib=1024))
    found = study(design, UNPATCHED)

    minutes = found.solve(only(found, p1=(175_000.0, 6.0))).minutes

    assert minutes.repair == pytest.approx(525_600 * 6 / 175_006 / 2, rel=1e-9)


@pytest.mark.slow
def test_votes_decide_more_than_hardware():
    """With a share: 2+1 by default votes is worse than 1+1; a removed vote makes it nearly a 2+2."""
    third = WitnessPlace.THIRD
    blueprints = (
        Blueprint(1, 1, third),
        Blueprint(2, 1, third),
        Blueprint(2, 1, third, ("p2",)),
        Blueprint(2, 2, third),
    )
    one, default, adjusted, two = (study(build(blueprint)).minutes().total for blueprint in blueprints)

    assert default > one
    assert default / adjusted > 3
    assert adjusted / two < 1.5


@pytest.mark.slow
def test_parts_and_patching_add_up():
    for blueprint in (Blueprint(1, 1), Blueprint(2, 1), Blueprint(2, 2, WitnessPlace.THIRD)):
        solution = study(build(blueprint)).solve()
        parts = sum(part.minutes_per_year for part in solution.parts)

        assert parts + solution.minutes.planned == pytest.approx(solution.minutes.total, rel=1e-9)


def test_longer_repairs_never_help_where_no_witness_is():
    found = study(build(Blueprint(2, 1)))
    usual = found.exact()[0]

    for part, (mttf, mttr) in found.figures().items():
        assert found.exact({part: (mttf, 2 * mttr)})[0] >= usual


def test_a_perfect_spare_without_a_vote_never_hurts():
    """A third node that never fails, and does not vote, beside two of the primary site."""
    usual = study(build(Blueprint(2, 2, witness=WitnessPlace.THIRD)))
    spared = study(build(Blueprint(3, 2, witness=WitnessPlace.THIRD, no_votes=("p3",))))
    perfect = {part: NEVER for part in spared.figures() if part.startswith("p3")}

    assert perfect
    assert spared.exact(perfect)[0] <= usual.exact()[0]


def test_the_sites_of_an_even_design_are_alike():
    """Everything moved to the other side: the same probability."""
    design = build(Blueprint(2, 2, witness=WitnessPlace.THIRD))
    moved = design.evolve(
        vms=tuple(vm.evolve(node=vm.node.replace("p", "s")) for vm in design.vms),
        luns=tuple(lun.evolve(r1=lun.r2, r2=lun.r1) for lun in design.luns),
    )
    moved = with_settings(moved, "quorum", core_group_site="site-s")

    assert study(moved).exact()[0] == pytest.approx(study(design).exact()[0], rel=1e-12)


def test_birnbaum_is_what_a_part_changes():
    found = study(build(Blueprint(2, 1, witness=WitnessPlace.THIRD)))
    _, birnbaum = found.exact()

    for part in ("p1", "p1-hba-1", "site-p", "link-replication-1-end-a", "witness", "path-s", "array-p"):
        down, works = (found.exact({part: hours})[0] for hours in ((1e-30, 1.0), NEVER))
        assert birnbaum[part] == pytest.approx(down - works, rel=1e-6, abs=1e-18)


def test_a_failure_can_help():
    """With the LAN cut and its array dead, the primary side still wins the witness, and blocks the other one.

    Without its own path to the witness it cannot: the other side takes over.
    """
    found = study(build(Blueprint(1, 1, witness=WitnessPlace.THIRD)))
    names = [variable.id for variable in found.wiring.variables]
    blocked = {names.index(LAN), names.index("array-p")}

    value = found.structure.diagram.value
    assert value(found.structure.stopped, blocked.__contains__) == 1
    assert value(found.structure.stopped, (blocked | {names.index("path-p")}).__contains__) == 0
    assert found.exact({"link-lan": (1e-30, 1.0), "array-p": (1e-30, 1.0)})[1]["path-p"] < -0.9


def test_measures_of_two_in_parallel():
    """Each down for 0.1: a stop is 0.01; both have to be, so either one perfect ends it."""
    found = measures(birnbaum=0.1, down=0.1, whole=0.01)

    assert found.critical == pytest.approx(1.0)
    assert found.diagnostic == pytest.approx(1.0)
    assert found.achievement == pytest.approx(10.0)
    assert found.reduction is None


def test_measures_of_two_in_a_row():
    """0.1 and 0.2: a stop is 0.28. Birnbaum 0.8; RAW = 1 / 0.28; RRW = 0.28 / 0.2."""
    found = measures(birnbaum=0.8, down=0.1, whole=0.28)

    assert found.critical == pytest.approx(0.08 / 0.28)
    assert found.diagnostic == pytest.approx(0.1 / 0.28)
    assert found.achievement == pytest.approx(1 / 0.28)
    assert found.reduction == pytest.approx(0.28 / 0.2)


@pytest.mark.every_case
def test_single_points_and_pairs_in_plain_words():
    found = assess(build(Blueprint(2, 1)), reliability())

    assert [cause.ids for cause in found.single_points] == [("site-p",)]
    assert str(found.single_points[0].sentence).startswith("Single failure: Primary site. No partition has quorum")
    assert ("p1", "p2") in {cause.ids for cause in found.pairs}
    assert all("site-p" not in cause.ids for cause in found.pairs)


@pytest.mark.slow
def test_a_part_that_needs_two_faults_is_no_single_point():
    """Two adapters, two fabrics, two paths of the line; with one of each they are."""
    design = build(Blueprint(2, 2, witness=WitnessPlace.THIRD, policy=FailoverPolicy.RESTRICT))
    thin = changed_all(changed_all(design, "sites", fabrics=1), "san_links", paths=1)

    # The one LAN counts too: if the secondary site wins the witness, the policy forbids the failover.
    assert [cause.ids[0] for cause in assess(design, reliability()).single_points] == ["link-lan", "site-p", "array-p"]
    assert "site-p-fabric-1" in {cause.ids[0] for cause in assess(thin, reliability()).single_points}


@pytest.mark.every_case
def test_uncovered_switches_wait_for_a_person():
    design = build(Blueprint(1, 1, witness=WitnessPlace.THIRD))
    usual = study(design, UNPATCHED)
    wanting = study(design, Assumptions(windows_per_year=0, coverage=0.9))

    assert wanting.exact()[0] == usual.exact()[0]
    assert wanting.minutes().failover == pytest.approx(0.9 * usual.minutes().failover)
    assert wanting.minutes().manual > usual.minutes().manual


def test_common_cause_splits_the_rate_and_adds_none():
    """5 per cent of the failures of two adapters strike both: own parts fail 0.95 times as often, together 0.05."""
    design = build(Blueprint(1, 1))
    joint = Assumptions(common_causes=dict.fromkeys(COMMON_CAUSES, 0.05))
    parts = {part.id: part for part in wire(design, reliability(), joint).parts}

    assert 1 / parts["p1-hba-1"].mttf_h.base == pytest.approx(0.95 / 400_000)
    assert 1 / parts["p1-hba-1-common"].mttf_h.base == pytest.approx(0.05 / 400_000)
    assert 1 / parts["site-p"].mttf_h.base == pytest.approx(1 / 47_800)
    assert study(design, joint).exact()[0] > study(design).exact()[0]


def test_lines_on_one_route_share_their_cable():
    """Cut once, both are gone: LAN and replication together, which neither survives alone in a 1+1 with a share."""
    apart = build(Blueprint(1, 1, witness=WitnessPlace.THIRD))
    together = changed(apart, "network_links", LAN, route="Duct 7")
    together = changed(together, "replication_links", REPLICATION, route="Duct 7", paths=1)
    wiring = wire(together, reliability())

    cut = down_by(together, wiring.losses(frozenset({"link-lan"})))

    assert cut.links == {"link-lan", "link-replication"}
    assert {str(loss) for loss in wire(apart, reliability()).losses(frozenset({"link-lan"}))} == {"link:link-lan"}


@pytest.mark.every_case
def test_typed_figures_count_and_are_marked():
    """Every server by a contract of 2 hours, but p1, which is old; the operating systems stay as shipped."""
    typed = TypedReliability(
        parts=(
            TypedFigures(kind=PartKind.SERVER, mttf_h=(1e4, 1e5, 1e6), mttr_h=(1.0, 2.0, 3.0)),
            TypedFigures(kind=PartKind.SERVER, element="p1", mttf_h=(1e3, 1e4, 1e5), mttr_h=(1.0, 2.0, 3.0)),
        ),
        assumptions=(TypedAssumption(kind=AssumptionKind.COVERAGE, value=(0.5, 0.7, 0.9)),),
    )

    found = assess(build(Blueprint(2, 2)), reliability(typed))
    parts = {part.part.id: part for part in found.solution.parts}

    assert [(parts[one].mttf_h, parts[one].mttr_h) for one in ("p1", "p2")] == [(1e4, 2.0), (1e5, 2.0)]
    assert [parts[one].part.is_typed for one in ("p1", "p2", "p1-os")] == [True, True, False]
    assert found.assumptions.coverage == 0.7
    assert str(assumption_texts(found)[1]).endswith("This value is specific to this project.")


def test_a_longer_cable_is_cut_more_often():
    """2.13 cuts a year on 1,000 km: 0.213 on 100 km."""
    design = changed(build(Blueprint(1, 1)), "network_links", LAN, distance_km=100)
    (cable,) = (part for part in wire(design, reliability()).parts if part.id == "link-lan")

    assert 8760 / cable.mttf_h.base == pytest.approx(0.213, rel=1e-3)


def test_sixty_six_parts_of_three_and_three():
    assert len(wire(build(Blueprint(3, 3, witness=WitnessPlace.THIRD)), reliability()).parts) == 66


@pytest.mark.every_case
def test_the_range_holds_the_base_and_is_wide():
    found = study(build(Blueprint(2, 2, witness=WitnessPlace.THIRD)))
    spread = uncertainty(found, samples=400)

    assert spread.low_minutes < found.minutes().total < spread.high_minutes
    assert spread.high_minutes / spread.low_minutes > 2
    assert uncertainty(found, samples=400) == spread


@pytest.mark.every_case
def test_draws_for_which_there_is_no_room_follow_each_other(monkeypatch):
    """The diagrams of large clusters hold a figure for each node and draw: gigabytes, were all drawn at once."""
    found = study(build(Blueprint(2, 2, witness=WitnessPlace.THIRD)))
    at_once = uncertainty(found, samples=400)
    asked = []
    monkeypatch.setattr(uncertainties, "_MOST_FIGURES", 150 * found.size)
    monkeypatch.setattr(found, "minutes", lambda *drawn: asked.append(drawn) or Study.minutes(found, *drawn))

    in_turn = uncertainty(found, samples=400)

    assert [len(assumed.coverage) for _, assumed in filter(None, asked)] == [134, 134, 132]
    assert (in_turn.low_minutes, in_turn.high_minutes) == pytest.approx((at_once.low_minutes, at_once.high_minutes))


@pytest.mark.slow
@pytest.mark.parametrize(
    "kind", [AssumptionKind.COMMON_SWITCH, AssumptionKind.COMMON_CABLE, AssumptionKind.COMMON_HOST_BUS_ADAPTER]
)
def test_a_likelier_common_cause_adds_downtime(kind):
    """Both fabrics of a site lost at once send its VMs away, which costs minutes; so for lines and adapters."""
    design = build(Blueprint(2, 1, witness=WitnessPlace.THIRD))
    typed = TypedReliability(assumptions=(TypedAssumption(kind=kind, value=(0.1, 0.1, 0.1)),))

    usual, likelier = assess(design, reliability()), assess(design, reliability(typed))

    assert likelier.solution.minutes.total > usual.solution.minutes.total


def test_nothing_to_count():
    """Without VMs nothing stands still."""
    for design in (build(Blueprint(1, 1, vms=0)), Design(id="d", label="d")):
        found = assess(design, reliability())

        assert found.solution.exact == 0
        assert found.solution.minutes.total == 0
        assert str(minutes_reason(found))


def test_shares_outside_their_bounds_are_refused():
    for wrong in ({"coverage": 1.1}, {"common_causes": {PartKind.SWITCH: -0.1}}, {"window_h": -1.0}):
        with pytest.raises(ValueError, match="between 0 and 1"):
            Assumptions(**wrong)


def test_unknown_parts_are_refused():
    with pytest.raises(KeyError):
        study(build(Blueprint(1, 1))).solve({"p9": (1.0, 1.0)})


@pytest.mark.parametrize(
    ("share", "text"),
    [
        (1e-5, "99.999\u00a0%"),
        (0.0, "100\u00a0%"),
        (2.46e-6, "99.9997\u00a0%"),
        (1.2e-5, "99.998\u00a0%"),
        (0.01, "99\u00a0%"),
    ],
)
def test_nines_show_what_distinguishes_them_from_all(share, text):
    assert str(nines_text(share)) == text


def test_minutes_show_as_many_digits_as_matter():
    assert [str(minutes_text(value)) for value in (0.0, 0.0456, 1.234, 12.34)] == [
        "0\u00a0min", "0.046\u00a0min", "1.2\u00a0min", "12\u00a0min"
    ]  # fmt: skip


def test_shares_show_three_digits_that_count():
    assert [str(share_text(value)) for value in (0.0, 0.000248104, 1.22113e-6, 0.5)] == [
        "0", "2.48e-4", "1.22e-6", "0.500"
    ]  # fmt: skip


def test_a_cluster_that_never_starts_stands_the_whole_year():
    """No vote, no majority: every method says so, and no part is to blame."""
    found = study(build(Blueprint(2, 1, no_votes=("p1", "p2", "s1"))))
    solution, spread = found.solve(), uncertainty(found)

    assert (solution.exact, estimate(found).mean, solve_markov(found).low) == (1.0, 1.0, 1.0)
    assert solution.minutes.total == spread.low_minutes == spread.high_minutes == 525_600
    assert not any(part.minutes_per_year for part in solution.parts)


@pytest.mark.every_case
def test_a_short_outage_of_a_site_is_no_long_disaster():
    """2+1 waits for a person after the loss of the primary site: 61.5 minutes, or less where the site is back before.

    The mean of the shorter of two times that end at random is their product by their sum. An outage lasts 4 h and comes
    every 47,804 h; a disaster in 4,380,720 h lasts 720 h, and nobody waits that long.
    """
    design = build(Blueprint(2, 1))
    found = study(design, Assumptions(windows_per_year=0, coverage=1.0))
    outage, disaster = (47_800.0, 4.0), (4_380_000.0, 720.0)

    minutes = found.solve(only(found, site_p=outage, site_p_disaster=disaster)).minutes

    wait_h = seconds_of(design, "site:site-p") / 3600
    by_hand = sum(525_600 / (mttf + mttr) * wait_h * mttr / (wait_h + mttr) for mttf, mttr in (outage, disaster))
    assert minutes.manual == pytest.approx(by_hand, rel=0.001)
