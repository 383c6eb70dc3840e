"""Findings that come from the evaluator, and those about a cluster that cannot form."""

import json

import pytest

from designer.analysis.run import analyse
from designer.cli.main import main
from designer.engine.kernel.compile import compile_design
from designer.model.design import Design
from designer.model.era import Era
from designer.model.note import Waiver
from designer.model.policy import FailoverPolicy
from designer.model.project import Project
from designer.model.storage.catalogue import ACTIVECLUSTER, STORAGE_REPLICA
from designer.model.workload import ServiceRole
from designer.persistence.codec import encode
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.resilience.cluster.votes import initial_quorum, reachable_witness_vote
from designer.resilience.evaluation.single_failures import failing_elements
from tests.support.designs import changed, changed_all, sound
from tests.support.product_designs import design_on
from tests.support.tiers import TEST, tiered
from tests.support.unstretched import single_site


def two_nodes(witness=WitnessPlace.NONE, **options):
    return build(Blueprint(1, 1, witness, **options))


def manual(**options):
    return build(Blueprint(2, 2, WitnessPlace.THIRD, policy=FailoverPolicy.RESTRICT, **options))


def without_paths():
    return two_nodes(WitnessPlace.THIRD).evolve(witness_paths=())


def from_backup(design, **fields):
    return tiered(changed(design, "vms", "vm-01", **fields), (TEST, slice(1)))


CASES = {
    "QU20": (without_paths, sound),
    "QU21": (lambda: sound().evolve(network_links=()), sound),
    "SF01": (lambda: two_nodes(era=Era.W2016), lambda: two_nodes(WitnessPlace.THIRD, era=Era.W2016)),
    "SF02": (manual, sound),
    "SF03": (
        lambda: changed_all(design_on(STORAGE_REPLICA), "replication_links", carried_by="link-lan"),
        lambda: design_on(STORAGE_REPLICA),
    ),
    "SF04": (lambda: from_backup(single_site()), lambda: from_backup(sound())),
    "SF05": (lambda: from_backup(sound(), service_role=ServiceRole.DNS), lambda: from_backup(sound())),
}


def errors(design):
    return {finding.rule: finding for finding in analyse(design) if finding.severity == "error"}


def test_single_failures_include_the_third_site_and_witness_paths():
    assert {"site-w", "path-p", "path-s", "link-lan", "array-s", "s1"} <= {
        element.id for element in failing_elements(sound())
    }


def test_unreachable_witness_is_one_error_that_names_it():
    assert list(errors(without_paths())) == ["QU20"]


def test_unreachable_witness_gives_no_vote_but_raises_the_static_majority():
    """Three nodes and a witness are four votes, of which three are needed."""
    design = build(Blueprint(2, 1, WitnessPlace.THIRD)).evolve(witness_paths=())

    assert (reachable_witness_vote(design), initial_quorum(design).gathered, initial_quorum(design).need) == (0, 3, 3)


@pytest.mark.every_case
def test_unreachable_witness_has_no_vote_in_json_or_in_a_simulation(tmp_path, capsys):
    path = tmp_path / "design.geocluster"
    path.write_bytes(encode(Project(designs=(without_paths(),))))

    main(["failures", str(path), "--json"])

    document = json.loads(capsys.readouterr().out)
    assert (document["votes"], document["need"]) == ({"p1": 1, "s1": 1, "witness": 0}, 2)
    assert compile_design(without_paths())[1].quorum.votes_held == 2


def test_pairs_without_a_replication_link_are_an_error():
    assert "ST17" in errors(sound().evolve(replication_links=()))


def test_unlinked_sites_are_named_in_the_remedy():
    finding = errors(two_nodes().evolve(network_links=()))["QU21"]

    assert "cannot start" in str(finding.message)
    assert str(finding.remedy) == "Draw a LAN link between the primary site and the secondary site."


def test_sites_without_nodes_are_an_error():
    assert "QU21" in errors(Design(id="empty", label="Empty", sites=sound().sites))


def test_specific_error_is_not_repeated():
    assert list(errors(two_nodes())) == ["QU01"]


@pytest.mark.parametrize(
    ("design", "cause"),
    [
        (lambda: two_nodes(era=Era.W2016), "No partition has quorum"),
        (lambda: two_nodes(WitnessPlace.THIRD, policy=FailoverPolicy.RESTRICT), "requires manual failover"),
        (lambda: sound().evolve(groups=sound().groups[1:]), "clustered roles"),
        (
            lambda: changed(sound(), "groups", sound().groups[0].id, possible_owners=("p1",), preferred_owners=()),
            "possible owners",
        ),
    ],
)
def test_error_names_the_cause(design, cause):
    assert cause in str(errors(design())["SF01"].message)


@pytest.mark.every_case
def test_memory_edit_that_forces_a_manual_failover_is_noticed():
    """Each primary node has three VMs of 4 GiB. With 20 GiB, P2 cannot take all six."""
    design = manual()
    assert not errors(design)

    assert errors(changed(design, "nodes", "p2", memory_mib=20 * 1024))["SF01"].subjects[0] == "p1"


def test_error_can_be_waived():
    design = two_nodes(era=Era.W2016).evolve(waivers=(Waiver(rule="SF01", reason="A test cluster"),))

    assert errors(design)["SF01"].waived


def test_vm_that_hosts_the_mediator_is_evaluated():
    design = design_on(ACTIVECLUSTER)

    assert "ST44" in errors(changed(design, "mediators", design.mediators[0].id, hosted_by=design.vms[-1].id))
