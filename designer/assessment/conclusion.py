"""The conclusion about a variant, in words: whether it meets every target.

A variant can meet its targets and still have an error, such as a product that does not support its arrays. "Meets every
target" alone would then mislead. So every output takes the conclusion from here, where the open errors go with it.
So does the lack of a verdict, while a VM's size is assumed or something about the equipment is unknown.
"""

from collections.abc import Iterable, Iterator

from designer.analysis.run import RULES
from designer.assessment.assess import Assessment
from designer.assessment.requirement_table.row import RowId, Status
from designer.assessment.requirement_table.table import judged_table
from designer.assessment.target_texts import target_names, the_targets_text
from designer.base.texts import Message, msg, msg_n, sentence_of, sentences, with_clause
from designer.editing.requirements.table import EVACUATION
from designer.model.requirements import FactOrigin
from designer.model.unknowns import has_unknown_failover, unknowns_of
from designer.planning.assumed_sizes import has_unassessed_targets, unassessed_clause

_LAYOUT_ERRORS = tuple(rule.title for rule in RULES if rule.id in {"SD03", "SD13", "SD16"})


def has_unsupported_nodes(variant: Assessment) -> bool:
    """Whether the storage product cannot be built of these nodes, such as a stretched pool on 2+1."""
    return any(title in variant.errors for title in _LAYOUT_ERRORS)


def meets_every_target(variant: Assessment) -> bool:
    """Whether every stated and default target holds. The ranking does not count the time for emptying a site."""
    return misses_no_target(variant) and not unknowns_of(variant.design)


def misses_no_target(variant: Assessment) -> bool:
    """Whether every target holds that can be assessed."""
    return variant.meets_targets and not _empties_too_slowly(variant)


def targets_verdict(variant: Assessment) -> bool | None:
    """Return whether every target holds; None if none is missed, but some cannot be assessed."""
    if not misses_no_target(variant):
        return False
    return None if has_unassessed_targets(variant.design) or awaits_witness_answer(variant) else True


def every_target(*variants: Assessment) -> Message:
    """Name, as the object of "meets", the targets of variants that miss none of those that the ranking counts."""
    is_assumed = any(has_unassessed_targets(variant.design) for variant in variants)
    targets = msg("every assessed target") if is_assumed else msg("every target")
    if any(map(awaits_witness_answer, variants)):
        targets = msg("{every_target} apart from automatic site recovery", every_target=targets)
    if any(map(_empties_too_slowly, variants)):
        return msg("{every_target} except the time for emptying a site", every_target=targets)
    return targets


def awaits_witness_answer(variant: Assessment) -> bool:
    """Whether one of its targets is undecided until the question of the witness is answered."""
    return variant.awaits_witness and any(row.awaits_witness for row in judged_table(variant).rows)


def _empties_too_slowly(variant: Assessment) -> bool:
    if EVACUATION.origin(variant.design) is not FactOrigin.STATED:
        return False
    return any(row.status is Status.MISSED for row in judged_table(variant).of(RowId.EVACUATION))


def unassessed_sentence(variant: Assessment) -> Message | None:
    """Say why some targets are not assessed; None if all are."""
    clause = unassessed_clause(variant.design)
    return sentence_of(clause) if clause else None


def status_sentence(variant: Assessment) -> Message:
    return with_open_errors(targets_sentence(variant), (variant,))


def targets_sentence(variant: Assessment) -> Message:
    """Return the first part of the status, for a text that names the errors of several variants together."""
    label = variant.design.label
    if not variant.design.vms:
        return msg("{label} has no VMs yet, so it is not assessed.", label=label)
    if variant.idle_count:
        return msg_n(
            "In {label}, {n} VM cannot run.", "In {label}, {n} VMs cannot run.", variant.idle_count, label=label
        )
    if variant.missed_targets:
        return msg("{label} does not meet every target.", label=label)
    if has_unknown_failover(variant.design):
        return msg("It is not known whether {label} meets its targets.", label=label)
    return msg("{label} meets {every_target}.", label=label, every_target=every_target(variant))


def with_open_errors(claim: Message, variants: Iterable[Assessment]) -> Message:
    """End a claim about the targets with the errors of those variants that meet them. It stays one sentence."""
    variants = tuple(variants)
    unassessed = (unassessed_clause(variant.design) for variant in variants if variant.meets_targets)
    if first := next(filter(None, unassessed), None):
        claim = with_clause(claim, first)
    for clause in _error_clauses(variants):
        claim = with_clause(claim, clause)
    return claim


def with_remaining_errors(claim: Message, changed: Assessment) -> Message:
    """Follow the claim that a change would meet every target with the errors that it leaves."""
    if not changed.errors:
        return claim
    titles = _quoted(changed.errors)
    remaining = msg_n(
        "The error {titles} would remain.", "The errors {titles} would remain.", len(titles), titles=titles
    )
    return sentences(claim, remaining)


def missed_targets_text(variant: Assessment) -> Message:
    """Name them as the object of "misses". With several cases and their tiers, the list would run on."""
    missed = variant.missed_targets
    if len({check.case for check in missed}) == 1:
        return the_targets_text(variant.design, missed)
    names = target_names(variant.design, missed)
    return msg_n("the target for {targets}", "the targets for {targets}", len(missed), targets=names)


def errors_to_name(variants: Iterable[Assessment]) -> tuple[Message, ...]:
    """Return the errors that "meets every target" would hide."""
    titles: list[Message] = []
    for variant in variants:
        if variant.meets_targets:
            titles += variant.errors
    return tuple(dict.fromkeys(titles))


def _error_clauses(variants: Iterable[Assessment]) -> Iterator[Message]:
    """Yield a clause for each set of variants with the same errors, including those that miss a target."""
    variants = tuple(variants)
    errors_by_labels: dict[tuple[str, ...], list[Message]] = {}
    for title in errors_to_name(variants):
        labels = tuple(variant.design.label for variant in variants if title in variant.errors)
        errors_by_labels.setdefault(labels, []).append(title)
    for labels, errors in errors_by_labels.items():
        named = msg_n("the error {titles}", "the errors {titles}", len(errors), titles=_quoted(errors))
        if len(labels) == len(variants) > 2:
            yield msg("all variants have {errors}", errors=named)
        else:
            yield msg_n("{labels} has {errors}", "{labels} have {errors}", len(labels), labels=labels, errors=named)


def _quoted(titles: Iterable[Message]) -> tuple[Message, ...]:
    return tuple(msg("“{title}”", title=title) for title in titles)
