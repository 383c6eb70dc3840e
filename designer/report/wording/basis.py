"""The basis of the architect's texts: the client's facts, and the bill of the variant that the document describes.

An own text such as "The four servers cost €180,000" was true for one basis. The project stores a fingerprint of that
basis, so that ``outdated`` can flag the text when a VM is added or a price changes.
"""

import hashlib
from collections.abc import Iterator
from enum import Enum
from operator import is_

from msgspec import Struct

from designer.assessment.assess import Assessment
from designer.base.frozen import Frozen
from designer.base.memoize import memoize
from designer.base.texts import Translator, msg, msg_n, with_label, with_semicolons
from designer.costs.bill import money_text
from designer.costs.pricing import cost_terms, part_costs
from designer.editing.requirements.table import ARRAY_SIZING, CONFIRMED, FACTS
from designer.editing.requirements.vms import VM_FACTS
from designer.model.design import Design
from designer.model.prices import PriceList
from designer.model.project import Project
from designer.model.requirements import FactOrigin

_FINGERPRINT_LENGTH = 16
_NOT_SET = (None, "", ())


class DesignFacts(Struct, frozen=True):
    """A variant's basis: its ``fingerprint``, and its size and cost as a ``text`` for the architect."""

    fingerprint: str = ""
    text: str = ""


NO_FACTS = DesignFacts()


def basis_of(project: Project, design_id: str) -> str:
    """Return a fingerprint that changes with the client's facts and the variant's bill, and with nothing else."""
    return _fingerprint(project.design(design_id), project.prices)


def design_facts(project: Project, assessment: Assessment, translator: Translator) -> DesignFacts:
    total = assessment.total
    amount = money_text(round(total.amount), total.currency)
    cost = with_label(msg("Cost"), amount)

    # The architect may copy the amount into a text, so an estimate must not pass for the bill's total.
    if total.is_estimated:
        priced = money_text(round(total.typed_amount), total.currency)
        cost = msg("estimated total {total}, of which {priced} is from your prices", priced=priced, total=amount)
    vms = msg_n("{n} VM", "{n} VMs", len(assessment.design.vms))
    text = translator.render(with_semicolons(vms, assessment.hardware.size_text, cost))
    return DesignFacts(basis_of(project, assessment.design.id), text)


@memoize(key=lambda _design, prices: prices, same=is_)
def _fingerprint(design: Design, prices: PriceList) -> str:
    lines = sorted((*_fact_lines(design), *_bill_lines(design, prices)))
    return hashlib.sha256("\n".join(lines).encode(errors="replace")).hexdigest()[:_FINGERPRINT_LENGTH]


def _fact_lines(design: Design) -> Iterator[str]:
    """Yield a line for each of the client's facts and VMs, to be hashed.

    What is not set is left out, so that adding a kind of fact changes no stored fingerprint.
    """
    for fact in FACTS:
        if fact is CONFIRMED:  # confirming an assumption changes no value
            continue
        if fact in ARRAY_SIZING and fact.origin(design) is FactOrigin.DEFAULT:
            continue
        for key, value in fact.read(design).items():
            if value not in _NOT_SET:
                yield f"{fact.id} {key} {_stable_text(value)}"
    vm_facts = set(VM_FACTS)
    for vm in design.vms:
        yield vm.model_dump_json(include=vm_facts, exclude_defaults=True)


def _bill_lines(design: Design, prices: PriceList) -> Iterator[str]:
    currency, years = cost_terms(design, prices)
    yield f"{design.id} {currency} {years}"
    for cost in part_costs(design, prices):
        yield f"{cost.part.count} {cost.part.kind} {cost.listing.name} {cost.purchase:.2f} {cost.yearly:.2f}"


def _stable_text(value: object) -> str:
    """Return a value as a text that is the same after the project is saved and opened again."""
    if isinstance(value, Frozen):
        return value.model_dump_json(exclude_defaults=True)
    if isinstance(value, tuple):
        return ", ".join(map(_stable_text, value))
    if isinstance(value, Enum):
        return str(value.value)
    return f"{value:.6g}" if isinstance(value, float) else str(value)
