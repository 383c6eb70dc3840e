"""What the failures of one site and of two clusters are put down to, and the targets that such designs start with."""

import pytest

from designer.assessment.assess import Assessment
from designer.assessment.failure_names import PartClass
from designer.assessment.remedies import remedy
from designer.assessment.risk_texts import what_happens
from designer.editing.commands.drawing import SetPlatform
from designer.model.design import Design
from designer.model.design_platform import Platform
from designer.model.link import SanProtocol
from designer.model.policy import FailureCase, Targets
from designer.model.project import Project
from tests.support.unstretched import replicated, single_site


def class_of(design, *parts):
    return next(failure for failure in Assessment(design).failure_classes if failure.parts == parts)


def on(project, storage):
    return SetPlatform("drawn", Platform(storage=storage)).apply(project)


def test_forced_quorum_is_no_remedy_where_the_switches_carry_the_storage():
    design = single_site(2, san=SanProtocol.ISCSI)
    failure = class_of(design, (PartClass.SWITCHES,))

    assert str(what_happens(design, failure)) == "The VMs have no network."
    assert "spare switch" in str(remedy(design, failure).text)


@pytest.mark.every_case
def test_memory_is_not_blamed_where_no_server_is_left():
    design = replicated(2, 1)

    assert str(what_happens(design, class_of(design, (PartClass.SITE,), (PartClass.SERVER,)))).startswith(
        "No server is left"
    )


@pytest.mark.slow
def test_the_usual_targets_of_a_drawn_design_follow_its_platform():
    replica = on(Project(designs=(Design(id="drawn", label="Drawn"),)), "hyper-v-replica")
    one_site = on(replica, "none")

    assert not replica.designs[0].cluster.recovery_targets(FailureCase.SITE).is_automatic
    assert one_site.designs[0].cluster.targeted_cases == (FailureCase.COMPONENT,)
    assert on(one_site, "activecluster").designs[0].cluster.has_default_targets


@pytest.mark.every_case
def test_entered_targets_stay_when_the_platform_changes():
    design = Design(id="drawn", label="Drawn")
    design = design.evolve(cluster=design.cluster.evolve(targets=Targets(recovery_s=600)))

    site = on(Project(designs=(design,)), "hyper-v-replica").designs[0].cluster.recovery_targets(FailureCase.SITE)

    assert (site.rto_s, site.is_automatic) == (600, True)
