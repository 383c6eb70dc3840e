"""How the results and the cost differ from those that a version printed, and why.

The issued design is assessed again, with its own prices and on its own date. Where that differs from what was printed,
a newer release has corrected the result or its wording. Where today's design differs from that, the architect has
changed it.
"""

from collections.abc import Iterator

from designer.assessment.assess import Assessment
from designer.base.texts import KeptWording, Message, msg, msg_n, sentences
from designer.costs.bill import CostFigure, money_text
from designer.model.project_data.baseline import Baseline, IssuedDocument, PrintedCost
from designer.report.versions.change_rows import change_row
from designer.report.versions.history import printed_cost, printed_results, titled_results

_COST = msg("Cost")


def result_lines(version: Baseline, present: Assessment) -> list[Message]:
    """Return the architect's changes of results and of cost, and the program's corrections."""
    issued = version.issued
    if issued is None:
        return []
    reassessed = Assessment(
        version.issued_design or version.designs[0], issued.reliability, issued.prices, today=version.date
    )
    if reassessed == present and reassessed.expired_waivers == present.expired_waivers:
        reassessed = present

    printed = issued.results_in("en")
    differing = {key: result for key, result in printed_results(present).items() if printed.get(key) != str(result)}
    without_edits = printed_results(reassessed) if differing else {}

    edits = []
    corrections = []
    for key, (title, value) in titled_results(present).items():
        if key not in differing:
            continue
        if str(without_edits.get(key)) == str(differing[key]):
            corrections.append(change_row(_recalculated(title), _issued_value(issued, key), value))
        else:
            edits.append(change_row(title, _issued_value(issued, key), value))
    edits += _edited_cost(reassessed, present)
    corrections += _corrected_cost(issued.cost, printed_cost(reassessed))
    if corrections:
        corrections.append(
            msg(
                "A newer release of the design program gives the recalculated results; no change of the design causes "
                "them."
            )
        )
    return [*edits, *corrections]


def _recalculated(title: Message) -> Message:
    return msg("{title} (recalculated)", title=title)


def _issued_value(issued: IssuedDocument, key: str) -> KeptWording | str:
    """Every release has stored a result as "Title: value.", and the row has its own title."""
    wordings = []
    for result in issued.results:
        if result.key == key:
            value = result.text.split(": ", 1)[-1]
            wordings.append((result.language, value.removesuffix(".")))
    return KeptWording(tuple(wordings)) if wordings else ""


def _corrected_cost(printed: PrintedCost | None, recounted: PrintedCost | None) -> Iterator[Message]:
    if printed is not None and recounted is not None and _total(printed) != _total(recounted):
        yield change_row(_recalculated(msg("Cost of the previous design")), _total(printed), _total(recounted))


def _edited_cost(earlier: Assessment, present: Assessment) -> Iterator[Message]:
    """A sum that has lost prices never stands beside the old one, where it would read as a saving."""
    old = printed_cost(earlier)
    bill = present.cost
    if old and bill and earlier.cost and _has_lost_prices(earlier.cost, bill):
        yield change_row(_COST, _total(old), msg("{total} (some prices missing)", total=msg("not known yet")))
    else:
        yield from _cost(old, printed_cost(present))


def _has_lost_prices(earlier: CostFigure, present: CostFigure) -> bool:
    newly_incomplete = set(present.unpriced) - set(earlier.unpriced)
    # A part with only its purchase typed was incomplete already, and may now have lost that too.
    no_longer_priced = _priced_subjects(earlier) - _priced_subjects(present)
    return bool(newly_incomplete or no_longer_priced.intersection(present.unpriced))


def _priced_subjects(bill: CostFigure) -> set[str]:
    return {subject for cost in bill.parts for subject in cost.part.subjects}


def _cost(old: PrintedCost | None, new: PrintedCost | None) -> Iterator[Message]:
    before = _total(old) if old else ""
    after = _total(new) if new else ""
    if before != after:
        yield change_row(_COST, before, after)
    elif old and new and round(old.once) != round(new.once):
        yield change_row(msg("Purchase"), money_text(old.once, old.currency), money_text(new.once, new.currency))


def _total(cost: PrintedCost) -> Message:
    total = sentences(money_text(round(cost.total), cost.currency), _period(cost))
    return total if cost.is_complete else msg("{total} (some prices missing)", total=total)


def _period(cost: PrintedCost) -> Message:
    return msg_n("over {n} year", "over {n} years", cost.years)
