"""Findings and explanations about quorum give the reason and the figures that hold for the design."""

import re

import pytest

from designer.analysis.run import analyse
from designer.assessment.outcome_words import OUTCOME_WORDS
from designer.model.array import ReplicationTechnology
from designer.model.design import Design
from designer.model.era import Era
from designer.model.workload import ServiceRole
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.matrix import row
from tests.support.designs import changed, changed_all, with_settings


def cluster(
    primary: int = 2, secondary: int = 2, witness: WitnessPlace = WitnessPlace.THIRD, era: Era = Era.W2022
) -> Design:
    return build(Blueprint(primary, secondary, witness, vms=2, era=era))


def said(design: Design, rule: str) -> str:
    return " ".join(f"{finding.message} {finding.remedy}" for finding in analyse(design) if finding.rule == rule)


@pytest.mark.parametrize(
    ("era", "preferred", "why"),
    [
        (Era.W2022, "site-s", "The side at the preferred site, S1 and S2,"),
        (Era.W2022, None, "The side that held the core group, P1 and P2,"),
        (Era.W2012R2, "site-s", "The side that held the core group, P1 and P2,"),
        (Era.W2022, "site-w", "Neither side has an advantage"),
    ],
)
def test_a_race_names_what_favours_the_winner(era, preferred, why):
    design = with_settings(cluster(era=era), "quorum", preferred_site=preferred)

    assert why in str(row(design, "link:link-lan").verdict.reason)


@pytest.mark.parametrize(
    ("event", "votes"),
    [("node:p1", 6), ("node:p1+node:s1", 5), ("site:site-p", 4), ("witness+node:p1", 5)],
)
def test_a_reachable_witness_counts_among_the_seven_votes_of_3_plus_3(event, votes):
    verdict = row(cluster(3, 3, WitnessPlace.CLOUD, Era.W2025), event).verdict

    assert verdict.quorum.gathered == votes
    assert f"{votes} of 7 votes" in str(verdict.reason)


def test_a_witness_without_a_vote_is_not_counted():
    assert "2 of 3 votes, 2 needed" in str(row(cluster(2, 1), "node:p1").verdict.reason)


def test_a_witness_beside_a_node_is_no_error_where_a_majority_remains():
    assert not said(changed(cluster(2, 1), "nodes", "p2", site="site-w"), "QU02")
    assert not said(cluster(2, 1, WitnessPlace.SECONDARY), "QU02")


def test_a_witness_at_the_third_site_is_not_sent_to_a_third_site():
    design = changed(changed(cluster(), "nodes", "p2", site="site-w"), "nodes", "s2", site="site-w")

    assert said(design, "QU02").endswith(
        "2 of 5 votes remain and 3 are needed. Move the witness to a site without cluster servers."
    )


@pytest.mark.parametrize(("secondary", "is_enough"), [(2, True), (1, False)])
def test_moving_the_witness_is_offered_as_the_cure_only_where_it_gives_a_majority(secondary, is_enough):
    assert said(cluster(2, secondary, WitnessPlace.PRIMARY), "QU02").endswith("to a third site.") is is_enough


def test_a_witness_lost_with_its_site_does_not_vote_for_the_other():
    assert "the secondary site has 1 of 4 votes" in said(cluster(2, 1, WitnessPlace.PRIMARY, Era.W2008R2SP1), "QU04")


@pytest.mark.parametrize(
    ("era", "witness", "role", "why"),
    [
        (Era.W2008R2SP1, WitnessPlace.NONE, ServiceRole.DOMAIN_CONTROLLER, "cannot start without these VMs"),
        (Era.W2012, WitnessPlace.NONE, ServiceRole.DOMAIN_CONTROLLER, "CSVs can start without these VMs"),
        (Era.W2022, WitnessPlace.CLOUD, ServiceRole.DOMAIN_CONTROLLER, "CSVs can start without these VMs"),
        (Era.W2022, WitnessPlace.DISK, ServiceRole.DNS, "CSVs can start without these VMs"),
        (Era.W2022, WitnessPlace.CLOUD, ServiceRole.DNS, "(Cloud witness) depends on them"),
        (Era.W2022, WitnessPlace.THIRD, ServiceRole.DOMAIN_CONTROLLER, "(File share witness) depends on them"),
    ],
)
def test_what_waits_for_clustered_name_services_depends_on_version_and_witness(era, witness, role, why):
    assert why in said(changed(cluster(witness=witness, era=era), "vms", "vm-01", service_role=role), "CL19")


def test_active_active_storage_is_not_said_to_switch():
    design = changed_all(cluster(1, 1), "luns", technology=ReplicationTechnology.SRDF_METRO)

    assert "moves its VMs" in said(design, "CL06")
    assert "storage" not in said(design, "CL06")


@pytest.mark.parametrize("outcome", Outcome)
def test_the_meaning_of_an_outcome_needs_no_other_code_and_names_no_particular_site(outcome):
    assert not re.search(r"\b[A-Z]\b|primary|secondary", str(OUTCOME_WORDS[outcome].meaning))
