"""A link that cannot carry the writes misses a target, and the outputs say what it needs and has."""

import re

import pytest

from designer.analysis.run import analyse
from designer.assessment.assess import Assessment
from designer.assessment.conclusion import status_sentence
from designer.assessment.requirement_table.row import RowId
from designer.assessment.requirement_table.table import judged_table
from designer.assessment.target_texts import result_sentence
from designer.assets.translations import translator
from designer.base.texts import ENGLISH
from designer.comparison.compare import compare
from designer.comparison.ranking.order import ranked
from designer.comparison.recommend import recommendation_of
from designer.comparison.summary import quotes
from designer.drawing.graphics.ruler import BundledRuler
from designer.model.project import Project
from designer.model.storage.catalogue import ACTIVECLUSTER, HYPER_V_REPLICA, OTHER_REPLICATION, STORAGE_REPLICA
from designer.planning.generate import generate
from designer.report.content import texts_in
from tests.support.client_facts import plain
from tests.support.designs import changed_all
from tests.support.documents import gather, summary_section
from tests.support.networked import Form, fresh, sound
from tests.support.set_values import with_link_rate
from tests.support.shipped import article_with_open_error
from tests.support.write_loads import with_vms, writing

pytestmark = pytest.mark.every_case

FORMS = (
    Form(ACTIVECLUSTER.id, 2, 2),
    Form(STORAGE_REPLICA.id, 2, 2),
    Form(HYPER_V_REPLICA.id, 2, 1),
    Form(OTHER_REPLICATION.id, 2, 1),
)


def with_writes(form, total_mib_s):
    design = sound(form)
    return generate(writing(design, total_mib_s / len(design.vms)))


def missed(design):
    return [check.id for check in Assessment(design).missed_targets]


@pytest.mark.parametrize("form", FORMS, ids=lambda form: form.product)
def test_a_link_below_the_average_writes_is_named_with_both_figures(form):
    """10 MiB/s are 84 Mbit/s before any margin."""
    enough = with_writes(form, 10)
    variant = Assessment(changed_all(with_link_rate(enough, 50), "replication_links", paths=1))
    evidence = gather(Project(designs=(variant.design,)), ENGLISH, BundledRuler())
    needed = plain(judged_table(variant).overall(RowId.BANDWIDTH).result).removeprefix("needs ")
    gap = f"needs {needed}, has 50 Mbit/s"

    assert (missed(enough), missed(variant.design)) == ([], ["bandwidth"])
    assert needed in plain(quotes.verdict(variant, judged_table(variant)).reason)
    assert list(map(plain, map(result_sentence, variant.missed_targets))) == [f"Link bandwidth: {gap}."]
    assert gap in plain(recommendation_of((variant,)).paragraph)
    summary = " ".join(map(plain, texts_in((summary_section(evidence),))))
    assert re.search(r"Bandwidth between the sites (?:Result )?needs \d+ Mbit/s\. Target: [^;]* 50 Mbit/s", summary)


@pytest.mark.parametrize(("rate_mbit", "is_short"), [(104, True), (105, False)])
def test_the_target_and_the_rule_turn_at_the_same_bandwidth(rate_mbit, is_short):
    """10 MiB/s are 83.9 Mbit/s; on 80 % of the link, 104.9."""
    design = with_link_rate(with_writes(FORMS[2], 10), rate_mbit)

    assert ("bandwidth" in missed(design)) is is_short
    assert any(finding.rule in {"HR02", "HR03"} for finding in analyse(design)) is is_short


def test_a_variant_whose_link_suffices_ranks_above_its_equal():
    enough = with_writes(FORMS[2], 10)
    slow = with_link_rate(enough, 100).evolve(id="slow")

    assert ranked((Assessment(slow), Assessment(enough)))[0].design is enough


def test_a_full_volume_misses_a_target_without_any_growth():
    assert missed(with_vms(fresh(FORMS[0]), disk_gib=9000)) == ["volumes-size"]


def test_the_articles_choice_meets_its_targets_with_its_error_named():
    comparison = compare(article_with_open_error())
    first = next(variant for variant in comparison.assessments if variant.design.id == comparison.recommendation.design)

    assert plain(status_sentence(first)) == (
        "2+1 meets every target; 2+1 has the error “SRDF/CE cannot manage MirrorView arrays”."
    )
    assert "SRDF/CE cannot manage MirrorView arrays" in plain(comparison.recommendation.deciding)
    assert "SRDF/CE" in translator("cs").render(quotes.verdict(first, judged_table(first)).reason)
