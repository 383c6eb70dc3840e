"""The document's worst cases are those of the comparison, and its memory figures do not mislead."""

import pytest

from designer.base.texts import ENGLISH
from designer.base.units import duration_text
from designer.model.policy import FailureCase
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.report.content import Callout, Table, Tone
from designer.report.sections.capacity import capacity_section
from designer.resilience.cluster.fault_syntax import parse_target
from designer.resilience.evaluation.verdict import evaluate
from tests.support.designs import with_settings
from tests.support.evidence import evidence_of


def first(section, kind):
    return next(block for block in section.blocks if isinstance(block, kind))


@pytest.mark.every_case
def test_the_targets_give_the_slowest_component_of_either_site():
    """The VMs run at the site that is called the secondary one, so that only its losses interrupt them."""
    design = build(Blueprint(1, 1, vms=2, witness=WitnessPlace.THIRD))
    primary, secondary, third = design.sites
    sites = primary.evolve(role=secondary.role), secondary.evolve(role=primary.role), third
    evidence = evidence_of(design.evolve(sites=sites))

    path = evaluate(evidence.chosen.design, parse_target("link:san-p1", design))

    assert evidence.chosen.assessment.target("rto", FailureCase.COMPONENT).result == duration_text(path.outage_us)
    assert path.outage_us > evidence.chosen.verdict("node:p1").outage_us > 0
    assert evidence.chosen.verdict("node:s1").outage_us == 0


@pytest.mark.slow
def test_static_memory_shows_no_pressure():
    table = first(capacity_section(evidence_of(build(Blueprint(2, 2, vms=2))).chosen), Table)

    assert "Pressure" not in [ENGLISH.render(column.title) for column in table.columns]


@pytest.mark.every_case
def test_a_missed_headroom_target_is_called_out():
    """Six VMs take 24.3 of 92.8 GiB, which leaves less than 80 % free."""
    design = with_settings(build(Blueprint(1, 1)), "targets", headroom_percent=80)

    callout = first(capacity_section(evidence_of(design).chosen), Callout)
    assert callout.tone is Tone.CAUTION
    assert "target of 80\u00a0% is missed" in ENGLISH.render(callout.text)
