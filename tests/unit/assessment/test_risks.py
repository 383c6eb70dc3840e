"""The risks that remain, their order and their frequency."""

import pytest

from designer.analysis.caveats import Result, caveats
from designer.assessment.assess import Assessment, assess
from designer.assessment.downtime import downtime_of
from designer.assessment.likelihood import Likelihood
from designer.assessment.risks import main_risks
from designer.infrastructure.topology.carriers import cable_routes
from designer.model.project import Project
from designer.model.project_data.reliability import (
    PartKind,
    TypedFigures,
    TypedReliability,
)
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.resilience.cluster.fault_syntax import parse_target
from tests.support.designs import changed_all
from tests.support.pool_designs import campus
from tests.support.replica import replicated
from tests.support.shipped import sample_designs, sample_project

SOUND = build(Blueprint(2, 2, witness=WitnessPlace.THIRD))


def assessed(design, **fields):
    return assess(design, Project(designs=(design,), **fields))


def risks(design):
    return {str(risk.name): risk for risk in assessed(design).risks}


def per_year(design, event, kind, mttf_h, mttr_h):
    typed = TypedReliability(parts=(TypedFigures(kind=kind, mttf_h=(mttf_h,) * 3, mttr_h=(mttr_h,) * 3),))
    return Likelihood(downtime_of(design, typed).study.wiring, cable_routes(design)).per_year(
        parse_target(event, design)
    )


@pytest.mark.every_case
def test_an_automatic_restart_is_no_risk_but_a_lost_quorum_is():
    found = risks(SOUND)
    quorum = found["the third site, then a site"]

    assert not {"a server", "a site", "two servers"} & set(found)
    assert str(quorum.cause) == "a site is lost while the third site is down"
    assert str(quorum.consequence).startswith("An administrator restarts 6 VMs in about")
    assert str(quorum.remedy) == "Rehearse starting the cluster by hand (forced quorum)."


@pytest.mark.every_case
def test_risks_are_ordered_by_their_expected_harm():
    """A site fails every five years, and two failures coincide far more rarely."""
    found = list(risks(build(Blueprint(2, 1))).values())

    assert found[0].key == "site"
    assert [risk.harm for risk in found] == sorted((risk.harm for risk in found), reverse=True)


@pytest.mark.parametrize("count", [1, 2, 3])
def test_the_main_risks_never_leave_out_the_loss_of_data(count):
    shown = main_risks(assessed(SOUND).risks, count)

    assert len(shown) == count
    assert str(shown[-1].name) == "replication, then a site"
    assert "data written since replication stopped is lost." in str(shown[-1].consequence)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("nodes", "witness", "remedy"),
    [
        ((2, 2), WitnessPlace.NONE, "Add a witness at a third site."),
        ((2, 1), WitnessPlace.NONE, "Add a witness at a third site, and give both sites equal votes."),
        ((2, 1), WitnessPlace.THIRD, "Give both sites equal votes."),
    ],
)
def test_a_remedy_is_what_the_design_does_not_have_yet(nodes, witness, remedy):
    assert str(risks(build(Blueprint(*nodes, witness=witness)))["a site"].remedy) == remedy


@pytest.mark.slow
def test_one_link_that_loses_writes_is_a_main_risk():
    design = changed_all(replicated(), "replication_links", carried_by="link-lan")

    assert main_risks(assessed(design).risks, 1)[0].effect.event == "link:link-lan"
    assert "the LAN link" not in risks(replicated())


@pytest.mark.every_case
def test_a_combination_counts_only_if_it_adds_data_loss_to_a_risk():
    found = risks(build(Blueprint(2, 1)))

    assert found["a site, then a server"].effect.event.startswith("site:site-s>")  # the primary site alone is a risk
    assert "replication, then a site" in found


@pytest.mark.slow
@pytest.mark.parametrize("design", sample_designs().values(), ids=sample_designs())
def test_every_single_failure_is_in_one_class_and_no_name_has_an_element_or_a_chain(design):
    variant = assessed(design)
    classed = [effect for failure in variant.failure_classes if failure.is_single for effect in failure.worst.effects]
    names = [str(failure.name) for failure in variant.failure_classes]
    said = " ".join((*names, *(str(risk.cause) for risk in variant.risks)))

    assert sorted(effect.event for effect in classed) == sorted(effect.event for effect in variant.singles.of())
    assert len(set(names)) == len(names)
    assert not any(element.name in said for element in (*design.nodes, *design.arrays, *design.switches))
    assert " or " not in said.replace("a switch or a link", "").replace("the witness or mediator", "")


def test_a_site_whose_loss_is_a_risk_alone_is_also_lost_after_a_server():
    classes = assessed(build(Blueprint(2, 1))).failure_classes
    (failure,) = (found for found in classes if str(found.name) == "a server, then a site")

    assert failure.worst.gravest.event == "node:s1>site:site-p"


@pytest.mark.every_case
def test_only_racks_risk_the_whole_campus_and_their_availability_says_so():
    assert "the whole campus" in [str(risk.name) for risk in main_risks(assessed(campus()).risks, 3)]
    assert "campus-loss" in {caveat.id for caveat in caveats(campus(), Result.AVAILABILITY)}
    assert "the whole campus" not in risks(SOUND)


@pytest.mark.parametrize(
    ("event", "expected"),
    [("array:array-p", 1), ("array:array-p>array:array-s", 0.001), ("array:array-p+array:array-s", 0.002)],
)
def test_a_second_failure_must_strike_during_the_repair_of_the_first(event, expected):
    """Each array fails once a year and is down for a thousandth of it."""
    assert per_year(SOUND, event, PartKind.ARRAY, 8751.24, 8.76) == pytest.approx(expected)


@pytest.mark.parametrize("event", ["route:duct", "link:link-replication+link:link-lan"])
def test_links_on_one_route_fail_together_as_often_as_its_cable(event):
    """One kilometre of cable that is cut once a year."""
    design = changed_all(SOUND, "network_links", route="duct", distance_km=1)
    design = changed_all(design, "replication_links", route="duct", distance_km=1, paths=1)

    found = per_year(design, event, PartKind.CABLE, 8751.24, 8.76)

    assert found == pytest.approx(1, rel=0.01)


@pytest.mark.slow
def test_an_array_that_differs_from_its_site_only_by_a_fresher_backup_is_not_reported_again():
    """The first tier fails over in the same way if only the switches or the paths to that array are lost."""
    risks = Assessment(sample_project("stretch-or-replicate").designs[1]).risks

    assert [str(risk.cause) for risk in risks if risk.is_repetition] == [
        "an array fails",
        "all switches of a site fail",
        "a site's storage network fails",
    ]
