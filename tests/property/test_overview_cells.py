"""On every product, each cell of the overview has a value, and its marks agree with the ranking and the cards.

For other seeds, set ``OVERVIEW_SEEDS`` to the first and their number: ``OVERVIEW_SEEDS="100 300" pytest THIS_FILE``.
"""

import os
from contextlib import suppress

import pytest

from designer.assessment.assess import assess
from designer.assessment.conclusion import has_unsupported_nodes, misses_no_target
from designer.assessment.fit import fit_of
from designer.assessment.outcome_words import Judgement
from designer.base.errors import DesignerError
from designer.comparison.compare import rank
from designer.comparison.ranking.measures import OverviewTopic
from designer.comparison.summary.key_rows import key_rows
from designer.editing.commands.reshape import AddVariant
from designer.model.project import Project
from tests.support.replays.designs import PRODUCT_COUNT, seeded_design

FIRST, COUNT = map(int, os.environ.get("OVERVIEW_SEEDS", "0 90").split())
SEEDS = [
    pytest.param(seed, marks=pytest.mark.every_case if seed < FIRST + PRODUCT_COUNT else pytest.mark.release)
    for seed in range(FIRST, FIRST + COUNT)
]
IN_EVERY_PROJECT = {
    "targets",
    "hardware",
    "node",
    "patching",
    "link",
    "site",
    "headroom",
    "site-then-node",
    "site-switch",
}
NO_TARGETS = {OverviewTopic.TARGETS, OverviewTopic.WARNINGS, OverviewTopic.ENCRYPTION}


def seeded_project(seed):
    """Return a seeded design, with a smaller variant where its product allows one."""
    design = seeded_design(seed)
    project = Project(designs=(design,))
    with suppress(DesignerError):
        project = AddVariant(design.id, 1, 0 if design.is_single_site else 1).apply(project)
    return project


@pytest.mark.parametrize("seed", SEEDS)
def test_no_cell_is_empty_and_no_variant_both_meets_and_misses_its_targets(seed):
    project = seeded_project(seed)
    variants = [assess(design, project) for design in project.designs]
    rows = key_rows(rank(project, variants))

    of_two_sites = {"site-then-node", "site-switch"} if project.designs[0].is_single_site else set()
    assert {row.topic.value for row in rows} >= IN_EVERY_PROJECT - of_two_sites
    for place, variant in enumerate(variants):
        cells = {row.topic: row.answers[place] for row in rows}
        verdict = cells[OverviewTopic.TARGETS]
        assert all(any(character.isalnum() for character in str(cell.text)) for cell in cells.values())

        red = [cell for topic, cell in cells.items() if cell.tone is Judgement.BAD and topic not in NO_TARGETS]
        if has_unsupported_nodes(variant):
            assert verdict.tone is Judgement.BAD
        elif verdict.tone is Judgement.BAD:
            assert red
            assert not misses_no_target(variant)
        elif verdict.tone is Judgement.GOOD:
            assert misses_no_target(variant)
            assert not red or "all data" in str(verdict.note)
        assert str(fit_of(variant).lines[0]).startswith(str(verdict.text))
