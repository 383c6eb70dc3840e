"""A document whose estimates may differ from those of an issued version is not that version.

Release 0.7.0 wrote the file, with ``import --nodes 2+2`` and ``export --budget --issue 1.0``. Its summary gave
"380,000 to 770,000 EUR", which the file does not keep.
"""

import gzip
from functools import cache
from pathlib import Path

import pytest

from designer.editing.requirements.commands import SetFact
from designer.persistence.codec import decode, encode
from designer.report.versions.change_lines import change_lines
from designer.report.versions.history import current_version, printed_details
from tests.support.client_facts import edited
from tests.support.evidence import subject_of
from tests.support.issued_projects import issued

FILE = Path(__file__).parents[3] / "released" / "issued-by-0.7.0.geocluster.gz"


@cache
def opened():
    return decode(gzip.decompress(FILE.read_bytes()), "old")


def changes(project):
    return " ".join(map(str, change_lines(subject_of(project))))


@pytest.mark.every_case
def test_todays_budget_is_printed_as_a_draft_of_the_next_version_which_says_why():
    details = printed_details(opened(), current_version(subject_of(opened())))

    assert (details.version, details.status) == ("1.1", "draft")
    assert "Version 1.0 was written with another release" in changes(opened())


@pytest.mark.every_case
def test_changes_do_not_claim_that_the_version_gave_no_amount():
    text = changes(edited(opened(), SetFact("two-plus-two", "growth", 400)))

    assert "Cost: not recorded → " in text
    assert "not fully priced" not in text


@pytest.mark.every_case
def test_a_version_stays_issued_while_its_estimates_stay():
    project = decode(encode(issued(opened(), "1.1")), "new")
    earlier, version = project.kept_baselines
    by_other_rates = version.evolve(issued=version.issued.evolve(estimates=(1,)))

    assert current_version(subject_of(project)).name == "1.1"
    assert current_version(subject_of(project.evolve(kept_baselines=(earlier, by_other_rates)))) is None
