"""The worker processes of a comparison. This module loads nothing of Compare, because the window uses it earlier."""

from collections.abc import Sequence

from designer.app.runtime.background import TaskRunner
from designer.model.design import Design

_MANY_VMS = 150
"""Above this many VMs the variants are assessed in worker processes, to keep the window responsive."""


def worker_count(tasks: TaskRunner, designs: Sequence[Design]) -> int:
    """Return 0 if a thread is enough."""
    return min(len(designs), tasks.most_workers) if sum(len(design.vms) for design in designs) > _MANY_VMS else 0


def start_workers(tasks: TaskRunner, designs: Sequence[Design]) -> None:
    """Start the processes ahead of a comparison, since starting takes about as long as assessing a variant."""
    if len(designs) > 1:
        tasks.start_workers(worker_count(tasks, designs), "designer.app.modes.compare.compare_job")
