"""The search for proposals, as a job for the worker process. It imports no GUI code."""

from designer.app.runtime.worker import report_interim_result, report_progress
from designer.base.processes import shared_work
from designer.comparison.proposal_preview import ProposalPreview, preview_proposals
from designer.model.defaults.names import DefaultNames
from designer.model.project import Project


def search_proposals(project: Project, shown: str, words: DefaultNames, today: str) -> ProposalPreview:
    with shared_work() as map_jobs:
        return preview_proposals(
            project,
            shown,
            words=words,
            progress=report_progress,
            today=today,
            map_jobs=map_jobs,
            on_found=report_interim_result,
        )
