"""The background job that compares variants. It imports no widgets, so that it can run in a worker process."""

from collections.abc import Callable, Sequence

from designer.app.runtime.worker import report_progress
from designer.comparison.overview import Overview, overview
from designer.comparison.summary.key_rows import KeyRow
from designer.model.project import Project


def compare_with_progress(
    project: Project, design_ids: Sequence[str], early: Callable[[tuple[KeyRow, ...]], None]
) -> Overview:
    return overview(project, design_ids, report_progress, early)
