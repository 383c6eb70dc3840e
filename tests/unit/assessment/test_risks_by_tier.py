"""Risks are described for, and ordered by, the most important tier that they hit."""

import pytest

from designer.assessment.assess import Assessment
from designer.assessment.risks import main_risks
from designer.planning.blueprint import Blueprint, WitnessPlace
from tests.support.blueprints import built
from tests.support.designs import changed
from tests.support.tiers import ERP, STANDARD, TEST, tiered


@pytest.fixture(scope="module", params=[TEST, STANDARD], ids=["backup", "protected"])
def risks(request):
    """The secondary site has room for two VMs of 4 GiB: that of ERP, and one of the five in the lesser tier."""
    design = built(Blueprint(2, 2, WitnessPlace.THIRD, vms=6))
    for node_id in ("s1", "s2"):
        design = changed(design, "nodes", node_id, memory_mib=6 * 1024, reserve_mib=1024)
    design = tiered(design, (ERP, slice(1)), (request.param, slice(1, 6)))
    return {str(risk.name): risk for risk in Assessment(design).risks}


@pytest.mark.every_case
def test_a_rare_outage_of_the_first_tier_comes_before_a_frequent_one_of_a_lesser_tier(risks):
    rare, frequent = risks["the third site, then a site"], risks["the LAN link"]
    ordered = list(risks.values())

    assert frequent.harm > rare.harm
    assert ordered.index(rare) < ordered.index(frequent)
    assert frequent not in main_risks(ordered, 3)


@pytest.mark.every_case
def test_the_remedy_is_for_the_tier_that_the_risk_describes(risks):
    """Both failures leave four VMs without room, but memory does not give ERP its quorum back."""
    assert "forced quorum" in str(risks["the third site, then a site"].remedy)
    assert str(risks["the LAN link"].remedy) == "Add memory or a server."


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("name", "minutes"), [("the LAN link and the third site", 31), ("the LAN link, then a site", 61)]
)
def test_harm_to_a_lesser_tier_does_not_hide_a_double_failure_that_hits_the_first(risks, name, minutes):
    """The link alone harms only the lesser tier. docs/model/timings.md gives 1,866 s for Q, and 3,686 s for QT."""
    assert "ERP" not in str(risks["the LAN link"].statement)
    consequence = str(risks[name].consequence)
    assert consequence.startswith(f"An administrator restarts the only ERP VM in about {minutes}\u00a0min.")
