"""Projects with an issued version, or with other document details."""

from designer.report.versions.issuing import issue_command
from tests.support.evidence import subject_of


def issued(project, version="1.0", date="2027-02-01", changes=(), *, design_id=None, **options):
    return issue_command(subject_of(project, design_id), version, date, changes, **options).apply(project)


def with_details(project, **fields):
    return project.evolve(document=project.document.evolve(**fields))
