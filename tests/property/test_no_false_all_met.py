"""No output says that a variant meets every target if Requirements calls it too small, or without naming its errors."""

import re

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from designer.analysis.run import RULES, analyse
from designer.assessment.assess import Assessment
from designer.assessment.fit import FitState, fit_of
from designer.assets.translations import translator
from designer.drawing.graphics.ruler import BundledRuler
from designer.model.project import Project
from designer.model.storage.catalogue import (
    ACTIVECLUSTER,
    HYPER_V_REPLICA,
    NO_REPLICATION,
    OTHER_REPLICATION,
    STORAGE_REPLICA,
)
from designer.persistence.files import save
from designer.report.content import texts_in
from tests.support.commands import in_process
from tests.support.designs import changed_all, with_settings
from tests.support.documents import gather, summary_section
from tests.support.improvements import best_improvement
from tests.support.networked import Form, sound
from tests.support.set_values import with_link_rate
from tests.support.tiers import STANDARD, tiered
from tests.support.write_loads import with_vms, writing

pytest.importorskip("PySide6.QtWidgets", exc_type=ImportError)
from designer.app.dialogs.export.export_jobs import review_export
from designer.app.modes.document.document_job import DocumentOrder

CLAIMS = {
    "en": re.compile(r"(?<!no variant )(?<!does not )meets? (every target|all targets)|all met|met, \d", re.IGNORECASE),
    "cs": re.compile(r"\bsplň\w+ všechny cíle|všechny cíle splňuje|všechny splněny|splněny, ale", re.IGNORECASE),
}
STRETCHED, WITH_LOGS = Form(ACTIVECLUSTER.id, 2, 2), Form(STORAGE_REPLICA.id, 2, 2)
REPLICA, OTHER_PRODUCT = Form(HYPER_V_REPLICA.id, 2, 1), Form(OTHER_REPLICATION.id, 2, 1)
ONE_SITE = Form(NO_REPLICATION.id, 2, 0)


def slow_link(design):
    return with_link_rate(writing(design, 20.0), 100)


def no_spare_path(design):
    """Each of two paths carries the writes only together with the other."""
    return changed_all(writing(design, 10.0), "replication_links", rate_mbit=1000, paths=2)


def small_nodes(design):
    return changed_all(design, "nodes", memory_mib=24 * 1024)


def growth(design):
    return with_settings(design, "requirements", workload_growth_percent=300, vcpus_per_core=4)


def full_volumes(design):
    return with_vms(design, disk_gib=9000)


def small_arrays(design):
    return changed_all(design, "arrays", usable_gib=10)


def owned_links(design):
    return changed_all(changed_all(design, "replication_links", owned=True), "network_links", owned=True)


def vm_without_replica(design):
    design = tiered(design, (STANDARD, slice(1)))
    return design.evolve(vms=(*design.vms[:-1], design.vms[-1].evolve(replicated=design.replica is None)))


def duplicate_names(design):
    return changed_all(design, "nodes", name="HV01")


FLAWS = (
    slow_link, no_spare_path, small_nodes, growth, full_volumes, small_arrays, owned_links, vm_without_replica,
    duplicate_names,
)  # fmt: skip


def outputs(project, language, folder):
    """Return the text of each output that judges the project's one variant."""
    words, (design,) = translator(language), project.designs
    evidence = gather(project, words, BundledRuler())
    save(project, folder / "p.geocluster")
    command = ("compare", folder / "p.geocluster", "--language", language)
    texts = {
        "Requirements": fit_of(Assessment(design)).lines,
        "Export": [item.text for item in review_export(project, DocumentOrder(), "").open_points],
        "summary": texts_in((summary_section(evidence),)),
        "compare": (in_process(*command).stdout.decode(),),
        "JSON": (in_process(*command, "--json").stdout.decode(),),
    }
    return {name: " ".join(" ".join(map(words.render, parts)).split()) for name, parts in texts.items()}


def error_titles(design, language):
    broken = {finding.rule for finding in analyse(design) if finding.is_open_error}
    return [" ".join(translator(language).render(rule.title).split()) for rule in RULES if rule.id in broken]


def claiming(texts, language):
    return {name: text for name, text in texts.items() if CLAIMS[language].search(text)}


@pytest.mark.every_case
@settings(max_examples=5)
@given(
    form=st.sampled_from((STRETCHED, WITH_LOGS, REPLICA, OTHER_PRODUCT, ONE_SITE)),
    flaws=st.lists(st.sampled_from(FLAWS), min_size=1, max_size=2),
    language=st.sampled_from(list(CLAIMS)),
)
@example(form=STRETCHED, flaws=[slow_link, owned_links], language="en")
@example(form=WITH_LOGS, flaws=[no_spare_path], language="cs")
@example(form=OTHER_PRODUCT, flaws=[slow_link], language="cs")
@example(form=REPLICA, flaws=[vm_without_replica], language="en")
@example(form=ONE_SITE, flaws=[full_volumes], language="en")
@example(form=REPLICA, flaws=[duplicate_names], language="cs")
def test_a_claim_to_meet_every_target_is_true_and_names_the_errors(tmp_path_factory, form, flaws, language):
    design = sound(form)
    for flaw in flaws:
        design = flaw(design)

    texts = outputs(Project(designs=(design,)), language, tmp_path_factory.mktemp("claims"))

    for name, text in claiming(texts, language).items():
        is_of_suggestion = re.search("would meet every target|by splnila všechny cíle", text)
        praised = best_improvement(design).design if is_of_suggestion else design
        assert fit_of(Assessment(praised)).state is not FitState.TOO_SMALL, (name, text)
        assert all(title in text for title in error_titles(praised, language)), (name, text)


@pytest.mark.every_case
@pytest.mark.parametrize(("form", "language"), [(STRETCHED, "en"), (REPLICA, "cs"), (ONE_SITE, "cs")])
def test_the_architects_outputs_make_the_claim_of_a_sound_variant(tmp_path, form, language):
    """So the patterns above do find it. Export and the summary only list what is open."""
    texts = outputs(Project(designs=(sound(form),)), language, tmp_path)

    assert set(claiming(texts, language)) == set(texts) - {"Export", "summary"}
