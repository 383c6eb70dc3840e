"""The outline of the procedures agrees with the simulated runbook."""

import pytest

from designer.assessment.site_link import evacuation_s
from designer.base.texts import ENGLISH
from designer.planning.blueprint import Blueprint, build
from designer.runbook.outline import outline
from designer.runbook.timing.rehearsal import ends_of, simulate_evacuation


def test_the_estimated_evacuation_takes_as_long_as_the_simulated_one() -> None:
    design = build(Blueprint(2, 2, vms=6))
    ends = ends_of(design)
    assert ends is not None

    simulated = simulate_evacuation(design, ends)

    assert evacuation_s(design, ends.home.id) * 1e6 == pytest.approx(simulated.time_us, rel=0.05)


def test_a_design_without_vms_is_only_built() -> None:
    assert [ENGLISH.render(it.title) for it in outline(build(Blueprint(2, 2, vms=0)))] == ["Build and validate"]
