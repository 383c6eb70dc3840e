"""The chapter on what to buy and to provide: the parts with their prices, and the client's share."""

from designer.assessment.assess import Assessment
from designer.base.texts import Message, msg, msg_n, sentences, with_label
from designer.costs.bill import CostFigure, billed_costs, marked_as_example, money_text
from designer.report.array_sizing import thin_sizing_text
from designer.report.chapter import HLD_TITLES, Chapter
from designer.report.content import Block, Figure, Paragraph, Section
from designer.report.left_out import has_own_items, left_out_text
from designer.report.sections.bill.table import bill_table
from designer.report.sections.budget import budget_blocks, cost_sentence
from designer.report.sections.hld.core_network import Prerequisites, client_topics, prerequisites_table
from designer.report.sections.hld.operations import operating_needs
from designer.report.stated_cost import StatedCost


def purchase_section(
    assessment: Assessment, chart: tuple[Figure, ...] = (), stated: StatedCost | None = None
) -> Section | None:
    """Return None if the design has no nodes and no arrays."""
    design = assessment.design
    if not design.nodes and not design.arrays:
        return None
    if design.changes_today and not assessment.total.parts:
        return None
    cost = billed_costs(design, assessment.prices)
    licensing = [with_label(licence.product, licence.reason) for licence in assessment.hardware.windows]
    bill = bill_table(
        design, assessment.prices, stated, sentences(*(() if design.is_in_service else licensing)), in_detail=False
    )
    tables = (bill, *budget_blocks(stated)) if stated and stated.is_budget else (bill,)
    amount = cost_sentence(stated) if stated and stated.total.estimated else _total_text(cost)
    opener = sentences(amount, left_out_text(design, cost))
    provided = prerequisites_table(_prerequisites(assessment), may_be_billed=has_own_items(cost))
    shares: tuple[Block, ...] = (
        (Paragraph(msg("The bar shows where the money goes."), name="costs"), *chart) if chart else ()
    )
    return Section(HLD_TITLES[Chapter.MATERIALS], (Paragraph(opener, name="conclusion"), *tables, *shares, provided))


def _prerequisites(assessment: Assessment) -> Prerequisites:
    design = assessment.design
    needs = client_topics(design)
    support = [sentences(finding.message, finding.remedy) for finding in assessment.unconfirmed_support]
    billed = [*((msg("Vendor's support"), text) for text in support), *needs.billed]
    if design.vms and not (design.arrays and all(array.owned for array in design.arrays)):
        sizing = msg("The vendor must size the storage's performance (IOPS) from a measurement of your workload.")
        snapshots = (
            msg("The capacity includes no space for snapshots, and assumes no data reduction.")
            if design.arrays
            else None
        )
        billed.append((msg("Storage"), sentences(sizing, thin_sizing_text(design) or snapshots)))
    provided = () if design.is_in_service else (*needs.provided, *operating_needs(design))
    return Prerequisites(tuple(billed), provided)


def _total_text(cost: CostFigure | None) -> Message | None:
    """Return None while some parts lack a price, because the sum of the others would be taken for the whole."""
    if cost is None:
        return msg("This bill of materials has no prices. Use it to ask suppliers for quotations.")
    if not cost.is_complete:
        return None
    amount = money_text(cost.total, cost.currency)
    if cost.yearly:
        amount = msg_n("{amount} over {n} year", "{amount} over {n} years", cost.years, amount=amount)
    if cost.is_example:
        amount = marked_as_example(amount)
    if not cost.excluded:
        return msg("The whole bill comes to {amount}.", amount=amount)
    return msg("The items that have a price come to {amount}.", amount=amount)
