"""Propose from the firm's price list, against trying every listed server with every node count."""

import random
from copy import replace

import pytest

from designer.assessment.assess import assess
from designer.assessment.fit import FitState, fit_of
from designer.comparison.proposal.assessor import Assessor
from designer.comparison.proposal.propose import ProposalScope, proposal_command, propose
from designer.comparison.proposal.search import CountSearch, SearchTerms
from designer.comparison.proposal.start import counts_of
from designer.comparison.ranking.order import is_clearly_cheaper, standing
from designer.editing.revision.revise import revise
from designer.model.product_size import ProductKind
from designer.model.project import Project
from designer.model.storage.catalogue import ACTIVE_ACTIVE, HYPER_V_REPLICA, NO_REPLICATION, S2D_STRETCH
from designer.planning.advice import todays_blueprint
from designer.planning.arithmetic.hardware import NodeSize
from designer.planning.blueprint import build
from designer.planning.generate import generate
from designer.planning.sizing.nodes import size_of, with_set_size
from tests.support.price_lists import array, drive, server, with_list


def estate(vms, memory_gib):
    blueprint = replace(todays_blueprint(), vms=vms, mix=None, vm_memory_mib=memory_gib * 1024)
    return Project(designs=(build(blueprint),))


def proposed(project, product):
    return propose(project, ProposalScope(products=(product,)))[0].design


def random_list(chance):
    """The prices are so erratic that a larger server is often the cheaper one."""
    sizes = chance.sample([(cores, gib) for cores in (16, 24, 32, 48) for gib in (192, 256, 384, 512, 768)], 4)
    rows = [server(cores, gib, chance.randrange(6000, 30_000), chance.choice((None, 900))) for cores, gib in sizes]
    rows += [drive(gib, chance.randrange(400, 3000)) for gib in chance.sample((894, 1788, 3576, 7153), 2)]
    for kind in (ProductKind.ARRAY, ProductKind.ACTIVE_ACTIVE_ARRAY):
        rows += [array(gib, chance.randrange(20_000, 70_000), kind=kind) for gib in (3000, 4000, 6000, 9000)]
    return rows


def combinations(project, product, rows, most_nodes):
    """Yield each node count with each listed server, set by hand, where that is not too small."""
    search = CountSearch(SearchTerms(Assessor(project), project.designs), product)
    sizes = [row.size for row in rows if row.size.kind is ProductKind.SERVER]
    for counts in {candidate.counts for candidate in search.least_costs}:
        if max(counts) > most_nodes:
            continue
        design = search.built(counts).design
        for size in sizes:
            node_size = NodeSize(size.sockets, size.cores // size.sockets, size.memory_mib)
            nodes = tuple(with_set_size(node, node_size, None) for node in design.nodes)
            tried = generate(design.evolve(nodes=nodes))
            if fit_of(assess(tried, project)).state is not FitState.TOO_SMALL:
                yield assess(tried, project)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(2))
@pytest.mark.parametrize("product", [ACTIVE_ACTIVE, S2D_STRETCH, HYPER_V_REPLICA, NO_REPLICATION], ids=lambda p: p.id)
def test_no_listed_server_and_node_count_beats_the_proposal(product, seed):
    chance = random.Random(f"{product.id} {seed}")
    rows = random_list(chance)
    project = with_list(estate(chance.randrange(8, 22), chance.choice((12, 16, 24))), *rows)
    project = project.with_design(project.designs[0].evolve(is_proposal=True))

    best = assess(proposed(project, product), project)
    cheapest = CountSearch(SearchTerms(Assessor(project), project.designs), product).cheapest
    tried_ones = combinations(project, product, rows, most_nodes=max(counts_of(best.design)) + 2)
    as_sound = [tried for tried in tried_ones if standing(tried) <= standing(best)]

    assert as_sound
    assert cheapest.total.amount == pytest.approx(min(tried.total.amount for tried in as_sound))
    assert not any(is_clearly_cheaper(tried, best) for tried in as_sound)


@pytest.mark.every_case
def test_a_list_of_one_server_decides_the_node_count():
    """20 VMs of 32 GiB need 768 GiB after growth. Three servers of 256 GiB, less their reserve, fall short of that."""
    project = with_list(estate(20, 32), server(32, 256))

    design = proposed(project, ACTIVE_ACTIVE)

    assert {size_of(node) for node in design.nodes} == {NodeSize(2, 16, 256 * 1024)}
    assert min(counts_of(design)) >= 4
    assert max(counts_of(proposed(estate(20, 32), ACTIVE_ACTIVE))) == 2


@pytest.mark.every_case
def test_usual_servers_are_proposed_where_no_node_count_can_do_with_the_listed_ones():
    """No VM of 96 GiB fits into a server of 64."""
    without_list = proposed(estate(6, 96), S2D_STRETCH)

    design = proposed(with_list(estate(6, 96), server(16, 64)), S2D_STRETCH)

    assert counts_of(design) == counts_of(without_list)
    assert list(map(size_of, design.nodes)) == list(map(size_of, without_list.nodes))


@pytest.mark.every_case
def test_proposing_twice_from_a_list_changes_nothing():
    project = with_list(estate(12, 16), *random_list(random.Random(1)))
    once = revise(project, proposal_command(propose(project))).project

    assert revise(once, proposal_command(propose(once))).project == once
