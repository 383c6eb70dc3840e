"""Commands and documents say once, before any advice, that a variant is out of date."""

import json

import pytest

from designer.assets.translations import translator
from designer.drawing.graphics.ruler import BundledRuler
from designer.editing.requirements.out_of_date import out_of_date_designs
from designer.persistence.files import load
from designer.report.content import texts_in
from designer.report.sections.story.advice import ClientAdvice
from designer.report.slides.need import need_slide
from designer.report.slides.typesetter import SlideTypesetter
from designer.report.slides.wording import SlideWording
from tests.support.commands import in_process
from tests.support.documents import gather, summary_section

NOTE = "The automatic values of “2+1” are out of date."


@pytest.fixture(scope="module")
def stale(tmp_path_factory):
    file = tmp_path_factory.mktemp("stale") / "p.geocluster"
    in_process("new", file, "--nodes", "2+1", "--era", "2025", "--storage", "activecluster", "--witness", "third")
    assert not out_of_date_designs(load(file), None)
    in_process("update", file, "-o", file, "--resize")
    in_process("update", file, "-o", file, "--growth", "900")
    return file


@pytest.mark.parametrize(
    "words",
    [
        "check",
        "compare",
        "update -o q.geocluster",
        "report -o t.xlsx",
        pytest.param("export -o out", marks=pytest.mark.release),
    ],
)
def test_a_command_says_it_first_and_once(stale, tmp_path, words):
    done = in_process(*words.split(), stale, cwd=tmp_path)

    text = " ".join((done.stdout + done.stderr).decode().split())
    assert text.startswith(NOTE)
    assert text.count("out of date") == text.count("update --follow") == 1


@pytest.mark.every_case
def test_json_lists_the_variant_until_its_values_follow(stale, tmp_path):
    def answer(*words):
        return json.loads(in_process(*words, "--json", cwd=tmp_path).stdout)

    assert answer("compare", stale)["out_of_date"] == ["two-plus-one"]
    assert answer("update", stale, "-o", "q.geocluster")["variants"][0]["too_small"]
    assert not answer("update", stale, "-o", "q.geocluster", "--follow")["variants"][0]["too_small"]
    assert answer("compare", "q.geocluster")["out_of_date"] == []


@pytest.mark.every_case
def test_the_client_reads_it_before_the_advice(stale):
    evidence = gather(load(stale), translator("en"), BundledRuler())
    caveat = "The sizing is out of date, so costs and advice may change."

    summary = " ".join(map(str, texts_in((summary_section(evidence),))))
    advice = ClientAdvice(evidence)
    slide = need_slide(advice, SlideWording(advice), SlideTypesetter(evidence.translator, evidence.ruler))

    assert summary.index(caveat) < summary.index("We recommend")
    assert slide.parts[-1].paragraphs[0].text == caveat
