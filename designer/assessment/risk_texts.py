"""What a class of failure does and what helps against it, worded for the client."""

from collections.abc import Iterator
from math import inf

from designer.analysis.figures.replication_link import independent_paths
from designer.analysis.lookups import links_between, oldest_era, pairs_by_arrays
from designer.analysis.outage_causes import Cause, remedy_for
from designer.analysis.rule import eras_before
from designer.assessment.effect import Effect, WorstCase
from designer.assessment.failure_classes import FailureClass
from designer.assessment.failure_names import PartClass
from designer.assessment.outcome_words import left_out_note
from designer.assessment.targets import rpo_text, rto_text
from designer.base.texts import Message, capitalised, msg, msg_n, sentences
from designer.help.role_texts import has_only_vms
from designer.model.design import Design
from designer.model.era import Era
from designer.model.site import SiteRole
from designer.planning.blueprint import WitnessPlace
from designer.planning.reshape import witness_place
from designer.planning.storage_choice import MediatorPlace, mediator_place
from designer.resilience.cluster.fault_syntax import LossKind
from designer.resilience.cluster.host_fit import Misfit
from designer.resilience.cluster.misfit_texts import LACKS, REMEDIES
from designer.resilience.cluster.outcome import Outcome
from designer.storage.failover_table import DataLoss
from designer.storage.racks import SiteText, worded_for

_MECHANISMS = {
    Cause.NOT_CLUSTERED: msg("Only clustered VMs are restarted."),
    Cause.NO_NODE: msg("No server is left."),
    Cause.QUORUM: msg("The cluster loses quorum."),
    Cause.MEMORY: msg("The other servers have too little memory."),
    Cause.PROCESSORS: LACKS[Misfit.PROCESSORS],
    Cause.VERSION: LACKS[Misfit.VERSION],
    Cause.NO_OWNER: msg("No possible owner is left."),
    Cause.NO_RESTART: msg("The failover settings prevent a restart."),
    Cause.TIMEOUT: msg("A resource does not come online in time."),
    Cause.DOMINO: msg("Domino mode blocks the storage at both sites."),
    Cause.SHARED_STORAGE: msg("Storage that VMs share is held at the other site."),
    Cause.NO_STORAGE: msg("No server can use the storage."),
    Cause.STALE_COPY: msg("The remaining copy is out of date."),
    Cause.SUSPENDED: msg("The array suspends its volumes to prevent split brain."),
    Cause.MANUAL_FAILOVER: msg("The failover must be started by hand."),
    Cause.DISCONNECTED: msg("The VMs have no network."),
    Cause.SPLIT_BRAIN: msg("Both sites write to their own copy for a moment."),
}
_REPLICA_MECHANISMS = _MECHANISMS | {
    Cause.NO_NODE: msg("No server is left that can run the VMs."),
    Cause.STALE_COPY: msg("The VMs are failed over to replicas that have fallen behind."),
    Cause.MANUAL_FAILOVER: msg("The VMs are failed over to the standby site."),
}
_DATA_LOSSES = {
    DataLoss.SECONDS: msg("The last seconds of writes can be lost."),
    DataLoss.SINCE_SUSPEND: msg("Writes since replication stopped are lost."),
}
_REMEDIES = {
    Cause.QUORUM: msg("Rehearse forced quorum."),
    Cause.NO_NODE: msg("Keep a spare server."),
    Cause.NO_STORAGE: msg("Keep backups on separate storage."),
    Cause.STALE_COPY: msg("Raise an alarm when replication stops."),
    Cause.SUSPENDED: msg("Rehearse forcing a volume online."),
    Cause.MANUAL_FAILOVER: msg("Rehearse the manual failover."),
    Cause.SPLIT_BRAIN: msg("Have the carrier confirm that the routes share no duct."),
    Cause.DISCONNECTED: msg("Raise an alarm when a switch or a route fails."),
}
"""What is left to do where the design has the redundancy already."""


def what_happens(design: Design, failure: FailureClass) -> Message:
    """Describe any class in a sentence or two, without its time and its loss of data."""
    worst, effect = failure.worst, failure.worst.gravest
    if failure.cause is not None:
        is_some = 0 < worst.off_count < len(design.vms)
        mechanisms = _REPLICA_MECHANISMS if design.replica else _MECHANISMS
        harm = sentences(
            mechanisms[failure.cause], _off_and_waiting(design, worst) if is_some else None, left_out_text(effect)
        )
        return _with_race(design, worst, harm)
    if effect.stopped_count:
        is_exposed = design.replica is not None and effect.protection_note is not None and effect.on_site_count
        exposure = msg("They are unprotected until resynchronized.") if is_exposed else None
        return sentences(*_recoveries(design, effect), exposure)
    notes = dict.fromkeys(effect.protection_note for effect in worst.effects if effect.protection_note)
    return sentences(
        msg("The VMs keep running; disks pause for {time}.", time=worst.io_pause_text)
        if worst.io_pause_s
        else msg("The VMs keep running."),
        *(msg("{title}.", title=capitalised(note)) for note in notes),
    )


def consequence(design: Design, worst: WorstCase) -> Message:
    """Say how many VMs stay down and until when, and which data is lost."""
    outage = None
    if worst.off_count:
        outage = _off_and_waiting(design, worst)
    elif worst.rto_s == inf:
        outage = msg("VMs are unreachable until the repair.")
    elif waiting := max(effect.down_count for effect in worst.effects):
        outage = _wait(design, waiting, rto_text(worst.slowest))
    return _with_race(design, worst, sentences(outage, _data_loss(worst), left_out_text(worst.gravest)))


def left_out_text(effect: Effect) -> Message | None:
    return msg("{title}.", title=left_out_note(len(effect.left_out))) if effect.left_out else None


def _with_race(design: Design, worst: WorstCase, harm: Message) -> Message:
    if not all(effect.can_end_well for effect in worst.effects if effect.is_harmful):
        return harm
    texts = SiteText(
        msg("Only if the wrong site wins the race for the witness: {harm}", harm=harm),
        msg("Only if the wrong rack wins the race for the witness: {harm}", harm=harm),
    )
    return worded_for(texts, design)


def remedy(design: Design, failure: FailureClass) -> Message:
    """Advise what the design does not have yet."""
    if failure.worst.gravest.event.startswith(f"{LossKind.ROUTE}:"):
        return msg("Run the links between the sites over separate routes.")
    cause = failure.cause or Cause.NO_STORAGE
    if not design.is_stretched:
        return _unstretched_remedy(design, failure, cause)
    addition = _addition(design, cause, is_single=failure.is_single)
    if addition is not None:
        return worded_for(addition, design)
    has_redundancy = not failure.is_single or cause in {Cause.QUORUM, Cause.SUSPENDED}
    return _REMEDIES[cause] if has_redundancy and cause in _REMEDIES else remedy_for(cause)


def _unstretched_remedy(design: Design, failure: FailureClass, cause: Cause) -> Message:
    """Votes and routes between sites are no remedy for one site or for two clusters."""
    effect = failure.worst.gravest
    if failure.parts == ((PartClass.SWITCHES,),):
        return msg("Keep a spare switch, and update one switch at a time.")
    if effect.outcome is Outcome.O and failure.worst.rpo_s:
        return msg("Keep backups at another location, and test the restore.")
    if effect.not_started:
        return sentences(*(REMEDIES[misfit] for misfit in sorted(set(effect.misfits))))
    if cause is Cause.QUORUM and design.witness is None:
        return msg("Add a witness.")
    if effect.data_loss is DataLoss.SINCE_SUSPEND:
        return msg("Raise an alarm on the replication health, and resynchronize at once.")
    if effect.data_loss is DataLoss.INTERVAL:
        return _REMEDIES[Cause.MANUAL_FAILOVER]
    return _REMEDIES.get(cause) or remedy_for(cause)


def _addition(design: Design, cause: Cause, *, is_single: bool) -> Message | SiteText | None:
    """Return the part that is missing against this cause, if one is."""
    nodes = [design.nodes_in(site.id) for site in design.sites if site.role is not SiteRole.THIRD]
    is_even = len({sum(node.votes for node in own) for own in nodes}) == 1
    lacks_witness = witness_place(design) not in {WitnessPlace.THIRD, WitnessPlace.CLOUD}
    lacks_mediator = mediator_place(design) not in {MediatorPlace.THIRD, MediatorPlace.CLOUD}
    has_one_route = len({link.route or link.id for link in design.network_links}) <= 1
    has_one_path = any(independent_paths(links_between(design, arrays)) <= 1 for arrays in pairs_by_arrays(design))
    can_prioritise = oldest_era(design) not in eras_before(Era.W2012) and len({vm.priority for vm in design.vms}) == 1
    additions: tuple[tuple[Cause, bool, Message | SiteText], ...] = (
        (Cause.QUORUM, lacks_witness and is_even, msg("Add a witness at a third site.")),
        (Cause.QUORUM, lacks_witness, msg("Add a witness at a third site, and give both sites equal votes.")),
        (Cause.QUORUM, is_single and not is_even, msg("Give both sites equal votes.")),
        (Cause.SUSPENDED, lacks_mediator, msg("Place a mediator at a third site.")),
        (Cause.SPLIT_BRAIN, has_one_route, msg("Add a second, separate route between the sites.")),
        (Cause.SPLIT_BRAIN, is_single, msg("End the routes on two switches at each site.")),
        (Cause.STALE_COPY, has_one_path and not is_single, msg("Give replication a second, separate path.")),
        (Cause.MEMORY, can_prioritise and not is_single, msg("Give the important VMs a high priority.")),
        (Cause.MEMORY, True, msg("Add memory or a server.")),
        (
            Cause.NO_NODE,
            any(len(own) == 1 for own in nodes),
            SiteText(msg("Give each site at least two servers."), msg("Give each rack at least two servers.")),
        ),
    )
    return next((text for against, applies, text in additions if against is cause and applies), None)


def _recoveries(design: Design, effect: Effect) -> Iterator[Message]:
    if count := effect.paused_count:
        yield msg_n(
            "{n} VM pauses while its storage fails over.", "{n} VMs pause while their storage fails over.", count
        )
    if count := effect.migrated_count:
        yield msg_n("{n} VM is unreachable until it is moved.", "{n} VMs are unreachable until they are moved.", count)
    if count := effect.moved_count:
        yield worded_for(_restart(count, is_on_site=False), design)
    if count := effect.on_site_count:
        yield worded_for(_restart(count, is_on_site=True), design)


def _restart(count: int, *, is_on_site: bool) -> SiteText:
    if is_on_site:
        return SiteText(
            msg_n("{n} VM restarts at the same site.", "{n} VMs restart at the same site.", count),
            msg_n("{n} VM restarts in the same rack.", "{n} VMs restart in the same rack.", count),
        )
    return SiteText(
        msg_n("{n} VM restarts at the other site.", "{n} VMs restart at the other site.", count),
        msg_n("{n} VM restarts in the other rack.", "{n} VMs restart in the other rack.", count),
    )


def _data_loss(worst: WorstCase) -> Message | None:
    effect = worst.lossiest
    if not effect.rpo_s:
        return None
    if effect.is_loss_assumed:
        return msg("The last seconds of writes are assumed to be lost.")
    if effect.rpo_s < inf:
        return msg("Up to {time} of writes are lost.", time=rpo_text(effect))
    return _DATA_LOSSES.get(effect.data_loss, msg("The data may have to be restored from a backup."))


def _off_and_waiting(design: Design, worst: WorstCase) -> Message:
    effect = max(worst.effects, key=lambda effect: (len(effect.left_off), effect.down_count))
    waiting, cut_off = effect.waiting_count, effect.unreachable_count
    return sentences(
        _stay_off(design, worst.off_count),
        msg_n("{n} VM is unreachable.", "{n} VMs are unreachable.", cut_off) if cut_off else None,
        msg_n("Another {n} waits for an administrator.", "Another {n} wait for an administrator.", waiting)
        if waiting
        else None,
    )


def _stay_off(design: Design, count: int) -> Message:
    if has_only_vms(design):
        return msg_n("{n} VM stays off until the repair.", "{n} VMs stay off until the repair.", count)
    return msg_n("{n} role stays off until the repair.", "{n} roles stay off until the repair.", count)


def _wait(design: Design, count: int, time: Message) -> Message:
    if has_only_vms(design):
        return msg_n(
            "{n} VM waits for an administrator, about {time}.",
            "{n} VMs wait for an administrator, about {time}.",
            count,
            time=time,
        )
    return msg_n(
        "{n} role waits for an administrator, about {time}.",
        "{n} roles wait for an administrator, about {time}.",
        count,
        time=time,
    )
