"""The design decisions that follow from the project: what was chosen, why, and instead of what.

An alternative is named only if it was evaluated, and the reason is then the target that it misses, or its cost.
Without one, a decision gives the requirement that sized the value. Where an alternative is better than the choice,
only the architect knows the reason, so there is no decision.
"""

from collections.abc import Sequence

from msgspec import Struct

from designer.assessment.assess import Assessment
from designer.assessment.available_bandwidth import steady_traffic
from designer.assessment.effects import FailureKind
from designer.assessment.mechanisms import SiteQuorum, site_quorum
from designer.assessment.requirement_table.row import RowId, Status
from designer.assessment.requirement_table.table import judged_table
from designer.assessment.witness_question import has_outside_witness
from designer.base.texts import (
    Message,
    as_message,
    capitalised,
    msg,
    msg_n,
    sentence_of,
    sentences,
    with_aside,
)
from designer.base.units import memory_text, percent_text
from designer.comparison.alternatives import Alternative, DecisionTopic, alternatives_to
from designer.comparison.proposal.products import has_own_disks, storage_of
from designer.comparison.proposal.start import counts_of, product_of
from designer.infrastructure.storage.racks import SiteText, worded_for
from designer.infrastructure.topology.iscsi import storage_network_name
from designer.model.design import Design
from designer.model.project_data.considered import Rejection
from designer.model.requirements import AcceptedStorage
from designer.model.witness import WitnessKind
from designer.report.evidence import Evidence
from designer.report.sections.by_architecture.cluster_texts import link_rates
from designer.report.sections.by_architecture.lookup import writer_of
from designer.report.sections.hld.route_traffic import bandwidth_need_text
from designer.report.sections.story.need import count_for_site_loss
from designer.report.sections.story.server_sizes import has_derived_sizes, memory_without_local_restart_mib

_MOST_ALTERNATIVES = 2
_MISSED_TARGETS = frozenset({Rejection.COMPONENT_TARGET, Rejection.SITE_TARGET, Rejection.OTHER_TARGET})
BY_COST = frozenset({Rejection.COST, Rejection.WORSE_OUTCOME, Rejection.MORE_SERVERS})


class DecisionGround(Struct, frozen=True):
    """A reason for a choice, with the alternative against which it holds, if any."""

    reason: Message
    instead_of: Message | None = None

    @property
    def text(self) -> Message:
        """Both as sentences, where there are no columns for them."""
        return sentences(self.reason, self.instead_of and msg("We did not choose {rival}.", rival=self.instead_of))


class DesignDecision(Struct, frozen=True):
    """``key`` names its passage, and so never changes."""

    key: str
    choice: Message
    grounds: tuple[DecisionGround, ...]


def evaluated_alternatives(evidence: Evidence) -> list[Alternative]:
    variants = [variant.assessment for variant in evidence.designs]
    return alternatives_to(evidence.chosen.assessment, variants, evidence.project)


def design_decisions(evidence: Evidence) -> list[DesignDecision]:
    """Return none for a cluster that exists, whose parts nobody is choosing."""
    chosen = evidence.chosen.assessment
    design = chosen.design
    if design.is_in_service or not chosen.failure_classes or chosen.idle_count:
        return []
    alternatives = evaluated_alternatives(evidence)

    def decide(key: str, topic: DecisionTopic, choice: Message | None, need: Message | None) -> DesignDecision | None:
        rivals = [alternative for alternative in alternatives if alternative.topic is topic]
        return None if choice is None else _decision(key, choice, need, rivals)

    decisions = (
        decide("architecture", DecisionTopic.ARCHITECTURE, _architecture(design), _site_need(chosen)),
        decide("storage", DecisionTopic.STORAGE, _storage(design), None),
        decide("servers", DecisionTopic.SERVER_COUNT, _server_count(design), _server_need(chosen)),
        _size_decision(chosen),
        decide("witness", DecisionTopic.WITNESS, _witness(design), _witness_need(chosen)),
        _circuits_decision(chosen),
    )
    return [decision for decision in decisions if decision is not None]


def _decision(key: str, choice: Message, need: Message | None, rivals: Sequence[Alternative]) -> DesignDecision | None:
    if any(rival.rejection is None for rival in rivals):
        return None
    # An option that was ruled out before it was built has not been evaluated.
    evaluated = [rival for rival in rivals if rival.design_id or rival.extra_percent is not None]
    named = sorted(evaluated, key=lambda rival: (not rival.design_id, abs(rival.extra_percent or 0)))
    named = named[:_MOST_ALTERNATIVES]
    if not named:
        return None if need is None else DesignDecision(key, choice, (DecisionGround(need),))
    return DesignDecision(
        key, choice, tuple(DecisionGround(_reason_against(rival), with_drawback(rival)) for rival in named)
    )


def _reason_against(rival: Alternative) -> Message:
    """Say what the choice has in its favour against this alternative."""
    if rival.rejection in _MISSED_TARGETS:
        return sentence_of(rival.demands[0]) if rival.demands else msg("It meets more of the targets.")
    if rival.rejection is Rejection.COST:
        return msg("It costs less, by our estimate.") if rival.extra_percent else msg("It costs no more.")
    reasons: dict[Rejection | None, Message] = {
        Rejection.WORSE_OUTCOME: msg("The chosen design copes better with failures."),
        Rejection.MORE_SERVERS: msg("It needs fewer servers."),
        Rejection.VENDOR_SUPPORT: msg("It needs no special support from the server vendor."),
        Rejection.BANDWIDTH: msg("Replication must fit into the available bandwidth."),
        Rejection.UNLISTED_SERVERS: msg("It can be built from the servers that we offer."),
    }
    return reasons.get(rival.rejection, msg("It has fewer design errors."))


def with_drawback(rival: Alternative) -> Message:
    return msg("{name}, which {drawback}", name=rival.name, drawback=_drawback(rival))


def _drawback(rival: Alternative) -> Message:
    """Say what speaks against an alternative, as the rest of a sentence that begins with its name."""
    if rival.rejection in _MISSED_TARGETS:
        return msg("misses that target") if rival.demands else msg("misses a target")
    if rival.rejection in BY_COST:
        if rival.rejection is Rejection.COST and rival.extra_percent:
            return msg("costs about {percent} more", percent=percent_text(rival.extra_percent))
        return msg("costs about the same")
    drawbacks: dict[Rejection | None, Message] = {
        Rejection.VENDOR_SUPPORT: msg("the server vendor would have to support in writing"),
        Rejection.BANDWIDTH: msg("needs more bandwidth"),
        Rejection.UNLISTED_SERVERS: msg("needs other servers"),
    }
    return drawbacks.get(rival.rejection, msg("has a design error"))


def _is_met(chosen: Assessment, row_id: RowId) -> bool:
    row = judged_table(chosen).overall(row_id)
    return row is not None and row.status is Status.MET


def _architecture(design: Design) -> Message:
    if design.is_single_site:
        return msg("All servers at one site")
    if design.replica is not None:
        return msg("A standby site with replicas")
    return worded_for(SiteText(msg("One cluster over both sites"), msg("One cluster over two racks")), design)


def _site_need(chosen: Assessment) -> Message | None:
    design = chosen.design
    if design.is_single_site or not count_for_site_loss(design):
        return None
    need = SiteText(msg("VMs must survive the loss of a site"), msg("VMs must survive the loss of a rack"))
    return sentence_of(worded_for(need, design))


def _storage(design: Design) -> Message | None:
    product = product_of(design)
    if product is None:
        return None
    if design.is_stretched:
        names = capitalised(as_message(writer_of(design).product_names(design) or product.name))
        return with_aside(names, storage_network_name(design)) if design.arrays else names
    if storage_of(product) is AcceptedStorage.S2D or has_own_disks(product, max(counts_of(design))):
        return msg("Storage on the servers' own drives")
    return msg("Storage on arrays") if storage_of(product) is AcceptedStorage.ARRAYS else None


def _server_count(design: Design) -> Message:
    first, second = counts_of(design)
    if not second:
        return msg_n("{n} server", "{n} servers", first)
    return msg_n(
        "{n} server ({first}+{second})", "{n} servers ({first}+{second})", first + second, first=first, second=second
    )


def _server_need(chosen: Assessment) -> Message | None:
    """A restart on site calls for a second server, so it explains no larger number."""
    design = chosen.design
    if not design.requires_restart_on_site or not _is_met(chosen, RowId.SERVER) or design.is_single_site:
        return None
    if max(counts_of(design)) > 2:
        return None
    need = SiteText(
        msg("a failed server's VMs must stay at their site"), msg("a failed server's VMs must stay in their rack")
    )
    return sentence_of(worded_for(need, design))


def _size_decision(chosen: Assessment) -> DesignDecision | None:
    """Return None if the architect has set the sizes, since no requirement has then."""
    design, size = chosen.design, chosen.hardware.each_text
    if size is None or not has_derived_sizes(design) or not _is_met(chosen, RowId.MEMORY):
        return None
    choice = msg("Servers with {size}", size=size)
    reason = msg("The servers that remain after a failure must have room for the VMs, with the planned reserve.")
    smaller_mib = memory_without_local_restart_mib(design)
    if smaller_mib is None:
        return DesignDecision("size", choice, (DecisionGround(reason),))
    instead_of = SiteText(
        msg(
            "{memory}, with which a failed server's VMs could not all stay at their site",
            memory=memory_text(smaller_mib),
        ),
        msg(
            "{memory}, with which a failed server's VMs could not all stay in their rack",
            memory=memory_text(smaller_mib),
        ),
    )
    return DesignDecision("size", choice, (DecisionGround(reason, worded_for(instead_of, design)),))


def _witness(design: Design) -> Message | None:
    if design.witness is None or not design.is_stretched:
        return None
    if design.witness.kind is WitnessKind.CLOUD:
        return msg("A witness in the cloud")
    if has_outside_witness(design):
        return msg("A witness at a third site")
    return None if design.share_site is None else msg("A witness at {site}", site=design.name_of(design.share_site))


def _witness_need(chosen: Assessment) -> Message | None:
    if not has_outside_witness(chosen.design):
        return None
    quorums = [site_quorum(chosen, loss) for loss in chosen.singles.of(FailureKind.SITE)]
    if SiteQuorum.WITH_WITNESS not in quorums:
        return None
    need = SiteText(
        msg("If one site is lost, the other needs the witness's vote to carry on without an administrator."),
        msg("If one rack is lost, the other needs the witness's vote to carry on without an administrator."),
    )
    return worded_for(need, chosen.design)


def _circuits_decision(chosen: Assessment) -> DesignDecision | None:
    design = chosen.design
    rates, need = link_rates(design), bandwidth_need_text(design)
    # Where the storage has links of its own and the LAN sets no need, their speed is that of the arrays' ports.
    is_need_of_ip_links = design.replica is not None or steady_traffic(design, chosen.demand).route is not None
    if all(link.owned for link in design.network_links):
        return None
    if not rates or need is None or not is_need_of_ip_links or not _is_met(chosen, RowId.BANDWIDTH):
        return None
    return DesignDecision("circuits", msg("Links of {rates}", rates=rates), (DecisionGround(need),))
