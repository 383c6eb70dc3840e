"""The targets in words: all of a design on one line, and each as a name and as a claim."""

from collections.abc import Iterator, Sequence

from designer.analysis.headroom_texts import after_growth
from designer.assessment.available_bandwidth import link_limit_mbit
from designer.assessment.outcome_words import joined
from designer.assessment.targets import TargetCheck, tier_text
from designer.base.grouping import multimap
from designer.base.texts import Decimal, Message, as_message, msg, msg_in, msg_n, with_aside, with_full_stop, with_label
from designer.base.units import US_PER_MS, exact_duration_text, memory_text, percent_text, rate_text
from designer.infrastructure.storage.racks import SiteText, worded_for
from designer.model.design import Design
from designer.model.labels.recovery_limits import limits_text, with_limits
from designer.model.policy import FailureCase, RecoveryTargets
from designer.model.requirements import SMALL_CLIENT_MIB, SMALL_CLIENT_VMS, Tier
from designer.model.tiers import tier_groups, tier_targets

_AFTER: dict[FailureCase, Message | SiteText] = {
    FailureCase.COMPONENT: msg("after a failed component"),
    FailureCase.SITE: SiteText(msg("after a lost site"), msg("after a lost rack")),
}
_AFTER_BOTH = SiteText(msg("after a failed component or a lost site"), msg("after a failed component or a lost rack"))
_ON_SITE = SiteText(msg("restart on site"), msg("restart in the rack"))
_NODE_ON_SITE = SiteText(
    msg("a failed server's VMs restart on site"), msg("a failed server's VMs restart in their rack")
)
_NAMES = {
    "automatic-recovery": msg_in("target for", "automatic recovery"),
    "recovery": msg_in("target for", "recovery"),
    "rto": msg_in("target for", "RTO"),
    "rpo": msg_in("target for", "RPO"),
    "blackout": msg_in("target for", "migration blackout"),
    "headroom": msg_in("target for", "memory headroom"),
    "vcpu-ratio": msg_in("target for", "vCPUs per core"),
    "disk-space": msg_in("target for", "disk space"),
    "availability": msg_in("target for", "availability"),
    "write-latency": msg_in("target for", "write latency"),
    "latency-limit": msg_in("target for", "link latency"),
    "distance": msg_in("target for", "the distance"),
    "windows-version": msg_in("target for", "the Windows version"),
    "accepted-storage": msg_in("target for", "accepted storage"),
    "available-bandwidth": msg_in("target for", "available bandwidth"),
    "bandwidth": msg_in("target for", "link bandwidth"),
    "spare-bandwidth": msg_in("target for", "link bandwidth after a path failure"),
    "links-size": msg_in("target for", "link bandwidth"),
    "memory-size": msg_in("target for", "memory"),
    "cpu-size": msg_in("target for", "cores"),
    "volumes-size": msg_in("target for", "storage capacity"),
    "copies": msg_in("target for", "a place at the second site"),
}
_PLAIN_NAMES = {"rto": msg_in("target for", "recovery time"), "rpo": msg_in("target for", "data loss")}
"""For a director, who need not know the abbreviations."""
_LIMIT_NAMES = {"rto": msg("recovery time (RTO)"), "rpo": msg("data loss limit (RPO)")}
_CLAIMS: dict[tuple[str, FailureCase | None], Message | SiteText] = {
    ("automatic-recovery", FailureCase.COMPONENT): msg("recovers from every failed component without an administrator"),
    ("automatic-recovery", FailureCase.SITE): SiteText(
        msg("recovers all VMs from a lost site without an administrator"),
        msg("recovers all VMs from a lost rack without an administrator"),
    ),
    ("available-bandwidth", None): msg("stays within the available bandwidth"),
    ("headroom", None): msg("keeps the required memory headroom"),
    ("vcpu-ratio", None): msg("has enough cores for the VMs"),
    ("disk-space", None): msg("has enough disk space for the VMs"),
    ("restart-on-site", FailureCase.COMPONENT): SiteText(
        msg("restarts a failed server's VMs at their own site"), msg("restarts a failed server's VMs in their own rack")
    ),
}


def targets_text(design: Design) -> Message:
    """List the targets in lower case, and say if they are the defaults."""
    by_tier = tuple(_tier_parts(design))
    line = joined(*(by_tier or _recovery_parts(design)), *_other_parts(design))
    assert line is not None
    if design.cluster.has_only_assumed_targets and not by_tier:
        line = msg("{targets} (defaults)", targets=line)
    if design.is_restart_on_site_dropped:
        line = joined(line, dropped_restart_text(design)) or line
    most_mbit = link_limit_mbit(design)
    if most_mbit is None:
        return line
    return joined(line, msg("at most {rate} per circuit between the sites", rate=rate_text(most_mbit))) or line


def dropped_restart_text(design: Design) -> Message:
    """Say in lower case that a small client need not restart on site, and that the limits are ours."""
    return msg(
        "{target} is not required (our assumption for up to {count} VMs and {memory} in one location)",
        target=worded_for(_ON_SITE, design),
        count=SMALL_CLIENT_VMS,
        memory=memory_text(SMALL_CLIENT_MIB),
    )


def required_text(design: Design, tier: Tier | None, case: FailureCase) -> Message:
    """Give a tier's targets for one case, in lower case."""
    if (targets := tier_targets(design, tier, case)) is None:
        return msg("restored from backup") if tier and tier.from_backup else msg("no target")
    return limits_text(targets)


def target_name(check: TargetCheck) -> Message:
    """Name a target other than restart on site, after "the target for"."""
    return _NAMES[check.id]


def the_targets_text(design: Design, checks: Sequence[TargetCheck]) -> Message:
    """Name targets as the object of "misses": ``the target for data loss after a lost site (for Gold)``."""
    phrases = []
    for case, of_case in multimap((_case_to_name(check), check) for check in checks).items():
        phrase = as_message(target_names(design, of_case))
        if case is not None:
            phrase = msg("{targets} {after}", targets=phrase, after=worded_for(_AFTER[case], design))
        tier_names = dict.fromkeys(check.tier for check in of_case if check.tier is not None)
        if tiers := tuple(map(tier_text, tier_names)):
            phrase = with_aside(phrase, msg("for {tiers}", tiers=tiers))
        phrases.append(phrase)
    return msg_n("the target for {targets}", "the targets for {targets}", len(checks), targets=tuple(phrases))


def target_names(design: Design, checks: Sequence[TargetCheck]) -> tuple[Message, ...]:
    """Name each kind of target once. A variant that does not recover at all needs no word on how."""
    names = {}
    for check in checks:
        names[check.id] = worded_for(_ON_SITE, design) if check.id == "restart-on-site" else target_name(check)
        if check.id in _PLAIN_NAMES:
            names[check.id] = _PLAIN_NAMES[check.id]
    if "recovery" in names:
        for implied in ("automatic-recovery", "rto", "rpo"):
            names.pop(implied, None)
    return tuple(dict.fromkeys(names.values()))


def _case_to_name(check: TargetCheck) -> FailureCase | None:
    """Restart on site says itself which failure it is for."""
    return None if check.id == "restart-on-site" else check.case


def missed_target_name(check: TargetCheck) -> Message:
    """Add to the name what is lacking, since the list of the targets does not show a shortage's figures."""
    name = target_name(check)
    return name if check.gap is None else with_aside(name, check.gap)


def result_sentence(check: TargetCheck) -> Message:
    if check.gap is not None:
        return with_full_stop(with_label(check.title, check.gap))
    title = check.title if check.case is None else with_aside(check.title, check.covers)
    return msg("{title}: {result} (target: {target}).", title=title, result=check.result, target=check.target or "")


def target_claim(design: Design, check: TargetCheck) -> Message:
    """Say, without a subject, that a variant meets the target."""
    if check.case is not None and check.tier is not None:
        return _tier_claim(check, tier_text(check.tier), worded_for(_AFTER[check.case], design))
    if claim := _CLAIMS.get((check.id, check.case)):
        return worded_for(claim, design)
    if check.case is None:
        return msg("meets the target for {target}", target=target_name(check))
    after = worded_for(_AFTER[check.case], design)
    if check.id == "recovery":
        if check.effect is not None and check.effect.left_out:
            return msg("can restart the replicated VMs {after}", after=after)
        return msg("can restart all VMs {after}", after=after)
    name, target = _LIMIT_NAMES[check.id], check.target or ""
    return msg("meets the {name} of {target} {after}", name=name, target=target, after=after)


def _tier_claim(check: TargetCheck, tier: Message, after: Message) -> Message:
    if check.id == "automatic-recovery":
        return msg("recovers {tier} {after} without an administrator", tier=tier, after=after)
    if check.id == "recovery":
        return msg("can restart {tier} {after}", tier=tier, after=after)
    name, target = _LIMIT_NAMES[check.id], check.target or ""
    return msg("meets the {name} of {target} for {tier} {after}", name=name, target=target, tier=tier, after=after)


def _tier_parts(design: Design) -> Iterator[Message]:
    """Name together the tiers that have the same targets."""
    if not (groups := tier_groups(design)):
        return
    for case in FailureCase:
        after = worded_for(_AFTER[case], design)
        alike = multimap((required_text(design, group.tier, case), tier_text(group.name)) for group in groups)
        if len(alike) == 1 and (targets := tier_targets(design, groups[0].tier, case)):
            yield _recovery_text(targets, after)
        else:
            each = tuple(with_aside(tuple(names), text) for text, names in alike.items())
            yield with_label(after, each)
    if design.requires_restart_on_site:
        yield worded_for(_NODE_ON_SITE, design)


def _recovery_parts(design: Design) -> Iterator[Message]:
    """A restart on site is automatic, so it comes first where other components may be recovered by hand."""
    component, site = map(design.cluster.recovery_targets, FailureCase)
    on_site = design.requires_restart_on_site
    nodes_first = on_site and not component.is_automatic
    if nodes_first:
        yield worded_for(_NODE_ON_SITE, design)
    if not design.cluster.targets.covers_site_loss:
        yield _recovery_text(component, worded_for(_AFTER[FailureCase.COMPONENT], design))
        yield worded_for(SiteText(msg("no target for a lost site"), msg("no target for a lost rack")), design)
    elif component == site:
        yield _recovery_text(site, msg("after any other failure") if nodes_first else worded_for(_AFTER_BOTH, design))
    else:
        after = msg("after another component") if nodes_first else worded_for(_AFTER[FailureCase.COMPONENT], design)
        yield _recovery_text(component, after)
        yield _recovery_text(site, worded_for(_AFTER[FailureCase.SITE], design))
    if on_site and not nodes_first:
        yield worded_for(_ON_SITE, design)


def _recovery_text(targets: RecoveryTargets, after: Message) -> Message:
    text = (
        msg("automatic recovery {after}", after=after)
        if targets.is_automatic
        else msg("manual recovery accepted {after}", after=after)
    )
    return with_limits(text, targets)


def _other_parts(design: Design) -> Iterator[Message]:
    targets = design.cluster.targets
    if targets.headroom_percent is not None:
        yield after_growth(design, msg("{percent} of memory free", percent=percent_text(targets.headroom_percent)))
    if (most := design.cluster.requirements.vcpus_per_core) is not None:
        yield msg("{ratio} vCPUs per core", ratio=Decimal(most, 2, keep_zeros=False))
    if targets.availability_percent is not None:
        share = msg("{value}\u00a0%", value=Decimal(targets.availability_percent, 6, keep_zeros=False))
        yield msg("{percent} available", percent=share)
    if targets.blackout_ms is not None:
        yield msg("blackout {time}", time=exact_duration_text(targets.blackout_ms * US_PER_MS))
    if targets.write_ms is not None:
        yield msg("write latency {time}", time=exact_duration_text(round(targets.write_ms * US_PER_MS)))
