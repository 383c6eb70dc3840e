"""A proposal is the least costly variant that meets the targets, and asking less never makes it dearer."""

from copy import replace
from itertools import product as pairs_of

import pytest
from hypothesis import Phase, given, settings
from hypothesis import strategies as st

from designer.assessment.assess import Assessment
from designer.comparison.proposal.assessor import Assessor
from designer.comparison.proposal.propose import ProposalScope, proposal_command, propose
from designer.comparison.proposal.search import CountSearch, SearchTerms
from designer.comparison.proposal.start import counts_of, product_of, sound_witness
from designer.comparison.ranking.order import first_ranked, is_clearly_cheaper
from designer.editing.commands.properties import with_setting
from designer.editing.requirements.table import ACCEPTED_STORAGE
from designer.editing.revision.regenerate import Regenerate
from designer.editing.revision.revise import revise
from designer.model.architecture import Architecture
from designer.model.prices import NO_PRICES, Price
from designer.model.products import product_named
from designer.model.project import Project
from designer.model.requirements import AcceptedStorage, Tier, TierTargets
from designer.model.storage.catalogue import ACTIVECLUSTER, HYPER_V_REPLICA, NO_REPLICATION, STORAGE_REPLICA
from designer.planning.advice import todays_blueprint
from designer.planning.arithmetic.hardware import NodeSize
from designer.planning.blueprint import build
from designer.planning.generate import generate
from designer.planning.reshape import Shape
from designer.planning.sizing.nodes import size_of, with_set_size
from designer.planning.storage_plans import plan_for
from designer.planning.variants import variant_of
from tests.support.routes import between_sites
from tests.support.tiers import tiered

pytestmark = pytest.mark.slow

FEW = settings(max_examples=max(settings().max_examples // 10, 8), deadline=None)
FEWER = settings(max_examples=max(settings().max_examples // 10, 4), deadline=None)
FEWEST = settings(max_examples=max(settings().max_examples // 25, 2), deadline=None, phases=[Phase.generate])
QUOTATIONS = st.lists(
    st.tuples(st.integers(0, 99), st.sampled_from((0.4, 0.8, 1.3, 3))), min_size=3, max_size=8, unique=True
)
SERVER_KIND = "server/Xeon Gold 6500/2x16/524288/2x32000/25000+25000+25000/"
EASIER = (
    Tier(name="A", site=TierTargets(rto_s=7200, rpo_s=120)),
    Tier(name="A", site=TierTargets(rto_s=14_400, rpo_s=900)),
    Tier(name="A", from_backup=True),
)
TWO_SITES = (ACTIVECLUSTER, STORAGE_REPLICA, HYPER_V_REPLICA)
ON_ARRAYS = tuple(map(product_named, ("active-active", "storage-replica", "hyper-v-replica")))
ON_POOLS = tuple(map(product_named, ("s2d-stretch", "hyper-v-replica-s2d")))


@st.composite
def estates(draw):
    """Only tiers have targets for a lost site. At most 192 vCPUs and 768 GiB fit one usual server."""
    sizes = draw(
        st.lists(st.tuples(st.sampled_from((24, 12, 2)), st.sampled_from((96, 48, 8))), min_size=4, max_size=8)
    )
    design = build(replace(todays_blueprint(), vms=len(sizes), mix=None, network=None, spread=draw(st.booleans())))
    vms = tuple(
        vm.evolve(vcpus=vcpus, memory=type(vm.memory)(startup_mib=gib * 1024))
        for vm, (vcpus, gib) in zip(design.vms, sizes, strict=True)
    )
    targets = design.cluster.targets.evolve(covers_site_loss=False, restart_on_site=draw(st.booleans()))
    return generate(design.evolve(vms=vms, cluster=design.cluster.evolve(targets=targets)))


@st.composite
def price_lists(draw):
    """A server and a licence may each be quoted at a third or three times their estimates."""
    prices = NO_PRICES
    for kind, estimate in ((SERVER_KIND, 37_560), ("licence/Windows Server 2025 Datacenter/core-pack", 800)):
        if factor := draw(st.sampled_from((None, 1 / 3, 3))):
            prices = prices.with_price(kind, Price(once=factor * estimate))
    return prices


def proposed(design, product, prices=NO_PRICES):
    (result,) = propose(Project(designs=(design,), prices=prices), ProposalScope(products=(product,)))
    assert result.reason is None
    return Assessment(result.design, prices=prices)


def oversized(design):
    """Make the architect's own variant so dear that it never makes a proposal needless."""
    nodes = tuple(with_set_size(node, NodeSize(4, 60, 8192 * 1024), None) for node in design.nodes)
    return design.evolve(nodes=nodes)


def quotable_variants(design, product):
    """Build every node count up to 4+4 as New variant does, and keep those that an architect would quote."""
    model = proposed(design, product).design
    for primary, secondary in pairs_of(range(1, 5), (0,) if product.is_for_one_site else range(1, 5)):
        is_unequal = model.is_stretched and primary != secondary and (primary, secondary) != (2, 1)
        if (is_unequal and primary < secondary) or not plan_for(product).allows(primary, secondary):
            continue
        witness = sound_witness([model], product, (primary, secondary))
        variant = variant_of(model, Shape(primary, secondary, witness, storage=product.id))
        (size,) = {size_of(node) for node in variant.nodes}
        is_usual = size.cores <= 64 and size.memory_mib <= 2048 * 1024
        if is_usual and (not is_unequal or any(vm.kept_local for vm in variant.vms)):
            yield variant


def quoted(designs, quotations):
    """Quote some of the very parts that the designs have, each at a share of its estimate."""
    estimates = {cost.part.kind: cost.estimate for design in designs for cost in Assessment(design).total.parts}
    prices = NO_PRICES
    for number, share in quotations:
        kind = sorted(estimates)[number % len(estimates)]
        prices = prices.with_price(
            kind, Price(once=share * estimates[kind].once, yearly=share * estimates[kind].yearly)
        )
    return prices


@pytest.mark.parametrize("product", TWO_SITES, ids=lambda product: product.id)
@FEW
@given(design=estates(), members=st.integers(1, 8))
def test_easing_a_tier_never_makes_the_proposal_dearer(product, design, members):
    design = tiered(oversized(design), (EASIER[1].evolve(name="B"), slice(None)))

    costs = [proposed(tiered(design, (tier, slice(members))), product).total.amount for tier in EASIER]

    assert costs == sorted(costs, reverse=True)


@pytest.mark.parametrize(
    "accepted",
    [
        AcceptedStorage.S2D,
        *(pytest.param(kind, marks=pytest.mark.release) for kind in (AcceptedStorage.ARRAYS, AcceptedStorage.ANY)),
    ],
)
@FEWEST
@given(design=estates(), from_backup=st.integers(0, 3), quotations=QUOTATIONS)
def test_no_candidate_of_an_accepted_product_beats_the_proposal_in_compare(accepted, design, from_backup, quotations):
    design = tiered(oversized(design), (EASIER[1].evolve(name="B"), slice(None)), (EASIER[2], slice(from_backup)))
    design = ACCEPTED_STORAGE.write(design, {"": accepted})
    products = {AcceptedStorage.ARRAYS: ON_ARRAYS, AcceptedStorage.S2D: ON_POOLS}.get(accepted, ON_ARRAYS + ON_POOLS)
    candidates = [variant for product in products for variant in quotable_variants(design, product)]

    for prices in (NO_PRICES, quoted(candidates, quotations)):
        proposal = propose(Project(designs=(design,), prices=prices))

        for architecture in (Architecture.STRETCHED, Architecture.TWO_CLUSTERS):
            ours = next(result.design for result in proposal if result.product.architecture is architecture)
            rivals = [variant for variant in candidates if variant.architecture is architecture]
            first = first_ranked([Assessment(variant, prices=prices) for variant in (ours, *rivals)]).design
            assert (product_of(first), counts_of(first)) == (product_of(ours), counts_of(ours))


@pytest.mark.parametrize("product", [*ON_POOLS, *ON_ARRAYS, NO_REPLICATION], ids=lambda product: product.id)
@FEWEST
@given(design=estates(), from_backup=st.integers(0, 3), quotations=QUOTATIONS)
def test_no_candidate_costs_less_than_its_bound_or_ties_where_that_rules_it_out(
    product, design, from_backup, quotations
):
    design = tiered(design, (EASIER[1].evolve(name="B"), slice(None)), (EASIER[2], slice(from_backup)))
    plain = CountSearch(SearchTerms(Assessor(Project()), [design]), product)
    built = {
        candidate: plain.built(candidate.counts).design for candidate in plain.least_costs if max(candidate.counts) <= 4
    }

    for prices in (NO_PRICES, quoted(built.values(), quotations)):
        bounds = CountSearch(SearchTerms(Assessor(Project(prices=prices)), [design]), product).least_costs
        variants = {candidate: Assessment(variant, prices=prices) for candidate, variant in built.items()}
        for candidate, variant in variants.items():
            assert bounds[candidate].amount <= variant.total.amount + 0.01, candidate
            for rival in variants.values():
                assert is_clearly_cheaper(rival, variant) or not bounds[candidate].is_clearly_above(rival.total)


@pytest.mark.parametrize("product", ON_ARRAYS, ids=lambda product: product.id)
@pytest.mark.parametrize("used_gib", [(9000, 100), (1800, 1800), (100, 9000)])
def test_the_bound_holds_for_arrays_that_are_sized_by_use(product, used_gib):
    """The first two VMs are restored from backup, so they may stay at one site."""
    design = between_sites("activecluster", vms=6)
    uses = [used_gib[0]] * 2 + [used_gib[1]] * 4
    vms = tuple(vm.evolve(disk_gib=10_000, used_disk_gib=gib) for vm, gib in zip(design.vms, uses, strict=True))
    design = with_setting(design.evolve(vms=vms), "requirements.size_arrays_by", "used")
    design = with_setting(design, "requirements.data_reduction", 4)
    design = generate(tiered(design, (EASIER[1].evolve(name="B"), slice(None)), (EASIER[2], slice(2))))
    search = CountSearch(SearchTerms(Assessor(Project()), [design]), product)

    for candidate, bound in search.least_costs.items():
        if max(candidate.counts) <= 3:
            assert bound.amount <= search.built(candidate.counts).total.amount + 0.01, candidate


def test_the_bound_holds_where_more_nodes_need_a_slower_route():
    """A site's 700 GiB need 888 Mbit/s. Compressed, they leave its only node in 4,160 s at 1 Gbit/s."""
    design = between_sites("activecluster", vms=8, vm_memory_mib=175 * 1024)
    design = generate(with_setting(design, "targets.restart_on_site", value=False))
    search = CountSearch(SearchTerms(Assessor(Project()), [design]), ACTIVECLUSTER)

    built = {candidate: search.built(candidate.counts) for candidate in search.least_costs}

    rates = {candidate.counts: variant.design.routes[0].rate_mbit for candidate, variant in built.items()}
    assert (rates[1, 1], rates[2, 2]) == (2000, 1000)
    for candidate, variant in built.items():
        assert search.least_costs[candidate].amount <= variant.total.amount + 0.01, candidate


@pytest.mark.release
@FEWER
@given(design=estates(), from_backup=st.integers(0, 3), prices=price_lists())
def test_proposing_twice_or_resizing_a_proposal_changes_nothing(design, from_backup, prices):
    design = tiered(design, (EASIER[1].evolve(name="B"), slice(None)), (EASIER[2], slice(from_backup)))
    project = Project(designs=(oversized(design),), prices=prices)

    once = revise(project, proposal_command(propose(project))).project

    proposals = tuple(design.id for design in once.designs if design.is_proposal)
    assert len(proposals) == 4
    assert revise(once, proposal_command(propose(once))).project is once
    assert revise(once, Regenerate(proposals)).project == once
