"""How the results and the cost differ from those that a version printed, and why.

The issued design is assessed again, with its own prices and on its own date. Where that differs from what was printed,
another release has corrected the result. Where today's design differs from that, the architect has
changed it.
"""

from collections.abc import Iterator

from designer.assessment.assess import Assessment
from designer.assessment.outcome_words import joined
from designer.assessment.witness_question import is_witness_undecided
from designer.base.texts import KeptWording, Message, msg
from designer.costs.bill import issued_cost_text, money_text
from designer.costs.difference import cost_difference
from designer.model.project_data.baseline import Baseline, IssuedDocument
from designer.model.project_data.currency import RATES_CURRENCY
from designer.report.issued import is_of_this_release
from designer.report.subject import DocumentSubject
from designer.report.versions.change_rows import change_row
from designer.report.versions.history import printed_budget, printed_cost, recounted_cost
from designer.report.versions.results import differing_results, kept_rows, result_text, rows_by_key

_NO_AMOUNT = msg("not fully priced")


def result_lines(version: Baseline, subject: DocumentSubject) -> list[Message]:
    """Return the architect's changes of results and of cost, and the program's corrections."""
    issued = version.issued
    if issued is None:
        return []
    present = subject.assessment
    reassessed = Assessment(
        version.issued_design or version.designs[0],
        issued.reliability,
        issued.prices,
        today=version.date,
        awaits_witness=is_witness_undecided(version.designs),
    )
    if reassessed == present and reassessed.expired_waivers == present.expired_waivers:
        reassessed = present

    edits, corrections = _changed_rows(issued, reassessed, present)
    edits += _edited_cost(issued, reassessed, subject)
    corrections += _corrected_cost(issued, reassessed)
    if not is_of_this_release(issued):
        corrections.append(
            msg(
                "Version {version} was written with another release of the design program, so figures, advice and "
                "wording can differ even where the design is the same.",
                version=version.name,
            )
        )
    return [*edits, *corrections]


def _changed_rows(
    issued: IssuedDocument, reassessed: Assessment, present: Assessment
) -> tuple[list[Message], list[Message]]:
    """Return the rows that the architect has changed, and those that the program has corrected."""
    without_edits, today = rows_by_key(reassessed), rows_by_key(present)
    differing = differing_results(issued, present)
    kept_keys = {*kept_rows(reassessed), *kept_rows(present), *differing}

    edits, corrections = [], []
    for key, row in (without_edits | today).items():
        if key not in kept_keys:
            continue
        earlier = result_text(without_edits[key]) if key in without_edits else ""
        now = result_text(today[key]) if key in today else ""
        is_edited = str(earlier) != str(now)

        printed = _issued_value(issued, key)
        if is_edited and not printed:
            # The version did not keep this row, so its design stands in for it.
            title = row.subject if is_of_this_release(issued) else _recalculated(row.subject)
            edits.append(change_row(title, earlier, now))
        elif is_edited and not issued.results_in("en").get(key, "").endswith(f": {now}."):
            edits.append(change_row(row.subject, printed, now))
        elif key in differing:
            corrections.append(change_row(_recalculated(row.subject), printed, now))
    return edits, corrections


def _recalculated(title: Message) -> Message:
    return msg("{title} (recalculated)", title=title)


def _issued_value(issued: IssuedDocument, key: str) -> KeptWording | str:
    """Return a result without its title. It is stored as "Title: value.", and the row has a title of its own."""
    wordings = []
    for result in issued.results:
        if result.key == key:
            value = result.text.split(": ", 1)[-1]
            wordings.append((result.language, value.removesuffix(".")))
    return KeptWording(tuple(wordings)) if wordings else ""


def _corrected_cost(issued: IssuedDocument, reassessed: Assessment) -> Iterator[Message]:
    printed = issued_cost_text(issued.cost, issued.budget)
    recounted = issued_cost_text(*recounted_cost(issued, reassessed))
    if printed != recounted:
        title = _recalculated(msg("Cost of the previous design"))
        yield change_row(title, _issued_cost(issued), recounted or _NO_AMOUNT)


def _edited_cost(issued: IssuedDocument, reassessed: Assessment, subject: DocumentSubject) -> Iterator[Message]:
    """Whether the cost has changed is judged by today's rules, but the version is quoted only with what it printed."""
    present = subject.assessment
    before = _cost_text(reassessed, with_budget=issued.budget is not None)
    after = _cost_text(present, with_budget=subject.project.document.indicative_budget)
    change = _estimated_change(reassessed, present)
    if change or before != after:
        yield change_row(msg("Cost"), _issued_cost(issued), joined(after, change) or _NO_AMOUNT)
        return

    # An equal total may be divided differently between the purchase and the years.
    old = issued.cost
    new = printed_cost(present, with_rest=False)
    if old and new and old.is_complete and old.total == new.total and round(old.once) != round(new.once):
        yield change_row(msg("Purchase"), money_text(old.once, old.currency), money_text(new.once, new.currency))


def _issued_cost(issued: IssuedDocument) -> Message:
    """A version that did not keep its estimates may have printed a budget."""
    missing = msg("not recorded") if issued.estimates is None else _NO_AMOUNT
    return issued_cost_text(issued.cost, issued.budget) or missing


def _cost_text(variant: Assessment, *, with_budget: bool) -> Message | None:
    """Word the variant's cost as a version that was issued now would keep it."""
    cost = printed_cost(variant, with_rest=not with_budget)
    return issued_cost_text(cost, printed_budget(variant, with_budget=with_budget))


def _estimated_change(earlier: Assessment, present: Assessment) -> Message | None:
    """Give the change in per cent where estimates take part. Two totals speak for themselves."""
    old = earlier.total
    new = present.total
    has_same_terms = old.years == new.years and (old.currency or RATES_CURRENCY) == (new.currency or RATES_CURRENCY)
    has_estimates = old.is_estimated or new.is_estimated
    if not has_same_terms or not has_estimates:
        return None
    difference = cost_difference(new, old)
    return msg("{difference} by our estimate", difference=difference.percent_text) if difference.percent else None
