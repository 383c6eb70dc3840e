"""What the requirements come to: how many targets the design meets, and which of them nobody has confirmed."""

from designer.assessment.assess import Assessment
from designer.assessment.assumed_targets import assumed_fact_id
from designer.assessment.conclusion import status_sentence, unassessed_sentence
from designer.assessment.target_texts import (
    dropped_restart_text,
    target_name,
    target_names_with_cases,
    the_targets_text,
)
from designer.assessment.targets import CAPACITY_TARGETS
from designer.base.texts import Message, msg, msg_n, sentence_of, sentences
from designer.editing.requirements.table import VCPU_RATIO
from designer.model.design import Design
from designer.model.requirements import FactOrigin
from designer.model.tiers import tier_groups
from designer.planning.assumed_sizes import has_assumed_sizes
from designer.report.sections.story.headlines import as_sentence, need_headline


def requirements_conclusion(assessment: Assessment) -> Message:
    need = as_sentence(need_headline(assessment.design))
    assumptions = _assumed_limits(assessment), defaults_sentence(assessment), _dropped_restart(assessment.design)
    return sentences(need, _targets_met(assessment), unassessed_sentence(assessment), *assumptions)


def _dropped_restart(design: Design) -> Message | None:
    return sentence_of(dropped_restart_text(design)) if design.is_restart_on_site_dropped else None


def defaults_sentence(assessment: Assessment) -> Message | None:
    """Name the targets that are only the program's defaults; None if the client has stated or confirmed all."""
    design = assessment.design
    if not assessment.stated_targets:
        return None
    has_default_ratio = VCPU_RATIO.origin(design) is FactOrigin.DEFAULT
    if design.cluster.has_only_assumed_targets and has_default_ratio and not tier_groups(design):
        if design.cluster.requirements.max_link_mbit is not None:
            return msg("Apart from the available bandwidth, these are default targets, which the client is to confirm.")
        return msg("These are default targets, which the client is to confirm.")

    assumed = [check for check in assessment.stated_targets if assumed_fact_id(design, check)]
    names = target_names_with_cases(design, assumed)
    if not names:
        return None
    return msg_n(
        "The target for {targets} is a default, which the client is to confirm.",
        "The targets for {targets} are defaults, which the client is to confirm.",
        len(names),
        targets=names,
    )


def errors_sentence(assessment: Assessment) -> Message | None:
    """Name the errors of a design that meets every target, which that claim alone would hide."""
    if not (assessment.meets_targets and assessment.errors):
        return None
    return msg_n(
        "The design still has an error, which must be corrected first: {titles}.",
        "The design still has errors, which must be corrected first: {titles}.",
        len(assessment.errors),
        titles=tuple(msg("“{title}”", title=title) for title in assessment.errors),
    )


def _assumed_limits(assessment: Assessment) -> Message | None:
    """Such a limit has a row in the table, but counts neither as met nor as missed."""
    undecided = (check for check in assessment.targets if check.target is not None and check.is_met is None)
    checks = [check for check in undecided if check.id not in CAPACITY_TARGETS]
    names = tuple(dict.fromkeys(map(target_name, checks)))
    text = msg_n(
        "The limit for {targets} is only assumed, and remains to be confirmed.",
        "The limits for {targets} are only assumed, and remain to be confirmed.",
        len(names),
        targets=names,
    )
    return text if names else None


def _targets_met(assessment: Assessment) -> Message:
    design, total, missed = assessment.design, len(assessment.stated_targets), assessment.missed_targets
    if assessment.idle_count or not total:
        return status_sentence(assessment)
    if missed:
        return msg_n(
            "{label} meets {met} of {n} target, and misses {missed}.",
            "{label} meets {met} of {n} targets, and misses {missed}.",
            total,
            label=design.label,
            met=total - len(missed),
            missed=the_targets_text(design, missed),
        )
    claim = msg_n("{label} meets its {n} target.", "{label} meets all {n} targets.", total, label=design.label)
    if has_assumed_sizes(design):
        claim = msg_n("{label} meets {n} target.", "{label} meets {n} targets.", total, label=design.label)
    return sentences(claim, errors_sentence(assessment))
