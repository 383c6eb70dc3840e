"""Marking Today, correcting it, and what a variant that changes it has to buy."""

import re

import pytest

from designer.assessment.assess import assess
from designer.assessment.settings import changed_settings
from designer.comparison.compare import compare
from designer.comparison.plan.steps import plan_of, work_subjects
from designer.comparison.proposal.propose import ProposalScope, proposal_command, propose
from designer.costs.parts import parts_of
from designer.costs.total import total_of
from designer.editing.commands.elements import AddElement, RemoveElements
from designer.editing.commands.prices import PriceChange, SetPrices
from designer.editing.commands.properties import MoveVms, SetClusterSetting, SetProperty, SetVote
from designer.editing.commands.reshape import AddVariant
from designer.editing.commands.today import LinkToToday, MarkToday
from designer.editing.commands.variants import RecommendDesign, RemoveDesign
from designer.editing.requirements.commands import SetFact
from designer.editing.requirements.differences import differences
from designer.editing.support.new_elements import ElementKind
from designer.model.era import Era
from designer.model.prices import Price
from designer.model.project import Project
from designer.model.storage.catalogue import ACTIVECLUSTER, HYPER_V_REPLICA, S2D_CAMPUS, STORAGE_REPLICA
from designer.persistence.codec import decode, encode
from designer.report.sections.inventory.infrastructure import operating_settings
from tests.support.today import COPY_ID, TODAY_ID, edited, grown_cluster, with_copy, with_today

GIB = 1024


def changes(project):
    """Return the plan's steps before the failover test."""
    return list(plan_of(project.design(COPY_ID), project.today).steps[:-1])


def test_marking_takes_back_what_the_program_advised():
    drawn = grown_cluster(STORAGE_REPLICA, 3, 2)
    assert (drawn.cluster.resiliency.period_s, [node.votes for node in drawn.nodes].count(0)) == (10, 1)

    today = with_today(STORAGE_REPLICA, 3, 2).today

    assert today.cluster.resiliency.period_s == 240
    assert (*changed_settings(today), *operating_settings(today)) == ()
    assert {(node.votes, node.cpu_family, node.owned) for node in today.nodes} == {(1, "", True)}


def test_what_was_entered_stays():
    drawn = Project(designs=(grown_cluster(),))
    entries = SetClusterSetting(TODAY_ID, "resiliency.period_s", 60), SetVote(TODAY_ID, "p2", 0)
    family = SetProperty(TODAY_ID, "p1", "cpu_family", "Xeon Gold 6230")

    today = edited(drawn, *entries, family, MarkToday(TODAY_ID)).today

    assert (today.cluster.resiliency.period_s, today.node("p2").votes) == (60, 0)
    assert today.node("p1").cpu_family == "Xeon Gold 6230"


ADVICE = (
    SetClusterSetting(TODAY_ID, "resiliency.period_s", 10),
    SetClusterSetting(TODAY_ID, "access_point.host_record_ttl_s", 300),
    SetClusterSetting(TODAY_ID, "quorum.preferred_site", "site-p"),
)


def advised_settings(design):
    cluster = design.cluster
    return cluster.resiliency.period_s, cluster.access_point.host_record_ttl_s, cluster.quorum.preferred_site


def test_an_entered_value_stays_although_it_equals_the_advice():
    entered = decode(encode(edited(Project(designs=(grown_cluster(),)), *ADVICE)), "entered")

    assert advised_settings(edited(entered, MarkToday(TODAY_ID)).today) == (10, 300, "site-p")


def test_marking_again_keeps_the_settings_of_a_today_whose_file_does_not_say_what_was_entered():
    today = edited(with_today(), *ADVICE).today
    stored = Project(designs=(today.evolve(cluster=today.cluster.evolve(entered_settings=())),))

    assert edited(stored, MarkToday(None), MarkToday(TODAY_ID)).today.cluster == today.cluster


def test_an_entered_period_outlasts_another_windows_version():
    project = edited(with_today(), *ADVICE, SetFact(TODAY_ID, "era", Era.W2012R2), SetFact(TODAY_ID, "era", Era.W2019))

    assert project.today.cluster.resiliency.period_s == 10


def test_a_cpu_family_that_a_file_states_stays():
    drawn = grown_cluster()
    stated = drawn.evolve(nodes=tuple(node.evolve(cpu_family="Xeon Gold 6130") for node in drawn.nodes))

    today = edited(Project(designs=(stated,)), MarkToday(TODAY_ID)).today

    assert {node.cpu_family for node in today.nodes} == {"Xeon Gold 6130"}


def test_an_older_today_on_a_later_version_gets_no_advised_setting():
    project = edited(with_today(), SetFact(TODAY_ID, "era", Era.W2012R2), SetFact(TODAY_ID, "era", Era.W2019))

    assert changed_settings(project.today) == ()


def test_each_setting_that_a_variant_needs_and_today_lacks_is_a_step():
    project = edited(with_copy(), SetFact(TODAY_ID, "era", Era.W2019), SetFact(COPY_ID, "era", Era.W2022))
    project = edited(project, AddElement(COPY_ID, ElementKind.NODE, inside="site-s"), SetVote(COPY_ID, "s3", 0))
    project = edited(project, SetClusterSetting(COPY_ID, "quorum.preferred_site", "site-p"))
    copy = project.design(COPY_ID)

    details = [str(line) for step in changes(project) for line in step.details]

    needed = (*changed_settings(copy), *operating_settings(copy))
    assert [setting.name for setting in needed] == ["PreferredSite", "NodeWeight"]
    assert "Cluster: Preferred site – → Primary site" in details
    assert "Remove the vote of S3" in details
    assert "Concurrent live migrations" not in " ".join(details)  # the new version brings it


@pytest.mark.parametrize("product", [ACTIVECLUSTER, STORAGE_REPLICA, S2D_CAMPUS, HYPER_V_REPLICA], ids=lambda p: p.id)
def test_an_unedited_copy_changes_nothing_and_costs_nothing_at_any_growth(product):
    project = edited(with_copy(product), SetFact(COPY_ID, "growth", 200))

    assert changes(project) == []
    assert [total_of(design).amount for design in project.designs] == [0, 0]
    assert differences(project.designs) == ()
    assert decode(encode(project), "today") == project


# The rates: 20 EUR for a GiB, 150 EUR for a core, 800 EUR for a TiB and for a pack of two cores.
@pytest.mark.parametrize(
    ("edit", "amount", "change_count"),
    [
        (SetProperty(COPY_ID, "s2", "memory_mib", 512 * GIB), (512 - 192) * 20, 1),
        (SetProperty(COPY_ID, "s2", "memory_mib", 128 * GIB), 0, 1),
        (SetProperty(COPY_ID, "s2", "cores_per_socket", 24), 2 * 24 * 150 + 8 * 800, 2),
        (SetProperty(COPY_ID, "s2", "sockets", 3), 16 * 150 + 8 * 800, 2),
        (SetVote(COPY_ID, "p2", 0), 0, 1),
        (SetClusterSetting(COPY_ID, "resiliency.period_s", 10), 0, 1),
        (MoveVms(COPY_ID, ("vm-01",), "s1"), 0, None),
        (RemoveElements(COPY_ID, ("s2",)), 0, None),
        (SetFact(COPY_ID, "era", Era.W2025), 4 * 16 * 800, None),
    ],
    ids=lambda value: getattr(value, "path", None) or type(value).__name__,
)
def test_an_edit_stays_in_the_copy_and_adds_only_its_own_cost(edit, amount, change_count):
    project = edited(with_copy(), edit)

    assert project.today == with_copy().today
    assert total_of(project.design(COPY_ID)).amount == amount
    assert len(changes(project)) == change_count if change_count else changes(project)


def test_capacity_is_added_to_an_array_that_stays():
    project = edited(with_copy(), SetProperty(TODAY_ID, "array-s", "usable_gib", 40 * GIB))

    project = edited(project, SetProperty(COPY_ID, "array-s", "usable_gib", 50 * GIB))

    assert total_of(project.design(COPY_ID)).amount == 10 * 800


def test_a_new_server_is_bought_with_the_licences_for_its_cores():
    project = edited(with_copy(), AddElement(COPY_ID, ElementKind.NODE, inside="site-s"))

    added = project.design(COPY_ID).node("s3")
    counts = {part.kind.partition("/")[0]: part.count for part in parts_of(project.design(COPY_ID))}
    assert counts == {"server": 1, "licence": max(16, added.sockets * max(8, added.cores_per_socket)) // 2}
    assert [node.memory_mib // GIB for node in project.design(COPY_ID).nodes if node.owned] == [512, 512, 192, 192]
    licences, server = (str(step.details[0]) for step in changes(project)[:2])
    assert licences.startswith(f"{counts['licence']} × ")
    assert "CPU model as quoted" in server


def test_a_faster_link_is_ordered_and_one_that_stays_is_not():
    link = with_copy().today.network_links[0]

    project = edited(with_copy(), SetProperty(COPY_ID, link.id, "rate_mbit", 4 * link.rate_mbit))

    faster = [other.id for other in project.design(COPY_ID).network_links if other.rate_mbit > link.rate_mbit]
    assert [key for part in parts_of(project.design(COPY_ID)) for key in part.subjects if key in faster] == faster
    assert project.today.network_links == with_copy().today.network_links
    (step,) = (step for step in changes(project) if link.name in str(step.title))
    assert str(step.title).startswith("Replace")
    assert str(work_subjects(*project.designs)[0]).startswith("the replacement of")


def test_added_memory_takes_a_typed_price():
    project = edited(with_copy(), *(SetProperty(COPY_ID, key, "memory_mib", 512 * GIB) for key in ("s1", "s2")))
    (memory,) = parts_of(project.design(COPY_ID))

    project = edited(project, SetPrices((PriceChange(memory.kind, Price(once=4600)),)))

    bill = assess(project.design(COPY_ID), project).cost
    assert (bill.total, bill.is_complete) == (9200, True)


def test_a_correction_reaches_the_values_that_the_variant_had_not_changed():
    project = edited(with_copy(), SetProperty(COPY_ID, "s2", "memory_mib", 768 * GIB))

    project = edited(project, *(SetProperty(TODAY_ID, key, "memory_mib", 256 * GIB) for key in ("s1", "s2")))

    assert [node.memory_mib // GIB for node in project.design(COPY_ID).nodes_in("site-s")] == [256, 768]
    assert total_of(project.design(COPY_ID)).amount == (768 - 256) * 20


def test_today_follows_the_targets_and_is_judged_without_growth():
    project = edited(with_copy(), SetFact(COPY_ID, "site-rto", 600), SetFact(COPY_ID, "growth", 50))

    assert project.today.cluster.targets == project.design(COPY_ID).cluster.targets
    assert [design.planned_growth_percent for design in project.designs] == [0, 50]


def test_any_other_variant_is_a_new_cluster_until_it_is_linked():
    project = edited(with_today(), AddVariant(TODAY_ID, 2, 3))
    new = project.designs[-1]
    assert not new.is_in_service
    assert sum(part.count for part in parts_of(new) if part.kind.startswith("server/")) == 5

    linked = edited(project, LinkToToday(new.id)).design(new.id)

    assert [node.id for node in linked.nodes if not node.owned] == ["s3"]
    assert [node.memory_mib // GIB for node in linked.nodes if node.owned] == [512, 512, 192, 192]


def test_marking_links_only_the_variants_with_its_product_and_servers():
    drawn = grown_cluster()
    other_product = grown_cluster(STORAGE_REPLICA).evolve(id="other")
    fewer_servers = grown_cluster(ACTIVECLUSTER, 2, 1).evolve(id="fewer")
    project = Project(designs=(drawn, drawn.evolve(id=COPY_ID), other_product, fewer_servers), recommended=TODAY_ID)

    project = edited(project, MarkToday(TODAY_ID))

    assert [design.id for design in project.designs if design.changes_today] == [COPY_ID]
    assert project.recommended is None


@pytest.mark.parametrize("end", [MarkToday(None), RemoveDesign(TODAY_ID)], ids=["unmarked", "deleted"])
def test_without_today_nothing_changes_it(end):
    assert not any(design.is_in_service for design in edited(with_copy(), end).designs)


def test_today_leads_the_columns_and_is_neither_ranked_nor_starred():
    project = edited(with_copy(), RecommendDesign(TODAY_ID))

    comparison = compare(project.evolve(designs=project.designs[::-1]))

    assert [column.design.id for column in comparison.columns] == [TODAY_ID, COPY_ID]
    assert (comparison.recommendation.design, project.recommended) == (COPY_ID, None)


@pytest.mark.slow
def test_propose_leaves_today_alone_and_buys_everything():
    project = with_today()

    proposed = edited(project, proposal_command(propose(project, ProposalScope(products=(ACTIVECLUSTER,)))))

    today, *added = proposed.designs
    assert today == project.today
    assert added
    assert not any(design.is_in_service or node.owned for design in added for node in design.nodes)


@pytest.mark.parametrize("adds_first", [True, False])
def test_a_server_that_replaces_an_old_one_is_bought_and_the_old_one_retired(adds_first):
    steps = [AddElement(COPY_ID, ElementKind.NODE, inside="site-s", wired=True), RemoveElements(COPY_ID, ("s2",))]
    project = edited(with_copy(), *(steps if adds_first else reversed(steps)))
    design = project.design(COPY_ID)

    (new,) = (node for node in design.nodes if not node.owned)

    titles = [str(step.title) for step in changes(project) if re.search("S[23]", str(step.title))]
    assert new.site == "site-s"
    side_by_side = ["Install and cable S3, and add it to the cluster", "Drain and retire S2"]
    assert titles == (side_by_side if adds_first else ["Drain and replace S2"])
