"""The variants that are reported while the search for proposals goes on."""

import pytest

from designer.comparison.proposal import propose as proposing
from designer.comparison.proposal_preview import preview_proposals
from designer.editing.revision.revise import revise
from designer.planning.platforms import platform_of
from tests.support.elsewhere import MapElsewhere
from tests.support.shipped import sample_project

pytestmark = pytest.mark.slow


def test_the_first_is_reported_early_and_all_meet_the_targets():
    shares, found = [], []

    preview_proposals(
        sample_project("three-variants"),
        progress=shares.append,
        on_found=lambda result: found.append((result, shares[-1])),
    )

    assert found[0][1] < 0.2
    assert all(str(result.targets).startswith("Meets every") for result, _ in found)
    assert len({result.label for result, _ in found}) == len(found) > 1
    assert shares == sorted(shares)


@pytest.mark.parametrize("is_proposed_again", [False, True])
def test_one_that_is_proposed_in_the_end_keeps_its_figures(is_proposed_again):
    project, found = sample_project("three-variants"), []
    if is_proposed_again:
        first = preview_proposals(project)
        command = first.command([candidate.design.id for candidate in first.candidates])
        project = revise(project, command, project.designs[0].id).project

    best, *_ = preview_proposals(project, on_found=found.append).candidates

    (early,) = [result for result in found if result.storage == platform_of(best.design).product.title]
    for figure in ("is_new", "hardware", "targets", "conditions", "cost"):
        assert getattr(early, figure) == getattr(best, figure)


def test_those_from_another_process_are_reported_too(monkeypatch):
    monkeypatch.setattr(proposing, "MANY_VMS", 0)
    project, found_here, found_elsewhere = sample_project("three-variants"), [], []

    preview_proposals(project, on_found=found_here.append)
    preview_proposals(project, on_found=found_elsewhere.append, map_jobs=MapElsewhere())

    assert found_elsewhere == found_here != []
