"""What the architect wrote for release 0.9.0 is still printed, and is to check once where we have rewritten its text.

The file is the sample ``stretch-or-replicate``, in which 0.9.0 has reworded every passage of the high-level design and
of the slides as "Own words for" and its name.
"""

import gzip
import json
from functools import cache
from pathlib import Path

import pytest

from designer.editing.commands.templates import LoadTemplate
from designer.persistence.codec import decode, encode
from designer.persistence.template_file import load_company_template, save_template
from designer.report.wording.edits import confirming
from designer.report.wording.states import CheckReason
from tests.support.own_wording import printed, slide_texts, states_of, to_check, writer_of
from tests.support.shipped import sample_project

FILE = Path(__file__).parents[3] / "released" / "reworded-by-0.9.0.geocluster.gz"
pytestmark = pytest.mark.slow


def stored_file():
    return json.loads(gzip.decompress(FILE.read_bytes()))


def stored_passage(name):
    return next(passage for passage in stored_file()["document"]["passages"] if passage["name"] == name)


@cache
def reworded_by_0_9():
    return decode(gzip.decompress(FILE.read_bytes()), "old")


def with_only(*passages):
    file = stored_file()
    file["document"] |= {"passages": passages, "text_bases": []}
    return decode(json.dumps(file).encode(), "old")


def test_every_text_is_printed():
    passages = stored_file()["document"]["passages"]
    in_document = [passage for passage in passages if not passage["name"].startswith("slides/")]
    text = printed(reworded_by_0_9())
    deck = writer_of(reworded_by_0_9()).deck(lambda _share: None)

    assert len(in_document) > 80
    assert [passage["name"] for passage in in_document if passage["text"] not in text] == []
    assert "Own words for summary outcomes." in slide_texts(deck)["need"]


def test_only_the_wording_of_a_rewritten_text_is_to_check_and_only_once():
    project = reworded_by_0_9()
    flagged = [state for state in states_of(project).values() if state.is_to_check]
    for state in flagged:
        project = confirming(state, project).apply(project)

    assert "scope/covered" in {state.name for state in flagged}
    assert [state.name for state in flagged if state.replaced == state.passage.generated] == []
    assert to_check(decode(encode(project), "saved")) == set()


def test_a_text_whose_facts_were_stored_in_words_is_to_check():
    with_facts = stored_passage("scope/heading") | {"text": "Our 24 VMs", "facts": "24 VMs"}
    states = states_of(with_only(with_facts, stored_passage("storage/heading")))

    assert states["scope/heading"].check_reason is CheckReason.FACTS_CHANGED
    assert not states["storage/heading"].is_to_check


def test_a_hidden_passage_does_not_come_back_as_a_table():
    project = with_only(*(stored_passage(name) | {"text": ""} for name in ("summary/outcomes", "variants/diagrams")))
    shown, hidden = printed(with_only()), printed(project)
    description = project.designs[0].description

    assert ("The recovery figures are for" in shown, description in shown) == (True, True)
    assert ("The recovery figures are for" in hidden, description in hidden) == (False, False)
    assert to_check(project) == set()


def test_the_wording_of_an_older_template_is_printed(tmp_path):
    general = {"language": "en", "generated": "Long ago", "is_general": True, "facts": ""}
    passages = [
        general | {"name": "scope/covered", "text": "Our scope."},
        general | {"name": "networks/routing", "text": "Our routing."},
    ]
    path = tmp_path / "firm.json"
    path.write_text(json.dumps({"format": "geocluster/template", "passages": passages}), "utf-8")
    template = load_company_template(path)
    project = LoadTemplate(template).apply(sample_project("storage-replica"))
    save_template(template, path)

    assert "Our scope." in printed(project)
    assert "Our routing." in printed(project)
    assert to_check(project) == {"scope/covered"}
    assert load_company_template(path) == template
