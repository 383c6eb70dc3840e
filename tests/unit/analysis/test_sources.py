"""What a step rests on is stated in words: nobody has the numbers of somebody else's papers at hand."""

import re
from functools import cache

import pytest

from designer.analysis.sources import SOURCES, cited
from designer.assets.loader import sample_names
from designer.assets.translations import translator
from designer.engine.run import run
from tests.support.sample_runs import sample_runs
from tests.support.shipped import sample_project


@cache
def sources_of_all_shipped_runs() -> frozenset[str]:
    found = set()
    for name in sample_names():
        project = sample_project(name)
        for scenario in sample_runs(name).values():
            design = project.main_design() if scenario.design is None else project.design(scenario.design)
            assert design is not None
            found |= {step.source for step in run(design, scenario).steps}
    return frozenset(found)


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "cs"])
def test_every_source_of_the_shipped_runs_is_words_with_titles(language):
    assert len(sources_of_all_shipped_runs()) > 10

    for source in sources_of_all_shipped_runs():
        words = translator(language).render(cited(source))
        assert "domain" not in words
        for number in re.findall(r"S\d+", source):
            assert f"{number} {SOURCES[number].title}" in words


@pytest.mark.parametrize(
    ("source", "words"),
    [
        (
            "docs/model/storage.md#decision-table row D6; S34",
            "storage decision table, row D6 and S34 Veritas: Cluster Server agents for EMC SRDF",
        ),
        ("docs/model/storage.md#decision-table row D6, docs/model/failures.md", "storage decision table, row D6"),
        (
            "docs/model/migration.md, docs/model/storage.md#decision-table rows D1, D3",
            "storage decision table, rows D1 and D3",
        ),
        ("docs/model/storage.md#decision-table", "storage decision table"),
        ("docs/model/migration.md; S17", "S17 Dell: Hyper-V R2 guide"),
        ("docs/model/memory.md (EJ)", "engineering judgement"),
        ("docs/model/migration.md", "engineering judgement"),
        ("docs/model/failures.md", "engineering judgement"),
        ("", "engineering judgement"),
    ],
)
def test_source_in_words(source, words):
    assert str(cited(source)) == words
