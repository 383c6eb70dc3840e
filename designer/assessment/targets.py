"""The design's targets beside its results. Recovery targets are judged over every single failure of their case."""

from collections.abc import Iterator
from copy import replace
from math import inf

from msgspec import Struct

from designer.analysis.availability.logic.assumptions import MINUTES_PER_YEAR
from designer.analysis.availability.outages import Minutes
from designer.analysis.availability.texts import nines_text
from designer.analysis.figures.replication_link import synchronous_links, write_budget
from designer.analysis.headroom import Headroom, checked_headroom, worst_cpu_load
from designer.analysis.headroom_texts import after_growth
from designer.assessment.blackout import Blackout
from designer.assessment.demand import demand_of
from designer.assessment.downtime import annual_minutes
from designer.assessment.effect import Effect
from designer.assessment.effects import FailureKind, SingleEffects, single_effects
from designer.assessment.recovery import LostData, recovery_by
from designer.assessment.recovery_texts import BACKUPS_LOST, outage_cell, recovery_clause
from designer.assessment.site_link import worst_blackout
from designer.assessment.worst_case import WorstCase, worst_case
from designer.base.texts import Decimal, Message, as_message, msg, msg_in, with_aside, with_commas
from designer.base.units import duration_text, exact_duration_text, microseconds, milliseconds_text, percent_text
from designer.infrastructure.backup.restore import estimate_text
from designer.infrastructure.storage.capacity.usage import fullest_volume
from designer.infrastructure.storage.racks import SiteText, rack_links, worded_for
from designer.infrastructure.storage.selection import protected_volumes
from designer.infrastructure.topology.carriers import carried_links
from designer.model.array import ReplicationMode
from designer.model.defaults.names import link_text
from designer.model.design import Design
from designer.model.era import facts
from designer.model.labels.choice_labels import name_of_choice
from designer.model.policy import FailureCase, RecoveryTargets
from designer.model.products import product_of, products_of
from designer.model.project_data.reliability import TypedReliability
from designer.model.reference.limits import Standing
from designer.model.requirements import AcceptedStorage
from designer.model.tiers import tier_groups, tier_targets
from designer.planning.assumed_sizes import capacity_verdict
from designer.planning.extent import inter_site_links, oldest_era
from designer.planning.sizing.distance import exceeds_one_location, is_latency_assumed, site_distance_km
from designer.planning.storage_choice import excluded_storage, runs_on, storage_choice_of


class TargetCheck(Struct, frozen=True):
    """One target and the design's result. ``target`` and ``is_met`` are None where no target is set.

    ``is_met`` is also None where the result is within a vendor's limit that is only assumed, and where a capacity
    suffices for VMs whose sizes are assumed.
    ``covers`` says in lower case what the result holds for. A recovery target has a ``case``, and ``effect`` is the
    failure that decides it.
    """

    id: str
    title: Message
    target: Message | None
    result: Message
    is_met: bool | None
    covers: Message
    effect: Effect | None = None
    case: FailureCase | None = None
    tier: str | None = None
    """The tier that a recovery target is for; empty for the VMs without one, and None for all VMs."""
    gap: Message | None = None
    """What is lacking, in lower case, where the target is not stated but follows from the workload."""
    is_assumed: bool = False
    """Whether the target is a vendor's limit that is only assumed."""

    @property
    def key(self) -> tuple[object, ...]:
        """A value that identifies the target, so that the checks of two variants can be matched."""
        return self.id, self.case, self.tier


def check_targets(
    design: Design, reliability: TypedReliability, *, stated_only: bool = False, with_availability: bool = True
) -> tuple[TargetCheck, ...]:
    """Return the checks that apply, in the order of the compliance table.

    ``stated_only`` saves the migration run and the availability model where they have no target.
    """
    targets = design.cluster.targets
    skips_blackout = (stated_only or not design.is_stretched) and targets.blackout_ms is None
    skips_downtime = not with_availability or (stated_only and targets.availability_percent is None)
    return (
        *recovery_checks(design, single_effects(design)),
        *(() if skips_blackout else (_blackout(design, worst_blackout(design)),)),
        *capacity_checks(design),
        *(() if skips_downtime else _availability(design, annual_minutes(design, reliability))),
        *_write_latency(design),
        *_latency_limits(design),
        *_distance(design),
        *_windows_version(design),
        *_accepted_storage(design),
    )


def recovery_checks(design: Design, singles: SingleEffects) -> Iterator[TargetCheck]:
    """Check the recovery, RTO and RPO of both cases, for each tier; nothing for a design without VMs."""
    names = [group.name for group in tier_groups(design)]
    for case in FailureCase if design.vms else ():
        effects = singles.in_case(case)
        on_site = restart_on_site_checks(design, singles.of(FailureKind.NODE) if case is FailureCase.COMPONENT else ())
        for name in names:
            yield from (_labelled_with_tier(check, name) for check in case_checks(design, case, effects, name))
        of_all = () if names else tuple(case_checks(design, case, effects, None))
        yield from (*of_all[:1], *on_site, *of_all[1:])


def case_checks(
    design: Design, case: FailureCase, effects: tuple[Effect, ...], tier: str | None
) -> Iterator[TargetCheck]:
    """Check one tier, or all VMs if it is None, against these failures of one case."""
    targets = _targets(design, tier, case)
    if targets is None or not (worst := worst_case(tuple(effect.of_tier(tier) for effect in effects))):
        return
    yield _recovery_check(design, case, worst, targets, must_be_automatic=targets.is_automatic)
    if targets.is_automatic and case is FailureCase.SITE and (not design.is_stretched or worst.rto_s == inf):
        # Not to recover at all is a second miss, and worse than needing an administrator.
        yield _recovery_check(design, case, worst, targets, must_be_automatic=False)
    yield _recovery_time(design, case, worst.latest, targets.rto_s)
    yield _recovery_point(design, case, worst.oldest_data, targets.rpo_s)


def _labelled_with_tier(check: TargetCheck, name: str) -> TargetCheck:
    title = msg("Recovery") if check.id == "recovery" else check.title
    return replace(check, tier=name, title=with_commas(title, tier_text(name)))


def tier_text(name: str) -> Message:
    """Name a tier within a sentence."""
    return as_message(name) if name else msg("other VMs")


def _targets(design: Design, tier: str | None, case: FailureCase) -> RecoveryTargets | None:
    return tier_targets(design, design.cluster.requirements.tier_by_name.get(tier or ""), case)


def capacity_checks(design: Design) -> tuple[TargetCheck, ...]:
    """Check memory, CPU and disk, each after the stored growth."""
    return *_headroom(design, checked_headroom(design)), *_vcpu_ratio(design), *_disk_space(design)


def exceeds_rto(design: Design, effect: Effect) -> bool:
    return any(
        targets.rto_s is not None and own.judged_rto_s > targets.rto_s
        for own, targets in _tier_effects_and_targets(design, effect)
    )


def lacks_only_wait(design: Design, effect: Effect) -> bool:
    """Whether every missed RTO could still be met, if a short enough wait for replacement hardware were stated."""
    for own, targets in _tier_effects_and_targets(design, effect):
        restore = own.deciding_restore
        least_s = restore.last.least_s if restore else own.final_rto_s
        if targets.rto_s is not None and least_s > targets.rto_s:
            return False
    return effect.final_rto_s == inf


def exceeds_rpo(design: Design, effect: Effect) -> bool:
    return any(
        targets.rpo_s is not None and own.judged_rpo_s > targets.rpo_s
        for own, targets in _tier_effects_and_targets(design, effect)
    )


def is_restored_as_required(design: Design, effect: Effect) -> bool:
    """Whether a restore ends the outage in a known time, and every tier's targets accept that."""
    is_restored = effect.covered_restore is not None and effect.final_rto_s < inf
    return is_restored and all(_recovers(own, targets) for own, targets in _tier_effects_and_targets(design, effect))


def _recovers(effect: Effect, targets: RecoveryTargets) -> bool:
    """Whether every VM comes back without a repair. A restore from backup counts only if it meets the targets.

    Otherwise a restore that is days late would rank like a failover that is minutes late.
    """
    restore = effect.covered_restore
    return effect.final_rto_s < inf and (restore is None or restore.last.meets(targets))


def _tier_effects_and_targets(design: Design, effect: Effect) -> Iterator[tuple[Effect, RecoveryTargets]]:
    """Yield the effect on each tier, with the tier's targets, for the tiers that have targets for this failure."""
    for name, own in effect.by_tier or (("", effect),):
        if effect.case is not None and (targets := _targets(design, name, effect.case)):
            yield own, targets


def rto_text(effect: Effect) -> Message:
    if effect.final_rto_s < inf:
        return estimate_text(effect.judged_rto_s)
    restore = effect.deciding_restore
    return outage_cell(recovery_by(restore)) if restore and restore.last.rto_s == inf else msg("until repair")


def rpo_text(effect: Effect) -> Message:
    if effect.final_loss is LostData.ALL:
        return BACKUPS_LOST
    time = estimate_text(effect.judged_rpo_s)
    is_of_directory = effect.judged_rpo_s > max(effect.final_rpo_s, effect.recovery.loss_s)
    return msg("{time} of directory changes", time=time) if is_of_directory else time


def _covered(design: Design, case: FailureCase) -> Message:
    if case is FailureCase.COMPONENT:
        return msg("a failed component")
    return (
        msg("a lost site or array")
        if design.arrays
        else worded_for(SiteText(msg("a lost site"), msg("a lost rack")), design)
    )


def _recovery_check(
    design: Design, case: FailureCase, worst: WorstCase, targets: RecoveryTargets, *, must_be_automatic: bool
) -> TargetCheck:
    """Check that the VMs recover at all or, with ``must_be_automatic``, without an administrator.

    Where manual recovery is accepted, an administrator must still be able to start or restore every VM.
    """
    effect = worst.gravest if must_be_automatic or worst.rto_s < inf else worst.slowest
    by_hand = (failure for failure in worst.effects if not _is_automatic(failure))
    if must_be_automatic and _is_automatic(effect):
        effect = next(by_hand, effect)
    is_partial = any(each.left_out for each in worst.effects)
    recovery = msg("Recovery of the replicated VMs") if is_partial else msg("Recovery of all VMs")
    can_recover = all(_recovers(failure, targets) for failure in worst.effects)
    is_met = _is_automatic(effect) if must_be_automatic else can_recover
    result = msg("no administrator needed") if _is_automatic(effect) else effect.impact.text
    if effect.recovery.needs_backup:
        result = recovery_clause(effect.recovery)
    return TargetCheck(
        "automatic-recovery" if must_be_automatic else "recovery",
        msg("Automatic recovery") if must_be_automatic else recovery,
        msg_in("requirement", "required") if targets.is_automatic else msg_in("requirement", "manual recovery allowed"),
        result,
        is_met,
        _covered(design, case),
        effect,
        case=case,
    )


def _is_automatic(effect: Effect) -> bool:
    return effect.is_automatic and all(takeover.is_automatic for takeover in effect.judged_takeovers)


def restart_on_site_checks(design: Design, nodes: tuple[Effect, ...]) -> Iterator[TargetCheck]:
    """Check that the VMs of these failed nodes restart at their own site; nothing if that is not required."""
    if nodes and design.requires_restart_on_site:
        missed = tuple(effect for effect in nodes if effect.changes_site or not effect.is_automatic)
        effect = WorstCase(missed or nodes).gravest
        yield TargetCheck(
            "restart-on-site",
            worded_for(SiteText(msg("Restart on site"), msg("Restart in the rack")), design),
            msg_in("requirement", "required"),
            effect.impact.text,
            not missed,
            msg("a failed server"),
            effect,
            case=FailureCase.COMPONENT,
        )


def _recovery_time(design: Design, case: FailureCase, slowest: Effect, target: int | None) -> TargetCheck:
    return TargetCheck(
        "rto",
        msg("Recovery time (RTO)"),
        None if target is None else exact_duration_text(microseconds(target)),
        rto_text(slowest),
        None if target is None else slowest.judged_rto_s <= target,
        _covered(design, case),
        slowest,
        case=case,
    )


def _recovery_point(design: Design, case: FailureCase, lossiest: Effect, target: int | None) -> TargetCheck:
    return TargetCheck(
        "rpo",
        msg("Data loss (RPO)"),
        None if target is None else exact_duration_text(microseconds(target)),
        rpo_text(lossiest),
        None if target is None else lossiest.judged_rpo_s <= target,
        _covered(design, case),
        lossiest,
        case=case,
    )


def _blackout(design: Design, blackout: Blackout) -> TargetCheck:
    target_ms, time_s = design.cluster.targets.blackout_ms, blackout.time_s
    title = SiteText(msg("Cross-site live migration blackout"), msg("Cross-rack live migration blackout"))
    target = None if target_ms is None else duration_text(microseconds(target_ms / 1000))
    result = blackout.reason if time_s is None else duration_text(microseconds(time_s))
    is_met = None if target_ms is None else time_s is not None and time_s <= target_ms / 1000
    return TargetCheck("blackout", worded_for(title, design), target, result, is_met, msg("the VM that pauses longest"))


def _headroom(design: Design, room: Headroom | None) -> Iterator[TargetCheck]:
    target = design.cluster.targets.headroom_percent
    if room is not None:
        yield TargetCheck(
            "headroom",
            msg("Memory headroom"),
            None if target is None else msg("at least {share}", share=percent_text(target)),
            after_growth(design, room.text),
            None if target is None else capacity_verdict(design, fits=room.meets(target)),
            _any_loss(design, room),
        )


def _any_loss(design: Design, room: Headroom) -> Message:
    failure = worded_for(SiteText(msg("any server or site failure"), msg("any server or rack failure")), design)
    return failure if room.lost else msg("normal operation")


def _vcpu_ratio(design: Design) -> Iterator[TargetCheck]:
    most = design.cluster.requirements.vcpus_per_core
    if most is not None and (load := worst_cpu_load(design)):
        yield TargetCheck(
            "vcpu-ratio",
            msg("vCPUs per core"),
            msg("at most {limit}", limit=Decimal(most, 2, keep_zeros=False)),
            after_growth(design, load.grown.ratio_text),
            capacity_verdict(design, fits=load.grown.vcpus_per_core <= most),
            _any_loss(design, load),
        )


def _disk_space(design: Design) -> Iterator[TargetCheck]:
    """Check that the fullest volume holds the grown disks, and that the volumes fit their stores.

    The second part checks the standby, whose volumes are sized for the grown disks.
    """
    growth = design.growth_percent
    if growth is None:
        return
    if short := tuple(design.name_of(demand.store) for demand in demand_of(design).storage if demand.is_short):
        result, fits = msg("the volumes do not fit on {stores}", stores=short), False
    elif usage := fullest_volume(design):
        usage = usage.grown(growth)
        result, fits = after_growth(design, usage.text), not usage.is_overfull
    else:
        return
    limit, is_met = msg("within capacity"), capacity_verdict(design, fits=fits)
    yield TargetCheck("disk-space", msg("Disk space used"), limit, result, is_met, msg("the fullest volume"))


def _availability(design: Design, downtime: Minutes | None) -> Iterator[TargetCheck]:
    target = design.cluster.targets.availability_percent
    if downtime is not None:
        minutes = downtime.total - downtime.excused
        spare = inf if target is None else (1 - target / 100) * MINUTES_PER_YEAR - minutes
        result = nines_text(minutes / MINUTES_PER_YEAR)
        if downtime.excused:
            result = msg("{percent}, without the wait of VMs that are restored from backup", percent=result)
        if 0 <= spare < downtime.error:
            result = msg("{percent}, too close to the target to confirm", percent=result)
        target_text = None if target is None else msg("{value}\u00a0%", value=Decimal(target, 6, keep_zeros=False))
        is_met = None if target is None else spare >= downtime.error
        scope = SiteText(msg("the average VM"), msg("the average VM, without a loss of the whole campus"))
        yield TargetCheck("availability", msg("Availability"), target_text, result, is_met, worded_for(scope, design))


def _write_latency(design: Design) -> Iterator[TargetCheck]:
    target_ms = design.cluster.targets.write_ms
    budgets = [(write_budget(design, link), link) for link in synchronous_links(design)]
    if budgets:
        budget, link = max(budgets, key=lambda pair: pair[0].total_ms)
        yield TargetCheck(
            "write-latency",
            msg("Mirrored write latency"),
            None if target_ms is None else _milliseconds_text(target_ms),
            _milliseconds_text(budget.total_ms),
            None if target_ms is None else budget.left_ms >= 0,
            link_text(link.name),
        )


def _latency_limits(design: Design) -> Iterator[TargetCheck]:
    """Compare the slowest link that carries synchronous copies with each product's limit."""
    mirrored = [lun for lun in protected_volumes(design) if lun.mode is ReplicationMode.SYNC]
    for product in products_of(design):
        links = rack_links(design) if product.protocol is None else carried_links(design)
        limit = product.max_rtt_us
        is_mirroring = any(product_of(design, lun) == product for lun in mirrored)
        if limit is None or not links or not is_mirroring:
            continue
        rtt_us, link_name = max((link.rtt_us, link.name) for link in links)
        latency = milliseconds_text(rtt_us)
        if all(is_latency_assumed(design, link) for link in inter_site_links(design)):
            latency = with_aside(latency, msg("assumed"))

        is_met: bool | None = rtt_us <= limit.value
        if limit.standing is Standing.PUBLISHED:
            title = msg("Latency (RTT) that {product} supports", product=product.name)
        elif limit.standing is Standing.ENTERED:
            title = msg("Latency (RTT) limit entered for {product}", product=product.name)
        else:
            title = msg("Assumed latency (RTT) limit of {product}", product=product.name)
            if is_met:
                is_met = None  # Staying within an assumed limit proves nothing.
        is_assumed = limit.standing not in {Standing.PUBLISHED, Standing.ENTERED}
        most = milliseconds_text(limit.value)
        yield TargetCheck("latency-limit", title, most, latency, is_met, link_text(link_name), is_assumed=is_assumed)


def _distance(design: Design) -> Iterator[TargetCheck]:
    """Yield a missed check for a campus cluster whose sites are not in one location.

    The variant stays a campus cluster when the distance is entered, but can then not be built.
    """
    if exceeds_one_location(design):
        yield TargetCheck(
            "distance",
            msg("Distance"),
            msg("{value}\u00a0km", value=site_distance_km(design)),
            msg("one location only"),
            is_met=False,
            covers=msg("both racks"),
            gap=msg("a campus cluster needs one location"),
        )


def _windows_version(design: Design) -> Iterator[TargetCheck]:
    """Yield a missed check if the Windows version lacks the variant's storage product.

    The variant keeps its product when the client asks for such a version, but can then not be built.
    """
    choice, era = storage_choice_of(design), oldest_era(design)
    if choice is not None and not runs_on(choice.product, era):
        first, product = facts(choice.product.first_era).label, choice.product.title
        yield TargetCheck(
            "windows-version",
            msg("Windows version"),
            as_message(facts(era).label),
            msg("{product} (needs {first} or later)", product=product, first=first),
            is_met=False,
            covers=as_message(product),
            gap=msg("{product} needs {first} or later", product=product, first=first),
        )


def _accepted_storage(design: Design) -> Iterator[TargetCheck]:
    """Yield a missed check if the client excludes the variant's kind of storage.

    The variant keeps its storage, but can then not be offered.
    """
    excluded = excluded_storage(design)
    if excluded is None:
        return
    storage = msg("array storage") if excluded is AcceptedStorage.ARRAYS else msg("Storage Spaces Direct")
    yield TargetCheck(
        "accepted-storage",
        msg("Accepted storage"),
        as_message(name_of_choice(design.cluster.requirements.accepted_storage)),
        storage,
        is_met=False,
        covers=storage,
        gap=msg("the requirements exclude {storage}", storage=storage),
    )


def _milliseconds_text(time_ms: float) -> Message:
    return msg("{value}\u00a0ms", value=Decimal(time_ms, 2, keep_zeros=False))
