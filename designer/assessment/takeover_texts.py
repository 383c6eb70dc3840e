"""The one wording of a partner's takeover, as a lower-case clause. ``recovery_texts`` joins it to that of the VMs."""

from collections.abc import Sequence
from math import inf

from designer.base.texts import Message, msg, msg_n, sentences, with_aside, with_semicolons
from designer.infrastructure.backup.restore import estimate_text
from designer.model.design import Design
from designer.model.services import Takeover, services_of, spans_sites


def takeovers_clause(takeovers: Sequence[Takeover], *, with_loss: bool = True) -> Message:
    """Word the takeovers: ``DC02 takes over at once; SQL02 takes over automatically after 60 s``."""
    return with_semicolons(*dict.fromkeys(_clause(takeover, with_loss=with_loss) for takeover in takeovers))


def takeovers_note(takeovers: Sequence[Takeover]) -> Message | None:
    """Word the takeovers briefly, for a table's cell: ``DC02 and SQL02 take over``. Return None without any."""
    names = tuple(dict.fromkeys(takeover.partner for takeover in takeovers if takeover.changes_roles))
    if names:
        return msg_n("{vms} takes over", "{vms} take over", len(names), vms=names)
    return takeovers_clause(takeovers) if takeovers else None


def services_text(design: Design) -> Message | None:
    """Name the services that have members at both sites; None without any."""
    spanning = [service for service in services_of(design) if spans_sites(design, service.members)]
    names = tuple(with_aside(service.name, tuple(vm.name for vm in service.members)) for service in spanning)
    if not names:
        return None
    return msg_n(
        "{services} protects itself, with a VM at each site.",
        "{services} protect themselves, with a VM at each site.",
        len(names),
        services=names,
    )


def takeovers_explanation(takeovers: Sequence[Takeover]) -> Message:
    """Say who takes over, and what a directory can lose.

    It is for a table whose other cells already show the time and any other lost data.
    """
    taking_over = tuple(dict.fromkeys(takeover.partner for takeover in takeovers if takeover.changes_roles))
    partners = tuple(dict.fromkeys(takeover.partner for takeover in takeovers))
    who = msg_n("{vms} carries on.", "{vms} carry on.", len(partners), vms=partners)
    if taking_over:
        who = msg_n("{vms} takes over.", "{vms} take over.", len(taking_over), vms=taking_over)

    loss_s = max((takeover.loss_s for takeover in takeovers if takeover.is_of_directory), default=0)
    if loss_s == inf:
        return sentences(who, msg("The directory loses its changes since replication stopped."))
    loss = msg("The directory can lose {time} of changes.", time=estimate_text(loss_s))
    return sentences(who, loss if loss_s else None)


def _clause(takeover: Takeover, *, with_loss: bool) -> Message:
    outage = _outage_clause(takeover)
    if not (with_loss and takeover.loss_s):
        return outage
    return msg("{outage}, and {loss}", outage=outage, loss=_loss_clause(takeover))


def _loss_clause(takeover: Takeover) -> Message:
    if takeover.loss_s == inf and takeover.is_of_directory:
        return msg("the directory loses its changes since replication stopped")
    if takeover.loss_s == inf:
        return msg("data written since replication stopped is lost")
    time = estimate_text(takeover.loss_s)
    if takeover.is_of_directory:
        return msg("the directory can lose {time} of changes", time=time)
    return msg("up to {time} of data is lost", time=time)


def _outage_clause(takeover: Takeover) -> Message:
    vm, time = takeover.partner, estimate_text(takeover.time_s)
    if not takeover.changes_roles:
        return (
            msg("{vm} carries on after {time}", vm=vm, time=time) if takeover.time_s else msg("{vm} carries on", vm=vm)
        )
    if not takeover.time_s:
        return msg("{vm} takes over at once", vm=vm)
    if takeover.is_automatic:
        return msg("{vm} takes over automatically after {time}", vm=vm, time=time)
    return msg("an administrator lets {vm} take over in about {time}", vm=vm, time=time)
