"""A setting is honoured or reported, and an entered latency limit replaces every assumed one."""

import pytest

from designer.analysis.finding import Severity
from designer.analysis.run import analyse
from designer.assessment.sizing_table import line_sizes
from designer.editing.fixes import fix_for
from designer.engine.run import run
from designer.infrastructure.topology.fibre import usual_rtt_us
from designer.model.array import PairState, ReplicationMode
from designer.model.mediator import Mediator
from designer.model.policy import FailoverPolicy, WithoutMediator
from designer.model.products import product_named, products_of
from designer.model.project import Project
from designer.model.storage.catalogue import OFFERED
from designer.model.value_kind import ValueKind
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.matrix import matrix, row
from tests.support.agreement import differences
from tests.support.designs import changed_all, with_settings
from tests.support.findings import found
from tests.support.product_designs import design_on
from tests.support.scripts import fails, repairs, script
from tests.support.shipped import sample_project

PUBLISHED_LIMITS = {"storage-replica", "s2d-stretch", "s2d-campus", "snapmirror-active-sync"}


def on(product_id):
    return design_on(product_named(product_id))


SETTINGS = {
    "no preference": lambda design: changed_all(design, "luns", no_preference=True),
    "domino": lambda design: changed_all(design, "luns", domino=True),
    "link limbo": lambda design: changed_all(design, "luns", link_limbo_ms=9000),
    "asynchronous": lambda design: changed_all(design, "luns", mode=ReplicationMode.ASYNC),
    "suspended": lambda design: changed_all(design, "luns", state=PairState.SUSPENDED),
    "group's policy": lambda design: changed_all(design, "groups", policy=FailoverPolicy.RESTRICT),
    "policy": lambda design: with_settings(design, "enabler", policy=FailoverPolicy.RESTRICT),
    "no takeover": lambda design: with_settings(design, "enabler", takeover_link_down=False),
    "latency limit": lambda design: with_settings(design, "generic_arrays", max_rtt_us=100),
    "product name": lambda design: with_settings(design, "generic_arrays", product_name="HyperMetro"),
    "both stop": lambda design: with_settings(design, "generic_arrays", without_mediator=WithoutMediator.BOTH_STOP),
    "I/O pause": lambda design: with_settings(design, "timings", io_pause_ms=90_000),
    "mirrored share": lambda design: design.evolve(witness=design.witness.evolve(mirrored=True)),
}


def results_of(design):
    cuts = [f"link:{link.id}" for link in design.replication_links]
    return (
        [product.label for product in products_of(design)],
        [finding.rule for finding in analyse(design) if finding.rule not in {"ST50", "ST15", "ST16"}],
        [(event.verdict.outcome, event.verdict.rto_us) for event in matrix(design)],
        [len(run(design, script(None, fails(cut), repairs(cut, 100))).steps) for cut in cuts],
    )


@pytest.mark.slow
@pytest.mark.parametrize("product", OFFERED, ids=lambda product: product.id)
def test_a_setting_is_reported_exactly_if_it_changes_no_result(product):
    design = design_on(product)
    usual = results_of(design)
    changed = {name: change(design) for name, change in SETTINGS.items()}

    assert found(design, "ST50") == []
    assert {name for name in changed if found(changed[name], "ST50")} == {
        name for name in changed if results_of(changed[name]) == usual
    }


def test_the_fixes_restore_the_design():
    design = on("storage-replica")
    changed = design.evolve(mediators=(Mediator(name="Mediator", site="site-w"),))
    for name in ("no preference", "group's policy", "policy", "I/O pause", "mirrored share"):
        changed = SETTINGS[name](changed)
    project, findings = Project(designs=(changed,)), found(changed, "ST50")
    for finding in findings:
        project = fix_for(project, design.id, "ST50", finding.subjects).apply(project)

    assert len(findings) == 5
    assert any("“No preferred side” has no effect" in str(finding.message) for finding in findings)
    assert project.designs == (design,)


@pytest.mark.every_case
def test_arrays_of_another_maker_can_race_so_that_all_vms_stop():
    """Hitachi GAD and IBM SVC: the array at S can win while the cluster stays at P."""
    design, event = on("active-active"), "link:link-replication+link:link-lan"
    racing = SETTINGS["no preference"](design)

    assert dict(row(design, event).verdict.branches)["primary"].outcome is Outcome.N
    assert dict(row(racing, event).verdict.branches)["primary"].outcome is Outcome.M_T
    assert (len(found(racing, "ST39")), found(racing, "ST50")) == (1, [])
    assert differences(racing, event) == []


@pytest.mark.parametrize("product_id", sorted({product.id for product in OFFERED} - PUBLISHED_LIMITS))
@pytest.mark.parametrize(("rtt_ms", "limit_ms"), [(4, 3), (12, 15)])
def test_an_entered_latency_limit_replaces_the_assumed_one(product_id, rtt_ms, limit_ms):
    design = changed_all(on(product_id), "replication_links", rtt_us=rtt_ms * 1000, distance_km=400)
    design = with_settings(design, "generic_arrays", max_rtt_us=limit_ms * 1000)
    exceeded = [str(finding.message) for finding in found(design, "ST13")]

    assert ["the limit given" in message for message in exceeded] == [True] * (rtt_ms > limit_ms)
    assert found(design, "ST14") + found(design, "ST50") == []


def test_an_entered_limit_is_that_of_asynchronous_volumes_if_there_are_no_others():
    design = changed_all(SETTINGS["asynchronous"](on("mirrorview-ce")), "replication_links", rtt_us=60_000)

    assert found(design, "ST13") == []  # 200 ms is assumed
    assert len(found(with_settings(design, "generic_arrays", max_rtt_us=50_000), "ST13")) == 1


def test_a_published_limit_stays_and_the_entered_one_is_reported():
    design = changed_all(on("storage-replica"), "replication_links", rtt_us=6000)
    design = with_settings(design, "generic_arrays", max_rtt_us=20_000)

    assert (len(found(design, "ST13")), len(found(design, "ST50"))) == (1, 1)


def test_a_write_latency_target_replaces_the_assumed_thresholds():
    design = changed_all(on("srdf-ce"), "replication_links", rtt_us=11_000)

    assert [finding.severity for finding in found(design, "ST15")] == [Severity.ERROR]
    assert found(with_settings(design, "targets", write_ms=15), "ST15") == []


def test_only_synchronous_volumes_have_a_write_latency():
    design = on("storage-replica")
    lagging = with_settings(SETTINGS["asynchronous"](design), "targets", write_ms=1)

    def has_latency(candidate):
        return any("Write latency" in str(size.title) for size in line_sizes(candidate))

    assert (has_latency(design), has_latency(lagging)) == (True, False)
    steps = run(lagging, script(None, fails("link:link-replication~latency=50"))).steps
    assert str(steps[-1].text) == "Host writes do not wait for Replication"


def test_the_automatic_latency_of_a_link_on_shorter_routes_is_no_setting():
    design = sample_project("three-variants").designs[0]
    automatic = changed_all(design, "replication_links", distance_km=200, rtt_us=usual_rtt_us(200), set_values=())
    typed = changed_all(automatic, "replication_links", set_values=(ValueKind.LATENCY,))

    assert (len(found(automatic, "ST50")), len(found(typed, "ST50"))) == (0, 1)
