"""Jobs that the program runs in stages or in worker processes, each as one call."""

from designer.analysis.availability.assess import assess_downtime, completed
from designer.comparison.compare import compare
from designer.comparison.overview import overview_of
from designer.engine.verify.explore import Findings, explore_task, tasks


def assess(design, reliability, assumptions=None):
    """Return the availability with its importance measures and double failures."""
    return completed(assess_downtime(design, reliability, assumptions))


def explore(design, *, faults=1):
    findings = Findings()
    for task in tasks(design, faults=faults):
        findings = findings.plus(explore_task(task))
    return findings


def overview(project):
    return overview_of(compare(project))
