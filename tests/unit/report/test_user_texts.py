"""What wants to be translated for a document in a second language."""

import re

import pytest

from designer.assets.samples import SAMPLES
from designer.assets.translations import translator
from designer.comparison.compare import compare
from designer.drawing.graphics.marks import texts_of as labels_of
from designer.drawing.graphics.ruler import BundledRuler
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, build
from designer.report.content import Commands, Figure, Landscape, Section, Storyboard, texts_in, walk
from designer.report.profile import Profile
from designer.report.user_texts import default_name_translations, own_texts
from tests.support.documents import assemble, gather
from tests.support.shipped import sample_project


def test_a_variant_s_label_is_asked_for_only_where_it_has_words():
    labels = {"a": "2+1", "b": "2+1 with share"}
    designs = tuple(build(Blueprint(2, 1)).evolve(id=one, label=label) for one, label in labels.items())

    assert own_texts(Project(title="", designs=designs)) == ("2+1 with share",)


@pytest.mark.parametrize("name", [sample.name for sample in SAMPLES])
def test_the_samples_say_everything_in_czech(name):
    project = sample_project(name)

    assert set(own_texts(project)) <= set(project.document.own_words("cs"))


@pytest.mark.slow
def test_reasons_speak_of_variants_in_the_document_s_language():
    project = sample_project("quorum")
    czech = translator("cs").knowing(project.document.own_words("cs"))

    reasons = " ".join(czech.render(reason) for reason in compare(project).recommendation.reasons)

    assert "2+1 s witness, P2 bez hlasu" in reasons
    assert "with share" not in reasons
    assert "with FSW" not in reasons


DEFAULT_NAMES = re.compile(
    r"(?:Primary|Secondary|Third) site|File share witness|Witness disk|Mediator|(?:Path|Array) [PS]\b"
    r"|(?<![-/\w])Replication\b(?! [AB]\b)"
)


def printed_texts(document, czech):
    """Everything but the commands, which use the names that the cluster has."""
    scenes = [document.cover.picture]
    for block in walk(document.blocks):
        if isinstance(block, Section):
            yield czech.render(block.title)
        elif not isinstance(block, Commands | Landscape):
            yield from map(czech.render, texts_in((block,)))
        if isinstance(block, Figure | Storyboard):
            scenes += [block.scene] if isinstance(block, Figure) else [frame.scene for frame in block.frames]
    yield from (label.text for scene in scenes for label, _ in labels_of(scene.marks))


@pytest.mark.slow
@pytest.mark.parametrize("name", ["article", "active-active", "storage-replica", "s2d-campus", "quorum"])
def test_czech_documents_have_no_english_default_name(name):
    project = sample_project(name)
    czech = translator("cs").knowing(default_name_translations(translator("cs")) | project.document.own_words("cs"))
    evidence = gather(project, czech, BundledRuler())

    documents = [assemble(evidence, profile, "") for profile in (Profile.HLD, Profile.LLD)]

    texts = {text.replace("\u00a0", " ") for document in documents for text in printed_texts(document, czech)}
    assert any("Witness" in text or "lokalita" in text for text in texts)
    assert sorted(filter(DEFAULT_NAMES.search, texts)) == []
