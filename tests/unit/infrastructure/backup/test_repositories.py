"""Repositories are bought, drawn, and counted on their link.

The designs hold 10,000 GiB, of which 5 % change a day. Reduced by half, a repository needs a full backup of 5,000 GiB,
20 increments of 250 and 5,250 of working space: 14.9 TiB. An increment in 8 hours, on 80 % of a link, is 93.2 Mbit/s.
"""

import json

import pytest

from designer.base.errors import EditRefused
from designer.costs.bill import unpriced_parts
from designer.costs.categories import CostCategory, cost_by_category
from designer.costs.parts import backup_parts, parts_of
from designer.costs.price_rows import price_rows
from designer.costs.total import total_of
from designer.editing.commands.elements import RemoveElements, RenameElement
from designer.editing.commands.placement import MoveElements
from designer.editing.commands.properties import SetClusterSetting
from designer.editing.layout import bounds
from designer.editing.requirements.commands import SwapSites
from designer.editing.revision.revise import revise
from designer.infrastructure.backup.plan import backup_plan
from designer.infrastructure.backup.restore import RestorePath, restore_of
from designer.model.backup import CopyPlace
from designer.model.policy import RecoveryTargets
from designer.model.prices import NO_PRICES, NamedCost, Price, PriceList
from designer.model.project import Project
from designer.model.storage.catalogue import ACTIVE_ACTIVE, S2D_CAMPUS
from designer.model.surroundings import BoxIcon, ExternalBox
from designer.persistence.codec import decode, encode
from designer.planning.generate import generate
from designer.planning.sizing.route_need import route_needs
from designer.report.left_out import further_needs
from designer.report.sections.hld.core_network import client_topics
from designer.report.versions.changed_design import design_changes
from tests.support.designs import changed_all, with_settings
from tests.support.pictures import drawn, overlapping_symbols, words_of
from tests.support.product_designs import design_on
from tests.support.restores import IMMUTABLE_COPY
from tests.support.unstretched import replicated, single_site

HOUR_S = 3600
COPY = "repository-copy"


def backed_up(design, **settings):
    policy = IMMUTABLE_COPY.evolve(change_percent=5, **settings)
    design = with_settings(design, "requirements", backup=policy, workload_growth_percent=0)
    return generate(changed_all(design, "vms", used_disk_gib=10_000 // len(design.vms)))


def one_site(**settings):
    return backed_up(single_site(2, vms=4), **settings)


def two_clusters(**settings):
    return backed_up(replicated(2, 2, vms=4), **settings)


def box_sites(project):
    return [[box.site for box in design.boxes] for design in project.designs]


@pytest.mark.parametrize(
    ("settings", "kinds"),
    [
        ({"immutable_days": 180}, ["repository/15", "repository/56/immutable"]),
        ({"immutable_days": 0, "repository_immutable_days": 180}, ["repository/56/immutable", "repository/15"]),
        (
            {"immutable_days": 180, "repository_immutable_days": 14},
            ["repository/15/immutable", "repository/56/immutable"],
        ),
        ({"immutable_days": 180, "copy_place": CopyPlace.NONE}, ["repository/56/immutable"]),
    ],
)
def test_a_long_lock_enlarges_only_its_own_repository(settings, kinds):
    """180 days take 27 weeks: 5,000 + 188 × 250 + 5,250 GiB are 55.9 TiB."""
    design = two_clusters(**settings)

    assert [part.kind for part in backup_parts(design)] == kinds
    assert sorted(box.detail[:2] for box in design.boxes) == sorted(kind.split("/")[1] for kind in kinds)


def test_a_bill_of_format_12_keeps_its_total_with_the_smaller_repository():
    design = two_clusters(immutable_days=180)
    prices = PriceList(years=5)
    for part in parts_of(design):
        if part.kind != "repository/15":
            prices = prices.with_price(part.kind, Price(once=0, yearly=0))
    prices = prices.with_price("repository/56", Price(once=20_000, yearly=1000))
    design = design.evolve(boxes=tuple(box.evolve(detail="56\u00a0TiB") for box in design.boxes))
    stored = json.loads(encode(Project(designs=(design,), prices=prices))) | {"schema": 12}

    project = decode(json.dumps(stored).encode(), "old.geocluster")

    (design,) = project.designs
    assert total_of(design, project.prices).amount == 25_000
    assert not unpriced_parts(design, project.prices)
    assert [cost.name for cost in project.prices.named_costs] == ["Prices to be checked: backup repositories"]
    assert sorted(box.detail for box in design.boxes) == ["15\u00a0TiB", "56\u00a0TiB"]


def test_changes_names_the_new_size_of_a_repository():
    (change,) = design_changes(two_clusters(), two_clusters(immutable_days=180))

    assert str(change).startswith("Backup capacity needed")
    assert "56\u00a0TiB" in str(change)


def test_a_single_site_buys_two_repositories_and_a_line():
    design = one_site()
    amounts = cost_by_category(total_of(design, PriceList(years=5)), NO_PRICES)

    assert [part.kind for part in backup_parts(design)] == [
        "repository/15",
        "repository/15/immutable",
        "backup-line/100",
    ]
    assert amounts[CostCategory.BACKUP].amount == pytest.approx(2 * (9500 + 5 * 950))
    assert amounts[CostCategory.CIRCUITS].amount == pytest.approx(5 * 3120)
    assert any("100\u00a0Mbit/s from the carrier" in str(text) for _, text in client_topics(design).billed)
    assert [str(item) for item in further_needs(design) if "backup" in str(item)] == ["backup software"]


def test_a_campus_cluster_sends_its_copy_outside():
    assert backup_plan(backed_up(design_on(S2D_CAMPUS))).has_outside_copy


def test_an_owned_backup_is_listed_and_not_bought():
    design = one_site(owned=True)

    assert [part.owned for part in backup_parts(design)] == [True] * 3
    assert total_of(design).amount == total_of(single_site(2, vms=4)).amount


@pytest.mark.parametrize(("owned", "counted"), [(False, 5), (True, 705)])
def test_items_for_backup_do_not_count_beside_bought_repositories(owned, counted):
    design = one_site(owned=owned)
    box = ExternalBox(id="box-1", name="NAS", icon=BoxIcon.BACKUP, price=Price(once=400))
    design = design.evolve(boxes=(*design.boxes, box))
    named = NamedCost(name="Backup", price=Price(once=300)), NamedCost(name="Backup software", price=Price(once=5))
    project = Project(designs=(design,), prices=PriceList(named_costs=named))

    assert total_of(design, project.prices).typed_amount == counted
    assert [str(row.title) for row in price_rows(project) if row.not_counted] == ([] if owned else ["NAS", "Backup"])


@pytest.mark.parametrize(("rto_h", "mbit", "is_met"), [(200, 100, True), (48, 1000, True), (26, 100, False)])
def test_the_line_meets_the_rto_where_a_usual_rate_can(rto_h, mbit, is_met):
    """After a day's wait, the data takes 149 h at 100 Mbit/s, 30 h at 500, 15 h at 1,000, and never less than 6 h."""
    design = one_site(replacement_wait_s=24 * HOUR_S)
    targets = RecoveryTargets(rto_h * HOUR_S, None, is_automatic=False)
    cluster = design.cluster.with_recovery_targets(targets, targets)
    design = design.evolve(cluster=cluster.evolve(targets=cluster.targets.evolve(covers_site_loss=True)))
    plan = backup_plan(design)
    vms = plan.vms_gib

    assert plan.link_mbit == mbit
    assert restore_of(design, plan, RestorePath(plan.copy), vms, without_room=vms).last.meets(targets) is is_met


def test_the_copy_counts_in_a_routes_sum():
    design = backed_up(design_on(ACTIVE_ACTIVE))
    (need,) = route_needs(design).values()

    assert need.sum_mbit - need.storage_mbit - need.vm_mbit - need.migration_mbit == pytest.approx(94)


def test_the_wan_has_room_for_the_copy():
    """In one hour, the increment needs 746 Mbit/s."""
    assert two_clusters(copy_window_s=HOUR_S).network_links[0].rate_mbit == 1000


def test_a_typed_rate_limits_a_copy_between_the_sites():
    design = two_clusters(copy_mbit=300)

    assert design.network_links[0].rate_mbit == 500
    assert backup_plan(design).daily_copy_s == pytest.approx(250 * 2**30 * 8 / 240e6)


@pytest.mark.parametrize("make", [one_site, two_clusters])
def test_repositories_are_drawn_with_their_size(make):
    design = make()
    words = [word.replace("\u00a0", " ") for word in words_of(drawn(design))]

    assert words.count("15 TiB") == 2
    assert not overlapping_symbols(design)
    assert generate(design) is design
    assert bounds.boxes(design)["site-p"] == bounds.boxes(design.evolve(boxes=()))["site-p"]


@pytest.mark.parametrize("follows", [True, False])
def test_each_variant_has_its_own_boxes_for_as_long_as_the_policy(follows):
    project = Project(designs=(replicated(2, 2, vms=4).evolve(id="two"), single_site(2, vms=4).evolve(id="one")))

    stated = revise(project, SetClusterSetting("two", "requirements.backup", IMMUTABLE_COPY), follows=follows).project
    swapped = revise(stated, SwapSites("two"), follows=follows).project
    removed = revise(stated, SetClusterSetting("two", "requirements.backup", None), follows=follows).project

    assert box_sites(stated) == box_sites(swapped) == [["site-p", "site-s"], ["site-p", None]]
    assert box_sites(removed) == [[], []]


def test_a_moved_repository_stays_when_its_size_changes():
    design = one_site()
    moved = revise(Project(designs=(design,)), MoveElements(design.id, (COPY,), 0, 400)).project
    grown = revise(moved, SetClusterSetting(design.id, "requirements.backup.retention_days", 21)).project.designs[0]

    assert bounds.boxes(grown)[COPY] == bounds.boxes(design)[COPY].moved(0, 400)
    assert grown.by_id[COPY].detail == "17\u00a0TiB"  # seven more increments


def test_deleting_or_renaming_a_repository_points_to_the_policy():
    design = one_site()
    for command in (RemoveElements(design.id, (COPY,)), RenameElement(design.id, COPY, "Tape")):
        with pytest.raises(EditRefused, match="backup policy"):
            revise(Project(designs=(design,)), command)
