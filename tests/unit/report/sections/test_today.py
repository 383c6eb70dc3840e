"""The review of Today, the document of a variant that changes it, and that of a new cluster beside it."""

import re
from copy import replace
from functools import cache
from io import BytesIO
from math import ceil
from random import Random

import pytest
from pypdf import PdfReader

from designer.analysis.finding import Finding, Severity
from designer.assessment.assess import Assessment
from designer.assessment.available_bandwidth import steady_traffic
from designer.assessment.failure_names import PartClass, class_name
from designer.assessment.requirement_table.condition_rows import row_judging
from designer.assessment.requirement_table.move_rows import evacuation_row
from designer.assessment.requirement_table.row import RowId, Status
from designer.assessment.requirement_table.table import judged_table
from designer.assessment.review.causes import review_causes
from designer.assets.translations import translator
from designer.base.texts import msg
from designer.comparison.assumptions import assumptions_of
from designer.comparison.plan.steps import plan_of
from designer.comparison.recommend import nothing_ranked_text
from designer.costs.materials import local_cables
from designer.editing.commands.elements import RemoveElements
from designer.editing.commands.properties import SetClusterSetting, SetProperty
from designer.editing.commands.reshape import AddVariant
from designer.editing.commands.today import MarkToday
from designer.editing.commands.variants import DuplicateDesign
from designer.editing.requirements.equipment_texts import equipment_text, owned_items
from designer.editing.requirements.table import WRITE_RATE
from designer.infrastructure.topology.carriers import carried_links
from designer.model.era import Era
from designer.model.link import LinkProtocol
from designer.model.prices import NO_PRICES
from designer.model.project import Project
from designer.model.project_data.estate import ClusterSummary, EstateSummary
from designer.model.set_values import as_set
from designer.model.value_kind import ValueKind
from designer.planning.generate import generate
from designer.report.chapter import Chapter
from designer.report.content import Cell, Section, Table, texts_in, walk
from designer.report.document import report
from designer.report.fonts.ruler import FallbackRuler
from designer.report.handover.export import export_handover
from designer.report.handover.order import Deliverable, HandoverOrder
from designer.report.profile import Profile
from designer.report.sections.bill.table import bill_table
from designer.report.sections.hld.purchase import purchase_section
from designer.report.sections.hld.scope import current_state_section
from designer.report.sections.story.advice import ClientAdvice
from designer.report.sections.story.review import cost_text, leading_causes
from designer.report.slides.wording import SlideWording
from designer.runbook.assemble import assemble as runbook_of
from tests.support.designs import changed, changed_all
from tests.support.documents import assemble, gather
from tests.support.findings import found
from tests.support.network_designs import with_port
from tests.support.shipped import sample_project
from tests.support.switched import on_iscsi
from tests.support.today import (
    COPY_ID,
    TODAY_ID,
    edited,
    grown_cluster,
    seeded_today,
    with_copy,
    with_faults,
    with_today,
)

NEW_ID = "three-plus-three"


@cache
def project():
    memory = (SetProperty(COPY_ID, key, "memory_mib", 512 * 1024) for key in ("s1", "s2"))
    period = SetClusterSetting(COPY_ID, "resiliency.period_s", 10)
    return edited(with_copy(), *memory, period, AddVariant(TODAY_ID, 3, 3))


@cache
def chapters(design_id):
    """The high-level design's chapters by their titles. Today is picked for itself, and the others have the star."""
    is_review = design_id == TODAY_ID
    starred = project() if is_review else project().evolve(recommended=design_id)
    evidence = gather(starred, translator("en"), FallbackRuler(), design_id=design_id if is_review else None)
    blocks = assemble(evidence, Profile.HLD, "").blocks
    return {str(block.title): block for block in blocks if isinstance(block, Section)}


def rows_of(chapter, name):
    table = next(block for block in walk((chapter,)) if isinstance(block, Table) and block.name.endswith(name))
    rows = (row for row in table.rows if isinstance(row, tuple))
    return [[str(cell.text if isinstance(cell, Cell) else cell) for cell in row] for row in rows]


def text_of(chapter):
    return " ".join(map(str, texts_in((chapter,))))


@pytest.mark.parametrize("design_id", [TODAY_ID, COPY_ID, NEW_ID])
def test_current_state_has_todays_memory_witness_and_resiliency_findings(design_id):
    causes = review_causes(Assessment(project().today))
    assert {"ME01", "QU02", "CL24"} <= {finding.rule for cause in causes for finding in cause.findings}

    rows = rows_of(chapters(design_id)[str(Chapter.CURRENT_STATE.heading)], "today-rows")

    assert [row[1] for row in rows] == [str(cause.explanation) for cause in causes]


def test_the_summary_the_chapter_and_the_slides_give_the_same_causes_remedies_and_costs():
    review = chapters(TODAY_ID)
    in_summary = rows_of(review["Summary"], "open-points")
    (table,) = (block for block in walk((review["Current state"],)) if block.name.endswith("today-rows"))
    in_chapter = [[str(title.text), str(remedy.text), str(remedy.note)] for title, _, remedy in table.rows]
    evidence = gather(project(), translator("en"), FallbackRuler(), design_id=TODAY_ID)
    on_slide = SlideWording(ClientAdvice(evidence)).lines("decision/open-points")

    assert len(in_summary) > 2
    assert in_summary == in_chapter[: len(in_summary)]
    assert all(part in str(item) for row, item in zip(in_summary[:3], on_slide, strict=False) for part in row)


def test_the_summary_of_a_review_tells_the_loss_of_a_server_and_of_each_site():
    server, primary, secondary = rows_of(chapters(TODAY_ID)["Summary"], "results")

    assert "server" in server[0]
    assert re.match(r"all 40\sVMs stop", primary[1])  # its witness is there
    assert "secondary" in secondary[0]


def test_added_memory_is_priced_only_with_an_indicative_budget():
    cause = next(cause for cause in review_causes(Assessment(project().today)) if cause.key == "memory")
    sizes = zip(cause.cost.before.nodes, cause.cost.after.nodes, strict=True)
    euros = 20 * sum(after.memory_mib - before.memory_mib for before, after in sizes) / 1024  # the rate for 1 GiB
    evidence = gather(project(), translator("en"), FallbackRuler(), design_id=TODAY_ID)
    without_budget = project().evolve(document=project().document.evolve(indicative_budget=False))

    assert int(re.sub(r"\D", "", str(cost_text(cause, evidence)))) == pytest.approx(euros, rel=0.05)
    assert not re.search(r"\d", str(cost_text(cause, replace(evidence, project=without_budget))))


def test_a_review_has_no_options_implementation_bill_or_decision():
    review = chapters(TODAY_ID)

    assert not {"Options considered", "Implementation", "What to buy and to provide"} & review.keys()
    assert not [block for block in walk((review["Summary"],)) if block.name.endswith(("decision", "price"))]


def test_implementation_of_a_change_is_its_list_with_the_cost():
    implementation = chapters(COPY_ID)["Implementation"]

    period, memory, test = rows_of(implementation, "changes")

    assert [period[-1], memory[-1], test[-1]] == ["–", "about 13,000\u00a0EUR", "–"]  # 2 × 320 GiB × 20 EUR
    assert text_of(implementation).count("Rollback: ") == 3
    assert "192\u00a0GiB → 512\u00a0GiB" in text_of(implementation)
    assert "4\u00a0min → 10\u00a0s" in text_of(implementation)
    assert [block.name.rpartition("/")[2] for block in implementation.blocks] == ["conclusion", "changes", "results"]


def test_the_options_and_the_results_count_the_same_design_errors():
    """Today has two errors, but the missed requirement for memory already tells one of them."""
    options, results = (
        next(row for row in rows_of(chapters(COPY_ID)[title], name) if row[0] == "Design errors")
        for title, name in (("Options considered", "comparison"), ("Implementation", "results"))
    )

    assert int(results[1]) > 0
    assert results[1:3] == [re.sub(r"\D", "", cell) or "0" for cell in options[1:3]]


def test_a_new_cluster_is_still_built_and_the_vms_move():
    assert rows_of(chapters(NEW_ID)["Implementation"], "waves")


def test_options_begin_with_today_and_give_money():
    _targets, _servers, cost, *_ = rows_of(chapters(COPY_ID)["Options considered"], "comparison")

    assert cost[1:3] == ["Nothing is bought", "8,500 to 18,000\u00a0EUR"]  # 12,800 EUR, a third lower and higher
    assert cost[3].endswith("EUR")


def test_the_runbook_of_a_cluster_that_exists_only_operates_it():
    as_new = [procedure.title for procedure in runbook_of(grown_cluster()).procedures]

    for design in project().designs[:2]:
        titles = [procedure.title for procedure in runbook_of(design).procedures]
        assert titles
        assert titles == as_new[-len(titles) :] != as_new


@pytest.mark.slow
@pytest.mark.parametrize("design_id", [TODAY_ID, COPY_ID])
def test_every_document_can_be_written(design_id):
    words = translator("cs")
    for kind in ("docx", "xlsx", "pptx"):
        assert report(project(), translator=words, design_id=design_id, kind=kind)[:2] == b"PK"
    for profile in Profile:
        written = report(project(), translator=words, design_id=design_id, profile=profile, also=tuple(Chapter))
        assert "Xeon" not in "".join(page.extract_text() for page in PdfReader(BytesIO(written)).pages)


@pytest.mark.parametrize(("failed", "row_id"), [("switch-p-a", RowId.COMPONENT), ("site-p", RowId.SITE)])
def test_an_outage_is_explained_only_in_the_row_of_its_own_failure(failed, row_id):
    outage = Finding("SF02", Severity.WARNING, (failed, "vm-01"), msg("Today"), msg("Today"))

    assert row_judging(project().today, outage) is row_id


def test_a_link_that_stops_vms_is_not_answered_with_memory():
    second_links = tuple(link.id for link in project().today.network_links[1:])
    weak = edited(project(), RemoveElements(TODAY_ID, second_links), SetProperty(TODAY_ID, "witness", "site", "site-s"))

    (row,) = judged_table(Assessment(weak.today)).of(RowId.COMPONENT)

    assert row.status is Status.MISSED
    assert weak.today.name_of("link-lan") in str(row.action)


def test_a_copy_of_today_with_mixed_cpus_changes_nothing_until_it_is_edited():
    families = {"p1": "Xeon Gold 6500", "s2": "Xeon E5-2600 v4"}
    mixed = edited(project(), *(SetProperty(TODAY_ID, key, "cpu_family", name) for key, name in families.items()))
    copied = edited(mixed.evolve(designs=(mixed.today,)), DuplicateDesign(TODAY_ID))

    assert plan_of(copied.designs[1], copied.today).steps == ()


def test_a_witness_at_a_cluster_site_is_not_called_the_third_site():
    today = project().today
    assert today.witness.site != today.mediator.site

    assert "third site" not in str(class_name(today, ((PartClass.ARBITER,),)))


@pytest.mark.parametrize(("date", "is_open"), [("2026-12-31", False), ("2027-01-08", True), ("2028-01-01", True)])
def test_the_end_of_support_of_windows_server_2016_is_an_open_point_of_today_from_2027(date, is_open):
    today = project().today
    old = today.evolve(nodes=tuple(node.evolve(os=Era.W2016) for node in today.nodes))

    assert any(row.is_open_point for row in judged_table(Assessment(old, today=date)).of(RowId.WINDOWS)) == is_open


@pytest.mark.slow
def test_the_draft_of_an_improvement_does_not_replace_the_review(tmp_path):
    for design_id in (TODAY_ID, COPY_ID):
        export_handover(project(), HandoverOrder(tmp_path, {Deliverable.HLD: ("pdf",)}, design_id=design_id))

    assert sorted(path.name for path in tmp_path.glob("*.pdf")) == ["hld.pdf", "review-hld.pdf"]


@pytest.mark.slow
def test_issuing_a_review_puts_its_drafts_away(tmp_path):
    order = HandoverOrder(tmp_path, {Deliverable.HLD: ("pdf",)}, design_id=TODAY_ID)
    export_handover(project(), order)

    export_handover(project(), replace(order, version="1.0"))

    assert [path.name for path in tmp_path.glob("*.pdf")] == ["hld.pdf"]
    assert [path.name for path in tmp_path.glob("draft*/*.pdf")] == ["review-hld.pdf"]


@pytest.mark.slow
@pytest.mark.parametrize(("seed", "language"), [(29, "cs"), (29, "en"), (7, "cs"), (10, "cs")])
def test_the_summary_of_a_review_with_many_causes_fits_one_page(seed, language):
    today, words = with_faults(seeded_today(seed), Random(seed)), translator(language)

    written = report(Project(designs=(today,)), translator=words, design_id=today.id)

    after_summary = PdfReader(BytesIO(written)).pages[3].extract_text()
    assert f"2 {words.render(Chapter.SCOPE.heading)}" in " ".join(after_summary.split())[:120]


def recorded(design):
    return edited(Project(designs=(design.evolve(id=TODAY_ID),)), MarkToday(TODAY_ID, "Today"))


def row_of(design, row_id):
    return judged_table(Assessment(design)).overall(row_id)


@cache
def with_one_switch_and_link():
    design = changed_all(grown_cluster(), "replication_links", protocol=LinkProtocol.IP, shares_routes=True)
    return edited(recorded(design), RemoveElements(TODAY_ID, ("switch-s-b", design.network_links[1].id))).today


def test_a_lone_switch_and_a_lone_link_are_one_finding_each():
    today = with_one_switch_and_link()

    switch, link = (finding for rule in ("NE06", "NE07", "NE08", "QU14", "ST17") for finding in found(today, rule))

    assert "only one switch at the secondary site" in str(switch.message)
    assert today.name_of("link-lan") in str(switch.message)
    assert "only one link" in str(link.message)


def test_a_lone_switch_and_a_lone_link_reach_the_summary():
    causes = leading_causes(Assessment(with_one_switch_and_link()))

    assert {"NE06", "QU14"} <= {cause.key for cause in causes}


def test_replication_over_the_routes_gains_from_a_faster_route():
    today = with_one_switch_and_link()

    (link,) = carried_links(changed(today, "network_links", "link-lan", rate_mbit=400_000))

    assert link.rate_mbit == 400_000


def test_the_bandwidth_row_names_the_slower_route():
    uneven = changed(project().today, "network_links", "link-lan", rate_mbit=100)
    uneven = changed_all(uneven, "replication_links", protocol=LinkProtocol.IP, shares_routes=True)

    row = row_of(uneven, RowId.BANDWIDTH)

    assert "slower route" in str(row.whole_result)
    assert str(row.action).startswith(f"Upgrade {uneven.name_of('link-lan')} to")


def test_the_memory_action_names_the_servers_that_its_own_failure_leaves_short():
    """The VMs fit on 2 × 512 GiB but not on 2 × 192, and the witness is lost with the primary site."""
    today = project().today
    with_quorum = today.evolve(witness=today.witness.evolve(site=today.mediator.site))

    assert str(row_of(with_quorum, RowId.SITE).action) == "Add memory to S1 and S2, or order more servers"
    assert str(row_of(today, RowId.SITE).action) == "Add memory to S1 and S2; recovery will still be manual"
    assert str(row_of(today, RowId.MEMORY).action) == "Add memory to S1 and S2, or order more servers"
    assert "GiB short" in str(row_of(today, RowId.MEMORY).detail)


def test_only_a_review_has_todays_actions_and_gives_each_once():
    review, plan = (rows_of(chapters(key)["Current state"], "today-rows") for key in (TODAY_ID, COPY_ID))
    remedies = [remedy for _, _, remedy in review]

    assert plan == [row[:2] for row in review]
    assert len(set(remedies)) == len(remedies)


def test_links_that_are_ordered_for_assumed_writes_ask_to_confirm_the_write_rate():
    """The routes have a fifth more than is needed, so they suffice, but would not for twice the writes."""
    busy = changed_all(grown_cluster(), "replication_links", protocol=LinkProtocol.IP, shares_routes=True)
    busy = generate(busy.evolve(vms=tuple(vm.evolve(disk_gib=8000) for vm in busy.vms)))
    need_mbit = steady_traffic(busy, Assessment(busy).demand).needed_mbit
    routes = (as_set(link.evolve(rate_mbit=ceil(1.2 * need_mbit)), ValueKind.BANDWIDTH) for link in busy.network_links)
    ordered = generate(busy.evolve(network_links=tuple(routes)))

    assert row_of(ordered, RowId.BANDWIDTH).status is Status.MET
    assert WRITE_RATE in {assumption.id for assumption in assumptions_of([ordered])}


def test_a_step_names_its_servers_in_order():
    today = changed(project().today, "nodes", "p2", name="T2")
    upgraded = changed_all(today, "nodes", os=Era.W2025)

    assert any("P1, S1, S2, and T2" in str(step.title) for step in plan_of(upgraded, today).steps)


def test_a_site_whose_vms_do_not_fit_elsewhere_cannot_be_emptied():
    assert str(evacuation_row(Assessment(project().today)).result) == "not possible"


def test_a_cable_between_existing_devices_is_in_the_bill():
    cabled = grown_cluster()
    copied = edited(recorded(with_port(cabled, 1, switch=None)), DuplicateDesign(TODAY_ID))
    assert local_cables(copied.designs[1]) == ()

    mended = edited(copied, SetProperty(copied.designs[1].id, "p2", "ports", cabled.node("p2").ports)).designs[1]

    assert [dict(lot.by_site) for lot in local_cables(mended)] == [{"site-p": 1}]
    assert "Cable: Ethernet" in text_of(bill_table(mended, NO_PRICES, None, "", in_detail=True))


def test_windows_default_resiliency_period_is_called_an_assumption():
    assert "We assume" in str(found(project().today, "CL24")[0].message)
    assert "Resiliency period" in text_of(chapters(TODAY_ID)["Assumptions"])


def test_today_on_iscsi_owns_no_fibre_channel_switches():
    assert "FC switches" not in str(equipment_text(owned_items(recorded(on_iscsi()).today)))


def test_the_numa_finding_names_the_small_hosts_and_says_when_it_holds():
    today = project().today
    vm = today.vms_on("p1")[0]
    memory = vm.memory.evolve(startup_mib=128 * 1024, maximum_mib=128 * 1024, demand_mib=128 * 1024)

    (finding,) = found(changed(today, "vms", vm.id, memory=memory), "ME08")  # 256 GiB a socket on P1, 96 on S1

    assert "On S1 and S2, a NUMA node has only 96\u00a0GiB" in str(finding.message)
    assert "only after a migration or a failover" in str(finding.message)


def test_the_witness_advice_says_how_to_even_the_votes():
    (finding,) = found(recorded(grown_cluster(primary=3)).today, "QU02")

    assert "add 1 server at the secondary site, or remove the vote of P3" in str(finding.remedy)


def test_the_adapters_of_an_owned_server_are_a_prerequisite_and_no_fact():
    design = changed(grown_cluster(), "nodes", "p1", owned=True)

    chapter = purchase_section(Assessment(design))

    (existing,) = (text for text in map(str, texts_in((chapter,))) if text.startswith("Existing: Server"))
    assert "NIC" not in existing
    assert "The design assumes these adapters in P1" in text_of(chapter)


def test_compare_says_that_today_alone_is_not_ranked():
    assert "Today is not ranked" in str(nothing_ranked_text(with_today()))


def test_a_review_tells_the_recovery_once():
    assert "The remaining VMs stop too" not in text_of(chapters(TODAY_ID)["Summary"])


def test_an_inventory_that_names_no_cluster_gets_no_table_of_clusters():
    estate = EstateSummary(clusters=(ClusterSummary(hosts=5, running=16),))

    assert "No cluster given" not in text_of(current_state_section(estate))


def test_the_summary_of_a_change_says_what_the_work_is_and_what_it_is_for():
    def reason(project):
        return str(ClientAdvice(gather(project, translator("en"), FallbackRuler())).reason)

    without_gain = reason(project().evolve(recommended=COPY_ID))  # its witness still goes with the primary site

    assert without_gain.endswith("This design calls for more memory and changes to the configuration.")
    assert "passes the checks “A server fails”, “A site is lost”" in reason(sample_project("existing-cluster"))
