"""A remedy that changes the design helps: the design is built again as advised, and meets the same failure."""

from copy import replace

import pytest

from designer.assessment.effects import evaluated
from designer.assessment.failure_classes import failure_classes
from designer.assessment.remedies import remedy
from designer.assessment.worst_case import WorstCase
from designer.model.era import Era
from designer.model.policy import FailoverPolicy
from designer.model.products import product_named
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.planning.storage_choice import MediatorPlace, StorageChoice
from designer.resilience.cluster.outcome import Outcome
from tests.support.blueprints import built

NONE, DISK, THIRD = WitnessPlace.NONE, WitnessPlace.DISK, WitnessPlace.THIRD


def plan(product, nodes, witness, mediator=MediatorPlace.NONE, **options):
    storage = StorageChoice(product_named(product), mediator=mediator)
    return Blueprint(*nodes, witness, vms=4, era=Era.W2025, storage=storage, **options)


def rebuilt(**changes):
    return lambda blueprint: built(replace(blueprint, **changes))


def doubled(collection):
    def apply(blueprint):
        design = built(blueprint)
        links = getattr(design, collection)
        return design.evolve(**{collection: (*links, links[0].evolve(id="second", name="Second", route="other"))})

    return apply


def mediated(blueprint):
    return built(replace(blueprint, storage=replace(blueprint.storage, mediator=MediatorPlace.THIRD)))


CHANGES = {
    "Add a witness.": rebuilt(witness=DISK),
    "Add a witness at a third site.": rebuilt(witness=THIRD),
    "Add a witness at a third site, and give both sites equal votes.": rebuilt(witness=THIRD, no_votes=("p2",)),
    "Give both sites equal votes.": rebuilt(no_votes=("p2",)),
    "Place a mediator at a third site.": mediated,
    "Make failover between sites automatic.": rebuilt(policy=FailoverPolicy.AUTO),
    "Add memory or a server.": rebuilt(node_memory_mib=256 * 1024),
    "Give each site at least two servers.": rebuilt(primary=2, secondary=2),
    "Give each rack at least two servers. Keep four copies.": rebuilt(
        primary=2, secondary=2, storage=StorageChoice(product_named("s2d-campus"), copies=4)
    ),
    "Add a second, separate route between the sites.": doubled("network_links"),
    "Give replication a second, separate path.": doubled("replication_links"),
}
PRECAUTIONS = ("Rehearse", "Raise an alarm", "Keep", "Have the carrier", "Give the important VMs")
STRETCHED = [
    ("srdf-ce", MediatorPlace.NONE),
    ("storage-replica", MediatorPlace.NONE),
    ("s2d-campus", MediatorPlace.NONE),
    ("activecluster", MediatorPlace.NONE),
    ("vplex-metro", MediatorPlace.PRIMARY),
    ("snapmirror-active-sync", MediatorPlace.THIRD),
]


@pytest.mark.sweep(every=11)
@pytest.mark.parametrize(
    "blueprint",
    [
        *(
            plan(product, nodes, witness, mediator)
            for product, mediator in STRETCHED
            for nodes in ((2, 2), (2, 1), (1, 1))
            for witness in (NONE, THIRD)
        ),
        plan("srdf-ce", (2, 2), DISK),
        plan("srdf-ce", (2, 2), THIRD, policy=FailoverPolicy.RESTRICT),
        plan("srdf-ce", (1, 1), THIRD, node_memory_mib=24 * 1024, spread=True, vm_memory_mib=8192),
        plan("none", (2, 0), NONE),
        plan("none", (3, 0), NONE),
        plan("hyper-v-replica", (2, 2), NONE),
    ],
)
def test_every_remedy_helps_against_its_own_risk(blueprint):
    design = built(blueprint)
    for failure in (failure for failure in failure_classes(design) if failure.risky):
        events, effects = zip(*failure.risky, strict=True)
        advice, before = str(remedy(design, failure).text), WorstCase(effects)
        where = advice, before.gravest.event
        if advice.startswith(PRECAUTIONS):
            assert not (advice.startswith("Rehearse") and before.gravest.outcome is Outcome.O), where
            assert before.rpo_s or "backups" not in advice, where
        else:
            changed = CHANGES[advice](blueprint)
            after = WorstCase(tuple(evaluated(changed, event) for event in events))
            assert after.off_count < before.off_count or after.rpo_s < before.rpo_s or after.rto_s < before.rto_s, where


@pytest.mark.every_case
def test_a_witness_at_the_third_site_is_no_remedy_while_that_site_is_down():
    design = built(plan("snapmirror-active-sync", (2, 2), DISK, MediatorPlace.THIRD))
    name = "the witness or mediator, then a site"
    failure = next(found for found in failure_classes(design) if str(found.name) == name)

    assert str(remedy(design, failure).text) == "Rehearse starting the cluster by hand (forced quorum)."
