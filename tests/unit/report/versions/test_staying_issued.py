"""An untouched version stays issued in later releases, however they word its results.

Release 0.8.0 wrote the file, with ``export --budget --issue 1.0``. It has two variants, saved scenarios with a movement
and with faults, a price list, a typed price, a further cost, a backup policy and own texts.
"""

import gzip
import json
from dataclasses import replace
from functools import cache
from pathlib import Path

import pytest

from designer.assessment.assess import assess
from designer.assets.translations import translator
from designer.base.texts import msg
from designer.model.project import Project
from designer.persistence.codec import decode, encode
from designer.persistence.migrations import v013_to_v014
from designer.report.document import DocumentWriter
from designer.report.sections.story.advice import ClientAdvice
from designer.report.subject import find_subject
from designer.report.versions import results
from designer.report.versions.change_lines import change_lines
from designer.report.versions.history import current_version
from designer.report.versions.issuing import issue_command
from designer.report.wording.outdated import missing_bases, with_bases
from designer.requirements.table import GROWTH
from tests.support.estates import estate
from tests.support.shipped import sample_project

FILE = gzip.decompress((Path(__file__).parents[3] / "released" / "issued-by-0.8.0.geocluster.gz").read_bytes())
SAMPLES = ["three-variants", "article", "quorum", "s2d-campus", "small-survivor", "lan-cut", "stretch-or-replicate"]


@cache
def opened():
    return decode(FILE, "old")


def subject_of(project):
    return find_subject(project, with_comparison=False)


def issued(project, version="1.0"):
    return issue_command(subject_of(project), version, "2027-02-01", ()).apply(project)


def reword_every_cell(monkeypatch):
    titled_results = results.titled_results

    def reworded(assessment):
        return {key: (msg("Result"), "other words") for key in titled_results(assessment)}

    monkeypatch.setattr(results, "titled_results", reworded)


def test_an_untouched_version_of_0_8_0_stays_issued_also_after_saving():
    saved = decode(encode(with_bases(opened(), missing_bases(opened()))), "saved")

    assert saved.document.text_bases
    assert [current_version(subject_of(project)).name for project in (opened(), saved)] == ["1.0", "1.0"]


@pytest.mark.every_case
def test_it_stays_issued_when_every_result_is_reworded(monkeypatch):
    reword_every_cell(monkeypatch)

    assert current_version(subject_of(opened())).name == "1.0"
    assert change_lines(subject_of(opened())) == ()


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("key", "text"),
    [
        ("site", "A site is lost: Automatic failover; 6 VMs; 2.2\u00a0min."),
        ("site", "A site is lost: Manual failover; 6 VMs; 2.1\u00a0min."),
        ("targets", "Targets: All met."),
    ],
)
def test_a_version_that_printed_other_values_is_a_draft(key, text):
    document = json.loads(FILE)
    for result in document["kept_baselines"][0]["issued"]["results"]:
        if (result["key"], result["language"]) == (key, "en"):
            result["text"] = text

    assert current_version(subject_of(decode(json.dumps(document).encode(), "old"))) is None


@pytest.mark.every_case
def test_a_version_of_today_is_compared_by_its_values_too(monkeypatch):
    project = issued(Project(designs=(estate("active-active", (2, 2), 4),)))
    (version,) = project.kept_baselines
    *others, link = version.issued.result_values
    corrected = version.evolve(issued=version.issued.evolve(result_values=(*others, link.evolve(count=99))))
    reword_every_cell(monkeypatch)

    assert current_version(subject_of(project)) == version
    assert current_version(subject_of(project.evolve(kept_baselines=(corrected,)))) is None


@pytest.mark.slow
@pytest.mark.parametrize("name", SAMPLES)
def test_the_values_that_are_read_from_the_words_are_those_computed(name, monkeypatch):
    project = sample_project(name)
    for design in project.designs:
        assessment = assess(design, project)
        printed = results.printed_results(assessment).items()
        stored = {"results": [{"key": key, "language": "en", "text": str(text)} for key, text in printed]}
        v013_to_v014.upgrade({"kept_baselines": [{"issued": stored}]})
        document = opened().kept_baselines[0].issued
        version = type(document).model_validate_json(json.dumps(stored | {"design": design.id}))

        with monkeypatch.context() as patch:
            reword_every_cell(patch)
            assert results.differing_results(version, assessment) == set(), printed


def sizing_caveat(subject):
    return ClientAdvice(DocumentWriter(subject, translator("en")).evidence).sizing_caveat


@pytest.mark.every_case
def test_an_issued_document_gains_no_caveat_when_a_later_release_sizes_differently():
    subject = subject_of(issued(Project(designs=(estate("active-active", (2, 2), 4),))))
    outdated = replace(subject, out_of_date=(subject.design,))

    assert sizing_caveat(outdated) is None
    assert sizing_caveat(replace(outdated, project=subject.project.evolve(title="Edited"))) is not None


@pytest.mark.every_case
def test_a_caveat_that_was_issued_stays():
    design = GROWTH.write(estate("active-active", (2, 2), 4), {"": 900})

    assert "out of date" in str(sizing_caveat(subject_of(issued(Project(designs=(design,))))))
