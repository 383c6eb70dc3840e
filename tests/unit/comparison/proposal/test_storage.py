"""Propose tries the accepted storage, takes only the client's facts, and records what else it considered."""

from copy import replace
from functools import cache

import pytest

from designer.analysis.run import RULES
from designer.assessment.assess import Assessment
from designer.base.errors import DesignerError
from designer.comparison.proposal.assessor import Assessor
from designer.comparison.proposal.considered import current_options
from designer.comparison.proposal.considered_texts import considered_rows
from designer.comparison.proposal.products import obstacle, products_to_try
from designer.comparison.proposal.propose import ProposalScope, proposal_command, propose
from designer.comparison.proposal.search import CountSearch, SearchTerms
from designer.comparison.proposal.start import counts_of
from designer.comparison.ranking.conditions import conditions_text
from designer.costs.estimates import EstimateKind
from designer.editing.commands.prices import SetCostPeriod
from designer.editing.commands.properties import SetProperty
from designer.editing.commands.variants import RecommendDesign, RemoveDesign, RenameDesign
from designer.editing.requirements.commands import SetFact, SetOwnedEquipment
from designer.editing.requirements.table import (
    ACCEPTED_STORAGE,
    AUTOMATIC_RECOVERY,
    AUTOMATIC_SITE_RECOVERY,
    DISTANCE,
    RESTART_ON_SITE,
)
from designer.model.array import ArrayFamily
from designer.model.defaults.names import ENGLISH_NAMES
from designer.model.equipment import Equipment, EquipmentKind
from designer.model.era import Era
from designer.model.node import Edition
from designer.model.note import Note
from designer.model.policy import Costs
from designer.model.prices import NO_PRICES, NamedCost, Price
from designer.model.project import Project
from designer.model.project_data.considered import Rejection
from designer.model.project_data.part_kinds import server_kind
from designer.model.site import SiteRole
from designer.model.storage.catalogue import ACTIVE_ACTIVE, ACTIVECLUSTER, S2D_CAMPUS, S2D_STRETCH, STORAGE_REPLICA
from designer.persistence.files import load
from designer.planning.advice import todays_blueprint
from designer.planning.blueprint import Blueprint, build
from tests.support.client_facts import edited
from tests.support.commands import in_process
from tests.support.tiers import STANDARD, TEST, tiered

pytestmark = pytest.mark.every_case

OWN, WINNER = "three-plus-three", "two-plus-one"


@cache
def own(**options):
    return build(replace(todays_blueprint(), **{"primary": 3, "secondary": 3, "vms": 4, **options}))


@cache
def proposed():
    project = Project(designs=(own(),))
    return edited(project, proposal_command(propose(project)))


def best_on(product, design, prices=NO_PRICES):
    return propose(Project(designs=(design,), prices=prices), ProposalScope(products=(product,)))[0].design


@pytest.mark.parametrize(
    ("accepted", "ids"),
    [
        ("arrays", ["activecluster", "storage-replica", "hyper-v-replica", "none"]),
        ("s2d", ["s2d-campus", "s2d-stretch", "hyper-v-replica-s2d", "none-s2d"]),
    ],
)
def test_only_accepted_storage_is_tried_and_no_second_vendor(accepted, ids):
    design = ACCEPTED_STORAGE.write(own(), {"": accepted})

    assert [product.id for product in products_to_try(design, [ACTIVECLUSTER], ())] == ids


@pytest.mark.parametrize(("km", "why"), [(0, None), (None, Rejection.ONE_LOCATION), (60, Rejection.ONE_LOCATION)])
def test_a_campus_is_tried_only_in_one_location(km, why):
    assert obstacle(S2D_CAMPUS, DISTANCE.write(own(), {"": km})) is why


def test_one_location_gets_a_campus_in_place_of_s2d_stretch():
    design = DISTANCE.write(ACCEPTED_STORAGE.write(own(), {"": "s2d"}), {"": 0})

    project = Project(designs=(design,))

    proposal = propose(project)

    products = [result.product for result in proposal if result.design]
    reasons = dict(considered_rows(edited(project, proposal_command(proposal)), ENGLISH_NAMES))
    assert S2D_CAMPUS in products
    assert S2D_STRETCH not in products
    assert "a campus cluster is simpler" in str(reasons[S2D_STRETCH.title])


def test_a_client_who_accepts_no_array_is_offered_single_hosts_on_their_own_disks():
    design = RESTART_ON_SITE.write(ACCEPTED_STORAGE.write(own(), {"": "s2d"}), {"": False})
    design = AUTOMATIC_RECOVERY.write(design, {"": False})
    design = AUTOMATIC_SITE_RECOVERY.write(design, {"": False})

    designs = [result.design for result in propose(Project(designs=(design,))) if result.design]

    assert "1+1 Replica" in [design.label for design in designs]
    parts = [cost for design in designs for cost in Assessment(design).total.parts]
    assert EstimateKind.ARRAYS not in {cost.kind for cost in parts}


def test_s2d_alone_is_refused_before_windows_server_2016():
    with pytest.raises(DesignerError, match="accept arrays"):
        propose(Project(designs=(ACCEPTED_STORAGE.write(own(era=Era.W2012R2), {"": "s2d"}),)))


def test_four_variants_are_added_and_each_other_product_has_a_reason():
    """Four small VMs cannot pay for arrays, but S2D stretch lacks the vendor's support."""
    labels = [design.label for design in proposed().designs]
    names, reasons = zip(*considered_rows(proposed(), ENGLISH_NAMES), strict=True)

    assert labels[:3] == ["3+3", "2+1 Storage Replica", "2+2 S2D stretch"]
    assert labels[3:] == ["2+1 Replica S2D", "2+0 single-site S2D"]
    assert list(map(str, names[1:])) == [
        "Storage Spaces Direct campus",
        "2+1 Replica (arrays)",
        "2+0 single-site (arrays)",
    ]
    assert str(reasons[-1]).endswith("more than 2+0 single-site S2D, by our estimate.")


@pytest.mark.parametrize(
    ("command", "count"),
    [
        (SetFact(OWN, "growth", 21), 0),
        (SetFact(OWN, "accepted-storage", "s2d"), 0),
        (SetProperty(OWN, "vm-01", "vcpus", 3), 0),
        (SetCostPeriod(3), 0),
        (RemoveDesign(WINNER), 2),
        (RenameDesign(WINNER, "Ours"), 4),
        (RecommendDesign(WINNER), 4),
        (SetProperty(OWN, "site-p", "name", "Brno"), 4),
    ],
)
def test_an_option_is_shown_only_while_its_facts_and_its_rival_stay(command, count):
    assert len(current_options(edited(proposed(), command))) == count


def test_the_price_of_a_part_that_only_a_loser_has_ends_the_options():
    prices = NO_PRICES.with_price(server_kind(own(), own().nodes[0]), Price(once=1))

    assert not current_options(proposed().evolve(prices=prices))


def test_an_import_of_any_storage_is_what_propose_gives(tmp_path):
    (tmp_path / "vms.csv").write_text("Name,vCPU,Memory GiB,Disk GiB\na,2,8,50\nb,4,16,90\n", encoding="utf-8")

    done = in_process("import", "vms.csv", "-o", "p.geocluster", "--nodes", "auto", "--storage", "any", cwd=tmp_path)

    project = load(tmp_path / "p.geocluster")
    assert b"Needs both sites in one location." in done.stdout
    assert len(project.designs) == len(current_options(project)) == 4
    assert edited(project, proposal_command(propose(project))) is project


def test_a_variants_mistakes_and_own_costs_are_not_copied():
    cluster = own().cluster.evolve(
        costs=Costs(named_costs=(NamedCost(name="Installation", price=Price(once=50_000)),)),
        heartbeat=own().cluster.heartbeat.evolve(cross_site_threshold=1),
    )
    nodes = tuple(node.evolve(edition=Edition.STANDARD) for node in own().nodes)

    assert best_on(STORAGE_REPLICA, own().evolve(cluster=cluster, nodes=nodes)) == best_on(STORAGE_REPLICA, own())


def test_a_variant_with_a_cost_of_its_own_gets_no_twin_without_it():
    design = best_on(ACTIVE_ACTIVE, own())
    design = design.evolve(
        cluster=design.cluster.evolve(costs=Costs(named_costs=(NamedCost(name="Rack", price=Price(once=50_000)),)))
    )

    assert best_on(ACTIVE_ACTIVE, design) is design


@pytest.mark.parametrize(
    ("family", "product"), [(ArrayFamily.FLASHARRAY, ACTIVECLUSTER), (ArrayFamily.OTHER, ACTIVE_ACTIVE)]
)
def test_owned_arrays_are_used_with_their_own_product(family, product):
    arrays = tuple(
        Equipment(kind=EquipmentKind.ARRAY, site=site, family=family, usable_gib=50_000)
        for site in (SiteRole.PRIMARY, SiteRole.SECONDARY)
    )
    (design,) = edited(Project(designs=(own(),)), SetOwnedEquipment(OWN, arrays)).designs

    assert product in products_to_try(design, (), ())
    assert [array.owned for array in best_on(product, design).arrays] == [True, True]


def test_a_low_quotation_for_a_server_with_drives_is_found():
    """Six servers at 1,000 cost less than four at 90,000."""
    design = own(vms=12, mix=None, vm_memory_mib=49_152)
    search = CountSearch(SearchTerms(Assessor(Project()), [design]), S2D_STRETCH)
    prices = NO_PRICES
    for count, amount in ((2, 90_000), (3, 1000)):
        built = search.built((count, count)).design
        prices = prices.with_price(server_kind(built, built.nodes[0]), Price(once=amount))

    assert counts_of(best_on(S2D_STRETCH, design, prices)) == (3, 3)


def test_the_bound_allows_for_the_copies_that_a_larger_primary_site_saves():
    """A primary site of two nodes has no room to keep all ten test VMs, so some of them have a second copy."""
    design = tiered(own(vms=12, mix=None, vm_memory_mib=32_768), (STANDARD, slice(2)), (TEST, slice(2, None)))
    design = design.evolve(vms=tuple(vm.evolve(disk_gib=8000) for vm in design.vms))
    search = CountSearch(SearchTerms(Assessor(Project()), [design]), ACTIVE_ACTIVE)

    for candidate, least in search.least_costs.items():
        if max(candidate.counts) <= 4:
            assert least.amount <= search.built(candidate.counts).total.amount, candidate


@pytest.mark.parametrize(("era", "is_condition"), [(Era.W2019, False), (Era.W2025, True)])
def test_unconfirmed_support_is_a_condition(era, is_condition):
    text = str(conditions_text(Assessment(build(Blueprint(1, 1, vms=1, era=era)))))

    assert ("have the vendor confirm SRDF/CE" in text) is is_condition


@pytest.mark.parametrize(("faulty", "count"), [("pools", 1), ("all", 2)])
def test_the_other_kind_of_storage_is_proposed_only_without_more_errors_than_the_winner(monkeypatch, faulty, count):
    def errors(variant):
        return (RULES[0].title,) if faulty == "all" or variant.design.pool_nodes else ()

    monkeypatch.setattr(Assessment, "errors", property(errors))
    monkeypatch.setattr(f"{propose.__module__}.products_to_try", lambda *_: [STORAGE_REPLICA, S2D_STRETCH])

    products = [result.product for result in propose(Project(designs=(own(vms=1),))) if result.design]

    assert STORAGE_REPLICA in products
    assert len(products) == count


def test_a_proposal_has_the_notes_of_the_drawing_and_points_only_at_what_it_has():
    notes = (Note(id="note-1", text="Replace", about="array-p"), Note(id="note-2", text="Next year", about="s3"))

    proposal = best_on(STORAGE_REPLICA, own().evolve(notes=notes))

    assert [(note.text, note.about) for note in proposal.notes] == [("Replace", "array-p"), ("Next year", None)]
