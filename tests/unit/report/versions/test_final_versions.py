"""A version is Final only in the release that issued it. Any other prints a draft, and keeps the version's record.

Release 0.8.0 wrote the file, with ``export --budget --issue 1.0``. It has two variants, saved scenarios with a movement
and with faults, a price list, a typed price, a further cost, a backup policy and own texts.
"""

import gzip
import json
from functools import cache
from pathlib import Path

import pytest

from designer import __version__
from designer.assessment.requirement_table.row import RowId
from designer.assessment.requirement_table.table import requirement_table
from designer.assets.translations import translator
from designer.model.note import Waiver
from designer.model.policy import EnablerProduct
from designer.model.project import Project
from designer.model.project_data.register import DocumentDetails, DocumentStatus
from designer.persistence.codec import decode, encode
from designer.persistence.files import load
from designer.planning.blueprint import Blueprint, build
from designer.report.document import DocumentWriter
from designer.report.subject import find_subject
from designer.report.versions.change_lines import change_lines
from designer.report.versions.change_rows import cells_of
from tests.support.commands import in_process
from tests.support.designs import with_settings
from tests.support.estates import estate
from tests.support.evidence import subject_of
from tests.support.issued_projects import issued
from tests.support.tiers import ERP, TEST, tiered

FILE = gzip.decompress((Path(__file__).parents[3] / "released" / "issued-by-0.8.0.geocluster.gz").read_bytes())


@cache
def opened():
    return decode(FILE, "old")


def cover_of(project, **options):
    details = DocumentWriter(find_subject(project, with_comparison=False, **options), translator("en")).subject.project
    return details.document.version, details.document.status


def recalculated(project):
    return [cells_of(line) for line in change_lines(subject_of(project)) if cells_of(line)]


def small_project(**details):
    return Project(designs=(estate("active-active", (2, 2), 4),), document=DocumentDetails(**details))


def test_a_version_of_an_earlier_release_is_a_draft_of_the_next():
    assert cover_of(opened()) == ("1.1", "draft")


def test_its_record_stays_whole():
    stored = json.loads(FILE)["kept_baselines"][0]["issued"]

    (saved,) = json.loads(encode(opened()))["kept_baselines"]

    kept = ("design", "customer", "author", "fingerprint", "budget", "estimates", "changes")
    assert [saved["issued"][key] for key in kept] == [stored[key] for key in kept]
    assert [result["text"] for result in saved["issued"]["results"]] == [result["text"] for result in stored["results"]]


def test_a_version_is_final_only_in_the_release_that_issued_it(monkeypatch):
    project = decode(encode(issued(small_project())), "saved")

    assert project.kept_baselines[0].issued.release == __version__
    assert cover_of(project) == ("1.0", "final")
    monkeypatch.setattr("designer.report.issued.__version__", "99.0.0")
    assert cover_of(project) == ("1.1", "draft")


@pytest.mark.slow
def test_the_commands_say_why_until_the_next_version_is_issued(tmp_path):
    (file := tmp_path / "old.geocluster").write_bytes(FILE)
    in_process("update", file, "-o", file, "--confirm-text", "summary/diagram")  # its generated text was rewritten
    runs = (
        ("report", file, "-o", tmp_path / "tables.xlsx"),
        ("export", file, "-o", tmp_path / "draft"),
        ("export", file, "-o", tmp_path / "next", "--issue", "1.1"),
    )

    has_notice = [b"another release of the program issued version 1.0" in in_process(*words).stderr for words in runs]

    assert has_notice == [True, True, False]
    assert cover_of(load(file)) == ("1.1", "final")


def test_a_final_that_was_entered_is_for_review():
    project = small_project(status=DocumentStatus.FINAL)
    stored = json.dumps(json.loads(encode(project)) | {"schema": 15}).encode()

    assert decode(stored, "old").document.status == cover_of(project)[1] == "for-review"


def test_a_waiver_that_expires_after_the_issue_changes_nothing():
    design = with_settings(build(Blueprint(2, 1)), "enabler", product=EnablerProduct.SRDF_CE)
    waived = design.evolve(waivers=(Waiver(rule="ST01", reason="Being replaced.", expires="2027-06-30"),))
    project = issued(Project(designs=(waived,)))

    assert not find_subject(project, with_comparison=False, today="2028-01-01").assessment.expired_waivers
    assert cover_of(project, today="2028-01-01") == ("1.0", "final")
    assert find_subject(project.evolve(title="Edited"), with_comparison=False, today="2028-01-01").assessment.errors


def with_stored_site(project, text, **values):
    """Return the project as if another release had issued it, with another result for a lost site."""
    document = json.loads(encode(project))
    stored = document["kept_baselines"][0]["issued"]
    stored["release"] = "99.0.0"
    for result in stored["results"]:
        if result["key"] == "row-site":
            result["text"] = f"Site: {text}."
    for result in stored["result_values"]:
        if result["key"] == "row-site":
            result.update(values)
    return decode(json.dumps(document).encode(), "saved")


@pytest.mark.every_case
def test_results_that_a_version_defined_otherwise_are_no_changes():
    assert recalculated(opened()) == []


@pytest.mark.every_case
def test_a_reworded_result_is_not_called_recalculated():
    assert recalculated(with_stored_site(issued(small_project()), "other words")) == []


@pytest.mark.every_case
@pytest.mark.parametrize("values", [{"times_s": [86_400]}, {"outcome": "restore"}])
def test_a_result_that_had_other_values_is_recalculated(values):
    ((title, before, _),) = recalculated(with_stored_site(issued(small_project()), "a day", **values))

    assert (str(title), str(before)) == ("A site is lost (recalculated)", "a day")


@pytest.mark.every_case
def test_the_old_figure_is_that_of_the_tiers_which_must_survive():
    """The backup tier's 20 VMs start last, so the downtime of all VMs is longer than the one that the summary gives."""

    def with_protected(count):
        design = estate("active-active", (2, 2), 24)
        return tiered(design, (ERP, slice(count)), (TEST, slice(count, 24)))

    first = issued(Project(designs=(with_protected(4),)))
    summarised = requirement_table(subject_of(first).assessment).overall(RowId.SITE).figures

    rows = recalculated(first.evolve(designs=(with_protected(24),)))

    (before,) = (before for title, before, _ in rows if str(title) == "A site is lost")
    assert summarised.tiers == ("ERP",)
    assert f"automatically, in {summarised.downtime}" in str(before)
