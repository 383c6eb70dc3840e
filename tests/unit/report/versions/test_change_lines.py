"""One line for each decision since the issued version, and none for what follows from it."""

from functools import cache

import pytest

from designer.assets.translations import translator
from designer.costs.price_rows import price_rows
from designer.drawing.graphics.ruler import BundledRuler
from designer.editing.commands.comparison import KeepBaseline
from designer.editing.commands.elements import AddElement, RemoveElements
from designer.editing.commands.network import SetNetworkLayout, SetReplicationCarrier, SetSan
from designer.editing.commands.prices import SetCostPeriod, SetCurrency
from designer.editing.commands.properties import SetDocumentDetail, SetProperty, SetVote
from designer.editing.commands.storage_product import ChangeStorage
from designer.editing.commands.variants import DuplicateDesign, RecommendDesign, RemoveDesign
from designer.editing.requirements.commands import SetFact, SetOwnedEquipment, SetWrites, SwapSites
from designer.editing.requirements.tier_commands import AssignTier, SetTier
from designer.editing.support.lookups import with_element
from designer.editing.support.new_elements import ElementKind
from designer.model.era import Era
from designer.model.link import SanProtocol
from designer.model.prices import Price, PriceList
from designer.model.project import Project
from designer.model.project_data.estate import ClusterSummary, EstateSummary
from designer.model.requirements import Tier, TierTargets
from designer.model.set_values import automatic_values, with_set
from designer.model.storage.catalogue import ACTIVECLUSTER, POWERSTORE_METRO
from designer.model.switch import NetworkLayout
from designer.persistence.codec import decode, encode
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.planning.storage_choice import StorageChoice
from designer.report.content import GroupRow, texts_in
from designer.report.evidence import evidence_for
from designer.report.profile import Profile
from designer.report.sections.changes import changes_section
from designer.report.sections.control import control_section
from designer.report.sections.hld.move import current_state_chapter
from designer.report.sections.hld.scope import removed_since_issue
from designer.report.sections.story.advice import ClientAdvice
from designer.report.slides.wording import SlideWording
from designer.report.versions.change_lines import change_lines
from designer.report.versions.changed_design import minor_changes
from tests.support import price_lists
from tests.support.client_facts import LINE, edited, in_brno
from tests.support.evidence import subject_of
from tests.support.issued_projects import issued
from tests.support.prices import enter
from tests.support.shipped import sample_project

ID = "one-plus-one"
DECISIONS = {
    "VMs: 4 → 3 (0 added, 1 removed, 0 changed).": [RemoveElements(ID, ("vm-04",))],
    "Growth: 20 % → 30 %.": [SetFact(ID, "growth", 30)],
    "RTO for a lost site: not set → 15 min.": [SetFact(ID, "site-rto", 900)],
    "New tier ERP: – → 2 VMs. Targets for a lost site (ERP): – → manual recovery allowed, RPO 0 s.": [
        SetTier(ID, Tier(name="ERP", site=TierTargets(rpo_s=0))),
        AssignTier(ID, "VM-01,VM-02", "ERP"),
    ],
    "Site name (Primary): Primary site → Praha.": [SetFact(ID, "site-name", "Praha", "primary")],
    "Distance: 30 km → 60 km.": [SetFact(ID, "distance", 60)],
    "Names and addresses were updated: Domain and Host name.": [
        SetFact(ID, "domain", "corp.example"),
        SetFact(ID, "host-name", "HV01", "p1"),
    ],
    "Memory per server: 512 GiB → 768 GiB.": [SetProperty(ID, n, "memory_mib", 768 * 1024) for n in ("p1", "s1")],
    "Servers: 1+1 → 2+2.": [AddElement(ID, ElementKind.NODE, inside=site, wired=True) for site in ("site-p", "site-s")],
    "Storage product: Pure ActiveCluster → Dell PowerStore Metro. "
    "Arrays: 2 × FlashArray → 2 × PowerStore. "
    "SAN protocol: Fibre Channel → iSCSI.": [
        ChangeStorage(ID, StorageChoice(POWERSTORE_METRO)),
        SetSan(ID, SanProtocol.ISCSI),
        SetReplicationCarrier(ID, "link-replication", on_routes=False),  # or the circuits would be a second decision
    ],
    "Servers without a vote: – → S1.": [SetVote(ID, "s1", 0)],
}


def priced(project, server):
    """Only the servers cost something."""
    prices = PriceList(currency="EUR", years=5)
    for number, row in enumerate(price_rows(project)):
        prices = prices.with_price(row.kind, Price(once=0 if number else server, yearly=0))
    return project.evolve(prices=prices)


@cache
def offer():
    options = {"era": Era.W2025, "storage": StorageChoice(ACTIVECLUSTER), "node_memory_mib": 512 * 1024}
    design = build(Blueprint(1, 1, WitnessPlace.THIRD, vms=4, distance_km=30, **options))
    return priced(
        edited(
            Project(designs=(design,)),
            SetNetworkLayout(ID, NetworkLayout.CONVERGED),
            SetFact(ID, "growth", 20),
            SetDocumentDetail("title", "Offer"),
        ),
        10_000,
    )


@cache
def sent_offer():
    return issued(offer())


def lines(project):
    return [str(line).replace("\u00a0", " ") for line in change_lines(subject_of(project))]


@pytest.mark.every_case
def test_switches_that_an_earlier_release_did_not_miss_are_no_change():
    project = issued(enter(offer(), "switch", None))
    (baseline,) = project.kept_baselines
    as_complete = baseline.issued.evolve(cost=baseline.issued.cost.evolve(is_complete=True))

    project = project.evolve(kept_baselines=(baseline.evolve(issued=as_complete),))

    assert not [line for line in lines(project) if line.startswith("Cost:")]


@pytest.mark.parametrize("line", DECISIONS)
def test_a_decision_is_reported_alone_and_a_plain_baseline_has_no_cost(line):
    assert " ".join(lines(edited(offer(), KeepBaseline("Offer"), *DECISIONS[line]))) == line


@pytest.mark.every_case
def test_of_many_decisions_none_is_dropped():
    decided = edited(sent_offer(), *(edit for edits in DECISIONS.values() for edit in edits))
    decided = edited(decided, SetVote(ID, "p2", 1))  # or the added node would lose its vote along with S1
    found = lines(priced(decided, 10_000))

    assert [line for line in DECISIONS if line not in " ".join(found)] == []
    assert "Cost: 20,000 EUR over 5 years → 40,000 EUR over 5 years." in found


def test_vms_that_change_their_tier_or_are_new_are_named():
    tiers = SetTier(ID, Tier(name="ERP")), SetTier(ID, Tier(name="Test")), AssignTier(ID, "VM-01,VM-02", "ERP")
    kept = edited(offer(), *tiers, KeepBaseline("Offer"))

    moved = edited(kept, AssignTier(ID, "VM-02,VM-03", "Test"))
    added = edited(kept, AddElement(ID, ElementKind.VM, inside="p1"))

    assert lines(moved) == ["Tier of VM-02: ERP → Test.", "Tier of VM-03: – → Test."]
    assert "New in the scope: VM-05." in lines(added)


FACTS = {
    "Windows version: Windows Server 2025 → Windows Server 2022.": SetFact("single", "era", "2022"),
    "Primary site: Brno → Vyskov.": SwapSites("single"),
    "Site name (Primary): Brno → Olomouc.": SetFact("single", "site-name", "Olomouc", "primary"),
    "Available bandwidth per circuit: no limit → 1 Gbit/s.": SetFact("single", "max-link", 1000),
    "Owned equipment: none → 1 inter-site link (1 Gbit/s).": SetOwnedEquipment("single", (LINE,)),
    "The variant “replica” was withdrawn.": RemoveDesign("replica"),
}


@pytest.mark.every_case
@pytest.mark.parametrize("line", FACTS)
@pytest.mark.parametrize("documented", ["single", "stretched"])
def test_a_fact_is_one_line_with_both_values(line, documented):
    project = edited(in_brno(), RecommendDesign(documented), KeepBaseline("Offer"), FACTS[line])

    hardware = ("CPUs: ", "Links between the sites: ")
    assert [found for found in lines(project) if not found.startswith(hardware)] == [line]


@pytest.mark.every_case
def test_facts_are_reported_although_another_variant_is_recommended():
    project = issued(edited(in_brno(), RecommendDesign("replica")))
    decisions = {line: edit for line, edit in FACTS.items() if "Olomouc" not in line}

    found = " ".join(lines(edited(project, RecommendDesign("single"), *decisions.values())))

    assert [line for line in decisions if line not in found] == []
    assert "Site name" not in found


@pytest.mark.every_case
def test_setting_a_value_that_stays_the_same_is_no_change():
    memory_mib = in_brno().design("single").node("p1").memory_mib
    typed = SetProperty("single", "p1", "memory_mib", memory_mib)

    assert lines(edited(in_brno(), RecommendDesign("single"), KeepBaseline("Offer"), typed)) == []


@pytest.mark.every_case
def test_a_price_alone_is_a_change():
    assert lines(sent_offer()) == []
    assert lines(priced(sent_offer(), 9000)) == ["Cost: 20,000 EUR over 5 years → 18,000 EUR over 5 years."]


@pytest.mark.parametrize(("edit", "terms"), [(SetCurrency("CZK"), "CZK over 5"), (SetCostPeriod(3), "EUR over 3")])
def test_costs_on_other_terms_neither_rise_nor_fall(edit, terms):
    assert lines(edited(sent_offer(), edit)) == [f"Cost: 20,000 EUR over 5 years → 20,000 {terms} years."]


def test_a_moved_recommendation_is_compared_with_the_issued_variant():
    project = edited(sent_offer(), DuplicateDesign(ID, "Other"))

    assert lines(edited(project, RecommendDesign(project.designs[1].id))) == [
        "The recommendation is now “Other” instead of “1+1”."
    ]


def test_an_edited_text_is_a_change():
    (line,) = lines(edited(sent_offer(), SetDocumentDetail("title", "Another")))

    assert line.startswith("Texts or other details were revised")


def test_a_setting_is_named_beside_a_larger_decision():
    found = lines(
        edited(sent_offer(), SetFact(ID, "growth", 30), SetProperty(ID, offer().designs[0].networks[0].id, "mtu", 4000))
    )

    assert "Details of the design changed: MTU." in found


@pytest.mark.parametrize("language", ["en", "cs"])
def test_an_issued_document_prints_the_architects_lines(language):
    project = issued(priced(sent_offer(), 9000), "1.1", changes=("A discount.",))

    since, bullets = changes_section(evidence_for(subject_of(project), translator(language), BundledRuler())).blocks

    assert (str(since.text), bullets.items) == ("This chapter lists the changes since version 1.0.", ("A discount.",))


def evidence_of(project, language="en"):
    return evidence_for(subject_of(project), translator(language), BundledRuler())


def issued_as(version, project):
    return decode(encode(issued(project, version, changes=change_lines(subject_of(project)))), "saved")


def printed(section, language="en"):
    return [translator(language).render(text) for text in texts_in((section,))]


@pytest.mark.every_case
def test_the_recommendation_precedes_the_table_and_the_removed_vms_in_a_draft_and_when_issued():
    draft = edited(sent_offer(), RemoveElements(ID, ("vm-03", "vm-04")), DuplicateDesign(ID, "Other"))
    draft = edited(draft, RecommendDesign(draft.designs[1].id), SetDocumentDetail("version", "1.1"))
    in_czech = []

    for project in (draft, issued_as("1.1", draft)):
        opening, table, removed = changes_section(evidence_of(project)).blocks
        revisions = control_section(evidence_of(project), Profile.HLD, "today").blocks[-2].rows
        in_czech.append(printed(changes_section(evidence_of(project, "cs")), "cs"))

        assert str(opening.text) == "The recommendation is now “Other” instead of “1+1”."
        assert list(map(str, table.rows[1][1:])) == ["4", "2 (0 added, 2 removed, 0 changed)"]
        assert str(removed.text) == "2 VMs were taken out of the scope: VM-03 and VM-04."
        assert str(revisions[-1][-1]).startswith("The recommendation")
        assert all(map(all, revisions))
    assert in_czech[0] == in_czech[1]


@pytest.mark.every_case
def test_a_removed_vm_stays_excluded_in_later_versions():
    project = issued_as("1.1", edited(sent_offer(), RemoveElements(ID, ("vm-04",))))
    evidence = evidence_of(project.evolve(estate=EstateSummary(clusters=(ClusterSummary(running=4),))))

    excluded = "An earlier version also covered 1 VM that this design does not: VM-04."
    assert excluded in printed(current_state_chapter(evidence))
    assert "VM-04" not in " ".join(printed(changes_section(evidence)))


def test_a_vm_that_changes_names_as_removed_is_not_named_again():
    assert removed_since_issue(evidence_of(edited(sent_offer(), RemoveElements(ID, ("vm-04",))))) is None


@cache
def reissued():
    decisions = SetFact(ID, "growth", 30), SetFact(ID, "distance", 60), SetVote(ID, "s1", 0)
    draft = priced(edited(sent_offer(), *decisions), 9000)
    return draft, issued_as("1.1", draft)


@pytest.mark.every_case
def test_the_clients_requests_stand_apart_from_what_follows_in_a_draft_and_when_issued():
    for project in reissued():
        table = changes_section(evidence_of(project)).blocks[1]
        titles = [str(row.text if isinstance(row, GroupRow) else row[0].text) for row in table.rows]

        assert titles[:5] == [
            "Changed requirements",
            "Growth",
            "Distance",
            "Changes to the design",
            "Servers without a vote",
        ]
        assert (titles[5], titles[-1]) == ("Effect on the results", "Cost")


@pytest.mark.every_case
def test_the_revision_history_names_the_subjects_of_many_changes():
    revisions = control_section(evidence_of(reissued()[1]), Profile.HLD, "today").blocks[-2].rows

    assert str(revisions[-1][-1]).startswith("Changed: Growth, Distance, Servers without a vote, ")


@pytest.mark.every_case
def test_the_slides_tell_the_changed_requirements():
    (line,) = SlideWording(ClientAdvice(evidence_of(reissued()[1]))).lines("need/changes")

    assert str(line).replace("\u00a0", " ").endswith("since version 1.0. Growth: 30 %; Distance: 60 km.")


@pytest.mark.slow
def test_another_variant_that_no_longer_meets_every_target_is_named():
    project = issued(edited(sample_project("three-variants"), RecommendDesign("two-plus-two")))

    smaller = edited(project, SetProperty("two-plus-one", "s1", "memory_mib", 16 * 1024))

    assert "The variant “2+1” no longer meets every target." in lines(smaller)


def test_a_cpu_model_that_is_no_longer_known_has_not_been_removed():
    known = edited(offer(), *(SetProperty(ID, key, "cpu_family", "Xeon Gold 6500") for key in ("p1", "s1")))
    unknown = edited(known, KeepBaseline("Offer"), *(SetProperty(ID, key, "cpu_family", "") for key in ("p1", "s1")))

    assert "CPUs: Xeon Gold 6500 → model not known." in lines(unknown)


def test_a_renamed_vm_has_not_left_the_scope():
    renamed = edited(sent_offer(), SetProperty(ID, "vm-04", "name", "ERP"))

    assert "out of the scope" not in " ".join(printed(changes_section(evidence_of(renamed))))


@pytest.mark.every_case
def test_a_target_that_is_now_missed_is_reported():
    """No VM restarts in one second."""
    _, result, *_ = lines(edited(sent_offer(), SetFact(ID, "site-rto", 1)))

    before, after = result.split(" → ")
    assert before.startswith("A site is lost: ")
    assert ("missed" in before, "missed" in after) == (False, True)


@pytest.mark.every_case
def test_a_changed_result_stands_beside_the_issued_one_in_the_readers_language():
    project = edited(sent_offer(), SetFact(ID, "site-rto", 1))
    sent = project.kept_baselines[-1].issued

    _, result, *_ = change_lines(subject_of(project))

    for language in ("en", "cs"):
        assert sent.results_in(language)["row-site"].removesuffix(".") + " → " in translator(language).render(result)


def test_a_stated_write_rate_is_one_decision_and_changes_no_vm():
    project = edited(offer(), SetWrites(ID, 50, is_peak=True), KeepBaseline("Offer"), SetWrites(ID, 150, is_peak=True))

    assert lines(project) == ["Peak writes: 50 MiB/s → 150 MiB/s."]


def test_marks_and_vms_that_followed_are_no_changes_but_a_move_by_hand_is():
    before = sample_project("three-variants").design("two-plus-two")
    moved = with_element(before, before.vms_on("p1")[0].evolve(node="p2"))

    assert not list(minor_changes(before, with_set(before, automatic_values(before))))
    assert not list(minor_changes(before, moved))
    assert list(minor_changes(before, with_set(moved, automatic_values(moved))))


def with_listed_server(project, name):
    node = project.design(ID).nodes[0]
    listed = price_lists.server(node.sockets * node.cores_per_socket, 512, 9000, sockets=node.sockets, name=name)
    return price_lists.with_list(project, listed, follows=False)


@pytest.mark.every_case
@pytest.mark.parametrize(("name", "expected"), [("Rack 2", ["Server model: Rack 1 → Rack 2."]), ("Rack 1", [])])
def test_another_listed_model_of_the_same_size_is_a_change(name, expected):
    first = issued(with_listed_server(offer(), "Rack 1"))

    assert lines(with_listed_server(first, name)) == expected
