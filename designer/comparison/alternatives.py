"""The alternatives to a chosen variant that have been evaluated, and what speaks against each.

They are the project's other variants, and the options that Propose tried and did not add. A document may name only
these as what was not chosen.
"""

from collections.abc import Sequence
from enum import Enum, auto

from msgspec import Struct

from designer.assessment.assess import Assessment
from designer.assessment.requirement_table.row import Status
from designer.assessment.requirement_table.table import judged_table
from designer.base.texts import Message, with_aside
from designer.comparison.proposal.considered import products_in, rejection_of
from designer.comparison.proposal.considered_texts import option_name, options_beside_variants
from designer.comparison.proposal.start import counts_of, product_of
from designer.comparison.ranking.order import can_be_ranked, difference_of, first_ranked
from designer.infrastructure.topology.iscsi import storage_network_name
from designer.model.design import Design
from designer.model.project import Project
from designer.model.project_data.considered import ConsideredOption, Rejection
from designer.model.storage.product import StorageProduct
from designer.model.tiers import tier_title
from designer.planning.reshape import witness_place


class DecisionTopic(Enum):
    """What an alternative does differently. Of several differences, the first in this order counts."""

    ARCHITECTURE = auto()
    STORAGE = auto()
    SERVER_COUNT = auto()
    WITNESS = auto()


class Alternative(Struct, frozen=True):
    """``rejection`` is None if nothing speaks against it, so that only the architect knows why it was not chosen.

    It costs ``extra_percent`` more than the chosen variant, and misses the targets that ask for ``demands``.
    """

    name: Message | str
    topic: DecisionTopic | None
    rejection: Rejection | None
    extra_percent: int | None = None
    demands: tuple[Message, ...] = ()
    design_id: str = ""
    """Empty for an option that is no variant of the project."""


def alternatives_to(chosen: Assessment, variants: Sequence[Assessment], project: Project) -> list[Alternative]:
    """Return the other variants, and then the options that lost to the chosen one."""
    if not can_be_ranked(chosen):
        return []
    rivals = [variant for variant in variants if variant.design.id != chosen.design.id and can_be_ranked(variant)]
    options = [option for option in options_beside_variants(project) if option.rival == chosen.design.id]
    return [*(_of_variant(rival, chosen) for rival in rivals), *(_of_option(option, chosen) for option in options)]


def _of_variant(rival: Assessment, chosen: Assessment) -> Alternative:
    topic = _topic(chosen.design, product_of(rival.design), counts_of(rival.design))
    if topic is None and storage_network_name(rival.design) != storage_network_name(chosen.design):
        topic = DecisionTopic.STORAGE
    if topic is None and witness_place(rival.design) is not witness_place(chosen.design):
        topic = DecisionTopic.WITNESS
    # Of two equal variants, the first in the list wins.
    is_behind = first_ranked([rival, chosen]) is chosen
    shared_demands = _missed_demands(chosen)
    return Alternative(
        rival.design.label,
        topic,
        rejection_of(rival, chosen) if is_behind else None,
        round(difference_of(rival, chosen).percent) if chosen.total.amount else None,
        tuple(demand for demand in _missed_demands(rival) if demand not in shared_demands),
        rival.design.id,
    )


def _missed_demands(variant: Assessment) -> list[Message]:
    demands = []
    for row in judged_table(variant).rows:
        if not row.is_target or row.status is not Status.MISSED or row.demand is None:
            continue
        demands.append(with_aside(row.demand, tier_title(row.tier)) if row.tier else row.demand)
    return demands


def _of_option(option: ConsideredOption, chosen: Assessment) -> Alternative:
    (product,) = products_in([option])
    was_built = option.node_counts is not None
    topic = _topic(chosen.design, product, option.node_counts)
    return Alternative(option_name(option), topic, option.rejection, option.extra_percent if was_built else None)


def _topic(chosen: Design, product: StorageProduct | None, counts: tuple[int, int] | None) -> DecisionTopic | None:
    if product is not None and product.architecture is not chosen.architecture:
        return DecisionTopic.ARCHITECTURE
    if product != product_of(chosen):
        return DecisionTopic.STORAGE
    return DecisionTopic.SERVER_COUNT if counts not in {None, counts_of(chosen)} else None
