"""Products that are searched in another process give the same proposals."""

from unittest.mock import Mock

import pytest

from designer.assessment.assess import assess
from designer.comparison import proposal_preview
from designer.comparison.proposal import propose as proposing
from designer.comparison.proposal.propose import proposal_command, propose
from designer.comparison.proposal_preview import preview_proposals
from designer.editing.revision.revise import revise
from tests.support.elsewhere import MapElsewhere
from tests.support.shipped import sample_project


@pytest.mark.slow
@pytest.mark.parametrize("sample", ["three-variants", "active-active"])
def test_the_proposals_are_the_same_and_those_that_the_project_has_stay(monkeypatch, sample):
    monkeypatch.setattr(proposing, "MANY_VMS", 0)
    project, elsewhere = sample_project(sample), MapElsewhere()

    first = propose(project, map_jobs=elsewhere)
    proposed = revise(project, proposal_command(first), project.designs[0].id).project
    second = propose(proposed, map_jobs=elsewhere)

    assert elsewhere.job_count > 2
    assert first == propose(project)
    assert second == propose(proposed)
    assert not any(variant.is_new for variant in second)


@pytest.mark.slow
@pytest.mark.parametrize("sample", ["three-variants", "active-active"])
def test_the_preview_equals_one_that_assesses_everything_afresh(monkeypatch, sample):
    project = sample_project(sample)
    with monkeypatch.context() as patch:
        patch.setattr(proposal_preview, "assessed_in", lambda added, it: assess(added.design(it.design.id), added))
        fresh = preview_proposals(project)
    monkeypatch.setattr(proposing, "MANY_VMS", 0)

    assert preview_proposals(project, map_jobs=MapElsewhere()) == fresh


@pytest.mark.slow
def test_a_small_project_hands_out_nothing():
    map_jobs = Mock()

    preview_proposals(sample_project("three-variants"), map_jobs=map_jobs)

    map_jobs.assert_not_called()
