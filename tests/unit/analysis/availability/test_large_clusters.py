"""The shortcuts for large designs give what the plain methods give."""

import pytest

from designer.analysis.availability import dynamic_votes, outages
from designer.analysis.availability.approximations import approximations, bound_text
from designer.analysis.availability.assess import Study, assess_downtime
from designer.analysis.availability.logic.states import StateEvaluator, placeless_skeleton_of, skeleton_of
from designer.analysis.availability.texts import minutes_reason
from designer.assets.reliability import reliability
from designer.planning.blueprint import Blueprint, WitnessPlace, build


def study(per_site, vms, **options):
    return Study(build(Blueprint(per_site, per_site, witness=WitnessPlace.THIRD, vms=vms)), reliability(), **options)


@pytest.mark.slow
def test_an_abridged_vote_count_gives_the_same_figures_with_smaller_bdds():
    short, whole = study(8, 8), study(8, 8, abridged=False)

    found, expected = short.solve(short.figures()), whole.solve()

    assert short.structure.fewest_ignored == 8  # 9 of 16 node votes are a majority
    assert found.exact == pytest.approx(expected.exact, rel=1e-9)
    assert found.minutes.total == pytest.approx(expected.minutes.total, rel=1e-9)
    assert len(short.lived.diagram.variable) < len(whole.lived.diagram.variable)


def test_a_small_cluster_is_never_abridged():
    subject = study(3, 3)

    assert subject.unabridged is subject


def test_the_skeleton_keeps_one_vm_per_node_and_stops_when_the_design_does():
    subject = study(2, 30)
    whole = subject.structure.judge
    reduced = StateEvaluator(skeleton_of(whole.design))
    states = [subject.structure.losses({0, at}.__contains__) for at in range(len(subject.wiring.variables))]

    assert sorted(vm.node for vm in reduced.vms) == sorted({vm.node for vm in whole.vms})
    assert [reduced.is_stopped(one) for one in states] == [whole.is_stopped(one) for one in states]
    assert {whole.is_stopped(one) for one in states} == {False, True}


@pytest.mark.every_case
def test_the_order_of_owners_within_a_site_makes_no_class_of_its_own():
    subject = study(6, 72)
    whole = subject.structure.judge
    reduced = StateEvaluator(placeless_skeleton_of(whole.design))
    states = [subject.structure.losses({0, at}.__contains__) for at in range(20)]

    assert len(skeleton_of(whole.design).vms) > len(reduced.vms) == len({vm.node for vm in whole.vms})
    assert [reduced.is_stopped(one) for one in states] == [whole.is_stopped(one) for one in states]


@pytest.mark.slow
def test_the_markov_chain_is_the_same_with_every_state_evaluated(monkeypatch):
    subject = study(2, 24)
    found = dynamic_votes.solve_markov(subject)

    monkeypatch.setattr(dynamic_votes, "skeleton_of", lambda design: design)
    expected = dynamic_votes.solve_markov(subject)

    assert found.low == pytest.approx(expected.low, rel=1e-9)
    assert found.minutes.total == pytest.approx(expected.minutes.total, rel=1e-4)


@pytest.mark.slow
def test_borrowed_times_of_rare_transitions_hardly_change_the_downtime(monkeypatch):
    expected = study(8, 36).minutes()

    monkeypatch.setattr(outages, "_MANY_VMS", 0)

    found = assess_downtime(build(Blueprint(8, 8, witness=WitnessPlace.THIRD, vms=36)), reliability())
    total, stated = found.solution.minutes.total, {one.id: one for one in approximations(found)}
    assert total == pytest.approx(expected.total, rel=1e-5)
    assert expected.approximated == 0.0
    assert abs(total - expected.total) <= stated["recovery-times"].bound_minutes < total / 100
    assert str(stated["recovery-times"].text) in str(minutes_reason(found))


@pytest.mark.every_case
def test_a_small_roomy_design_states_only_the_unlisted_states():
    (stated,) = approximations(assess_downtime(build(Blueprint(2, 2)), reliability()))

    assert (stated.id, stated.remark) == ("many-failures", None)
    assert stated.bound_minutes < 0.001


@pytest.mark.parametrize(("minutes", "shown"), [(1e-9, "0.001"), (0.0201, "0.03"), (0.3, "0.3"), (91, "100")])
def test_a_bound_is_rounded_up(minutes, shown):
    assert str(bound_text(minutes)) == f"{shown}\u00a0min"
